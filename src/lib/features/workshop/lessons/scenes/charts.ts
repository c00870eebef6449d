/** Panels that count or measure: tallies, timelines and bars. Each truncates its data, since reports may be false. */
import {
  sceneLimits,
  type SceneBars,
  type SceneCell,
  type SceneCellState,
  type SceneTally,
  type SceneTimeline,
} from '#runtime/hall/cluster-scene.ts';
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import type { LessonProtocolEventName, ReportedProtocolEvent } from '../messages.ts';
import { formatLogEntry, markedCell, textCell, valueCell } from './step-picture.ts';

type TallyRow = SceneTally['rows'][number];
type Lane = SceneTimeline['lanes'][number];

export const tallyPanel = (title: string, rows: readonly TallyRow[]): SceneTally => ({
  type: 'tally',
  title,
  rows: rows
    .slice(0, sceneLimits.rowsMax)
    .map((row) => ({ ...row, cells: row.cells.slice(0, sceneLimits.countedMax) })),
});

/**
 * A row with the names of the `counted` replicas, filled up to `seats` with empty cells.
 * @param needed the size of a quorum
 */
export function quorumRow(
  counted: readonly ReportedReplica[],
  needed: number,
  seats: number,
): TallyRow {
  const cells = Array.from({ length: Math.max(seats, counted.length) }, (_, i) => {
    const one = counted[i];
    return one ? textCell(one.name, 'done') : textCell('', 'missing');
  });
  return { label: '', cells, quorum: { count: needed, label: `${needed} needed` } };
}

export interface Bar {
  readonly label: string;
  /** The bar's value; `undefined` if it is not measured yet, and the bar is then left out. */
  readonly amount: number | undefined;
  /** The state that sets the bar's colour. Only `done`, `waits` and `fault` have one. */
  readonly state?: SceneCellState;
}

/**
 * Builds bars that compare one measurement across steps: the earlier steps' `figures`, followed by `now`.
 * @param steps one item per step, up to the current one. If a step was skipped, only the last gets a bar.
 */
export function barsOfSteps(
  { figures }: ObservedCluster,
  steps: readonly Omit<Bar, 'amount'>[],
  now: number | undefined,
): readonly Bar[] {
  const earlier = figures.length === steps.length - 1 ? figures : [];
  return steps.map((step, i) => ({ ...step, amount: i === steps.length - 1 ? now : earlier[i] }));
}

/**
 * A panel with a bar chart.
 * @param format writes an amount with its unit
 * @param scaleMin the smallest amount that fills a bar, so that a single short bar looks short
 */
export function barsPanel(
  title: string,
  format: (amount: number) => string,
  bars: readonly Bar[],
  scaleMin = 1,
): SceneBars {
  const most = Math.max(scaleMin, ...bars.map(({ amount = 0 }) => amount));
  return {
    type: 'bars',
    title,
    bars: bars
      .slice(0, sceneLimits.rowsMax)
      .flatMap(({ label, amount, state = 'plain' }) =>
        amount === undefined
          ? []
          : { label, amount: format(amount), share: Math.max(0, amount) / most, state },
      ),
  };
}

/**
 * A timeline of the step, from its first button press until now.
 * @param lengthMsMin keeps the axis still while the step runs, and equal in two steps that are to be compared
 */
export const timelinePanel = (
  { stepMs }: ObservedCluster,
  title: string,
  lanes: readonly Lane[],
  lengthMsMin = 5_000,
): SceneTimeline => ({
  type: 'timeline',
  title,
  lengthMs: Math.max(lengthMsMin, stepMs),
  lanes: lanes
    .slice(0, sceneLimits.seatsMax)
    .map((lane) => ({ ...lane, spans: lane.spans.slice(-sceneLimits.spansMax) })),
});

/**
 * Turns a replica's reports in this step into timeline spans. A span lasts while `cellOf` returns the same cell.
 * @param cellOf maps a report to a cell, or to `null` to draw nothing
 */
export function spansOf(
  { historyOf, stepMs }: ObservedCluster,
  one: ReportedReplica,
  cellOf: (then: ReportedReplica) => SceneCell | null,
): Lane['spans'] {
  const changes = historyOf(one)
    .map(({ atMs, replica }) => ({ atMs, cell: cellOf(replica) }))
    .filter(({ atMs }, i, all) => atMs !== all[i + 1]?.atMs)
    .filter(({ cell }, i, all) => JSON.stringify(cell) !== JSON.stringify(all[i - 1]?.cell));
  return changes.flatMap(({ atMs, cell }, i) => {
    const next = changes[i + 1];
    const end = next ? { toMs: next.atMs } : { toMs: stepMs, isOngoing: true };
    return cell ? { fromMs: atMs, ...end, cell } : [];
  });
}

/** The time spans in which a replica's client waited for an answer. */
export const waitSpansOf = (observed: ObservedCluster, one: ReportedReplica): Lane['spans'] =>
  spansOf(observed, one, ({ commands, answers }) => {
    const command = commands[answers.indexOf(null)];
    if (!command) return null;
    return textCell(
      command.startsWith('get ') ? 'read waits' : `${formatLogEntry(command)} waits`,
      'waits',
    );
  });

/** A point on the timeline for each event called `name` in this step, at the time when `one` first reported it. */
export function eventSpansOf(
  { historyOf, stepMs }: ObservedCluster,
  one: ReportedReplica,
  name: LessonProtocolEventName,
  cellOf: (event: ReportedProtocolEvent) => SceneCell,
): Lane['spans'] {
  const eventsOf = ({ notes }: ReportedReplica) => notes.filter(({ note }) => note === name);
  const history = historyOf(one);
  return eventsOf(one).map((event, i) => {
    const lastWithout = history.findLastIndex(({ replica }) => eventsOf(replica).length <= i);
    const atMs = history[lastWithout + 1]?.atMs ?? stepMs;
    return { fromMs: atMs, toMs: atMs, cell: cellOf(event) };
  });
}

/**
 * The timeline lane of a client's first write: waiting, then committed. A report may show the answer before the events
 * that led to it, so the write counts as waiting until the client's own replica has it too.
 */
export const writeLane = (
  observed: ObservedCluster,
  one: ReportedReplica,
  { key, value }: { readonly key: string; readonly value: string },
): Lane => ({
  label: 'Write',
  spans: spansOf(observed, one, ({ commands, answers, answer, store }) => {
    if (commands.length === 0 || commands.length < answers.length) return null;
    return answer && store[key] === value
      ? markedCell(valueCell(formatLogEntry(commands.at(-1) ?? ''), 'done'))
      : textCell('waits', 'waits');
  }),
});
