import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  roleAct,
  unexpectedOutcome,
  writeLunchAct,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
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
  type StepPanel,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { votesHeldBy } from '../../scenes/votes.ts';
import { blockRow, blockStageCell } from '../../walk-throughs/hotstuff-block.ts';
import { messagesWith, votePhase, type Transmission } from '../../walk-throughs/transmissions.ts';
import { quorumCountRow, walkThrough } from '../../walk-throughs/walk-through.ts';

/** Finds the block with the write "pizza", and its descendants in the next three views (§5 of the HotStuff paper). */
function findChain({ seats, transmissions }: ObservedCluster) {
  const all = transmissions();
  const received = messagesWith(all, { name: 'PROPOSAL', hasArrived: true }).filter(
    ({ from, to }) => from !== to,
  );
  const first = received.find(({ values }) => values.includes('pizza'));
  if (!first) return null;
  const childOf = (parent: Transmission | undefined) =>
    parent && messagesWith(received, { term: parent.term + 1, earlierTerm: parent.term })[0];
  const second = childOf(first);
  const third = childOf(second);
  const fourth = childOf(third);
  if (!second || !third || !fourth) return null;
  const blocks = [first, second, third, fourth] as const;
  const proposalsOf = ({ term, from }: Transmission) =>
    messagesWith(all, { name: 'PROPOSAL', term, from });
  const votesBefore = ({ term, from }: Transmission) =>
    votePhase(
      'VOTE',
      messagesWith(all, { name: 'VOTE', term: term - 1, to: from }),
      byzantineQuorum(seats),
    );
  const phases = blocks.flatMap((block) => [
    ...(block === first ? [] : [votesBefore(block)]),
    { name: 'PROPOSAL', messages: proposalsOf(block) },
  ]);
  return { phases, seats, blocks, proposalsOf, votesBefore };
}
type Chain = NonNullable<ReturnType<typeof findChain>>;
const chain = walkThrough(findChain);

/** The chain of blocks up to `newest`, as seen by a replica that has just received `newest`. */
function chainPanel({ blocks }: Chain, newest: Transmission): StepPanel {
  const state = newest.receiverState;
  const shown = blocks.slice(0, blocks.indexOf(newest) + 1).map((block) => {
    const stage = state ? blockStageCell(block, state) : textCell('');
    const [value] = block.values;
    const cell = value ? valueCell(value, stage.state) : textCell('empty', stage.state);
    return { label: `view ${block.term}`, cell: { ...cell, note: stage.text }, link: 'QC' };
  });
  return { type: 'chain', blocks: shown };
}

const afterBlock = (place: 0 | 1 | 2 | 3) => (run: Chain) => {
  const { blocks, seats } = run;
  const block = blocks[place];
  const { term, earlierTerm, signatures, from: leader } = block;
  const content =
    place === 0
      ? valueCell('pizza')
      : textCell(`QC, view ${earlierTerm}: ${signatures} votes`, 'done');
  const votes = quorumCountRow('votes', { needed: byzantineQuorum(seats), of: seats }, (one) =>
    one === leader ? run.votesBefore(block).count : null,
  );
  return {
    carries: [textCell(`block of view ${term}`), content],
    roleOf(one: ReportedReplica) {
      const led = blocks.slice(0, place + 1).findLast(({ from }) => from === one);
      return led ? `leader ${led.term}` : '';
    },
    rows: [...(place === 0 ? [] : [votes]), blockRow(blocks[0], run.proposalsOf(block))],
    below: chainPanel(run, block),
  };
};

const otherBranch = { protocol: 'hotstuff', seats: 4, scenario: 'no-lock' } as const;

const locksAboveBlock =
  (title: string) =>
  (observed: ObservedCluster): StepPicture => {
    const forSoup = votesHeldBy(observed, observed.B).filter(({ value }) => value.includes('soup'));
    const locks: SeatRow = {
      label: 'voter’s lock',
      cellOf: (one) =>
        !one.isLying &&
        observed.historyOf(one).some(({ replica }) => replica.lock?.value.includes('pizza'))
          ? valueCell('pizza', 'locked')
          : null,
    };
    const votes: SeatRow = {
      label: 'soup needs 3 votes',
      cellOf: (one) => {
        if (one.notes.some(({ reason }) => reason === 'locked'))
          return markedCell(textCell('refused'));
        return forSoup.some(({ sender }) => sender === one) ? textCell('voted') : null;
      },
    };
    return causesAboveFirstWrite(observed, title, [locks, votes], 'first block');
  };

/**
 * Plays the same lie without and with the lock rule. Both use the paper's pacemaker, so only the lock protects a
 * commit.
 */
