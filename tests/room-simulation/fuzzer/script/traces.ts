/** Looks for what a removed script has left on the screens and in the exports. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { removedGuestName } from '#runtime/room/moderation/name-table.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { Poll, TopScores } from '#features/workshop/lessons/messages.ts';
import { csvByPerson, csvByQuestion } from '#features/workshop/ui/results/csv.ts';
import { voterNameLookup } from '#features/workshop/ui/results/save.ts';
import type { Person } from '../../person.ts';
import { scriptTextPattern, type Script } from './script.ts';
import { timelineOn } from '../../timeline.ts';

/** Where a promise is broken, in words. `kind` names the promise. */
export interface Trace {
  readonly kind: string;
  readonly detail: string;
}

/** The two tables that *Results* saves on the screen of a facilitator; `null` on any other. */
export function exportsOf({ screen }: Person) {
  const results = screen?.lessons?.controller;
  if (!screen?.lessons || !results) return null;
  const nameOf = voterNameLookup(screen.lessons.handle, results.ballots);
  const records = withMentionsResolved(results.records, nameOf);
  const byPerson = csvByPerson(records, results.ballots, nameOf);
  return { records, byQuestion: csvByQuestion(records), byPerson };
}

/** What the components of this person's screen get of lessons, with the exports. */
function lessonDataOn(person: Person): object {
  const { guest, screen } = person;
  if (!screen) return { hall: guest?.state.view };
  if (!screen.lessons) return {};
  const { view, workshop, past } = screen.lessons;
  const summary = workshop && !view ? { past, topScores: workshop.topScores } : null;
  return { slide: screen.filterText(view), summary, exports: exportsOf(person) };
}

/** The same for the room and its past. */
function roomDataOn({ guest, screen, view }: Person): object {
  if (!screen || !view) return { hall: guest?.state.cluster };
  return {
    view,
    past: [screen.timeTravel.run.moments, screen.timeTravel.run.events],
    timeline: timelineOn({ screen }),
    written: view.door && screen.filterText(screen.facilitatorActions.written()),
  };
}

/** All texts and objects in plain data, each object once, with their paths. */
function* partsOf(
  data: unknown,
  path = '',
  seen = new Set<object>(),
): Generator<readonly [path: string, part: unknown]> {
  if (typeof data === 'string') yield [path, data];
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return;
  if (seen.has(data)) return;
  seen.add(data);
  yield [path, data];
  for (const [name, part] of Object.entries(data)) {
    // A key that waits at the door is not in the room, and only a facilitator sees it.
    if (name === 'waiting' && path.endsWith('.door')) continue;
    yield* partsOf(part, `${path}.${name}`, seen);
  }
}

function textIn(data: object, pattern: RegExp): string | null {
  for (const [path, part] of partsOf(data)) {
    const index = typeof part === 'string' ? part.search(pattern) : -1;
    if (index >= 0) return `${path} has “${String(part).slice(index, index + 60)}”`;
  }
  return null;
}

const isPoll = (part: unknown): part is Poll =>
  typeof part === 'object' && part !== null && 'turns' in part && 'answers' in part;

/** All results on the screen of `person` and in its exports, with their paths. */
export const pollsOn = (person: Person): readonly (readonly [string, Poll])[] =>
  [...partsOf(lessonDataOn(person))].flatMap(([path, part]) =>
    isPoll(part) ? [[path, part] as const] : [],
  );

export function topScoresOn(person: Person): TopScores {
  const lists = [...partsOf(lessonDataOn(person))].filter(([path]) => path.endsWith('.topScores'));
  return lists.flatMap(([, list]) => list as TopScores);
}

/** No round has more votes than people have given. */
function surplusVotesOn(person: Person, script: Script): string | null {
  for (const [path, { turns, answers }] of pollsOn(person)) {
    for (const [round, turn] of turns.entries()) {
      const isLast = round === turns.length - 1;
      const votes = answers.reduce((sum, one) => sum + (isLast ? one.count : (one.before ?? 0)), 0);
      const voters = script.votersIn(turn);
      if (votes > voters) return `${path} has ${votes} votes, and ${voters} people have voted`;
    }
  }
  return null;
}

/** The lists of people on the screen of a member. */
function peopleOn({ view, screen }: Person): Record<string, readonly MemberId[]> {
  if (!view || !screen) return {};
  const idsOf = (people: readonly { id: MemberId }[] = []) => people.map(({ id }) => id);
  return {
    members: idsOf(view.members),
    People: idsOf(view.people.all.filter(({ state }) => state !== 'removed')),
    'the list of the door': idsOf(view.door?.guests),
    'the hall': idsOf(view.hall.guests),
    'raised hands': view.hall.hands,
    'the members beside the hall': screen.session.door.hall?.members ?? [],
  };
}

function traceOn(person: Person, script: Script): Trace | null {
  const isOfScript = (id: MemberId): boolean => script.owns(id);
  const lessons = lessonDataOn(person);
  const all = { lessons, room: roomDataOn(person) };
  const found = Object.entries({
    'a place': Object.entries(peopleOn(person)).find(([, ids]) => ids.some(isOfScript))?.[0],
    votes: surplusVotesOn(person, script),
    'a score': topScoresOn(person).find(({ id }) => isOfScript(id))?.name,
    'a row': textIn({ csv: exportsOf(person)?.byPerson }, new RegExp(removedGuestName)),
    'a name': textIn(all, scriptTextPattern.name),
    'a value': textIn(all, scriptTextPattern.value),
  }).filter(([, where]) => where);
  if (!found[0]) return null;
  const lines = found.map(([what, where]) => `  ${what}: ${where}`);
  const detail = [`on the screen of ${person.name}`, ...lines].join('\n');
  return { kind: `the script keeps ${found[0][0]}`, detail };
}

/** A person who was removed with the script waits at the door. That phone keeps its last state, and shows none of it. */
export const peopleInside = ({ room }: Script): readonly Person[] =>
  room.people.filter(({ tab }) => tab.app?.signaling.state !== 'waiting');

/** The first trace on any screen; `null` if there is none. Seats have {@link seatTraceOf}. */
export function traceOf(script: Script): Trace | null {
  for (const person of peopleInside(script)) {
    const trace = traceOn(person, script);
    if (trace) return trace;
  }
  return null;
}

export function seatTraceOf(script: Script): Trace | null {
  for (const { name, view, guest } of peopleInside(script)) {
    const seats = view?.seats ?? guest?.state.cluster?.scene?.seats ?? [];
    const seat = seats.find(({ id }) => script.owns(id as MemberId));
    if (seat) return { kind: 'the script keeps a seat', detail: `${name} sees ${seat.name}` };
  }
  return null;
}
