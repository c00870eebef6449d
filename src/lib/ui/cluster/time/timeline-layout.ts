/** The drawing of the time bar: marks, messages and leaders. Pure functions, so that tests need no browser. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import {
  momentIndexAt,
  protocolTermsAt,
  type TimelineMilestone,
  type HistoryMoment,
  type StageHistory,
} from './stage-history.ts';
import { type EventLogLine, eventToneLabel } from '#ui/cluster/model/events/event-log.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { isConfirmedLeader, hasOutdatedTerm } from '#ui/cluster/model/confirmed-state.ts';

/** The part of a run that is drawn, and how wide, in px. */
export interface TimelineWindow {
  readonly from: number;
  readonly to: number;
  readonly width: number;
}

export const timeToX = ({ from, to, width }: TimelineWindow, time: number): number =>
  ((time - from) / (to - from)) * width;

export const xToTime = ({ from, to, width }: TimelineWindow, x: number): number =>
  from + (x / width) * (to - from);

/**
 * The end time of the slider's window. It stays at `before` while `position` is visible, so that nothing moves under
 * the pointer. The window stays inside the run, unless the run is shorter than `spanMs`.
 */
export function timelineWindowEnd(
  before: number,
  position: number,
  { first, end, spanMs }: Readonly<Record<'first' | 'end' | 'spanMs', number>>,
): number {
  const isInSight = position <= before + 1 && position >= before - spanMs - 1;
  return Math.min(end, Math.max(first + spanMs, isInSight ? before : position + spanMs / 2));
}

/** Pictures this far apart, in ms, count as a gap in the history. Even an idle screen draws every two seconds. */
const sparseMs = 3_000;
/** The minimum width of a column, in px. A narrower one would be invisible. */
const columnMin = 3;

/** Returns the moments inside the time window, plus one before it and one after it. */
function within({ moments }: StageHistory, { from, to }: TimelineWindow): readonly HistoryMoment[] {
  const first = moments.findIndex(({ at }) => at > from);
  const end = moments.findLastIndex(({ at }) => at < to);
  return first < 0 ? moments.slice(-1) : moments.slice(Math.max(0, first - 1), end + 2);
}

/** How many messages were sent, as one path of columns up to `height`. The scale is logarithmic. */
export function messageRatePath(run: StageHistory, frame: TimelineWindow, height: number): string {
  const scale = height / 14;
  let path = '';
  let last: HistoryMoment | undefined;
  for (const moment of within(run, frame)) {
    const x = Math.min(frame.width, timeToX(frame, moment.at));
    const before = last && Math.max(0, timeToX(frame, last.at));
    if (last !== undefined && before !== undefined) {
      if (x - before < columnMin) continue;
      const rate = ((moment.sent - last.sent) * 1_000) / (moment.at - last.at);
      const top = height - Math.min(height, scale * Math.log2(1 + Math.max(0, rate)));
      if (top < height) {
        path += `M${before.toFixed(1)} ${height}V${top.toFixed(1)}H${(x - 1).toFixed(1)}V${height}`;
      }
    }
    last = moment;
  }
  return path;
}

/** Returns the gaps in the history as `[start, end]` in px. There, pictures were discarded or the page was suspended. */
export function historyGapRanges(
  run: StageHistory,
  frame: TimelineWindow,
): readonly (readonly [number, number])[] {
  const parts: [number, number][] = [];
  if (run.isExact) return parts;
  for (const [i, { at }] of run.moments.entries()) {
    const before = run.moments[i - 1]?.at ?? at;
    if (at - before < sparseMs || at < frame.from || before > frame.to) continue;
    const from = Math.max(0, timeToX(frame, before));
    const to = Math.min(frame.width, timeToX(frame, at));
    const last = parts.at(-1);
    if (last && from - last[1] < 1) last[1] = to;
    else if (to > from) parts.push([from, to]);
  }
  return parts;
}

export interface LeaderBand {
  readonly from: number;
  readonly to: number;
  /** The terms or views whose leaders were up, newest first: two if an old leader did not know of the new one. */
  readonly eras: readonly number[];
  /** Whether the band merges several that are too narrow to see. `eras` then has only the newest and the oldest. */
  readonly isMany: boolean;
  readonly terms: Terms;
}

