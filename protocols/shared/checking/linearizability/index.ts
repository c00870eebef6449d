/**
 * Checks whether one order explains every answer that clients got (I16): Herlihy and Wing's linearizability of the
 * key-value store. Keys are independent objects, so each is checked alone (locality, §3.3 of their paper), with the
 * search of Wing and Gong as improved by Lowe ("Testing for linearizability", 2016).
 *
 * A key with only `put`, `get`, `cas` and `delete` is a register, for which `search.ts` is fast. `replay.ts` checks
 * all other keys. Keys that one command uses together are one object.
 *
 * What an answer tells the checker:
 *
 * | answer | meaning |
 * |---|---|
 * | `ok` | executed once, between call and answer, with this result |
 * | one of `storeErrors` | executed and was refused: changed nothing, and saw the value it reports; `value-too-long` reports none |
 * | none | *unknown*: executed at any time after the call, or never |
 * | `too-many-clients`, `too-many-in-flight`, `forgotten` | unknown: this copy of the request did not execute, but another copy may have, or still may |
 * | `epoch-ended` | never executed, and never will |
 *
 * `formatWitness` in `text.ts` turns a violation into text.
 *
 * An admin command, such as `stop`, belongs to no key and is ignored. A call and an answer in the same tick overlap, since the clock is too coarse
 * to order them.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import { type Command, commandTexts } from '#protocols/shared/contract/service/commands.ts';
import { StepBudget } from './budget.ts';
import { modelStepsOf, isRegisterCommand } from './model.ts';
import { replayKey, replayedWitness } from './replay.ts';
import { searchOrder } from './search.ts';
import { smallestWitness, findViolatingSteps, type ViolationWitness } from './witness.ts';

/** One line of a history. All times are from one clock; `answeredAt >= calledAt`. */
export interface HistoryOperation {
  readonly client: string;
  readonly command: Command;
  readonly calledAt: number;
  /** The time of the response. This field and `result` are `null` while there is none. */
  readonly answeredAt: number | null;
  readonly result: Result | null;
}

export type HistoryVerdict =
  | { readonly verdict: 'ok' }
  | ({ readonly verdict: 'violation' } & ViolationWitness)
  | { readonly verdict: 'unknown'; readonly key: string; readonly why: string };

export interface CheckOptions {
  /** Search steps for all keys together, plus half as many to show a violation. Ten million take about a second. */
  readonly stepsMax?: number;
  /** The content of the store before the first operation. */
  readonly initialStore?: ReadonlyMap<string, string>;
}

const stepsMaxDefault = 20_000_000;

/** Checks each key's history. Returns the first violation, or else the first undecided key, or else `ok`. */
export function checkLinearizability(
  history: readonly HistoryOperation[],
  { stepsMax = stepsMaxDefault, initialStore = new Map() }: CheckOptions = {},
): HistoryVerdict {
  const byKey = operationsByKey(history);
  const budget = new StepBudget(stepsMax);
  let undecided: HistoryVerdict | null = null;
  let keysLeft = byKey.size;
  for (const [key, operations] of byKey) {
    // Each key gets an equal part of the remaining budget, so easy keys leave more for the others.
    const keyBudget = budget.subBudget(keysLeft--);
    const isRegister = operations.every(({ command }) => isRegisterCommand(command));
    const check = isRegister ? checkRegister : checkByReplay;
    const outcome = check(key, operations, { initialStore, keyBudget, stepsMax });
    if (typeof outcome === 'object') return { verdict: 'violation', ...outcome };
    if (outcome === 'open') {
      const why = `${operations.length} operations, no answer within ${Math.ceil(keyBudget.stepsSpent)} steps`;
      undecided ??= { verdict: 'unknown', key, why };
    }
    budget.spend(keyBudget.stepsSpent);
  }
  return undecided ?? { verdict: 'ok' };
}

interface KeyCheckOptions extends Required<CheckOptions> {
  /** The budget for the search of this key. Shrinking a witness has its own budget. */
  readonly keyBudget: StepBudget;
}

/** The result for one key: `some` if a linearization exists, `open` if the budget ran out, or else a violation. */
type KeyVerdict = 'some' | 'open' | ViolationWitness;

function checkRegister(
  key: string,
  operations: readonly HistoryOperation[],
  { initialStore, keyBudget, stepsMax }: KeyCheckOptions,
): KeyVerdict {
  const steps = modelStepsOf(operations, initialStore.get(key) ?? null);
  // A short search finds most linearizations, and most violations that involve one value. So it runs first.
  for (const attemptBudget of [keyBudget.subBudget(16), keyBudget]) {
    const outcome = searchOrder(steps, attemptBudget);
    const part = findViolatingSteps(steps, outcome, keyBudget.subBudget(8));
    if (part) return smallestWitness(key, part, new StepBudget(stepsMax / 2));
    if (outcome.order === 'some') return 'some';
  }
  return 'open';
}

function checkByReplay(
  key: string,
  operations: readonly HistoryOperation[],
  { initialStore: initial, keyBudget, stepsMax }: KeyCheckOptions,
): KeyVerdict {
  const outcome = replayKey(operations, initial, keyBudget);
  if (outcome.order !== 'none') return outcome.order;
  const budget = new StepBudget(stepsMax / 2);
  return { key, ...replayedWitness(operations, outcome.unexplained, { initial, budget }) };
}

/**
 * The operations of each key in order of calls; keys in order of their first call. Keys that commands use together
 * have one list, under one of these keys.
 */
export function operationsByKey(
  history: readonly HistoryOperation[],
): Map<string, HistoryOperation[]> {
  const listKeyOf = unionFindOfKeys(history);
  const byKey = new Map<string, HistoryOperation[]>();
  for (const operation of [...history].sort((a, b) => a.calledAt - b.calledAt)) {
    const { command, calledAt, answeredAt } = operation;
    if (answeredAt !== null && answeredAt < calledAt) throw new Error('answered before the call');
    const [first] = commandTexts(command, 'key');
    if (first === undefined) continue;
    const key = listKeyOf(first);
    const list = byKey.get(key);
    if (list) list.push(operation);
    else byKey.set(key, [operation]);
  }
  return byKey;
}

/** Union-find: the function gives the same key for all keys that commands connect. */
function unionFindOfKeys(history: readonly HistoryOperation[]): (key: string) => string {
  const parents = new Map<string, string>();
  const rootOf = (key: string): string => {
    let root = key;
    while (parents.has(root)) root = parents.get(root) as string;
    return root;
  };
  for (const { command } of history) {
    const [first = '', ...others] = commandTexts(command, 'key').map(rootOf);
    for (const other of others) if (other !== first) parents.set(other, first);
  }
  return rootOf;
}
