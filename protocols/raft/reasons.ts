/** Why a Raft replica refuses, removes or gives up something: the purpose of each rule, in plain words. */
import type { RationaleTable, Rationale } from '#protocols/shared/contract/display/events.ts';
import { sharedReasons } from '#protocols/shared/contract/display/reasons.ts';
import type { RaftNote } from './events.ts';

const staleTermReason: Rationale = {
  lesson: 'who-takes-over',
  text: 'The newer term always wins. A replica with an older term has missed an election, so it may also have missed committed entries.',
};

const noMajorityReason: Rationale = {
  lesson: 'two-are-left',
  text: 'A leader needs the votes of more than half of all replicas. With fewer, two groups could each elect their own leader in the same term.',
};

const violationReason: Rationale = {
  lesson: 'one-liar',
  text: 'No correct Raft replica sends such a message. Its sender lies or has a bug, and Raft tolerates neither.',
};

export const reasons: RationaleTable<RaftNote> = {
  ...sharedReasons,
  preVoteLost: noMajorityReason,
  electionLost: noMajorityReason,
  'steppedDown higher-term': staleTermReason,
  'steppedDown leader-heard': {
    lesson: 'who-takes-over',
    text: 'A term has at most one leader. Another replica has won this term, so all others follow it.',
  },
  'steppedDown slept': {
    lesson: 'fresh-reads',
    text: 'The others may have elected a new leader while this replica slept. It cannot know, so it listens first.',
  },
  'steppedDown removed': {
    lesson: 'who-counts',
    text: 'Only the replicas on the list of voters may lead. The new list does not have this one.',
  },
  'steppedDown quorum-lost': {
    lesson: 'i-am-healthy',
    text: 'Without answers from a majority, a leader cannot commit anything. If it went on, its heartbeats could keep the others from electing a leader that can.',
  },
  voteRefused: {
    lesson: 'who-takes-over',
    text: 'Each replica supports only one candidate in a term. So only one can get a majority, and a term never has two leaders.',
  },
  'voteRefused stale-term': staleTermReason,
  'voteRefused leader-heard': {
    lesson: 'i-am-healthy',
    text: 'The leader still seems to work. Without this rule, one replica with a bad link could force new elections again and again.',
  },
  'voteRefused log-behind': {
    lesson: 'find-it-in-the-paper',
    text: 'A candidate with an older log may lack a committed entry. A majority has each committed entry and refuses such a candidate, so it cannot win.',
  },
  'appendRefused stale-term': staleTermReason,
  'appendRefused no-match': {
    lesson: 'one-list',
    text: 'A follower adds entries only where its log equals the log of the leader. The leader now goes back to the last equal entry, and sends everything after it.',
  },
  appendRuledOut: violationReason,
  acknowledgementIgnored: violationReason,
  entriesLost: {
    lesson: violationReason.lesson,
    text: 'Raft assumes that a replica keeps what it has acknowledged, even in a crash. This one did not. The leader repairs its log, but until then a committed entry may be on too few disks.',
  },
  snapshotRefused: violationReason,
  'snapshotRefused stale-term': staleTermReason,
  strangerIgnored: {
    lesson: 'who-counts',
    text: 'Only the votes of replicas with a seat count. Otherwise two groups could both believe that they are a majority.',
  },
  truncated: {
    lesson: 'both-sides',
    text: 'All logs must become equal to the log of the leader. Raft elects only leaders that have every committed entry, so it may remove the others. Their clients still wait, so the new leader gets them again.',
  },
  askedAgain: {
    lesson: 'both-sides',
    text: 'This write had no answer yet, so it was handed to the new leader. It now stands after the writes that were committed meanwhile, and can overwrite them.',
  },
  'requestsRefused no-leader': {
    lesson: 'who-takes-over',
    text: 'Only a leader adds commands to the log, and this replica knows none yet. Nothing is lost: it keeps the command, and hands it to the next leader.',
  },
  queriesRefused: {
    lesson: 'fresh-reads',
    text: 'Only a working leader can confirm that a value is the newest. The read waits for one, so that the client does not get an old value.',
  },
  operationRefused: {
    lesson: 'who-counts',
    text: 'Only a leader changes who votes or leads, and it makes one valid change at a time. Two changes at once could create two majorities that share no replica.',
  },
};
