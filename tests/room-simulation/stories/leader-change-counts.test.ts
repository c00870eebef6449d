/** What *Measured* says of a leader's change, beside the messages that the replicas' hosts were given to send. */
import { afterEach, expect, test, vi } from 'vitest';
import { MessageTally } from '#runtime/host/trace/message-tally.ts';
import { ReplicaOutbox } from '#runtime/host/wire/outbox.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { cutOff, healLinks, press, startNextEpoch, writeKey } from './helpers/actions.ts';
import { peopleExcept, replicaSummaryOf, seatOn, viewOf, waitForLeader } from './helpers/screen.ts';
import { inRoom, plainDevices } from './helpers/story.ts';

afterEach(() => vi.restoreAllMocks());

interface WireMessage {
  readonly type: string;
  readonly asks?: boolean;
  readonly entries?: readonly { readonly kind: string }[];
  readonly statement?: { readonly body: { readonly n?: number } };
}

type WireFilter = (message: WireMessage, earlier: readonly WireMessage[]) => boolean;

/** Returns a function that counts the messages of a type which replicas have sent to each other since now. */
function watchWire() {
  const { mock } = vi.spyOn(ReplicaOutbox.prototype, 'address').mockClear();
  return (type: string, matches: WireFilter = () => true): number =>
    mock.calls
      .map(([, message]) => message as WireMessage)
      .filter((message, i, all) => message.type === type && matches(message, all.slice(0, i)))
      .length;
}

/** A resting chain polls, before the first timeout and after the change. */
const isDuringChange: WireFilter = (message, earlier) => {
  const start = earlier.findIndex(({ type }) => type === 'TIMEOUT');
  return start >= 0 && ![...earlier.slice(start), message].some(({ asks }) => asks);
};

const changesOn = (viewer: Person) => present(viewOf(viewer).counts?.leaderChanges);

const kindsOn = (viewer: Person): Record<string, number> =>
  Object.fromEntries(changesOn(viewer).last?.kinds.map(({ title, count }) => [title, count]) ?? []);

/** Under HotStuff, the replica that leads `turnsAhead` turns after the next one. */
async function leaderIn(room: SimulatedRoom, turnsAhead: number): Promise<Person> {
  const leader = await waitForLeader(room, room.people);
  if (viewOf(room.founder).header.protocol !== 'hotstuff') return leader;
  // A resting chain shows its last proposer as the leader.
  const index = (present(seatOn(leader, leader)).index + 1 + turnsAhead) % room.people.length;
  return present(room.people.find((person) => seatOn(leader, person)?.index === index));
}

/** Writes, crashes the leader, and writes again. */
async function crashLeader(room: SimulatedRoom, turnsAhead = 0) {
  await writeKey(room, room.founder, 'before');
  await room.pass(1_000);
  const leader = await leaderIn(room, turnsAhead);
  const others = peopleExcept(room.people, leader);
  const onWire = watchWire();
  await press(room, leader, 'Crash');
  await writeKey(room, present(others.at(-1)), 'after', 15_000);
  await room.pass(3_000);
  return { others: nonEmpty(others), onWire };
}

test('Raft: a follower that is cut off changes nothing, and a crash takes an election and a no-op', () =>
  inRoom(async (room) => {
    const [follower] = nonEmpty(peopleExcept(room.people, await waitForLeader(room, room.people)));
    await room.pass(3_000);
    const firstElection = room.people.map(kindsOn);
    const whileCut = watchWire();
    cutOff(present(follower), peopleExcept(room.people, present(follower)));
    await room.pass(4_000);
    healLinks(present(follower));
    await room.pass(3_000);
    expect(whileCut('RequestVote')).toBeGreaterThan(0);
    expect(room.people.map(kindsOn)).toEqual(firstElection);

    const { others, onWire } = await crashLeader(room);
    for (const viewer of others) {
      expect(kindsOn(viewer)).toMatchObject({
        RequestVote: onWire('RequestVote'),
        RequestVoteResponse: onWire('RequestVoteResponse'),
        AppendEntries: onWire('AppendEntries', ({ entries }) => entries?.at(-1)?.kind === 'noop'),
      });
      expect(changesOn(viewer).last?.era).toBe(`term ${replicaSummaryOf(viewer).term}`);
    }
  }));

