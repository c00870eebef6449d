/** What a room measures: its messages beside theory, and its clients' histories. */
import type { Locator, Page } from '@playwright/test';
import type { TreeSummary } from '#protocols/hotstuff/summary.ts';
import { timers } from '#protocols/raft/state.ts';
import { control } from '../helpers/controls.ts';
import { epochsOf } from '../helpers/epochs.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  type Tab,
  at,
  commandLine,
  expectDone,
  loadUntil,
  openLobby,
  press,
  send,
  startEpoch,
  waitCommitted,
  waitForLeader,
  without,
  write,
} from '../helpers/room.ts';
import { expectSameLogs } from '../helpers/screen.ts';

async function openMeasured(page: Page) {
  await page.bringToFront();
  await page.keyboard.press('m');
  const sheet = page.getByRole('dialog', { name: 'Measured in this room' });
  await expect(sheet).toBeVisible();
  return sheet;
}

const cellsOf = (sheet: Locator) =>
  sheet
    .locator('tbody tr')
    .evaluateAll((rows) =>
      rows.map((row) => [...row.querySelectorAll('td')].map((cell) => cell.textContent?.trim())),
    );

/** A figure beside the table. */
const apart = (sheet: Locator, title: string): Locator =>
  sheet.locator('dl div', { hasText: title }).locator('dd');

/**
 * Runs in the page. Freezes its replica and its client in this epoch, or in the first if none has begun. Each message is
 * then delivered as soon as it waits, and no timer expires but `timer`.
 */
function stopTimers(timer: string): void {
  const session = globalThis.synod.screen?.session;
  if (!session) throw new Error('this tab is in no room');
  let { run } = session;
  run?.setFrozen(true);
  session.listen((news) => {
    if (news.type === 'epoch' && !run) {
      run = news.run;
      run.setFrozen(true);
    }
    if (!run?.waiting || run !== session.run) return;
    const ids = run.waiting.messages.map(({ id }) => id);
    if (ids.length > 0) run.step({ type: 'deliver', ids });
    if (run.waiting.timers.some(({ name }) => name === timer)) run.step({ type: 'expire', timer });
  });
}

/**
 * Theory counts a run without timeouts, and a busy machine causes them at any pace. Only Raft needs a timer for a
 * decision: that of the news of a commit.
 */
async function ruleOutTimeouts(tabs: readonly Tab[]): Promise<void> {
  for (const { page } of tabs) await page.evaluate(stopTimers, timers.commitNews);
}

/**
 * Runs in the page, under HotStuff. Freezes its replica and its client, and lets no timer expire. A message is delivered
 * once the replica has voted for the blocks before it. Theory counts such a run: a replica that gets a certificate
 * before its block does not vote for that block, and a busy machine causes that.
 */
function deliverInOrderOfViews(): void {
  const { screen } = globalThis.synod;
  const run = screen?.session.run;
  if (!run) throw new Error('this tab is in no running room');
  run.setFrozen(true);
  const looking = setInterval(() => {
    if (run !== screen.session.run) return clearInterval(looking);
    const own = screen.view?.seats.find(({ mine }) => mine)?.summary;
    const voted = (own?.detail as TreeSummary | undefined)?.vote?.view ?? 0;
    const due = (run.waiting?.messages ?? []).filter(({ what }) => {
      if (typeof what === 'string' || what.term === null) return true;
      return what.term <= (what.name === 'PROPOSAL' ? voted + 1 : voted);
    });
    if (due.length > 0) run.step({ type: 'deliver', ids: due.map(({ id }) => id) });
  }, 20);
}

/** Nothing is sent again, so every replica must be up before the first message. */
async function expectFrozen(tabs: readonly Tab[]): Promise<void> {
  const isFrozen = () => Boolean(globalThis.synod.screen?.session.run?.waiting);
  for (const { page } of tabs) await expect.poll(() => page.evaluate(isFrozen)).toBe(true);
}

