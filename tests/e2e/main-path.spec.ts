/**
 * What Synod is for: people open a room, write, and then crash, cut off and corrupt their own replicas. Raft, PBFT and
 * HotStuff each meet a crash, a partition and a lie in four real tabs. `npm test` has one fault for each protocol.
 */
import {
  controlButton,
  crashedReplicaButtonLabels,
  expectControlsVisible,
  setClockRate,
} from './helpers/controls.ts';
import { openDetails } from './helpers/details.ts';
import { sharedRoomOf } from './helpers/epochs.ts';
import { expect, test } from './helpers/fixtures.ts';
import {
  expectFaultBudget,
  expectConvicted,
  forensicsViewOf,
  openMyLies,
  startLying,
  sendPut,
  savedStatements,
  verifyTranscript,
  waitForPrimary,
} from './helpers/forensics.ts';
import {
  tabAt,
  joinLate,
  commandOutcomeLine,
  cutOff,
  expectCommandDone,
  press,
  sendCommand,
  storedValueCell,
  waitCommitted,
  waitForLeader,
  tabsExcept,
  writeKey,
  type NamedTab,
} from './helpers/room.ts';
import { expectNodeStatus, readMemberId, quorumLine } from './helpers/screen.ts';
import { isFullSize } from '../setup/suite-size.ts';
import { chaptersOn, closeTimeline, openTimeline, operationOn } from './helpers/timeline.ts';

// Each worker opens one room, for half of the tests.
test.describe.configure({ mode: 'parallel' });
const begin = sharedRoomOf(4);
const inCi = { tag: ['@ci', '@tabs'] };
const quick = { tag: ['@quick', '@tabs'] };

/** In HotStuff the replicas take turns, so each of them leads one view in four. */
const anyReplica = (tabs: readonly NamedTab[]): NamedTab => tabAt(tabs, 2);

for (const { protocol, profile, leaderOf } of [
  { protocol: 'raft', profile: 'wifi', leaderOf: waitForLeader },
  { protocol: 'pbft', profile: 'wifi', leaderOf: waitForPrimary },
  // Each turn of a missing replica costs a timeout, and the tests do not care about further ones.
  { protocol: 'hotstuff', profile: 'fast', leaderOf: anyReplica },
] as const) {
  test(
    `${protocol}: a leader crashes, the others go on, and it catches up from its disk`,
    protocol === 'raft' ? quick : inCi,
    async () => {
      const { tabs } = await begin({ protocol, profile });
      await writeKey(tabAt(tabs, 1).page, 'before', 'the crash');
      await waitCommitted(tabs, 'before', 'the crash');

      const crashed = await leaderOf(tabs);
      const rest = tabsExcept(tabs, crashed);
      await press(controlButton(crashed.page, 'Crash'));
      const during = `put during = ${protocol}`;
      await sendCommand(tabAt(rest, 0).page, during);
      for (const { page } of rest) await expectNodeStatus(page, crashed.name, /^crashed/);
      if (isFullSize) await expectControlsVisible(crashed.page, crashedReplicaButtonLabels);
      await expectCommandDone(tabAt(rest, 0).page, during);
      await waitCommitted(rest, 'during', protocol);
      for (const { page } of isFullSize && protocol !== 'hotstuff' ? rest.slice(0, 2) : []) {
        await openTimeline(page);
        await expect(chaptersOn(page)).toContainText(
          new RegExp(`Outage.*${crashed.name} has crashed`, 's'),
        );
        await press(page.getByRole('button', { name: during }));
        await expect(operationOn(page)).toContainText('commit');
        await closeTimeline(page);
      }

      await press(controlButton(crashed.page, 'Restart'));
      await waitCommitted([crashed], 'during', protocol);
      await waitCommitted(tabs, 'before', 'the crash');
      await expectConvicted(tabs, []);
    },
  );

  test(
    `${protocol}: only the majority of a partition commits, and healing loses nothing`,
    protocol === 'hotstuff' ? quick : inCi,
    async () => {
      const { tabs } = await begin({ protocol, profile });
      const old = await leaderOf(tabs);
      const majority = tabsExcept(tabs, old);
      await press(controlButton(old.page, 'Cut off'));
      await expect(controlButton(old.page, 'Reconnect')).toBeVisible();
      const lone = `put minority = ${protocol}`;
      await sendCommand(old.page, lone);
      await writeKey(tabAt(majority, 0).page, 'majority', 'three');
      await waitCommitted(majority, 'majority', 'three');
      await expect(quorumLine(old.page)).toContainText(/cannot (commit|decide)/);
      await expect(commandOutcomeLine(old.page, lone)).toContainText('waits');
      for (const { page } of tabs) {
        await openDetails(page, 'Log');
        await expect(storedValueCell(page, 'minority')).toHaveCount(0);
      }
      await expect(storedValueCell(old.page, 'majority')).toHaveCount(0);

      await press(controlButton(old.page, 'Reconnect'));
      await expectCommandDone(old.page, lone);
      await waitCommitted(tabs, 'minority', protocol);
      await waitCommitted(tabs, 'majority', 'three');
      await expectConvicted(tabs, []);
    },
  );
}

