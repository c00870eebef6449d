/** Follows the steps of traces back to their causes. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { messagesSentBy } from './message-matcher.ts';

export interface PhaseMessage {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: MessageSummary;
}

export interface Sent extends PhaseMessage {
  readonly step: TracedStep;
}

/** The longest chain of causes that is followed. A false trace could close it into a circle. */
const causesMax = 96;

export const kindOf = ({ name, term, shape, heavy }: MessageSummary): string =>
  [name, term, shape, heavy].join();

/** Whether `message` may bring an entry of `term`, or of any term if that is not known. */
export const isProposal = (message: MessageSummary, term: number | undefined): boolean =>
  message.shape === 'request' &&
  message.heavy &&
  message.term !== null &&
  (term === undefined || message.term === term);

/** Links each step to the message that caused it. */
export class Causes {
  readonly sent: readonly Sent[];
  readonly #messages = new Map<TracedStep, Sent>();
  readonly #parents = new Map<TracedStep, TracedStep>();
  readonly #received: ReadonlySet<Sent>;
  /** For each step, the names of its messages that another replica has received. */
  readonly #confirmed = new Map<TracedStep, Set<string>>();

  /**
   * @param steps in the order in which each replica took them
   * @param timers the expiry of one of these counts as caused by the step that has set it
   */
  constructor(steps: readonly TracedStep[], timers: readonly string[] = []) {
    this.sent = steps.flatMap((step) =>
      messagesSentBy(step.from, step.event).map((one) => ({ ...one, from: step.from, step })),
    );
    const byId = new Map(
      this.sent.map((one) => {
        const { from, to, step, message } = one;
        return [[from, to, step.incarnation, step.event.number, kindOf(message)].join(), one];
      }),
    );
    const toSelf = new Map<string, TracedStep>();
    const setters = new Map<string, TracedStep>();
    for (const step of steps) {
      const { cause, effects } = step.event;
      if (cause.type === 'receive') {
        const kind = kindOf(cause.message);
        const sent = byId.get([cause.from, step.from, cause.sentIn, kind].join());
        const parent = cause.from === step.from ? toSelf.get(step.from + kind) : sent?.step;
        if (parent) this.#parents.set(step, parent);
        if (sent) this.#messages.set(step, sent);
      }
      const setter = cause.type === 'timeout' && setters.get(step.from + cause.timer);
      if (setter) this.#parents.set(step, setter);
      for (const effect of effects) {
        if (effect.type === 'setTimer' && timers.includes(effect.timer))
          setters.set(step.from + effect.timer, step);
        if (effect.type === 'send' && effect.to.includes(step.from))
          toSelf.set(step.from + kindOf(effect.message), step);
      }
    }
    this.#received = new Set(this.#messages.values());
    for (const { step, message } of this.#received) {
      this.#confirmed.set(step, (this.#confirmed.get(step) ?? new Set<string>()).add(message.name));
    }
  }

  /** The message of another replica that `step` received. */
  messageOf(step: TracedStep): Sent | undefined {
    return this.#messages.get(step);
  }

  isReceived(sent: Sent): boolean {
    return this.#received.has(sent);
  }

  /**
   * A proposal needs a receiver that confirms it. Otherwise a false trace could pass for the leader's, by adding a
   * proposal to the step that sent a real answer.
   */
  isCredible({ message, step }: Sent): boolean {
    return message.shape !== 'request' || this.#confirmed.get(step)?.has(message.name) === true;
  }

  /** `step`, the step that caused it, and so on. */
  chainOf(step: TracedStep): readonly TracedStep[] {
    const chain = [step];
    let parent = this.#parents.get(step);
    while (parent && chain.length < causesMax) {
      chain.push(parent);
      parent = this.#parents.get(parent);
    }
    return chain;
  }

  /** The messages between replicas that led from one of `origins` to `step`, newest first; `null` if none led to it. */
  pathTo(step: TracedStep, origins: ReadonlySet<TracedStep>): readonly Sent[] | null {
    const chain = this.chainOf(step);
    const end = chain.findIndex((one) => origins.has(one));
    return end < 0 ? null : chain.slice(0, end).flatMap((one) => this.messageOf(one) ?? []);
  }
}
