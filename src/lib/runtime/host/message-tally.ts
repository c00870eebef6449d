/** Counts the messages that one replica has sent to others since it started, by kind. */
import {
  countedKindIds,
  type MessageCountSpec,
  type MessageClassifier,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { TraceEvent } from './trace.ts';

/** Numbers of messages by the id of their kind, without zeros. */
export type MessageTotals = Readonly<Record<string, number>>;

export class MessageTally<M> {
  readonly #sorter: MessageClassifier<M> | null;
  /** The kinds that may be counted. A liar's malformed message could yield another, and screens would reject the trace. */
  readonly #kinds: ReadonlySet<string>;
  readonly #totals: Record<string, number> = {};

  constructor(counts: MessageCountSpec<M> | undefined) {
    this.#sorter = counts?.createClassifier() ?? null;
    this.#kinds = new Set(countedKindIds(counts));
  }

  get totals(): MessageTotals {
    return this.#totals;
  }

  add({ replica, cause, effects }: TraceEvent<M, unknown>): void {
    const sorter = this.#sorter;
    if (!sorter) return;
    sorter.beginStep(cause.type === 'receive' ? cause : null);
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      for (const to of effect.to) {
        if (to === replica) continue;
        const kind = kindOf(effect.message, to, sorter);
        if (kind === null || !this.#kinds.has(kind)) continue;
        this.#totals[kind] = (this.#totals[kind] ?? 0) + 1;
      }
    }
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
