/** What the headline says on each screen, and that it is true: fuzzer/headline-check.ts reads the cores, and writes. */
import { describe, expect, test } from 'vitest';
import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import { logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { checkHeadlines, headlineOn } from '../fuzzer/headline-check.ts';
import { FuzzOracle } from '../fuzzer/oracle.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction, runLoad, sendCommand, startLying, writeKey } from './helpers/actions.ts';
import { peopleExcept, sessionOf, viewOf, waitForLeader } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  inOrderedRoom,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const topicOn = (viewer: Person) => headlineOn(viewer)?.topic;
const offerOn = (viewer: Person) => headlineOn(viewer)?.offer;
const claimsOn = (viewer: Person) => present(headlineOn(viewer)).claims;
const idOf = (person: Person) => sessionOf(person).id;
const namesOf = (people: readonly Person[]) => people.map(({ name }) => name).sort();

/** Title and reason. */
function wordsOn(viewer: Person): string {
  const headline = headlineOn(viewer);
  return headline ? `${titleText(headline)} ${headline.reason}` : '';
}

/** Checks all claims, and resolves to the writes that have borne them out. */
function check(room: SimulatedRoom, liar?: Person) {
  const oracle = new FuzzOracle(room);
  if (liar) oracle.noteLiar(sessionOf(liar));
  return checkHeadlines(room, oracle);
}

/** Four with seats, and Eva, who only watches. */
function withWatcher(
  protocol: ProtocolName,
  story: (room: SimulatedRoom, seated: readonly Person[], watcher: Person) => Promise<void>,
) {
  return inRoom(
    async (room) => {
      const seated = [...room.people];
      const watcher = room.invite({}, 'watch');
      await expectOnScreens(room, room.people, topicOn, 'calm');
      await story(room, seated, watcher);
    },
    { protocol, people: plainDevices(4) },
  );
}

const withQuorums = protocolNames.filter((name) => {
  const { isUnordered, timing } = protocolNamed(name);
  return !isUnordered && timing !== 'synchronous';
});

/** The quick size has one protocol whose leader stays, and one whose leaders take turns. */
const protocols = bySuiteSize<readonly ProtocolName[]>({
  quick: ['raft', 'hotstuff'],
  // Paxos has no leader, and Jolteon needs only two in a row.
  full: protocolRows(withQuorums, ['paxos', 'jolteon']),
});

/** One of each kind. The fuzzer reads the headlines of all protocols under cuts and partitions. */
const partitioned: readonly ProtocolName[] = ['raft', 'pbft', 'hotstuff', 'benor'];

describe.each(protocols)('%s', (protocol) => {
  const isLed = leadershipOf(protocolNamed(protocol)) === 'stable';
  /** The leader; where none stays, the founder's neighbour does as well as any. */
  const mostNeeded = (seated: readonly Person[], watcher: Person): Person =>
    present(isLed ? seated.find((one) => idOf(one) === claimsOn(watcher).leader) : seated[1]);

  test('calm; the leader crashes; then a second replica, so that nobody can commit', () =>
    withWatcher(protocol, async (room, seated, watcher) => {
      expect(await check(room)).toEqual({ committed: namesOf(seated), waiting: [] });
      const first = mostNeeded(seated, watcher);
      const rest = peopleExcept(seated, first);

      performAction(first, { type: 'crash' });
      expect(await check(room)).toEqual({ committed: namesOf(rest), waiting: [] });
      expect(wordsOn(first)).toMatch(/^Your replica has crashed/);
      expect(wordsOn(watcher)).toContain(`${first.name} has crashed`);
      const hasLeader = (viewer: Person) =>
        rest.map(idOf).some((id) => id === claimsOn(viewer).leader);
      await expectOnScreens(room, room.people, hasLeader, isLed);

      performAction(present(rest[0]), { type: 'crash' });
      expect(await check(room)).toEqual({ committed: [], waiting: namesOf(seated) });
      for (const viewer of room.people) {
        expect(wordsOn(viewer)).toMatch(/Nobody can (commit|decide)/);
        expect(claimsOn(viewer).leader).toBeNull();
      }
    }));

  if (!partitioned.includes(protocol)) return;

  test('the leader cuts itself off; then a partition keeps it in the minority; then no side has a quorum', () =>
    withWatcher(protocol, async (room, seated, watcher) => {
      const alone = mostNeeded(seated, watcher);
      const rest = peopleExcept(seated, alone);
      const oneWaits = { committed: namesOf(rest), waiting: [alone.name] };

      performAction(alone, { type: 'cutAll' });
      expect(await check(room)).toEqual(oneWaits);
      expect(headlineOn(alone)).toMatchObject({
        title: ['You are cut off from the others.'],
        tone: 'grey',
        claims: { leader: null, canCommit: [] },
      });
      expect(wordsOn(watcher)).toContain(`${alone.name} is cut off`);

      void room.facilitatorActions.partition([[idOf(alone)], rest.map(idOf)]);
      await expectOnScreens(room, room.people, topicOn, 'partition');
      performAction(alone, { type: 'healLinks' });
      expect(await check(room)).toEqual(oneWaits);
      for (const viewer of rest) expect(wordsOn(viewer)).toMatch(/Only your side can/);
      expect(wordsOn(watcher)).toMatch(/Only \w+’s side can/);
      // A facilitator's screen sees both sides.
      expect(wordsOn(alone)).toMatch(
        alone === room.founder ? /Only \w+’s side/ : /Your side must wait/,
      );

      const ids = [alone, ...rest].map(idOf);
      void room.facilitatorActions.partition([ids.slice(0, 2), ids.slice(2)]);
      expect(await check(room)).toEqual({ committed: [], waiting: namesOf(seated) });
      for (const viewer of room.people) expect(wordsOn(viewer)).toMatch(/Neither side can/);
    }));
});

test('without consensus, both sides of a partition store writes', () =>
  withWatcher('noconsensus', async (room, seated, watcher) => {
    const ids = seated.map(idOf);
    void room.facilitatorActions.partition([ids.slice(0, 1), ids.slice(1)]);
    expect(await check(room)).toEqual({ committed: namesOf(seated), waiting: [] });
    expect(wordsOn(watcher)).toMatch(/Each side can store writes. Their copies drift apart/);
  }));

test('the generals decide while their commander is there, and no quorum is claimed', () =>
  withWatcher('generals', async (room, seated, watcher) => {
    expect(await check(room)).toEqual({ committed: namesOf(seated), waiting: [] });
    const commander = present(seated.find((one) => idOf(one) === viewOf(one).seats[0]?.id));
    performAction(commander, { type: 'crash' });
    expect(await check(room)).toEqual({ committed: [], waiting: [] });
    expect(wordsOn(watcher)).toContain('Only the commander can give the next order');
  }));

test.each(protocolRows(['hotstuff', 'tendermint', 'raft']))(
  '%s: commits do not change the headline',
  (protocol) =>
    inRoom(
      async (room, [ana]) => {
        await expectOnScreens(room, room.people, topicOn, 'calm');
        const seen = new Set<string>();
        room.onPoll = () => seen.add(wordsOn(ana));
        await room.pass(15_000);
        expect(viewOf(ana).seats[0]?.summary?.commitIndex).toBeGreaterThan(3);
        expect([...seen]).toEqual([expect.stringContaining('and all four agree.')]);
      },
      { protocol, people: plainDevices(4), keepWriting: true },
    ),
);

test('a convicted primary is replaced by a timeout, and stays named when the quorum is lost', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo, dan]) => {
    await startLying(room, ana, { what: 'PB1' });
    await expectText(
      room,
      () => wordsOn(ben),
      /^Ana is lying. Ana says so, but nobody has a proof/,
    );
    await expectText(
      room,
      () => wordsOn(ana),
      /^Your lie waits for .*command.* Write a word to trigger it/,
    );
    sendCommand(ben, 'put lunch = rice');
    sendCommand(cleo, 'put lunch = pasta');
    await expectOnScreens(room, room.people, offerOn, 'proof');
    expect(wordsOn(ana)).toMatch(/^You are convicted: two signed proposals for slot \d/);
    expect(wordsOn(ben)).toContain('That is equivocation. Ana is still the primary');
    await expectText(room, () => wordsOn(cleo), 'Ben leads now. A timeout replaced Ana');
    expect(await check(room, ana)).toEqual({ committed: ['Ben', 'Cleo', 'Dan'], waiting: [] });
    expect(room.people.map((one) => claimsOn(one).convicted)).toEqual(Array(4).fill([idOf(ana)]));

    for (const person of [cleo, dan]) performAction(person, { type: 'crash' });
    await expectText(room, () => wordsOn(ben), /^Nobody can commit.* Ana is convicted.$/);
  }));

