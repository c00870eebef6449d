/**
 * Who wrote each key and value, as far as replicas have reported to this tab. A text may have several writers, so a
 * guest who copies a value cannot get it hidden. Each claim names its reporters, so the claims of a removed seat count
 * no more. The words that a room writes by itself are ours, and are not listed.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { latestWritesMax } from '#runtime/hall/content.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

/** How many (text, writer) pairs a tab remembers. Each reporter has an equal quota, so a flood evicts only its own. */
export const writerClaimsMax = 20_000;
/** The minimum quota of claims per reporter: enough for the texts in its store and its log. */
const shareMin = 600;
/** Keys and values that survive a reload: twice the entries that a screen shows of the store. */
const storedMax = 400;
/** Texts are indexed by a prefix of this length, because watchers receive no more of a long value. */
export const indexedTextCharactersMax = 256;

export const truncateText = (text: string): string =>
  text.slice(0, indexedTextCharactersMax).toWellFormed();

/** The kind of a moderated text. `words` is any text of a replica besides keys and values, such as a message name. */
export type ModeratedTextKind = 'key' | 'value' | 'words';

export interface WriterClaim {
  /** The member who wrote the text; `null` if the reporter does not say. */
  readonly writer: MemberId | null;
  /** The member who reported this claim to this tab. */
  readonly reporter: MemberId;
}

/** A text that a facilitator's tab wrote for `writer`, a guest of the hall. */
export interface ProxiedWrite {
  readonly text: string;
  readonly kind: 'key' | 'value';
  readonly writer: MemberId;
}

/** What one reporter said of one text. */
interface TextClaims {
  readonly kind: ModeratedTextKind;
  readonly writers: Set<MemberId | null>;
  /** The sequence number of the newest claim about this text. */
  number: number;
}

interface ReporterClaims {
  /** The reporter's claims by text, the least recently mentioned first. */
  readonly texts: Map<string, TextClaims>;
  claims: number;
}

/** What all reporters said of one text. */
export interface TextAuthorship {
  readonly text: string;
  readonly kind: ModeratedTextKind;
  /** For each claimed writer of the text, the members who reported that claim. */
  readonly claims: Map<MemberId | null, MemberId[]>;
}

const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(
    v.strictTuple([v.string(), v.picklist(['key', 'value']), replicaIdSchema, replicaIdSchema]),
  ),
);

export class WriterIndex {
  readonly #reporters = new Map<MemberId, ReporterClaims>();
  /** Maps each text to the member who wrote it on behalf of a guest of the hall. */
  readonly #proxied = new BoundedMap<string, MemberId>(writerClaimsMax);
  #latest: readonly ProxiedWrite[] = [];
  #number = 0;

  /** The last texts that this tab wrote for guests and never for itself, the oldest first. */
  get latestProxied(): readonly ProxiedWrite[] {
    return this.#latest;
  }

  /**
   * The reporter writes `whole` for a guest of the hall. Replicas will name the reporter as its writer; such claims do
   * not count, unless the reporter had written this text before.
   */
  recordProxied(
    whole: string,
    kind: ProxiedWrite['kind'],
    claim: WriterClaim & { readonly writer: MemberId },
  ): void {
    const text = truncateText(whole);
    if (text === '') return;
    if (!this.of(text, new Set()).includes(claim.reporter)) {
      this.#proxied.set(text, claim.reporter);
      this.#latest = [...this.#latest, { text, kind, writer: claim.writer }].slice(
        -latestWritesMax,
      );
    }
    this.note(text, kind, claim);
  }

  /**
   * Records a text that the facilitator `host` wrote for a guest (see {@link latestProxied}), and drops earlier claims
   * that `host` itself is the writer.
   */
  onProxiedWrite({ text, kind, writer }: ProxiedWrite, host: MemberId): void {
    this.#proxied.set(text, host);
    for (const reporter of this.#reporters.values()) {
      if (reporter.texts.get(text)?.writers.delete(host)) reporter.claims--;
    }
    this.note(text, kind, { writer, reporter: host });
  }

  note(whole: string, kind: ModeratedTextKind, { writer: named, reporter: id }: WriterClaim): void {
    if (isSampleText(whole)) return;
    const text = truncateText(whole);
    const writer = named === this.#proxied.get(text) ? null : named;
    const reporter: ReporterClaims = this.#reporters.get(id) ?? { texts: new Map(), claims: 0 };
    this.#reporters.set(id, reporter);
    const { texts } = reporter;
    const textClaims: TextClaims = texts.get(text) ?? { kind, writers: new Set(), number: 0 };
    texts.delete(text);
    texts.set(text, textClaims);
    if (textClaims.writers.has(writer)) return;
    textClaims.writers.add(writer);
    textClaims.number = ++this.#number;
    reporter.claims++;
    const share = Math.max(shareMin, writerClaimsMax / this.#reporters.size);
    for (const [oldest, { writers }] of texts) {
      if (reporter.claims <= share) break;
      texts.delete(oldest);
      reporter.claims -= writers.size;
    }
  }

  /**
   * The writers of a text, ignoring all writers and reporters in `removed`.
   * @param proxies members who write keys and values for others; they count as writers only for the kind `words`
   */
  of(
    whole: string,
    removed: ReadonlySet<MemberId>,
    proxies: readonly MemberId[] = [],
  ): readonly MemberId[] {
    const text = truncateText(whole);
    const found = new Set<MemberId>();
    for (const [id, { texts }] of this.#reporters) {
      const claims = texts.get(text);
      if (!claims || removed.has(id)) continue;
      for (const writer of claims.writers) {
        if (writer === null || removed.has(writer)) continue;
        if (claims.kind === 'words' || !proxies.includes(writer)) found.add(writer);
      }
    }
    return [...found];
  }

  /** All texts, the newest first. */
  newest(): readonly TextAuthorship[] {
    const reports = [...this.#reporters].flatMap(([reporter, { texts }]) =>
      [...texts].map(([text, textClaims]) => ({ reporter, text, ...textClaims })),
    );
    const all = new Map<string, TextAuthorship>();
    for (const { reporter, text, kind, writers } of reports.sort((a, b) => b.number - a.number)) {
      const written: TextAuthorship = all.get(text) ?? { text, kind, claims: new Map() };
      all.set(text, written);
      const { claims } = written;
      for (const writer of writers) claims.set(writer, [...(claims.get(writer) ?? []), reporter]);
    }
    return [...all.values()];
  }

  /** Saves what one member last reported of keys and values. The state of a new epoch does not name its writers. */
  save(storage: KeyValueStorage, storageKey: string, reporter: MemberId): void {
    const claims = [...(this.#reporters.get(reporter)?.texts ?? [])].flatMap(
      ([text, { kind, writers }]) =>
        kind === 'words'
          ? []
          : [...writers].flatMap((writer) => (writer ? [[text, kind, writer, reporter]] : [])),
    );
    if (claims.length > 0) storage.set(storageKey, JSON.stringify(claims.slice(-storedMax)));
  }

  load(storage: KeyValueStorage, storageKey: string): void {
    const stored = v.safeParse(storedSchema, storage.get(storageKey));
    if (!stored.success) return;
    for (const [text, kind, writer, reporter] of stored.output)
      this.note(text, kind, { writer, reporter });
  }
}
