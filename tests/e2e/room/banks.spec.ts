/** Two banks in a room of real tabs, and alone. */
import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { byKeyboard } from '../helpers/keyboard.ts';
import { pairRemote } from '../helpers/remote.ts';
import { at, joinAnew, lever, openLink, openLobby, press } from '../helpers/room.ts';
import { expectReadableWall, projector } from '../helpers/wall.ts';

const tap = (page: Page, name: string) => press(lever(page, name));
const tabTo = (page: Page, name: string) => byKeyboard(lever(page, name), 40);
const now = (page: Page): Locator => page.getByRole('region', { name: 'Now' });
const account = (page: Page): Locator => page.getByRole('region', { name: 'Your account' });
const bank = (page: Page, name: string): Locator => page.getByRole('group', { name, exact: true });

const countPresent = (page: Page) =>
  page.evaluate(() => {
    const accounts = globalThis.synod.screen?.banks.game?.view.board.accounts ?? [];
    return accounts.filter(({ isHere }) => isHere).length;
  });

/** Presses the lead's buttons, each once its scene is there. */
async function goThrough(page: Page, ...steps: readonly (readonly [string, string])[]) {
  for (const [button, text] of steps) {
    await tap(page, button);
    await expect(now(page)).toContainText(text);
  }
}

