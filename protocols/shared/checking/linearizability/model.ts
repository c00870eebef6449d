/**
 * The history of one key as steps of a register. Each answered operation tells two things: which value it found, and
 * which it left. Values are numbered, so that the search compares integers.
 */
import { type Result, wasExecuted } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { HistoryOperation } from './index.ts';

/** The content of the key: its value, or `null` if it is absent. */
export type KeyContent = string | null;

/** The `readValue` of a step that does not depend on the current value. */
export const anyValue = -1;
/** The `readValue` of a step whose result no value can explain, such as a `put x` answered with `y`. */
const impossibleValue = -2;
/** The number of the initial value. */
export const initialValue = 0;

export interface ModelStep {
  /** The operation of this step; the last one if it stands for several. */
  readonly operation: HistoryOperation;
  /** How many equal operations are merged into this step. Each ran between `calledAt` and `answeredAt`. */
  readonly mergedCount: number;
  /** The value that the register held before the step, or {@link anyValue}. */
  readonly readValue: number;
  /** The value that the register holds after the step. If it equals `readValue`, the step only read. */
  readonly writtenValue: number;
  readonly calledAt: number;
  /** When the answer arrived. `null` if none did: the step may have executed at any time after the call, or never. */
  readonly answeredAt: number | null;
}

/** A step with an answer. */
export type AnsweredStep = ModelStep & { readonly answeredAt: number };

/** The commands that this model knows. `replay.ts` checks a key that has any other. */
const registerOps = ['put', 'get', 'cas', 'delete'] as const;
type RegisterCommand = Extract<Command, { op: (typeof registerOps)[number] }>;

export const isRegisterCommand = (command: Command): command is RegisterCommand =>
  registerOps.some((op) => op === command.op);

/** The value that an operation finds, and the value it leaves. `readValue` is `undefined` if any value will do. */
type RegisterEffect = {
  readonly readValue: KeyContent | undefined;
  readonly writtenValue: KeyContent;
};

/** Converts the `operations` of one key, in order of calls. Leaves out those without any effect that can be seen. */
export function modelStepsOf(
  operations: readonly HistoryOperation[],
  initial: KeyContent,
): ModelStep[] {
  const numbers = new Map<KeyContent, number>([[initial, initialValue]]);
  const numberOf = (value: KeyContent): number => {
    const number = numbers.get(value) ?? numbers.size;
    numbers.set(value, number);
    return number;
  };
  return operations.flatMap((operation) => {
    const { calledAt, result } = operation;
    const command = operation.command as RegisterCommand;
    const answer = answerOf(operation);
    if (!answer && (command.op === 'get' || neverExecutes(result))) return [];
    const effect = answer ? observedEffect(command, answer.result) : effectOf(command);
    const reads = effect?.readValue === undefined ? anyValue : numberOf(effect.readValue);
    return {
      operation,
      mergedCount: 1,
      readValue: effect ? reads : impossibleValue,
      writtenValue: effect ? numberOf(effect.writtenValue) : impossibleValue,
      calledAt,
      answeredAt: answer?.at ?? null,
    };
  });
}

/** The answer, if it tells which value the operation found; see the table in `index.ts`. */
export function answerOf({ answeredAt: at, result }: HistoryOperation) {
  return at !== null && result !== null && wasExecuted(result) ? { at, result } : null;
}

export function neverExecutes(result: Result | null): boolean {
  return result !== null && !result.ok && result.error === 'epoch-ended';
}

/** What `command` did, judging by its answer; `null` if it can never get that answer. */
function observedEffect(command: RegisterCommand, result: Result): RegisterEffect | null {
  const { value } = result;
  if (!result.ok) {
    if (command.op !== 'put' && command.op !== 'cas') return null;
    const matched = command.op === 'put' || command.expected === value;
    const mayRefuse = result.error === (matched ? 'state-full' : 'cas-mismatch');
    return mayRefuse ? { readValue: value, writtenValue: value } : null;
  }
  switch (command.op) {
    case 'get':
      return { readValue: value, writtenValue: value };
    case 'delete':
      return { readValue: value, writtenValue: null };
    case 'put':
    case 'cas':
      return value === command.value ? effectOf(command) : null;
  }
}

/** What a write does if it takes effect. */
function effectOf(command: RegisterCommand): RegisterEffect {
  switch (command.op) {
    case 'cas':
      return { readValue: command.expected, writtenValue: command.value };
    case 'put':
      return { readValue: undefined, writtenValue: command.value };
    case 'get':
    case 'delete':
      return { readValue: undefined, writtenValue: null };
  }
}

/**
 * Expands merged steps into single ones. Of many equal writes, the search needs only one for each step that may have read
 * the value, plus one for the final value.
 */
export function expandSteps(steps: readonly ModelStep[]): readonly ModelStep[] {
  return steps.flatMap((step) => {
    if (step.mergedCount === 1) return step;
    const last = step.answeredAt ?? Infinity;
    const readers = steps.filter(
      ({ readValue, calledAt }) => readValue === step.writtenValue && calledAt <= last,
    );
    return Array.from({ length: Math.min(step.mergedCount, readers.length + 1) }, () => step);
  });
}

/** Whether the step only read. */
export function isReadStep({ readValue, writtenValue }: ModelStep): boolean {
  return readValue === writtenValue;
}

export function isAnsweredStep(step: ModelStep): step is AnsweredStep {
  return step.answeredAt !== null;
}

/**
 * Removes unanswered steps that explain nothing: a write whose value nobody needs may as well not have happened. A
 * chain of unanswered compare-and-swaps is checked from its end backwards.
 */
export function pruneUnanswered(steps: readonly ModelStep[]): ModelStep[] {
  const unknown = steps.filter((step) => !isAnsweredStep(step) && !isReadStep(step));
  const needed = new Set(steps.filter(isAnsweredStep).map(({ readValue }) => readValue));
  for (let before = -1; before < needed.size;) {
    before = needed.size;
    for (const { readValue, writtenValue } of unknown)
      if (needed.has(writtenValue)) needed.add(readValue);
  }
  return steps.filter(
    (step) => isAnsweredStep(step) || (!isReadStep(step) && needed.has(step.writtenValue)),
  );
}
