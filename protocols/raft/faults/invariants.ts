/** The invariants of Raft, checked from outside the replicas. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { ServiceInvariants } from '#protocols/shared/checking/service-invariants.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { Violations, Incarnations } from '#protocols/shared/kit/incarnations.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { logKey, snapshotPositionOf } from '#protocols/shared/log/durable.ts';
import {
  type Configuration,
  entryAt,
  lastIndexOf,
  lastPositionOf,
  latestConfiguration,
  type Log,
  type LogEntry,
  type LogPosition,
  configurationAt,
  termAt,
} from '#protocols/shared/log/log.ts';
import type { RaftNote } from '../events.ts';
import type { RaftMessage } from '../messages.ts';
import { isUpToDate } from '../rules.ts';
import { configurationOf, type Leader, type RaftEffect, type RaftState } from '../state.ts';
import { voterSetsOf, isQuorum, isVoter, quorumsIntersect } from '../voters.ts';

// Invariants of a whole cluster over its history. Unlike a replica, the checker sees all replicas. Give it the state of
// a replica after each of its steps, and the effects of the step.

interface CommittedEntry {
  readonly entry: LogEntry;
  /** The term of the first replica that knew of the commit. The commit happened in that term or before. */
  readonly commitTerm: number;
}

interface Incarnation {
  readonly state: Readonly<RaftState>;
  readonly replicaChecker: ReplicaInvariants;
  commitIndex: number;
  snapshotIndex: number;
  lastPosition: LogPosition;
  /** The configuration before the step, whose quorums decided what the step committed. */
  configuration: Configuration;
  /** The match index that the leader knew for each follower. */
  readonly matchIndices: Map<ReplicaId, number>;
}

export class ClusterInvariants implements Checker<RaftMessage, RaftState, RaftNote> {
  /** The Byzantine replicas. Their state is not checked, but their effect on honest replicas is. */
  readonly #liars = new Set<ReplicaId>();
  readonly #incarnations = new Incarnations<RaftState, Incarnation>(newIncarnation);
  readonly #leaderByTerm = new Map<number, ReplicaId>();
  /** Every entry seen so far, with its predecessor's term: by index, then by term. */
  readonly #seenEntries: Map<number, { readonly entry: LogEntry; readonly before: number }>[] = [];
  readonly #committedLog: CommittedEntry[] = [];
  readonly #serviceInvariants = new ServiceInvariants('I14');
  readonly #diskChecker: DiskInvariants;
  readonly #violations = new Violations();

  constructor(diskOf: DiskLookup) {
    this.#diskChecker = new DiskInvariants(diskOf);
  }

  /** All entries that some replica knew to be committed, from index 1. */
  get committedEntries(): readonly LogEntry[] {
    return this.#committedLog.map(({ entry }) => entry);
  }

