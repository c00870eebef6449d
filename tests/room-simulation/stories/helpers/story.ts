/** Begins a written story about a whole room, and waits in it. All times are milliseconds of virtual time. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { Classroom, type RoomSetup } from '../../classroom.ts';
import { Ledger } from '../../fuzzer/ledger.ts';
import { Recovery } from '../../fuzzer/recovery.ts';
import type { Person } from '../../person.ts';

/** Time for a change to reach every screen, also if an election or a view change comes first. */
export const screensMsMax = 15_000;

/** So many people with ordinary devices. */
export const people = (count: number): RoomSetup['people'] =>
  Array.from({ length: count }, () => ({}));

const threeWithRaft: RoomSetup = {
  protocol: 'raft',
  pace: 'wifi',
  switches: [],
  people: people(3),
  bots: 0,
};

/** Ana, Ben, Cleo, Dan, Eva: as many of them as the room has. */
type Cast = readonly [Person, Person, Person, Person, Person];
type Story = (room: Classroom, cast: Cast) => Promise<void>;

const castOf = (room: Classroom): Cast => [...room.people] as unknown as Cast;

/** Plays `story` in a running room: by default, Ana, Ben and Cleo with Raft. Ana is the founder. */
export function inRoom(story: Story, setup: Partial<RoomSetup> = {}, seed = 1): Promise<void> {
  return Classroom.play(seed, async (room) => {
    await room.start({ ...threeWithRaft, ...setup });
    await story(room, castOf(room));
  });
}

/** Plays `story` in a lobby in which all are linked: by default, Ana, Ben and Cleo. */
export function inLobby(
  story: Story,
  setup: Partial<Pick<RoomSetup, 'people' | 'bots'>> = {},
  seed = 1,
): Promise<void> {
  return Classroom.play(seed, async (room) => {
    await room.open({ ...threeWithRaft, ...setup });
    await story(room, castOf(room));
  });
}

interface Rules extends Partial<Pick<RoomSetup, 'pace' | 'switches'>> {
  readonly protocol: RoomProtocolName;
  /** By default, four. */
  readonly seats?: number;
}

/**
 * Plays `story` in a running room whose seats are in the order Ana, Ben, Cleo, Dan, for protocols whose seats take turns
 * to lead. All have heard each other.
 */
export function inSeats(rules: Rules, story: Story, seed = 1): Promise<void> {
  const { protocol, pace = 'wifi', switches = [], seats = 4 } = rules;
  const start: Story = async (room) => {
    const { founder, orders } = room;
    const linked = () => founder.view?.members.filter(({ hasLinked }) => hasLinked).length;
    while (room.people.length < seats) {
      room.invite();
      await waitFor(room, screensMsMax, () => linked() === room.people.length);
    }
    void orders.chooseProtocol(protocol);
    void orders.chooseProfile(pace);
    for (const name of switches) void orders.turnSwitch(name, true);
    void orders.start();
    await waitFor(room, screensMsMax, () =>
      room.people.every(
        ({ view }) => view?.seats.filter(({ summary }) => summary).length === seats,
      ),
    );
    await story(room, castOf(room));
  };
  return inLobby(start, { people: people(1) }, seed);
}

/** Waits for at most `msMax` until `look` gives `expected`. */
export async function expectWithin<T>(
  room: Classroom,
  msMax: number,
  look: () => T,
  expected: T,
): Promise<void> {
  await room.until(msMax, () => isDeepStrictEqual(look(), expected));
  expect(look()).toEqual(expected);
}

/** Waits for at most {@link screensMsMax} until `look` gives `expected` for each person of `viewers`. */
export async function expectOnScreens<T>(
  room: Classroom,
  viewers: readonly Person[],
  look: (viewer: Person) => T,
  expected: T,
): Promise<void> {
  const byName = (value: (viewer: Person) => T) =>
    viewers.map((viewer) => ({ screen: viewer.name, shows: value(viewer) }));
  expect(viewers).not.toHaveLength(0);
  await expectWithin(
    room,
    screensMsMax,
    () => byName(look),
    byName(() => expected),
  );
}

/** Waits for at most `msMax` until `look` gives a truthy value, and resolves to it. */
export async function waitFor<T>(
  room: Classroom,
  msMax: number,
  look: () => T,
): Promise<NonNullable<Exclude<T, false>>> {
  const seen = await room.until(msMax, look);
  expect(seen, `after ${msMax} ms: ${look.toString()}`).toBeTruthy();
  return seen as NonNullable<Exclude<T, false>>;
}

/**
 * Ends all faults, and checks the promises of the room, as the fuzzer does. The writes that must be kept are those that
 * a screen shows as done now. A reload empties that list.
 */
export async function expectRecovery(room: Classroom): Promise<void> {
  const ledger = new Ledger(room);
  ledger.look();
  await expect(new Recovery(room, ledger).run()).resolves.toBeDefined();
}

/** Waits until the text that `look` gives has `expected` in it. */
export async function expectText(
  room: Classroom,
  look: () => string,
  expected: string | RegExp,
  msMax = screensMsMax,
): Promise<void> {
  const has = (text: string) =>
    typeof expected === 'string' ? text.includes(expected) : expected.test(text);
  await room.until(msMax, () => has(look()));
  expect(look()).toMatch(expected);
}
