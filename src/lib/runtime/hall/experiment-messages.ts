/**
 * The experiments that groups can do, and the data about them that travels between tabs. A guest of the hall loads this
 * file, so it imports no protocol. groups/experiments/README.md has the rules.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import {
  shortDigestSchema,
  type DeepReadonly,
} from '#protocols/shared/contract/display/summary.ts';
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import { groupNumberSchema, perSeat, seatIndexSchema } from './group-limits.ts';

type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

/** Saved agendas hold these names, so they never change. */
export const experimentNames = [
  'leader-crash',
  'lost-quorum',
  'raft-liar',
  'pbft-liar',
  'pbft-conspiracy',
] as const;
export const experimentNameSchema = v.picklist(experimentNames);
export type ExperimentName = (typeof experimentNames)[number];

/** The protocol of each experiment, and whether its roles crash replicas or make them lie. */
export const experiments = {
  'leader-crash': { protocol: 'raft', fault: 'crash' },
  'lost-quorum': { protocol: 'raft', fault: 'crash' },
  'raft-liar': { protocol: 'raft', fault: 'lie' },
  'pbft-liar': { protocol: 'pbft', fault: 'lie' },
  'pbft-conspiracy': { protocol: 'pbft', fault: 'lie' },
} as const satisfies Record<ExperimentName, { protocol: string; fault: 'crash' | 'lie' }>;

export const isLieExperiment = (name: ExperimentName | undefined): boolean =>
  name !== undefined && experiments[name].fault === 'lie';

/** An index into `offeredWords`. Members report only such numbers, so they put no text on the wall. */
export const wordIndexSchema = v.pipe(integerSchema, v.maxValue(offeredWords.length - 1));
/** The two words of a lie. The victims are told the second. */
export const wordPairSchema = v.pipe(
  v.strictTuple([wordIndexSchema, wordIndexSchema]),
  v.check(([first, second]) => first !== second),
);
export type WordPair = Of<typeof wordPairSchema>;

const seatsSchema = perSeat(seatIndexSchema);

export const dealSchema = v.strictObject({
  /** The id of the cluster whose seats these are. */
  cluster: shortDigestSchema,
  /** The seat that crashes next, or that tells the lie; `null` while the cluster has no leader to crash. */
  actor: v.nullable(seatIndexSchema),
  /** The seats that vote for both words of the lie. */
  accomplices: seatsSchema,
  /** The seats that are told the second word. */
  victims: seatsSchema,
  /** The seats that did not run when the roles were dealt. They have no part. */
  away: seatsSchema,
  /** The seats that have crashed as the actor. */
  crashed: seatsSchema,
});
/** The roles in one group. */
export type Deal = Of<typeof dealSchema>;

/** The first or the second word of a lie; `null` for neither. */
const versionSchema = v.nullable(v.picklist([0, 1]));

export const toldLieSchema = v.strictObject({
  group: groupNumberSchema,
  words: wordPairSchema,
  /** The votes that a word needs under the cluster's protocol. */
  quorum: integerSchema,
  seats: perSeat(
    v.strictObject({
      /** `null` stands for a bot. */
      id: v.nullable(replicaIdSchema),
      role: v.picklist(['liar', 'accomplice', 'honest', 'away']),
      /** The word that the liar proposed to this honest replica. */
      told: versionSchema,
      /** The first of the two words that this honest replica has executed, by its own report. */
      says: versionSchema,
      isConvicted: v.boolean(),
    }),
  ),
});
/** The lie of one group: who was told what, and what each copy then said. */
export type ToldLie = Of<typeof toldLieSchema>;

export const trialSchema = v.strictObject({
  /** `null` until the cluster is ready. */
  deal: v.nullable(dealSchema),
  /** `null` until the group is done. */
  outcome: v.nullable(
    v.strictObject({
      /** Whether the cluster replaced its leader, stopped, or broke. That is what the experiment counts. */
      hasEffect: v.boolean(),
      /** Whether more replicas have lied than the roles say. */
      hasFurtherLiars: v.boolean(),
    }),
  ),
  /** `null` until a leader has proposed two words. */
  lie: v.nullable(toldLieSchema),
});
/** One group's part in one try of an experiment. */
export type Trial = Of<typeof trialSchema>;

export const experimentCountSchema = v.strictObject({
  experiment: experimentNameSchema,
  /** The groups that did the experiment as its roles say, and those of them in which it had its effect. */
  clusters: integerSchema,
  withEffect: integerSchema,
  /** The groups that had further liars. */
  apart: v.strictObject({ clusters: integerSchema, broken: integerSchema }),
});
/** The count of one try. */
export type ExperimentCount = Of<typeof experimentCountSchema>;
export const experimentCountsSchema = v.pipe(
  v.array(experimentCountSchema),
  v.maxLength(experimentNames.length),
);

/** How many groups are done. */
export const groupsDoneIn = ({ clusters, apart }: ExperimentCount): number =>
  clusters + apart.clusters;

export const experimentResultSchema = v.strictObject({
  count: experimentCountSchema,
  /** The lie of a typical group; `null` if no group has told one. */
  example: v.nullable(toldLieSchema),
});
export type ExperimentResult = Of<typeof experimentResultSchema>;
