/** What may stay in an anonymous file: the field names and words that a protocol's schemas declare. */
import * as v from 'valibot';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import { countedKindIds } from '#protocols/shared/contract/display/counts.ts';
import {
  clientReplySchema,
  commandSchema,
  resultSchema,
} from '#protocols/shared/contract/service/client.ts';
import { commandOps, fieldsOf } from '#protocols/shared/contract/service/commands.ts';
import { evidenceSchema } from '#protocols/shared/kit/evidence/evidence.ts';
import { isBuiltIn, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { eventSchemaOf } from '#runtime/cluster/event-schema.ts';
import { wordsByFieldOf } from '#runtime/room/moderation/schema-walk.ts';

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

/** For one part of a file. */
export interface Vocabulary {
  /** Its field names, each with the words that the field may hold. */
  readonly fields: ReadonlyMap<string, ReadonlySet<unknown>>;
  /** Whether a text is an id of a member or a client, a key, a digest or a signature. */
  readonly isDigits: (text: string, field: string) => boolean;
  /** The fields whose other texts are numbered. */
  readonly numbered: readonly string[];
}

export async function vocabulariesOf(name: RoomProtocolName) {
  const protocol = protocolNamed(name);
  const statement = protocol.accountability?.statement;
  const recording: Vocabulary = {
    fields: wordsByFieldOf({
      ...withoutWords(hostFields),
      type: v.picklist(hostTypes),
      timer: v.picklist(Object.keys(protocol.terms.timers)),
      message: protocol.message,
      requests: protocol.clientMessage,
      note: protocol.events.schema,
      reply: clientReplySchema,
      command: commandSchema,
      result: resultSchema,
    }),
    isDigits: (text, field) =>
      !written.has(field) && /^[0-9a-f]{32,512}(?:\/[0-9a-f]{1,32})?$/.test(text),
    numbered: [],
  };
  const chronicle: Vocabulary = {
    fields: wordsByFieldOf({
      ...withoutWords(countedKindIds(protocol.messageCounts)),
      event: eventSchemaOf(name),
      ...(statement && { evidence: evidenceSchema(statement) }),
    }),
    // What people wrote is in tags here.
    isDigits: (text) => /^[0-9a-f/]*$/.test(text),
    numbered: ['key', 'value', 'expected', 'entries'],
  };
  const harness = isBuiltIn(name) ? await protocolNamed(name).harness() : null;
  const lies = harness ? [...harness.behaviours.map(({ id }) => id), deskLieId] : [];
  return { recording, chronicle, lies, bugs: harness?.bugs.map((bug) => bug.name) ?? [] };
}

const withoutWords = (fields: readonly string[]) =>
  Object.fromEntries(fields.map((field) => [field, v.unknown()]));
