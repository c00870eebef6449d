import { list } from '#protocols/shared/contract/words.ts';
import {
  agreedLunch,
  allHave,
  atRest,
  card,
  put,
  together,
  type Lesson,
  type ReportedReplica,
} from '../../lesson.ts';
import { stated, type AlsoShown } from '../../scenes/show.ts';

const lunchIn = (entry: string): string => /pizza|soup/.exec(entry)?.[0] ?? 'nothing';

/** By the reports of those who were told, not by that of the liar. */
function whoWasTold(liar: ReportedReplica, honest: readonly ReportedReplica[]): AlsoShown {
  const told = ({ firstEntry }: ReportedReplica): string => lunchIn(firstEntry);
  const stories = [...new Set(honest.map(told))].map((lunch) => {
    const names = honest.filter((one) => told(one) === lunch).map(({ name }) => name);
    return `${list(names)} “${lunch} first”`;
  });
  return {
    headline: `${liar.name} told ${stories.join(', but ')}.`,
    figures: [stated('Different proposals with its signature', 2)],
    arrows: honest.map((one) => [liar, one, told(one)]),
  };
}

export const findTheLiar: Lesson = {
  id: 'find-the-liar',
  title: 'Find the liar',
  chapter: 7,
  minutes: 10,
  goal: 'Try to find a secret liar among the replicas of PBFT.',
  assumes: ['one-liar'],
  notes: {
    belief: 'The majority sees through lies.',
    talk: 'Without signatures, how could you tell the liar from somebody who falsely accuses it?',
  },
  steps: [
    {
      title: 'Cards',
      cluster: { protocol: 'pbft', seats: 4, seatsMax: 7 },
      ask: {
        given:
          'One replica is the primary: it puts the commands in order. It will tell some replicas that pizza comes first, and the others that soup does.',
        text: 'Will the honest replicas end with different lunches?',
        answers: [
          'No. All get the same.',
          'Yes. Each believes what it was told.',
          'They stop for ever.',
        ],
        right: 0,
        why: 'Replicas compare what they were told before they execute it. Two different stories cannot both get a quorum.',
      },
      say: 'Everybody with a seat gets a secret card. The screens hide who the primary is.',
      acts: [
        card(
          'L',
          'You are the liar. You tell some “pizza first”, and others “soup first”. Deny it.',
          { lie: 'PB1' },
        ),
        together(
          card(
            'A',
            'You are honest. You order pizza. Later, tell the others what you were told.',
            put('lunch', 'pizza'),
          ),
        ),
        together(
          card(
            'B',
            'You are honest. You order soup. Later, tell the others what you were told.',
            put('lunch', 'soup'),
          ),
        ),
        card('all', 'You are honest. You only vote. Later, tell the others what you were told.'),
      ],
      clue: (entry) => `“I was told ${lunchIn(entry)} first.”`,
      waits: 'both lunches',
      until: (seen) =>
        atRest(seen) &&
        allHave(
          seen.all.filter((one) => one !== seen.L),
          agreedLunch(seen),
        ),
      settles: true,
      show: (seen) => ({
        figures: [stated('The lunch of every honest replica', agreedLunch(seen) ?? 'none')],
      }),
      result: (seen) => `All honest replicas have ${agreedLunch(seen)}.`,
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
      say: 'The evidence is opened.',
      look: 'evidence',
      waits: 'evidence',
      until: ({ convicted }) => convicted.length > 0,
      settles: true,
      show: ({ L, all }) =>
        whoWasTold(
          L,
          all.filter((one) => one !== L),
        ),
      result: ({ convicted }) =>
        `It was ${list(convicted.map(({ name }) => name))}, who signed two different proposals for one slot.`,
    },
  ],
  verdict:
    'A liar can contradict itself and cause a delay. It cannot sign for others. If it signs two different stories, its own signatures convict it.',
};
