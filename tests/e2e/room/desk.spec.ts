/** Lies by hand at the message desk of real replicas, through the screens alone. The demo's path is in demo.spec.ts. */
import type { Page } from '@playwright/test';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { present } from '../../setup/present.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import { replicaOnRing, waitForConviction } from '../helpers/demo.ts';
import {
  deskOn,
  giveVersion,
  openDesk,
  openMessageOn,
  openRow,
  reactionsOn,
  sendButtonOn,
  stopAt,
  wordFieldOn,
} from '../helpers/desk.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { pressByKeyboard, reachByKeyboard } from '../helpers/keyboard.ts';
import {
  buttonNamed,
  chooseProtocol,
  expectLinked,
  fillUpWithBots,
  joinRoom,
  press,
  startEpoch,
  startRoom,
  steadyPace,
  writeKey,
} from '../helpers/room.ts';
import { readRoomView } from '../helpers/screen.ts';

const soupButton = (page: Page) =>
  page.getByRole('group', { name: 'Words for lunch' }).getByRole('button', { name: 'soup' });
const expectFork = (page: Page) =>
  expect(page.locator('[data-headline]')).toContainText(/The (copies|logs) differ/);

/** Starts a room in which a held message stops the clocks. Resolves to the names of its replicas, the leader first. */
async function startForLies(page: Page, protocol: 'raft' | 'pbft' | 'hotstuff') {
  const profile = protocol === 'pbft' ? steadyPace : 'wifi';
  await startWithBots(page, protocol === 'raft' ? 3 : 4, { protocol, profile });
  await writeKey(page, 'lunch', 'pizza');
  await pressInRoomMenu(page, 'Allow stopping the clocks');
  const seats = await readRoomView(page, 'seats');
  return seats.toSorted((a, b) => +isLeading(b) - +isLeading(a)).map(({ name }) => name);
}

test('a Raft leader forks the log, with ten seconds for its edit, and an old term is refused', async ({
  page,
}) => {
  const [leader, , victim] = await startForLies(page, 'raft');
  if (leader !== 'Ana') await press(replicaOnRing(page, present(leader)));
  await openDesk(page);
  await press(deskOn(page).getByRole('button', { name: /routine message/ }));
  await stopAt(page, 'outgoing AppendEntries');
  // A newly held message comes to the front, and its draft outlasts a look at another row.
  await openRow(page, 'Heartbeat', 'to ');
  await press(soupButton(page));
  await expect(openMessageOn(page)).toContainText('held');
  await wordFieldOn(page).fill('sushi');
  await openRow(page, 'Heartbeat', 'to ');
  await press(buttonNamed(page, '1 held'));
  await expect(wordFieldOn(page)).toHaveValue('sushi');
  await expect(deskOn(page)).toContainText('The clocks are stopped.');
  await page.waitForTimeout(10_000);
  await press(sendButtonOn(page));
  await expect(reactionsOn(page)).toContainText(/Accepted\s+sushi/);
  await expectFork(page);

  await openRow(page, 'Heartbeat', 'to ');
  for (const name of ['term', 'prevLogTerm'])
    await openMessageOn(page).getByRole('spinbutton', { name, exact: true }).fill('0');
  await giveVersion(page, 'edit', [present(victim)]);
  await press(sendButtonOn(page));
  await expect(reactionsOn(page)).toContainText(/Refused.*term.*Rule R2\./s);
});

test('a Raft follower forks the log with two copies of its leader’s message', async ({ page }) => {
  const names = await startForLies(page, 'raft');
  const follower = present(names.findLast((name) => name !== 'Ana'));
  await press(replicaOnRing(page, follower));
  await openDesk(page);
  await stopAt(page, 'incoming AppendEntries');
  await press(soupButton(page));
  const field = (name: string) =>
    openMessageOn(page).getByRole('spinbutton', { name, exact: true });
  const index = Number(await field('prevLogIndex').inputValue());
  // The entry has a term too.
  const term = Number(await field('term').first().inputValue());
  await field('term')
    .first()
    .fill(String(term + 1));
  await field('prevLogIndex').fill(String(index + 1));
  await field('leaderCommit').fill(String(index + 2));
  for (const [i, name] of names.filter((one) => one !== follower).entries()) {
    const word = i === 0 ? 'sushi' : 'curry';
    await wordFieldOn(page).fill(word);
    await giveVersion(page, 'edit', [name]);
    await press(sendButtonOn(page));
    await expect(reactionsOn(page)).toContainText(new RegExp(`Accepted\\s+${word}`));
  }
  await press(buttonNamed(page, 'Let all go'));
  await expectFork(page);
});

