import {
  roleAct,
  countWordInLog,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { majorityRow } from '../../scenes/quorums.ts';
import type { StepPicture, StepTable } from '../../scenes/step-picture.ts';
import { logsTable } from '../../scenes/tables.ts';

const figure8 = { protocol: 'raft', seats: 5, scenario: 'figure-8' } as const;

/** The index for which pizza and soup compete, as in the paper. */
const pizzaIndex = 2;

const logsOf = (observed: ObservedCluster): StepTable =>
  logsTable(observed, { place: 'entry', era: 'term', mark: ['pizza'] });

const firstEntries = (observed: ObservedCluster): StepPicture => ({
  hasRing: false,
  panels: [logsOf(observed)],
});

function copiesOfPizza(observed: ObservedCluster): StepPicture {
  const hasPizza = (one: ReportedReplica): boolean => countWordInLog(one, 'pizza') > 0;
  const copies = majorityRow('Logs with pizza', observed.all, hasPizza, observed.seats);
  return { hasRing: false, panels: [logsOf(observed), tallyPanel('', [copies])] };
}

export const threeOfFiveLesson: Lesson = {
  id: 'three-of-five',
  title: 'On three of five: safe?',
  subject: 'Raft’s commit rule',
  chapter: 5,
  minutes: 10,
  goal: 'Find out when an entry of Raft is safe (Figure 8 of the paper).',
  assumes: ['who-takes-over', 'two-are-left'],
  notes: {
    belief: 'An entry on a majority is committed.',
    talk: 'This is Figure 8 of the Raft paper. Why does a new leader write a no-op at once?',
  },
  commands: ['tea', 'pizza', 'soup', 'rice'].map((value) => ({ op: 'put', key: 'x', value })),
  steps: [
    {
      title: 'Two entries',
      cluster: { ...figure8, bug: 'old-term-committed-by-counting' },
      caption: 'This Raft lacks one rule. Each entry has the term of its leader.',
      acts: [
        roleAct('L', 'Copy pizza to {A}, crash, and let {D} write soup', { play: [0, 1_450] }),
      ],
      show: firstEntries,
      waits: 'both entries',
      until: ({ D }) => countWordInLog(D, 'soup') > 0,
    },
    {
      title: 'Copy',
      caption: 'Pizza and soup want the same place in the log.',
      acts: [
        roleAct('L', 'Crash {D}, lead again, and copy pizza to {B}', { play: [1_450, 2_550] }),
      ],
      show: copiesOfPizza,
      waits: 'a third copy',
      until: ({ B }) => countWordInLog(B, 'pizza') > 0,
      result: ({ L }) =>
        L.committed >= pizzaIndex
          ? 'Pizza is on three of five logs. That is a majority, so {L} has committed pizza.'
          : unexpectedOutcome('{L} has not committed pizza.'),
    },
    {
      title: 'Crash',
      ask: {
        given:
          'Three of five logs have pizza, from term 2. Only {D} has soup, from term 3. {L} crashes, and {D} seeks votes.',
        text: 'Can pizza still be lost?',
        answers: ['Yes. Soup can replace it.', 'No. A majority has it.', 'Only if a disk fails.'],
        right: 0,
        why: 'Voters compare the terms of the last entries, not the number of copies. So {D} gets their votes.',
        situation: { will: { L: 'crash', D: 'seek votes' } },
      },
      caption: 'Voters prefer the log whose last entry has the higher term.',
      acts: [roleAct('D', 'Crash {L}, and stand for election', { play: [2_550, 3_350] })],
      show: firstEntries,
      waits: 'soup to spread',
      until: ({ B }) => countWordInLog(B, 'soup') > 0,
      settles: true,
      recap: 'Without the rule',
      result: () =>
        '{D} leads, and soup has overwritten pizza. But {L} had committed pizza: the logs contradict each other.',
    },
    {
      title: 'With the rule',
      cluster: { ...figure8, bug: 'no-entry-of-its-own' },
      caption: 'Now Raft has its rule: a leader counts copies only for entries of its own term.',
      acts: [roleAct('L', 'Play the same steps again', { play: [0, 3_350] })],
      show: firstEntries,
      waits: 'soup to spread',
      until: ({ B }) => countWordInLog(B, 'soup') > 0,
      recap: 'With it',
      result: ({ L }) =>
        L.committed < pizzaIndex
          ? 'Soup has overwritten pizza. But {L} never committed pizza, so no promise is broken.'
          : unexpectedOutcome('{L} has committed pizza.'),
    },
  ],
  verdict:
    'Copies on a majority are not enough. An entry of an older term is committed only together with one of the leader’s own term.',
};
