/** Describes a violation for people: who did what when, and which answer cannot be explained. */
import { type Result, wasExecuted } from '#protocols/shared/contract/service/client.ts';
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import {
  type Command,
  commandFieldValue,
  fieldsOf,
  isStoreError,
  storeErrors,
  commandTexts,
} from '#protocols/shared/contract/service/commands.ts';
import type { HistoryOperation } from './index.ts';
import type { ViolationWitness } from './witness.ts';

/**
 * One line for each operation, in order of calls:
 *
 *     No order of these operations explains every answer for the key "x":
 *       Ana  10–20  put "1"  → done
 *       Ben  30–40  get      → nothing  ← cannot be explained
 *
 * A line that stands for many says so: `(the last of 968 that wrote "1")`.
 *
 * @param nameOf what a client is called; its id by default
 */
export function formatWitness(
  witness: ViolationWitness,
  nameOf: (client: string) => string = (client) => client,
): string {
  const operations = witnessRows(witness);
  const rows = operations.map(({ client, calledAt, answeredAt, command, answer }) => [
    nameOf(client),
    `${calledAt}–${answeredAt ?? ''}`,
    command,
    `→ ${answer}`,
  ]);
  const widths = rows.reduce<number[]>(
    (max, row) => row.map((cell, i) => Math.max(max[i] ?? 0, cell.length)),
    [],
  );
  const lines = rows.map((row, i) => {
    const { isUnexplained = false, count = '' } = operations[i] ?? {};
    const mark = isUnexplained ? '  ← cannot be explained' : '';
    const repeats = count === '' ? '' : `  (${count})`;
    const cells = row.map((cell, k) => cell.padEnd(widths[k] ?? 0)).join('  ');
    return `  ${cells}${mark}${repeats}`.trimEnd();
  });
  const others = witness.others > 0 ? [`  and ${witness.others} more`] : [];
  return [`${formatViolation(witness)}:`, ...lines, ...others].join('\n');
}

/** The heading of a violation: `No order of these operations explains every answer for the key "x"`. */
function formatViolation({ key }: ViolationWitness): string {
  return `No order of these operations explains every answer for the key ${quote(key)}`;
}

/** An operation of a witness as text. */
interface WitnessRow extends Pick<HistoryOperation, 'client' | 'calledAt' | 'answeredAt'> {
  /** The command as text, such as `put "1"`. */
  readonly command: string;
  /** The answer as text, such as `done`, `no answer`, or the value that was read. */
  readonly answer: string;
  /** A remark for a row of merged operations: `the last of 968 that wrote "1"`. Empty for a single operation. */
  readonly count: string;
  readonly isUnexplained: boolean;
}

/** The operations of a witness as text, in order of calls. */
function witnessRows({ witness, times, unexplained }: ViolationWitness): WitnessRow[] {
  return witness.map((operation, i) => {
    const { client, calledAt, answeredAt, command } = operation;
    const repeats = times[i] ?? 1;
    return {
      client,
      calledAt,
      answeredAt,
      command: formatCommand(command),
      answer: formatAnswer(operation),
      count: repeats > 1 ? `the last of ${repeats} that ${formatEffect(operation)}` : '',
      isUnexplained: operation === unexplained,
    };
  });
}

/** Describes the effect of the equal operations that one row stands for. Only those of a register are merged. */
function formatEffect({ command, result }: HistoryOperation): string {
  const written = command.op === 'put' || command.op === 'cas' ? quote(command.value) : null;
  if (result === null || !wasExecuted(result)) {
    return written === null ? 'may have deleted it' : `may have written ${written}`;
  }
  if (result.ok && written !== null) return `wrote ${written}`;
  if (command.op === 'delete' && result.value !== null) return 'deleted it';
  return `found ${quote(result.value)}`;
}

/** The command without its key, which the title names. A command with several keys is shown in full. */
function formatCommand(command: Command): string {
  if (commandTexts(command, 'key').length > 1) return describeCommand(command);
  const values = fieldsOf(command.op)
    .filter(({ kind }) => kind === 'value')
    .map(({ name }) => quote(commandFieldValue(command, name)));
  return `${command.op} ${values.join(' to ')}`.trimEnd();
}

function formatAnswer({ command, result }: HistoryOperation): string {
  if (result === null) return 'no answer';
  if (!result.ok) return formatRefusal(result);
  if (command.op === 'put' || command.op === 'cas') return 'done';
  return quote(result.value);
}

function formatRefusal({ error, value }: Extract<Result, { ok: false }>): string {
  if (error === 'cas-mismatch') return `mismatch, holds ${quote(value)}`;
  return isStoreError(error) ? storeErrors[error].says : error;
}

function quote(text: unknown): string {
  return text === null ? 'nothing' : JSON.stringify(text);
}
