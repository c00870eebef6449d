/**
 * Reduces a violation to a few rows that a person can read. It leaves out later operations, some results, and the exact
 * times of repeated writes. An order that explains the full history also explains the reduced one, so if the reduced
 * one has no order, the full one has none either.
 */
import type { StepBudget } from './budget.ts';
import { anyValue, isAnsweredStep, isReadStep, pruneUnanswered, type ModelStep } from './model.ts';
import type { HistoryOperation } from './index.ts';
import { searchOrder, type OrderSearchResult } from './search.ts';

export interface ViolationWitness {
  readonly key: string;
  /** The operations that show the violation, in order of calls. For a write, only its value may matter, not its result. */
  readonly witness: readonly HistoryOperation[];
  /** For each row, how many equal operations it represents. The row shows the last of them. */
  readonly times: readonly number[];
  /** How many more operations belong to the witness but did not fit. */
  readonly others: number;
  /** The operation in `witness` whose answer, the last one, cannot be explained. */
  readonly unexplained: HistoryOperation;
}

/** The most rows that a person can read through. */
export const witnessRowsMax = 20;

/**
 * Given `steps` that have no valid order, finds a part that has none either; `null` if it finds none. Usually one value
 * was read after it was overwritten, so this case is tried first.
 */
export function findViolatingSteps(
  steps: readonly ModelStep[],
  { order, missingValues }: OrderSearchResult,
  budget: StepBudget,
): readonly ModelStep[] | null {
  if (order === 'some') return null;
  const latest = [...missingValues].sort(([, a], [, b]) => b - a);
  for (const [value, time] of latest) {
    const part = projectOnValue(steps, value);
    if (!isViolation(part, budget)) continue;
    const readers = part.filter(({ readValue }) => readValue === value);
    const at = readers.find((step) => endTimeOf(step) >= time)?.calledAt;
    return violationNear(part, at ?? time, budget) ?? part;
  }
  if (order === 'open') return null;
  return violationNear(steps, latest[0]?.[1] ?? 0, budget) ?? steps;
}

/** Shrinks `steps`, which must not be linearizable, to a small counterexample. */
export function smallestWitness(
  key: string,
  steps: readonly ModelStep[],
  budget: StepBudget,
): ViolationWitness {
  let remaining = shortestPrefix(steps, budget);
  for (let size = remaining.length; size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    remaining = shrinkByChunks(remaining, size, budget);
  }
  const last = remaining
    .filter(isAnsweredStep)
    .reduce((a, b) => (b.answeredAt > a.answeredAt ? b : a));
  const rows = remaining.length > witnessRowsMax ? mergeEqualSteps(remaining) : [...remaining];
  const shownRows = rows.sort((a, b) => endTimeOf(a) - endTimeOf(b)).splice(-witnessRowsMax);
  shownRows.sort((a, b) => a.operation.calledAt - b.operation.calledAt);
  return {
    key,
    witness: shownRows.map(({ operation }) => operation),
    times: shownRows.map(({ mergedCount }) => mergedCount),
    others: rows.reduce((sum, { mergedCount }) => sum + mergedCount, 0),
    unexplained: last.operation,
  };
}

/** Whether `steps` are certainly not linearizable. Also `false` if the search runs out of budget. */
function isViolation(steps: readonly ModelStep[], budget: StepBudget): boolean {
  if (budget.isSpent) return false;
  const slice = budget.subBudget(16);
  const { order } = searchOrder(steps, slice);
  budget.spend(slice.stepsSpent + steps.length);
  return order === 'none';
}

/** The steps near `time`, with a summary of those before; `null` if no such part is a violation. */
function violationNear(
  steps: readonly ModelStep[],
  time: number,
  budget: StepBudget,
): readonly ModelStep[] | null {
  const position = steps.filter(({ calledAt }) => calledAt <= time).length;
  for (let radius = 1; radius < steps.length; radius *= 2) {
    const nearPrefix = prefixUntil(steps, steps[position + radius]?.calledAt ?? Infinity);
    const begin = steps[position - radius]?.calledAt ?? 0;
    const part = collapseRange(
      nearPrefix,
      0,
      nearPrefix.filter(({ calledAt }) => calledAt < begin).length,
    );
    if (isViolation(part, budget)) return part;
  }
  return null;
}