/** Each of `tabs` writes once. The next one waits until every replica knows of the last commit. */
async function writeInTurn(tabs: readonly Tab[]): Promise<void> {
  for (const tab of tabs) {
    await write(tab.page, tab.name, 'writes');
    await waitCommitted([tab], tab.name, 'writes');
    await expectSameLogs([tab.page]);
  }
}

/** Runs in the page. Writes without the form, which would take a second, and waits for the answer. */
function writeAtOnce(key: string): Promise<void> {
  const session = globalThis.synod.screen?.session;
  if (!session?.run) throw new Error('a write needs a running room');
  const id = session.run.submit({ op: 'put', key, value: 'written' });
  return new Promise((resolve) => {
    const stop = session.listen((news) => {
      if (news.type !== 'settled' || news.id !== id) return;
      stop();
      resolve();
    });
  });
}

// Its own room, because an election before the timers stop would count too.
test('[R20] messages per entry equal the formula by kind, on every screen', async ({ context }) => {
  const { tabs } = await openLobby(context, 3);
  await ruleOutTimeouts(tabs);
  await startEpoch({ tabs });
  await expectFrozen(tabs);
  const { page: first } = at(tabs, 0);
  await first.evaluate(
    (timer) => globalThis.synod.screen?.session.run?.step({ type: 'expire', timer }),
    timers.election,
  );
  await expectSameLogs([first]);
  await writeInTurn(tabs);
  for (const { page } of tabs) {
    const sheet = await openMeasured(page);
    // The leader's no-op is an entry too.
    await expect(sheet).toContainText('Measured: 8.0 messages for each of the last 4 entries');
    await expect(sheet).toContainText('As theory predicts for an entry by itself: 4(n − 1) = 8.');
    expect(await cellsOf(sheet)).toEqual([
      ['2.0', '2', '2'],
      ['2.0', '2', '2'],
      ['2.0', '2', '–'],
      ['2.0', '2', '–'],
    ]);
    await expect(apart(sheet, 'sent again')).toHaveText('0');
    await expect(apart(sheet, 'elections')).toHaveText('8');
  }
});

const begin = epochsOf(4);

test('[PS1] 24 messages for each slot of four replicas of PBFT, by kind, on every screen', async () => {
  const { tabs } = await begin({ protocol: 'pbft' });
  await ruleOutTimeouts(tabs);
  await expectFrozen(tabs);
  // The sixteenth slot ends with a checkpoint.
  for (let i = 0; i < 16; i++) await at(tabs, i % 4).page.evaluate(writeAtOnce, `key${i}`);
  for (const { page } of tabs) {
    const sheet = await openMeasured(page);
    await expect(sheet).toContainText('Measured: 24.0 messages for each of the last 16 slots');
    await expect(sheet).toContainText(/As theory predicts for a slot .*: 2n\(n\s−\s1\)\s=\s24\./);
    expect(await cellsOf(sheet)).toEqual([
      ['3.0', '3'],
      ['9.0', '9'],
      ['12.0', '12'],
    ]);
    await expect(apart(sheet, 'checkpoints')).toHaveText('12');
    await expect(apart(sheet, 'sent again')).toHaveText('0');
    await expect(apart(sheet, 'view changes')).toHaveText('0');
    await page.keyboard.press('Escape');
  }
});

test('[CS26] six messages for each block of four replicas, on every screen, beside the cost of PBFT', async () => {
  const { tabs } = await begin({ protocol: 'hotstuff' });
  for (const { page } of tabs) await page.evaluate(deliverInOrderOfViews);
  await expectFrozen(tabs);
  await writeInTurn(tabs);
  for (const { page } of tabs) {
    const sheet = await openMeasured(page);
    // A single command takes one block, and three empty ones to commit it.
    await expect(sheet).toContainText('Measured: 6.0 messages for each of the last 16 blocks');
    await expect(sheet).toContainText(/As theory predicts for a block .*: 2\(n\s−\s1\)\s=\s6\./);
    await expect(apart(sheet, 'PBFT')).toHaveText('2n(n − 1) = 24');
    await expect(apart(sheet, 'Basic HotStuff')).toHaveText('8(n − 1) = 24');
    await expect(apart(sheet, 'sent again')).toHaveText('0');
    await expect(apart(sheet, 'timeouts')).toHaveText('0');
    await expect(apart(sheet, 'help to catch up')).toHaveText('0');
    await page.keyboard.press('Escape');
  }
});

