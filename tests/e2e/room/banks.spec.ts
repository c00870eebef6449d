/**
 * Two banks in a room, and alone. The game needs four people beside its wall, so only real tabs show its screens in a
 * room. The stories in banks.test.ts have the behaviour.
 */
import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { pressByKeyboard } from '../helpers/keyboard.ts';
import { pairRemote } from '../helpers/remote.ts';
import { tabAt, buttonNamed, openLobby, press } from '../helpers/room.ts';
import { expectReadableWall, projectorViewport } from '../helpers/wall.ts';

const tap = (page: Page, name: string) => press(buttonNamed(page, name));
const tabTo = (page: Page, name: string) => pressByKeyboard(buttonNamed(page, name), 40);
const now = (page: Page): Locator => page.getByRole('region', { name: 'Now' });
const account = (page: Page): Locator => page.getByRole('region', { name: 'Your account' });
const bank = (page: Page, name: string): Locator => page.getByRole('group', { name, exact: true });

/** Presses the lead's buttons, each once its scene is there. */
async function goThrough(page: Page, ...steps: readonly (readonly [string, string])[]) {
  for (const [button, text] of steps) {
    await tap(page, button);
    await expect(now(page)).toContainText(text);
  }
}

/** Dan pays step by step, and Cleo chooses her payee. */
async function playFreely(wall: Page, cleo: Page, dan: Page): Promise<void> {
  await expect(now(dan)).toContainText('Pay step by step');
  await press(dan.getByRole('checkbox', { name: 'Step by step' }));
  await tap(dan, 'Pay 10 to');
  await expect(account(dan)).toContainText('Next it holds the second account');
  await tap(dan, 'Next step');
  await expect(account(dan)).toContainText('Next it takes a timestamp');
  await cleo.getByRole('combobox', { name: 'Payee' }).selectOption('0');
  await tap(cleo, 'Pay 10 to');
  await expect(account(cleo)).toContainText(/You paid .?Ben/);
  await expect(wall.getByRole('list', { name: 'Last transfers' })).toContainText(/Ben.?: paid/);
  await expectReadableWall(wall);
}

test(
  'a wall and four phones go through the game, and a remote ends it',
  { tag: '@tabs' },
  async ({ context }) => {
    const { tabs, code } = await openLobby(context, 5);
    const page = (i: number): Page => tabAt(tabs, i).page;
    // Ben and Dan are in the first bank, and Cleo and Eva in the second. Ben and Cleo have the bots.
    const wall = page(0);
    const ben = page(1);
    const cleo = page(2);
    const remote = await pairRemote(wall, code);
    // With a remote, the laptop is a wall. The first round and the end are played by keyboard.
    await expect(wall.locator('.slide.wall')).toBeVisible();
    await tabTo(wall, 'Settings');
    await tabTo(wall, 'Room');
    await tabTo(wall, 'Two banks');
    const second = wall.getByRole('radiogroup', { name: 'Protocol of Hill Bank' });
    await press(second.getByRole('radio', { name: 'Zab' }));
    await tabTo(wall, 'Open the banks');
    await wall.setViewportSize(projectorViewport);
    await ben.setViewportSize({ width: 360, height: 640 });
    await expect(bank(wall, 'River Bank')).toContainText(/Raft.*Ben.*Dan/s);
    await expect(bank(wall, 'Hill Bank')).toContainText(/Zab.*Cleo.*Eva/s);
    await expect(now(cleo).locator('..')).toContainText('it also runs the bots');
    await tabTo(ben, 'Yes, always');
    await expect(now(wall)).toContainText('1 prediction so far');
    await expectReadableWall(wall);

    await wall.keyboard.press('PageDown');
    await expect(buttonNamed(ben, 'Pay 10 to')).toBeEnabled();
    await tabTo(ben, 'Pay 10 to');
    await expect(account(ben)).toContainText(/You paid .?Cleo/);
    await expect(bank(wall, 'Hill Bank')).toContainText(/Cleo.?\s*110/);
    await expect(wall.getByRole('definition')).toHaveText(['400', '400']);
    await expectAccessible(ben);
    await goThrough(
      wall,
      ['Verdict', '0 of 1 said so'],
      ['Next round', 'both holds?'],
      ['Try it', 'The teller alone decides'],
      ['Again with other people', 'Cleo pays Dan'],
      ['Next', 'a record in the bank’s log'],
      ['Verdict', 'Two-phase commit blocks'],
      ['Next round', 'earlier timestamp?'],
      ['Try it', 'no teller waits'],
      ['Press for everybody', 'has a timestamp that is'],
    );
    await expectReadableWall(wall);
    await goThrough(
      wall,
      ['Next', 'The same clocks'],
      ['Next', 'better clocks'],
      ['Verdict', 'atomic clocks'],
      ['Free play', 'Pay step by step'],
    );
    await playFreely(wall, cleo, page(3));

    await tabTo(ben, 'Controls');
    await tabTo(ben, 'Back to the banks');
    await expect(account(ben)).toContainText('110');
    await wall.close();
    await tap(remote, 'Connect the banks here');
    await expect(now(remote)).toContainText('No account is held');
    await tabTo(remote, 'End the game');
    await tabTo(remote, 'Close both banks?');
    await expect(account(ben)).toHaveCount(0);
  },
);

test('alone and by keyboard, a person predicts, pays, and walks away from two-phase commit', async ({
  page,
}) => {
  await page.goto('/#/banks');
  await pressByKeyboard(buttonNamed(page, 'Yes, always'));
  for (const [button, text] of [
    ['Try it', 'anything from'],
    ['Verdict', 'You said: “Yes, always”'],
    ['Next round', 'both holds?'],
    ['Try it', 'The teller alone decides'],
    ['Pay 10 to Ben', 'Held now: Ana and Ben'],
  ] as const) {
    await expect(buttonNamed(page, button)).toBeEnabled();
    await pressByKeyboard(buttonNamed(page, button), 40);
    await expect(now(page)).toContainText(text);
  }
  await pressByKeyboard(buttonNamed(page, 'Walk away'));
  await expect(page.getByRole('list', { name: 'Last transfers' })).toContainText(
    /teller is gone.*waits for a hold/s,
  );
  await expect(page.getByRole('list', { name: 'Last writes' })).toContainText(
    'Account of Ana: a hold of −10',
  );
  await page.setViewportSize({ width: 360, height: 640 });
  await expectAccessible(page);
  await page.reload();
  await expect(now(page)).toContainText('The teller alone decides');
});
