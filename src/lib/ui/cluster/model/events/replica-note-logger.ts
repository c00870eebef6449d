/**
 * Writes the replicas' protocol notes to the event log. A note about the whole cluster is untrusted, so it appears as
 * "Ana says: …" until enough seats confirm it (T4). In an honest room that takes a round trip at most.
 */
import type { EventSentence } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isCorroborated, type ClaimSource } from '#runtime/membership/corroboration.ts';
import { isConfirmedLeader } from '../confirmed-state.ts';
import type { ConsistentCut, TracedStep } from '#runtime/cluster/causal-order.ts';
import type { EventLog } from './event-log.ts';
import { EventSampler, eventCircumstancesOf } from './event-sampler.ts';
import type { EventSources } from './event-sources.ts';

/** The most lines that may await confirmation. An evicted line keeps its prefix "Ana says:" for good. */
const claimsMax = 128;

interface Claim {
  readonly line: number;
  readonly from: ReplicaId;
  readonly sentence: EventSentence;
  /** The sentence that each seat has reported on the same topic. */
  readonly texts: Map<ReplicaId, string>;
}

export class ReplicaNoteLogger {
  readonly #eventLog: EventLog;
  readonly #sources: EventSources;
  readonly #selection = new EventSampler();
  /** The unconfirmed claims, keyed by their topic, or by their text if they have no topic. */
  readonly #claims = new BoundedMap<string, Claim>(claimsMax);
  readonly #summaries = new Map<ReplicaId, ReplicaSummary>();

  constructor(eventLog: EventLog, sources: EventSources) {
    this.#eventLog = eventLog;
    this.#sources = sources;
  }

  addCut({ updates, steps }: ConsistentCut, { events }: AnyOutline): void {
    for (const step of steps) {
      const circumstances = eventCircumstancesOf(step, this.#sources.name);
      for (const effect of step.event.effects) {
        if (effect.type !== 'note') continue;
        const sentence = events.describe(effect.note, circumstances);
        if (sentence) this.#tell(sentence, step);
      }
    }
    for (const { update } of updates) {
      if (update.type === 'steps' && update.batch.summary)
        this.#summaries.set(update.from, update.batch.summary);
    }
    if (updates.length + steps.length === 0) return;
    for (const [key, claim] of this.#claims) {
      const text = this.#confirmed(claim);
      if (text === undefined) continue;
      // A line about leadership stays attributed to its reporter: the others confirm only who leads, not the details.
      const reportedBy = claim.sentence.ledTerm === null ? null : claim.from;
      this.#eventLog.amend(claim.line, { text, reportedBy });
      this.#claims.delete(key);
    }
  }

  forget(id: ReplicaId): void {
    this.#summaries.delete(id);
    for (const { texts } of this.#claims.values()) texts.delete(id);
  }

  #tell(sentence: EventSentence, { from, event: { at }, isLate }: TracedStep): void {
    const sources = this.#sources;
    const key = sentence.dedupeKey ?? sentence.text;
    this.#claims.get(key)?.texts.set(from, sentence.text);
    if (!this.#selection.select(sentence, from, at) || !sources.mayLog(from)) return;
    const isClaim =
      (sentence.isClusterWide || sentence.ledTerm !== null) &&
      !isCorroborated([sources.claimSource(from)]);
    const attributed = isClaim ? `${sources.name(from)} says: ${sentence.text}` : sentence.text;
    const text = isLate ? `${attributed} (heard late)` : attributed;
    const content = {
      text,
      rationale: sentence.rationale,
      grouping: sentence.grouping,
      reportedBy: from,
    };
    const line = this.#eventLog.add(content, sentence.tone, [from], at);
    if (!isClaim) return;
    this.#claims.set(key, { line, from, sentence, texts: new Map([[from, sentence.text]]) });
  }

  /** The sentence that enough seats support, if there is one. */
  #confirmed({ from, sentence, texts }: Claim): string | undefined {
    const { claimSource } = this.#sources;
    if (sentence.ledTerm !== null) {
      if (this.#summaries.get(from)?.term !== sentence.ledTerm) return undefined;
      const seats = [...this.#summaries].map(([id, summary]) => ({
        id,
        summary,
        ...claimSource(id),
      }));
      const leader = seats.find(({ id }) => id === from);
      return leader && isConfirmedLeader(seats, leader) ? sentence.text : undefined;
    }
    const supportersOf = (text: string): readonly ClaimSource[] =>
      [...texts].flatMap(([id, its]) => (its === text ? claimSource(id) : []));
    return [...new Set(texts.values())].find((text) => isCorroborated(supportersOf(text)));
  }
}
