/**
 * Summaries of replicas and messages for screens, with the same fields for every protocol. Summaries of other replicas
 * come over the network, so each is declared as a schema, and its type follows.
 */
import * as v from 'valibot';
import {
  type ClientRequest,
  integerSchema,
  replicaIdSchema,
  commandSchema,
  writerSchema,
} from '../service/client.ts';
import { keyField } from '../service/commands.ts';
import { shortCommand, shortenCommand } from '../service/command-text.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { untrustedText } from './untrusted-text.ts';
import { ownerOf } from '../ids.ts';
import { instancesSummarySchema } from '../instances.ts';
import { limits } from '../limits.ts';

/** Deeply read-only data. */
export type DeepReadonly<T> = T extends string | number | boolean | null | undefined
  ? T
  : { readonly [K in keyof T]: DeepReadonly<T[K]> };

/** Log entries in a summary: as many as a log table on a phone or laptop can show. */
export const logTailMax = 24;

/** The length of a table cell, plus room for the ellipses of shortened texts. */
const batchCharactersMax = 80;

export const textSchema = (charactersMax: number) => v.pipe(v.string(), v.maxLength(charactersMax));
/**
 * The first digits of a digest; empty if there is none. Only hex digits pass, so a Byzantine replica cannot put words on
 * screens.
 */
export const shortDigestSchema = v.pipe(textSchema(16), v.regex(/^[0-9a-f]*$/));
/** Replicas as their indices in the configuration. */
export const voterIndicesSchema = v.pipe(v.array(integerSchema), v.maxLength(limits.votersMax));
/** Replica ids, at most both halves of a joint configuration. */
export const idsSchema = v.pipe(v.array(replicaIdSchema), v.maxLength(2 * limits.votersMax));

/** The schema of a map from replica ids to values, large enough for both voter sets of a joint configuration. */
export const replicaMapSchema = <T>(value: v.GenericSchema<unknown, T>) =>
  v.pipe(
    v.record(replicaIdSchema as v.GenericSchema<string>, value),
    v.maxEntries(2 * limits.votersMax),
  );

/** The members of a cluster. `votersOld` is empty except during a joint change. */
export const configurationSchema = v.strictObject({
  voters: idsSchema,
  votersOld: idsSchema,
  learners: idsSchema,
});

/** A list of commands, summarized for screens. An empty object means no commands. */
export const commandsSummarySchema = v.strictObject({
  /** The first command. Keys and values that do not fit into a table cell are cut off and end with `…`. */
  command: v.exactOptional(
    v.pipe(
      commandSchema,
      v.check((command) => shortCommand(command).length <= batchCharactersMax),
    ),
  ),
  /** The number of further commands, if there are any. */
  more: v.exactOptional(integerSchema),
});
export type CommandsSummary = DeepReadonly<v.InferOutput<typeof commandsSummarySchema>>;

/** An entry or a proposal, summarized for screens. An empty object means an empty batch. */
export const batchSummarySchema = v.strictObject({
  ...commandsSummarySchema.entries,
  /** The text for content other than commands, such as a configuration or the digest of a missing batch. */
  label: v.exactOptional(untrustedText('words', textSchema(batchCharactersMax))),
});
export type BatchSummary = DeepReadonly<v.InferOutput<typeof batchSummarySchema>>;

export function summarizeBatch(
  requests: readonly Pick<ClientRequest, 'command'>[],
): CommandsSummary {
  const [first] = requests;
  if (!first) return {};
  const command = shortenCommand(first.command);
  return requests.length > 1 ? { command, more: requests.length - 1 } : { command };
}

/** The suffix for a batch's remaining commands, such as ` and 3 more`; empty if there are none. */
export const andMoreSuffix = ({ more }: CommandsSummary): string =>
  more ? ` and ${more} more` : '';

export const entrySchema = v.strictObject({
  index: integerSchema,
  term: integerSchema,
  kind: v.picklist(['command', 'noop', 'config']),
  batch: batchSummarySchema,
  /** The member whose client sent the command in `batch`; absent if there is none. */
  writer: v.exactOptional(writerSchema),
});
/** One entry of a log. */
export type EntrySummary = DeepReadonly<v.InferOutput<typeof entrySchema>>;