test('a backup that withheld its votes is told that the lie waits once it leads', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
    await startLying(room, ben, { what: pbftLie.withholdPrepare });
    await writeKey(room, cleo, 'first', 15_000);
    performAction(ana, { type: 'crash' });
    await writeKey(room, cleo, 'second', 30_000);
    await expectText(room, () => wordsOn(ben), /^Your lie waits for another replica to lead\./);
  }));

test('under Raft the headline names the harm, and the same people go on under PBFT', () =>
  inRoom(async (room, [ana, ben]) => {
    const liar = await waitForLeader(room, room.people);
    await startLying(room, liar, { what: 'RB5' });
    sendCommand(ben, 'put lunch = rice');
    await expectOnScreens(room, room.people, topicOn, 'harm');
    expect(wordsOn(ben)).toMatch(
      /^The copies differ: .* chili.* admits? a lie. .* nobody can prove it. Ana can start a new cluster, or switch/,
    );
    expect(room.people.map(offerOn)).toEqual(['pbft', null, null]);

    // The harm stays when the lie has ended, and its entry has left the reported logs.
    await room.pass(5_000);
    performAction(liar, { type: 'behave', behaviours: [] });
    for (let i = 0; i < 30; i++) await runLoad(room, [ana], { inFlight: 1, durationMs: 1 });
    expect(room.people.map(topicOn)).toEqual(['harm', 'harm', 'harm']);

    void room.facilitatorActions.repeatLieUnder('pbft');
    await waitFor(room, screenWaitMsMax, () => ben.view?.header.protocol === 'pbft');
    await expectOnScreens(room, room.people, topicOn, 'calm');
    const names = viewOf(ben).seats.map(({ name }) => name);
    expect(names.sort()).toEqual(['Ana', 'Ben', 'Bot 1', 'Cleo']);
    await writeKey(room, ben, 'after', screenWaitMsMax);
  }));

