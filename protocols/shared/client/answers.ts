/** Collects the replicas' replies to one request, until enough of them match to accept the result (PBFT §4.1; P1). */
import type { ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

/** How many equal answers of distinct replicas a client waits for. */
export interface ReplyThresholds {
  /** How many matching final replies are needed: 1, or f + 1 in a BFT protocol. */
  readonly finalRepliesNeeded: number;
  /** How many matching replies are needed if some are tentative. Any two such sets share an honest replica. */
  readonly quorum: number;
}

/** `tentative`: a quorum gave this answer, but too few of the answers are final. */
export type ReplyFinality = 'final' | 'tentative';

export type ReplyResult = Pick<
  Extract<ClientReply, { type: 'done' | 'read' }>,
  'index' | 'result'
> & {
  readonly tentative?: number;
};

interface LastReply {
  readonly resultJson: string;
  /** The view of a tentative answer; `null`: final. */
  readonly tentativeView: number | null;
}

export class ReplyCollector {
  /** Only the last answer of each replica: a newer one replaces it. */
  readonly #lastReplies = new Map<ReplicaId, LastReply>();

  /**
   * Adds the `answer` of `from`. Tentative answers count together only if they are from the same view: a view change
   * need not preserve an answer that a replica gave in an earlier view and then took back.
   *
   * @returns how certain the result is now; `null`: not yet
   */
  add(from: ReplicaId, answer: ReplyResult, needed: ReplyThresholds): ReplyFinality | null {
    const { index, result, tentative = null } = answer;
    if (needed.finalRepliesNeeded === 1 && tentative === null) return 'final';
    const { ok, value } = result;
    const resultJson = JSON.stringify([index, ok, ok ? null : result.error, value]);
    // A final answer stays final: a tentative one that arrives later was sent earlier.
    const hasFinalReply = this.#lastReplies.get(from)?.tentativeView === null;
    if (tentative === null || !hasFinalReply)
      this.#lastReplies.set(from, { resultJson, tentativeView: tentative });
    const matching = [...this.#lastReplies.values()].filter(
      (reply) => reply.resultJson === resultJson,
    );
    const final = matching.filter(({ tentativeView }) => tentativeView === null).length;
    if (final >= needed.finalRepliesNeeded) return 'final';
    const views = new Set(matching.map(({ tentativeView }) => tentativeView));
    const inOneView = [...views].some((candidate) => {
      return (
        matching.filter(
          ({ tentativeView }) => tentativeView === null || tentativeView === candidate,
        ).length >= needed.quorum
      );
    });
    return inOneView ? 'tentative' : null;
  }

  /** The number of replicas that answered. */
  get size(): number {
    return this.#lastReplies.size;
  }
}