test('by keyboard, a primary is convicted, and its forged vote is refused', async ({ page }) => {
  await startForLies(page, 'pbft');
  const enter = (name: string | RegExp) =>
    pressByKeyboard(page.getByRole('button', { name }).first(), 80);
  await pressByKeyboard(controlButton(page, 'Messages'), 80);
  await enter(/^Stop at/);
  await reachByKeyboard(page.getByRole('checkbox', { name: 'outgoing PRE-PREPARE' }));
  await page.keyboard.press('Space');
  await page.keyboard.press('Escape');
  await pressByKeyboard(soupButton(page));
  await reachByKeyboard(wordFieldOn(page), 80);
  await page.keyboard.type('sushi');
  await expectAccessible(page);
  await pressByKeyboard(sendButtonOn(page), 40);
  await waitForConviction([page], 'Ana');
  await expect(reactionsOn(page)).toContainText('you were convicted');
  await enter('Let all go');
  // That button has gone, and the focus must stay in the desk.
  await expect(deskOn(page)).toBeFocused();

  await openRow(page, 'PREPARE', 'from Bot 1');
  await openMessageOn(page).getByLabel('signer').selectOption({ label: 'Bot 2' });
  await giveVersion(page, 'edit', ['Bot 3']);
  await press(sendButtonOn(page));
  await expect(reactionsOn(page)).toContainText(/Refused.*A signature is invalid/s);
});

test('HotStuff convicts a leader that sends two words; looking back releases nothing, and closing does', async ({
  page,
}) => {
  await startForLies(page, 'hotstuff');
  await openDesk(page);
  await stopAt(page, 'outgoing PROPOSAL');
  await press(soupButton(page));
  await expect(wordFieldOn(page)).toBeVisible();
  await press(buttonNamed(page, 'Look back'));
  await page.getByRole('slider', { name: 'Time' }).press('Home');
  await expect(deskOn(page)).toBeHidden();
  await press(buttonNamed(page, 'Back to live'));
  await wordFieldOn(page).fill('sushi');
  await press(sendButtonOn(page));
  await press(buttonNamed(page, 'Close the messages'));
  await expect(controlButton(page, 'Messages')).toBeFocused();
  await waitForConviction([page], 'Ana');
  await writeKey(page, 'after', 'closing');
});

/** Delays all that the tab's replica sends. */
async function delayLinks(page: Page, delayMs: number): Promise<void> {
  const peers = (await readRoomView(page, 'seats')).filter(({ mine }) => !mine);
  await page.evaluate(
    (faults) => {
      for (const fault of faults)
        globalThis.synod.screen?.session.controls.perform({ type: 'setLink', fault });
    },
    peers.map(({ id }) => ({ peer: id, delayMs })),
  );
}

/** Signs the victim's own vote for sushi, and sends it back. */
async function echoVote(page: Page, kind: string, victim: string): Promise<void> {
  await openRow(page, kind, `from ${victim}`);
  await openMessageOn(page).getByLabel('signer').selectOption({ label: 'you' });
  await giveVersion(page, 'edit', [victim]);
  await press(sendButtonOn(page));
  await expect(reactionsOn(page)).toContainText('Accepted');
}

test(
  'two people in two browsers fork PBFT, over links with 150 ms of delay',
  { tag: '@tabs' },
  async ({ page: ana, browser, baseURL, consoleErrors, atEnd }) => {
    const context = await browser.newContext({ reducedMotion: 'reduce' });
    atEnd(() => context.close());
    consoleErrors.watch(context);
    const ben = await context.newPage();
    const code = await startRoom(ana, 'Ana');
    await joinRoom(ben, { code, url: present(baseURL) }, 'Ben');
    await expectLinked(ana, 2);
    await ana.evaluate(
      (pace) => globalThis.synod.screen?.facilitatorActions.chooseProfile(pace),
      steadyPace,
    );
    await chooseProtocol(ana, 'pbft');
    await fillUpWithBots(ana, 4);
    const tabs = [
      { name: 'Ana', page: ana },
      { name: 'Ben', page: ben },
    ];
    await startEpoch({ tabs });
    await writeKey(ben, 'lunch', 'pizza');
    await pressInRoomMenu(ana, 'Allow stopping the clocks');
    for (const page of [ana, ben]) {
      await delayLinks(page, 150);
      await openDesk(page);
    }

    await stopAt(ana, 'outgoing PRE-PREPARE');
    await press(soupButton(ana));
    await wordFieldOn(ana).fill('sushi');
    await giveVersion(ana, 'edit', ['Bot 2']);
    await giveVersion(ana, 'original', []);
    await press(sendButtonOn(ana));
    await expect(deskOn(ben)).toContainText('The clocks are stopped.');
    await echoVote(ben, 'PREPARE', 'Bot 2');
    await echoVote(ben, 'COMMIT', 'Bot 2');
    await echoVote(ana, 'COMMIT', 'Bot 2');
    await press(buttonNamed(ana, 'Start the clocks'));
    await expect(replicaOnRing(ben, 'Bot 2')).toHaveAccessibleName(/sushi/);
    await expect(replicaOnRing(ben, 'Bot 1')).toHaveAccessibleName(/soup/);
  },
);
