/**
 * Logs the notes of replicas. Most are about the replica itself, and name it. A note about the whole cluster is logged
 * as "Ana says: …" until enough seats confirm it (T4); in an honest room that happens at once or within a round trip.
 */
import type { EventSentence } from '#protocols/shared/contract/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isBacked, type Witness } from '#runtime/room/witnesses.ts';
import { isLeaderOf } from '../backed.ts';
import type { Cut, TracedStep } from './causal-order.ts';
import type { EventBook } from './event-book.ts';
import { EventSelection, sceneOf } from './event-selection.ts';
import type { Speakers } from './speakers.ts';

/** Lines that wait for confirmation. The oldest then keeps the name of its source. */
const claimsMax = 128;

interface Claim {
  readonly line: number;
  readonly from: ReplicaId;
  readonly told: EventSentence;
  /** By seat, its sentence on the same topic. */
  readonly texts: Map<ReplicaId, string>;
}

export class NoteLines {
  readonly #book: EventBook;
  readonly #speakers: Speakers;
  readonly #selection = new EventSelection();
  /** By topic, or else by sentence. */
  readonly #claims = new BoundedMap<string, Claim>(claimsMax);
  readonly #summaries = new Map<ReplicaId, ReplicaSummary>();

  constructor(book: EventBook, speakers: Speakers) {
    this.#book = book;
    this.#speakers = speakers;
  }

  addCut({ heard, steps }: Cut, { events }: AnyOutline): void {
    for (const step of steps) {
      const scene = sceneOf(step, this.#speakers.name);
      for (const effect of step.event.effects) {
        if (effect.type !== 'note') continue;
        const told = events.tell(effect.note, scene);
        if (told) this.#tell(told, step);
      }
    }
    for (const { news } of heard) {
      if (news.type === 'steps') this.#summaries.set(news.from, news.batch.summary);
    }
    if (heard.length + steps.length === 0) return;
    for (const [key, claim] of this.#claims) {
      const text = this.#confirmed(claim);
      if (text === undefined) continue;
      // The others confirm who leads, but not the rest of that sentence.
      const saidBy = claim.told.leads === null ? null : claim.from;
      this.#book.amend(claim.line, { text, saidBy });
      this.#claims.delete(key);
    }
  }

  forget(id: ReplicaId): void {
    this.#summaries.delete(id);
    for (const { texts } of this.#claims.values()) texts.delete(id);
  }

  #tell(told: EventSentence, { from, event: { at }, isLate }: TracedStep): void {
    const speakers = this.#speakers;
    const key = told.topic ?? told.text;
    this.#claims.get(key)?.texts.set(from, told.text);
    if (!this.#selection.select(told, from, at) || !speakers.mayTell(from)) return;
    const isClaim =
      (told.isOfCluster || told.leads !== null) && !isBacked([speakers.witness(from)]);
    const said = isClaim ? `${speakers.name(from)} says: ${told.text}` : told.text;
    const text = isLate ? `${said} (heard late)` : said;
    const words = { text, why: told.why, folding: told.folding, saidBy: from };
    const line = this.#book.add(words, told.tone, [from], at);
    if (!isClaim) return;
    this.#claims.set(key, { line, from, told, texts: new Map([[from, told.text]]) });
  }

  /** The sentence that enough seats support, if there is one. */
  #confirmed({ from, told, texts }: Claim): string | undefined {
    const { witness } = this.#speakers;
    if (told.leads !== null) {
      if (this.#summaries.get(from)?.term !== told.leads) return undefined;
      const seats = [...this.#summaries].map(([id, summary]) => ({ id, summary, ...witness(id) }));
      const leader = seats.find(({ id }) => id === from);
      return leader && isLeaderOf(seats, leader) ? told.text : undefined;
    }
    const supportersOf = (text: string): readonly Witness[] =>
      [...texts].flatMap(([id, its]) => (its === text ? witness(id) : []));
    return [...new Set(texts.values())].find((text) => isBacked(supportersOf(text)));
  }
}
