/** What the receivers' recordings say about the messages of one epoch: which arrived, and what they were. */
import * as v from 'valibot';
import {
  messageSummarySchema,
  type MessageSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { ReplicaStepId } from '#runtime/host/trace/trace.ts';
import type { IncarnationSteps } from './causal-order.ts';

const namedSchema = v.object({ type: messageSummarySchema.entries.name });
const unnamed: MessageSummary = { name: 'malformed', term: null, shape: 'request', heavy: true };

/** Describes a message that another release may have sent. If today's protocol cannot read it, its name still shows. */
export function summarizeStoredMessage(protocol: AnyOutline, message: unknown): MessageSummary {
  const summary = trySummary(protocol, message) ?? trySummary(protocol, withAllFields(message));
  if (summary) return summary;
  const named = v.safeParse(namedSchema, message);
  return named.success ? { ...unnamed, name: named.output.type } : unnamed;
}

function trySummary(protocol: AnyOutline, message: unknown): MessageSummary | null {
  try {
    return v.parse(messageSummarySchema, protocol.summarizeMessage(message));
  } catch {
    return null;
  }
}

/** `value`, in which each missing field is an empty list, so that reading a part of that field does not throw. */
function withAllFields(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  return new Proxy(value, {
    get: (target, field) => (field in target ? withAllFields(Reflect.get(target, field)) : []),
  });
}

export interface Receipt {
  readonly to: ReplicaId;
  readonly message: MessageSummary;
}

/** A message counts as lost only if its receiver's recording goes on for this long after it was sent, in ms. */
const arrivalMsMax = 2_000;

export class ReceiptIndex {
  /** By sender and incarnation, and then by the step that sent the message. */
  readonly #receipts = new Map<string, Map<number, Receipt[]>>();
  /** By receiver: the time of its last step. All times here are on the receiver's clock. */
  readonly #lastStepAt = new Map<ReplicaId, number>();
  /** By sender and receiver: when the last message arrived that does not name its step. */
  readonly #lastUnmatchedAt = new Map<string, number>();

  /** @param incarnations those of one epoch; for each replica, the oldest comes first */
  constructor(incarnations: readonly IncarnationSteps[]) {
    for (const { member: to, marks } of incarnations) {
      for (const { at, received } of marks) {
        this.#lastStepAt.set(to, at);
        if (!received || received.from === to) continue;
        const { from, sentIn, message } = received;
        if (sentIn && message) this.#add(from, sentIn, { to, message });
        else this.#lastUnmatchedAt.set(`${from} ${to}`, at);
      }
    }
  }

  /** The messages of one step of `from` that have arrived. */
  of(from: ReplicaId, [incarnation, step]: ReplicaStepId): readonly Receipt[] {
    return this.#receipts.get(`${from} ${incarnation}`)?.get(step) ?? [];
  }

  /** Whether a message without a receipt was lost. `sentAt` is on the clock of `to`. */
  provesLoss(from: ReplicaId, to: ReplicaId, sentAt: number): boolean {
    const mayHaveArrived = (this.#lastUnmatchedAt.get(`${from} ${to}`) ?? -Infinity) >= sentAt;
    return !mayHaveArrived && (this.#lastStepAt.get(to) ?? -Infinity) > sentAt + arrivalMsMax;
  }

  #add(from: ReplicaId, [incarnation, step]: ReplicaStepId, receipt: Receipt): void {
    const sender = `${from} ${incarnation}`;
    const steps = this.#receipts.get(sender) ?? new Map<number, Receipt[]>();
    this.#receipts.set(sender, steps);
    const known = steps.get(step);
    if (known) known.push(receipt);
    else steps.set(step, [receipt]);
  }
}
