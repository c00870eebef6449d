import {
  roleAct,
  secretCardAct,
  crashAction,
  cutOffAction,
  healAction,
  isReplicaUp,
  restartAction,
  asSimultaneousAct,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { markedCell, textCell, type StepPicture } from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';

/** Why a replica is silent: crashed, asleep or cut off; `null` if it runs and is connected. */
function silenceOf({ condition, cutTo, voters }: ReportedReplica): string | null {
  if (condition === 'running')
    return cutTo.length > 0 && cutTo.length >= voters.length - 1 ? 'cut off' : null;
  return condition === 'paused' ? 'asleep' : 'crashed';
}

/**
 * A table of each replica's secret card and current state. It must not use the history of reports, because the
 * presenter loses that in a reload while this lesson keeps running.
 */
function cardsAndNow({ A, B, C, leader }: ObservedCluster): StepPicture {
  const cards = new Map([
    [A, 'crashed'],
    [B, 'asleep'],
    [C, 'cut off'],
  ]);
  const silenceCell = (silence?: string | null) =>
    silence ? { ...textCell(silence, 'fault'), note: 'silent' } : textCell('runs');
  const nowCell = (one: ReportedReplica) => {
    if (silenceOf(one) || one.term !== leader?.term) return silenceCell(silenceOf(one));
    const cell = textCell(one === leader ? 'leads' : 'follows', 'done');
    return cards.has(one) ? markedCell({ ...cell, note: 'back' }) : cell;
  };
  const rows = [
    { label: 'its card', cellOf: (one: ReportedReplica) => silenceCell(cards.get(one)) },
    { label: 'now', cellOf: nowCell },
  ];
  return { hasRing: false, panels: [seatTable('', rows)] };
}

export const deadOrSlowLesson: Lesson = {
  id: 'dead-or-slow',
  title: 'Dead, asleep, or cut off?',
  subject: 'Failure detection',
  chapter: 3,
  minutes: 6,
  goal: 'Try to tell a crash from a pause and from a cut link.',
  assumes: [],
  notes: {
    belief: 'One can tell that a replica is dead.',
    talk: 'How long should a replica wait before it replaces a silent leader?',
  },
  steps: [
    {
      title: 'Cards',
      cluster: { protocol: 'raft', seats: 5 },
      caption: 'One replica will crash, one will sleep, and one will be cut off.',
      acts: [
        secretCardAct('A', 'Your replica crashes. Tell nobody.', crashAction),
        secretCardAct('B', 'Your replica goes to sleep. Tell nobody.', { control: 'pause' }),
        secretCardAct('C', 'Your replica is cut off. Tell nobody.', cutOffAction),
        secretCardAct('all', 'Your replica keeps running.'),
      ].map(asSimultaneousAct),
      waits: 'three replicas to fall silent',
      until: ({ leader, A, B }) => !leader && !isReplicaUp(A) && !isReplicaUp(B),
    },
    {
      title: 'Guess',
      ask: {
        given: 'These three no longer answer. That is all that the other replicas know.',
        text: 'Which one has crashed?',
        suspects: ['A', 'B', 'C'],
        right: 'A',
        why: 'A guess is right one time in three. Waiting longer does not help: all three stay equally silent.',
        situation: { remarks: { A: 'silent', B: 'silent', C: 'silent' } },
      },
      caption: 'The cards are no longer secret.',
      waits: 'the cards',
      until: ({ A, B, C }) =>
        A.condition === 'crashed' && B.condition === 'paused' && isReplicaUp(C),
      settles: true,
      recap: 'All equally silent',
      result: () => '{A} has crashed. {B} sleeps. {C} runs, but is cut off.',
    },
    {
      title: 'Return',
      acts: [
        roleAct('A', 'Restart', restartAction),
        roleAct('B', 'Wake up', { control: 'wake' }),
        roleAct('C', 'Heal the links', healAction),
      ],
      caption: 'The other replicas never learn why these three were silent.',
      show: cardsAndNow,
      waits: 'a leader',
      until: ({ all, leader }) => all.every((one) => isReplicaUp(one) && one.term === leader?.term),
      result: ({ leader }) =>
        `{A}, {B} and {C} are back, whatever had made them silent. ${leader?.name} leads, and the others follow.`,
    },
  ],
  verdict:
    'A timeout is only a guess. A protocol must stay correct when a “dead” replica comes back.',
};
