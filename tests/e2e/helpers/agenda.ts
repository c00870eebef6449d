/** Makes an agenda in the editor, as a lecturer does, and starts a room with it. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { buttonNamed, press, setKeepWriting } from './room.ts';
import { pressInSlideMenu } from './slide-foot.ts';

/** A lesson, a scenario or an experiment by its title, an own question, or an own sentence. `right` counts from 0. */
export type AgendaItemSpec = { readonly note?: string } & (
  | { readonly lesson: string }
  | { readonly scenario: string }
  | {
      readonly question: string;
      readonly answers: readonly string[];
      readonly right?: number;
      readonly why?: string;
    }
  | { readonly sentence: string }
  | { readonly experiment: string }
);

export const agendaItems = (page: Page): Locator =>
  page.getByRole('list', { name: 'Items' }).getByRole('listitem');

async function choose(page: Page, button: string, title: string): Promise<void> {
  await press(buttonNamed(page, button));
  await page.getByRole('searchbox').fill(title);
  await press(buttonNamed(page, `Add ${title}`));
  await press(buttonNamed(page, 'Done'));
  await press(
    agendaItems(page)
      .last()
      .getByRole('button', { name: /^Edit item/ }),
  );
}

async function add(page: Page, item: AgendaItemSpec): Promise<void> {
  const field = (name: string) => agendaItems(page).last().getByRole('textbox', { name });
  if ('lesson' in item) await choose(page, 'Add lessons', item.lesson);
  else if ('scenario' in item) await choose(page, 'Add scenarios', item.scenario);
  else if ('experiment' in item) {
    await press(buttonNamed(page, 'Add groups'));
    await agendaItems(page)
      .last()
      .getByLabel('Task')
      .selectOption(`Experiment: ${item.experiment}`);
  } else if ('sentence' in item) {
    await press(buttonNamed(page, 'Add a sentence'));
    await field('Sentence').fill(item.sentence);
  } else {
    const card = agendaItems(page).last();
    await press(buttonNamed(page, 'Add a question'));
    await field('Question').fill(item.question);
    for (const [i, answer] of item.answers.entries()) {
      if (i >= 2) await press(card.getByRole('button', { name: 'Add an answer' }));
      await field(`Answer ${i + 1}`).fill(answer);
    }
    if (item.right !== undefined) await card.getByLabel(`Right: number ${item.right + 1}`).check();
    if (item.why) await field('Why').fill(item.why);
  }
  if (item.note) await field('Private note').fill(item.note);
}

/** Leaves `page` in the editor. */
export async function makeAgenda(
  page: Page,
  title: string,
  items: readonly AgendaItemSpec[],
): Promise<void> {
  await page.goto('/#/agendas');
  await press(buttonNamed(page, 'New agenda'));
  await page.getByLabel('Title').fill(title);
  for (const item of items) await add(page, item);
}

/** From the editor or from a link into the lobby of a new room, as Ana. Returns the room's code. */
export async function startRoomWithAgenda(page: Page): Promise<string> {
  await press(buttonNamed(page, 'Start a room with it'));
  const form = page.locator('form:has(#starter)');
  await form.getByLabel('Your name').fill('Ana');
  await press(form.getByRole('button'));
  await expect(page).toHaveURL(/#\/r\/[0-9A-Z]{6}$/);
  await setKeepWriting(page, false);
  return page.url().slice(-6);
}

/** On its wall: starts its first item. */
export async function startAgenda(page: Page): Promise<void> {
  await pressInSlideMenu(page, 'Your agenda');
  await press(buttonNamed(page, 'Start the agenda'));
}
