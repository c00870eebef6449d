/** Places the parts of a timeline in px. Whatever would cover the same pixels is drawn once, so long runs stay light. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { timeToX, type TimeScale } from '#ui/cluster/time/time-scale.ts';
import {
  formatChapterLength,
  formatRunTime,
  type RunChapter,
} from '#ui/cluster/timeline/chapters.ts';
import { overlapsPeriod } from '#ui/cluster/timeline/leader-changes.ts';
import { describeSpan, faultsIn } from '#ui/cluster/timeline/span-text.ts';
import {
  durationOf,
  shownOperationsOf,
  type TimedOperation,
  type Timeline,
} from '#ui/cluster/timeline/timeline.ts';
import type { Wording } from '#ui/cluster/timeline/wording.ts';

export interface Band {
  readonly left: number;
  readonly width: number;
  /** Its line within the lane, from 0. */
  readonly line: number;
  readonly text: string;
  readonly background: string;
}

export type Look = TimedOperation['state'] | 'slow';

export interface ClientRow {
  readonly member: MemberId;
  readonly isOwn: boolean;
  readonly operations: readonly TimedOperation[];
}

const barPxMin = 3;
const linesMax = 6;
/** About the width of a letter in a band. */
const letterPx = 6.6;

export const lookOf = ({ state, isSlow }: TimedOperation): Look =>
  state === 'done' && isSlow ? 'slow' : state;

/** The left end and the width of a period, within the scale. */
export function extentOf(scale: TimeScale, from: number, to: number): Pick<Band, 'left' | 'width'> {
  const left = Math.min(scale.width - barPxMin, Math.max(0, timeToX(scale, from)));
  return { left, width: Math.max(barPxMin, Math.min(scale.width, timeToX(scale, to)) - left) };
}

export const isInSight = ({ from, to }: Omit<TimeScale, 'width'>, one: TimedOperation): boolean =>
  one.calledAt <= to && one.endAt >= from;

/** A row for each member with operations: the own one first, then in the order of the seats. */
export function clientRowsOf(timeline: Timeline, own: MemberId | undefined): ClientRow[] {
  const byMember = new Map<MemberId, TimedOperation[]>();
  for (const operation of shownOperationsOf(timeline)) {
    const { member } = operation.client;
    if (!byMember.get(member)?.push(operation)) byMember.set(member, [operation]);
  }
  const seats = timeline.epochs.flatMap(
    ({ observed }) => observed.cluster.membership.inRosterOrder,
  );
  const rows = [...byMember].map(([member, operations]) => {
    const seat = operations[0]?.seat ?? member;
    const place = seats.includes(seat) ? seats.indexOf(seat) : seats.length;
    return { member, operations, isOwn: own === member || own === seat, place };
  });
  return rows.sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || a.place - b.place);
}

/** One path for each look. `shapeOf` gives equal shapes for operations on the same pixels. */
export function pathsOf(
  operations: readonly TimedOperation[],
  scale: TimeScale,
  shapeOf: (operation: TimedOperation) => string,
): (readonly [Look, string])[] {
  const shapes = new Map<Look, Set<string>>([['done', new Set()]]);
  for (const operation of operations) {
    if (!isInSight(scale, operation)) continue;
    const look = lookOf(operation);
    shapes.set(look, (shapes.get(look) ?? new Set()).add(shapeOf(operation)));
  }
  return Array.from(shapes, ([look, all]) => [look, [...all].join('')]);
}

export function barShapeOf(scale: TimeScale, { calledAt, endAt }: TimedOperation): string {
  const { left, width } = extentOf(scale, calledAt, endAt);
  return `M${Math.round(left)} 6h${Math.round(width)}v12h${-Math.round(width)}z`;
}

/** The axis of waiting times. It is logarithmic, because an outage is a thousand times as long as a commit. */
export class WaitAxis {
  readonly height = 88;
  readonly lines: readonly { readonly y: number; readonly text: string }[];
  readonly #low: number;
  readonly #high: number;

