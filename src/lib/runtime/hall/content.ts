/**
 * What a hall carries for the lessons: a view for all guests, and each guest's vote. The lessons define the view, and
 * give a guest its schemas. The hall reads only the fields that stand here.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';
import { sceneLimits, type ClusterScene } from './cluster-scene.ts';

interface LessonContent {
  /** Guests vote in `ask`. In `setup`, `act` and `watch`, the `scene` is live, and goes out at most once a second. */
  readonly phase: 'ask' | 'voted' | 'setup' | 'act' | 'watch' | 'result' | 'verdict';
  readonly scene: ClusterScene | null;
  /** A guest sends only a vote for this `turn`. */
  readonly question: { readonly turn: number } | null;
  /** What changes every second. It travels in a small message of its own. */
  readonly progress: object;
  /** `null` while the steps run. The hall cannot write then. */
  readonly record: object | null;
}

/** What the hall shows: a lesson, the end of a workshop, or neither. */
export interface HallContent {
  readonly lesson: LessonContent | null;
  readonly summary: object | null;
}

export const emptyHallContent = { lesson: null, summary: null } as const;

/** A guest drops each broadcast that fails these. They must bound every text, list and number. */
export interface HallContentSchemas<View extends HallContent = HallContent> {
  /** It must accept {@link emptyHallContent}. */
  readonly view: v.GenericSchema<unknown, View>;
  readonly progress: v.GenericSchema<unknown, NonNullable<View['lesson']>['progress']>;
  /** Of the running cluster outside lessons. An activity may put its own panel there. */
  readonly scene: v.GenericSchema<unknown, ClusterScene>;
}

/** The keys and values of guests whose writers the host sends to a remote: those of two batches of writes. */
export const latestWritesMax = 32;

/** The answers to one question. An accusation has one for each seat. */
export const voteAnswersMax = sceneLimits.seatsMax;

export const audienceVoteSchema = v.strictObject({
  turn: integerSchema,
  answer: v.pipe(integerSchema, v.maxValue(voteAnswersMax - 1)),
});
/** `turn`: that of the round. */
export type AudienceVote = Frozen<v.InferOutput<typeof audienceVoteSchema>>;

export const ownAudienceVotesSchema = v.strictObject({
  /** The newest one that the presenter has counted and stored. This confirms it. */
  vote: v.nullable(audienceVoteSchema),
  /** `null` unless the room keeps a score. */
  score: v.nullable(integerSchema),
});
/** What the presenter sends to one person alone. */
export type OwnAudienceVotes = Frozen<v.InferOutput<typeof ownAudienceVotesSchema>>;