const ask = (sheet: Locator): Promise<void> =>
  press(sheet.getByRole('button', { name: 'Check what clients saw' }));

test('a stale local read is a violation only if local reads are checked, too', async () => {
  const { tabs } = await begin();
  const leading = await waitForLeader(tabs);
  const cutOff = at(without(tabs, leading), 0);
  await write(leading.page, 'colour', 'teal');
  await waitCommitted(tabs, 'colour', 'teal');
  await press(control(cutOff.page, 'Cut'));
  await write(leading.page, 'colour', 'plum');
  await send(cutOff.page, 'get colour by local');
  await expectDone(cutOff.page, 'get colour by local');
  await expect(commandLine(cutOff.page, 'get colour by local')).toContainText('= teal');

  const sheet = await openMeasured(leading.page);
  await ask(sheet);
  await expect(sheet).toContainText('OK. One order explains every answer');
  await expect(sheet).toContainText('by 4 clients');

  await sheet.getByRole('checkbox', { name: /Check “local” reads/ }).check();
  // Each check compares the clocks anew. If the machine stalls just then, their uncertainty hides the violation.
  const verdict = async (): Promise<string> => {
    await ask(sheet);
    await expect(sheet).toContainText('Reads by “local” were judged');
    return sheet.getByRole('status').innerText();
  };
  await expect.poll(verdict).toContain('Violation. No order of these operations explains');
  const witness = sheet.getByRole('list', { name: 'Operations that no order explains' });
  const stale = witness.getByRole('listitem').filter({ hasText: 'cannot be explained' });
  await expect(stale).toContainText(cutOff.name);
  await expect(stale).toContainText('get → "teal"');
  const plum = witness.getByRole('listitem').filter({ hasText: 'put "plum"' });
  await expect(plum).toContainText(leading.name);
  await press(plum.getByRole('button'));
  await expect(sheet).toBeHidden();
  await expect(leading.page.getByRole('button', { name: /^Back to live/ })).toBeVisible();
  // The time bar stands after this write was sent by the page’s clock.
  const sinceSentMs = await leading.page.evaluate(() => {
    const { lookBack, view } = globalThis.synod.screen ?? {};
    const sent = view?.commands.find(({ text }) => text.includes('plum'));
    return (lookBack?.position ?? NaN) - (sent?.moment ?? NaN);
  });
  expect(sinceSentMs).toBeGreaterThan(0);
  await press(leading.page.getByRole('button', { name: /^Back to live/ }));
});

/** Reads until the result is called. Each read waits for the last, because a fixed rate overloads a slow machine. */
function keepReading(): () => void {
  const session = globalThis.synod.screen?.session;
  if (!session?.run) throw new Error('reads need a running room');
  const { run } = session;
  let id = run.query('x1', 'index');
  return session.listen((news) => {
    if (news.type === 'settled' && news.id === id) id = run.query('x1', 'index');
  });
}

test('answers under load are linearizable, with reads by read index; the record of a closed tab is lost', async () => {
  const { tabs } = await begin();
  const load = { answers: 40, inFlight: 4, prefix: 'x' };
  const readers = await Promise.all(tabs.map(({ page }) => page.evaluateHandle(keepReading)));
  await Promise.all(tabs.map(({ page }) => loadUntil(page, load)));
  for (const reader of readers) await reader.evaluate((stop) => stop());
  const sheet = await openMeasured(at(tabs, 0).page);
  await ask(sheet);
  await expect(sheet).toContainText('OK. One order explains every answer', { timeout: 60_000 });
  const [, judged] =
    /Judged: (\d+) operations on 4 keys by 4 clients/.exec(await sheet.innerText()) ?? [];
  expect(Number(judged)).toBeGreaterThan(100);

  await at(tabs, 1).page.close();
  await ask(sheet);
  await expect(sheet).toContainText('Ben sent commands from a tab that was closed');
});
