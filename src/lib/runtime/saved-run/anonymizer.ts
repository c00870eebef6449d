/**
 * Makes the lines of an anonymous file, which has no room code, key, name or value (T9). Numbers stay, and so does what
 * the vocabulary lists. Ids and digests become random ones of the same length, and a chronicle's keys and values are
 * numbered, so equal ones stay equal. Signatures would name their signers, and become zeros. Other texts become `?`.
 */
import { shake128 } from '@noble/hashes/sha3.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import {
  freeTextTag,
  hasUntrustedTextTags,
  replaceUntrustedTextTags,
} from '#runtime/room/moderation/text-tags.ts';
import type { IncarnationHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { vocabulariesOf, type Vocabulary } from './vocabulary.ts';

/** Stands for a text that was left out. */
const leftOut = '?';
const signatureFields = new Set(['signature', 'share']);
/** Summaries and sentences name a digest by its first 8, 12 or 16 digits. */
const digestLengths = [8, 12, 16, 64];
const prefixLengths = [4, 8, 12, 16];

type Vocabularies = Awaited<ReturnType<typeof vocabulariesOf>>;
type Part = 'recording' | 'chronicle';
const noWords: Vocabulary = { fields: new Map(), isDigits: () => false, numbered: [] };

/** The texts that stay, although they are tagged. */
interface KeptTexts {
  /** Keys and values that no person has made up. None of them is hidden. */
  readonly samples: readonly string[];
  /** The names that several replicas give their messages. One replica alone could write anything. */
  readonly messageNames: readonly string[];
}

const byTag = (texts: readonly string[]) => new Map(texts.map((text) => [freeTextTag(text), text]));

/** Numbers the members as `Replica 1` and so on: those in `first`, then the others as they occur. */
export function pseudonymsOf(first: readonly MemberId[]): (member: MemberId) => string {
  const numbers = [...new Set(first)];
  return (id) => `Replica ${numbers.indexOf(id) + 1 || numbers.push(id)}`;
}

export class Anonymizer {
  /** The key for scrambling ids and digests. It is never stored, so nobody can test a guess against the file. */
  readonly #secret = randomBytes(32);
  readonly #nameOf: (member: MemberId) => string;
  readonly #samples: ReadonlyMap<string, string>;
  readonly #messageNames: ReadonlyMap<string, string>;
  /** The number of each key and value, by its tag. */
  readonly #wordNumbers = new Map<string, number>();
  readonly #vocabularies = new Map<RoomProtocolName, Vocabularies>();
  /** The vocabularies of the current epoch's protocol. */
  #current: Vocabularies = { recording: noWords, chronicle: noWords, lies: [], bugs: [] };
  /** A cache, because the same ids and digests occur in many steps. */
  readonly #hashes = new BoundedMap<string, string>(16_384);

  /** @param nameOf returns the pseudonym that replaces a member's name */
  constructor(nameOf: (member: MemberId) => string, kept?: KeptTexts) {
    this.#nameOf = nameOf;
    this.#samples = byTag(kept?.samples ?? []);
    this.#messageNames = byTag(kept?.messageNames ?? []);
  }

  idOf(member: MemberId): MemberId {
    return this.#hash(member) as MemberId;
  }

  /** The anonymous form of the next event of a chronicle. */
  async event(event: ClusterEvent): Promise<unknown> {
    switch (event.type) {
      case 'epoch': {
        const { genesis, self } = event;
        return { ...event, genesis: await this.#begin(genesis), self: self && this.idOf(self) };
      }
      case 'convicted': {
        const holders = event.holders.map((holder) => this.idOf(holder));
        return { ...event, evidence: this.#evidence(event.evidence), holders };
      }
      case 'forked':
        return { ...event, fork: this.#fork(event.fork) };
      case 'declared': {
        const behaviours = this.#lies(event.declaration.behaviours);
        const declaration = { ...event.declaration, behaviours };
        return { ...event, from: this.idOf(event.from), declaration };
      }
      case 'notice': {
        const text = replaceUntrustedTextTags(event.text, (tag) =>
          tag.type === 'name' ? this.#nameOf(tag.id) : leftOut,
        );
        return { ...event, text };
      }
      default:
        return this.#anonymize(event, 'chronicle');
    }
  }

  /** The anonymous form of the next line of a recording; `null` if it has none. */
  async line(line: Exclude<SavedRunLine, { type: 'run' }>): Promise<SavedRunLine | null> {
    switch (line.type) {
      case 'life':
        return this.#head(line);
      case 'step': {
        // Drop effects that were recorded as checksums, because a short value could be guessed from its checksum.
        const effects = line.effects.filter((effect) => typeof effect !== 'number');
        return { ...line, event: this.#typed(line.event), effects: effects.map(this.#typed) };
      }
      case 'lies':
        return { ...line, behaviours: this.#lies(line.behaviours) };
      case 'device':
      case 'end':
        return line;
      case 'disk':
      case 'proof':
        return null;
    }
  }

  async #head({ member, incarnation, genesis }: IncarnationHeader): Promise<IncarnationHeader> {
    return {
      type: 'life',
      member: this.idOf(member),
      name: this.#nameOf(member),
      incarnation,
      genesis: await this.#begin(genesis),
      base: null,
      code: '',
    };
  }

  /** Learns the words of an epoch's protocol, and returns the anonymous form of its genesis. */
  async #begin(genesis: Genesis): Promise<Genesis> {
    const { version, epoch, protocol, protocolVersion, profile, bug, deal } = genesis;
    this.#current = this.#vocabularies.get(protocol) ?? (await vocabulariesOf(protocol));
    this.#vocabularies.set(protocol, this.#current);
    const known = protocolNamed(protocol).switches.map(({ name }) => name);
    const roster = genesis.roster.map(({ id, publicKey, shareKey }) => ({
      id: this.idOf(id),
      publicKey: zeroed(publicKey),
      ...(shareKey && { shareKey: zeroed(shareKey) }),
    }));
    return {
      version,
      room: '',
      epoch,
      protocol,
      protocolVersion,
      profile,
      roster,
      founder: this.idOf(genesis.founder),
      members: genesis.members.map((member) => this.idOf(member)),
      ...(deal && { deal: zeroed(deal) }),
      carried: zeroed(genesis.carried),
      bug: this.#current.bugs.find((name) => name === bug) ?? null,
      switches: genesis.switches.filter((name) => known.includes(name)),
      createdAt: 0,
    };
  }

  /** Those of `behaviours` that the protocol declares, without their words. */
  #lies(behaviours: readonly Behaviour[]): Behaviour[] {
    const known = behaviours.filter(({ what }) => this.#current.lies.includes(what));
    return known.map(({ words: _words, ...behaviour }) => behaviour);
  }

  /** Anonymizes an event or an effect. Of disk records, only their number is kept, or whether there were any. */
  readonly #typed = <T extends Readonly<Record<string, unknown>>>(value: T): T => {
    const { type, durable, writes } = value;
    const anonymized = this.#anonymize(value, 'recording') as T;
    if (type === 'start' && Array.isArray(durable)) {
      return { ...anonymized, durable: durable.slice(0, 1).map(() => [leftOut, null]) };
    }
    return Array.isArray(writes) ? { ...anonymized, writes: writes.map(() => null) } : anonymized;
  };

  #evidence({ kind, claim, ...signed }: Evidence): object {
    const anonymized = this.#anonymize(signed, 'chronicle') as object;
    return { ...anonymized, kind, claim: this.#sentence(claim) };
  }

  #fork({ what, sides, verdict: { verdict, evidence, explanation } }: ProvedFork): object {
    return {
      what: this.#sentence(what),
      sides: this.#anonymize(sides, 'chronicle'),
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

  #anonymize(value: unknown, part: Part, field = ''): unknown {
    if (typeof value === 'string') return this.#text(value, this.#current[part], field);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((one: unknown) => this.#anonymize(one, part, field));
    const { fields } = this.#current[part];
    return Object.fromEntries(
      Object.entries(value)
        .filter(([name]) => fields.has(name) || isMemberId(name))
        .map(([name, one]) => [
          isMemberId(name) ? this.idOf(name) : name,
          this.#anonymize(one, part, name),
        ]),
    );
  }

  #text(text: string, { fields, isDigits, numbered }: Vocabulary, field: string): string {
    if (fields.get(field)?.has(text)) return text;
    if (isDigits(text, field)) {
      if (signatureFields.has(field)) return zeroed(text);
      return text.replace(/[^/]+/g, (hex) => this.#scramble(hex));
    }
    const kept = this.#samples.get(text) ?? (field === 'name' && this.#messageNames.get(text));
    if (kept) return kept;
    if (!numbered.includes(field)) return leftOut;
    // A value that is also a word of some protocol may have no tag.
    const tag = hasUntrustedTextTags(text) ? text : freeTextTag(text);
    const number = this.#wordNumbers.get(tag) ?? this.#wordNumbers.size + 1;
    this.#wordNumbers.set(tag, number);
    return `word ${number}`;
  }

  /** The beginning of a scrambled digest is its scrambled beginning, so a proof still finds its entry in a log. */
  #scramble(hex: string): string {
    if (!digestLengths.includes(hex.length)) return this.#hash(hex);
    const start = prefixLengths
      .filter((length) => length <= hex.length)
      .map((length) => this.#hash(hex.slice(0, length)).slice(-4))
      .join('');
    return start + this.#hash(hex).slice(start.length);
  }

  #hash(hex: string): string {
    const known = this.#hashes.get(hex);
    if (known !== undefined) return known;
    const hash = shake128.create({ dkLen: hex.length });
    const bytes = hash.update(this.#secret).update(utf8ToBytes(hex)).digest();
    const scrambled = bytesToHex(bytes).slice(0, hex.length);
    this.#hashes.set(hex, scrambled);
    return scrambled;
  }
}

/** `value`, with every text in it replaced by as many zeros. */
function zeroed<T>(value: T): T {
  const zeros = (_: string, part: unknown) =>
    typeof part === 'string' ? '0'.repeat(part.length) : part;
  return JSON.parse(JSON.stringify(value, zeros)) as T;
}
