/**
 * The data that a hall carries for lessons: one view for all guests, and each guest's vote. The lessons define the view
 * and its schemas. The hall reads only the fields that are declared here.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { sceneLimits, type ClusterScene } from './cluster-scene.ts';

interface LessonContent {
  /**
   * The lesson's phase. Guests vote in `ask`. In `setup`, `act` and `watch`, `scene` is live, and is sent at most once
   * a second.
   */
  readonly phase: 'ask' | 'voted' | 'setup' | 'act' | 'watch' | 'result' | 'verdict';
  readonly scene: ClusterScene | null;
  /** The current question, if any. A guest sends a vote only if it is for this `turn` (round of voting). */
  readonly question: { readonly turn: number } | null;
  /** The data that changes every second. It is sent in a small separate message. */
  readonly progress: object;
  /** The record of the finished lesson. `null` while its steps run; guests cannot write during that time. */
  readonly record: object | null;
}

/** What the hall shows: a lesson, the end of a workshop, or neither. */
export interface HallContent {
  readonly lesson: LessonContent | null;
  readonly summary: object | null;
}

export const emptyHallContent = { lesson: null, summary: null } as const;

/** The schemas by which a guest validates broadcasts. They must bound every text, list and number. */
export interface HallContentSchemas<View extends HallContent = HallContent> {
  /** The schema of the hall's view. It must accept {@link emptyHallContent}. */
  readonly view: v.GenericSchema<unknown, View>;
  readonly progress: v.GenericSchema<unknown, NonNullable<View['lesson']>['progress']>;
  /** The schema of the running cluster's scene outside lessons. An activity may add its own panel to that scene. */
  readonly scene: v.GenericSchema<unknown, ClusterScene>;
}

/**
 * How many of the guests' latest keys and values the host lists, with their writers, for a lecturer's remote. This
 * covers two batches of writes.
 */
export const latestWritesMax = 32;

/** The most answers that a question may offer. An accusation offers one for each seat. */
export const voteAnswersMax = sceneLimits.seatsMax;

export const audienceVoteSchema = v.strictObject({
  turn: integerSchema,
  answer: v.pipe(integerSchema, v.maxValue(voteAnswersMax - 1)),
});
/** One person's answer to a question. `turn` identifies the round of voting. */
export type AudienceVote = DeepReadonly<v.InferOutput<typeof audienceVoteSchema>>;

export const ownAudienceVotesSchema = v.strictObject({
  /** The person's newest vote that the presenter has counted and stored. It serves as the acknowledgement. */
  vote: v.nullable(audienceVoteSchema),
  /** The person's score; `null` unless the room keeps scores. */
  score: v.nullable(integerSchema),
});
/** One person's counted vote and score, which the presenter sends only to that person. */
export type OwnAudienceVotes = DeepReadonly<v.InferOutput<typeof ownAudienceVotesSchema>>;
