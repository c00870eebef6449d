/** Reads what the screen of a person shows: the view that its components draw. */
import { isLeading, type SeatView } from '#lib/ui/model/seat.ts';
import type { CommandLine } from '#lib/ui/model/story/commands.ts';
import { present } from '../../../setup/present.ts';
import type { Classroom } from '../../classroom.ts';
import { differenceOf, pictureOf } from '../../fuzzer/pictures.ts';
import type { Person } from '../../person.ts';
import { expectWithin, screensMsMax, waitFor } from './story.ts';

/** The session of `person`, who must be a member. */
export const sessionOf = ({ screen }: Person) => present(screen).session;

/** The view of `person`, who must be a member. */
export const viewOf = ({ view }: Person) => present(view);

/** The keys in the store, sorted. */
export const keysOn = ({ view }: Person): string[] =>
  view?.store.entries.map(({ key }) => key).sort() ?? [];

/** The keys in the store, with their values. */
export const storeOn = ({ view }: Person): Record<string, string> =>
  Object.fromEntries(view?.store.entries.map(({ key, value }) => [key, value]) ?? []);

/** The names of the members, sorted. */
export const namesOn = ({ view }: Person): string[] =>
  view?.members.map(({ name }) => name).sort() ?? [];

/** The seat of `owner` on the screen of `viewer`. */
export const seatOn = ({ view }: Person, owner: { readonly name: string }): SeatView | undefined =>
  view?.seats.find(({ name }) => name === owner.name);

/** The newest line for a command that this person has typed. */
export const lineOn = ({ view }: Person, typed: string): CommandLine | undefined =>
  view?.commands.findLast(({ text }) => text === typed);

/** The list of events, oldest first. */
export const eventsOn = ({ view }: Person): string[] => view?.events.map(({ text }) => text) ?? [];

/** Everybody whom evidence convicts, each once, sorted. */
export const convictedOn = ({ view }: Person): string[] =>
  [...new Set(view?.forensics?.convictions.map(({ name }) => name))].sort();

/** The leader or primary; of two, the one with the newer term. */
function leaderOn({ view }: Person): SeatView | undefined {
  const termOf = ({ summary }: SeatView): number => summary?.term ?? 0;
  return view?.seats.filter(isLeading).sort((a, b) => termOf(b) - termOf(a))[0];
}

/** Waits until the screens of all `among` show the same leader, who is one of them. */
export function waitForLeader(room: Classroom, among: readonly Person[]): Promise<Person> {
  const leadsEverywhere = ({ name }: Person) =>
    among.every((viewer) => leaderOn(viewer)?.name === name);
  return waitFor(room, screensMsMax, () => among.find(leadsEverywhere));
}

/** Waits until all `viewers` show the same epoch, people, faults, logs and store. */
export function expectSameScreens(room: Classroom, viewers: readonly Person[]): Promise<void> {
  const difference = () => differenceOf(viewers.map((one) => [one.name, pictureOf(viewOf(one))]));
  return expectWithin(room, screensMsMax, difference, null);
}

export const without = (all: readonly Person[], ...gone: readonly Person[]): Person[] =>
  all.filter((person) => !gone.includes(person));