test('[SHS1, SHS4, SHS7] two groups are banks, and a helper settles the transfer of a closed tab', async ({
  context,
}) => {
  test.slow();
  const { tabs } = await openLobby(context, 5);
  const page = (i: number): Page => at(tabs, i).page;
  // Ben and Dan are in the first bank, and Cleo and Eva in the second. Ben and Cleo have the bots.
  const wall = page(0);
  const ben = page(1);
  const cleo = page(2);
  const dan = page(3);
  const eva = page(4);
  // The first round and the end are played by keyboard.
  await tabTo(wall, 'Two banks');
  const second = wall.getByRole('radiogroup', { name: 'Protocol of Hill Bank' });
  await press(second.getByRole('radio', { name: 'Zab' }));
  await tabTo(wall, 'Open the banks');
  await wall.setViewportSize(projector);
  await ben.setViewportSize({ width: 360, height: 640 });
  await expect(bank(wall, 'River Bank')).toContainText(/Raft.*Ben.*Dan/s);
  await expect(bank(wall, 'Hill Bank')).toContainText(/Zab.*Cleo.*Eva/s);
  await tabTo(ben, 'Yes, always');
  await expect(now(wall)).toContainText('1 prediction so far');
  await expectReadableWall(wall);

  await tabTo(wall, 'Try it');
  await expect(lever(ben, 'Pay 10 to')).toBeEnabled();
  await tabTo(ben, 'Pay 10 to');
  await expect(account(ben)).toContainText(/You paid .?Cleo/);
  await expect(bank(wall, 'River Bank')).toContainText(/Ben.?\s*90/);
  await expect(bank(wall, 'Hill Bank')).toContainText(/Cleo.?\s*110/);
  await expectAccessible(ben);
  await goThrough(
    wall,
    ['Verdict', '0 of 1 said so'],
    ['Next round', 'both holds?'],
    ['Try it', 'The teller alone decides'],
    ['Press for everybody', 'Held now'],
  );
  await expect(account(dan)).toContainText('another transfer holds an account');
  await goThrough(
    wall,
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

  // The hub may reload. Then Dan's teller holds both accounts, and his tab closes.
  await wall.reload();
  await expect(now(wall)).toContainText('No account is held');
  await press(dan.getByRole('checkbox', { name: 'Step by step' }));
  await expect(lever(dan, 'Pay 10 to')).toBeEnabled();
  await tap(dan, 'Pay 10 to');
  await expect(account(dan)).toContainText('Next it holds the second account');
  await tap(dan, 'Next step');
  await expect(account(dan)).toContainText('Next it takes a timestamp');
  await dan.close();
  await cleo.getByRole('combobox', { name: 'Payee' }).selectOption('3');
  await tap(cleo, 'Pay 10 to');
  await expect(account(cleo)).toContainText(/You paid .?Eva/);
  await expect(wall.getByRole('list', { name: 'Last transfers' })).toContainText('teller is gone');
  await expect(now(wall)).toContainText('No account is held');
  await expect(bank(wall, 'River Bank')).toContainText(/Dan.?\s*100/);
  await expect(bank(wall, 'Hill Bank')).toContainText(/Cleo.?\s*90.*Eva.?\s*110/s);
  await expect(wall.getByRole('definition')).toHaveText(['400', '400']);

  await tabTo(eva, 'Controls');
  await tabTo(eva, 'Back to the banks');
  await expect(account(eva)).toContainText('110');
  await tabTo(wall, 'End the game');
  await tabTo(wall, 'Close both banks?');
  await expect(account(eva)).toHaveCount(0);
  await expect(lever(wall, 'Two banks')).toBeVisible();
});

test('five people under Raft and PBFT: a remote, a latecomer, reloads, a takeover, and the tab with the bots', async ({
  context,
}) => {
  test.slow();
  const room = await openLobby(context, 6);
  // Ben, Dan and Finn are in the first bank. Cleo has the two bots of the second.
  const [wall, ben, cleo, dan] = [0, 1, 2, 3].map((i) => at(room.tabs, i).page) as [
    Page,
    Page,
    Page,
    Page,
  ];
  const remote = await pairRemote(wall, room.code);
  await tap(wall, 'Two banks');
  const second = wall.getByRole('radiogroup', { name: 'Protocol of Hill Bank' });
  await press(second.getByRole('radio', { name: 'PBFT' }));
  await tap(wall, 'Open the banks');
  await wall.setViewportSize(projector);
  await expect(bank(wall, 'River Bank')).toContainText('Raft');
  await expect(bank(wall, 'Hill Bank')).toContainText('PBFT');
  await expect(now(cleo).locator('..')).toContainText('it also runs the bots');

  const late = await context.newPage();
  await late.setViewportSize({ width: 360, height: 640 });
  await openLink(late, room);
  await joinAnew(late, 'Gus');
  await expect(late.getByText('You watch.')).toBeVisible();
  await expect(bank(late, 'River Bank')).toContainText(/Ben.*Dan.*Finn/s);
  await late.close();

  await wall.keyboard.press('PageDown');
  await expect(now(remote)).toContainText('Everybody pays');
  await goThrough(
    remote,
    ['Verdict', 'Each read is right'],
    ['Next round', 'both holds?'],
    ['Try it', 'The teller alone decides'],
    ['Next', 'a record in the bank’s log'],
  );
  // The scene before had the same button, and the remote shows a new scene first.
  await expect(now(ben)).toContainText('a record in the bank’s log');
  // A reload ends Ben's teller after both holds, and Dan's phone goes on.
  const pay = ben.getByRole('button', { name: /^Pay 10/ });
  await expect(pay).toBeEnabled();
  await press(pay);
  await expect(account(ben)).toContainText('Your teller has stopped');
  await ben.reload();
  await expect(account(ben)).toContainText('You have had your turn');
  await expect(now(wall)).toContainText('A helper has aborted');
  await expectReadableWall(wall);

  await wall.close();
  await tap(remote, 'Connect the banks here');
  await expect(now(remote)).toContainText('No account is held');
  // The next people are chosen among those whom the new hub has heard.
  await expect.poll(() => countPresent(remote)).toBe(5);
  await tap(remote, 'Again with other people');
  await expect(now(dan)).toContainText(/Cleo.? walks away again/);
  await expect(remote.getByRole('definition')).toHaveText(['500', '500']);

  const address = cleo.url();
  await cleo.goto('about:blank');
  await expect(now(dan)).toContainText(/Hill Bank does not answer. .?Cleo.? must come back/);
  await cleo.goto(address);
  await expect(now(dan)).toContainText('No account is held');

  // [SH5] Ben runs the room of the first bank, and starts it empty.
  await ben.evaluate(async () => {
    const { session, orders } = globalThis.synod.screen ?? {};
    const seats = session?.run?.membership.voters ?? [];
    const plain = { protocol: 'raft', profile: 'wifi', bug: null, switches: [] } as const;
    await orders?.newEpoch({ ...plain, seats, state: 'empty' });
  });
  await expect(now(remote)).toContainText('River Bank has started empty');
  await remote.reload();
  await expect(now(remote)).toContainText('River Bank has started empty');
  await goThrough(
    remote,
    ['Again with other people', 'No account is held'],
    ['Press for everybody', 'A helper has aborted'],
  );
});

test('alone and by keyboard, a person predicts, pays, and walks away from two-phase commit', async ({
  page,
}) => {
  await page.goto('/#/banks');
  await byKeyboard(lever(page, 'Yes, always'));
  for (const [button, text] of [
    ['Try it', 'anything from'],
    ['Verdict', 'You said: “Yes, always”'],
    ['Next round', 'both holds?'],
    ['Try it', 'The teller alone decides'],
    ['Pay 10 to Ben', 'Held now: Ana and Ben'],
  ] as const) {
    await expect(lever(page, button)).toBeEnabled();
    await byKeyboard(lever(page, button), 40);
    await expect(now(page)).toContainText(text);
  }
  await byKeyboard(lever(page, 'Walk away'));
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