test('PBFT and then HotStuff: both changes are as on the wire, and stand side by side', () =>
  inRoom(
    async (room) => {
      await room.pass(500);
      expect(changesOn(room.founder)).toEqual({ last: null, earlier: [] });
      const pbft = await crashLeader(room);
      const isFirstSlot = ({ statement }: WireMessage) => statement?.body.n === 1;
      for (const viewer of pbft.others) {
        expect(kindsOn(viewer)).toMatchObject({
          COMPLAINT: pbft.onWire('COMPLAINT'),
          'VIEW-CHANGE': pbft.onWire('VIEW-CHANGE'),
          'NEW-VIEW': pbft.onWire('NEW-VIEW'),
          // The slot of the first write is run again. That of the second write does not count.
          PREPARE: pbft.onWire('PREPARE', isFirstSlot),
          COMMIT: pbft.onWire('COMMIT', isFirstSlot),
        });
      }
      const watcher = present(pbft.others[0]);
      const underPbft = present(changesOn(watcher).last);
      expect(underPbft).toMatchObject({ title: 'PBFT, n = 7', era: 'view 1' });
      expect(underPbft.all).toBeGreaterThan(100);

      await press(room, present(peopleExcept(room.people, ...pbft.others)[0]), 'Restart');
      await startNextEpoch(room, { protocol: 'hotstuff' });
      await writeKey(room, room.founder, 'rotates', 15_000);
      await room.pass(1_000);
      // Every block has had another leader.
      expect(changesOn(watcher)).toEqual({ last: null, earlier: [underPbft] });

      const { others, onWire } = await crashLeader(room);
      for (const viewer of others) {
        expect(kindsOn(viewer)).toMatchObject({
          TIMEOUT: onWire('TIMEOUT'),
          SYNC: onWire('SYNC', isDuringChange),
        });
        expect(changesOn(viewer).last?.all).toBeLessThan(36);
      }
      expect(changesOn(watcher).earlier).toEqual([underPbft]);
    },
    { protocol: 'pbft', people: plainDevices(7) },
  ));

test('Diem’s pacemaker: two failed views are one change, with the repeated requests and the extra blocks', () =>
  inRoom(
    async (room) => {
      // The chain breaks after the write's second block.
      const { others, onWire } = await crashLeader(room, 2);
      const viewer = present(others[0]);
      expect(changesOn(viewer).last?.title).toBe('HotStuff without “Linear view change”, n = 7');
      expect(onWire('TIMEOUT')).toBe(2 * 6 * 6);
      // The write itself takes one forwarding and four blocks, each to the six others.
      expect(kindsOn(viewer)).toMatchObject({
        TIMEOUT: onWire('TIMEOUT'),
        REQUEST: onWire('REQUEST') - 6,
        PROPOSAL: onWire('PROPOSAL') - 4 * 6,
      });
    },
    { protocol: 'hotstuff', switches: ['-linear-view-change'], people: plainDevices(7) },
  ));

test.each([
  ['a change that did not happen', 99, 0],
  ['a million messages', 1, 1],
])('a guest that claims %s adds nothing on other screens', (_, era, doubtedSeats) =>
  inRoom(
    async (room) => {
      const { others } = await crashLeader(room);
      const before = others.map((viewer) => present(changesOn(viewer).last));
      // The first replica to report from now on is the liar.
      const liars = new Set<unknown>();
      const honest = present(
        Object.getOwnPropertyDescriptor(MessageTally.prototype, 'leaderChanges')?.get,
      );
      vi.spyOn(MessageTally.prototype, 'leaderChanges', 'get').mockImplementation(function (
        this: unknown,
      ) {
        if (liars.size === 0) liars.add(this);
        const told = honest.call(this);
        return liars.has(this) ? [...told, { era, sent: { COMMIT: 1e6 } }] : told;
      });
      await room.pass(4_000);
      // The liar's own screen believes it.
      const believing = others.filter((viewer) => present(changesOn(viewer).last).all >= 1e6);
      expect(believing).toHaveLength(1);
      for (const viewer of nonEmpty(peopleExcept(others, ...believing))) {
        expect(changesOn(viewer).last).toMatchObject({ era: 'view 1', doubtedSeats });
        expect(changesOn(viewer).last?.all).toBeLessThanOrEqual(present(before[0]).all);
      }
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ),
);
