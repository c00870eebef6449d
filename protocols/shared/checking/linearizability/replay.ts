/**
 * Wing and Gong's search for any commands: it executes them as the store does, so a new command needs no model of its
 * own. It remembers configurations as Lowe does, but lacks the rules that make `search.ts` fast for a register.
 */
import {
  commandSpecOf,
  evaluateCommand,
  type StoreCommand,
  commandTexts,
} from '#protocols/shared/contract/service/commands.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { StepBudget } from './budget.ts';
import type { HistoryOperation } from './index.ts';
import { answerOf, neverExecutes } from './model.ts';
import { witnessRowsMax, type ViolationWitness } from './witness.ts';

/** The values of the keys; `null`: absent. */
type ValuesByKey = ReadonlyMap<string, string | null>;

/** A point of the search: all operations before `nextIndex` have executed, except those in `pendingIndices`. */
interface SearchState {
  readonly nextIndex: number;
  readonly pendingIndices: readonly number[];
  readonly values: ValuesByKey;
}

/** Whether some order explains every answer. If none does, no order gets beyond the answer of `unexplained`. */
export type KeyReplayResult =
  | { readonly order: 'some' | 'open' }
  | { readonly order: 'none'; readonly unexplained: HistoryOperation };

/** This many characters of values are charged to the budget as one step of the search. */
const charactersPerStep = 64;

const commandOf = ({ command }: HistoryOperation) => command as StoreCommand;
const isReadOnly = (operation: HistoryOperation): boolean =>
  commandSpecOf(commandOf(operation).op).isReadOnly === true;
/** The latest time at which an operation can take effect. Without a useful answer, it may do so at any time, or never. */
const deadlineOf = (operation: HistoryOperation): number => answerOf(operation)?.at ?? Infinity;

/** Searches an order for the operations of `history`, given in order of calls. */
export function replayKey(
  history: readonly HistoryOperation[],
  initial: ReadonlyMap<string, string>,
  budget: StepBudget,
): KeyReplayResult {
  const operations = history.filter(affectsLinearization);
  const deadlines = operations.map(deadlineOf);
  const keys = new Set(operations.flatMap(({ command }) => commandTexts(command, 'key')));
  const first = new Map([...keys].map((key) => [key, initial.get(key) ?? null]));
  const stack: SearchState[] = [{ nextIndex: 0, pendingIndices: [], values: first }];
  const seen = new Set<string>();
  let furthest: HistoryOperation | null = null;
  for (let top = stack.pop(); top; top = stack.pop()) {
    if (budget.isSpent) return { order: 'open' };
    const { next, pending, horizon } = addPendingCalls(top, operations, deadlines);
    if (horizon === Infinity) return { order: 'some' };
    const name = `${next} ${pending.join()} ${JSON.stringify([...top.values.values()])}`;
    budget.spend(pending.length + name.length / charactersPerStep);
    if (seen.has(name)) continue;
    seen.add(name);
    if (!furthest || horizon > deadlineOf(furthest)) {
      furthest = operations[pending.find((i) => deadlines[i] === horizon) as number] ?? null;
    }
    const moves = successorsOf(
      { nextIndex: next, pendingIndices: pending, values: top.values },
      operations,
    );
    budget.spend(moves.length * pending.length);
    stack.push(...moves.reverse());
  }
  return { order: 'none', unexplained: furthest as HistoryOperation };
}

/** Whether an order must explain the operation, or may need it to explain another one. */
function affectsLinearization(operation: HistoryOperation): boolean {
  if (answerOf(operation)) return true;
  return !isReadOnly(operation) && !neverExecutes(operation.result);
}

/** Marks as pending the operations that were invoked no later than the earliest response not yet linearized. */
function addPendingCalls(
  from: SearchState,
  operations: readonly HistoryOperation[],
  deadlines: readonly number[],
) {
  const pending = [...from.pendingIndices];
  let horizon = pending.reduce((min, i) => Math.min(min, deadlines[i] as number), Infinity);
  let { nextIndex: next } = from;
  for (; next < operations.length; next++) {
    if ((operations[next] as HistoryOperation).calledAt > horizon) break;
    pending.push(next);
    horizon = Math.min(horizon, deadlines[next] as number);
  }
  return { next, pending, horizon };
}

/** The configurations after each pending operation that can execute now; those with an answer first. */
function successorsOf(
  { nextIndex, pendingIndices, values }: SearchState,
  operations: readonly HistoryOperation[],
): SearchState[] {
  const answered: SearchState[] = [];
  const unanswered: SearchState[] = [];
  for (const i of pendingIndices) {
    const operation = operations[i] as HistoryOperation;
    const after = valuesAfter(operation, values);
    if (!after) continue;
    const move = {
      nextIndex,
      pendingIndices: pendingIndices.filter((other) => other !== i),
      values: after,
    };
    // A read that matches the current value is linearized at once, since delaying it never helps.
    if (isReadOnly(operation)) return [move];
    (answerOf(operation) ? answered : unanswered).push(move);
  }
  return [...answered, ...unanswered];
}

/** The values after `operation` executes; `null` if its result would differ from the recorded answer. */
function valuesAfter(operation: HistoryOperation, values: ValuesByKey): ValuesByKey | null {
  const read = (key: string): string | null => values.get(key) ?? null;
  const { result, writes } = evaluateCommand(commandOf(operation), read);
  const observed = answerOf(operation)?.result;
  // Whether the store is full depends on all other keys too, so any write may get this answer.
  if (observed && !observed.ok && observed.error === 'state-full') {
    return writes[0] && read(writes[0].key) === observed.value ? values : null;
  }
  if (observed && !isSame(observed, result)) return null;
  const after = new Map(values);
  for (const { key, value } of writes) after.set(key, value);
  return after;
}

/** The operations up to the answer that `replayKey` could not explain, without the reads that the proof does not need. */
export function replayedWitness(
  history: readonly HistoryOperation[],
  unexplained: HistoryOperation,
  {
    initial,
    budget,
  }: { readonly initial: ReadonlyMap<string, string>; readonly budget: StepBudget },
): Omit<ViolationWitness, 'key'> {
  const end = deadlineOf(unexplained);
  let remaining = history.filter(
    (operation) => affectsLinearization(operation) && operation.calledAt <= end,
  );
  for (const read of remaining
    .filter((other) => isReadOnly(other) && other !== unexplained)
    .reverse()) {
    if (budget.isSpent) break;
    const reduced = remaining.filter((operation) => operation !== read);
    budget.spend(reduced.length);
    const outcome = replayKey(reduced, initial, budget);
    if (outcome.order === 'none' && outcome.unexplained === unexplained) remaining = reduced;
  }
  const last = remaining.filter((operation) => operation !== unexplained).slice(1 - witnessRowsMax);
  const witness = [...last, unexplained].sort((a, b) => a.calledAt - b.calledAt);
  return {
    witness,
    times: witness.map(() => 1),
    others: remaining.length - witness.length,
    unexplained,
  };
}
