import { majority } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  asSimultaneousAct,
  countWordInLog,
  crashAction,
  cutOffAction,
  hasNewLeader,
  hasReportedEvent,
  healAction,
  isReplicaUp,
  putAction,
  restartAction,
  roleAct,
  unexpectedOutcome,
  writeLunchAct,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';
import { memberMentionOf } from '../../lesson-run.ts';
import {
  causesAboveFirstWrite,
  firstCommittedWrite,
  pizzaAndSoupCommands,
} from '../../scenes/missing-rule.ts';
import {
  formatLogEntry,
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import {
  messagesWith,
  stateAfter,
  votePhase,
  type StateAfterMessage,
  type Transmission,
} from '../../walk-throughs/transmissions.ts';
import { quorumCountRow, rolesWith, walkThrough } from '../../walk-throughs/walk-through.ts';

/** Finds the recorded messages that replicate the write "pizza", from the request to the commit (§5.3). */
function findReplication({ L, seats, transmissions }: ObservedCluster) {
  const all = transmissions();
  const sent = messagesWith(all, { name: 'AppendEntries', from: L });
  const appends = sent.filter(({ values }) => values.at(-1) === 'pizza');
  const [append] = appends;
  if (!append) return null;
  const index = append.index + append.values.length;
  const requests = messagesWith(all, { name: 'Request', to: L }).filter(({ values }) =>
    values.includes('pizza'),
  );
  const responses = messagesWith(all, {
    name: 'AppendEntriesResponse',
    to: L,
    index,
    isRefusal: false,
  });
  const replies = messagesWith(all, { name: 'Reply', from: L, index });
  const news = messagesWith(sent, { commit: index });
  const copies = votePhase('Response', responses, majority(seats));
  if (copies.count < majority(seats) || replies.length === 0 || news.length === 0) return null;
  const phases = [
    { name: 'Request', messages: requests, rule: 'only to the leader' },
    { name: 'AppendEntries', messages: appends, rule: 'followers store the entry' },
    { ...copies, rule: `${majority(seats)} of ${seats} copies: committed` },
    { name: 'Reply', messages: replies, rule: 'only after the commit' },
    { name: 'AppendEntries', messages: news, rule: 'followers commit too' },
  ];
  return { phases, L, seats, index, append, appends, copies, replies, news };
}
const replication = walkThrough(findReplication);

/**
 * Finds the AppendEntries whose consistency check failed at the old leader L, and the retry that overwrote L's
 * uncommitted entry "soup" (§5.3).
 */
function findRepair({ L, leader, transmissions }: ObservedCluster) {
  if (!leader) return null;
  const all = messagesWith(transmissions(), { term: leader.term, hasArrived: true });
  const appends = messagesWith(all, { name: 'AppendEntries', from: leader, to: L });
  const responses = messagesWith(all, { name: 'AppendEntriesResponse', from: L, to: leader });
  const refusal = responses.find(({ isRefusal }) => isRefusal);
  const check = appends.find(({ index }) => index === refusal?.index);
  const soup = refusal?.senderState?.log.find(({ value }) => value === 'soup');
  if (!refusal || !check || !soup) return null;
  const retry = appends.find(({ index, values }) => index < soup.index && values.length > 0);
  const success = responses.find(({ isRefusal, index }) => !isRefusal && index >= soup.index);
  if (!retry || !success) return null;
  const phases = [
    { name: 'AppendEntries', messages: [check] },
    { name: 'Response', messages: [refusal] },
    { name: 'AppendEntries', messages: [retry] },
    { name: 'Response', messages: [success] },
  ];
  const indexes = [...new Set([retry.index, soup.index, check.index, check.index + 1])];
  const replacedRow: SeatRow = {
    label: `entry ${soup.index}: before`,
    cellOf: (one) => (one === L ? { ...entryCell([soup], soup.index), state: 'lost' } : null),
  };
  return { phases, leader, indexes, check, retry, replacedRow };
}
const repair = walkThrough(findRepair);

/** Soup never leaves the log of L. So a later leader has it only because its client has asked again. */
const entryLabelOf = (value: string): string =>
  value === 'soup' ? 'client’s retry' : value || 'no-op';

const appendFields = ({ term, index, earlierTerm, values }: Transmission) => [
  textCell(`term ${term}`),
  textCell(`prevLogIndex ${index}`),
  textCell(`prevLogTerm ${earlierTerm}`),
  ...values.map((value, i) => textCell(`entry ${index + 1 + i}: ${entryLabelOf(value)}`)),
  ...(values.length === 0 ? [textCell('no entries')] : []),
];

/** Whether each replica has the entry at `index` after `messages`. */
const copiesRow = (index: number, messages: readonly Transmission[]): SeatRow => ({
  label: `pizza in entry ${index}`,
  cellOf(one) {
    const state = stateAfter(messages, one);
    if (!state?.log.some((entry) => entry.index === index)) return null;
    return state.committed >= index ? textCell('committed', 'done') : textCell('stored', 'open');
  },
});

function entryCell(log: StateAfterMessage['log'], index: number) {
  const entry = log.find((one) => one.index === index);
  if (!entry) return textCell('none', 'missing');
  return {
    ...(entry.value ? valueCell(entry.value) : textCell('no-op')),
    note: `term ${entry.term}`,
  };
}

/** The logs of the sender and the receiver after `append`. The entry at its prevLogIndex is marked. */
const logRows = (indexes: readonly number[], append: Transmission): readonly SeatRow[] =>
  indexes.map((index) => ({
    label: `entry ${index}`,
    cellOf(one) {
      const state = stateAfter([append], one);
      return state ? markedCell(entryCell(state.log, index), index === append.index) : null;
    },
  }));

/** Whether the four other replicas have committed entries from at least `count` terms after L's. */
const haveHadLeaders = ({ L, A, B, C, D }: ObservedCluster, count: number): boolean =>
  [A, B, C, D].every(
    (one) =>
      isReplicaUp(one) &&
      one.committed === one.indexes.at(-1) &&
      new Set(one.terms.filter((term) => term > L.term)).size >= count,
  );

/** Draws three entries of each log: the one that writes pizza, and the two after it. */
function logs({ L }: ObservedCluster): StepPicture {
  const rows = [L.committed, L.committed + 1, L.committed + 2].map((index): SeatRow => ({
    label: `entry ${index}`,
    cellOf({ log, indexes, terms }) {
      const entries = log.map((command, i) => ({
        index: indexes[i] ?? 0,
        term: terms[i] ?? 0,
        value: formatLogEntry(command),
      }));
      const cell = entryCell(entries, index);
      return markedCell(cell, cell.text === 'soup');
    },
  }));
  return { hasWaits: false, panels: [seatTable('Logs', rows)] };
}

const staleCandidate = { protocol: 'raft', seats: 5, scenario: 'stale-candidate' } as const;

const votesAboveLogs =
  (title: string) =>
  (observed: ObservedCluster): StepPicture => {
    const { D, historyOf } = observed;
    const voters = D.notes.find(({ note }) => note === 'becameLeader')?.ids ?? [];
    const before: SeatRow = {
      label: 'log before',
      cellOf: (one) =>
        historyOf(one).some(({ replica }) => countWordInLog(replica, 'pizza') > 0)
          ? valueCell('pizza')
          : textCell('empty', 'missing'),
    };
    const votes: SeatRow = {
      label: 'vote for {D}',
      cellOf: (one) => {
        if (hasReportedEvent(one, 'voteRefused')) return markedCell(textCell('refused', 'fault'));
        const isCandidate = one === D && hasReportedEvent(D, 'preVoteStarted');
        return isCandidate || voters.map(memberMentionOf).includes(one.name)
          ? textCell('yes')
          : null;
      },
    };
    return causesAboveFirstWrite(observed, title, [before, votes], 'log now');
  };

/** Raft §5.4.1: the same election without the check of the candidate's log, and with it. */
const logCheckSteps: readonly LessonStep[] = [
  {
    title: 'No check',
    cluster: { ...staleCandidate, bug: 'log-not-compared' },
    ask: {
      given:
        'We start again with empty logs. Now voters ignore a candidate’s log. {L} will commit pizza, but {D} will not get it.',
      text: 'What happens to pizza?',
      situation: { will: { L: 'commit pizza, crash', D: 'ask for votes' } },
      answers: ['The voters copy it to {D}.', 'It is overwritten.', 'It stays safe.'],
      right: 1,
      why: 'Entries go only from leader to follower. So a new leader needs every committed entry.',
    },
    caption: 'This Raft lacks one rule: voters do not check the candidate’s log.',
    acts: [
      roleAct('L', 'Commit pizza, crash, and let {D} seek votes and write soup', {
        play: [0, 1_500],
      }),
    ],
    show: votesAboveLogs('Without the log check'),
    waits: 'the election, and soup',
    until: ({ A }) => firstCommittedWrite(A) !== '',
    settles: true,
    result: ({ L, D }) =>
      firstCommittedWrite(L) === 'pizza' && firstCommittedWrite(D) === 'soup'
        ? '{L} has committed pizza. Nobody checked logs, so {D} won without it. {D} has committed soup in the same place: the logs contradict each other.'
        : unexpectedOutcome('Soup has not replaced a committed entry.'),
  },
  {
    title: 'With it',
    cluster: staleCandidate,
    caption:
      'Raft’s voters refuse a candidate whose log is older. They compare the last entry’s term first, and then the length.',
    acts: [roleAct('L', 'Play the same steps again', { play: [0, 1_500] })],
    show: votesAboveLogs('With the log check'),
    waits: 'the answers of the voters',
    until: ({ A, B }) => [A, B].every((one) => hasReportedEvent(one, 'voteRefused')),
    result: ({ L, D }) =>
      firstCommittedWrite(L) === 'pizza' && !D.leads
        ? '{L} has committed pizza, and it stays. {A} and {B} have it, so they refuse to vote for {D}. A higher last term makes a log newer. With equal terms, the length decides.'
        : unexpectedOutcome('The check has not protected pizza.'),
  },
];

export const copyAndRepairLesson: Lesson = {
  id: 'copy-and-repair',
  title: 'Follow one write',
  subject: 'Log replication and repair',
  chapter: 5,
  minutes: 11,
  goal: 'Follow each message of a write in Raft, and then those to a replica whose log differs.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'The leader waits for all followers, and whatever is in a log stays there.',
    talk: 'Why is it enough to compare one entry? Why may the leader overwrite soup, but never pizza?',
    caveat:
      'The diagram of the repair has only the messages between the leader and one follower. The client of soup keeps asking, so soup is committed later, in another entry.',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'raft', seats: 5, profile: 'lecture' },
      caption:
        'To commit an entry means to make it final. Only then may a replica execute it. We record Raft’s messages.',
      acts: [writeLunchAct('L', 'pizza')],
      waits: 'the recording to end',
      until: (observed) => allHaveLunch(observed.all, 'pizza') && replication.isRecorded(observed),
    },
    replication.review({
      title: 'Copy',
      adds: [0, 1],
      show: ({ L, index, append, appends }) => ({
        carries: [...appendFields(append), textCell(`leaderCommit ${append.commit}`)],
        roleOf: rolesWith(L, 'leader', 'follower'),
        rows: [copiesRow(index, appends)],
      }),
      result: () =>
        'The leader added pizza to its log. Then {L} sent AppendEntries, with pizza, and with the index and term of the entry before it.',
    }),
    replication.review({
      title: 'Count',
      ask: {
        given:
          'This entry is from the leader’s own term. Each follower stores it on its disk, and responds.',
        text: 'When may the leader commit it?',
        answers: [
          'When three logs have it.',
          'When all five logs have it.',
          'At the first response.',
        ],
        right: 0,
        why: 'Every later leader has a voter with this entry. Counting copies works only for entries of the leader’s own term.',
      },
      adds: [2, 3],
      carrier: 2,
      settles: true,
      show: ({ L, seats, index, append, appends, copies, replies }) => ({
        carries: [textCell(`term ${append.term}`), textCell('success: yes')],
        roleOf: rolesWith(L, 'leader', 'follower'),
        rows: [
          quorumCountRow('copies', { needed: majority(seats), of: seats }, (one) =>
            one === L ? copies.count : null,
          ),
          copiesRow(index, [...replies, ...appends]),
        ],
      }),
      result: ({ copies }) =>
        `{L} counted ${copies.count} copies, with its own: a majority. So it committed pizza at once, and replied.`,
    }),
    replication.review({
      title: 'Tell',
      adds: [4],
      recap: 'A write in Raft',
      show: ({ L, index, news }) => ({
        carries: [...news.slice(0, 1).flatMap(appendFields), textCell(`leaderCommit ${index}`)],
        roleOf: rolesWith(L, 'leader', 'follower'),
        rows: [copiesRow(index, news)],
      }),
      result: ({ index }) =>
        `Raft has no message called “commit”. {L} sent AppendEntries again, now with leaderCommit ${index}. So the followers committed pizza too.`,
    }),
    {
      title: 'Cut off',
      caption: 'Each new leader begins its term with an empty entry: a no-op.',
      acts: [
        roleAct('L', 'Cut all links, then write soup', cutOffAction, putAction('lunch', 'soup')),
      ],
      show: logs,
      waits: 'a new leader',
      until: (observed) => hasNewLeader(observed) && haveHadLeaders(observed, 1),
    },
    {
      title: 'Restart',
      caption: 'We force one more election. Its winner will assume that every log equals its own.',
      acts: [
        asSimultaneousAct(
          roleAct(['A', 'B', 'C', 'D'], 'Crash and restart', crashAction, restartAction),
        ),
      ],
      show: logs,
      waits: 'another election',
      until: (observed) => hasNewLeader(observed) && haveHadLeaders(observed, 2),
      result: ({ L }) =>
        countWordInLog(L, 'soup') > 0
          ? '{L} is cut off, and cannot commit soup. There the others have a no-op. A new leader adds one, because only an entry of its own term can commit older entries.'
          : unexpectedOutcome('Soup did not reach the log of {L}.'),
    },
    {
      title: 'Heal',
      acts: [roleAct('L', 'Heal the links', healAction)],
      waits: '{L} to catch up',
      until: (observed) =>
        hasNewLeader(observed) &&
        observed.L.committed === observed.leader?.committed &&
        repair.isRecorded(observed),
    },
    repair.review({
      title: 'Check',
      adds: [0, 1],
      carrier: 0,
      show: ({ leader, indexes, check }) => ({
        carries: appendFields(check),
        roleOf: rolesWith(leader, 'leader', 'follower'),
        rows: logRows(indexes, check),
      }),
      result: ({ leader, check }) =>
        `${leader.name} sent AppendEntries. Even as a heartbeat, it names an entry that the follower must have: entry ${check.index} of term ${check.earlierTerm}. {L} has no such entry, so {L} refused.`,
    }),
    repair.review({
      title: 'Repair',
      ask: {
        given: 'The leader now knows that the two logs differ.',
        text: 'What does the leader send?',
        answers: ['Its whole log.', 'A request for the soup of {L}.', 'Earlier entries.'],
        right: 2,
        why: 'One matching entry proves that both logs are equal up to there.',
      },
      adds: [2, 3],
      carrier: 2,
      settles: true,
      show: ({ leader, indexes, retry, replacedRow }) => ({
        carries: appendFields(retry),
        roleOf: rolesWith(leader, 'leader', 'follower'),
        rows: [...logRows(indexes, retry), replacedRow],
      }),
      result: ({ leader, retry }) =>
        `${leader.name} sent AppendEntries from further back. Entry ${retry.index} matched, so {L} replaced soup. Only its client can send soup again.`,
    }),
    ...logCheckSteps,
  ],
  verdict:
    'AppendEntries copies the leader’s new entry, and a majority commits it. A follower checks the entry before. The leader goes back until their logs match.',
};
