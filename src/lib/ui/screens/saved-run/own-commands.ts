/** A chronicle of 0.7.0 has no operations. This makes them from the commands that its observer has sent by hand. */
import { clientId, type ClientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChronicleEntry } from '#runtime/chronicle/chronicle-format.ts';
import { toLogCommand } from '#runtime/controls/actions.ts';
import type { ReportedOperation } from '#runtime/reports/operations.ts';
import type { OperationsEvent } from '#runtime/cluster/cluster-events.ts';

export class OwnCommands {
  #client: { readonly from: MemberId; readonly epoch: number; readonly client: ClientId } | null =
    null;
  #clients = 0;
  readonly #waiting = new Map<number, ReportedOperation>();

  /** The report that `event` amounts to at `now`, if any. */
  reportsOf(event: ChronicleEntry['event'], now: number): OperationsEvent[] {
    if (event.type === 'epoch') {
      const { self: from, genesis, hasOperations } = event;
      const client = from && clientId(from, `${++this.#clients}`.padStart(8, '0'));
      this.#client = client && !hasOperations ? { from, epoch: genesis.epoch, client } : null;
      this.#waiting.clear();
    }
    const operation = this.#client && this.#operationOf(event, now);
    if (!this.#client || !operation) return [];
    // The ids also count automatic writes, which the chronicle lacks.
    const total = operation.number + 1;
    return [{ type: 'operations', ...this.#client, now, total, operations: [operation] }];
  }

  #operationOf(event: ChronicleEntry['event'], now: number): ReportedOperation | undefined {
    if (event.type === 'sent') {
      const { id: number, command } = event;
      const served = command.op === 'get' ? command.read : 'log';
      this.#waiting.set(number, { number, command: toLogCommand(command), served, calledAt: now });
      return this.#waiting.get(number);
    }
    if (event.type !== 'answer') return;
    const { id, served, result, index } = event.answer;
    const sent = this.#waiting.get(id);
    this.#waiting.delete(id);
    return sent && { ...sent, served, answer: { at: now, result, index } };
  }
}
