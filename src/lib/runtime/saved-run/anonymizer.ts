/**
 * Makes the lines of an anonymous file, which has no room code, key, name or value (T9). Only what is listed here stays:
 * numbers, and the field names and words that the protocol declares. Ids, keys, digests and signatures become random
 * ones of the same length, so equal ones stay equal. Every other text becomes `?`.
 */
import { shake128 } from '@noble/hashes/sha3.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import {
  clientReplySchema,
  commandSchema,
  resultSchema,
} from '#protocols/shared/contract/service/client.ts';
import { commandOps, fieldsOf } from '#protocols/shared/contract/service/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { IncarnationHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';

/** Stands for a text that was left out. */
export const leftOut = '?';

/** The fields and types of events and effects (`protocols/shared/contract/replica.ts`), as far as screens show them. */
const hostFields =
  `type from message timer elapsedTicks requests operation instance value to voters learners answer
  incarnation ticksMin ticksMax index command result reply note job`.split(/\s+/);
const hostTypes =
  `start edit receive unverified timeout wake request operate answer propose toss transferLeadership
  changeMembership persist send setTimer cancelTimer apply restore take reply ask note flip flipped`.split(
    /\s+/,
  );

/** Fields that hold what people wrote, even if it looks like a digest. */
const written = new Set([
  ...commandOps.flatMap(fieldsOf).flatMap(({ name, kind }) => (kind === 'member' ? [] : name)),
  'store',
  'data',
]);
/** Ids of members and of their clients, keys, digests and signatures. */
const digits = /^[0-9a-f]{32,512}(?:\/[0-9a-f]{1,32})?$/;

/** The field names and words that one protocol declares. The anonymizer leaves them unchanged. */
interface Vocabulary {
  /** Its field names, each with the words that the field may hold. */
  readonly fields: ReadonlyMap<string, ReadonlySet<unknown>>;
  readonly lies: readonly string[];
  readonly bugs: readonly string[];
}

/** Numbers the members as `Replica 1` and so on: those in `first`, then the others as they occur. */
export function pseudonymsOf(first: readonly MemberId[]): (member: MemberId) => string {
  const numbers = [...new Set(first)];
  return (id) => `Replica ${numbers.indexOf(id) + 1 || numbers.push(id)}`;
}

export class Anonymizer {
  /** The key for scrambling ids and digests. It is never stored, so nobody can test a guess against the file. */
  readonly #secret = randomBytes(32);
  /** Returns the pseudonym that replaces a member's name. */
  readonly nameOf: (member: MemberId) => string;
  /** The keys and values that the chronicle keeps, because no person has made them up. */
  readonly keptTexts: ReadonlySet<string>;
  readonly #vocabularies = new Map<RoomProtocolName, Vocabulary>();
  /** The vocabulary of the current incarnation's protocol. */
  #vocabulary: Vocabulary = { fields: new Map(), lies: [], bugs: [] };
  /** A cache of scrambled values, because the same ids and digests occur in many steps. */
  readonly #recent = new Map<string, string>();

  constructor(nameOf: (member: MemberId) => string, keptTexts: ReadonlySet<string> = new Set()) {
    this.nameOf = nameOf;
    this.keptTexts = keptTexts;
  }

