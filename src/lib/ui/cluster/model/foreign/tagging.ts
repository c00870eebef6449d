/**
 * Puts tags in place of the foreign text in what replicas report, and notes who wrote it. The schema of the data says
 * where that text is (`contract/foreign-text.ts`).
 */
import type * as v from 'valibot';
import { protocolNamed, type RoomProtocolName, roomProtocolNames } from '#protocols/registry.ts';
import type {
  HistoryOperation,
  HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';
import { commandSchema, resultSchema } from '#protocols/shared/contract/client.ts';
import type { ForeignKind } from '#protocols/shared/contract/foreign-text.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Frozen } from '#protocols/shared/contract/summary.ts';
import { type TraceBatch, traceBatchSchema } from '#runtime/host/trace-wire.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { ValueParts } from '#runtime/room/moderation/value-parts.ts';
import type { WriterClaim, TextKind, Writers } from '#runtime/room/moderation/writers.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { keepText } from './kept.ts';
import { declaredValues, mapForeignText } from './schema-walk.ts';
import { textTag, valueTag } from './tags.ts';

type StoreNews = Extract<SessionEvent, { type: 'store' }>;

/** The session that emits the events. */
interface NewsSource {
  readonly id: MemberId;
  readonly run: { readonly setting: { readonly protocol: RoomProtocolName } } | null;
}

const traceSchemas = new Map<RoomProtocolName, v.GenericSchema<unknown, TraceBatch<unknown>>>();

function traceSchemaOf(protocol: RoomProtocolName) {
  const schema = traceSchemas.get(protocol) ?? traceBatchSchema(protocolNamed(protocol));
  traceSchemas.set(protocol, schema);
  return schema;
}

let protocolWords: ReadonlySet<unknown> | undefined;

/** Whether the messages of a protocol declare `text`, such as `pre-commit`. */
function isProtocolWord(text: string): boolean {
  protocolWords ??= declaredValues(roomProtocolNames.map((name) => protocolNamed(name).message));
  return protocolWords.has(text);
}

export class Tagging {
  readonly #writers: Writers;
  readonly #parts: ValueParts;

  constructor({ writers, valueParts }: Pick<Moderation, 'writers' | 'valueParts'>) {
    this.#writers = writers;
    this.#parts = valueParts;
  }

  /**
   * `event` with tags.
   *
   * @throws if it is a trace and the session has no epoch
   */
  news(news: SessionEvent, { id, run }: NewsSource): SessionEvent {
    if (news.type === 'store') return this.#store(news);
    if (news.type === 'settled')
      return { ...news, result: this.data(resultSchema, news.result, id) };
    if (news.type !== 'steps') return news;
    if (!run) throw new Error('a trace came without an epoch');
    const schema = traceSchemaOf(run.setting.protocol);
    return { ...news, batch: this.data(schema, news.batch, news.from) };
  }

  /**
   * A copy of `data` with a tag for each string that `schema` marks.
   *
   * @param data must fit `schema`: this method does not check it
   * @param witness the member who reports the data
   * @param writer of the commands for which the data names no writer
   */
  data<T, Data extends T | Frozen<T>>(
    schema: v.GenericSchema<unknown, T>,
    data: Data,
    witness: MemberId,
    writer: MemberId | null = null,
  ): Data {
    return mapForeignText(schema, data, (text, kind, named) =>
      this.#tagMarked(text, kind, { writer: named ?? writer, witness }),
    );
  }

  /** The verdict of the check that `witness` ran, with tags. It repeats what others wrote. */
  verdict(verdict: HistoryVerdict, witness: MemberId): HistoryVerdict {
    if (verdict.verdict === 'ok') return verdict;
    const key = textTag(verdict.key);
    if (verdict.verdict === 'unknown') return { ...verdict, key };
    const tagged = (operation: HistoryOperation): HistoryOperation => ({
      ...operation,
      command: this.data(commandSchema, operation.command, witness),
      result: operation.result && this.data(resultSchema, operation.result, witness),
    });
    // A violation names one of its operations by identity.
    const unexplained = tagged(verdict.unexplained);
    const operations = verdict.witness.map((operation) =>
      operation === verdict.unexplained ? unexplained : tagged(operation),
    );
    return { ...verdict, key, witness: operations, unexplained };
  }

  #tagMarked(text: string, kind: ForeignKind, claim: WriterClaim): string {
    const { witness } = claim;
    switch (kind) {
      case 'key':
      case 'value':
        return this.#tag(text, kind, claim);
      case 'words':
        return this.#tag(text, kind, { writer: witness, witness });
      case 'result':
        return valueTag(this.#parts.of(text));
      case 'unknown':
        if (text === '' || isProtocolWord(text)) return text;
        // The witness must not count as its writer: it may only have passed on the value of a guest.
        this.#writers.note(text, 'value', { writer: null, witness });
        return valueTag(this.#parts.of(text));
    }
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
