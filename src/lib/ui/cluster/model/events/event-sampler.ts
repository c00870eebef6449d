/** Samples events for the event log: it deduplicates them across replicas, and logs only a few decisions under load. */
import type { EventContext, EventSentence } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';

/** The rate limit of the event log: at most this many decisions per `periodMs`, because nobody can read more. */
const decisionsMax = 4;
const periodMs = 3_000;
/** The maximum number of topics and decisions to remember. */
const knownMax = 512;

/** The context needed to turn the notes of a step into sentences. */
export function eventCircumstancesOf(
  { from, event: { cause } }: TracedStep,
  nameOf: EventContext['nameOf'],
): EventContext {
  return { who: from, nameOf, waited: cause.type === 'timeout' ? seconds(cause.silentTicks) : '' };
}

interface Decision {
  readonly from: ReplicaId;
  readonly at: number;
}

export class EventSampler {
  /** Maps each recently seen topic or decision to whether it was selected for the event log. */
  readonly #known = new BoundedMap<string, boolean>(knownMax);
  /** The recently logged decisions, each with the replica that first reported it and the time of that report. */
  #recent: readonly Decision[] = [];

  /** Whether to log an event of the replica `from` that happened at `at`, in ms. */
  select({ dedupeKey, decisionKey }: EventSentence, from: ReplicaId, at: number): boolean {
    if (decisionKey !== null && !this.#isChosen(decisionKey, { from, at })) return false;
    if (dedupeKey === null) return true;
    const isFirst = !this.#known.has(dedupeKey);
    this.#known.set(dedupeKey, true);
    return isFirst;
  }

  #isChosen(key: string, decision: Decision): boolean {
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    this.#recent = this.#recent.filter(({ at }) => decision.at - at < periodMs);
    // A replica that invents decisions must not use up the quota of the others.
    const [first] = this.#recent;
    const rest = this.#recent.filter(({ from }) => from !== first?.from);
    const isOfOne =
      first?.from !== decision.from && this.#recent.length - rest.length >= decisionsMax;
    const isChosen = (isOfOne ? rest : this.#recent).length < decisionsMax;
    if (isChosen) this.#recent = [...this.#recent, decision];
    this.#known.set(key, isChosen);
    return isChosen;
  }
}
