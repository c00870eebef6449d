import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  putAction,
  roleAct,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { barsPanel, tallyPanel } from '../../scenes/charts.ts';
import { textCell, valueCell, type SeatRow } from '../../scenes/step-picture.ts';
import { blockRow } from '../../walk-throughs/hotstuff-block.ts';
import {
  messagesWith,
  sendersOf,
  votePhase,
  type Transmission,
} from '../../walk-throughs/transmissions.ts';
import {
  namesOfReplicas,
  quorumCountRow,
  rolesWith,
  walkThrough,
} from '../../walk-throughs/walk-through.ts';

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
  const needed = byzantineQuorum(seats);
  const toLeader = (name: Transmission['name'], phase: Transmission['phase']) => ({
    ...votePhase(name, messagesWith(all, { name, term: view, to: leader, phase }), needed),
    rule: `${needed} of ${seats}`,
  });
  const phases = [
    toLeader('NEW-VIEW', null),
    { name: 'PREPARE', rule: 'block on newest QC', messages: fromLeader('PROPOSAL') },
    toLeader('VOTE', 'prepare'),
    { name: 'PRE-COMMIT', rule: 'first QC prepares', messages: fromLeader('PRE-COMMIT') },
    toLeader('VOTE', 'pre-commit'),
    { name: 'COMMIT', rule: 'second QC locks', messages: fromLeader('COMMIT') },
    toLeader('VOTE', 'commit'),
    { name: 'DECIDE', rule: 'third QC commits', messages: fromLeader('DECIDE') },
  ] as const;
  const isComplete = phases.every((phase) =>
    'count' in phase ? phase.count >= needed : phase.messages.length > 0,
  );
  if (!isComplete) return null;
  return { phases, seats, leader, view, proposal, roleOf: rolesWith(leader, 'leader') };
}
type View = NonNullable<ReturnType<typeof findView>>;
type Phase = View['phases'][number];
type CountedPhase = Extract<Phase, { count: number }>;
const oneView = walkThrough(findView);

function countRow({ seats, leader }: View, { messages, count }: CountedPhase): SeatRow {
  const quorum = { needed: byzantineQuorum(seats), of: seats };
  const phase = messages[0]?.phase;
  return quorumCountRow(phase ? `${phase} votes` : 'senders', quorum, (one) =>
    one === leader ? count : null,
  );
}

const newestCertificatesRow = ({ phases: [newViews] }: View): SeatRow => ({
  label: 'newest QC',
  cellOf(from) {
    const [sent] = messagesWith(newViews.messages, { from });
    return sent ? textCell(`of view ${sent.earlierTerm}`) : null;
  },
});

/** The messages between `n` replicas for one decision without faults. */
const pbftMessages = (n: number): number => 2 * n * (n - 1);
const hotStuffMessages = (n: number): number => 8 * (n - 1);

const messageCounts = barsPanel(
  'Messages per decision, calculated',
  String,
  [4, 100].flatMap((n) => [
    { label: `PBFT, ${n} replicas`, amount: pbftMessages(n), state: 'waits' },
    { label: `HotStuff, ${n} replicas`, amount: hotStuffMessages(n), state: 'done' },
  ]),
);

const certificateSizes = tallyPanel('One QC of 100 replicas', [
  { label: 'As a list', cells: [textCell(`${byzantineQuorum(100)} signatures`)] },
  { label: 'As a threshold signature', cells: [textCell('1 signature', 'done')] },
]);

/** The picture of a phase in which the leader shows the certificate `name`. */
const certificateShown = (run: View, name: string, { messages }: Phase, votes?: CountedPhase) => ({
  carries: [
    textCell(`view ${run.view}`),
    textCell(`${name}: ${messages[0]?.signatures} signed votes`, 'done'),
  ],
  roleOf: run.roleOf,
  rows: [...(votes ? [countRow(run, votes)] : []), blockRow(run.proposal, messages)],
});

