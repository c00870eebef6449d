/** Reads what the screen of a person shows: the view that its components draw. */
import { expect } from 'vitest';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { isSeatAlive, isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
import { deviceFaultTexts, seatStatusText } from '#ui/cluster/model/seat-text.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { describeFaultMargin, describeQuorumCounts } from '#ui/cluster/status/status-text.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { describeDifference, screenSnapshotOf } from '../../fuzzer/screen-snapshots.ts';
import type { Person } from '../../person.ts';
import { expectOnScreens, expectText, expectWithin, screenWaitMsMax, waitFor } from './story.ts';
import { timelineOn } from '../../timeline.ts';

/** The session of `person`, who must be a member. */
export const sessionOf = ({ screen }: Person) => present(screen).session;

/** The view of `person`, who must be a member. */
export const viewOf = ({ view }: Person) => present(view);

/** The guest of `person`, who must be in the hall. */
export const guestOf = ({ guest }: Person) => present(guest);

/** Which screen `person` sees. Of a slide it names the content, and of an activity its name. */
export function screenOn({ tab: { selected } }: Person): string | undefined {
  const content = selected?.type === 'slide' ? selected.content : selected;
  return content && 'name' in content ? content.name : content?.type;
}

/** The replicas of the running cluster, in their order. All bots are called `a bot`. */
export const replicaNamesOn = ({ view }: Person): string[] =>
  view?.seats.map(({ name, bot }) => (bot === '' ? name : 'a bot')) ?? [];

/** The keys in the store, sorted. */
export const storeKeysOn = ({ view }: Person): string[] =>
  view?.store.entries.map(({ key }) => key).sort() ?? [];

/** The keys in the store, with their values. */
export const storeOn = ({ view }: Person): Record<string, string> =>
  Object.fromEntries(view?.store.entries.map(({ key, value }) => [key, value]) ?? []);

/** The names of the members, sorted. */
export const memberNamesOn = ({ view }: Person): string[] =>
  view?.members.map(({ name }) => name).sort() ?? [];

/** The seat of `owner` on the screen of `viewer`. */
export const seatOn = ({ view }: Person, owner: { readonly name: string }): SeatView | undefined =>
  view?.seats.find(({ name }) => name === owner.name);

/** What the replica of `person` says about itself, on that person's screen. */
export const replicaSummaryOf = (person: Person): ReplicaSummary =>
  present(seatOn(person, person)?.summary);

/** The newest line for a command that this person has typed. */
export const commandLineOn = ({ view }: Person, typed: string): CommandHistoryEntry | undefined =>
  view?.commands.findLast(({ text }) => text === typed);

/** The list of events, oldest first. */
export const eventsOn = ({ view }: Person): string[] => view?.events.map(({ text }) => text) ?? [];

/** Everybody whom evidence convicts, each once, sorted. */
export const convictedNamesOn = ({ view }: Person): string[] =>
  [...new Set(view?.forensics?.convictions.map(({ name }) => name))].sort();

const termsOn = (viewer: Person) => protocolNamed(viewOf(viewer).header.protocol).terms;

export const epochOn = ({ view }: Person) => view?.header.epoch;

/** `5 replicas, 4 reachable, 3 needed`. */
export const quorumLineOn = ({ view }: Person) => view && describeQuorumCounts(view.header);

/** What that means while nobody lies: `1 more may crash`. */
export const toleranceTextOn = (viewer: Person): string =>
  describeFaultMargin(viewOf(viewer).header, termsOn(viewer), 0).text;

/** The words below the node of `owner`, without a duration: `leader`, `crashed`, `no news`. */
export function nodeStatusOn(viewer: Person, owner: { readonly name: string }) {
  const seat = seatOn(viewer, owner);
  return seat ? seatStatusText(seat, termsOn(viewer)).replace(/( for)? \d.*/, '') : '';
}

/** What is wrong with the clock and the disk of `owner`: `slow clock 1/100×`. */
export function deviceFaultsOn(viewer: Person, owner: Person) {
  const seat = seatOn(viewer, owner);
  return seat && deviceFaultTexts(seat);
}

/** The leader or primary; of two, the one with the newer term. */
function leaderOn({ view }: Person): SeatView | undefined {
  const termOf = ({ summary }: SeatView): number => summary?.term ?? 0;
  return view?.seats.filter(isLeading).sort((a, b) => termOf(b) - termOf(a))[0];
}

/** Waits until the screens of all `among` show the same leader, who is one of them. */
export function waitForLeader(room: SimulatedRoom, among: readonly Person[]): Promise<Person> {
  const leadsEverywhere = ({ name }: Person) =>
    among.every((viewer) => leaderOn(viewer)?.name === name);
  return waitFor(room, screenWaitMsMax, () => among.find(leadsEverywhere));
}

/** Waits until all `viewers` show the same epoch, people, faults, logs and store. */
export function expectSameScreens(room: SimulatedRoom, viewers: readonly Person[]): Promise<void> {
  const difference = () =>
    describeDifference(viewers.map((one) => [one.name, screenSnapshotOf(viewOf(one))]));
  return expectWithin(room, screenWaitMsMax, difference, null);
}

/** Waits until the stores of all `viewers` have these values, and maybe others. */
export function expectStored(
  room: SimulatedRoom,
  viewers: readonly Person[],
  values: Readonly<Record<string, string>>,
): Promise<void> {
  const look = (viewer: Person) =>
    Object.fromEntries(Object.entries(storeOn(viewer)).filter(([key]) => key in values));
  return expectOnScreens(room, viewers, look, values);
}

/** Waits until the list of events of `viewer` has such a line. */
export const expectEvent = (room: SimulatedRoom, viewer: Person, line: string | RegExp) =>
  expectText(room, () => eventsOn(viewer).join('\n'), line);

/**
 * Waits until all `viewers` show one log, which is committed and not empty, for their own seats and all that are alive.
 * Resolves to its entries, oldest first: `3/2 put a = 1`.
 */
export async function expectSameLogs(room: SimulatedRoom, viewers: readonly Person[]) {
  const counts = (seat: SeatView) =>
    isSeatAlive(seat) || viewers.some(({ name }) => name === seat.name);
  const logs = () => {
    const summaries = viewers.flatMap((viewer) =>
      viewOf(viewer)
        .seats.filter(counts)
        .map(({ summary }) => summary),
    );
    // A replica that was sent a snapshot never held the entries before it.
    const compacted = Math.max(...summaries.map((summary) => summary?.snapshotIndex ?? 0));
    return summaries.map((summary) => {
      const { log = [], lastIndex = 0, commitIndex = 0 } = summary ?? {};
      const entries = log
        .filter(({ index }) => index > compacted)
        .map(({ index, term, batch }) => `${index}/${term} ${batchText(batch)}`);
      return { lastIndex, isCommitted: lastIndex === commitIndex && commitIndex > 0, entries };
    });
  };
  const kinds = () => [...new Set(logs().map((log) => JSON.stringify(log)))];
  await room.until(screenWaitMsMax, () => kinds().length === 1 && logs()[0]?.isCommitted);
  expect(kinds()).toEqual([expect.stringContaining('"isCommitted":true')]);
  return present(logs()[0]).entries;
}

export const peopleExcept = (all: readonly Person[], ...gone: readonly Person[]): Person[] =>
  all.filter((person) => !gone.includes(person));

/** The tag of an untrusted text begins with it. It must never reach a screen. */
const tagMark = '\ufdd0';

/** The first of `words` that the room, its past, its timeline or its lesson has on this screen, with what surrounds it. */
export function traceOn({ screen }: Person, words: string): string | null {
  const { view, timeTravel, lessons, filterText } = present(screen);
  // No picture of the past draws the invitation of that time.
  const { moments, events } = timeTravel.run;
  const past = JSON.stringify([moments, events], (key, value) =>
    key === 'inviteUrl' ? '' : value,
  );
  const all = JSON.stringify([view, filterText(lessons?.view), timelineOn({ screen })]) + past;
  const index = all.search(new RegExp(`${words}|${tagMark}`));
  return index < 0 ? null : all.slice(Math.max(0, index - 60), index + 60);
}
