/** Formats the clients' history of one run in Jepsen's EDN format. src/docs/command-line.md describes it for users. */
import { neverExecutes } from '#protocols/shared/checking/linearizability/model.ts';
import type { HistoryOperation } from '#protocols/shared/checking/linearizability/index.ts';
import { wasExecuted, type Result } from '#protocols/shared/contract/service/client.ts';
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { escapeUnprintable } from '#protocols/shared/contract/display/words.ts';

export type StoreCall = HistoryOperation & { readonly command: StoreCommand };
type OperationType = 'invoke' | 'ok' | 'fail' | 'info';
type EdnValue = string | null | readonly EdnValue[];

const nanosecondsPerTick = 1_000_000;

function toEdn(value: EdnValue): string {
  if (value === null) return 'nil';
  // Clojure's EDN reader accepts all escapes that `JSON.stringify` writes.
  if (typeof value === 'string') return escapeUnprintable(JSON.stringify(value));
  return `[${value.map(toEdn).join(' ')}]`;
}

/** Uses the names of Jepsen's compare-and-set register, so that its standard model applies. */
function operationOf(command: StoreCommand, result: Result | null): [f: string, value: EdnValue] {
  switch (command.op) {
    case 'get':
      return ['read', result?.ok ? result.value : null];
    case 'put':
      return ['write', command.value];
    case 'delete':
      return ['write', null];
    case 'cas':
      return ['cas', [command.expected, command.value]];
    case 'append':
      return ['append', command.value];
  }
}

/**
 * Maps a result to Jepsen's completion type. `fail` guarantees that the operation had no effect, so errors after which
 * a retransmitted copy may still execute are `info`.
 */
function completionTypeOf(result: Result | null): OperationType {
  if (result === null) return 'info';
  if (result.ok) return 'ok';
  return wasExecuted(result) || neverExecutes(result) ? 'fail' : 'info';
}

function ednFieldsOf(call: StoreCall, type: OperationType): string {
  const result = type === 'invoke' ? null : call.result;
  const [f, value] = operationOf(call.command, result);
  const fields = [`:f :${f}`, `:value ${toEdn([call.command.key, value])}`];
  if (type !== 'invoke' && !result?.ok) fields.push(`:error :${result?.error ?? 'no-answer'}`);
  if (result && wasExecuted(result)) fields.push(`:result ${toEdn(result.value)}`);
  return fields.join(', ');
}

/**
 * Yields one line for each invocation and each completion. A Jepsen process has at most one open operation, so a client
 * with concurrent requests becomes several processes. A process is never used again after `info`.
 *
 * @param events each call when it was invoked, and again when it was answered, in the order of these events
 * @param endedAt the run's last tick, at which all unanswered calls complete as `info`
 */
export function* formatJepsenHistory(
  events: readonly StoreCall[],
  endedAt: number,
): Generator<string> {
  const processOfOpenCall = new Map<StoreCall, number>();
  const idleProcessesOfClient = new Map<string, number[]>();
  let nextProcess = 0;
  const unanswered = events.filter(({ result }) => result === null);
  for (const [index, call] of [...events, ...unanswered].entries()) {
    const idle = idleProcessesOfClient.get(call.client) ?? [];
    idleProcessesOfClient.set(call.client, idle);
    const process = processOfOpenCall.get(call) ?? idle.pop() ?? nextProcess++;
    const type = processOfOpenCall.delete(call) ? completionTypeOf(call.result) : 'invoke';
    if (type === 'invoke') processOfOpenCall.set(call, process);
    else if (type !== 'info') idle.push(process);
    const tick = type === 'invoke' ? call.calledAt : (call.answeredAt ?? endedAt);
    const time = Math.round(tick * nanosecondsPerTick);
    yield `{:index ${index}, :time ${time}, :process ${process}, :type :${type}, ${ednFieldsOf(call, type)}}\n`;
  }
}
