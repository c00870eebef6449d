import { list } from '#protocols/shared/contract/words.ts';
import {
  allHaveLunch,
  roleAct,
  writeLunchAct,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import {
  causesAboveFirstWrite,
  firstCommittedWrite,
  pizzaAndSoupCommands,
} from '../../scenes/missing-rule.ts';
import {
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const otherBranch = { protocol: 'hotstuff', seats: 4, scenario: 'no-lock' } as const;

const locksAboveBlock =
  (title: string) =>
  (observed: ObservedCluster): StepPicture => {
    const forSoup = votesHeldBy(observed, observed.B).filter(({ value }) => value.includes('soup'));
    const locks: SeatRow = {
      label: 'was locked on',
      cellOf: (one) =>
        !one.isLying &&
        observed.historyOf(one).some(({ replica }) => replica.lock?.value.includes('pizza'))
          ? valueCell('pizza', 'locked')
          : null,
    };
    const votes: SeatRow = {
      label: 'vote for soup instead',
      cellOf: (one) => {
        if (one.notes.some(({ reason }) => reason === 'locked'))
          return markedCell(textCell('refused', 'fault'));
        return forSoup.some(({ sender }) => sender === one) ? textCell('yes') : null;
      },
    };
    return causesAboveFirstWrite(observed, title, [locks, votes], 'first block');
  };

/** The same lie without the lock, and with it. Both have the paper's pacemaker, where only the lock protects a commit. */
const lockSteps: readonly LessonStep[] = [
  {
    title: 'No lock',
    cluster: { ...otherBranch, bug: 'lock-not-checked' },
    ask: {
      given:
        'Now voters ignore their locks. Only {L} commits pizza, and crashes. The leader {A} lies, and proposes soup instead.',
      text: 'Can soup take its place?',
      answers: [
        'No. Pizza has certificates.',
        'Only with two liars.',
        'Yes. It gets certificates too.',
      ],
      right: 2,
      why: 'A certificate only rules out another block in the same view. In later views, the locks protect a block that somebody may have committed.',
    },
    caption: 'This HotStuff lacks one rule: voters ignore their locks.',
    acts: [
      roleAct('L', 'Commit pizza, crash, and let {A} propose soup instead', { play: [0, 1_500] }),
    ],
    show: locksAboveBlock('Without the lock rule'),
    waits: 'the others to commit',
    until: ({ B, C }) => B.committed > 0 && C.committed > 0,
    settles: true,
    result: ({ L, B, C }) =>
      [L, B, C].map(firstCommittedWrite).join() === 'pizza,soup,soup'
        ? '{L} has committed pizza. {B} and {C} have committed soup in the same place, after votes against their locks: the logs contradict each other.'
        : unexpectedOutcome('Soup has not replaced a committed block.'),
  },
  {
    title: 'With it',
    cluster: { ...otherBranch, bug: 'paper-pacemaker' },
    caption: 'Now HotStuff has its rule: no vote against the lock without a newer certificate.',
    acts: [roleAct('L', 'Play the same steps again', { play: [0, 1_500] })],
    show: locksAboveBlock('With the lock rule'),
    waits: 'the others to commit',
    until: ({ B, C }) => B.committed > 0 && C.committed > 0,
    result: ({ L, B, C }) =>
      [L, B, C].every((one) => firstCommittedWrite(one) === 'pizza')
        ? '{B} and {C} kept to their locks, and refused to vote for soup. So {L}, {B} and {C} have committed pizza in the same place.'
        : unexpectedOutcome('The locks have not protected pizza.'),
  },
];

/** What a block is after one, two and three certificates. */
const stages = [
  { ...valueCell('pizza', 'open'), note: 'prepared' },
  { ...valueCell('pizza', 'locked'), note: 'locked' },
  markedCell({ ...valueCell('pizza', 'done'), note: 'committed' }),
];

/** The first three views in a row that have a certificate. Until there are three: the newest ones without a gap. */
function certifiedInARow({ events }: ObservedCluster): readonly number[] {
  const views = [...new Set(events('certified').map(({ number }) => number))].sort((a, b) => a - b);
  let run: readonly number[] = [];
  for (const view of views) {
    if (run.length < stages.length) run = run.at(-1) === view - 1 ? [...run, view] : [view];
  }
  return run;
}

function certificatesAboveBlock(observed: ObservedCluster): StepPicture {
  const views = certifiedInARow(observed);
  const isCommitted = observed.all.some((one) => allHaveLunch([one], 'pizza'));
  const empty = textCell('', 'missing');
  const certificates = stages.map((_, i) =>
    i < views.length ? { ...textCell('certificate', 'done'), note: `view ${views[i]}` } : empty,
  );
  const block = stages.map((cell, i) =>
    i < views.length && (cell.state !== 'done' || isCommitted) ? cell : empty,
  );
  const rows = [
    { label: 'Rounds of votes', cells: certificates },
    { label: 'The block after each', cells: block },
  ];
  return { panels: [tallyPanel('', rows)] };
}

export const isItFinalLesson: Lesson = {
  id: 'is-it-final',
  title: 'Is it committed yet?',
  subject: 'Quorum certificates',
  chapter: 9,
  minutes: 6,
  goal: 'Follow one block of HotStuff until it is committed.',
  assumes: ['one-liar'],
  notes: {
    belief: 'A certificate is a decision.',
    talk: 'Who knows of a certificate at the moment when it is formed? What if that replica crashes?',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'hotstuff', seats: 4, profile: 'lecture' },
      ask: {
        given:
          'A leader puts pizza into a block. Three of four replicas vote for it: their votes are a certificate.',
        text: 'Does one certificate commit the block?',
        answers: [
          'No. It takes more of them.',
          'Yes. A quorum has voted for it.',
          'Only for the leader.',
        ],
        right: 0,
        why: 'At first only one replica knows the certificate. Another block could still win, until a quorum holds a lock on this one.',
      },
      caption:
        'In each view, a new leader adds a block, and the replicas vote for the whole chain.',
      acts: [writeLunchAct('A', 'pizza')],
      show: certificatesAboveBlock,
      waits: 'pizza to be committed',
      until: ({ all }) => allHaveLunch(all, 'pizza'),
      settles: true,
      result: (observed) => {
        const views = certifiedInARow(observed);
        return views.length < stages.length
          ? unexpectedOutcome('The replicas reported no three certificates in a row.')
          : `It took three certificates in a row to commit pizza: those of views ${list(views.map(String))}.`;
      },
    },
    ...lockSteps,
  ],
  verdict:
    'In HotStuff, the first certificate prepares a block, the second locks it, and the third commits it. Their views must follow each other without a gap.',
};
