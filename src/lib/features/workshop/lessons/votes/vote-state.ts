/** How the votes of a run begin and end, and when everybody learns their counts. */
import type { Ballots } from './ballots.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonRecord, LessonRun, VoteState } from '../messages.ts';
import {
  answerChoicesOf,
  lessonRecordOf,
  resultsSettlingQuestion,
  lessonStepOf,
  voteStateOf,
} from '../lesson-run.ts';

/** Opens a vote if `run` has just reached a question. */
export function withOpenedVote(run: LessonRun, isByName: boolean): LessonRun {
  if (run.phase !== 'ask' || voteStateOf(run)) return run;
  const voteState: VoteState = {
    step: run.step,
    turns: [run.turn],
    phase: 'ask',
    isByName,
    counts: [],
  };
  return { ...run, votes: [...run.votes, voteState] };
}

/** Applies `change` to the vote of the current step. */
export const withVoteChange = (run: LessonRun, change: Partial<VoteState>): LessonRun => ({
  ...run,
  votes: run.votes.map((one) => (one.step === run.step ? { ...one, ...change } : one)),
});

/** The votes so far, by round and answer. */
export function voteCountsOf(
  lesson: Lesson,
  run: LessonRun,
  voteState: VoteState,
  ballots: Ballots,
): VoteState['counts'] {
  const { ask } = lessonStepOf(lesson, voteState);
  const answers = ask ? answerChoicesOf(lesson, run, ask).answers.length : 0;
  return voteState.turns.map((turn) => ballots.counts(turn, answers));
}

/** Publishes the counts only with the result, or when the second round closes, so that they influence no vote. */
export function withVoteCounts(lesson: Lesson, run: LessonRun, ballots: Ballots): LessonRun {
  const isDue = ({ step, turns, phase, counts }: VoteState): boolean =>
    counts.length === 0 &&
    phase !== 'ask' &&
    (turns.length > 1 || resultsSettlingQuestion(lesson, run, step) !== null);
  if (!run.votes.some(isDue)) return run;
  const votes = run.votes.map((one) =>
    isDue(one) ? { ...one, counts: voteCountsOf(lesson, run, one, ballots) } : one,
  );
  return { ...run, votes };
}

/** The record of a lesson so far, including hidden counts; `null` if it has neither a vote nor a result. */
export function unfinishedLessonRecord(
  lesson: Lesson,
  run: LessonRun,
  ballots: Ballots,
): LessonRecord | null {
  const votes = run.votes
    .filter(({ turns }) => turns.some((turn) => ballots.answersIn(turn).size > 0))
    .map((one) => ({ ...one, counts: voteCountsOf(lesson, run, one, ballots) }));
  if (votes.length === 0 && run.results.length === 0) return null;
  const record = lessonRecordOf(lesson, { ...run, votes });
  return { ...record, verdict: 'This lesson was not played to its end.' };
}
