import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import {
  majorityLunch,
  allHaveLunch,
  isQuiescent,
  secretCardAct,
  putAction,
  asSimultaneousAct,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { equivocationPicture, firstProposalsOf } from '../../scenes/equivocation.ts';
import { markedCell, textCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';

const lunchIn = (entry: string): string => /pizza|soup/.exec(entry)?.[0] ?? 'nothing';
const honestOf = ({ all, L }: ObservedCluster) => all.filter((one) => one !== L);

/** The liar's proposals and the honest replicas' values, sorted and without names: the cards are still secret. */
function storiesAndLunches(observed: ObservedCluster): StepPicture {
  const stories = firstProposalsOf(observed).map((story) => ({
    ...valueCell(story, 'open'),
    note: 'comes first',
  }));
  const lunches = honestOf(observed)
    .map(({ store }) => store['lunch'] ?? '')
    .sort()
    .map((lunch) => (lunch ? markedCell(valueCell(lunch, 'done')) : textCell('', 'missing')));
  const rows = [
    { label: 'What the liar said', cells: stories },
    { label: 'Each honest replica’s lunch', cells: lunches },
  ];
  return { panels: [tallyPanel('', rows)] };
}

export const findTheLiarLesson: Lesson = {
  id: 'find-the-liar',
  title: 'Find the liar',
  subject: 'Byzantine fault detection',
  chapter: 7,
  minutes: 10,
  goal: 'Try to find a secret liar among the replicas of PBFT.',
  assumes: ['one-liar'],
  notes: {
    belief: 'The majority sees through lies.',
    talk: 'Without signatures, how could you tell the liar from somebody who falsely accuses it?',
    caveat:
      'The liar is the primary, and every replica must know its primary. Only the screens hide it: the console of a browser shows who it is. Ask the room to play without the console.',
  },
  steps: [
    {
      title: 'Cards',
      cluster: { protocol: 'pbft', seats: 4, seatsMax: 7 },
      ask: {
        given:
          'The primary sets the order. It will tell some replicas “pizza first”, and others “soup first”.',
        text: 'Which lunch will the honest replicas have?',
        answers: [
          'Each has what it was told.',
          'All have the same one.',
          'None. They stop for ever.',
        ],
        right: 1,
        why: 'Replicas compare what they were told. Under one primary, two proposals for a slot cannot both get a quorum.',
        situation: { will: { L: 'send conflicting proposals' } },
      },
      caption: 'The screens hide who the primary is.',
      acts: [
        secretCardAct(
          'L',
          'You are the liar. You tell some “pizza first”, and others “soup first”. Deny it.',
          { lie: pbftLie.equivocate },
        ),
        asSimultaneousAct(
          secretCardAct(
            'A',
            'You are honest. You order pizza. Later, tell the others what you were told.',
            putAction('lunch', 'pizza'),
          ),
        ),
        asSimultaneousAct(
          secretCardAct(
            'B',
            'You are honest. You order soup. Later, tell the others what you were told.',
            putAction('lunch', 'soup'),
          ),
        ),
        secretCardAct(
          'all',
          'You are honest. You only vote. Later, tell the others what you were told.',
        ),
      ],
      clue: (entry) => `“I was told ${lunchIn(entry)} first.”`,
      show: storiesAndLunches,
      waits: 'both lunches',
      until: (observed) =>
        isQuiescent(observed) && allHaveLunch(honestOf(observed), majorityLunch(observed)),
      settles: true,
      result: (observed) =>
        `${firstProposalsOf(observed).length > 1 ? 'The liar sent conflicting proposals. Still, all' : 'All'} honest replicas have ${majorityLunch(observed)}.`,
    },
    {
      title: 'Accuse',
      ask: {
        given:
          'Each card now ends with “I was told …”. Everybody says that one sentence aloud. The liar only pretends.',
        text: 'Who is the liar?',
        suspects: 'all',
        right: 'L',
        why: 'What people say proves nothing. A signature does: only {L} can sign as {L}.',
      },
      caption: 'The primary signs each proposal for a slot: a place in the log.',
      show: equivocationPicture,
      waits: 'evidence',
      until: ({ convicted }) => convicted.length > 0,
      settles: true,
      result: ({ convicted }) =>
        `One slot got two different proposals. The two signatures prove that ${joinNames(convicted.map(({ name }) => name))} lied.`,
    },
  ],
  verdict:
    'A liar can contradict itself and cause a delay. It cannot sign for others. If it signs conflicting proposals, its own signatures convict it.',
};
