/** Summaries of a replica and of its messages, for the screens. */
import * as v from 'valibot';
import {
  commandSchema,
  integerSchema,
  writerSchema,
} from '#protocols/shared/contract/service/client.ts';
import { shortCommand, shortenCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import type {
  DeepReadonly,
  MessageSummary,
  ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { entryCharactersMax } from '#protocols/shared/contract/display/words.ts';
import { isInitialVersion } from './durable.ts';
import { commandOf, lostWritesMax } from './merging.ts';
import type { StoreMessage, Version } from './messages.ts';
import { isAncestor } from './rules.ts';
import type { StoreState } from './state.ts';
import { versionsShownMax } from './versions.ts';

const versionSummarySchema = v.strictObject({
  /** A `put`, or a `delete` for a tombstone. Long texts are cut off. */
  command: v.pipe(
    commandSchema,
    v.check((command) => shortCommand(command).length <= 2 * entryCharactersMax),
  ),
  /** The member that wrote the version; `null` for an initial value of the epoch. */
  writer: v.nullable(writerSchema),
  time: integerSchema,
  seq: integerSchema,
});
export type VersionSummary = DeepReadonly<v.InferOutput<typeof versionSummarySchema>>;

export const detailSchema = v.strictObject({
  /** The versions with the highest timestamps, the highest first. */
  newest: v.pipe(v.array(versionSummarySchema), v.maxLength(versionsShownMax)),
  /** The last writes that concurrent writes have overwritten, the newest first. */
  losses: v.pipe(
    v.array(
      v.strictObject({
        loser: versionSummarySchema,
        winner: versionSummarySchema,
        /** Whether the losing write causally follows the winning one, which means that clock skew reversed their order (NC2). */
        isWinnerOlder: v.boolean(),
      }),
    ),
    v.maxLength(lostWritesMax),
  ),
  /** A digest of the store: equal on replicas with equal versions. */
  digest: integerSchema,
  /** How many versions were stored since the replica started. */
  taken: integerSchema,
});
export type StoreDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export const detailOf = (summary: ReplicaSummary | null): StoreDetail | undefined =>
  summary?.detail as StoreDetail | undefined;

const summarizeVersion = (version: Version): VersionSummary => ({
  command: shortenCommand(commandOf(version)),
  writer: isInitialVersion(version) ? null : ownerOf(version.client),
  time: version.time,
  seq: version.seq,
});

export function summarize({
  voters,
  versions,
  lostWrites,
  mergedCount,
}: StoreState): ReplicaSummary {
  const detail: StoreDetail = {
    newest: versions.newestVersions.map(summarizeVersion),
    losses: lostWrites.map(({ loser, winner }) => ({
      loser: summarizeVersion(loser),
      winner: summarizeVersion(winner),
      isWinnerOlder: loser.time < winner.time && isAncestor(winner, loser),
    })),
    digest: versions.bucketDigests.reduce((sum, digest) => sum + digest),
    taken: mergedCount,
  };
  return {
    role: 'follower',
    term: 0,
    leader: null,
    votedFor: null,
    votes: [],
    commitIndex: 0,
    lastIndex: 0,
    log: [],
    match: {},
    snapshotIndex: 0,
    configuration: { voters, votersOld: [], learners: [] },
    assumptionBroken: null,
    keys: versions.byKey.size,
    detail,
  };
}

export function summarizeMessage({ type }: StoreMessage): MessageSummary {
  const isAnswer = type === 'Written' || type === 'Found';
  const heavy = !isAnswer && type !== 'Digests';
  return { name: type, term: null, shape: isAnswer ? 'granted' : 'request', heavy };
}

const kindByType: Readonly<Record<StoreMessage['type'], string>> = {
  Write: 'write',
  Written: 'written',
  Read: 'read',
  Found: 'read',
  Digests: 'repair',
  Repair: 'repair',
  RepairReply: 'repair',
};

export const counts: MessageCountSpec<StoreMessage> = {
  kinds: [
    { id: 'write', title: 'Write' },
    { id: 'written', title: 'Written' },
  ],
  overheadKinds: [
    { id: 'read', title: 'reads from a majority, with answers' },
    { id: 'repair', title: 'digests and repairs' },
  ],
  formulas: [
    {
      title: 'passed on to all',
      text: '2(n − 1)',
      perDecision: (n) => ({ write: n - 1, written: n - 1 }),
    },
  ],
  decisionCount: (summary) => detailOf(summary)?.taken ?? 0,
  createClassifier: () => ({
    beginStep: () => undefined,
    classify: (_, { type }) => kindByType[type],
  }),
};