test('a screen that is cut off learns that a reload has ended the cuts of another', () =>
  inRoom(async (room, [ana, ben]) => {
    for (const person of [ben, ana]) {
      performAction(person, { type: 'cutAll' });
      await room.pass(5_000);
    }
    ben.tab.reload();
    await room.pass(3_000);
    expect(await check(room)).toEqual({ committed: ['Ben', 'Cleo'], waiting: ['Ana'] });
  }));

test('the check fails a headline that is false', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await expectOnScreens(room, room.people, topicOn, 'calm');
    // These cuts lose only what the replicas and clients send, and nobody declares them.
    for (const person of [ana, ben, cleo]) {
      const { mesh } = sessionOf(person);
      const send = mesh.send.bind(mesh);
      const isKept = ({ kind }: { kind: string }) =>
        !['consensus', 'request', 'reply'].includes(kind);
      mesh.send = (peer, sections) => send(peer, sections.filter(isKept));
    }
    await expect(check(room)).rejects.toThrow(/headline says that \w+ can commit/);
  }));

test.each([
  ...protocols.map((protocol) => ({ protocol, switches: [] })),
  { protocol: 'hotstuff' as const, switches: ['-skip-failed-leaders'] },
])(
  '$protocol $switches: two opposite seats of six crash, and no screen promises too much',
  ({ protocol, switches }) =>
    inRoom(
      async (room) => {
        const watcher = room.invite({}, 'watch');
        await expectOnScreens(room, room.people, topicOn, 'calm');
        const ring = viewOf(watcher).seats.map(({ id }) => id);
        const gone = room.people.filter((one) => [ring[1], ring[4]].some((id) => id === idOf(one)));
        expect(gone).toHaveLength(2);
        for (const person of gone) performAction(person, { type: 'crash' });
        const { committed } = await check(room);
        const isStuck = switches.length > 0;
        const hasQuorum = protocolNamed(protocol).quorum(6) <= 4;
        expect(committed).toHaveLength(hasQuorum && !isStuck ? 4 : 0);
        expect(wordsOn(watcher).includes('needs 3 leaders in a row')).toBe(isStuck);
      },
      { protocol, switches, people: plainDevices(6) },
    ),
);

test.each(protocolRows(logProtocols))(
  '%s: lossy links hide neither a crash nor a standstill',
  (protocol) =>
    inOrderedRoom({ protocol, keepWriting: true }, async (room, [ana, ben, cleo, dan]) => {
      await room.pass(5_000);
      for (const other of [ana, cleo, dan])
        performAction(ben, { type: 'setLink', fault: { peer: idOf(other), loss: 1_000 } });
      performAction(cleo, { type: 'crash' });
      await expectText(room, () => wordsOn(dan), 'Cleo has crashed.', 3_000);
      const all = /^(?=.*Nothing commits)(?=.*Cleo has crashed)(?=.*links are slow)/;
      await expectText(room, () => wordsOn(dan), all, 40_000);

      performAction(ben, { type: 'healLinks' });
      await waitFor(room, 90_000, () => !wordsOn(dan).includes('Nothing commits'));
    }),
);