  /** Checks one step. The cost grows with the step's changes and the cluster's size, not with the log's length. */
  check(state: Readonly<RaftState>, effects: readonly RaftEffect[]): readonly Violation[] {
    const incarnation = this.#incarnations.getOrCreate(state);
    const { role } = state;
    if (role.name === 'leader') this.#checkLostEntries(incarnation, effects);
    incarnation.replicaChecker.check(state, this.#violations.list);
    if (role.name === 'leader') this.#checkLeader(incarnation, role);
    this.#checkLogMatching(state, incarnation.replicaChecker.firstChangedIndex);
    const last = lastPositionOf(state.log);
    const hasLogChanged =
      last.index !== incarnation.lastPosition.index || last.term !== incarnation.lastPosition.term;
    incarnation.lastPosition = last;
    if (state.commitIndex !== incarnation.commitIndex) {
      this.#checkNewCommits(incarnation);
      this.#checkUpToDateLogs(incarnation);
    } else if (hasLogChanged) {
      this.#checkUpToDateLogs(incarnation);
    }
    this.#checkSnapshot(incarnation);
    this.#checkConfigurations(state);
    incarnation.configuration = configurationOf(state);
    this.#serviceInvariants.check(state.self, effects, this.#violations.list);
    if (role.name === 'stopped')
      this.#violations.fail('A1', `${state.self} saw that ${role.reason}`);
    return this.#violations.drain();
  }

  markCrashed(self: ReplicaId): void {
    const incarnation = this.#incarnations.end(self);
    if (incarnation) this.#forgetUnsavedTerm(incarnation);
  }

  /** A single voter leads before its term is durable. After a crash it may lead that term again. */
  #forgetUnsavedTerm({ state: { self, currentTerm }, configuration }: Incarnation): void {
    if (currentTerm <= this.#diskChecker.termOf(self)) return;
    if (!isQuorum(new Set([self]), configuration)) return;
    this.#leaderByTerm.delete(currentTerm);
    this.#seenEntries.forEach((byTerm) => byTerm.delete(currentTerm));
  }

  markByzantine(self: ReplicaId): void {
    this.#liars.add(self);
    this.#incarnations.end(self);
  }

  checkSent(self: ReplicaId, effect: RaftEffect): readonly Violation[] {
    this.#diskChecker.checkSent(self, effect, this.#violations.list);
    return this.#violations.drain();
  }

  /** A match index falls only if the leader reports a loss (R42), and only a Byzantine replica loses entries (I10). */
  #checkLostEntries({ state, replicaChecker }: Incarnation, effects: readonly RaftEffect[]): void {
    for (const effect of effects) {
      if (effect.type !== 'note' || effect.note.note !== 'entriesLost') continue;
      const { from } = effect.note;
      replicaChecker.forgetMatchIndex(from);
      if (this.#liars.has(from)) continue;
      this.#violations.fail('I10', `${state.self} saw that the honest ${from} has lost entries`);
    }
  }

  /**
   * A term has one leader (I1). It holds all that is committed (I4), no follower is ahead of it (I8), it commits only what
   * is on its disk (I9), and its match indices are true (I11).
   */
  #checkLeader(incarnation: Incarnation, { progress }: Leader): void {
    const { self, currentTerm, log, commitIndex } = incarnation.state;
    const recorded = this.#leaderByTerm.get(currentTerm);
    if (recorded === undefined) {
      this.#leaderByTerm.set(currentTerm, self);
      incarnation.matchIndices.clear();
      this.#checkLeaderCompleteness(incarnation.state);
    } else if (recorded !== self) this.#violations.fail('I1', `two leaders in term ${currentTerm}`);
    const lastIndex = lastIndexOf(log);
    for (const { state, lastPosition } of this.#incarnations.all()) {
      if (
        lastPosition.term === currentTerm &&
        lastPosition.index > lastIndex &&
        state !== incarnation.state
      ) {
        this.#violations.fail('I8', `${state.self} is ahead of its leader in term ${currentTerm}`);
      }
    }
    if (commitIndex !== incarnation.commitIndex && !this.#diskChecker.hasEntry(self, commitIndex)) {
      this.#violations.fail('I9', `leader of term ${currentTerm} committed what its disk lacks`);
    }
    for (const id of incarnation.matchIndices.keys())
      if (!progress.has(id)) incarnation.matchIndices.delete(id);
    for (const [id, { matchIndex }] of progress) {
      if (matchIndex === (incarnation.matchIndices.get(id) ?? 0)) continue;
      incarnation.matchIndices.set(id, matchIndex);
      this.#checkMatchIndex(incarnation.state, id, matchIndex);
    }
  }

