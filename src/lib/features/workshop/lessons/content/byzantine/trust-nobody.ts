import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  writeLunchAct,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import {
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPanel,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import {
  findSlotRun,
  slotFields,
  slotRow,
  votersAt,
  votesRow,
  votingPhases,
  type SlotRun,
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
    { name: 'REQUEST', rule: 'the client signs', messages: requests },
    { name: 'PRE-PREPARE', rule: 'the primary proposes a slot', messages: slot.proposals },
    ...votingPhases(slot),
    { name: 'REPLY', rule: '2 equal replies: done', messages: replies },
  ];
  return { ...slot, phases, requests, replies, roleOf: rolesWith(observed.L, 'primary', 'backup') };
}
const normalCase = walkThrough(findNormalCase);

/** Two different quorums of this run's first vote, and the replicas that they share (PBFT §4.2). */
function quorumOverlap(run: SlotRun): StepPanel {
  const quorumOf = (one: ReportedReplica) => votersAt(run, 'prepares', one);
  // A backup counts itself, so a backup outside the primary's quorum has another quorum.
  const outside = sendersOf(run.prepares).filter((one) => !quorumOf(run.primary).includes(one));
  const owners = [run.primary, ...outside.slice(0, 1)];
  const rows = owners.map((owner, i): SeatRow => ({
    label: `quorum ${i + 1}`,
    cellOf: (one) => (quorumOf(owner).includes(one) ? textCell('member', 'done') : null),
  }));
  const shared: SeatRow = {
    label: 'in both',
    cellOf: (one) =>
      rows.every(({ cellOf }) => cellOf(one)) ? markedCell(textCell('shared')) : null,
  };
  return seatTable('Why 3 of 4?', [...rows, shared]);
}

const quorumSizes = tallyPanel('With f = 1 liar', [
  { label: 'Replicas', cells: [textCell('3f + 1 = 4')] },
  { label: 'Quorum', cells: [textCell('2f + 1 = 3')] },
  { label: 'Shared', cells: [markedCell(textCell('f + 1 = 2'))] },
]);

export const trustNobodyLesson: Lesson = {
  id: 'trust-nobody',
  title: 'Trust no leader',
  subject: 'The phases of PBFT',
  chapter: 8,
  minutes: 8,
  goal: 'Follow each message of one write in PBFT, and see what each phase is for.',
  assumes: ['one-list'],
  notes: {
    belief: 'One round of votes is enough, even if a replica may lie.',
    talk: 'With 3f + 1 replicas, the thresholds are 2f PREPAREs, 2f + 1 COMMITs and f + 1 replies. Why does a replica not wait for all four votes? A liar could stay silent for ever. Why are three replicas too few for one liar?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'pbft', seats: 4, profile: 'lecture' },
      caption:
        'PBFT tolerates one liar among four replicas. A view is a period with one leader, the primary. {L} leads view 0.',
      acts: [writeLunchAct('L', 'pizza')],
      waits: 'the recording to end',
      until: (observed) =>
        allHaveLunch(observed.all, 'pizza') &&
        observed.isAnswered &&
        normalCase.isRecorded(observed),
    },
    normalCase.review({
      title: 'Request',
      adds: [0],
      show: (run) => ({
        carries: [valueCell('pizza'), textCell('signature of the client')],
        roleOf: run.roleOf,
        rows: [
          {
            label: 'signed command',
            cellOf: (one) =>
              run.requests.some(({ to }) => to === one) ? valueCell('pizza') : null,
          },
        ],
      }),
      result: () =>
        'A client sent REQUEST. A signature proves who wrote a message: everybody can check it, and nobody can forge it. So a primary cannot change a client’s command.',
    }),
    normalCase.review({
      title: 'Propose',
      adds: [1],
      show: (run) => ({
        carries: [...slotFields(run), valueCell('pizza')],
        roleOf: run.roleOf,
        rows: [slotRow(run, 'proposals')],
      }),
      result: () =>
        '{L} sent PRE-PREPARE to the followers, called backups. It proposes pizza for slot 1, a place in the log. A digest is a short hash that identifies the command.',
    }),
    normalCase.review({
      title: 'Phase 2',
      ask: {
        given: 'A lying primary could have proposed a different command to each backup.',
        text: 'Whom does a backup answer?',
        answers: ['Only the primary.', 'All other replicas.', 'The client that asked.'],
        right: 1,
        why: 'Backups must compare their proposals. Nobody waits for all four votes, because a liar could stay silent.',
      },
      adds: [2],
      settles: true,
      show: (run) => ({
        carries: slotFields(run),
        roleOf: run.roleOf,
        rows: [votesRow(run, 'prepares'), slotRow(run, 'prepares')],
      }),
      result: ({ prepares }) =>
        `${namesOfReplicas(sendersOf(prepares))} sent PREPARE to all. With 3 equal votes, a replica is prepared. Its own vote counts, and so does PRE-PREPARE.`,
    }),
    normalCase.explain({
      title: 'Why three?',
      show: (run) => [quorumOverlap(run), quorumSizes],
      result: () =>
        'Three voters are a quorum. Any two quorums share two replicas. At least one is honest, and votes once in each view. So in one view, conflicting proposals cannot both get a quorum.',
    }),
    normalCase.review({
      title: 'Phase 3',
      ask: {
        given:
          'A replica is prepared in this view. It does not know whether the others are prepared too.',
        text: 'What does a prepared replica do?',
        answers: [
          'It votes again.',
          'It executes pizza at once.',
          'It asks the primary for permission.',
        ],
        right: 0,
        why: 'Without COMMIT, a later primary could miss the only prepared replica, and replace pizza. It cannot miss a whole prepared quorum.',
      },
      adds: [3],
      settles: true,
      show: (run) => ({
        carries: slotFields(run),
        roleOf: run.roleOf,
        rows: [votesRow(run, 'commits'), slotRow(run, 'commits')],
      }),
      result: ({ commits }) =>
        `${namesOfReplicas(sendersOf(commits))} sent COMMIT: “I am prepared.” With 3 COMMITs, including its own, a replica commits.`,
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
    'The PREPAREs show that a quorum got the same proposal. The COMMITs show that a quorum knows this. So no later primary can undo the write.',
};
