/** The events that a Raft replica reports to the screens: its actions, and the reasons for its refusals. */
import {
  countField,
  event,
  eventTable,
  type EventField,
  booleanField,
  type LeaderRequest,
  type NoteOf,
  number,
  oneOfField,
  operation,
  optionalField,
  type ReasonOf,
  replica,
  replicasField,
  type RequestProgress,
} from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { logEvents } from '#protocols/shared/log/events.ts';
import type { LogPosition } from '#protocols/shared/log/log.ts';
import { logPositionSchema } from '#protocols/shared/log/messages.ts';
import { reasons } from './reasons.ts';

const positionField: EventField<LogPosition> = {
  schema: logPositionSchema,
  format: ({ index }) => String(index),
};

const electionLabel = 'election {term}';
const staleTermText = '{from} leads a term that is over';
const secondLeaderText = 'this term has another leader, which Raft forbids';
const invalidTermsText =
  'the term of the message is older than that of an entry, or the entries are out of order';

const logLayerEvents = logEvents('leader');

const eventSpecs = {
  ...logLayerEvents,
  truncated: { ...logLayerEvents.truncated, rule: 'R13' },
  snapshotRestored: { ...logLayerEvents.snapshotRestored, rule: 'R35' },
  preVoteStarted: event(
    'election',
    { term: number },
    '{who} heard nothing[ for {waited}] and asks who would vote for it in term {term}',
    { rule: 'R23' },
  ),
  preVoteLost: event(
    'election',
    { term: number, refusedBy: replicasField() },
    '{who} does not stand for election in term {term}: {refusedBy} would refuse',
    { rule: 'R23', activity: electionLabel },
  ),
  electionStarted: event(
    'election',
    { term: number },
    '{who}[ heard nothing for {waited} and] stands for election in term {term}',
    { rule: 'R7', activity: electionLabel },
  ),
  electionLost: event(
    'election',
    { term: number, refusedBy: replicasField() },
    '{who} loses the election of term {term}: {refusedBy} refused',
    { rule: 'R8', activity: electionLabel },
  ),
  becameLeader: event(
    'election',
    { term: number, votes: replicasField() },
    '{who} leads term {term}, elected by {votes}',
    { rule: 'R8', groupLabel: electionLabel, ledTermField: 'term' },
  ),
  /** `term` is the term in which the replica is now a follower. */
  steppedDown: event(
    'election',
    {
      from: oneOfField({
        preCandidate: 'no longer asks for votes',
        candidate: 'is no longer a candidate',
        leader: 'no longer leads',
      }),
      term: number,
      reason: oneOfField({
        'higher-term': 'it heard of term {term}',
        'leader-heard': 'term {term} has a leader',
        slept: 'it slept too long to be sure of its term',
        removed: 'it is no longer a voter',
        'quorum-lost': 'it no longer hears a majority',
      }),
    },
    '{who} {from}: {reason}',
    {
      rule: { 'higher-term': 'R1', 'leader-heard': 'R1', removed: 'R33', 'quorum-lost': 'R25' },
      activity: { preCandidate: electionLabel, candidate: electionLabel },
    },
  ),
  leaderLearned: event(
    'plain',
    { leader: replica, term: number },
    '{who} follows {leader} in term {term}',
  ),
  /** `term`: the term of the vote or pre-vote. A granted pre-vote is not shown: the vote itself follows. */
  voteGranted: event(
    'election',
    { to: replica, term: number, preVote: booleanField(null, '') },
    '{who} votes for {to} in term {term}',
    { rule: 'R4', activity: electionLabel },
  ),
  /** `term` is the voter's current term. */
  voteRefused: event(
    'election',
    {
      to: replica,
      term: number,
      reason: oneOfField({
        'stale-term': '{to} asks for an older term',
        'already-voted': 'it already voted for {votedFor} in this term',
        'leader-known': 'it knows the leader of this term',
        'leader-heard': 'it heard a leader a moment ago',
        'log-behind': 'its own log is newer',
      }),
      votedFor: optionalField(replica, 'another replica'),
      preVote: booleanField('would not vote', 'does not vote'),
    },
    '{who} {preVote} for {to}: {reason}',
    {
      rule: {
        'stale-term': 'R2',
        'already-voted': 'R4',
        'leader-known': 'R4',
        'leader-heard': 'R24',
        'log-behind': 'R4',
      },
      activity: { 'already-voted': electionLabel, 'leader-known': electionLabel },
    },
  ),
  /** `term` is the follower's term. `hint` is the last position at which the logs may match. */
  appendRefused: event(
    'plain',
    {
      from: replica,
      term: number,
      reason: oneOfField({
        'stale-term': staleTermText,
        'no-match': 'it lacks the entry before them[; the logs may match up to entry {hint}]',
      }),
      hint: optionalField(positionField),
    },
    '{who} refuses entries of {from}: {reason}',
    { rule: { 'stale-term': 'R2', 'no-match': 'R12' } },
  ),
  /** An append that no correct leader can send: its sender is Byzantine or has a bug. */
  appendRuledOut: event(
    'warning',
    {
      from: replica,
      term: number,
      reason: oneOfField({ 'second-leader': secondLeaderText, impossible: invalidTermsText }),
    },
    '{who} refuses entries of {from}: {reason}',
  ),
  acknowledgementIgnored: event(
    'warning',
    { from: replica, matchIndex: number },
    '{who} ignores {from}, who acknowledges entries that were never sent',
  ),
  entriesLost: event(
    'warning',
    { from: replica, matchIndex: number },
    '{who} sees that {from} has lost entries, which it had acknowledged up to entry {matchIndex}, and sends them again',
  ),
  operationRefused: event(
    'plain',
    {
      operation,
      reason: oneOfField({
        'not-leader': 'it is not the leader',
        'change-under-way': 'another change is in progress',
        'nothing-committed': 'it has committed nothing in its own term yet',
        'no-voters': 'at least one replica must vote',
        'named-twice': 'a replica is named twice',
        'too-many': 'there would be too many members',
        unchanged: 'nothing would change',
        'not-a-voter': 'only a voter can lead',
        'to-itself': 'it leads already',
        'already-transferring': 'it is transferring leadership already',
      }),
    },
    '{who} cannot {operation}: {reason}',
    { rule: { 'change-under-way': 'R29', 'nothing-committed': 'R30' } },
  ),
  transferStarted: event(
    'election',
    { to: replica, term: number },
    '{who} transfers leadership to {to}',
  ),
  transferAborted: event(
    'election',
    {
      to: replica,
      term: number,
      reason: oneOfField({
        'timed-out': '{to} did not take over in time',
        'not-a-voter': '{to} is no longer a voter',
        slept: 'it slept meanwhile',
        'stepped-down': 'it stepped down first',
      }),
    },
    '{who} does not transfer leadership to {to}: {reason}',
  ),
  toldToStand: event(
    'election',
    { from: replica, term: number },
    '{from} tells {who} to take over as leader',
  ),
  strangerIgnored: event(
    'warning',
    { from: replica },
    '{who} ignores the vote of {from}, who is not a voter',
  ),
  /** The leader reports a new configuration first. Its followers use the configuration as soon as they have the entry. */
  configurationInForce: event(
    'plain',
    {
      index: number,
      voters: replicasField(),
      votersOld: replicasField(''),
      learners: replicasField(''),
    },
    'From entry {index} on, decisions need a majority of {voters}[, and also a majority of {votersOld}][. Without a vote: {learners}]',
    { dedupeFields: ['index'], rule: 'R27' },
  ),
  learnersAdded: event(
    'room',
    { learners: replicasField() },
    '{who} first sends the log to {learners}, who cannot vote yet',
    { rule: 'R32' },
  ),
  learnerCaughtUp: event(
    'plain',
    { learner: replica, rounds: countField('one round', '# rounds') },
    '{learner} has caught up with {who} in {rounds}',
    { rule: 'R32' },
  ),
  changeAbandoned: event(
    'warning',
    {
      newcomer: replica,
      reason: oneOfField({ 'no-answer': 'does not answer', 'too-slow': 'does not catch up' }),
    },
    '{who} gives up the change of voters: {newcomer} {reason}',
    { rule: 'R32' },
  ),
  changeOverwritten: event(
    'warning',
    { index: number },
    '{who} gives up the change of voters: the next leader does not have entry {index}',
    { rule: 'R27' },
  ),
  /** `promoted` lists the new voters, and `removed` lists the replicas that are no longer voters. */
  membershipChanged: event(
    'room',
    {
      index: number,
      promoted: replicasField(''),
      removed: replicasField(''),
      learners: replicasField(''),
    },
    'The membership change is committed at {index}[. {promoted} can vote now][. {removed} can no longer vote][. {learners} cannot vote yet]',
    { rule: 'R31' },
  ),
  snapshotNeeded: event(
    'plain',
    { to: replica, lastIncludedIndex: number },
    '{who} sends {to} its snapshot: the entries that {to} lacks are no longer in the log',
  ),
  snapshotRefused: event(
    'warning',
    {
      from: replica,
      term: number,
      reason: oneOfField({
        'stale-term': staleTermText,
        'second-leader': secondLeaderText,
        impossible: 'no leader can have such a snapshot',
      }),
    },
    '{who} refuses a snapshot of {from}: {reason}',
  ),
  recovered: event(
    'plain',
    { term: number, lastIndex: countField('one entry', '# entries', 'no entries') },
    '{who} is back with term {term} and {lastIndex} on its disk',
    { rule: 'R5' },
  ),
};