  /** Checking the last committed entry is enough, since equal (index, term) means equal logs up to there (I3, I4). */
  #checkLeaderCompleteness({ currentTerm, log }: RaftState): void {
    for (let index = this.#committedLog.length; index > 0; index--) {
      const { entry, commitTerm } = this.#committedLog[index - 1] as CommittedEntry;
      if (commitTerm >= currentTerm) continue;
      if (index >= log.baseIndex && termAt(log, index) !== entry.term) {
        this.#violations.fail('I4', `leader of term ${currentTerm} lacks committed entry ${index}`);
      }
      return;
    }
  }

  /** A follower acknowledges in the leader's term, and keeps the acknowledged entries while it is in that term (I11). */
  #checkMatchIndex({ currentTerm, log }: RaftState, id: ReplicaId, matchIndex: number): void {
    const term = this.#diskChecker.termOf(id);
    if (matchIndex === 0 || term > currentTerm || this.#liars.has(id)) return;
    if (
      term < currentTerm ||
      !this.#diskChecker.hasEntry(id, matchIndex, termAt(log, matchIndex))
    ) {
      this.#violations.fail(
        'I11',
        `${id} does not hold entry ${matchIndex} as its leader believes`,
      );
    }
  }

  /** Log matching (I3, I13): (index, term) identifies one entry with one predecessor, and the leader of the term made it. */
  #checkLogMatching({ self, role, currentTerm, log }: RaftState, firstChangedIndex: number): void {
    for (let index = firstChangedIndex; index <= lastIndexOf(log); index++) {
      const entry = entryAt(log, index);
      const previous = termAt(log, index - 1);
      if (!entry || previous === undefined) continue;
      const byTerm = (this.#seenEntries[index] ??= new Map());
      const recorded = byTerm.get(entry.term);
      if (!recorded) {
        byTerm.set(entry.term, { entry, before: previous });
        if (
          (role.name !== 'leader' || entry.term !== currentTerm) &&
          !this.#mayBeByzantine(entry)
        ) {
          const origin = `is in the log of ${self}, but no leader of that term has made it`;
          this.#violations.fail('I13', `entry ${index} of term ${entry.term} ${origin}`);
        }
      } else if (recorded.before !== previous || !isSame(recorded.entry, entry)) {
        this.#violations.fail(
          'I3',
          `entry ${index} of term ${entry.term} of ${self} differs from another's`,
        );
      }
    }
  }

  /** Whether a Byzantine replica may have made the entry: no honest replica led its term. */
  #mayBeByzantine({ term }: LogEntry): boolean {
    const leader = this.#leaderByTerm.get(term);
    return this.#liars.size > 0 && (leader === undefined || this.#liars.has(leader));
  }

  /** Newly committed entries are equal everywhere (I5), on a majority of disks (I6), and in later leaders' logs (I4). */
  #checkNewCommits(incarnation: Incarnation): void {
    const { state } = incarnation;
    for (let index = incarnation.commitIndex + 1; index <= state.commitIndex; index++) {
      const entry = entryAt(state.log, index);
      const recorded = this.#committedLog[index - 1];
      if (recorded) {
        if (entry && !isSame(recorded.entry, entry))
          this.#violations.fail('I5', `two entries ${index}`);
        continue;
      }
      const first = entry ?? incarnation.replicaChecker.logDiff.compactedEntryAt(index);
      if (!first) {
        this.#violations.fail('I5', `${state.self} skipped entry ${index}`);
        break;
      }
      this.#committedLog.push({ entry: first, commitTerm: state.currentTerm });
      this.#checkStoredByMajority(incarnation, index, first.term);
    }
    incarnation.commitIndex = Math.max(incarnation.commitIndex, state.commitIndex);
  }

  #checkStoredByMajority({ state, configuration }: Incarnation, index: number, term: number): void {
    for (const voterSet of voterSetsOf(configuration)) {
      const copyCount = voterSet.filter((id) => this.#diskChecker.hasEntry(id, index, term)).length;
      if (copyCount < majority(voterSet.length)) {
        this.#violations.fail('I6', `entry ${index} is committed and on ${copyCount} disks`);
      }
    }
    for (const { state: other } of this.#incarnations.all()) {
      if (other.role.name !== 'leader' || other.currentTerm <= state.currentTerm) continue;
      if (index >= other.log.baseIndex && termAt(other.log, index) !== term) {
        this.#violations.fail('I4', `leader of term ${other.currentTerm} lacks entry ${index}`);
      }
    }
  }

  /** Snapshots at one index are equal on all replicas (I14), and contain only committed entries (I5). */
  #checkSnapshot(incarnation: Incarnation): void {
    const { self, snapshot } = incarnation.state;
    if (!snapshot || snapshot.lastIncludedIndex === incarnation.snapshotIndex) return;
    const { lastIncludedIndex: index, lastIncludedTerm } = snapshot;
    incarnation.snapshotIndex = index;
    this.#serviceInvariants.checkSnapshot(self, index, snapshot, this.#violations.list);
    if (this.#committedLog[index - 1]?.entry.term !== lastIncludedTerm) {
      this.#violations.fail('I5', `${self} has a snapshot of what was not committed at ${index}`);
    }
  }

  /**
   * At most one configuration of a log is uncommitted, and each of its quorums shares a voter with each quorum of the
   * configuration before it (I15). (Two successors may have disjoint quorums: only one can commit, since a leader first
   * commits an entry of its own term, R30.)
   */
  #checkConfigurations({ self, log }: RaftState): void {
    const latest = latestConfiguration(log);
    if (latest.index <= this.#committedLog.length) return;
    const previous = configurationAt(log.configurations, latest.index - 1);
    if (previous.index > this.#committedLog.length) {
      this.#violations.fail('I15', `${self} has two uncommitted configurations`);
    }
    if (!quorumsIntersect(previous.configuration, latest.configuration)) {
      this.#violations.fail('I15', `the configuration of ${latest.index} has a quorum of its own`);
    }
  }

  /** A replica at least as up to date as another holds all that the other committed (I7). Only `incarnation` has changed. */
  #checkUpToDateLogs(incarnation: Incarnation): void {
    for (const other of this.#incarnations.all()) {
      if (other === incarnation) continue;
      if (isUpToDate(incarnation.lastPosition, other.lastPosition))
        this.#checkHasCommitted(incarnation, other);
      if (isUpToDate(other.lastPosition, incarnation.lastPosition))
        this.#checkHasCommitted(other, incarnation);
    }
  }

  #checkHasCommitted({ state: ahead }: Incarnation, { state: behind }: Incarnation): void {
    const { commitIndex, log } = behind;
    if (commitIndex < ahead.log.baseIndex) return;
    if (termAt(ahead.log, commitIndex) !== termAt(log, commitIndex)) {
      this.#violations.fail('I7', `${ahead.self} lacks what ${behind.self} committed`);
    }
  }
}

