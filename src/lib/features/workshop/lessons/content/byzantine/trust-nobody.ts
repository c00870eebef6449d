import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { allHaveLunch, writeLunchAct, type Lesson, type ObservedCluster } from '../../lesson.ts';
import { textCell, valueCell } from '../../scenes/step-picture.ts';
import {
  commitsRow,
  findSlotRun,
  preparesRow,
  slotFields,
  slotRow,
} from '../../walk-throughs/pbft-slot.ts';
import { messagesWith, sendersOf } from '../../walk-throughs/transmissions.ts';
import { namesOfReplicas, rolesWith, walkThrough } from '../../walk-throughs/walk-through.ts';

/** Finds the recorded messages of PBFT's normal case, by phase (Figure 1 of the paper). */
function findNormalCase(observed: ObservedCluster) {
  const slot = findSlotRun(observed, 0);
  if (!slot) return null;
  const all = observed.transmissions();
  const requests = messagesWith(all, { name: 'Request' }).filter(({ values }) =>
    values.includes('pizza'),
  );
  const replies = messagesWith(all, { name: 'Reply', index: 1 });
  if (sendersOf(slot.commits).length < byzantineQuorum(slot.seats)) return null;
  const phases = [
    { name: 'REQUEST', messages: requests },
    { name: 'PRE-PREPARE', messages: slot.proposals },
    { name: 'PREPARE', messages: slot.prepares },
    { name: 'COMMIT', messages: slot.commits },
    { name: 'REPLY', messages: replies },
  ];
  return { ...slot, phases, replies, roleOf: rolesWith(observed.L, 'primary', 'backup') };
}
const normalCase = walkThrough(findNormalCase);

export const trustNobodyLesson: Lesson = {
  id: 'trust-nobody',
  title: 'Trust no leader',
  subject: 'The phases of PBFT',
  chapter: 8,
  minutes: 7,
  goal: 'Follow each message of one write in PBFT, and see what each phase is for.',
  assumes: ['one-list'],
  notes: {
    belief: 'One round of votes is enough, also if a replica may lie.',
    talk: 'With 3f + 1 replicas, the thresholds are 2f PREPAREs, 2f + 1 COMMITs and f + 1 replies. Why do two quorums always share an honest replica?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'pbft', seats: 4, profile: 'lecture' },
      caption:
        'PBFT works even if one of four lies. {L} is the primary, or leader, of view 0. We record all messages.',
      acts: [writeLunchAct('L', 'pizza')],
      waits: 'all copies',
      until: (observed) =>
        allHaveLunch(observed.all, 'pizza') &&
        observed.isAnswered &&
        normalCase.isRecorded(observed),
    },
    normalCase.review({
      title: 'Propose',
      adds: [0, 1],
      show: (run) => ({
        carries: [...slotFields(run), valueCell('pizza')],
        roleOf: run.roleOf,
        rows: [slotRow(run, 'proposals')],
      }),
      result: () =>
        'A client asked for pizza. {L} sent PRE-PREPARE to the backups, its followers. It proposes a place in the log: slot 1.',
    }),
    normalCase.review({
      title: 'Phase 2',
      ask: {
        given: 'A lying primary could have proposed another command to each backup.',
        text: 'Whom does a backup answer?',
        answers: ['Only the primary.', 'All other replicas.', 'The client that asked.'],
        right: 1,
        why: 'Only by comparing can backups find a lie. With f liars among 3f + 1 replicas, the primary and 2f backups are a quorum. Two quorums share an honest replica.',
      },
      adds: [2],
      settles: true,
      show: (run) => ({
        carries: slotFields(run),
        roleOf: run.roleOf,
        rows: [preparesRow(run), slotRow(run, 'prepares')],
      }),
      result: ({ prepares }) =>
        `${namesOfReplicas(sendersOf(prepares))} sent PREPARE to all. With the proposal and 2 matching PREPAREs, a replica is prepared: in this view, nothing else can get this slot.`,
    }),
    normalCase.review({
      title: 'Phase 3',
      ask: {
        given: 'A replica is prepared. It does not know whether any other is.',
        text: 'What follows “prepared”?',
        answers: ['A second vote.', 'The execution of pizza.', 'A question to the primary.'],
        right: 0,
        why: 'A new primary might never hear from one prepared replica. But 2f + 1 COMMITs show that a quorum is prepared, and no new primary can miss them all.',
      },
      adds: [3],
      settles: true,
      show: (run) => ({
        carries: slotFields(run),
        roleOf: run.roleOf,
        rows: [commitsRow(run), slotRow(run, 'commits')],
      }),
      result: ({ commits }) =>
        `${namesOfReplicas(sendersOf(commits))} sent COMMIT: “I am prepared.” With 3 of these, a quorum, a replica commits. Now pizza survives even a change of the primary.`,
    }),
    normalCase.review({
      title: 'Reply',
      adds: [4],
      recap: 'A write in PBFT',
      show: (run) => ({
        carries: [textCell('the result')],
        roleOf: run.roleOf,
        rows: [
          {
            label: 'replies: 2 needed',
            cellOf: (one) =>
              sendersOf(run.replies).includes(one) ? textCell('sent', 'sent') : null,
          },
          slotRow(run, 'commits'),
        ],
      }),
      result: ({ replies }) =>
        `After executing the write, ${namesOfReplicas(sendersOf(replies))} sent REPLY. The client believes 2 equal replies, because at most one replica lies.`,
    }),
  ],
  verdict:
    'PRE-PREPARE proposes a slot. The PREPAREs show that a quorum got the same proposal. The COMMITs show that a quorum knows this. No later primary can undo it.',
};