/** The shortest prefix of `steps` that is not linearizable. Every prefix of a linearizable history is linearizable. */
function shortestPrefix(steps: readonly ModelStep[], budget: StepBudget): readonly ModelStep[] {
  const ends = steps.filter(isAnsweredStep).map(({ answeredAt }) => answeredAt);
  ends.sort((a, b) => a - b);
  let low = 0;
  let high = ends.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isViolation(prefixUntil(steps, ends[middle] as number), budget)) high = middle;
    else low = middle + 1;
  }
  return prefixUntil(steps, ends[low] as number);
}

/** Shortens the witness: applies {@link collapseRange} to `size` steps at a time, wherever the violation remains. */
function shrinkByChunks(
  steps: readonly ModelStep[],
  size: number,
  budget: StepBudget,
): readonly ModelStep[] {
  let remaining = steps;
  for (let end = remaining.length; end > 0 && !budget.isSpent; end -= size) {
    const reduced = collapseRange(remaining, Math.max(0, end - size), end);
    const isReduced =
      reduced.length < remaining.length ||
      reduced.some((step, i) => !isSameStep(step, remaining[i]));
    if (!isReduced || !isViolation(reduced, budget)) continue;
    remaining = reduced;
    end = Math.min(end, remaining.length + size);
  }
  return remaining;
}

function isSameStep(a: ModelStep, b: ModelStep | undefined): boolean {
  return (
    a.operation === b?.operation && a.readValue === b.readValue && a.mergedCount === b.mergedCount
  );
}

/** The prefix of the history up to `time`. Reads not answered by then are left out. */
function prefixUntil(steps: readonly ModelStep[], time: number): ModelStep[] {
  const invoked = steps.filter(({ calledAt }) => calledAt <= time);
  const known = invoked.flatMap((step) => {
    if (step.answeredAt === null || step.answeredAt <= time) return step;
    return isReadStep(step) ? [] : { ...step, answeredAt: null };
  });
  return pruneUnanswered(known);
}

/** Keeps the steps that read `value`, and reduces all others to their writes. */
function projectOnValue(steps: readonly ModelStep[], value: number): ModelStep[] {
  return steps.flatMap((step) => (step.readValue === value ? step : asBlindWrite(step)));
}

function asBlindWrite(step: ModelStep): ModelStep | [] {
  return isReadStep(step) ? [] : { ...step, readValue: anyValue };
}

/**
 * Replaces the steps from `start` to before `end` by counts. For each value that another step may have read, it keeps
 * how often and in which period the value was written.
 */
function collapseRange(steps: readonly ModelStep[], start: number, end: number): ModelStep[] {
  const before = steps.slice(0, start);
  const after = steps.slice(end);
  const readValues = new Set([...before, ...after].map(({ readValue }) => readValue));
  const writes = mergeEqualSteps(steps.slice(start, end).flatMap(asBlindWrite));
  const observedWrites = writes.filter(({ writtenValue }) => readValues.has(writtenValue));
  return pruneUnanswered(
    [...before, ...observedWrites, ...after].sort((a, b) => a.calledAt - b.calledAt),
  );
}

/** Merges each group of equal steps into a single step. */
function mergeEqualSteps(steps: readonly ModelStep[]): ModelStep[] {
  const kinds = new Map<string, ModelStep>();
  for (const step of steps) {
    const { operation, readValue, writtenValue, calledAt, mergedCount } = step;
    const kind = `${readValue} ${writtenValue} ${isAnsweredStep(step)} ${operation.result?.ok}`;
    const others = kinds.get(kind);
    const last = others && endTimeOf(others) > endTimeOf(step) ? others : step;
    const since = Math.min(others?.calledAt ?? calledAt, calledAt);
    kinds.set(kind, {
      ...last,
      calledAt: since,
      mergedCount: mergedCount + (others?.mergedCount ?? 0),
    });
  }
  return [...kinds.values()];
}

/** When the step ended, as far as known. */
function endTimeOf({ calledAt, answeredAt }: ModelStep): number {
  return answeredAt ?? calledAt;
}
