/** Planted bugs. Each is the honest protocol with a rule or two replaced: the checkers must notice. */
import * as honest from '../rules.ts';
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { clientId, ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import { lastIndexOf, lastPositionOf, configurationAt } from '#protocols/shared/log/log.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { RaftNote } from '../events.ts';
import type { RaftMessage, RequestVote } from '../messages.ts';
import { createReplica } from '../replica.ts';
import type { RaftState } from '../state.ts';
import { voterSetsOf, votersIn } from '../voters.ts';
import { nondeterminismBug } from './nondeterminism.ts';
import { staleRefusalConfirmsRead } from './scenarios.ts';
import * as schedules from './schedules.ts';

type RaftBug = Bug<RaftMessage, RaftState, RaftNote>;

/** @param scripts schedules that trigger the bug directly, if random runs take too long to find it */
function defineBug(
  bugInfo: Omit<RaftBug, 'create' | 'scripts'>,
  ruleOverrides: Partial<honest.Rules>,
  scripts: RaftBug['scripts'] = [],
): RaftBug {
  const rules = { ...honest, ...ruleOverrides };
  return {
    ...bugInfo,
    create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
    scripts,
  };
}

/** How many answers were counted for a tally, including repeated ones. */
const responseCountByTally = new WeakMap<ReadonlySet<ReplicaId>, number>();

/** The voting rule (R4), with a replaceable check that the candidate's log is up to date. */
function mayVote(
  from: ReplicaId,
  { term }: RequestVote,
  voter: RaftState,
  isUpToDate: (voterLast: { index: number; term: number }) => boolean,
): boolean {
  const { votedFor, leaderId, currentTerm } = voter;
  const isVoteFree = votedFor === from || (votedFor === null && leaderId === null);
  // A pre-vote may ask about a later term, in which this replica has not voted.
  if (term < currentTerm || (term === currentTerm && !isVoteFree)) return false;
  return isUpToDate(lastPositionOf(voter.log));
}

export const bugs: readonly RaftBug[] = [
  // Bugs about terms and votes (R1–R9).
  defineBug(
    {
      name: 'vote-cleared-on-step-down',
      title: 'A replica that steps down forgets its vote, and votes twice in the term',
      seenIn: 'akka-raft 56, Zeebe 5368, eliben 27, CCF 5891 and 8094',
      breaks: 'safety',
    },
    { votedForAfter: () => null },
  ),
  defineBug(
    {
      name: 'vote-not-persisted',
      title: 'The vote is kept in memory only: after a crash it is given again',
      seenIn: 'left open in many small implementations; Fig. 2 "updated on stable storage"',
      breaks: 'safety',
    },
    { hardStateWrites: (term) => [{ type: 'put', key: 'term', value: term }] },
  ),
  defineBug(
    {
      name: 'term-not-persisted',
      title: 'Neither term nor vote reaches the disk: a restarted replica forgets both',
      seenIn: 'Fig. 2 "updated on stable storage before responding"',
      breaks: 'safety',
    },
    { hardStateWrites: () => [] },
  ),
  defineBug(
    {
      name: 'votes-twice-in-a-term',
      title: 'Every candidate gets the vote, even if another already has it',
      seenIn: 'Xraft#1',
      breaks: 'safety',
    },
    {
      mayGrantVote: (from, request, voter) =>
        honest.mayGrantVote(from, request, { ...voter, votedFor: null }),
    },
  ),
  defineBug(
    {
      name: 'log-not-compared',
      title: 'A candidate is elected although its log lacks committed entries',
      seenIn: 'several; §5.4.1 left out',
      breaks: 'safety',
    },
    { mayGrantVote: (from, request, voter) => mayVote(from, request, voter, () => true) },
  ),
  defineBug(
    {
      name: 'longer-log-wins',
      title: 'The longer log counts as more up to date, whatever the terms of its entries',
      seenIn: '§5.4.1 misread',
      breaks: 'safety',
    },
    {
      mayGrantVote: (from, request, voter) =>
        mayVote(from, request, voter, (voterLast) => request.lastLogIndex >= voterLast.index),
    },
    [schedules.manyOldEntries],
  ),
  defineBug(
    {
      name: 'old-votes-counted',
      title: 'An answer from an earlier election counts for this one',
      seenIn: 'ports of call-and-callback code; eliben 27',
      breaks: 'safety',
    },
    {
      mayCountVote: ({ preVote }, { role }) =>
        role.name === (preVote ? 'preCandidate' : 'candidate'),
    },
    [schedules.voteComesLate],
  ),
  defineBug(
    {
      name: 'pre-votes-counted-as-votes',
      title: 'The answers to a pre-vote count for the election that follows it',
      seenIn: 'one handler for both kinds of answer; dissertation §9.6',
      breaks: 'safety',
    },
    {
      mayCountVote: ({ term }, { role, currentTerm }) =>
        (role.name === 'candidate' || role.name === 'preCandidate') && term >= currentTerm,
    },
  ),
  defineBug(
    {
      name: 'vote-quorum-off-by-one',
      title: 'One vote less than a majority wins',
      seenIn: 'a classic of integer division',
      breaks: 'safety',
    },
    { hasWon: (granted, { voters }) => granted.size >= majority(voters.length) - 1 },
  ),
  defineBug(
    {
      name: 'same-voter-counted-twice',
      title: 'Messages are counted, not voters: a repeated answer counts again',
      seenIn: 'akka-raft 45',
      breaks: 'safety',
    },
    {
      addVote: (tally, from) => {
        responseCountByTally.set(tally, (responseCountByTally.get(tally) ?? tally.size) + 1);
        tally.add(from);
      },
      hasWon: (granted, { voters }) =>
        (responseCountByTally.get(granted) ?? granted.size) >= majority(voters.length),
    },
  ),

  // Bugs in how a leader counts acknowledgements (R9, R15–R17), and bugs of the service (R22).
  defineBug(
    {
      name: 'old-term-committed-by-counting',
      title: 'Figure 8: an entry of an older term is committed by counting',
      seenIn: 'PySyncObj#5, CCF',
      breaks: 'safety',
    },
    { mayCommit: (index, { commitIndex }) => index > commitIndex, leaderNoop: () => [] },
    [schedules.figureEight],
  ),
  defineBug(
    {
      name: 'old-acknowledgements-counted',
      title: 'An acknowledgement from an earlier term counts, even for entries overwritten since',
      seenIn: 'ports of call-and-callback code',
      breaks: 'safety',
    },
    {
      mayCountAcknowledgement: (response, { log }) =>
        !response.success || response.matchIndex <= lastIndexOf(log),
    },
    [schedules.oldAcknowledgement],
  ),
  defineBug(
    {
      name: 'commit-quorum-off-by-one',
      title: 'One acknowledgement less than a majority commits',
      seenIn: 'a classic of integer division',
      breaks: 'safety',
    },
    {
      quorumIndex: (matchIndexOf, configuration) =>
        Math.min(
          ...voterSetsOf(configuration).map((voterSet) => {
            const indices = voterSet.map(matchIndexOf).sort((a, b) => b - a);
            return indices[Math.max(0, majority(voterSet.length) - 2)] ?? 0;
          }),
        ),
    },
  ),
  defineBug(
    {
      name: 'match-index-overwritten',
      title: 'An older answer lowers the match index',
      seenIn: 'PySyncObj#4, RaftOS#1',
      breaks: 'rule',
      whyHarmless: 'a match index that is too low can only delay a commit',
    },
    { matchIndexAfter: (_matchIndex, acknowledged) => acknowledged },
  ),
  defineBug(
    {
      name: 'next-index-behind-match-index',
      title: 'An older answer lowers the next index below the match index',
      seenIn: 'PySyncObj#3, WRaft#7, etcd raft PR 149',
      breaks: 'safety',
    },
    { nextIndexAfter: (_nextIndex, acknowledged) => acknowledged + 1 },
  ),
  defineBug(
    {
      name: 'old-refusal-believed',
      title: 'An outdated refusal lowers the next index below the match index',
      seenIn: 'etcd `TestFastLogRejection` guards against it',
      breaks: 'rule',
      whyHarmless:
        'the leader only sends entries again, and the follower ignores those that it has',
    },
    { nextIndexAfterReject: (_log, _progress, { prevLogIndex }) => Math.max(1, prevLogIndex) },
  ),
  defineBug(
    {
      name: 'duplicate-execution',
      title: 'A repeated request is executed again',
      seenIn: '§8: what client serial numbers are for',
      breaks: 'safety',
    },
    {
      execute: (service, { client, seq, command }, index) => {
        const freshClient = clientId(ownerOf(client), index.toString(16).padStart(8, '0'));
        return service.execute({ client: freshClient, seq, ackedBelow: 1, command }, index);
      },
    },
  ),
  nondeterminismBug,

  // Bugs of followers about their log (R12–R14).
  defineBug(
    {
      name: 'entries-not-persisted',
      title: 'Entries are acknowledged but never written: a crash loses them',
      seenIn: 'class of etcd 14370',
      breaks: 'safety',
    },
    { entryWrites: () => [] },
  ),
  defineBug(
    {
      name: 'prev-log-term-not-checked',
      title: 'An append is accepted if the previous index exists, whatever its term',
      seenIn: 'Fig. 2 "AppendEntries RPC" 2 left out',
      breaks: 'safety',
    },
    { logMatches: (log, prevLogIndex) => prevLogIndex <= lastIndexOf(log) },
  ),
  defineBug(
    {
      name: 'truncates-without-conflict',
      title: 'Every append truncates the log after it, even an outdated one',
      seenIn: 'RaftOS#2',
      breaks: 'safety',
    },
    { countMatching: () => 0, mayTruncate: () => true },
  ),
  defineBug(
    {
      name: 'conflict-not-truncated',
      title: 'A follower keeps its entry even if the leader has another one at that index',
      seenIn: 'Fig. 2 "AppendEntries RPC" 3 left out',
      breaks: 'safety',
    },
    {
      countMatching: (log, prevLogIndex, entries) =>
        Math.max(0, Math.min(entries.length, lastIndexOf(log) - prevLogIndex)),
    },
  ),
  defineBug(
    {
      name: 'commits-to-end-of-log',
      title: 'A follower commits up to the end of its log, not only what the message proved equal',
      seenIn: 'WRaft#2',
      breaks: 'safety',
    },
    {
      commitIndexOfFollower: ({ leaderCommit }, { commitIndex, log }) =>
        Math.max(commitIndex, Math.min(leaderCommit, lastIndexOf(log))),
      commitIndexToSend: (_matchIndex, commitIndex) => commitIndex,
    },
  ),
  defineBug(
    {
      name: 'acknowledges-whole-log',
      title: 'A follower acknowledges its whole log, not only what the message proved equal',
      seenIn: 'ports that reply with the last index; raft.tla has mmatchIndex for it',
      breaks: 'safety',
    },
    { indexToAcknowledge: (_append, log) => lastIndexOf(log) },
  ),
  defineBug(
    {
      name: 'commit-index-goes-back',
      title: 'An old message lowers the commit index',
      seenIn: 'PySyncObj#2',
      breaks: 'safety',
    },
    {
      commitIndexOfFollower: ({ leaderCommit, prevLogIndex, entries }) =>
        Math.min(leaderCommit, prevLogIndex + entries.length),
    },
  ),
  defineBug(
    {
      name: 'old-leader-obeyed',
      title: 'Appends of an older term are accepted',
      seenIn: 'Fig. 2 "AppendEntries RPC" 1 left out',
      breaks: 'safety',
    },
    { isStale: () => false },
    [schedules.oldAppend],
  ),

  // Bugs about reads outside the log (R36, R37).
  defineBug(
    {
      name: 'read-not-confirmed',
      title: 'A leader answers a read without confirming that it still leads',
      seenIn: 'etcd and Consul in the Jepsen analysis of 2014; Xraft-KV#1; Redis-Raft',
      breaks: 'safety',
    },
    { confirmedRound: () => Infinity, isQuorumActive: () => true },
  ),
  defineBug(
    {
      name: 'read-before-own-entry',
      title: 'A new leader gives a read index before it has committed an entry of its own',
      seenIn: 'dissertation §6.4, step 1 left out',
      breaks: 'safety',
    },
    { mayGiveReadIndex: () => true },
  ),
  defineBug(
    {
      name: 'any-answer-confirms-a-round',
      title: 'An answer is not tied to its round: a late one confirms the round under way',
      seenIn: 'etcd raft PR 397: rounds were identified by numbers that clients chose',
      breaks: 'safety',
    },
    { ackedRoundAfter: (_ackedRound, _response, leaderRound) => leaderRound },
    [schedules.lateHeartbeatAcks],
  ),
  defineBug(
    {
      name: 'old-round-confirms-a-read',
      title:
        'The refusal of an old heartbeat has the new term and the old round, and confirms a read',
      seenIn: 'one kind of answer for all refusals; R2, K3',
      breaks: 'safety',
    },
    {
      staleTermResponse(request, term) {
        if (request.type !== 'AppendEntries') return honest.staleTermResponse(request, term);
        const { prevLogIndex, round } = request;
        const hint = { index: 0, term: 0 };
        return { type: 'AppendEntriesResponse', success: false, term, prevLogIndex, hint, round };
      },
      // The detection of lost entries (R42) is off, since it would fire before the stale read.
      hasLostEntries: () => false,
    },
    [staleRefusalConfirmsRead],
  ),
  defineBug(
    {
      name: 'anyone-confirms-a-round',
      title: 'Any answer confirms a round, even from a learner or a removed voter',
      seenIn: 'etcd raft 77ae04b: answers were counted, not voters',
      breaks: 'safety',
    },
    {
      confirmedRound: ({ progress, round }, self, { voters }) => {
        const rounds = [...progress].map(([id, peer]) => (id === self ? round : peer.ackedRound));
        return rounds.sort((a, b) => b - a)[majority(voters.length) - 1] ?? 0;
      },
    },
    [schedules.confirmedByLearners],
  ),

  // Bugs about membership changes (R29–R31), and about snapshots (§7).
  defineBug(
    {
      name: 'joint-counted-as-one',
      title: 'A joint configuration decides by a majority of all its voters together',
      seenIn: 'dissertation §4.3 misread',
      breaks: 'safety',
    },
    {
      quorumIndex: (matchIndexOf, configuration) =>
        majorityIndex(votersIn(configuration).map(matchIndexOf)),
      hasWon: (granted, configuration) => {
        const voters = votersIn(configuration);
        return voters.filter((id) => granted.has(id)).length >= majority(voters.length);
      },
    },
  ),
  defineBug(
    {
      name: 'new-half-decides',
      title: 'In a joint configuration the new voters commit without the old ones',
      seenIn: 'dissertation §4.3 left out',
      breaks: 'safety',
    },
    {
      quorumIndex: (matchIndexOf, { voters }) =>
        honest.quorumIndex(matchIndexOf, { voters, votersOld: [], learners: [] }),
    },
  ),
  defineBug(
    {
      name: 'many-voters-at-once',
      title: 'Every change of voters is made in one step',
      seenIn: 'dissertation §4.1: what "one server at a time" is for',
      breaks: 'safety',
    },
    { mustBeJoint: () => false },
  ),
  defineBug(
    {
      name: 'changes-overlap',
      title: 'A membership change begins before the previous one is committed',
      seenIn: 'dissertation §4.1 misread',
      breaks: 'safety',
    },
    { isChangeUnderWay: () => false },
    [schedules.overlappingChanges],
  ),
  defineBug(
    {
      name: 'change-before-own-entry',
      title: 'A leader changes the membership before it has committed an entry of its own',
      seenIn: 'Ongaro on raft-dev, 2015: single-server changes as first published',
      breaks: 'safety',
    },
    { hasCommittedInTerm: () => true },
    [schedules.singleServerChangeBug],
  ),
  defineBug(
    {
      name: 'committed-configuration-elects',
      title: 'A candidate counts votes by the latest committed configuration, not the latest',
      seenIn: 'etcd 7625 and 12359: configurations are in force only once applied',
      breaks: 'safety',
    },
    {
      electionConfig: ({ log, commitIndex }) =>
        configurationAt(log.configurations, commitIndex).configuration,
    },
  ),
  defineBug(
    {
      name: 'older-snapshot-taken-over',
      title: 'Every snapshot is installed, even an outdated one',
      seenIn: '§7: what "retain log entries following it" is for',
      breaks: 'safety',
    },
    { coversSnapshot: () => false },
  ),
  defineBug(
    {
      name: 'term-lowered-by-snapshot',
      title: 'A replica that installs a snapshot adopts its term, even if its own is newer',
      seenIn: 'WRaft#4',
      breaks: 'safety',
    },
    { termAfterSnapshot: (_currentTerm, lastIncludedTerm) => lastIncludedTerm },
  ),
  defineBug(
    {
      name: 'sends-what-is-gone',
      title: 'A leader sends entries that its snapshot has replaced',
      seenIn: '§7: what InstallSnapshot is for',
      breaks: 'safety',
    },
    { isCompacted: () => false },
  ),

  // Bugs that break no safety rule but stop progress: they show once all faults are healed (I17).
  defineBug(
    {
      name: 'newer-term-ignored',
      title: 'A newer term in a message is not adopted',
      seenIn: 'Fig. 2 "Rules for Servers" left out',
      breaks: 'liveness',
    },
    { mustAdoptTerm: () => false },
  ),
  defineBug(
    {
      name: 'stops-heartbeats',
      title: 'A leader with appends in flight sends no heartbeats: lost appends are never detected',
      seenIn: 'WRaft#8; etcd `replicate_pause.txt`',
      breaks: 'liveness',
    },
    { needsHeartbeat: ({ appendsInFlight }) => appendsInFlight.length === 0 },
  ),
  defineBug(
    {
      name: 'lags-until-next-command',
      title: 'Heartbeats carry no commit index: a follower that missed the news lags for ever',
      seenIn: 'RaftOS#4, WRaft#3; etcd `lagging_commit.txt`',
      breaks: 'liveness',
    },
    { commitIndexToSend: () => 0 },
    [schedules.commitNoticeLost],
  ),
  defineBug(
    {
      name: 'leads-unheard',
      title: 'A leader that nobody answers continues to lead, and prevents an election',
      seenIn: 'dissertation §6.2 left out',
      breaks: 'liveness',
    },
    { isQuorumActive: () => true },
  ),
  defineBug(
    {
      name: 'stops-checking-commitment',
      title:
        'A leader checks only the next index: if several are acknowledged at once, it stops committing',
      seenIn: 'RaftOS#4',
      breaks: 'liveness',
    },
    {
      mayCommit: (index, state) =>
        honest.mayCommit(index, state) && index === state.commitIndex + 1,
    },
  ),
  defineBug(
    {
      name: 'pre-vote-restarts-timer',
      title: 'Granting a pre-vote restarts the election timer: a hopeless candidate blocks others',
      seenIn: 'hashicorp/raft PR 609',
      breaks: 'liveness',
    },
    { restartsElectionTimer: (_request, isGranted) => isGranted },
    [schedules.endlessPreVotes],
  ),
  defineBug(
    {
      name: 'refusal-restarts-timer',
      title: 'Refusing a vote restarts the election timer, as granting one does',
      seenIn: '§5.2 "granting vote to candidate" misread',
      breaks: 'liveness',
    },
    { restartsElectionTimer: ({ preVote }, isGranted) => !isGranted || !preVote },
    [schedules.endlessStalePreVotes],
  ),
  defineBug(
    {
      name: 'no-stickiness',
      title: 'A replica that hears its leader still votes for another',
      seenIn: 'dissertation §4.2.3 left out; Howard and Abraham 2020',
      breaks: 'liveness',
    },
    { mustKeepLeader: () => false },
    [schedules.cutOffFromLeader],
  ),
  defineBug(
    {
      name: 'probe-never-moves',
      title: 'After a refusal, the leader tries the same index again',
      seenIn: '§5.3 "decrements nextIndex" left out',
      breaks: 'liveness',
    },
    { nextIndexAfterReject: (_log, { nextIndex }) => nextIndex },
  ),
  defineBug(
    {
      name: 'no-entry-of-its-own',
      title: 'A new leader appends nothing: earlier entries stay uncommitted',
      seenIn: '§8 left out; etcd `TestCannotCommitWithoutNewTermEntry`',
      breaks: 'liveness',
    },
    { leaderNoop: () => [] },
    [schedules.leftUncommitted],
  ),
];
