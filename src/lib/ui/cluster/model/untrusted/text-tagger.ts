/**
 * Puts tags in place of the untrusted text in what replicas report, and notes who wrote it. The schema of the data says
 * where that text is (`contract/display/untrusted-text.ts`).
 */
import type * as v from 'valibot';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { commandSchema, resultSchema } from '#protocols/shared/contract/service/client.ts';
import type { UntrustedTextKind } from '#protocols/shared/contract/display/untrusted-text.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { type TraceBatch, traceBatchSchema } from '#runtime/host/trace/trace-wire.ts';
import { deedSchema } from '#runtime/reports/desk-deeds.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type {
  WriterClaim,
  ModeratedTextKind,
  WriterIndex,
} from '#runtime/room/moderation/writer-index.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { OperationsEvent } from '#runtime/cluster/cluster-events.ts';
import { markVerbatim } from './mark-verbatim.ts';
import { isProtocolWord } from './protocol-words.ts';
import { mapUntrustedText } from '#runtime/room/moderation/schema-walk.ts';
import { freeTextTag } from '#runtime/room/moderation/text-tags.ts';

type StoreEvent = Extract<SessionEvent, { type: 'store' }>;

/** The session that emits the events. */
interface EventSession {
  readonly id: MemberId;
  readonly run: { readonly setting: { readonly protocol: RoomProtocolName } } | null;
}

const traceSchemas = new Map<RoomProtocolName, v.GenericSchema<unknown, TraceBatch<unknown>>>();

function traceSchemaOf(protocol: RoomProtocolName) {
  const schema = traceSchemas.get(protocol) ?? traceBatchSchema(protocolNamed(protocol));
  traceSchemas.set(protocol, schema);
  return schema;
}

export class UntrustedTextTagger {
  readonly #writers: WriterIndex;

  constructor({ writers }: Pick<Moderation, 'writers'>) {
    this.#writers = writers;
  }

  /**
   * Returns `event` with its untrusted text replaced by tags.
   * @throws if the event is a trace and the session has no epoch
   */
  event(event: SessionEvent, { id, run }: EventSession): SessionEvent {
    if (event.type === 'store') return this.#store(event);
    if (event.type === 'operations') return this.#operations(event);
    if (event.type === 'deed')
      return { ...event, deed: this.data(deedSchema, event.deed, event.from) };
    if (event.type === 'settled')
      return { ...event, result: this.data(resultSchema, event.result, id) };
    if (event.type === 'sent') {
      const command = mapUntrustedText(commandSchema, event.command, (text, kind) => {
        if (kind === 'quoted key' || kind === 'quoted value') this.#writers.noteOwnQuote(text);
        return this.#tagMarked(text, kind, { writer: id, reporter: id });
      });
      return { ...event, command };
    }
    if (event.type !== 'steps') return event;
    if (!run) throw new Error('a trace came without an epoch');
    const { protocol } = run.setting;
    const { isUnordered } = protocolNamed(protocol);
    const batch = mapUntrustedText(traceSchemaOf(protocol), event.batch, (text, kind, named) => {
      // Without a log, an append travels as a put of the whole value. Its beginning may be the text of somebody else.
      const isBeginning = isUnordered && kind === 'value' && text.endsWith('…');
      return this.#tagMarked(text, isBeginning ? 'quoted value' : kind, {
        writer: named,
        reporter: event.from,
      });
    });
    return { ...event, batch };
  }

  /**
   * A copy of `data` with a tag for each string that `schema` marks.
   *
   * @param data must fit `schema`: this method does not check it
   * @param reporter the member who reports the data
   * @param writer of the commands for which the data names no writer
   */
  data<T, Data extends T | DeepReadonly<T>>(
    schema: v.GenericSchema<unknown, T>,
    data: Data,
    reporter: MemberId,
    writer: MemberId | null = null,
  ): Data {
    return mapUntrustedText(schema, data, (text, kind, named) =>
      this.#tagMarked(text, kind, { writer: named ?? writer, reporter }),
    );
  }

  /** A client may claim any result, so the facilitator must find it among the texts that can be hidden. */
  #operations(event: OperationsEvent): OperationsEvent {
    const { from } = event;
    const operations = event.operations.map((operation) => {
      const { answer } = operation;
      const command = this.data(commandSchema, operation.command, from, from);
      if (!answer?.result.value) return { ...operation, command };
      const value = this.#tag(answer.result.value, 'value', { writer: null, reporter: from });
      return { ...operation, command, answer: { ...answer, result: { ...answer.result, value } } };
    });
    return { ...event, operations };
  }

  #tagMarked(text: string, kind: UntrustedTextKind, claim: WriterClaim): string {
    const { writer, reporter } = claim;
    switch (kind) {
      case 'key':
      case 'value':
        return this.#tag(text, kind, claim);
      case 'quoted key':
        return this.#tag(text, 'key', { writer: null, reporter, quotedBy: writer });
      case 'quoted value':
        return this.#tag(text, 'value', { writer: null, reporter, quotedBy: writer });
      case 'words':
        return this.#tag(text, kind, { writer: reporter, reporter });
      case 'result':
        return freeTextTag(text);
      case 'unknown':
        if (text === '' || isProtocolWord(text)) return text;
        // The reporter must not count as the writer: it may only have forwarded a guest's value.
        this.#writers.note(text, 'value', { writer: null, reporter });
        return freeTextTag(text);
    }
  }

  #store(event: StoreEvent): StoreEvent {
    this.#writers.noteStore(event, event.from);
    const entries = event.entries.map(([key, value]) => {
      markVerbatim(key);
      return [freeTextTag(key), freeTextTag(value)] as const;
    });
    return { ...event, entries };
  }

  #tag(text: string, kind: ModeratedTextKind, claim: WriterClaim): string {
    this.#writers.note(text, kind, claim);
    if (kind !== 'words') markVerbatim(text);
    return freeTextTag(text);
  }
}
