/**
 * Makes the events of an anonymous file (T9). Numbers and the words of the schemas stay, ids and digests are scrambled
 * as in the recordings, and every other text becomes `?`.
 */
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import { eventSchemaOf } from '#runtime/cluster/record-format.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import { leftOut, type Anonymizer } from '#runtime/room/recording/anonymizer.ts';
import { schemaLiteralsOf } from '#ui/cluster/model/untrusted/schema-walk.ts';
import { freeTextTag, replaceUntrustedTextTags } from '#ui/cluster/model/untrusted/text-tags.ts';

const digits = /^[0-9a-f/]*$/;
const memberId = /^[0-9a-f]{32}$/;

export class RecordAnonymizer {
  readonly #anonymizer: Anonymizer;
  /** By their tags, the words that several replicas use for their messages. One replica alone could write anything. */
  readonly #commonWords: ReadonlyMap<string, string>;
  #literals: ReadonlySet<unknown> = schemaLiteralsOf([eventSchemaOf(null)]);

  constructor(anonymizer: Anonymizer, { writers }: Pick<Moderation, 'writers'>) {
    const words = writers
      .newest()
      .filter(({ kind, claims }) => kind === 'words' && claims.size > 1);
    this.#anonymizer = anonymizer;
    this.#commonWords = new Map(words.map(({ text }) => [freeTextTag(text), text]));
  }

  /** The anonymous form of a tagged event; `null` for a proof, whose signatures would name their signers. */
  async event(event: ClusterEvent): Promise<unknown> {
    const anonymizer = this.#anonymizer;
    switch (event.type) {
      case 'epoch': {
        const { genesis, self } = event;
        this.#literals = schemaLiteralsOf([eventSchemaOf(genesis.protocol)]);
        return { ...event, genesis: await anonymizer.begin(genesis), self: this.#anonymize(self) };
      }
      case 'convicted':
      case 'forked':
      case 'proposal':
        return null;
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

  #anonymize(value: unknown, field = ''): unknown {
    if (typeof value === 'string') {
      if (this.#literals.has(value)) return value;
      if (digits.test(value)) return this.#anonymizer.scramble(value);
      return (field === 'name' && this.#commonWords.get(value)) || leftOut;
    }
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((part: unknown) => this.#anonymize(part));
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [
        memberId.test(name) ? this.#anonymizer.scramble(name) : name,
        this.#anonymize(part, name),
      ]),
    );
  }
}
