/**
 * Reduces a violation to a few rows that a person can read. It leaves out later operations, some results, and the exact
 * times of repeated writes. An order that explains the full history also explains the reduced one, so if the reduced
 * one has no order, the full one has none either.
 */
import type { Budget } from './budget.ts';
import { anyValue, isRequired, onlyLooked, withoutUseless, type ModelStep } from './model.ts';
import type { HistoryOperation } from './index.ts';
import { search, type Found } from './search.ts';

export interface ViolationWitness {
  readonly key: string;
  /** In order of calls. The results of writes may be ignored; then only the written values matter. */
  readonly witness: readonly HistoryOperation[];
  /** For each row, how many equal operations it represents. The row shows the last of them. */
  readonly times: readonly number[];
  /** How many more operations belong to the witness but did not fit. */
  readonly others: number;
  /** The operation in `witness` whose answer, the last one, cannot be explained. */
  readonly unexplained: HistoryOperation;
}

/** The most rows that a person can read through. */
export const rowsMax = 20;

/**
 * Given `steps` that have no valid order, finds a part that has none either; `null` if it finds none. Usually one value
 * was read after it was overwritten, so this case is tried first.
 */
export function violationIn(
  steps: readonly ModelStep[],
  { order, missing }: Found,
  budget: Budget,
): readonly ModelStep[] | null {
  if (order === 'some') return null;
  const latest = [...missing].sort(([, a], [, b]) => b - a);
  for (const [value, time] of latest) {
    const part = about(steps, value);
    if (!violates(part, budget)) continue;
    const finds = part.filter(({ needs }) => needs === value);
    const at = finds.find((step) => endOf(step) >= time)?.calledAt;
    return around(part, at ?? time, budget) ?? part;
  }
  if (order === 'open') return null;
  return around(steps, latest[0]?.[1] ?? 0, budget) ?? steps;
}

/** Reduces `steps`, which must have no order, to a witness. */
export function smallestWitness(
  key: string,
  steps: readonly ModelStep[],
  budget: Budget,
): ViolationWitness {
  let left = shortestStart(steps, budget);
  for (let size = left.length; size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    left = summarizeRuns(left, size, budget);
  }
  const last = left.filter(isRequired).reduce((a, b) => (b.answeredAt > a.answeredAt ? b : a));
  const rows = left.length > rowsMax ? counted(left) : [...left];
  const shown = rows.sort((a, b) => endOf(a) - endOf(b)).splice(-rowsMax);
  shown.sort((a, b) => a.operation.calledAt - b.operation.calledAt);
  return {
    key,
    witness: shown.map(({ operation }) => operation),
    times: shown.map(({ times }) => times),
    others: rows.reduce((sum, { times }) => sum + times, 0),
    unexplained: last.operation,
  };
}

/** Whether `steps` certainly have no order. `false` also if the search uses up its share of the budget. */
function violates(steps: readonly ModelStep[], budget: Budget): boolean {
  if (budget.isSpent) return false;
  const share = budget.share(16);
  const { order } = search(steps, share);
  budget.spend(share.spent + steps.length);
  return order === 'none';
}

/** The steps near `time`, with a summary of those before; `null` if no such part is a violation. */
function around(
  steps: readonly ModelStep[],
  time: number,
  budget: Budget,
): readonly ModelStep[] | null {
  const place = steps.filter(({ calledAt }) => calledAt <= time).length;
  for (let reach = 1; reach < steps.length; reach *= 2) {
    const near = until(steps, steps[place + reach]?.calledAt ?? Infinity);
    const begin = steps[place - reach]?.calledAt ?? 0;
    const part = summarized(near, 0, near.filter(({ calledAt }) => calledAt < begin).length);
    if (violates(part, budget)) return part;
  }
  return null;
}

/** The steps up to the first answer that cannot be explained: if a history has an order, every prefix has one too. */
function shortestStart(steps: readonly ModelStep[], budget: Budget): readonly ModelStep[] {
  const ends = steps.filter(isRequired).map(({ answeredAt }) => answeredAt);
  ends.sort((a, b) => a - b);
  let low = 0;
  let high = ends.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (violates(until(steps, ends[middle] as number), budget)) high = middle;
    else low = middle + 1;
  }
  return until(steps, ends[low] as number);
}

/** Summarizes runs of `size` steps wherever the result is still a violation. */
function summarizeRuns(
  steps: readonly ModelStep[],
  size: number,
  budget: Budget,
): readonly ModelStep[] {
  let left = steps;
  for (let end = left.length; end > 0 && !budget.isSpent; end -= size) {
    const less = summarized(left, Math.max(0, end - size), end);
    const isLess = less.length < left.length || less.some((step, i) => !isSame(step, left[i]));
    if (!isLess || !violates(less, budget)) continue;
    left = less;
    end = Math.min(end, left.length + size);
  }
  return left;
}

function isSame(a: ModelStep, b: ModelStep | undefined): boolean {
  return a.operation === b?.operation && a.needs === b.needs && a.times === b.times;
}

/** The prefix of the history up to `time`. Reads not answered by then are left out. */
function until(steps: readonly ModelStep[], time: number): ModelStep[] {
  const begun = steps.filter(({ calledAt }) => calledAt <= time);
  const known = begun.flatMap((step) => {
    if (step.answeredAt === null || step.answeredAt <= time) return step;
    return onlyLooked(step) ? [] : { ...step, answeredAt: null };
  });
  return withoutUseless(known);
}

/** Keeps the steps that read `value`, and reduces all others to their writes. */
function about(steps: readonly ModelStep[], value: number): ModelStep[] {
  return steps.flatMap((step) => (step.needs === value ? step : written(step)));
}

function written(step: ModelStep): ModelStep | [] {
  return onlyLooked(step) ? [] : { ...step, needs: anyValue };
}

/**
 * Replaces the steps from `start` to before `end` by counts. For each value that another step may have read, it keeps
 * how often and in which period the value was written.
 */
function summarized(steps: readonly ModelStep[], start: number, end: number): ModelStep[] {
  const before = steps.slice(0, start);
  const after = steps.slice(end);
  const found = new Set([...before, ...after].map(({ needs }) => needs));
  const writes = counted(steps.slice(start, end).flatMap(written));
  const useful = writes.filter(({ leaves }) => found.has(leaves));
  return withoutUseless([...before, ...useful, ...after].sort((a, b) => a.calledAt - b.calledAt));
}

/** Merges equal steps into one each. */
function counted(steps: readonly ModelStep[]): ModelStep[] {
  const kinds = new Map<string, ModelStep>();
  for (const step of steps) {
    const { operation, needs, leaves, calledAt, times } = step;
    const kind = `${needs} ${leaves} ${isRequired(step)} ${operation.result?.ok}`;
    const others = kinds.get(kind);
    const last = others && endOf(others) > endOf(step) ? others : step;
    const since = Math.min(others?.calledAt ?? calledAt, calledAt);
    kinds.set(kind, { ...last, calledAt: since, times: times + (others?.times ?? 0) });
  }
  return [...kinds.values()];
}

/** When the step ended, as far as known. */
function endOf({ calledAt, answeredAt }: ModelStep): number {
  return answeredAt ?? calledAt;
}