export const raftEvents = eventTable(eventSpecs, reasons);
export type RaftNote = NoteOf<typeof eventSpecs>;

export type VoteRefusal = ReasonOf<RaftNote, 'voteRefused'>;
export type TransferFailure = ReasonOf<RaftNote, 'transferAborted'>;
export type OperationRefusal = ReasonOf<RaftNote, 'operationRefused'>;

// For each operator request, the notes that report its progress or its end.

type ProgressByNote = Readonly<
  Partial<Record<OperatorRequest['type'], Partial<Record<RaftNote['note'], RequestProgress>>>>
>;

/** How a note of any leader changes the status of an operator's request. */
const progressByLeaderNote: ProgressByNote = {
  changeMembership: {
    becameLeader: 'goes on',
    learnersAdded: 'goes on',
    learnerCaughtUp: 'goes on',
    changeAbandoned: 'over',
    membershipChanged: 'over',
  },
  transferLeadership: { becameLeader: 'over' },
};

/** How a note of the replica that got the request changes its status. Others' notes concern earlier requests. */
const progressByTargetNote: ProgressByNote = {
  changeMembership: {
    // A refusal usually means that another change is in progress, and the user wants to know when that one ends.
    operationRefused: 'goes on',
    steppedDown: 'goes on',
    changeOverwritten: 'over',
  },
  transferLeadership: {
    operationRefused: 'over',
    transferStarted: 'goes on',
    steppedDown: 'goes on',
    transferAborted: 'over',
  },
};

export function requestProgressOf(
  note: RaftNote,
  from: ReplicaId,
  { requester, operation }: LeaderRequest,
): RequestProgress | null {
  const status = progressByLeaderNote[operation.type]?.[note.note];
  // The entry that makes newcomers learners is committed before the change itself.
  const onlyAddsLearners =
    note.note === 'membershipChanged' && note.promoted.length + note.removed.length === 0;
  if (status) return onlyAddsLearners ? 'goes on' : status;
  return (from === requester && progressByTargetNote[operation.type]?.[note.note]) || null;
}
