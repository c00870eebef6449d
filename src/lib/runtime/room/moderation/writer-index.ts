/**
 * Who wrote each key and value, as far as replicas have reported to this tab. A text may have several writers, so a
 * guest who copies a value cannot get it hidden. Each claim names its reporters, so the claims of a removed seat count
 * no more. The words that a room writes by itself are ours, and are not listed.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { latestWritesMax } from '#runtime/hall/content.ts';
import type { EntryWriters, ValueExtension } from '#runtime/tab/worker-messages.ts';

/** How many (text, writer) pairs a tab remembers. Each reporter has an equal quota, so a flood evicts only its own. */
export const writerClaimsMax = 20_000;
/** The minimum quota of claims per reporter: enough for the texts in its store and its log. */
const shareMin = 600;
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
  /** The member whose command quotes the text, as a `get` does with its key. That makes nobody its writer. */
  readonly quotedBy?: MemberId | null;
  readonly extension?: ValueExtension;
}

interface ReportedStore {
  readonly entries: readonly (readonly [key: string, value: string])[];
  readonly writers: readonly EntryWriters[];
}

/** Whose claims count. */
export interface WriterTest {
  /** What is already decided of a text; `undefined` if the claims decide. */
  readonly verdictOf: (text: string) => boolean | undefined;
  readonly isAdmitted: (id: MemberId) => boolean;
  readonly removed: ReadonlySet<MemberId>;
  /** The members who put keys and values for others. */
  readonly proxies: readonly MemberId[];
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
  quotedBy?: MemberId;
  extension?: ValueExtension;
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
  /** By reporter, how the text has grown from an earlier value. */
  readonly extensions: Map<MemberId, ValueExtension>;
  /** By reporter, the last member who quoted the text. */
  readonly quotes: Map<MemberId, MemberId>;
}

export class WriterIndex {
  readonly #reporters = new Map<MemberId, ReporterClaims>();
  /** Maps each text to the member who wrote it on behalf of a guest of the hall. */
  readonly #proxied = new BoundedMap<string, MemberId>(writerClaimsMax);
  readonly #ownQuotes = new BoundedMap<string, true>(shareMin);
  #latest: readonly ProxiedWrite[] = [];
  #number = 0;

  /** Grows with each new claim. */
  get version(): number {
    return this.#number;
  }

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

  noteStore({ entries, writers }: ReportedStore, reporter: MemberId): void {
    // Entries arrive newest first. Reverse them, so that their writers are recorded oldest first.
    for (const [i, [key, value]] of [...entries.entries()].reverse()) {
      const { key: ofKey = [], value: writer = null, extension } = writers[i] ?? {};
      for (const one of ofKey.length > 0 ? ofKey : [null])
        this.note(key, 'key', { writer: one, reporter });
      if (!extension || extension.from >= truncateText(value).length) {
        this.note(value, 'value', { writer, reporter });
        continue;
      }
      const isAppended = extension.by.length > 0;
      if (isAppended) this.note(value.slice(0, extension.from), 'value', { writer, reporter });
      this.note(value, 'value', { writer: isAppended ? null : writer, reporter, extension });
    }
  }

  note(whole: string, kind: ModeratedTextKind, claim: WriterClaim): void {
    if (whole === '' || isSampleText(whole)) return;
    const { writer: named, reporter: id, quotedBy, extension } = claim;
    const text = truncateText(whole);
    const writer = named === this.#proxied.get(text) ? null : named;
    const reporter: ReporterClaims = this.#reporters.get(id) ?? { texts: new Map(), claims: 0 };
    this.#reporters.set(id, reporter);
    const { texts } = reporter;
    const textClaims: TextClaims = texts.get(text) ?? { kind, writers: new Set(), number: 0 };
    texts.delete(text);
    texts.set(text, textClaims);
    if (quotedBy) textClaims.quotedBy = quotedBy;
    if (extension && !textClaims.extension) textClaims.number = ++this.#number;
    if (extension) textClaims.extension = extension;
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

  /** Whether admitted people have written all of `whole`. A value that has grown needs that of each of its writers. */
  isAdmitted(whole: string, test: WriterTest): boolean {
    const { verdictOf, isAdmitted, removed, proxies } = test;
    const verdicts = new Map<number, boolean>();
    const judge = (length: number): boolean => {
      const text = truncateText(whole.slice(0, length));
      if (text === '' || isSampleText(text)) return true;
      const known = verdicts.get(length) ?? verdictOf(text);
      if (known !== undefined) return known;
      const extensions = this.#extensionsOf(text, removed).filter(({ from }) => from < length);
      const verdict =
        extensions.some(({ from, by }) => by.length > 0 && by.every(isAdmitted) && judge(from)) ||
        (this.of(text, removed, proxies).some(isAdmitted) &&
          extensions.every(({ from, by }) => by.length > 0 || judge(from)));
      verdicts.set(length, verdict);
      return verdict;
    };
    return judge(Math.min(whole.length, indexedTextCharactersMax));
  }

  /** Records a text that this tab's own user quotes in a command, unless the user may have copied it from the screen. */
  noteOwnQuote(text: string): void {
    const isKnown = [...this.#reporters.values()].some(({ texts }) =>
      texts.has(truncateText(text)),
    );
    if (!isKnown) this.#ownQuotes.set(text, true);
  }

  /** Whether only this tab's own user is known to have typed `text`, such as the key of a `get` that found nothing. */
  isOwnQuote(text: string): boolean {
    const none = new Set<MemberId>();
    return (
      this.#ownQuotes.has(text) &&
      this.of(text, none).length + this.#extensionsOf(text, none).length === 0
    );
  }

  /** All texts, the newest first. */
  newest(): readonly TextAuthorship[] {
    const reports = [...this.#reporters].flatMap(([reporter, { texts }]) =>
      [...texts].map(([text, textClaims]) => ({ reporter, text, ...textClaims })),
    );
    const all = new Map<string, TextAuthorship>();
    for (const report of reports.sort((a, b) => b.number - a.number)) {
      const { reporter, text, kind, writers, extension, quotedBy } = report;
      const written = all.get(text) ?? {
        text,
        kind,
        claims: new Map(),
        extensions: new Map(),
        quotes: new Map(),
      };
      all.set(text, written);
      const { claims, extensions, quotes }: TextAuthorship = written;
      for (const writer of writers) claims.set(writer, [...(claims.get(writer) ?? []), reporter]);
      if (extension) extensions.set(reporter, extension);
      if (quotedBy) quotes.set(reporter, quotedBy);
    }
    return [...all.values()];
  }

  #extensionsOf(text: string, removed: ReadonlySet<MemberId>): readonly ValueExtension[] {
    return [...this.#reporters].flatMap(([id, { texts }]) =>
      removed.has(id) ? [] : (texts.get(text)?.extension ?? []),
    );
  }
}
