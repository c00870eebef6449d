/** Makes the reports of simulated clients, as the tabs of a room send them. */
import { ownerOf, type ClientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { requestAfterSend, type ReportedOperation } from '#runtime/reports/operations.ts';
import type { OperationsEvent } from '#runtime/cluster/cluster-events.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';

export class SimulatedOperations {
  readonly #totals = new Map<ClientId, number>();
  readonly #open = new Map<ClientCall, Pick<ReportedOperation, 'number' | 'request'>>();
  /** The calls that have changed in this tick, each with the replicas to which it was sent. */
  readonly #changed = new Map<ClientCall, ReplicaId[]>();

  /** Takes a call when it is made, when it is sent to `to`, and when it is answered. */
  readonly add = (call: ClientCall, ...to: ReplicaId[]): void => {
    if (!isAdminCommand(call.command))
      this.#changed.set(call, [...(this.#changed.get(call) ?? []), ...to]);
  };

  /** One report for each call that has changed since the last time. */
  takeReports(now: number, epoch: number): OperationsEvent[] {
    const reports = [...this.#changed].map(([call, to]): OperationsEvent => {
      const { client, seq, command, served, calledAt, answeredAt, result, index } = call;
      const called = this.#totals.get(client) ?? 0;
      const known = this.#open.get(call) ?? { number: called };
      const total = Math.max(called, known.number + 1);
      const request = to.length > 0 && requestAfterSend(known.request, { seq, to, at: now });
      const sent = { ...known, ...(request && { request }) };
      const tentative = call.tentative && ({ tentative: true } as const);
      const answer = result && { at: answeredAt ?? now, result, index: index ?? 0, ...tentative };
      this.#totals.set(client, total);
      if (answer) this.#open.delete(call);
      else this.#open.set(call, sent);
      const operations = [{ ...sent, command, served, calledAt, ...(answer && { answer }) }];
      return { type: 'operations', from: ownerOf(client), epoch, client, now, total, operations };
    });
    this.#changed.clear();
    return reports;
  }
}
