/** Counts the messages that one replica has sent to others since it started, by kind. */
import {
  countedKindIds,
  type MessageCountSpec,
  type MessageClassifier,
  type OutgoingMessage,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  LeaderChangeTally,
  type LeaderChange,
  type LeaderChangeListener,
} from './leader-change-tally.ts';
import type { TraceEvent } from './trace.ts';

/** Numbers of messages by the id of their kind, without zeros. */
export type MessageTotals = Readonly<Record<string, number>>;

export class MessageTally<M> {
  readonly #sorter: MessageClassifier<M> | null;
  /** The kinds that may be counted. A liar's malformed message could yield another, and screens would reject the trace. */
  readonly #kinds: ReadonlySet<string>;
  readonly #totals: Record<string, number> = {};
  readonly #changes: LeaderChangeTally<M> | null;

  constructor(
    counts: MessageCountSpec<M> | undefined,
    onLeaderChangeMessage?: LeaderChangeListener,
  ) {
    this.#sorter = counts?.createClassifier() ?? null;
    this.#kinds = new Set(countedKindIds(counts));
    this.#changes = counts?.leaderChange
      ? new LeaderChangeTally(counts.leaderChange, counts.overheadKinds, onLeaderChangeMessage)
      : null;
  }

  get totals(): MessageTotals {
    return this.#totals;
  }

  /** The messages of the last leader's changes, oldest first. They are in `totals` too. */
  get leaderChanges(): readonly LeaderChange[] {
    return this.#changes?.changes ?? [];
  }

  /** Counts the messages of a step. Returns them with their kinds, once for each receiver. */
  add({ replica, cause, effects }: TraceEvent<M, unknown>): readonly OutgoingMessage<M>[] {
    const sorter = this.#sorter;
    if (!sorter) return [];
    const received = cause.type === 'receive' ? cause : null;
    sorter.beginStep(received);
    const sent: OutgoingMessage<M>[] = [];
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { message } = effect;
      for (const to of effect.to) {
        const kind = to === replica ? null : kindOf(message, to, sorter);
        if (kind !== null && this.#kinds.has(kind))
          this.#totals[kind] = (this.#totals[kind] ?? 0) + 1;
        else if (to !== replica) continue;
        sent.push({ message, kind, cause: received });
      }
    }
    try {
      this.#changes?.addStep(cause, sent);
    } catch {
      // The protocol's classifier may throw on a liar's malformed message (G6).
    }
    return sent;
  }
}

/** The kind under which `message` is counted; `null` for a liar's malformed message (G6). */
function kindOf<M>(message: M, to: ReplicaId, sorter: MessageClassifier<M>): string | null {
  try {
    return sorter.classify(to, message);
  } catch {
    // The protocol's classifier may throw on a message that does not pass its schema.
    return null;
  }
}

export function sumMessageTotals(all: readonly MessageTotals[]): MessageTotals {
  const sum: Record<string, number> = {};
  for (const totals of all) {
    for (const [kind, count] of Object.entries(totals)) sum[kind] = (sum[kind] ?? 0) + count;
  }
  return sum;
}
