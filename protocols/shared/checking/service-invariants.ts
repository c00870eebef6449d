/** Invariants of execution: all replicas get the same results, and each client request has one outcome. */
import type { Violation } from './checker.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import {
  wasExecuted,
  type ClientReply,
  type Result,
} from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';

type DoneReply = Extract<ClientReply, { type: 'done' }>;

/** Checks the execution invariants. Each method appends its findings to its `violations` argument. */
export class ServiceInvariants {
  readonly #appliedEntries: { readonly command: Command | null; readonly result: Result }[] = [];
  /** The first reply seen for each executed request, by client and `seq`. */
  readonly #repliesByClient = new Map<ClientId, Map<number, DoneReply>>();
  readonly #snapshots = new Map<number, unknown>();
  readonly #invariantId: string;

  /** @param invariant the id of the invariant in the protocol's README */
  constructor(invariant: string) {
    this.#invariantId = invariant;
  }

  /** Checks that every index has the same command and result everywhere, and every request one outcome. */
  check(
    self: ReplicaId,
    effects: readonly Effect<unknown, unknown>[],
    violations: Violation[],
  ): void {
    for (const effect of effects) {
      if (effect.type === 'apply') {
        const known = (this.#appliedEntries[effect.index - 1] ??= effect);
        const id = this.#invariantId;
        const { index } = effect;
        if (!isSame(known.command, effect.command)) {
          violations.push({ id, text: `${self} applied something else at ${index}` });
        } else if (!isSame(known.result, effect.result)) {
          violations.push({
            id,
            text: `${self} got another result from the same command at ${index}`,
          });
        }
      } else if (effect.type === 'reply' && effect.reply.type === 'done') {
        // A tentative result may be undone, so it is no outcome yet.
        if (effect.reply.tentative !== undefined) continue;
        this.#checkAnswer(effect.to, effect.reply, violations);
      }
    }
  }

  /** Checks that all snapshots up to one index are equal. */
  checkSnapshot(self: ReplicaId, index: number, snapshot: unknown, violations: Violation[]): void {
    const known = this.#snapshots.get(index) ?? snapshot;
    this.#snapshots.set(index, known);
    if (!isSame(known, snapshot)) {
      violations.push({
        id: this.#invariantId,
        text: `${self} has a different snapshot of ${index}`,
      });
    }
  }

  #checkAnswer(client: ClientId, reply: DoneReply, violations: Violation[]): void {
    const { seq, index, result } = reply;
    if (!wasExecuted(result)) return;
    const answered = this.#repliesByClient.get(client) ?? new Map<number, DoneReply>();
    const known = answered.get(seq);
    if (known === undefined) {
      answered.set(seq, reply);
      this.#repliesByClient.set(client, answered);
    } else if (known.index !== index || !isSame(known.result, result)) {
      violations.push({
        id: this.#invariantId,
        text: `request ${seq} of client ${client} had two outcomes`,
      });
    }
  }
}
