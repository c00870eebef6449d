/**
 * The public view of a lesson, which every screen may show. The hall gets it ready to display, with names, so its page
 * loads no lesson and no protocol. Its size does not grow with the number of people.
 */
import * as v from 'valibot';
import { applicationNames } from './applications/applications.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { agendaPositionSchema, agendaItemRouteSchema } from './agenda/agenda.ts';
import {
  topScoresSchema,
  lessonLimits,
  lessonPhases,
  pollSchema,
  lessonProgressSchema,
  lessonRecordSchema,
  findingSchema,
  groupResultsEntries,
} from './messages.ts';
import { realWorldCaseSchema } from './real-world-case.ts';
import type { HallContentSchemas, OwnAudienceVotes } from '#runtime/hall/content.ts';
import { perSeat } from '#runtime/hall/group-limits.ts';
import { sceneReplaySchema, clusterSceneSchema } from './scenes/scene-schema.ts';

const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const text = textSchema(2_000);

const questionSchema = v.strictObject({
  /** The id of this round, which each vote carries. It changes when the question is asked again, not on a restart. */
  turn: integerSchema,
  round: v.picklist([1, 2]),
  /** Whether the lecturer may save who answered what. Every voter's screen must say so. */
  isByName: v.boolean(),
  given: text,
  text,
  /** The choices. `answer` is the number that a voter sends. `letteredAnswersOf` puts them in order for a screen. */
  answers: list(v.strictObject({ answer: integerSchema, text }), lessonLimits.answersMax),
  /** Whether the question asks voters to pick a suspect, so that each choice is a player's name. */
  isAccusation: v.boolean(),
});

export const publicLessonViewSchema = v.strictObject({
  id: textSchema(64),
  title: text,
  /** The lesson's subject; empty for an agenda item that is not a lesson. */
  subject: text,
  /** The position in the agenda; absent for a lesson outside an agenda. */
  place: v.optional(agendaPositionSchema),
  /** Describes an agenda item that has no cluster; absent otherwise. `route` is the page for playing it alone. */
  item: v.optional(
    v.strictObject({
      type: v.picklist(['question', 'sentence', 'scenario', 'groups', 'alone']),
      route: v.nullable(agendaItemRouteSchema),
    }),
  ),
  /** What a slide shows after a lie in groups. `names` are those of the lie's seats. */
  groupResults: v.optional(
    v.strictObject({
      picture: v.picklist(['lie', 'votes', 'counts']),
      ...groupResultsEntries,
      names: perSeat(text),
    }),
  ),
  /** Whether a lecturer wrote the view's texts. They may then be in any language, and have no glossary terms. */
  isCustomText: v.optional(v.boolean()),
  turn: integerSchema,
  step: integerSchema,
  phase: v.picklist(lessonPhases),
  epoch: integerSchema,
  steps: list(text, lessonLimits.stepsMax),
  /** Whether the screen must show nothing of the running cluster, but only `scene`. */
  isHidden: v.boolean(),
  /** In a room: whether the presenter's tab simulates the step's cluster. */
  isSimulated: v.boolean(),
  /** Whether the view shows an unexpected result, from which the lesson cannot continue. */
  isUnexpected: v.boolean(),
  /** The application of the step's cluster, if any. Its terms take priority in the glossary. */
  application: v.nullable(v.picklist(applicationNames)),
  /**
   * The picture to draw: the situation at a question, the live picture while a step runs, and the final one at a
   * result. While a step runs, it is `null` if the cluster is starting or `isHidden`.
   */
  scene: v.nullable(clusterSceneSchema),
  /** The scenes that led to the result; `null` in every other phase. */
  replay: v.nullable(sceneReplaySchema),
  /** The pictures of the lesson's results that the verdict shows again. A label may be empty. */
  recap: list(v.strictObject({ label: text, scene: clusterSceneSchema }), lessonLimits.recapMax),
  /** The main text on screen: the instructions (one line per act), what the step waits for, its result, or the verdict. */
  caption: text,
  /** While a step runs: a sentence about the situation before anybody has pressed a button. */
  setting: text,
  /** How many people or bots have a button, while the step waits for their presses; else 0. */
  actors: integerSchema,
  /**
   * A short warning beside `caption`, shown even on a wall: the result is simulated or doubtful, or the lesson is
   * blocked.
   */
  warning: text,
  /** A text that names the players on whose reports the result in `caption` is based. */
  source: text,
  /** Details that a wall leaves out: what bots have done, and what happens if a player stays away. */
  status: text,
  progress: lessonProgressSchema,
  /** The current question; `null` outside the phases `ask` and `voted`. */
  question: v.nullable(questionSchema),
  mayAskAgain: v.boolean(),
  /**
   * The vote counts of the question that the result has just answered. In the phase `voted`, it instead has both rounds
   * of a repeated question.
   */
  poll: v.nullable(pollSchema),
  /** The record of the finished lesson; `null` before the verdict. */
  record: v.nullable(lessonRecordSchema),
  /** The lesson's case from real systems; present only at the verdict. */
  realCase: v.optional(realWorldCaseSchema),
  /** The highest scores; `null` unless the room keeps a score. */
  topScores: v.nullable(topScoresSchema),
});
export type PublicLessonView = DeepReadonly<v.InferOutput<typeof publicLessonViewSchema>>;

/** What the hall shows: a lesson, the end of a workshop, or neither. */
export const hallViewSchema = v.strictObject({
  lesson: v.nullable(publicLessonViewSchema),
  summary: v.nullable(
    v.strictObject({
      findings: list(findingSchema, lessonLimits.findingsMax + 1),
      verdicts: list(
        v.strictObject({ title: text, verdict: text, isCustomText: v.optional(v.boolean()) }),
        lessonLimits.recordsPerPage,
      ),
      /** How many earlier verdicts the hall does not get. */
      verdictsOmitted: v.exactOptional(integerSchema),
      topScores: v.nullable(topScoresSchema),
    }),
  ),
});
export type HallView = DeepReadonly<v.InferOutput<typeof hallViewSchema>>;
export type WorkshopSummaryView = NonNullable<HallView['summary']>;

/** The schemas with which a guest in the hall validates its host's broadcasts. */
export const hallContentSchemas: HallContentSchemas<HallView> = {
  view: hallViewSchema,
  progress: lessonProgressSchema,
  scene: clusterSceneSchema,
};

/** One person's answer to the question or the poll on the screen. */
export interface OwnAnswer {
  readonly chosen: number | null;
  /** Whether the presenter has counted and stored `chosen`. */
  readonly isCounted: boolean;
  /** Whether `chosen` is right; `null` until the poll has a right answer, or if this person has not answered. */
  readonly isRight: boolean | null;
  /** Right answers so far; `null` unless the room keeps a score. */
  readonly score: number | null;
}

/**
 * Computes one person's answer to the question on the screen, and whether it is counted and correct.
 * @param own the vote and score that the presenter has last confirmed to this person
 * @param sent the last vote that this person has sent
 */
export function ownAnswer(
  { phase, question, poll }: PublicLessonView,
  { vote, score }: OwnAudienceVotes,
  sent: OwnAudienceVotes['vote'],
): OwnAnswer {
  const turns = poll?.turns ?? (question ? [question.turn] : []);
  const counted = vote && turns.includes(vote.turn) ? vote.answer : null;
  const chosen = phase === 'ask' && sent && sent.turn === question?.turn ? sent.answer : counted;
  const right = poll?.right ?? null;
  const isRight = right === null || chosen === null ? null : chosen === right;
  return { chosen, isCounted: chosen !== null && chosen === counted, isRight, score };
}
