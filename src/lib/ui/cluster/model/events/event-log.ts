/** The event log that users read: a bounded list of sentences, newest last. */
import type { ReplicaId, MemberId } from '#protocols/shared/contract/ids.ts';
import type { EventSentence, Tone } from '#protocols/shared/contract/display/events.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { wallClockOf } from '#ui/base/kit/text/durations.ts';

/** One line of the plain-words list: "Ana heard nothing for 1.9 s and stands for election in term 3". */
export interface EventLogLine extends Partial<Pick<EventSentence, 'rationale' | 'grouping'>> {
  readonly id: number;
  /** Wall clock, ms since 1970. */
  readonly at: number;
  /** The event's position on the time bar: when the screen showed it or, if it arrived late, when it happened. */
  readonly moment: number;
  readonly about: readonly ReplicaId[];
  /** The member that reported this event, if it is the only source. */
  readonly reportedBy?: MemberId | null;
  readonly text: string;
  readonly tone: Tone;
  /** What a line that counts has said before its `moment`, oldest first. */
  readonly earlier?: readonly Pick<EventLogLine, 'at' | 'moment' | 'text'>[];
}

/** The lines as they stood at `time`. */
export const linesShownAt = (lines: readonly EventLogLine[], time: number): EventLogLine[] =>
  lines.flatMap((line) => {
    if (line.moment <= time) return line;
    const version = line.earlier?.findLast(({ moment }) => moment <= time);
    return version ? { ...line, ...version } : [];
  });

/** Lines kept: enough for half an hour of a busy room. */
const linesMax = 2_000;
/** An event older than this when it is logged, in ms, counts as late. Traces are buffered for a second at most. */
const lateMs = 2_000;

/** The position on the time bar of something that happened at `at`, and that the screen showed at `shownAt`. */
export const timeBarMomentOf = ({ at, shownAt }: Record<'at' | 'shownAt', number>): number =>
  shownAt - at < lateMs ? shownAt : at;

/** Whether older lines may have been dropped. */
export const isEventLogFull = (lines: readonly EventLogLine[]): boolean =>
  lines.length === linesMax;

export class EventLog {
  /** The present, in ms of `performance.now()`; an earlier time while a saved run is played. */
  readonly now: () => number;
  #lines: readonly EventLogLine[] = [];
  /** When each line happened. */
  #times: readonly number[] = [];
  readonly #zeroAt: () => number | undefined;
  #nextId = 1;

  /** @param zeroAt gives the wall clock at time 0; `undefined` for the times of `performance.now()` */
  constructor(
    now: () => number = () => performance.now(),
    zeroAt: () => number | undefined = () => undefined,
  ) {
    this.#zeroAt = zeroAt;
    this.now = now;
  }

  get lines(): readonly EventLogLine[] {
    return this.#lines;
  }

  /**
   * Adds a line in the order of time, and returns its id. Events of replicas arrive a moment later than those that this
   * tab sees itself.
   */
  add(
    content:
      | string
      | Pick<EventLogLine, 'text' | 'rationale' | 'grouping' | 'reportedBy' | 'earlier'>,
    tone: EventLogLine['tone'],
    about: readonly ReplicaId[],
    at = this.now(),
  ): number {
    const place = this.#times.findLastIndex((time) => time <= at) + 1;
    const wallClock = Math.round(wallClockOf({ zeroAt: this.#zeroAt() }, at));
    // Clamp the timestamp between its neighbours, so that the list stays sorted even if the device's clock jumps.
    const before = this.#lines[place - 1]?.at ?? 0;
    const after = this.#lines[place]?.at ?? Infinity;
    const timestamp = Math.min(after, Math.max(before, wallClock));
    const moment = timeBarMomentOf({ at, shownAt: this.now() });
    const fields = typeof content === 'string' ? { text: content } : content;
    const line = { id: this.#nextId++, at: timestamp, moment, about, tone, ...fields };
    this.#lines = this.#lines.toSpliced(place, 0, line);
    this.#times = this.#times.toSpliced(place, 0, at);
    if (this.#lines.length > linesMax) this.#dropOne(line);
    return line.id;
  }

  /** Drops the oldest line. If the new line's reporter fills over half of the log, drops that member's oldest. */
  #dropOne({ reportedBy }: EventLogLine): void {
    const own = reportedBy ? this.#lines.filter((line) => line.reportedBy === reportedBy) : [];
    const place = own.length > linesMax / 2 ? this.#lines.indexOf(own[0] as EventLogLine) : 0;
    this.#lines = this.#lines.toSpliced(place, 1);
    this.#times = this.#times.toSpliced(place, 1);
  }

  /** Changes line `id`, if it is still kept. */
  amend(id: number, content: Required<Pick<EventLogLine, 'text' | 'reportedBy'>>): void {
    const place = this.#lines.findLastIndex((line) => line.id === id);
    const line = this.#lines[place];
    if (line) this.#lines = this.#lines.with(place, { ...line, ...content });
  }

  /** Drops all lines that only `member` has reported. */
  forget(member: ReplicaId): void {
    this.#times = this.#times.filter((_, i) => this.#lines[i]?.reportedBy !== member);
    this.#lines = this.#lines.filter(({ reportedBy }) => reportedBy !== member);
  }

  /** Replaces the newest line by one with `text`, and returns its id; `null` if the newest is not `id`. */
  replaceNewest(id: number, text: string): number | null {
    const old = this.#lines.at(-1);
    if (old?.id !== id) return null;
    this.#lines = this.#lines.slice(0, -1);
    this.#times = this.#times.slice(0, -1);
    const earlier = [...(old.earlier ?? []), { at: old.at, moment: old.moment, text: old.text }];
    return this.add({ text, earlier }, old.tone, old.about);
  }
}

/** The label of an event's kind, shown before its text and on the time bar. Empty for plain events. */
export const eventToneLabel = (
  tone: EventLogLine['tone'],
  { leaderChangeLabel, decision }: Terms,
): string => ({ plain: '', election: leaderChangeLabel, commit: decision })[tone as string] ?? tone;
