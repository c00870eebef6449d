/** Messages in flight, for the picture, from the traces of their senders. */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { StepBatch } from '#runtime/cluster/cluster-events.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';

/** A message in flight, drawn as a dot from seat to seat. */
export interface InFlightMessage {
  readonly id: number;
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: MessageSummary;
  readonly startedAt: number;
  /** The duration of the dot's animation: the message's latency under lecture timing, or else a visible minimum. */
  readonly durationMs: number;
  /** Whether this screen knows that a cut link or injected loss drops the message. Its dot then stops half way. */
  readonly lost?: boolean;
}

/** The maximum number of dots drawn at once. More would be confusing, and slow on a phone. */
export const inFlightMessagesMax = 40;
/** Without simulated latency, heartbeats and their answers are drawn only for this many ms in each `lightPeriodMs`. */
const lightShownMs = 1_000;
const lightPeriodMs = 8_000;
export const areHeartbeatsShown = (now: number): boolean => now % lightPeriodMs < lightShownMs;
/** The maximum number of dots for one trace batch. A busy replica shows only some of its messages. */
const flightsPerBatchMax = 12;
/** Each dot is visible for at least this long, in ms, however fast the message was. */
export const flightVisibleMsMin = 320;

export class InFlightMessages {
  #flights: InFlightMessage[] = [];
  #nextId = 1;

  /** Messages still in flight at `now`. */
  at(now: number): readonly InFlightMessage[] {
    this.#flights = this.#flights.filter(
      ({ startedAt, durationMs }) => now < startedAt + durationMs + 50,
    );
    return [...this.#flights];
  }

  forget(sender: ReplicaId): void {
    this.#flights = this.#flights.filter(({ from }) => from !== sender);
  }

  /** Whether `sender` may add a dot. At the limit, evicts a dot of another replica that holds over half of them. */
  #makeRoom(sender: ReplicaId): boolean {
    if (this.#flights.length < inFlightMessagesMax) return true;
    const senders = this.#flights.map(({ from }) => from).sort();
    const middle = senders[inFlightMessagesMax / 2];
    const isGreedy = senders.filter((from) => from === middle).length > inFlightMessagesMax / 2;
    if (!isGreedy || middle === sender) return false;
    this.#flights = this.#flights.toSpliced(
      this.#flights.findLastIndex(({ from }) => from === middle),
      1,
    );
    return true;
  }

  /** Whether a dot with the same sender, receiver and message name already starts at `now`, so the two would overlap. */
  #covers({ from, to, message }: Pick<InFlightMessage, 'from' | 'to' | 'message'>, now: number) {
    return this.#flights.some((one) => {
      const isTwin = one.startedAt === now && one.from === from && one.to === to;
      return isTwin && one.message.name === message.name;
    });
  }

  addSteps(
    from: ReplicaId,
    batch: StepBatch,
    options: {
      readonly now: number;
      readonly flightMs: number;
      readonly lost: (to: MemberId) => boolean;
    },
  ): void {
    const { now, flightMs, lost } = options;
    let room = flightsPerBatchMax;
    const durationMs = Math.max(flightMs, flightVisibleMsMin);
    const showLight = flightMs > 0 || areHeartbeatsShown(now) || !!batch.lost?.length;
    for (const { number, at, effects } of batch.events) {
      for (const effect of effects) {
        if (effect.type !== 'send' || !(showLight || effect.message.heavy)) continue;
        for (const to of effect.to) {
          if (to === from) continue;
          if (flightMs === 0 && this.#covers({ from, to, message: effect.message }, now)) continue;
          if (room-- <= 0 || !this.#makeRoom(from)) return;
          this.#flights.push({
            id: this.#nextId++,
            from,
            to,
            message: effect.message,
            // Without simulated latency, the message has already arrived, so its dot starts now instead of at the send
            // time.
            startedAt: flightMs > 0 ? at : now,
            durationMs,
            lost: lost(to) || !!batch.lost?.some(([step, id]) => step === number && id === to),
          });
        }
      }
    }
  }
}
