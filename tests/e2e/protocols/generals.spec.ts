/** The generals in real tabs, and their exhibit. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { menu, order } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { convicted, lie } from '../helpers/forensics.ts';
import { patienceMs } from '../helpers/patience.ts';
import {
  at,
  chooseProtocol,
  expectEpoch,
  fillUpWithBots,
  lever,
  openLobby,
  openRoom,
  paceTitles,
  press,
  startEpoch,
  waitCommitted,
  write,
  type Tab,
} from '../helpers/room.ts';
import { drawMs } from '../helpers/screen.ts';

/** `choose` changes the plan. The state is carried over. */
async function nextEpoch(tabs: readonly Tab[], epoch: number, choose: () => Promise<void>) {
  await order(at(tabs, 0).page, 'New epoch');
  await choose();
  await press(lever(at(tabs, 0).page, `Start epoch ${epoch}`));
  for (const { page } of tabs) await expectEpoch(page, epoch);
}

/** Waits until all replicas run, because the generals never repeat a message. */
async function orderAttack(page: Page): Promise<void> {
  await expect(page.getByText('4 seats, 4 heard')).toBeVisible();
  await expect(page.getByText(/^Choose your input for instance 1/)).toBeVisible();
  await press(
    page.getByRole('group', { name: 'My input' }).getByRole('button', { name: 'attack' }),
  );
}

const decided = (page: Page, order: string) =>
  expect(page.getByText(`Your replica decided ${order} in instance 1`)).toBeVisible();

test('four tabs outvote an oral lie; the store waits for them', async ({ context }) => {
  const { tabs } = await openRoom(context, 4);
  const [ana, ben, cleo, dan] = tabs.map(({ page }) => page) as [Page, Page, Page, Page];
  await write(ana, 'lunch', 'soup');

  // The liar leaves no report to spare. At the pace of a lecture, one may be seconds late.
  await nextEpoch(tabs, 2, async () => {
    await chooseProtocol(ana, 'generals');
    await press(ana.getByRole('radio', { name: paceTitles.lecture }));
  });
  await lie(ben, 'GL2');
  await orderAttack(ana);
  for (const page of [cleo, dan]) await decided(page, 'attack');
  await expect(cleo.getByRole('list', { name: 'What you heard' }).locator('strong')).toHaveText([
    '“Attack.”',
    '“Ana said: retreat.”',
    '“Ana said: attack.”',
  ]);
  await expect(cleo.getByText(/^Assumption: every honest message arrives within/)).toBeVisible();
  expect(await convicted(cleo)).toEqual([]);
  // The list of events also has those of the first epoch. Both are read at once, since it may grow.
  const shown = await cleo.getByRole('main').evaluate((main: HTMLElement) => {
    const events = main.querySelector<HTMLElement>('[role=log][aria-label=Events]');
    return main.innerText.replace(events?.innerText ?? '', '');
  });
  expect(shown).not.toMatch(/\b(logs?|leaders?|commit\w*|commands?|keys)\b/i);
  await expectAccessible(cleo);

  await nextEpoch(tabs, 3, async () => {
    await chooseProtocol(ana, 'raft');
    await press(ana.getByRole('radio', { name: paceTitles.wifi }));
  });
  await waitCommitted(tabs, 'lunch', 'soup');
});

test('without a log, bots follow a person into an instance', async ({ context }) => {
  const room = await openLobby(context, 1, { protocol: 'benor' });
  const { page } = at(room.tabs, 0);
  await fillUpWithBots(page, 3);
  await startEpoch(room);
  for (const instance of [1, 2]) {
    await expect(page.getByText(`your input for instance ${instance}`)).toBeVisible();
    await press(page.getByRole('group', { name: 'My input' }).getByRole('button', { name: 'tea' }));
    await expect(page.getByText(`${instance}: all decided`)).toBeVisible();
  }
});

test('a look back into an epoch of another protocol shows that protocol, and ends', async ({
  context,
}) => {
  const room = await openLobby(context, 1, { protocol: 'generals' });
  const { page } = at(room.tabs, 0);
  await fillUpWithBots(page, 4);
  await startEpoch(room);
  await orderAttack(page);
  await decided(page, 'attack');
  await nextEpoch(room.tabs, 2, () => chooseProtocol(page, 'commoncoin'));
  await expect(page.getByText('4 seats, 4 heard')).toBeVisible();

  await press(page.getByText(/^Bot \d tells Bot \d/).first());
  await expect(page.getByRole('region', { name: 'Who heard what' })).toContainText('attack');
  await press(lever(page, 'Back to live'));
  await expect(menu(page, 'Room')).toBeEnabled();
});

/**
 * Runs in the page. Presses the conductor's button if that leads towards the result of the third step, and says whether
 * that result is there. It asks the conductor itself: after a look at a late screen, a press could skip that step.
 */
function pressOnToThirdResult(buttons: HTMLElement[]): boolean {
  const run = globalThis.synod.screen?.lessons.conducting?.workshop.run;
  if (!run) return false;
  const { step, phase, isLate } = run;
  const waitsForPeople = phase === 'ask' || phase === 'voted' || (phase === 'act' && !isLate);
  const isEarlierEnd = step < 2 && (phase === 'watch' || phase === 'result');
  if (waitsForPeople || isEarlierEnd) buttons[0]?.click();
  return step === 2 && phase === 'result';
}

test('in the lesson, a commander who lies and orders with one press gives two orders', async ({
  context,
}) => {
  const { page } = at((await openLobby(context, 1)).tabs, 0);
  await press(lever(page, 'Lessons'));
  await press(page.getByRole('button', { name: 'Whom do you believe?' }));
  const forward = page.getByRole('button', {
    name: /^(Close the vote|Go on|Let a bot do it|Skip|Next step)$/,
  });
  await expect
    .poll(() => forward.evaluateAll(pressOnToThirdResult), {
      intervals: [drawMs],
      timeout: 3 * patienceMs,
    })
    .toBe(true);
  await expect(page.getByRole('region', { name: 'Now' })).toContainText(
    'The two signatures convict',
  );
});

test('on a phone, the exhibit asks first, and then shows both worlds and both ways out', async ({
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 740 });
  await page.goto('/#/generals');
  const world = (liar: string) => page.getByRole('region', { name: `If ${liar} lies` });
  await expect(page.getByText('Answer first.')).toBeVisible();
  await expect(world('Ben')).toBeHidden();

  await press(page.getByRole('button', { name: /^I attack/ }));
  await expect(world('Ben')).toContainText('Right');
  await expect(world('Ana')).toContainText('You attack alone.');
  await expect(page.getByText('You see the same in both')).toBeVisible();
  await press(page.getByRole('button', { name: /^I retreat/ }));
  await expect(world('Ben')).toContainText('Wrong');

  await press(page.getByRole('button', { name: /a fourth general$/ }));
  await expect(world('Ana')).toContainText('You, Ben and Ida attack.');
  await press(page.getByRole('button', { name: /a signature$/ }));
  await expect(world('Ben')).toContainText('not signed by Ana');
  await expect(page.getByText('You see a difference')).toBeVisible();

  await press(lever(page, 'Try all 16 rules'));
  await expect(page.getByText('16 of 16 fail.')).toBeVisible();
  await press(page.getByRole('button', { name: /3,609/ }));
  await expect(page.getByText('You get 401 of the messages')).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  await expectAccessible(page);
});