  idOf(member: MemberId): MemberId {
    return this.#scrambled(member) as MemberId;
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
        return { ...line, behaviours: this.lies(line.behaviours) };
      case 'device':
      case 'end':
        return line;
      case 'disk':
      case 'proof':
        return null;
    }
  }

  /** Learns the words of an epoch's protocol, and returns the anonymous form of its genesis. */
  async begin(genesis: Genesis): Promise<Genesis> {
    const { protocol } = genesis;
    this.#vocabulary = this.#vocabularies.get(protocol) ?? (await vocabularyOf(protocol));
    this.#vocabularies.set(protocol, this.#vocabulary);
    return this.#genesis(genesis);
  }

  /** Those of `behaviours` that the protocol declares, without their words. */
  lies(behaviours: readonly Behaviour[]): Behaviour[] {
    const known = behaviours.filter(({ what }) => this.#vocabulary.lies.includes(what));
    return known.map(({ words: _words, ...behaviour }) => behaviour);
  }

  /** Scrambles an id or a digest, or several that slashes join. */
  scramble(text: string): string {
    return text.replace(/[^/]+/g, (part) => this.#scrambled(part));
  }

  async #head({ member, incarnation, genesis }: IncarnationHeader): Promise<IncarnationHeader> {
    return {
      type: 'life',
      member: this.idOf(member),
      name: this.nameOf(member),
      incarnation,
      genesis: await this.begin(genesis),
      base: null,
      code: '',
    };
  }

  #genesis(genesis: Genesis): Genesis {
    const { version, epoch, protocol, protocolVersion, profile, bug, deal } = genesis;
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
      bug: this.#vocabulary.bugs.find((name) => name === bug) ?? null,
      switches: genesis.switches.filter((name) => known.includes(name)),
      createdAt: 0,
    };
  }

  /** Anonymizes an event or an effect. Of disk records, only their number is kept, or whether there were any. */
  readonly #typed = <T extends Readonly<Record<string, unknown>>>(value: T): T => {
    const { type, durable, writes } = value;
    const anonymized = this.#anonymize(value, '') as T;
    if (type === 'start' && Array.isArray(durable)) {
      return { ...anonymized, durable: durable.slice(0, 1).map(() => [leftOut, null]) };
    }
    return Array.isArray(writes) ? { ...anonymized, writes: writes.map(() => null) } : anonymized;
  };

  #anonymize(value: unknown, field: string): unknown {
    const { fields } = this.#vocabulary;
    if (typeof value === 'string') {
      if (fields.get(field)?.has(value)) return value;
      return written.has(field) || !digits.test(value) ? leftOut : this.scramble(value);
    }
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((part: unknown) => this.#anonymize(part, field));
    const known = Object.entries(value).filter(([name]) => fields.has(name));
    return Object.fromEntries(known.map(([name, part]) => [name, this.#anonymize(part, name)]));
  }

  #scrambled(hex: string): string {
    const known = this.#recent.get(hex);
    if (known !== undefined) return known;
    const hash = shake128.create({ dkLen: hex.length });
    const bytes = hash.update(this.#secret).update(utf8ToBytes(hex)).digest();
    const scrambled = bytesToHex(bytes).slice(0, hex.length);
    if (this.#recent.size >= recentMax) this.#recent.clear();
    this.#recent.set(hex, scrambled);
    return scrambled;
  }
}

const recentMax = 16_384;

/** `value`, with every text in it replaced by as many zeros. */
function zeroed<T>(value: T): T {
  const zeros = (_: string, part: unknown) =>
    typeof part === 'string' ? '0'.repeat(part.length) : part;
  return JSON.parse(JSON.stringify(value, zeros)) as T;
}

/** The parts of valibot's schemas that name fields and words. */
interface Schema {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Schema>>;
  readonly literal?: unknown;
  /** Words in a picklist; schemas in a variant or a union. */
  readonly options?: readonly unknown[];
  readonly item?: Schema;
  readonly items?: readonly Schema[];
  readonly wrapped?: Schema;
  readonly pipe?: readonly Schema[];
}

async function vocabularyOf(name: RoomProtocolName): Promise<Vocabulary> {
  const protocol = protocolNamed(name);
  const fields = new Map(hostFields.map((field) => [field, new Set<unknown>()]));
  fields.set('type', new Set(hostTypes));
  fields.set('timer', new Set(Object.keys(protocol.terms.timers)));
  function read(schema: Schema, field: string): void {
    const words = fields.get(field) ?? new Set();
    fields.set(field, words);
    const { type, entries = {}, options = [], items = [], pipe = [], item, wrapped } = schema;
    if (type === 'literal') words.add(schema.literal);
    if (type === 'picklist') options.forEach((word) => words.add(word));
    const variants = type === 'picklist' ? [] : (options as readonly Schema[]);
    for (const part of [...variants, ...items, ...pipe, item, wrapped]) if (part) read(part, field);
    for (const [inner, part] of Object.entries(entries)) read(part, inner);
  }
  read(protocol.message, 'message');
  read(protocol.clientMessage, 'requests');
  read(protocol.events.schema, 'note');
  read(clientReplySchema, 'reply');
  read(commandSchema, 'command');
  read(resultSchema, 'result');
  if (!isBuiltIn(name)) return { fields, lies: [], bugs: [] };
  const { behaviours, bugs } = await protocolNamed(name).harness();
  const lies = [...behaviours.map(({ id }) => id), deskLieId];
  return { fields, lies, bugs: bugs.map((bug) => bug.name) };
}
