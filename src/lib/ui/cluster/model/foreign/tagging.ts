/** Puts tags in place of the foreign text in what replicas report, and notes who wrote it. */
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { partsOfWording } from '#protocols/shared/contract/command-text.ts';
import {
  type Command,
  commandOps,
  fieldsOf,
  isCommandOp,
  wordingOf,
} from '#protocols/shared/contract/commands.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { ValueParts } from '#runtime/room/moderation/value-parts.ts';
import type { WriterClaim, TextKind, Writers } from '#runtime/room/moderation/writers.ts';
import type { SessionNews } from '#runtime/room/session-events.ts';
import { keepText } from './kept.ts';
import { textTag, valueTag } from './tags.ts';

type StoreNews = Extract<SessionNews, { type: 'store' }>;

/** The fields of summaries and notes that a replica fills with any text. They may quote commands. */
const textFields = new Set([
  'text',
  'label',
  'value',
  'wanted',
  'block',
  'assumptionBroken',
  'name',
  'took',
]);

const anyOp = commandOps.join('|');
/**
 * A command as `shortCommand` writes it, up to the next command or the count of the others. Summaries have commands as
 * fields. Only sentences need this: notes, whose form saved runs fix, and the descriptions of whole messages.
 */
const commandPattern = new RegExp(`\\b(${anyOp}) .*?(?=, (?:${anyOp}) | and \\d+ more$|$)`, 'gs');

const kindOf = (op: Command['op'], name: string): TextKind | undefined =>
  fieldsOf(op).find((field) => field.name === name)?.holds;

export class Tagging {
  readonly #writers: Writers;
  readonly #parts: ValueParts;

  constructor({ writers, valueParts }: Pick<Moderation, 'writers' | 'valueParts'>) {
    this.#writers = writers;
    this.#parts = valueParts;
  }

  /** `news` with tags. `self`: the member whose session it comes from. */
  news(news: SessionNews, self: MemberId): SessionNews {
    if (news.type === 'steps') return { ...news, batch: this.data(news.batch, news.from) };
    if (news.type === 'settled') return this.data(news, self);
    return news.type === 'store' ? this.#store(news) : news;
  }

  /**
   * A copy of plain data with tags. A field `writer` says who wrote the commands beside it and below it.
   *
   * @param witness the member who reports the data
   */
  data<T>(data: T, witness: MemberId, writer: MemberId | null = null): T {
    // A violation names one of its operations by identity.
    const copies = new Map<object, unknown>();
    const copy = (value: unknown, above: WriterClaim): unknown => {
      if (typeof value !== 'object' || value === null) return value;
      if (Array.isArray(value)) return value.map((item) => copy(item, above));
      if (copies.has(value)) return copies.get(value);
      const fields: Record<string, unknown> = { ...value };
      const named = fields['writer'];
      const claim =
        typeof named === 'string' && isMemberId(named) ? { writer: named, witness } : above;
      for (const [name, field] of Object.entries(fields)) {
        fields[name] =
          typeof field === 'string' ? this.#field(value, name, field, claim) : copy(field, claim);
      }
      copies.set(value, fields);
      return fields;
    };
    return copy(data, { writer, witness }) as T;
  }

  /** `text` with a tag for each key and value in it. What comes before them counts as the witness's own words. */
  sentence(text: string, claim: WriterClaim): string {
    const first = text.search(commandPattern);
    const own = { writer: claim.witness, witness: claim.witness };
    if (first < 0) return this.#tag(text, 'words', own);
    const commands = text
      .slice(first)
      .replace(commandPattern, (command, op: Command['op']) => this.#command(op, command, claim));
    return this.#tag(text.slice(0, first), 'words', own) + commands;
  }

  #field(holder: object, name: string, text: string, claim: WriterClaim): string {
    const kind = 'op' in holder && isCommandOp(holder.op) && kindOf(holder.op, name);
    if (kind) return this.#tag(text, kind, claim);
    // A result or a verdict repeats what somebody else wrote.
    if ('ok' in holder) return name === 'value' ? valueTag(this.#parts.of(text)) : text;
    if ('verdict' in holder) return name === 'key' ? textTag(text) : text;
    const isFree = textFields.has(name) || (name === 'digest' && /[^0-9a-f]/.test(text));
    return isFree ? this.sentence(text, claim) : text;
  }

  /** `text` may be cut off, or be other words that only begin like a command. What does not fit is one text. */
  #command(op: Command['op'], text: string, claim: WriterClaim): string {
    const { head, fields } = partsOfWording(wordingOf(op).short);
    if (!text.startsWith(head)) return this.#tag(text, 'words', claim);
    let tagged = head;
    let rest = text.slice(head.length);
    for (const { name, after } of fields) {
      const kind = kindOf(op, name) ?? 'value';
      const end = after === '' ? -1 : rest.indexOf(after);
      if (end < 0) return tagged + this.#tag(rest, kind, claim);
      tagged += this.#tag(rest.slice(0, end), kind, claim) + after;
      rest = rest.slice(end + after.length);
    }
    return tagged + this.#tag(rest, 'value', claim);
  }

  #store(news: StoreNews): StoreNews {
    const witness = news.from;
    // The oldest entry comes last.
    const entries = [...news.entries.entries()].reverse().map(([i, [key, value]]) => {
      const lastWriter = news.writers[i] ?? null;
      const keyTag = this.#tag(key, 'key', { writer: lastWriter, witness });
      const claims = news.parts?.[i]?.length
        ? news.parts[i]
        : [[value.length, lastWriter] as const];
      const parts = this.#parts.divide(key, value, claims);
      for (const { text, writer, isClaimed } of parts)
        this.#writers.note(text, 'value', { writer: isClaimed ? writer : null, witness });
      return [keyTag, valueTag(parts)] as const;
    });
    return { ...news, entries: entries.reverse() };
  }

  #tag(text: string, kind: TextKind, claim: WriterClaim): string {
    if (text !== '') this.#writers.note(text, kind, claim);
    if (kind !== 'words') keepText(text);
    return textTag(text);
  }
}
