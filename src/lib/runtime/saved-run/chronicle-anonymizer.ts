/**
 * Makes the events of an anonymous file (T9). Numbers and the words of the schemas stay, and ids and digests are
 * scrambled. Keys and values are numbered, so that equal ones stay equal. Every other text becomes `?`. Proofs lose
 * their signatures, which would name their signers.
 */
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import { eventSchemaOf } from '#runtime/chronicle/chronicle-format.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import { leftOut, type Anonymizer } from './anonymizer.ts';
import { schemaLiteralsOf } from '#runtime/room/moderation/schema-walk.ts';
import type { ScreenFilter } from './hidden-texts.ts';
import { freeTextTag, replaceUntrustedTextTags } from '#runtime/room/moderation/text-tags.ts';

const digits = /^[0-9a-f/]*$/;
const memberId = /^[0-9a-f]{32}$/;
/** Summaries and sentences name a digest by its first 8, 12 or 16 digits. */
const digest = /^(?:[0-9a-f]{8}|[0-9a-f]{12}|[0-9a-f]{16}|[0-9a-f]{64})$/;
const prefixLengths = [4, 8, 12, 16];
/** The fields that hold keys and values of the store. */
const storeFields = new Set(['key', 'value', 'expected', 'entries']);
const signatureFields = new Set(['signature', 'share']);

export class ChronicleAnonymizer {
  readonly #anonymizer: Anonymizer;
  /** By their tags, the words that several replicas use for their messages. One replica alone could write anything. */
  readonly #commonWords: ReadonlyMap<string, string>;
  /** By their tags, the keys and values that stay. None of them is hidden. */
  readonly #keptTexts: ReadonlyMap<string, string>;
  /** The number of each key and value, by its tag. */
  readonly #wordNumbers = new Map<string, number>();
  #literals: ReadonlySet<unknown> = schemaLiteralsOf([eventSchemaOf(null)]);

  constructor(anonymizer: Anonymizer, moderation: Moderation, filter: ScreenFilter) {
    const words = moderation.writers
      .newest()
      .filter(({ kind, claims }) => kind === 'words' && claims.size > 1);
    const kept = [...anonymizer.keptTexts].filter((text) => filter(freeTextTag(text)) === text);
    this.#anonymizer = anonymizer;
    this.#keptTexts = new Map(kept.map((text) => [freeTextTag(text), text]));
    this.#commonWords = new Map(words.map(({ text }) => [freeTextTag(text), text]));
  }

  /** The anonymous form of a tagged event. */
  async event(event: ClusterEvent): Promise<unknown> {
    const anonymizer = this.#anonymizer;
    switch (event.type) {
      case 'epoch': {
        const { genesis, self } = event;
        const statement = protocolNamed(genesis.protocol).accountability?.statement ?? [];
        this.#literals = schemaLiteralsOf([eventSchemaOf(genesis.protocol), statement].flat());
        return { ...event, genesis: await anonymizer.begin(genesis), self: this.#anonymize(self) };
      }
      case 'convicted':
        return {
          ...event,
          evidence: this.#evidence(event.evidence),
          holders: this.#anonymize(event.holders),
        };
      case 'forked':
        return { ...event, fork: this.#fork(event.fork) };
      case 'declared': {
        const behaviours = anonymizer.lies(event.declaration.behaviours);
        const declaration = { ...event.declaration, behaviours };
        return { ...event, from: anonymizer.idOf(event.from), declaration };
      }
      case 'notice': {
        const text = replaceUntrustedTextTags(event.text, (tag) =>
          tag.type === 'name' ? anonymizer.nameOf(tag.id) : leftOut,
        );
        return { ...event, text };
      }
      default:
        return this.#anonymize(event);
    }
  }

  #evidence({ kind, claim, ...signed }: Evidence): object {
    return { ...(this.#anonymize(signed) as object), kind, claim: this.#sentence(claim) };
  }

  #fork({ what, sides, verdict: { verdict, evidence, explanation } }: ProvedFork): object {
    return {
      what: this.#sentence(what),
      sides: this.#anonymize(sides),
      verdict: {
        verdict,
        evidence: evidence.map((one) => this.#evidence(one)),
        explanation: this.#sentence(explanation),
      },
    };
  }

  /** This tab's rules have written `text` about signed statements, which have only numbers, ids and digests. */
  #sentence(text: string): string {
    return text.replace(/[0-9a-f]{8,}/g, (hex) => this.#scramble(hex));
  }

  /** The beginning of a scrambled digest is its scrambled beginning, so a proof still finds its entry in a log. */
  #scramble(hex: string): string {
    const whole = this.#anonymizer.scramble(hex);
    if (!digest.test(hex)) return whole;
    const start = prefixLengths
      .filter((length) => length <= hex.length)
      .map((length) => this.#anonymizer.scramble(hex.slice(0, length)).slice(-4))
      .join('');
    return start + whole.slice(start.length);
  }

  #text(text: string, field: string): string {
    if (this.#literals.has(text)) return text;
    if (digits.test(text))
      return signatureFields.has(field) ? '0'.repeat(text.length) : this.#scramble(text);
    const kept = this.#keptTexts.get(text);
    if (kept) return kept;
    if (!storeFields.has(field))
      return (field === 'name' && this.#commonWords.get(text)) || leftOut;
    const number = this.#wordNumbers.get(text) ?? this.#wordNumbers.size + 1;
    this.#wordNumbers.set(text, number);
    return `word ${number}`;
  }

  #anonymize(value: unknown, field = ''): unknown {
    if (typeof value === 'string') return this.#text(value, field);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((part: unknown) => this.#anonymize(part, field));
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [
        memberId.test(name) ? this.#anonymizer.scramble(name) : name,
        this.#anonymize(part, name),
      ]),
    );
  }
}
