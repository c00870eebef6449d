/**
 * Who wrote each key and value, as far as replicas have reported to this tab. A text may have several writers, so a
 * guest who copies a value cannot get it hidden. Each claim names its reporters, so the claims of a removed seat count
 * no more.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { latestWritesMax } from '#runtime/hall/content.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

/**
 * Pairs of a text and a writer that a tab remembers. The reporters share them equally, so one seat's flood cannot push
 * out what the others said.
 */
export const claimsMax = 20_000;
/** The share of one reporter is at least this: its store and its log. */
const shareMin = 600;
/** Keys and values that survive a reload: twice the entries that a screen shows of the store. */
const keptMax = 400;
/** A text is known by its start, because watchers get no more of a long value. */
export const textCharactersMax = 256;

export const startOf = (text: string): string => text.slice(0, textCharactersMax).toWellFormed();

/** `words`: any other text of a replica, such as the name of a message. */
export type TextKind = 'key' | 'value' | 'words';

export interface WriterClaim {
  /** `null`: the reporter does not say who it was. */
  readonly writer: MemberId | null;
  /** The member who reported it to this tab. */
  readonly witness: MemberId;
}

/** A text that a facilitator's tab wrote for `writer`, a guest of the hall. */
export interface PassedOn {
  readonly text: string;
  readonly kind: 'key' | 'value';
  readonly writer: MemberId;
}

/** What one reporter said of one text. */
interface Testimony {
  readonly kind: TextKind;
  readonly writers: Set<MemberId | null>;
  /** Grows with each new claim. */
  number: number;
}

interface Witness {
  /** In the order of their last mention. */
  readonly texts: Map<string, Testimony>;
  claims: number;
}

/** What all reporters said of one text. */
export interface Written {
  readonly text: string;
  readonly kind: TextKind;
  /** The reporters, by writer. */
  readonly claims: Map<MemberId | null, MemberId[]>;
}

const noteSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(
    v.strictTuple([v.string(), v.picklist(['key', 'value']), replicaIdSchema, replicaIdSchema]),
  ),
);

export class Writers {
  readonly #witnesses = new Map<MemberId, Witness>();
  /** By text: the member who wrote it for a guest of the hall. */
  readonly #passedOn = new BoundedMap<string, MemberId>(claimsMax);
  #latest: readonly PassedOn[] = [];
  #number = 0;

  /** The last texts that this tab wrote for guests and never for itself, the oldest first. */
  get latestPassedOn(): readonly PassedOn[] {
    return this.#latest;
  }

  /**
   * The reporter writes `whole` for a guest of the hall. Replicas will name the reporter as its writer; such claims do
   * not count, unless the reporter had written this text before.
   */
  passOn(
    whole: string,
    kind: PassedOn['kind'],
    claim: WriterClaim & { readonly writer: MemberId },
  ): void {
    const text = startOf(whole);
    if (text === '') return;
    if (!this.of(text, new Set()).includes(claim.witness)) {
      this.#passedOn.set(text, claim.witness);
      this.#latest = [...this.#latest, { text, kind, writer: claim.writer }].slice(
        -latestWritesMax,
      );
    }
    this.note(text, kind, claim);
  }

  /**
   * The facilitator `host` has sent this tab one of its {@link latestPassedOn}. Replicas may have named `host` already.
   */
  hearPassedOn({ text, kind, writer }: PassedOn, host: MemberId): void {
    this.#passedOn.set(text, host);
    for (const witness of this.#witnesses.values()) {
      if (witness.texts.get(text)?.writers.delete(host)) witness.claims--;
    }
    this.note(text, kind, { writer, witness: host });
  }

  /** The texts that `host` wrote for one of `guests`, and that only `removed` people wrote. The oldest first. */
  passedOnOnlyFor(
    host: MemberId,
    guests: readonly MemberId[],
    removed: ReadonlySet<MemberId>,
  ): readonly string[] {
    if (guests.length === 0) return [];
    return [...this.#passedOn.keys()].filter(
      (text) =>
        this.#passedOn.get(text) === host &&
        this.of(text, removed).length === 0 &&
        this.of(text, new Set()).some((writer) => guests.includes(writer)),
    );
  }

  note(whole: string, kind: TextKind, { writer: named, witness: id }: WriterClaim): void {
    const text = startOf(whole);
    const writer = named === this.#passedOn.get(text) ? null : named;
    const witness: Witness = this.#witnesses.get(id) ?? { texts: new Map(), claims: 0 };
    this.#witnesses.set(id, witness);
    const { texts } = witness;
    const testimony: Testimony = texts.get(text) ?? { kind, writers: new Set(), number: 0 };
    texts.delete(text);
    texts.set(text, testimony);
    if (testimony.writers.has(writer)) return;
    testimony.writers.add(writer);
    testimony.number = ++this.#number;
    witness.claims++;
    const share = Math.max(shareMin, claimsMax / this.#witnesses.size);
    for (const [oldest, { writers }] of texts) {
      if (witness.claims <= share) break;
      texts.delete(oldest);
      witness.claims -= writers.size;
    }
  }

  /** The writers of `text` who are not `removed`, by reporters who are not removed either. */
  of(whole: string, removed: ReadonlySet<MemberId>): readonly MemberId[] {
    const text = startOf(whole);
    const found = new Set<MemberId>();
    for (const [id, { texts }] of this.#witnesses) {
      if (removed.has(id)) continue;
      for (const writer of texts.get(text)?.writers ?? []) {
        if (writer !== null && !removed.has(writer)) found.add(writer);
      }
    }
    return [...found];
  }

  /** All texts, the newest first. */
  newest(): readonly Written[] {
    const said = [...this.#witnesses].flatMap(([witness, { texts }]) =>
      [...texts].map(([text, testimony]) => ({ witness, text, ...testimony })),
    );
    const all = new Map<string, Written>();
    for (const { witness, text, kind, writers } of said.sort((a, b) => b.number - a.number)) {
      const written: Written = all.get(text) ?? { text, kind, claims: new Map() };
      all.set(text, written);
      const { claims } = written;
      for (const writer of writers) claims.set(writer, [...(claims.get(writer) ?? []), witness]);
    }
    return [...all.values()];
  }

  /** Saves what one member last reported of keys and values. The state of a new epoch does not name its writers. */
  save(notes: KeyValueStorage, note: string, witness: MemberId): void {
    const claims = [...(this.#witnesses.get(witness)?.texts ?? [])].flatMap(
      ([text, { kind, writers }]) =>
        kind === 'words'
          ? []
          : [...writers].flatMap((writer) => (writer ? [[text, kind, writer, witness]] : [])),
    );
    if (claims.length > 0) notes.set(note, JSON.stringify(claims.slice(-keptMax)));
  }

  load(notes: KeyValueStorage, note: string): void {
    const kept = v.safeParse(noteSchema, notes.get(note));
    if (!kept.success) return;
    for (const [text, kind, writer, witness] of kept.output)
      this.note(text, kind, { writer, witness });
  }
}
