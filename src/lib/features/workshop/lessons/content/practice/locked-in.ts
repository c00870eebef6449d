import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  roleAct,
  crashAction,
  cutOffAction,
  hasReportedEvent,
  healAction,
  isReplicaUp,
  putAction,
  restartAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ReportedReplica,
  type ObservedCluster,
} from '../../lesson.ts';
import {
  formatLogEntry,
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const refusesSoup = ({ notes }: ReportedReplica): boolean =>
  notes.some(({ note, reason }) => note === 'prevotedNil' && reason === 'locked');

/** A replica's prevote in `round`, by its own reports (also before a crash). Empty for nil; `undefined` for none. */
const prevoteOf = (observed: ObservedCluster, one: ReportedReplica, round: number) =>
  [...observed.historyOf(one).map(({ replica }) => replica), one]
    .flatMap((then) => votesHeldBy(observed, then))
    .findLast((vote) => vote.sender === one && vote.round === round)?.value;

/**
 * A table row with each replica's prevote in `round`.
 * @param isMarked whether to highlight a replica's prevote, because the step's result mentions it
 */
const prevoteRow = (
  observed: ObservedCluster,
  round: number,
  isMarked: (one: ReportedReplica) => boolean = () => false,
): SeatRow => ({
  label: `round ${round}`,
  cellOf: (one) => {
    const value = prevoteOf(observed, one, round);
    if (value === undefined) return null;
    if (value !== '') return markedCell(valueCell(value), isMarked(one));
    return round === 1 && refusesSoup(one)
      ? markedCell({ ...textCell('soup', 'fault'), note: 'refused' })
      : textCell('nothing');
  },
});

/** The row of prevotes in round 1. It is labelled as a proof once a quorum has prevoted soup. */
function proofRow(observed: ObservedCluster): SeatRow {
  const voters = observed.all.filter((one) => prevoteOf(observed, one, 1) === 'soup');
  const row = prevoteRow(observed, 1, (one) => voters.includes(one));
  return voters.length < byzantineQuorum(observed.seats)
    ? row
    : { ...row, label: 'round 1 (proof)' };
}

const lockRow: SeatRow = {
  label: 'lock',
  cellOf: (one) => {
    if (!one.lock) return null;
    const value = formatLogEntry(one.lock.value);
    return markedCell(
      hasReportedEvent(one, 'lockOpened')
        ? { ...valueCell(value, 'lost'), note: 'opened' }
        : { ...valueCell(value, 'locked'), note: `round ${one.lock.round}` },
    );
  },
};

const aboveLocks = (...prevotes: readonly SeatRow[]): StepPicture => ({
  hasRing: false,
  hasWaits: false,
  panels: [seatTable('Prevotes and locks', [...prevotes, lockRow])],
});

function firstLocksAndCommits({ historyOf }: ObservedCluster): StepPicture {
  const firstLocks: SeatRow = {
    label: 'first lock',
    cellOf: (one) => {
      const lock = historyOf(one).find(({ replica }) => replica.lock)?.replica.lock;
      return lock ? valueCell(formatLogEntry(lock.value), 'locked') : null;
    },
  };
  const commits: SeatRow = {
    label: 'commits',
    cellOf: ({ log: [first], committed }) =>
      first && committed > 0 ? markedCell(valueCell(formatLogEntry(first), 'done')) : null,
  };
  return { hasRing: false, hasWaits: false, panels: [seatTable('', [firstLocks, commits])] };
}

export const lockedInLesson: Lesson = {
  id: 'locked-in',
  title: 'Locked on pizza',
  subject: 'Locking in Tendermint',
  chapter: 12,
  minutes: 12,
  goal: 'Follow the lock of a Tendermint replica through several rounds.',
  assumes: ['one-liar'],
  notes: {
    belief:
      'A lock is a promise for ever. Or the opposite: a replica may drop it when its round has failed.',
    talk: 'Suppose that pizza had been committed in round 0. How many prevotes could soup have got in round 1, even with a liar?',
    caveat:
      'The picture leaves out the second vote. A replica that locks also precommits the value, and three precommits of one round commit it.',
  },
  steps: [
    {
      title: 'Lock',
      cluster: { protocol: 'tendermint', seats: 4, profile: 'lecture' },
      caption: 'A Tendermint replica locks on a value when it sees three prevotes for it.',
      acts: [
        roleAct('A', 'Cut yourself off, write soup', cutOffAction, putAction('lunch', 'soup')),
        roleAct('B', 'Cut off {C}', { links: 'C', cut: 'both' }),
        asSimultaneousAct(
          roleAct(
            'L',
            'Write pizza',
            putAction('lunch', 'pizza'),
            { on: 'locked' },
            { links: 'all', cut: 'out' },
          ),
        ),
      ],
      show: (observed) => aboveLocks(prevoteRow(observed, 0)),
      waits: 'a lock',
      until: ({ L, stillSeconds }) => hasReportedEvent(L, 'locked') && stillSeconds >= 1,
      result: ({ events }) =>
        events('locked').length === 1
          ? 'Pizza has three prevotes in round 0, but only {L} is locked on pizza.'
          : unexpectedOutcome('Others have locked too.'),
    },
    {
      title: 'Crash',
      caption:
        'One lock commits nothing. A disk keeps its own votes, but not those that it has received.',
      acts: [roleAct(['B', 'C'], 'Crash', crashAction, healAction)],
      show: (observed) => aboveLocks(prevoteRow(observed, 0)),
      waits: 'two crashes',
      until: ({ B, C }) => !isReplicaUp(B) && !isReplicaUp(C),
    },
    {
      title: 'A new value',
      ask: {
        given: '{L} is locked on pizza. Round 0 will fail. In round 1, {A} will propose soup.',
        text: 'By the paper, what will {L} prevote then?',
        answers: ['Soup: round 0 is over.', 'Pizza: the value of its lock.', 'Nil: for nothing.'],
        right: 2,
        why: 'A prevote is for the proposal, or for nothing (nil). Somebody may have committed pizza, so {L} must not help soup.',
        situation: { will: { A: 'propose soup' } },
      },
      caption: 'When round 0 ends, {C} will stop receiving, so that round 1 stands still.',
      acts: [
        roleAct('A', 'Heal the links', healAction),
        asSimultaneousAct(roleAct('B', 'Restart', restartAction)),
        asSimultaneousAct(
          roleAct(
            'C',
            'Restart',
            restartAction,
            { on: 'precommittedNil' },
            { links: 'all', cut: 'in' },
          ),
        ),
      ],
      show: (observed) =>
        aboveLocks(prevoteRow(observed, prevoteOf(observed, observed.A, 1) === undefined ? 0 : 1)),
      waits: 'the votes of {L} in round 1',
      until: ({ L }) => hasReportedEvent(L, 'precommittedNil'),
      settles: true,
      recap: 'Without a proof',
      result: ({ L }) =>
        refusesSoup(L)
          ? '{L} is locked on pizza. So in round 1, {L} has refused soup.'
          : unexpectedOutcome('{L} did not get the proposal in time.'),
    },
    {
      title: 'A proof',
      caption: 'Three prevotes of one round are called a proof.',
      acts: [
        roleAct('L', 'Cut yourself off', cutOffAction),
        roleAct('A', 'Crash', crashAction),
        asSimultaneousAct(roleAct('C', 'Heal the links', healAction)),
      ],
      show: (observed) => aboveLocks(proofRow(observed)),
      waits: 'three prevotes for soup',
      until: ({ B, C }) => [B, C].every((one) => hasReportedEvent(one, 'locked')),
      result: () =>
        'Soup has three prevotes in round 1. Now {B} and {C} are locked on soup, while {L} is locked on pizza.',
    },
    {
      title: 'The lock',
      ask: {
        given:
          '{L} is locked on pizza since round 0. {B} will propose soup again, with the proof from round 1.',
        text: 'May {L} prevote soup now?',
        answers: [
          'No. A lock holds until the decision.',
          'Yes. The proof is newer.',
          'Only if {B} is known to be honest.',
        ],
        right: 1,
        why: 'If pizza were committed, three replicas would be locked on it. Soup could then get only two prevotes.',
        situation: { will: { B: 'propose soup' } },
      },
      caption: 'Round 1 will end, and round 2 will stand still.',
      acts: [
        roleAct('C', 'Cut yourself off in round 2', { on: 'roundBegan' }, cutOffAction),
        asSimultaneousAct(roleAct('L', 'Heal the links', healAction)),
      ],
      show: (observed) =>
        aboveLocks(
          proofRow(observed),
          prevoteRow(observed, 2, (one) => one === observed.L),
        ),
      waits: 'the prevote of {L} in round 2',
      until: ({ L }) => hasReportedEvent(L, 'lockOpened') || L.committed > 0,
      settles: true,
      recap: 'With a proof',
      result: ({ L }) =>
        hasReportedEvent(L, 'lockOpened')
          ? 'Soup has three prevotes in round 1. That proof opened the lock: {L} has prevoted soup in round 2.'
          : unexpectedOutcome('{L} did not vote against its lock.'),
    },
    {
      title: 'Decide',
      acts: [roleAct('C', 'Heal the links', healAction)],
      show: firstLocksAndCommits,
      waits: 'a decision',
      until: ({ L, B, C }) => [L, B, C].every(({ committed }) => committed > 0),
      result: ({ L }) =>
        L.log[0]?.includes('soup')
          ? '{L} was first locked on pizza. Still, {L}, {B} and {C} have committed soup.'
          : unexpectedOutcome('Height 1 has another command.'),
    },
  ],
  realCase: {
    text: 'CometBFT, a fork of Tendermint Core, orders the blocks of chains that are built with the Cosmos SDK. Its replicas lock as ours do. But the answer to our first question depends on its version.',
    systems: [
      {
        product: 'CometBFT',
        version: '0.38',
        setting:
          'A locked replica prevotes its locked block, whatever is proposed: pizza again. It drops the lock when it sees a newer quorum of prevotes for something else, also for nil.',
      },
      {
        product: 'CometBFT',
        version: '1.0',
        setting:
          'Its code follows the paper here: a locked replica prevotes nil for another block that comes without a proof.',
      },
    ],
    model:
      'We follow the paper of 2018. Each of our replicas has one vote, while CometBFT weighs votes by voting power.',
    sources: [
      { title: 'The latest gossip on BFT consensus', href: 'https://arxiv.org/abs/1807.04938' },
      {
        title: 'CometBFT 0.38: the consensus algorithm',
        href: 'https://github.com/cometbft/cometbft/blob/v0.38.x/spec/consensus/consensus.md',
      },
      {
        title: 'CometBFT: the code, at the tag v1.0.0',
        href: 'https://github.com/cometbft/cometbft',
      },
    ],
  },
  verdict:
    'A lock protects a value that may be committed. Only a newer proof opens it, because that proof shows that the value was not committed.',
};
