/** Requests of this tab to its leading replica (a membership change or a leadership transfer), and their outcome. */
import type { LeaderRequest } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { ConsistentCut } from '#runtime/cluster/causal-order.ts';
import { eventCircumstancesOf } from './event-sampler.ts';

export class LeaderRequestStatus {
  /** The status of the last request, as a sentence; empty if there has been no request. */
  text = '';
  /** The last request, until its outcome is known. */
  #open: LeaderRequest | null = null;
  readonly #isOurs: (id: ReplicaId) => boolean;
  readonly #name: (id: ReplicaId) => string;

  /** @param isOurs whether a replica takes requests from this tab. */
  constructor(isOurs: (id: ReplicaId) => boolean, name: (id: ReplicaId) => string) {
    this.#isOurs = isOurs;
    this.#name = name;
  }

  addCut({ updates, steps }: ConsistentCut, { events, requestProgressOf }: AnyOutline): void {
    if (!requestProgressOf) return;
    for (const step of steps) {
      const { from, event } = step;
      if (event.cause.type === 'operate' && this.#isOurs(from)) {
        this.#open = { requester: from, operation: event.cause.operation };
        this.text = 'Not done yet.';
      }
      for (const effect of event.effects) {
        if (!this.#open || effect.type !== 'note') continue;
        const turn = requestProgressOf(effect.note, from, this.#open);
        if (turn === null) continue;
        this.text =
          events.describe(effect.note, eventCircumstancesOf(step, this.#name))?.text ?? this.text;
        if (turn === 'over') this.#open = null;
      }
    }
    const open = this.#open;
    const update = updates.findLast(
      ({ update }) => update.type === 'steps' && update.from === open?.requester,
    )?.update;
    // Also check the replica's log: if it was cut off, it emitted no note about the request's outcome.
    const summary = update?.type === 'steps' && update.batch.summary;
    if (open && summary && isCommitted(open.operation, summary)) {
      this.text = `${joinNames(summary.configuration.voters.map(this.#name))} vote now`;
      this.#open = null;
    }
  }
}

/** Whether the membership change `operation` is complete: its voters are in effect, and no config entry is uncommitted. */
function isCommitted(
  operation: OperatorRequest,
  { configuration, log, commitIndex }: ReplicaSummary,
): boolean {
  if (operation.type !== 'changeMembership') return false;
  const { voters, votersOld } = configuration;
  const isOpen = log.some(({ kind, index }) => kind === 'config' && index > commitIndex);
  return !isOpen && votersOld.length === 0 && voters.join() === operation.voters.join();
}