  constructor(operations: readonly TimedOperation[]) {
    const powers = operations.map((one) => Math.log10(Math.max(1, durationOf(one))));
    this.#low = Math.floor(powers.reduce((a, b) => Math.min(a, b), 2));
    this.#high = Math.ceil(powers.reduce((a, b) => Math.max(a, b), 3));
    this.lines = Array.from({ length: Math.min(8, this.#high - this.#low + 1) }, (_, i) => {
      const ms = 10 ** (this.#low + i);
      return { y: this.yOf(ms), text: formatLatency(ms).replace('.0', '') };
    });
  }

  yOf(ms: number): number {
    const share = (Math.log10(Math.max(1, ms)) - this.#low) / (this.#high - this.#low);
    return Math.round(this.height - 8 - share * (this.height - 16));
  }
}

/** Puts each band on the first line on which it fits, and leaves out what no line has room for. */
function stacked(
  bands: readonly Omit<Band, 'line'>[],
  widthOf: (band: Omit<Band, 'line'>) => number,
): Band[] {
  const ends: number[] = [];
  return bands.flatMap((band) => {
    const free = ends.findIndex((end) => end <= band.left + 1);
    const line = free < 0 ? ends.length : free;
    if (line >= linesMax) return [];
    ends[line] = band.left + widthOf(band);
    return { ...band, line };
  });
}

export function leaderBandsOf({ epochs }: Timeline, scale: TimeScale, wording: Wording): Band[] {
  const bands = epochs.flatMap(({ protocol, spans, changes, slowMs, from, to }) => {
    const leadership = leadershipOf(protocol);
    if (leadership !== 'stable') {
      const text = `${protocol.title}: ${leadership === 'none' ? 'no leader' : 'the lead goes round'}`;
      return [{ from, to, text, background: 'var(--term-none)' }];
    }
    const leaders = spans.filter(({ kind }) => kind === 'leader');
    const known = leaders.map((span) => ({
      from: span.from,
      to: Math.min(span.to, to),
      text: `${describeSpan(span, wording)}, ${protocol.terms.era} ${span.era}`,
      background: eraColour(span.era ?? null, protocol.terms.firstEra),
    }));
    const unseen = changes.flatMap(({ at, before, leader }) => {
      const band = { from: Math.max(at, before?.to ?? at), to: leader?.from ?? to };
      const text = 'Out of this screen’s sight';
      return band.to - band.from > slowMs ? { ...band, text, background: 'var(--term-none)' } : [];
    });
    return [...known, ...unseen];
  });
  const seen = bands.filter((band) => overlapsPeriod(band, scale.from, scale.to));
  const placed = seen.map((band) => ({ ...band, ...extentOf(scale, band.from, band.to), line: 0 }));
  return [...new Map(placed.map((band) => [Math.round(band.left), band])).values()];
}

/** The text of a short band goes on beside it, so that needs room too. */
export const textPxOf = ({ text }: Pick<Band, 'text'>): number => 10 + letterPx * text.length;

export function faultBandsOf({ epochs }: Timeline, scale: TimeScale, wording: Wording): Band[] {
  const bands = epochs.flatMap((epoch) =>
    faultsIn(epoch, scale.from, scale.to).flatMap((span) => {
      const to = Math.min(span.to, epoch.to);
      const isSlowness = ['slowDisk', 'slowLinks', 'stall', 'stretch'].includes(span.kind);
      const background = `var(--${isSlowness ? 'unknown' : 'fail'}-wash)`;
      const text = describeSpan(span, wording);
      return to < scale.from ? [] : { ...extentOf(scale, span.from, to), text, background };
    }),
  );
  const roomy = stacked(bands, (band) => Math.max(band.width, textPxOf(band)));
  return roomy.length === bands.length ? roomy : stacked(bands, ({ width }) => width);
}

export function outageBandsOf(chapters: readonly RunChapter[], scale: TimeScale): Band[] {
  const outages = chapters.filter(
    (one) => one.kind === 'outage' && overlapsPeriod(one, scale.from, scale.to),
  );
  const bands = outages.map((one) => ({
    ...extentOf(scale, one.from, one.to),
    text: one.title === 'Outage' ? formatChapterLength(one) : one.title,
    background: 'var(--unknown-wash)',
    line: 0,
  }));
  return [...new Map(bands.map((band) => [Math.round(band.left), band])).values()];
}

const tickStepsMs = [10, 50, 100, 500, 1e3, 2e3, 5e3, 1e4, 3e4, 6e4, 12e4, 3e5, 6e5, 18e5, 36e5];

/** The times since `start` that the axis names. */
export function ticksOf(scale: TimeScale, start: number): { x: number; text: string }[] {
  const leastMs = (72 * (scale.to - scale.from)) / Math.max(1, scale.width);
  const stepMs = tickStepsMs.find((ms) => ms >= leastMs) ?? leastMs;
  const first = Math.ceil((scale.from - start) / stepMs);
  const length = Math.floor((scale.to - start) / stepMs) - first + 1;
  const ticks = Array.from({ length }, (_, i) => {
    const ms = (first + i) * stepMs;
    const fraction = stepMs < 1_000 ? ((ms % 1_000) / 1_000).toFixed(2).slice(1) : '';
    return { x: timeToX(scale, start + ms), text: formatRunTime(ms) + fraction };
  });
  return ticks.filter(({ x }) => x < scale.width - 32);
}
