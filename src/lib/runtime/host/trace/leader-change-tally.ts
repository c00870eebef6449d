/**
 * Counts the messages that one replica sends for a leader's change. This is the one definition for all screens.
 *
 * A change begins when the replica first sends a message to replace its leader, and ends when it works with a new one.
 * So leaders that fail in a row make one change. If the replica goes on with the old leader, there was none. Counted are:
 *
 * - the messages that replace the leader, or run again what it had begun, also if they come after the end;
 * - all else that the replica sends meanwhile, such as repeated requests and help to catch up.
 *
 * Not counted is what would be sent without the change too: the first round of messages for a write, the forwarding of
 * a client's request when it arrives, heartbeats and checkpoints.
 */
import {
  otherType,
  type LeaderChangeClassifier,
  type LeaderChangeSpec,
  type MessageCountSpec,
  type OutgoingMessage,
} from '#protocols/shared/contract/display/counts.ts';
import type { TracedCause } from './trace.ts';

/** The messages of a change that has ended. */
export interface LeaderChange {
  /** The term, view or the like in which the new leader began. */
  readonly era: number;
  /** Numbers of messages by their type, without zeros. */
  readonly sent: Readonly<Record<string, number>>;
}

/** A replica reports the change before the last one too, because others may not have ended the last one yet. */
export const reportedChangesMax = 2;

/** The overhead kinds that are sent at the same rate with and without a change. */
const steadyKinds = ['heartbeat', 'checkpoint'];

interface CountedChange {
  /** 0 until the change has ended, and for good if the old leader stays. */
  era: number;
  readonly sent: Record<string, number>;
}

/** Called for each counted message. `change.era` is 0 unless and until that change ends with a new leader. */
export type LeaderChangeListener = (type: string, change: LeaderChange) => void;

export class LeaderChangeTally<M> {
  readonly #classifier: LeaderChangeClassifier<M>;
  readonly #types: ReadonlySet<string>;
  /** The kinds that count only because they are sent during a change. */
  readonly #accompanyingKinds: ReadonlySet<string | null>;
  readonly #onCounted: LeaderChangeListener | undefined;
  #ended: readonly CountedChange[] = [];
  #open: CountedChange | null = null;
  /** The highest era in which the replica has led or followed. */
  #era = 0;

  constructor(
    { types, createClassifier }: LeaderChangeSpec<M>,
    overheadKinds: MessageCountSpec<M>['overheadKinds'],
    onCounted?: LeaderChangeListener,
  ) {
    this.#classifier = createClassifier();
    this.#types = new Set(types);
    const kinds = overheadKinds.map(({ id }) => id);
    this.#accompanyingKinds = new Set(kinds.filter((id) => !steadyKinds.includes(id)));
    this.#onCounted = onCounted;
  }

  /** The last changes that have ended, oldest first. Late messages still add to them. */
  get changes(): readonly LeaderChange[] {
    return this.#ended;
  }

  /** Takes one step of the replica, with a message for each receiver. */
  addStep(cause: TracedCause<M>, sent: readonly OutgoingMessage<M>[]): void {
    if (cause.type === 'receive') this.#classifier.remember?.(cause.message);
    let during = this.#open;
    const accompanying: OutgoingMessage<M>[] = [];
    for (const outgoing of sent) {
      const sought = this.#classifier.eraSought(outgoing);
      if (sought !== null) {
        const change = this.#changeTo(sought);
        if (change === this.#open) during = change;
        if (outgoing.kind !== null) this.#count(outgoing.message, change);
      } else if (this.#accompanyingKinds.has(outgoing.kind)) {
        accompanying.push(outgoing);
      }
      const served = this.#classifier.eraServed(outgoing);
      if (served !== null) this.#serve(served);
    }
    if (!during || cause.type === 'request') return;
    for (const { message } of accompanying) this.#count(message, during);
  }

  /** The change that a message for `era` belongs to. */
  #changeTo(era: number): CountedChange {
    if (era > this.#era) return (this.#open ??= { era: 0, sent: {} });
    const last = this.#ended.at(-1);
    return last?.era === this.#era ? last : this.#end({ era: this.#era, sent: {} });
  }

  #serve(era: number): void {
    if (this.#open && era > this.#era) {
      this.#open.era = era;
      this.#end(this.#open);
    }
    this.#open = null;
    this.#era = Math.max(this.#era, era);
  }

  #end(change: CountedChange): CountedChange {
    if (change.era > 0) this.#ended = [...this.#ended, change].slice(-reportedChangesMax);
    return change;
  }

  #count(message: M, change: CountedChange): void {
    const { type } = message as { readonly type: string };
    const name = this.#types.has(type) ? type : otherType;
    change.sent[name] = (change.sent[name] ?? 0) + 1;
    this.#onCounted?.(name, change);
  }
}
