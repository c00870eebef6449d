/** For written stories about whole rooms. */
import { expect } from 'vitest';
import { present } from '../setup/present.ts';
import { Classroom, lineOf, put, type RoomSetup } from './classroom.ts';
import { Ledger } from './fuzzer/ledger.ts';
import { Recovery } from './fuzzer/recovery.ts';
import type { Person } from './person.ts';

const threeWithRaft: RoomSetup = {
  protocol: 'raft',
  pace: 'wifi',
  switches: [],
  people: [{}, {}, {}],
  bots: 0,
};

type Story = (room: Classroom, ana: Person, ben: Person, cleo: Person) => Promise<void>;

/** Plays `story` in a running room: by default, Ana, Ben and Cleo with Raft. Ana is the founder. */
export function inRoom(story: Story, setup: Partial<RoomSetup> = {}, seed = 1): Promise<void> {
  return Classroom.play(seed, async (room) => {
    await room.start({ ...threeWithRaft, ...setup });
    await story(room, ...(room.people as [Person, Person, Person]));
  });
}

/** The session of `person`, who must be a member. */
export const sessionOf = ({ screen }: Person) => present(screen).session;

/** The keys in the store on the screen of `person`, sorted. */
export const keysOn = ({ view }: Person): string[] =>
  view?.store.entries.map(({ key }) => key).sort() ?? [];

/** The names of the members on the screen of `person`, sorted. */
export const namesOn = ({ view }: Person): string[] =>
  view?.members.map(({ name }) => name).sort() ?? [];

/** Waits for at most `msMax` of virtual time until `look` gives `expected`. */
export async function expectWithin<T>(
  room: Classroom,
  msMax: number,
  look: () => T,
  expected: T,
): Promise<void> {
  await room.until(msMax, () => JSON.stringify(look()) === JSON.stringify(expected));
  expect(look()).toEqual(expected);
}

/** `person` writes `key`, and must see the answer within `msMax`. */
export async function write(
  room: Classroom,
  person: Person,
  key: string,
  msMax = 5_000,
): Promise<void> {
  put(person, key);
  await expectWithin(room, msMax, () => lineOf(person, key)?.state, 'done');
}

/** Ends all faults, and checks every promise of the room, as the fuzzer does. */
export async function expectRecovery(room: Classroom): Promise<void> {
  await expect(new Recovery(room, new Ledger(room)).run()).resolves.toBeDefined();
}