function newIncarnation(state: Readonly<RaftState>): Incarnation {
  return {
    state,
    replicaChecker: new ReplicaInvariants(),
    commitIndex: 0,
    snapshotIndex: 0,
    lastPosition: { index: 0, term: 0 },
    configuration: configurationOf(state),
    matchIndices: new Map(),
  };
}

// Invariants of one replica after each of its steps, checked from its state alone.

const noEntries: readonly LogEntry[] = [];

/**
 * Finds what changed in a log since the last `update`, in time proportional to the change. Handlers only truncate,
 * compact and append, so an entry that is still the same object has the same prefix.
 */
class LogDiff {
  readonly #seenEntries: LogEntry[] = [];
  #baseIndex = 0;
  #compactedEntries = noEntries;
  #firstCompactedIndex = 1;

  /** Returns the first index that changed since the last call, or an index past the end if nothing changed. */
  update({ baseIndex, entries }: Log): number {
    this.#firstCompactedIndex = this.#baseIndex + 1;
    const droppedCount = baseIndex - this.#baseIndex;
    this.#compactedEntries =
      droppedCount > 0 ? this.#seenEntries.splice(0, droppedCount) : noEntries;
    this.#baseIndex = baseIndex;
    let sameCount = Math.min(this.#seenEntries.length, entries.length);
    while (sameCount > 0 && this.#seenEntries[sameCount - 1] !== entries[sameCount - 1])
      sameCount--;
    if (sameCount < this.#seenEntries.length) this.#seenEntries.length = sameCount;
    for (let i = sameCount; i < entries.length; i++) this.#seenEntries.push(entries[i] as LogEntry);
    return baseIndex + sameCount + 1;
  }

  /** The entry at `index` if it was compacted between the last two updates. */
  compactedEntryAt(index: number): LogEntry | undefined {
    return this.#compactedEntries[index - this.#firstCompactedIndex];
  }
}

/** Checks one replica from start to crash. The cost depends on what a step changed, not on the length of the log. */
class ReplicaInvariants {
  readonly logDiff = new LogDiff();
  /** The first log index that the latest step changed; above the last index if there is none. */
  firstChangedIndex = 1;
  #currentTerm = 0;
  #votedFor: ReplicaId | null = null;
  #commitIndex = 0;
  #lastApplied = 0;
  #lastIndex = 0;
  #snapshotIndex = 0;
  #termAsLeader: number | null = null;
  readonly #matchIndices = new Map<ReplicaId, number>();

  /** Checks the replica after each step, and appends to `violations`. */
  check(state: Readonly<RaftState>, violations: Violation[]): void {
    this.#checkMonotone(state, violations);
    this.#checkSnapshot(state, violations);
    this.firstChangedIndex = this.logDiff.update(state.log);
    this.#checkLog(state, violations);
    this.#checkRole(state, violations);
    this.#currentTerm = state.currentTerm;
    this.#votedFor = state.votedFor;
    this.#commitIndex = state.commitIndex;
    this.#lastApplied = state.lastApplied;
    this.#lastIndex = lastIndexOf(state.log);
    this.#snapshotIndex = state.snapshot?.lastIncludedIndex ?? 0;
    this.#termAsLeader = state.role.name === 'leader' ? state.currentTerm : null;
  }

  forgetMatchIndex(follower: ReplicaId): void {
    this.#matchIndices.delete(follower);
  }

  /** Term and indices never decrease (I10), only committed entries are applied (I14), and a vote stays in its term (I12). */
  #checkMonotone(state: Readonly<RaftState>, violations: Violation[]): void {
    const { currentTerm, votedFor, commitIndex, lastApplied } = state;
    if (currentTerm < this.#currentTerm)
      violations.push({ id: 'I10', text: 'currentTerm went down' });
    if (commitIndex < this.#commitIndex)
      violations.push({ id: 'I10', text: 'commitIndex went down' });
    if (lastApplied < this.#lastApplied)
      violations.push({ id: 'I10', text: 'lastApplied went down' });
    if (lastApplied > commitIndex)
      violations.push({ id: 'I14', text: 'applied what is not committed' });
    const isSameTerm = currentTerm === this.#currentTerm;
    if (isSameTerm && this.#votedFor !== null && votedFor !== this.#votedFor) {
      violations.push({ id: 'I12', text: `the vote of term ${currentTerm} was taken back` });
    }
  }

  /** The snapshot's index never decreases, is applied, and leaves no gap to the log. */
  #checkSnapshot({ snapshot, lastApplied, log }: RaftState, violations: Violation[]): void {
    const index = snapshot?.lastIncludedIndex ?? 0;
    if (index < this.#snapshotIndex) violations.push({ id: 'I10', text: 'an older snapshot' });
    if (index > lastApplied)
      violations.push({ id: 'I14', text: 'a snapshot of what is not applied' });
    if (log.baseIndex > index) {
      violations.push({ id: 'I5', text: 'the log begins above the snapshot' });
    }
  }

  #checkLog({ log, currentTerm, commitIndex, role }: RaftState, violations: Violation[]): void {
    const { firstChangedIndex } = this;
    if (commitIndex > lastIndexOf(log)) {
      violations.push({ id: 'I5', text: 'committed what is not in the log' });
    }
    if (firstChangedIndex <= this.#commitIndex) {
      violations.push({ id: 'I5', text: `lost committed entry ${firstChangedIndex}` });
    }
    const isStillLeader = role.name === 'leader' && this.#termAsLeader === currentTerm;
    if (isStillLeader && firstChangedIndex <= this.#lastIndex) {
      violations.push({ id: 'I2', text: `a leader changed its own entry ${firstChangedIndex}` });
    }
    for (let i = firstChangedIndex - log.baseIndex - 1; i < log.entries.length; i++) {
      const term = log.entries[i]?.term ?? 0;
      const previous = i === 0 ? log.baseTerm : (log.entries[i - 1]?.term ?? 0);
      if (term < previous || term > currentTerm) {
        const text = `entry ${log.baseIndex + i + 1} has the impossible term ${term}`;
        violations.push({ id: 'I3', text });
      }
    }
  }

  #checkRole(state: Readonly<RaftState>, violations: Violation[]): void {
    const { role, currentTerm } = state;
    if (role.name === 'candidate' || role.name === 'preCandidate') {
      const configuration = configurationOf(state);
      for (const tally of [role.grantedBy, role.refusedBy]) {
        for (const id of tally) {
          if (isVoter(id, configuration)) continue;
          violations.push({ id: 'I1', text: 'counted the vote of a stranger' });
        }
      }
    }
    if (role.name !== 'leader') return;
    if (this.#termAsLeader !== currentTerm) this.#matchIndices.clear();
    this.#checkProgress(role, lastIndexOf(state.log), violations);
    checkLeadership(role, state, violations);
  }

  /** Each follower's indices stay in order and never decrease (I10, I11); its appends and rounds are bounded (R21, R36). */
  #checkProgress(
    { progress, round: leaderRound }: Leader,
    lastIndex: number,
    violations: Violation[],
  ): void {
    // A replica that is added again after removal starts at 0.
    for (const id of this.#matchIndices.keys())
      if (!progress.has(id)) this.#matchIndices.delete(id);
    for (const [id, { matchIndex, nextIndex, appendsInFlight, ackedRound }] of progress) {
      if (nextIndex <= matchIndex) {
        violations.push({ id: 'I11', text: `nextIndex <= matchIndex of ${id}` });
      }
      if (matchIndex > lastIndex) {
        violations.push({ id: 'I11', text: `matchIndex of ${id} beyond the log` });
      }
      if (nextIndex > lastIndex + 1) {
        violations.push({ id: 'I11', text: `nextIndex of ${id} beyond the log` });
      }
      const previous = this.#matchIndices.get(id) ?? 0;
      if (matchIndex < previous)
        violations.push({ id: 'I10', text: `matchIndex of ${id} went down` });
      if (ackedRound > leaderRound)
        violations.push({ id: 'R36', text: `${id} answered a round never begun` });
      if (appendsInFlight.length > limits.appendsInFlightMax) {
        violations.push({ id: 'R21', text: `too many appends on their way to ${id}` });
      }
      if (matchIndex !== previous) this.#matchIndices.set(id, matchIndex);
    }
  }
}

/** Checks a leader's read indices (R36), lease (R39) and leadership transfer (I1). */
function checkLeadership(
  leader: Leader,
  state: Readonly<RaftState>,
  violations: Violation[],
): void {
  const { pendingReads, round, leaseRound, transfer, hasSentTimeoutNow } = leader;
  for (const { index, startRound } of pendingReads) {
    if (startRound > round) {
      violations.push({ id: 'R36', text: 'a read waits for a round that was never begun' });
    }
    if ((index ?? 0) > state.commitIndex) {
      violations.push({ id: 'R36', text: 'a read index not committed' });
    }
  }
  if (leaseRound !== null && (transfer || hasSentTimeoutNow)) {
    violations.push({ id: 'R39', text: 'a lease while another may be elected' });
  }
  if (!transfer) return;
  if (transfer.to === state.self || !isVoter(transfer.to, configurationOf(state))) {
    violations.push({ id: 'I1', text: 'leadership goes to somebody who cannot have it' });
  }
}

// Invariants of the disks: votes and acknowledged entries are durable before they are sent (K2, I12).

class DiskInvariants {
  readonly #voteByTermAndVoter = new Map<string, ReplicaId>();
  readonly #logKeyCache: string[] = [];
  readonly #diskOf: DiskLookup;

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  termOf(id: ReplicaId): number {
    return (this.#diskOf(id).get('term') ?? 0) as number;
  }

  /** Whether the disk holds an entry at `index`, of `term` if given, or a snapshot of it. */
  hasEntry(id: ReplicaId, index: number, term?: number): boolean {
    const disk = this.#diskOf(id);
    const snapshot = snapshotPositionOf(disk);
    if (snapshot && snapshot.index > index) return true;
    const entry = disk.get((this.#logKeyCache[index] ??= logKey(index))) as LogEntry | undefined;
    const storedTerm = snapshot?.index === index ? snapshot.term : entry?.term;
    return storedTerm !== undefined && (term === undefined || storedTerm === term);
  }

  /** Checks that a vote or acknowledgement is durable when it leaves the machine. Appends to `violations`. */
  checkSent(self: ReplicaId, effect: RaftEffect, violations: Violation[]): void {
    if (effect.type !== 'send') return;
    const { to, message } = effect;
    // A pre-vote binds nobody, so it need not be durable.
    if ('preVote' in message && message.preVote) return;
    if (message.type === 'RequestVote') this.#checkVote(self, message.term, self, violations);
    if (message.type === 'RequestVoteResponse' && message.voteGranted) {
      for (const candidate of to) this.#checkVote(self, message.term, candidate, violations);
    }
    if (message.type === 'AppendEntriesResponse' && message.success) {
      const { term, matchIndex } = message;
      const isCurrentTerm = matchIndex > 0 && this.#diskOf(self).get('term') === term;
      if (isCurrentTerm && !this.hasEntry(self, matchIndex)) {
        const text = `${self} acknowledged entry ${matchIndex}, which its disk lacks`;
        violations.push({ id: 'K2', text });
      }
    }
    if (message.type === 'InstallSnapshotResponse' && message.installed) {
      if (!this.hasEntry(self, message.lastIncludedIndex)) {
        const text = `${self} acknowledged a snapshot, which its disk lacks`;
        violations.push({ id: 'K2', text });
      }
    }
  }

  /** One vote per replica and term, even across crashes (I12). The vote is durable before it is sent (K2). */
  #checkVote(self: ReplicaId, term: number, candidate: ReplicaId, violations: Violation[]): void {
    const key = `${term} ${self}`;
    const previous = this.#voteByTermAndVoter.get(key) ?? candidate;
    this.#voteByTermAndVoter.set(key, previous);
    if (previous !== candidate) {
      violations.push({ id: 'I12', text: `${self} voted twice in term ${term}` });
    }
    const durableTerm = this.termOf(self);
    const vote = this.#diskOf(self).get('vote');
    if (durableTerm < term || (durableTerm === term && vote !== candidate)) {
      const text = `the vote of ${self} in term ${term} left before it was durable`;
      violations.push({ id: 'K2', text });
    }
  }
}