/** The `writer` field of a log entry: the member that sent its first request, the only one that a summary shows. */
export const writerOf = ([first]: readonly Pick<ClientRequest, 'client'>[]): Pick<
  EntrySummary,
  'writer'
> => (first ? { writer: ownerOf(first.client) } : {});

export type InstancesSummary = DeepReadonly<v.InferOutput<typeof instancesSummarySchema>>;
export type InstanceSummary = InstancesSummary['past'][number];

/** A summary has so many characters of the last written value. Moderation knows a text by the same prefix. */
export const lastWriteCharactersMax = 256;

const lastWriteSchema = v.strictObject({
  key: untrustedText('key', keyField.schema),
  /** What the store holds after the write, which an `append` may have joined from parts; `null`: no such key. */
  value: untrustedText('unknown', v.nullable(textSchema(lastWriteCharactersMax))),
});

const commonFieldSchemas = {
  role: v.picklist(['follower', 'candidate', 'leader', 'stopped']),
  /** Raft's term, PBFT's and HotStuff's view. */
  term: integerSchema,
  leader: v.nullable(replicaIdSchema),
  votedFor: v.nullable(replicaIdSchema),
  /** The replicas that voted for this candidate, itself included; empty for other roles. */
  votes: idsSchema,
  commitIndex: integerSchema,
  lastIndex: integerSchema,
  /** The newest entries, oldest first. */
  log: v.pipe(v.array(entrySchema), v.maxLength(logTailMax)),
  /** A leader's match index for each other member; empty for other roles. */
  match: replicaMapSchema(integerSchema),
  /** The last index that the snapshot covers; 0 before the first snapshot. */
  snapshotIndex: integerSchema,
  /** The configuration known to this replica. */
  configuration: configurationSchema,
  /** Set when the replica detected a violation of its fault model and stopped voting. */
  assumptionBroken: v.nullable(untrustedText('words', textSchema(400))),
  /** Set while a candidate only asks for pre-votes. Its `term` is still the old one. */
  isPreCandidate: v.exactOptional(v.literal(true)),
  /** Set while a replica without a disk fetches what it forgot in a crash. Until then it counts as down. */
  isRecovering: v.exactOptional(v.literal(true)),
  /**
   * For protocols with forensics: the last executed slot, with a digest of it and all before. Equal on honest replicas.
   */
  executed: v.exactOptional(v.strictObject({ n: integerSchema, history: digestSchema })),
  /** For protocols with a store: the last write that the replica has executed. Its driver adds it, not its core. */
  lastWrite: v.exactOptional(lastWriteSchema),
  /** For protocols with clients and no log: how many keys the replica holds, including deleted ones. */
  keys: v.exactOptional(integerSchema),
  /** A summary of the consensus instances, for protocols that decide single values. */
  instances: v.exactOptional(instancesSummarySchema),
};
const commonSummarySchema = v.strictObject(commonFieldSchemas);

/** The summary of a replica that a screen shows. */
export interface ReplicaSummary extends DeepReadonly<v.InferOutput<typeof commonSummarySchema>> {
  /** Data for the protocol's own picture, as `Protocol.detail` describes it. */
  readonly detail?: unknown;
}

/**
 * The schema of a replica's summary.
 * @param detail the schema of the protocol's own `detail`; absent: summaries have none
 */
export function summarySchema(
  detail: v.GenericSchema | undefined,
): v.GenericSchema<unknown, ReplicaSummary> {
  return detail
    ? v.strictObject({ ...commonFieldSchemas, detail: v.exactOptional(detail) })
    : commonSummarySchema;
}

export const messageSummarySchema = v.strictObject({
  /** The name in the paper, for example `AppendEntries`. */
  name: untrustedText('words', textSchema(40)),
  /** The message's term or view; `null` if it belongs to none. */
  term: v.nullable(integerSchema),
  /** Requests are drawn filled, replies hollow with a plus or a minus. */
  shape: v.picklist(['request', 'granted', 'refused']),
  /** Whether the message carries a payload: true for an AppendEntries with entries, false for a heartbeat. */
  heavy: v.boolean(),
});
/** A message as a screen draws it. */
export type MessageSummary = DeepReadonly<v.InferOutput<typeof messageSummarySchema>>;
