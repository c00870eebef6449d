/** Experiments as items of an agenda. A lie has a prediction before it, and slides after it. Crashes have neither. */
import { isSame } from '#protocols/shared/kit/same.ts';
import { countsLike } from '#runtime/groups/experiments/results.ts';
import {
  experiments,
  type ExperimentName,
  type ExperimentResult,
} from '#runtime/hall/experiment-messages.ts';
import { experimentTexts } from '#ui/screens/groups/experiments/experiment-text.ts';
import type { LessonQuestion } from '../lesson.ts';
import { experimentOfRun, isQuestionPhase } from '../lesson-run.ts';
import type { LessonRun } from '../messages.ts';
import type { GroupsItem } from './agenda.ts';

/** The usual length of each experiment, and the lesson that a person without a class plays instead. */
const plans = {
  'leader-crash': { minutes: 3, alone: 'two-are-left' },
  'lost-quorum': { minutes: 2, alone: 'two-are-left' },
  'raft-liar': { minutes: 4, alone: 'one-liar' },
  'pbft-liar': { minutes: 5, alone: 'one-liar' },
  'pbft-conspiracy': { minutes: 5, alone: 'two-ledgers' },
} as const;

export const experimentItemOf = (experiment: ExperimentName): GroupsItem => ({
  type: 'groups',
  protocol: experiments[experiment].protocol,
  instruction: experimentTexts[experiment].instruction,
  experiment,
  ...plans[experiment],
});

interface ExperimentLesson {
  readonly ask: LessonQuestion & { readonly answers: readonly string[]; readonly right: number };
  /**
   * Each slide draws the real lie of one group: who was told what, or who can vote for what. A caption states a rule, so
   * it stays true if no group has a result.
   */
  readonly slides: readonly {
    readonly title: string;
    readonly picture: 'lie' | 'votes';
    readonly caption: string;
  }[];
}

const text = 'What happens to the honest copies?';

export const experimentLessons: Readonly<Partial<Record<ExperimentName, ExperimentLesson>>> = {
  'raft-liar': {
    ask: {
      given:
        'In each group, the Raft leader will lie. It tells some replicas “soup”, and the others “rice”.',
      text,
      answers: [
        'They stay equal: the majority wins.',
        'They end up with different words.',
        'They notice the lie, and stop.',
      ],
      right: 1,
      why: 'Only the leader counts the majority, and the followers believe it. They never compare their words with each other.',
    },
    slides: [
      {
        title: 'The lie',
        picture: 'lie',
        caption:
          'Telling different things to different replicas is equivocation. A Raft follower believes its leader, and asks nobody else.',
      },
    ],
  },
  'pbft-liar': {
    ask: {
      given: 'Now the groups run PBFT, another protocol. Its leader will tell the same lie.',
      text,
      answers: [
        'They stay equal.',
        'They end up with different words.',
        'They never change again.',
      ],
      right: 0,
      why: 'Among four replicas, a word needs three votes. Two words need six. With one liar who votes twice, there are only five.',
    },
    slides: [
      {
        title: 'The lie',
        picture: 'lie',
        caption:
          'Each PBFT replica tells all others what it heard: that is its vote. A word needs enough votes. An outvoted replica gets the winner from the others.',
      },
      {
        title: 'The votes',
        picture: 'votes',
        caption:
          'An honest replica votes for only one word. So with one liar, two words cannot both get a quorum, even if nobody catches the liar.',
      },
    ],
  },
  'pbft-conspiracy': {
    ask: {
      given: 'PBFT again, but now the leader has help. In a group of four, two will lie together.',
      text,
      answers: [
        'They stay equal: PBFT is made for liars.',
        'They notice the lie, and stop in time.',
        'They end up with different words.',
      ],
      right: 2,
      why: 'Two liars among four make six votes: enough for two words. PBFT needs 3f + 1 replicas for f liars. Two liars need seven, with a quorum of five.',
    },
    slides: [
      {
        title: 'The lie',
        picture: 'lie',
        caption:
          'The liars vote for both words. So each honest replica sees enough votes for the word that it was told. Catching the liars does not undo the fork.',
      },
      {
        title: 'The votes',
        picture: 'votes',
        caption:
          'Two quorums always share some replicas. An honest one would not vote for both words. But here all shared replicas are liars.',
      },
    ],
  },
};

/** Copies the newest results into `run`, once its groups are back. Returns `run` itself if nothing has changed. */
export function withGroupResults(run: LessonRun, results: readonly ExperimentResult[]): LessonRun {
  const experiment = experimentOfRun(run);
  const own = results.find(({ count }) => count.experiment === experiment);
  if (!experiment || !own || !experimentLessons[experiment] || isQuestionPhase(run)) return run;
  const groupResults = { counts: countsLike(experiment, results), lie: own.example };
  return isSame(groupResults, run.groupResults) ? run : { ...run, groupResults };
}