/** Follows one block through the phases of Basic HotStuff (§4 of the HotStuff paper). */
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
    talk: 'With n replicas, PBFT sends 2n(n − 1) messages, and HotStuff 8(n − 1). PBFT has two rounds of votes, and HotStuff three. Why can a new leader of HotStuff go on with one certificate, where PBFT needs proofs from a quorum?',
    caveat:
      'Tea comes first, because view 1 begins without NEW-VIEW. The paper’s PREPARE is called PROPOSAL in the inspector. The paper combines the votes of a certificate into one signature; here they are a list. The paper’s view change is linear, as in free rooms; in this lesson, timeouts go to all.',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'basichotstuff', seats: 4, profile: 'lecture' },
      caption:
        'In HotStuff, each view has a new leader, and decides one block of commands. Some messages have PBFT’s names, but other meanings.',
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
      title: 'New view',
      adds: [0],
      show: (run) => ({
        carries: [textCell(`view ${run.view}`), textCell('the sender’s newest QC', 'done')],
        roleOf: run.roleOf,
        rows: [newestCertificatesRow(run), countRow(run, run.phases[0])],
      }),
      result: ({ leader, phases }) =>
        `A quorum certificate, or QC, is 3 signed votes for one block. ${namesOfReplicas(sendersOf(phases[0].messages).filter((one) => one !== leader))} sent NEW-VIEW with their newest QC. Unlike in PBFT, this message goes to the leader.`,
    }),
    oneView.review({
      title: 'Propose',
      adds: [1],
      show: (run) => ({
        carries: [
          textCell(`view ${run.view}`),
          valueCell('pizza'),
          textCell(`parent’s QC, of view ${run.proposal.earlierTerm}`, 'done'),
        ],
        roleOf: run.roleOf,
        rows: [newestCertificatesRow(run), blockRow(run.proposal, run.phases[1].messages)],
      }),
      result: ({ leader }) =>
        `${leader.name} sent PREPARE, which is like PBFT’s PRE-PREPARE. It proposes pizza after the block with the newest QC. It must contain that QC, to prove that block’s votes.`,
    }),
    oneView.review({
      title: 'Vote',
      ask: {
        given: 'Each replica signs a vote. The leader may be a liar.',
        text: 'Where do the votes go?',
        answers: ['Only to the leader.', 'To all, as in PBFT.', 'To the client.'],
        right: 0,
        why: 'A leader cannot forge votes. So it may collect them: n messages, not n × n.',
      },
      adds: [2],
      settles: true,
      show: (run) => ({
        carries: ['phase: prepare', `view ${run.view}`, 'digest of the block', 'signature'].map(
          (text) => textCell(text),
        ),
        roleOf: run.roleOf,
        rows: [countRow(run, run.phases[2]), blockRow(run.proposal, run.phases[1].messages)],
      }),
      result: ({ leader, phases }) =>
        `${leader.name} counted ${phases[2].count} votes, including its own. They form a QC, so no other block wins this view.`,
    }),
    oneView.review({
      title: 'First QC',
      adds: [3, 4],
      carrier: 3,
      show: (run) => certificateShown(run, 'prepareQC', run.phases[3], run.phases[4]),
      result: ({ leader }) =>
        `${leader.name} sent PRE-COMMIT with this prepareQC. The replicas stored it for their next NEW-VIEW, and voted again. Nobody is locked on pizza yet, so a later leader could still ignore it.`,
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
        why: 'A replica may be alone with this QC. So it executes only when a quorum is locked.',
      },
      adds: [5, 6],
      carrier: 5,
      settles: true,
      show: (run) => certificateShown(run, 'precommitQC', run.phases[5], run.phases[6]),
      result: ({ leader }) =>
        `${leader.name} sent COMMIT with this precommitQC. The replicas locked pizza: they refuse conflicting blocks without a newer QC.`,
    }),
    oneView.review({
      title: 'Decide',
      adds: [7],
      recap: 'A view of HotStuff',
      show: (run) => certificateShown(run, 'commitQC', run.phases[7]),
      result: ({ leader }) =>
        `${leader.name} sent DECIDE with the third QC, the commitQC. It proves that a quorum is locked, so no conflicting block can win. The replicas committed pizza.`,
    }),
    oneView.explain({
      title: 'Why HotStuff?',
      show: () => [messageCounts, certificateSizes],
      result: () =>
        `With 100 replicas, PBFT needs ${pbftMessages(100)} messages. HotStuff needs ${hotStuffMessages(100)} messages: their number grows linearly. The bytes grow linearly only if threshold signatures combine each QC’s ${byzantineQuorum(100)} signatures into one.`,
    }),
  ],
  verdict:
    'With three rounds of votes, a quorum stores a QC before anybody locks. If the leader fails, the next one gets that QC from any 3 NEW-VIEWs.',
};