test('[RB5] raft: a leader sends two different logs, and the stores differ', inCi, async () => {
  const { tabs } = await begin();
  const liar = await waitForLeader(tabs);
  const followers = tabsExcept(tabs, liar);
  const victim = tabAt(followers, 0);
  const other = tabAt(followers, 1);
  // Now no other replica reaches a majority, so the same one wins every election.
  await cutOff(victim.page, tabsExcept(followers, victim));
  await cutOff(other.page, tabsExcept(followers, victim, other));
  await startLying(liar.page, 'RB5', { to: [victim.name] });
  await expectFaultBudget([other], '1 of f = 0 declared');
  await sendCommand(other.page, 'put colour = plum');
  await waitCommitted([liar, other], 'colour', 'plum');
  await waitCommitted([victim], 'lunch', 'chili');
  await expect(storedValueCell(victim.page, 'colour')).toHaveCount(0);
  // Raft signs nothing, so nothing proves the lie.
  await expectConvicted(followers, []);
});

test('[HB1, E1] hotstuff: a leader makes two proposals, which convict it', inCi, async () => {
  const { tabs } = await begin({ protocol: 'hotstuff', profile: 'fast' });
  const ana = tabAt(tabs, 0);
  const ben = tabAt(tabs, 1);
  const rest = tabsExcept(tabs, ben);
  await startLying(ben.page, 'HB1');
  await expectFaultBudget(rest, '1 of f = 1 declared');
  // Views turn only while commands wait, and a busy machine may cost the liar its turn. So each look brings a command.
  let turns = 0;
  const writeAndLook = async () => {
    await sendPut(ana, 'turn', String(++turns));
    return (await forensicsViewOf(ana.page)).convictions.filter(({ kind }) => kind === 'E1');
  };
  await expect
    .poll(writeAndLook, { timeout: 90_000, intervals: [500] })
    .toMatchObject([{ name: 'Ben', statements: [{ kind: 'PROPOSAL' }, { kind: 'PROPOSAL' }] }]);
  const told = (await openMyLies(ben.page)).getByRole('list', { name: 'Lies told' });
  await expect(told).toContainText('should have sent PROPOSAL: view');
  await writeKey(tabAt(rest, 1).page, 'despite', 'the lie');
  await waitCommitted(rest, 'despite', 'the lie');
  await expectConvicted(rest, ['Ben']);
});

test(
  '[PB1, E1, V1] pbft: a primary sends two halves different proposals: the room survives and names it',
  quick,
  async () => {
    const room = await begin({ protocol: 'pbft' });
    const { tabs } = room;
    const ana = await waitForPrimary(tabs);
    const rest = tabsExcept(tabs, ana);
    const ben = tabAt(rest, 0);
    // The liar keeps a single command for a second, and the backups must not replace it before it has lied.
    await setClockRate(rest, 0.01);
    await startLying(ana.page, 'PB1');
    await expectFaultBudget(rest, '1 of f = 1 declared');
    await sendCommand(ben.page, 'put despite = the lie');
    await expectConvicted(rest, [ana.name]);
    const [first] = (await forensicsViewOf(ben.page)).convictions;
    expect(first).toMatchObject({ name: ana.name, kind: 'E1' });
    expect(first?.statements).toHaveLength(2);
    const caught = (await openDetails(ben.page, 'Lies')).getByRole('list', { name: 'Convictions' });
    await expect(caught).toContainText(
      /to \w+( and \w+)?\s*A proposal for [^:]+:\s*despite = the lie/,
    );
    await expect(caught).toContainText(/to \w+( and \w+)?\s*A proposal for [^:]+:\s*no command/);
    const proposals = caught.getByRole('listitem').filter({ hasText: 'A proposal for' });
    await press(proposals.getByRole('button', { name: 'Digests and signatures' }));
    await expect(caught.getByText(/^PRE-PREPARE: /)).toHaveCount(2);

    await setClockRate(rest, 1);
    const told = (await openMyLies(ana.page)).getByRole('list', { name: 'Lies told' });
    await expect(told).toContainText('should have sent PRE-PREPARE: view 0');
    await expectCommandDone(ben.page, 'put despite = the lie');
    await waitCommitted(rest, 'despite', 'the lie');
    await press(controlButton(ana.page, 'Stop lying'));
    await expectFaultBudget(rest, '0 of f = 1 declared');
    // The rest loads another page and starts a process.
    if (!isFullSize) return;
    const late = await joinLate(room, await room.context.newPage(), 'Zoe');
    await expectConvicted([late], [ana.name]);
    await expectNodeStatus(late.page, ana.name, /convicted/);
    await writeKey(ana.page, 'honest', 'again');
    await waitCommitted(rest, 'honest', 'again');

    // Nobody can send Ben a vote again, so those that he exports after the restart come from his disk.
    for (const label of ['Cut off', 'Crash', 'Restart'])
      await press(controlButton(ben.page, label));
    const own = await readMemberId(ben.page);
    const kindsOfOthers = async () =>
      (await savedStatements(ben.page)).flatMap(({ signer, body }) =>
        signer === own ? [] : body.kind,
      );
    await expect.poll(kindsOfOthers).toContain('COMMIT');
    const { status, report } = await verifyTranscript(ben.page);
    expect(report).toContain(`E1: ${ana.name} `);
    expect(status).toBe(0);
  },
);
