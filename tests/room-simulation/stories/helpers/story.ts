/** Begins a written story about a whole room, and waits in it. All times are milliseconds of virtual time. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { SimulatedRoom, type LobbySetup, type RoomSetup } from '../../simulated-room.ts';
import { FuzzOracle } from '../../fuzzer/oracle.ts';
import { RecoveryCheck } from '../../fuzzer/recovery.ts';
import type { Person } from '../../person.ts';

/** Time for a change to reach every screen, also if an election or a view change comes first. */
export const screenWaitMsMax = 15_000;

/** So many people with ordinary devices. */
export const plainDevices = (count: number): RoomSetup['people'] =>
  Array.from({ length: count }, () => ({}));

const threeWithRaft: RoomSetup = {
  protocol: 'raft',
  pace: 'wifi',
  switches: [],
  people: plainDevices(3),
  bots: 0,
};

/** Ana, Ben, Cleo, Dan, Eva: as many of them as the room has. */
type Participants = readonly [Person, Person, Person, Person, Person];
type Story = (room: SimulatedRoom, participants: Participants) => Promise<void>;

const participantsOf = (room: SimulatedRoom): Participants =>
  [...room.people] as unknown as Participants;

/** Plays `story` in a running room: by default, Ana, Ben and Cleo with Raft. Ana is the founder. */
export function inRoom(story: Story, setup: Partial<RoomSetup> = {}, seed = 1): Promise<void> {
  return SimulatedRoom.play(seed, async (room) => {
    await room.start({ ...threeWithRaft, ...setup });
    await story(room, participantsOf(room));
  });
}

/** Plays `story` in a lobby in which all are linked: by default, Ana, Ben and Cleo. */
export function inLobby(story: Story, setup: Partial<LobbySetup> = {}, seed = 1): Promise<void> {
  return SimulatedRoom.play(seed, async (room) => {
    await room.open({ ...threeWithRaft, ...setup });
    await story(room, participantsOf(room));
  });
}

interface Rules extends Partial<
  Pick<RoomSetup, 'pace' | 'switches' | 'keepWriting' | 'commandBytesMax'>
> {
  readonly protocol: RoomProtocolName;
  /** By default, four. */
  readonly seats?: number;
}

/**
 * Plays `story` in a running room whose seats are in the order Ana, Ben, Cleo, Dan, for protocols whose seats take turns
 * to lead. All have heard each other.
 */
export function inOrderedRoom(rules: Rules, story: Story, seed = 1): Promise<void> {
  const { protocol, pace = 'wifi', switches = [], seats = 4, keepWriting = false } = rules;
  const start: Story = async (room) => {
    const { founder, facilitatorActions } = room;
    const linked = () => founder.view?.members.filter(({ hasLinked }) => hasLinked).length;
    while (room.people.length < seats) {
      room.invite();
      await waitFor(room, screenWaitMsMax, () => linked() === room.people.length);
    }
    room.chooseCluster({ protocol, pace, switches });
    void facilitatorActions.start();
    await waitFor(room, screenWaitMsMax, () =>
      room.people.every(
        ({ view }) => view?.seats.filter(({ summary }) => summary).length === seats,
      ),
    );
    await story(room, participantsOf(room));
  };
  return inLobby(
    start,
    { people: plainDevices(1), keepWriting, commandBytesMax: rules.commandBytesMax },
    seed,
  );
}

/** Waits for at most `msMax` until `read` gives `expected`. */
export async function expectWithin<T>(
  room: SimulatedRoom,
  msMax: number,
  read: () => T,
  expected: T,
): Promise<void> {
  await room.until(msMax, () => isDeepStrictEqual(read(), expected));
  expect(read()).toEqual(expected);
}

/** Waits for at most {@link screenWaitMsMax} until `read` gives `expected` for each person of `viewers`. */
export async function expectOnScreens<T>(
  room: SimulatedRoom,
  viewers: readonly Person[],
  read: (viewer: Person) => T,
  expected: T,
): Promise<void> {
  const byName = (value: (viewer: Person) => T) =>
    viewers.map((viewer) => ({ screen: viewer.name, shows: value(viewer) }));
  expect(viewers).not.toHaveLength(0);
  await expectWithin(
    room,
    screenWaitMsMax,
    () => byName(read),
    byName(() => expected),
  );
}

/** Waits for at most `msMax` until `read` gives a truthy value, and resolves to it. */
export async function waitFor<T>(
  room: SimulatedRoom,
  msMax: number,
  read: () => T,
): Promise<NonNullable<Exclude<T, false>>> {
  const seen = await room.until(msMax, read);
  expect(seen, `after ${msMax} ms: ${read.toString()}`).toBeTruthy();
  return seen as NonNullable<Exclude<T, false>>;
}

/**
 * Ends all faults, and checks the promises of the room, as the fuzzer does. The writes that must be kept are those that
 * a screen shows as done now. A reload empties that list.
 */
export async function expectRecovery(room: SimulatedRoom): Promise<void> {
  const oracle = new FuzzOracle(room);
  oracle.writes.adoptShownWrites();
  oracle.look();
  await expect(new RecoveryCheck(room, oracle).run()).resolves.toBeDefined();
}

/** Waits until the text that `read` gives has `expected` in it. */
export async function expectText(
  room: SimulatedRoom,
  read: () => string,
  expected: string | RegExp,
  msMax = screenWaitMsMax,
): Promise<void> {
  const has = (text: string) =>
    typeof expected === 'string' ? text.includes(expected) : expected.test(text);
  await room.until(msMax, () => has(read()));
  expect(read()).toMatch(expected);
}
