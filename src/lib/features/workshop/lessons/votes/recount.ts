/**
 * Recounts closed votes, because a voter may have been removed or readmitted since. A round whose ballots were deleted
 * keeps its old counts.
 */
import type { Ballots } from './ballots.ts';
import type { LessonPage, LessonRecord, LessonRun, Poll, Workshop } from '../messages.ts';
import { isQuestionPhase, voteRoundOf, voteStateOf } from '../lesson-run.ts';

function countsIn(ballots: Ballots, turn: number | undefined, answers: number): number[] | null {
  return turn !== undefined && ballots.hasRound(turn) ? ballots.counts(turn, answers) : null;
}

/** Recounts the published votes of `run`. Counts that are still hidden stay hidden. */
function recountedRun(run: LessonRun, ballots: Ballots): LessonRun {
  const votes = run.votes.map((vote) => ({
    ...vote,
    counts: vote.counts.map((round, i) => countsIn(ballots, vote.turns[i], round.length) ?? round),
  }));
  return { ...run, votes };
}

function recountedPoll(poll: Poll, ballots: Ballots): Poll {
  const last = countsIn(ballots, poll.turns.at(-1), poll.answers.length);
  const first = countsIn(ballots, poll.turns.at(-2), poll.answers.length);
  const answers = poll.answers.map(({ text, count, before }, i) => ({
    text,
    count: last?.[i] ?? count,
    before: first?.[i] ?? before,
  }));
  return { ...poll, answers };
}

export const recountedRecord = (record: LessonRecord, ballots: Ballots): LessonRecord => ({
  ...record,
  polls: record.polls.map((poll) => recountedPoll(poll, ballots)),
});

function recountedPage(page: LessonPage, ballots: Ballots): LessonPage {
  const run = recountedRun(page.run, ballots);
  const voteState = isQuestionPhase(run) ? voteStateOf(run) : undefined;
  const turn = voteState && voteRoundOf(voteState);
  const answered =
    turn !== undefined && ballots.hasRound(turn) ? ballots.answersIn(turn).size : page.answered;
  return { run, answered, voters: page.voters - page.answered + answered };
}

export function recountedWorkshop(workshop: Workshop, ballots: Ballots): Workshop {
  const { run, earlier, past } = workshop;
  return {
    ...workshop,
    run: run && recountedRun(run, ballots),
    past: past.map((record) => recountedRecord(record, ballots)),
    ...(earlier && { earlier: recountedPage(earlier, ballots) }),
  };
}
