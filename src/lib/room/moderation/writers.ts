/**
 * Who wrote each key and value, as far as replicas have told this tab. A text may have several writers, so a guest who
 * copies a value cannot get it hidden. Each claim names its witnesses, so the claims of a removed seat count no more.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/contract/client.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import { tabNotes } from '../../tab/storage/site-data.ts';

/** Pairs of a text and a writer. New ones cost a guest nothing; those that nobody has mentioned for longest go first. */
export const claimsMax = 20_000;
/** Witnesses kept of one claim: the last ones. */
const witnessesMax = 3;
/** Keys and values that survive a reload: twice the entries that a screen shows of the store. */
const keptMax = 400;
/** A text is known by its start, because watchers get no more of a long value. */
export const textCharactersMax = 256;

export const startOf = (text: string): string => text.slice(0, textCharactersMax).toWellFormed();

/** `words`: any other text of a replica, such as the name of a message. */
export type TextKind = 'key' | 'value' | 'words';

export interface Claim {
  /** `null`: the witness does not say who it was. */
  readonly writer: MemberId | null;
  /** The member who told this tab. */
  readonly witness: MemberId;
}

export interface Written {
  readonly text: string;
  readonly kind: TextKind;
  /** The witnesses, by writer. */
  readonly claims: Map<MemberId | null, MemberId[]>;
  /** Grows with each new claim. */
  number: number;
}

const noteSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(
    v.strictTuple([v.string(), v.picklist(['key', 'value']), replicaIdSchema, replicaIdSchema]),
  ),
);

export class Writers {
  /** In the order of their last mention. */
  readonly #texts = new Map<string, Written>();
  #claims = 0;
  #number = 0;

  note(whole: string, kind: TextKind, { writer, witness }: Claim): void {
    const text = startOf(whole);
    const written: Written = this.#texts.get(text) ?? { text, kind, claims: new Map(), number: 0 };
    this.#texts.delete(text);
    this.#texts.set(text, written);
    const witnesses = written.claims.get(writer);
    if (witnesses?.includes(witness)) return;
    written.claims.set(writer, [...(witnesses ?? []), witness].slice(-witnessesMax));
    if (witnesses) return;
    written.number = ++this.#number;
    this.#claims++;
    for (const oldest of this.#texts.values()) {
      if (this.#claims <= claimsMax) break;
      this.#texts.delete(oldest.text);
      this.#claims -= oldest.claims.size;
    }
  }

  /** The writers of `text` who are not `removed`, by witnesses who are not removed either. The earliest comes first. */
  of(text: string, removed: ReadonlySet<MemberId>): readonly MemberId[] {
    const claims = this.#texts.get(startOf(text))?.claims ?? [];
    return [...claims].flatMap(([writer, witnesses]) => {
      const isBelieved = witnesses.some((witness) => !removed.has(witness));
      return writer !== null && isBelieved && !removed.has(writer) ? writer : [];
    });
  }

  /** All texts, the newest first. */
  newest(): readonly Written[] {
    return [...this.#texts.values()].sort((a, b) => b.number - a.number);
  }

  /** Keeps the writers of the texts that were mentioned last. The state of a new epoch does not name them. */
  save(note: string): void {
    const claims = [...this.#texts.values()].flatMap(({ text, kind, claims }) =>
      [...claims].flatMap(([writer, witnesses]) =>
        writer && kind !== 'words' ? [[text, kind, writer, witnesses.at(-1)]] : [],
      ),
    );
    tabNotes.set(note, JSON.stringify(claims.slice(-keptMax)));
  }

  load(note: string): void {
    const kept = v.safeParse(noteSchema, tabNotes.get(note));
    if (!kept.success) return;
    for (const [text, kind, writer, witness] of kept.output)
      this.note(text, kind, { writer, witness });
  }
}