/** The periods in which a term or view had a leader, as bands in px. */
export function leaderBandsOf(run: StageHistory, frame: TimelineWindow): readonly LeaderBand[] {
  const bands: LeaderBand[] = [];
  const moments = within(run, frame);
  for (const [i, { at, picture }] of moments.entries()) {
    const terms = protocolTermsAt(run, at);
    const { seats } = picture;
    const leading = seats
      .filter((seat) => isLeading(seat) && !seat.stale && !seat.summary?.instances)
      .filter((seat) => isConfirmedLeader(seats, seat) || hasOutdatedTerm(seats, seat));
    const eras = [...new Set(leading.map(({ summary }) => summary?.term ?? 0))]
      .sort((a, b) => b - a)
      .slice(0, terms.staleLeaderText ? 2 : 1);
    // In an exact history, a picture covers the time until the next one; in a live one, the time since the previous
    // one.
    const [since, until] = run.isExact
      ? [at, moments[i + 1]?.at ?? run.end]
      : [moments[i - 1]?.at, at];
    const from = Math.max(0, timeToX(frame, since ?? at));
    const to = Math.min(frame.width, timeToX(frame, until ?? at));
    if (eras.length === 0 || to <= from) continue;
    const last = bands.at(-1);
    const goesOn = last && from - last.to < 1 && last.eras.join() === eras.join();
    if (goesOn) bands[bands.length - 1] = { ...last, to };
    else bands.push({ from, to, eras, isMany: false, terms });
  }
  return bands.reduce<readonly LeaderBand[]>(joined, []);
}

const isNarrow = ({ from, to }: LeaderBand): boolean => to - from < 4 * columnMin;

/** Joins `next` with the band before it if both are too short to be seen. */
function joined(bands: readonly LeaderBand[], next: LeaderBand): readonly LeaderBand[] {
  const last = bands.at(-1);
  const isOne =
    last && next.from - last.to < 1 && (last.isMany || isNarrow(last)) && isNarrow(next);
  if (!isOne) return [...bands, next];
  const eras = [...last.eras, ...next.eras];
  const both = { from: last.from, to: next.to, eras: [Math.max(...eras), Math.min(...eras)] };
  return [...bands.slice(0, -1), { ...next, ...both, isMany: true }];
}

/** The label of a band: `term 3`, `views 12–80`. */
export function leaderBandLabel({ eras, isMany, terms: { era, eras: many } }: LeaderBand): string {
  const [newest = 0, oldest = newest] = eras;
  return isMany ? `${many} ${oldest}–${newest}` : `${era} ${newest}`;
}

export const leaderBandFill = ({ isMany, terms }: LeaderBand, era: number): string =>
  isMany ? 'var(--term-none)' : eraColour(era, terms.firstEra);

/** The x positions of all events of one tone, each once. */
export function eventMarkPositions(
  events: readonly Pick<EventLogLine, 'moment' | 'tone'>[],
  frame: TimelineWindow,
  tone: EventLogLine['tone'],
): readonly number[] {
  const all = events.filter(
    (line) => line.tone === tone && line.moment >= frame.from && line.moment <= frame.to,
  );
  return [...new Set(all.map(({ moment }) => Math.round(timeToX(frame, moment))))];
}

export interface TimelineLabel {
  readonly moment: number;
  readonly x: number;
  readonly text: string;
}

/** Names for as many milestones as there is space for, newest first: `Eva leads term 3`, `Leo crashes`. */
export function timelineLabelsOf(
  milestones: readonly TimelineMilestone[],
  frame: TimelineWindow,
  run: StageHistory,
): readonly TimelineLabel[] {
  const labels: TimelineLabel[] = [];
  let free = frame.width;
  for (const { moment, tone, about, era, faultText } of milestones.toReversed()) {
    if (moment < frame.from || moment > frame.to) continue;
    const terms = protocolTermsAt(run, moment);
    const name = run.moments[momentIndexAt(run, moment)]?.picture.seats.find(
      ({ id }) => id === about,
    )?.name;
    const word = tone === 'room' ? 'new setting' : eventToneLabel(tone, terms);
    const whole = !name ? word : era === null ? `${name}: ${word}` : terms.leaderText(name, era);
    const x = timeToX(frame, moment);
    const text = [faultText ?? whole, whole, name ?? ''].find(
      (text) => x + 14 + 6.2 * text.length <= free,
    );
    if (text) labels.push({ moment, x, text });
    free = x - 4;
  }
  return labels;
}

/** The event nearest to `x`, if it is not further away than `reach`, in px. */
export function nearestEventAt(
  run: StageHistory,
  frame: TimelineWindow,
  x: number,
  reach: number,
): EventLogLine | null {
  const away = ({ moment }: EventLogLine): number => Math.abs(timeToX(frame, moment) - x);
  return run.events
    .filter((line) => away(line) <= reach)
    .reduce<EventLogLine | null>(
      (best, line) => (best && away(best) <= away(line) ? best : line),
      null,
    );
}

/** The colour of the marks for each tone of events. */
export const markColours = {
  commit: 'var(--ok)',
  room: 'var(--ink)',
  election: 'var(--unknown)',
  warning: 'var(--unknown)',
  fault: 'var(--fail)',
} as const;