const lockSteps: readonly LessonStep[] = [
  {
    title: 'No lock',
    cluster: { ...otherBranch, bug: 'lock-not-checked' },
    ask: {
      given:
        'We start again, without locks. Only {L} commits pizza, and then the network drops its messages. {A} lies, and proposes soup.',
      text: 'Can soup take its place?',
      situation: { apart: ['L'], will: { L: 'commit pizza', A: 'propose soup' } },
      answers: [
        'No. Pizza has certificates.',
        'Only with two liars.',
        'Yes. It gets certificates too.',
      ],
      right: 2,
      why: 'A certificate excludes other blocks only in its own view. In later views, only locks protect pizza.',
    },
    caption:
      'Voters ignore their locks. Only {A} is faulty: {L} keeps running, but the network fails.',
    acts: [roleAct('L', 'Commit pizza, and let {A} propose soup', { play: [0, 1_500] })],
    show: locksAboveBlock('Without the lock rule'),
    waits: 'the others to commit',
    until: ({ B, C }) => B.committed > 0 && C.committed > 0,
    settles: true,
    result: ({ L, B, C }) =>
      [L, B, C].map(firstCommittedWrite).join() === 'pizza,soup,soup'
        ? '{L} has committed pizza. {B} and {C} have committed soup instead, against their locks: the logs contradict each other.'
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
        ? '{B} and {C} kept their locks, so soup got too few votes. Blocks that conflict with a committed one never get a newer QC. So a newer QC may safely open a lock.'
        : unexpectedOutcome('The locks have not protected pizza.'),
  },
];

export const isItFinalLesson: Lesson = {
  id: 'is-it-final',
  title: 'Is it committed yet?',
  subject: 'Chained HotStuff',
  chapter: 9,
  minutes: 8,
  goal: 'Follow one block along the chain of HotStuff, until it is committed.',
  assumes: ['collect-the-votes'],
  notes: {
    belief: 'A certificate is a decision.',
    talk: 'Who knows of a certificate at the moment when it is formed? What if that replica crashes?',
    caveat:
      'The paper calls both messages GENERIC. The later blocks are empty only because nobody else writes: under load, each view commits one block. Four replicas tolerate one faulty replica. A replica that is cut off is not faulty, and safety must hold on any network. Progress is not promised then: here the liar chooses to vote again.',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'hotstuff', seats: 4, profile: 'lecture' },
      caption: 'In chained HotStuff, a view has only one round of votes. We record all messages.',
      acts: [writeLunchAct('A', 'pizza')],
      waits: 'the recording to end',
      until: (observed) => allHaveLunch(observed.all, 'pizza') && chain.isRecorded(observed),
    },
    chain.review({
      title: 'Propose',
      adds: [0],
      show: afterBlock(0),
      result: ({ blocks: [block] }) =>
        `As the leader of view ${block.term}, ${block.from?.name} sent a PROPOSAL: a new block, with pizza in it.`,
    }),
    chain.review({
      title: 'One QC',
      ask: {
        given: 'The replicas vote for this block. The next view has another leader.',
        text: 'Who collects the votes?',
        answers: ['The block’s proposer.', 'The next leader.', 'Every replica for itself.'],
        right: 1,
        why: 'The next leader needs this QC anyway. So changing the leader costs no further message.',
      },
      adds: [1, 2],
      settles: true,
      show: afterBlock(1),
      result: ({ blocks }) =>
        `The votes went to the next leader. ${blocks[1].from?.name} sent a PROPOSAL whose block contains their QC. So pizza is now prepared.`,
    }),
    chain.review({
      title: 'Two QCs',
      ask: {
        given: 'The next votes are for the second block, which has no command.',
        text: 'What do they mean for pizza?',
        answers: ['They lock it.', 'They commit it.', 'Nothing: it is another block.'],
        right: 0,
        why: 'A vote for a block also counts for its ancestors.',
      },
      adds: [3, 4],
      settles: true,
      show: afterBlock(2),
      result: ({ blocks }) =>
        `${blocks[2].from?.name} sent a PROPOSAL with a second QC, and pizza is now locked. A replica refuses any chain without it, unless that has a newer QC.`,
    }),
    chain.review({
      title: 'Last',
      adds: [5, 6],
      recap: 'The chain of HotStuff',
      show: afterBlock(3),
      result: ({ blocks }) =>
        `${blocks[3].from?.name} sent a PROPOSAL with a third QC. A gap is a skipped view, which a conflicting block might have won. Views ${blocks[0].term} to ${blocks[2].term} have none, so pizza is now committed.`,
    }),
    ...lockSteps,
  ],
  verdict: 'One QC prepares a block, two lock it, and three commit it, if their views have no gap.',
};
