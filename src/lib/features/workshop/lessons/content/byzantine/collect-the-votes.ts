import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  putAction,
  roleAct,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { textCell, valueCell, type SeatRow } from '../../scenes/step-picture.ts';
import { blockRow } from '../../walk-throughs/hotstuff-block.ts';
import {
  messagesWith,
  votePhase,
  votesAt,
  type Transmission,
} from '../../walk-throughs/transmissions.ts';
import { quorumCountRow, rolesWith, walkThrough } from '../../walk-throughs/walk-through.ts';

/** Finds the recorded messages of the view that decides the write "pizza" (Algorithm 2 of the HotStuff paper). */
function findView({ seats, transmissions }: ObservedCluster) {
  const all = transmissions();
  const proposal = messagesWith(all, { name: 'PROPOSAL', hasArrived: true }).find(
    ({ values, from, to }) => values.includes('pizza') && from !== to,
  );
  const leader = proposal?.from;
  if (!leader) return null;
  const view = proposal.term;
  const fromLeader = (name: Transmission['name']) =>
    messagesWith(all, { name, term: view, from: leader });
  const votes = (phase: Transmission['phase']) =>
    votePhase(
      'VOTE',
      messagesWith(all, { name: 'VOTE', term: view, to: leader, phase }),
      byzantineQuorum(seats),
    );
  const phases = [
    { name: 'NEW-VIEW', messages: messagesWith(all, { name: 'NEW-VIEW', term: view, to: leader }) },
    { name: 'PREPARE', messages: fromLeader('PROPOSAL') },
    votes('prepare'),
    { name: 'PRE-COMMIT', messages: fromLeader('PRE-COMMIT') },
    votes('pre-commit'),
    { name: 'COMMIT', messages: fromLeader('COMMIT') },
    votes('commit'),
    { name: 'DECIDE', messages: fromLeader('DECIDE') },
  ] as const;
  const isComplete = phases.every((phase) =>
    'count' in phase ? phase.count >= byzantineQuorum(seats) : phase.messages.length > 0,
  );
  if (!isComplete) return null;
  return { phases, seats, leader, view, proposal, roleOf: rolesWith(leader, 'leader') };
}
type View = NonNullable<ReturnType<typeof findView>>;
type Phase = View['phases'][number];
const oneView = walkThrough(findView);

function countRow({ seats, leader }: View, phase: Phase): SeatRow {
  const quorum = { needed: byzantineQuorum(seats), of: seats };
  const count = 'count' in phase ? phase.count : votesAt(phase.messages, leader);
  return quorumCountRow('count' in phase ? 'votes' : 'senders', quorum, (one) =>
    one === leader ? count : null,
  );
}

/** The picture of a phase in which the leader shows the certificate `name`. */
const certificateShown = (run: View, name: string, { messages }: Phase, votes?: Phase) => ({
  carries: [
    textCell(`view ${run.view}`),
    textCell(`${name}: ${messages[0]?.signatures} signed votes`, 'done'),
  ],
  roleOf: run.roleOf,
  rows: [...(votes ? [countRow(run, votes)] : []), blockRow(run.proposal, messages)],
});

export const collectTheVotesLesson: Lesson = {
  id: 'collect-the-votes',
  title: 'Follow one block',
  subject: 'The phases of HotStuff',
  chapter: 9,
  minutes: 8,
  goal: 'Follow each message of one view in basic HotStuff, and see what each phase is for.',
  assumes: ['trust-nobody'],
  notes: {
    belief: 'If the leader may lie, everybody must talk to everybody.',
    talk: 'PBFT has two rounds of votes, and HotStuff three. Why can a new leader of HotStuff go on with one certificate, where PBFT needs proofs from a quorum?',
    caveat:
      'Tea comes first, because view 1 begins without NEW-VIEW. The paper’s PREPARE is called PROPOSAL in the inspector. The paper combines the votes of a certificate into one signature; here they are a list.',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'basichotstuff', seats: 4, profile: 'lecture' },
      caption:
        'In HotStuff, each view has another leader, and decides one block of commands. We record all messages.',
      acts: [
        roleAct(
          'A',
          'Write tea, then pizza',
          putAction('drink', 'tea'),
          putAction('lunch', 'pizza'),
        ),
      ],
      waits: 'both writes',
      until: (observed) => allHaveLunch(observed.all, 'pizza') && oneView.isRecorded(observed),
    },
    oneView.review({
      title: 'Propose',
      adds: [0, 1],
      show: (run) => ({
        carries: [
          textCell(`view ${run.view}`),
          valueCell('pizza'),
          textCell(`parent: view ${run.proposal.earlierTerm}`),
        ],
        roleOf: run.roleOf,
        rows: [countRow(run, run.phases[0]), blockRow(run.proposal, run.phases[1].messages)],
      }),
      result: ({ leader, view }) =>
        `View ${view} began with NEW-VIEW. Its senders named the newest block with a quorum of votes. ${leader.name} sent PREPARE, which proposes pizza on top of it.`,
    }),
    oneView.review({
      title: 'Vote',
      ask: {
        given: 'Each replica signs a vote. The leader may be a liar.',
        text: 'Where do the votes go?',
        answers: ['Only to the leader.', 'To all, as in PBFT.', 'To the client.'],
        right: 0,
        why: 'A leader cannot forge a signature. So it may collect 2f + 1 votes, and show them to all. That takes n messages, not n × n.',
      },
      adds: [2],
      settles: true,
      show: (run) => ({
        carries: [`view ${run.view}`, 'digest of the block', 'signature'].map((text) =>
          textCell(text),
        ),
        roleOf: run.roleOf,
        rows: [countRow(run, run.phases[2]), blockRow(run.proposal, run.phases[1].messages)],
      }),
      result: ({ leader, phases }) =>
        `${leader.name} counted ${phases[2].count} votes, with its own. Their signatures are a quorum certificate, or QC: a proof that no other block wins this view.`,
    }),
    oneView.review({
      title: 'First QC',
      adds: [3, 4],
      carrier: 3,
      show: (run) => certificateShown(run, 'prepareQC', run.phases[3], run.phases[4]),
      result: ({ leader }) =>
        `${leader.name} sent PRE-COMMIT with that QC, the prepareQC. The replicas stored it, and voted again. Now a quorum has it, so any later leader will hear of pizza.`,
    }),
    oneView.review({
      title: 'Second QC',
      ask: {
        given: 'These votes make a second QC. The leader will show it to all.',
        text: 'What does a replica do then?',
        answers: [
          'It executes pizza, as in PBFT.',
          'It starts the next view.',
          'It votes a third time.',
        ],
        right: 2,
        why: 'It may be the only one that gets this QC. It locks now, and executes when it knows that a quorum is locked.',
      },
      adds: [5, 6],
      carrier: 5,
      settles: true,
      show: (run) => certificateShown(run, 'precommitQC', run.phases[5], run.phases[6]),
      result: ({ leader }) =>
        `${leader.name} sent COMMIT with the precommitQC. The replicas locked pizza, and voted. They now refuse any rival block, unless it has a newer QC.`,
    }),
    oneView.review({
      title: 'Decide',
      adds: [7],
      recap: 'A view of HotStuff',
      show: (run) => certificateShown(run, 'commitQC', run.phases[7]),
      result: ({ leader }) =>
        `${leader.name} sent DECIDE with the third QC, the commitQC. It proves that a quorum is locked, so no rival can win any more. The replicas committed pizza.`,
    }),
  ],
  verdict:
    'The leader turns each round of votes into a QC, and shows it to all. The first prepares a block, the second locks it, the third commits it.',
};
