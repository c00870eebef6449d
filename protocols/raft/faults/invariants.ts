/** The invariants of Raft, checked from outside the replicas. */
import type { Checker, DiskOf, Violation } from '#protocols/shared/checking/checker.ts';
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
import { halvesOf, isQuorum, isVoter, quorumsIntersect } from '../voters.ts';

// Invariants of a whole cluster over its history. Unlike a replica, the checker sees all replicas. Give it the state of
// a replica after each of its steps, and the effects of the step.

interface Committed {
  readonly entry: LogEntry;
  /** The term of the first replica that knew of the commit. The commit happened in that term or before. */
  readonly inTerm: number;
}

interface Life {
  readonly state: Readonly<RaftState>;
  readonly local: LocalInvariants;
  commitIndex: number;
  snapshotIndex: number;
  last: LogPosition;
  /** In force before the step: its quorums decided what the step committed. */
  configuration: Configuration;
  /** The match index that the leader knew for each follower. */
  readonly matchIndex: Map<ReplicaId, number>;
}

export class ClusterInvariants implements Checker<RaftMessage, RaftState, RaftNote> {
  /** A liar's state is not checked. What honest replicas believe because of a liar is checked. */
  readonly #liars = new Set<ReplicaId>();
  readonly #lives = new Incarnations<RaftState, Life>(newLife);
  readonly #leaders = new Map<number, ReplicaId>();
  /** By index, then by term. */
  readonly #entries: Map<number, { readonly entry: LogEntry; readonly before: number }>[] = [];
  readonly #committed: Committed[] = [];
  readonly #service = new ServiceInvariants('I14');
  readonly #disks: DiskInvariants;
  readonly #found = new Violations();

  constructor(diskOf: DiskOf) {
    this.#disks = new DiskInvariants(diskOf);
  }

  /** All entries that some replica knew to be committed, from index 1. */
  get committed(): readonly LogEntry[] {
    return this.#committed.map(({ entry }) => entry);
  }

  /** The cost depends on what the step changed and on the number of replicas, not on the length of the log. */
  check(state: Readonly<RaftState>, effects: readonly RaftEffect[]): readonly Violation[] {
    const life = this.#lives.of(state);
    const { role } = state;
    if (role.name === 'leader') this.#checkLosses(life, effects);
    life.local.check(state, this.#found.list);
    if (role.name === 'leader') this.#checkLeader(life, role);
    this.#checkEntries(state, life.local.changed);
    const last = lastPositionOf(state.log);
    const moved = last.index !== life.last.index || last.term !== life.last.term;
    life.last = last;
    if (state.commitIndex !== life.commitIndex) {
      this.#checkCommitted(life);
      this.#checkUpToDate(life);
    } else if (moved) {
      this.#checkUpToDate(life);
    }
    this.#checkSnapshot(life);
    this.#checkConfigurations(state);
    life.configuration = configurationOf(state);
    this.#service.check(state.self, effects, this.#found.list);
    if (role.name === 'stopped') this.#found.fail('A1', `${state.self} saw that ${role.reason}`);
    return this.#found.drain();
  }

  markCrashed(self: ReplicaId): void {
    const life = this.#lives.end(self);
    if (life) this.#forgetUnwritten(life);
  }

  /** A single voter leads before its term is durable. After a crash it may lead that term again. */
  #forgetUnwritten({ state: { self, currentTerm }, configuration }: Life): void {
    if (currentTerm <= this.#disks.termOf(self)) return;
    if (!isQuorum(new Set([self]), configuration)) return;
    this.#leaders.delete(currentTerm);
    this.#entries.forEach((named) => named.delete(currentTerm));
  }

  markByzantine(self: ReplicaId): void {
    this.#liars.add(self);
    this.#lives.end(self);
  }

  checkSent(self: ReplicaId, effect: RaftEffect): readonly Violation[] {
    this.#disks.released(self, effect, this.#found.list);
    return this.#found.drain();
  }

  /** I10: a match index falls only if the leader reports a loss (R42), and only a liar loses entries. */
  #checkLosses({ state, local }: Life, effects: readonly RaftEffect[]): void {
    for (const effect of effects) {
      if (effect.type !== 'note' || effect.note.note !== 'entriesLost') continue;
      const { from } = effect.note;
      local.forgetMatch(from);
      if (this.#liars.has(from)) continue;
      this.#found.fail('I10', `${state.self} saw that the honest ${from} has lost entries`);
    }
  }

  /**
   * A term has one leader (I1). It holds all that is committed (I4), no follower is ahead of it (I8), it commits only what
   * is on its disk (I9), and its match indices are true (I11).
   */
  #checkLeader(life: Life, { progress }: Leader): void {
    const { self, currentTerm, log, commitIndex } = life.state;
    const known = this.#leaders.get(currentTerm);
    if (known === undefined) {
      this.#leaders.set(currentTerm, self);
      life.matchIndex.clear();
      this.#checkComplete(life.state);
    } else if (known !== self) this.#found.fail('I1', `two leaders in term ${currentTerm}`);
    const lastIndex = lastIndexOf(log);
    for (const { state, last } of this.#lives.all()) {
      if (last.term === currentTerm && last.index > lastIndex && state !== life.state) {
        this.#found.fail('I8', `${state.self} is ahead of its leader in term ${currentTerm}`);
      }
    }
    if (commitIndex !== life.commitIndex && !this.#disks.holds(self, commitIndex)) {
      this.#found.fail('I9', `leader of term ${currentTerm} committed what its disk lacks`);
    }
    for (const id of life.matchIndex.keys()) if (!progress.has(id)) life.matchIndex.delete(id);
    for (const [id, { matchIndex }] of progress) {
      if (matchIndex === (life.matchIndex.get(id) ?? 0)) continue;
      life.matchIndex.set(id, matchIndex);
      this.#checkMatch(life.state, id, matchIndex);
    }
  }

  /** I4: checking the last committed entry is enough, since equal (index, term) means equal logs up to there (I3). */
  #checkComplete({ currentTerm, log }: RaftState): void {
    for (let index = this.#committed.length; index > 0; index--) {
      const { entry, inTerm } = this.#committed[index - 1] as Committed;
      if (inTerm >= currentTerm) continue;
      if (index >= log.baseIndex && termAt(log, index) !== entry.term) {
        this.#found.fail('I4', `leader of term ${currentTerm} lacks committed entry ${index}`);
      }
      return;
    }
  }

  /** I11: a follower acknowledges in the leader's term, and keeps the acknowledged entries while it is in that term. */
  #checkMatch({ currentTerm, log }: RaftState, id: ReplicaId, matchIndex: number): void {
    const term = this.#disks.termOf(id);
    if (matchIndex === 0 || term > currentTerm || this.#liars.has(id)) return;
    if (term < currentTerm || !this.#disks.holds(id, matchIndex, termAt(log, matchIndex))) {
      this.#found.fail('I11', `${id} does not hold entry ${matchIndex} as its leader believes`);
    }
  }

  /** I3 and I13: (index, term) identifies one entry with one predecessor, and the leader of the term made it. */
  #checkEntries({ self, role, currentTerm, log }: RaftState, changed: number): void {
    for (let index = changed; index <= lastIndexOf(log); index++) {
      const entry = entryAt(log, index);
      const before = termAt(log, index - 1);
      if (!entry || before === undefined) continue;
      const named = (this.#entries[index] ??= new Map());
      const known = named.get(entry.term);
      if (!known) {
        named.set(entry.term, { entry, before });
        if ((role.name !== 'leader' || entry.term !== currentTerm) && !this.#mayBeLiars(entry)) {
          const made = `was made by ${self}, who did not lead its term`;
          this.#found.fail('I13', `entry ${index} of term ${entry.term} ${made}`);
        }
      } else if (known.before !== before || !isSame(known.entry, entry)) {
        this.#found.fail(
          'I3',
          `entry ${index} of term ${entry.term} of ${self} differs from another's`,
        );
      }
    }
  }

  /** Whether a liar may have made the entry: no honest replica led its term. */
  #mayBeLiars({ term }: LogEntry): boolean {
    const leader = this.#leaders.get(term);
    return this.#liars.size > 0 && (leader === undefined || this.#liars.has(leader));
  }

  /** What this step committed is the same everywhere (I5), on a majority of disks (I6), and with later leaders (I4). */
  #checkCommitted(life: Life): void {
    const { state } = life;
    for (let index = life.commitIndex + 1; index <= state.commitIndex; index++) {
      const entry = entryAt(state.log, index);
      const known = this.#committed[index - 1];
      if (known) {
        if (entry && !isSame(known.entry, entry)) this.#found.fail('I5', `two entries ${index}`);
        continue;
      }
      const first = entry ?? life.local.log.dropped(index);
      if (!first) {
        this.#found.fail('I5', `${state.self} skipped entry ${index}`);
        break;
      }
      this.#committed.push({ entry: first, inTerm: state.currentTerm });
      this.#checkHolders(life, index, first.term);
    }
    life.commitIndex = Math.max(life.commitIndex, state.commitIndex);
  }

  #checkHolders({ state, configuration }: Life, index: number, term: number): void {
    for (const half of halvesOf(configuration)) {
      const holders = half.filter((id) => this.#disks.holds(id, index, term)).length;
      if (holders < majority(half.length)) {
        this.#found.fail('I6', `entry ${index} is committed and on ${holders} disks`);
      }
    }
    for (const { state: other } of this.#lives.all()) {
      if (other.role.name !== 'leader' || other.currentTerm <= state.currentTerm) continue;
      if (index >= other.log.baseIndex && termAt(other.log, index) !== term) {
        this.#found.fail('I4', `leader of term ${other.currentTerm} lacks entry ${index}`);
      }
    }
  }

  /** I14 for snapshots, and I5: a snapshot contains only committed entries. */
  #checkSnapshot(life: Life): void {
    const { self, snapshot } = life.state;
    if (!snapshot || snapshot.lastIncludedIndex === life.snapshotIndex) return;
    const { lastIncludedIndex: index, lastIncludedTerm } = snapshot;
    life.snapshotIndex = index;
    this.#service.checkSnapshot(self, index, snapshot, this.#found.list);
    if (this.#committed[index - 1]?.entry.term !== lastIncludedTerm) {
      this.#found.fail('I5', `${self} has a snapshot of what was not committed at ${index}`);
    }
  }

  /**
   * I15: at most one configuration of a log is uncommitted, and each of its quorums shares a voter with each quorum of
   * the configuration before it. (Two successors may have disjoint quorums: R30 lets only one of them commit.)
   */
  #checkConfigurations({ self, log }: RaftState): void {
    const latest = latestConfiguration(log);
    if (latest.index <= this.#committed.length) return;
    const before = configurationAt(log.configurations, latest.index - 1);
    if (before.index > this.#committed.length) {
      this.#found.fail('I15', `${self} has two uncommitted configurations`);
    }
    if (!quorumsIntersect(before.configuration, latest.configuration)) {
      this.#found.fail('I15', `the configuration of ${latest.index} has a quorum of its own`);
    }
  }

  /** I7: a replica at least as up to date as another holds all that the other committed. Only `life` has changed. */
  #checkUpToDate(life: Life): void {
    for (const other of this.#lives.all()) {
      if (other === life) continue;
      if (isUpToDate(life.last, other.last)) this.#checkHolds(life, other);
      if (isUpToDate(other.last, life.last)) this.#checkHolds(other, life);
    }
  }

  #checkHolds({ state: ahead }: Life, { state: behind }: Life): void {
    const { commitIndex, log } = behind;
    if (commitIndex < ahead.log.baseIndex) return;
    if (termAt(ahead.log, commitIndex) !== termAt(log, commitIndex)) {
      this.#found.fail('I7', `${ahead.self} lacks what ${behind.self} committed`);
    }
  }
}

function newLife(state: Readonly<RaftState>): Life {
  return {
    state,
    local: new LocalInvariants(),
    commitIndex: 0,
    snapshotIndex: 0,
    last: { index: 0, term: 0 },
    configuration: configurationOf(state),
    matchIndex: new Map(),
  };
}

// Invariants of one replica after each of its steps, checked from its state alone.

const none: readonly LogEntry[] = [];

/**
 * Finds what changed in a log since the last `update`, in time proportional to the change. Handlers only truncate,
 * compact and append, so an entry that is still the same object has the same prefix.
 */
class LogWatch {
  readonly #seen: LogEntry[] = [];
  #baseIndex = 0;
  #dropped = none;
  #firstDropped = 1;

  /** The first index that differs from last time; above the last index if nothing does. */
  update({ baseIndex, entries }: Log): number {
    this.#firstDropped = this.#baseIndex + 1;
    const gone = baseIndex - this.#baseIndex;
    this.#dropped = gone > 0 ? this.#seen.splice(0, gone) : none;
    this.#baseIndex = baseIndex;
    let same = Math.min(this.#seen.length, entries.length);
    while (same > 0 && this.#seen[same - 1] !== entries[same - 1]) same--;
    if (same < this.#seen.length) this.#seen.length = same;
    for (let i = same; i < entries.length; i++) this.#seen.push(entries[i] as LogEntry);
    return baseIndex + same + 1;
  }

  /** The entry at `index` if it was compacted between the last two updates. */
  dropped(index: number): LogEntry | undefined {
    return this.#dropped[index - this.#firstDropped];
  }
}

/** Checks one replica from start to crash. The cost depends on what a step changed, not on the length of the log. */
class LocalInvariants {
  readonly log = new LogWatch();
  /** The first log index that the latest step changed; above the last index if there is none. */
  changed = 1;
  #currentTerm = 0;
  #votedFor: ReplicaId | null = null;
  #commitIndex = 0;
  #lastApplied = 0;
  #lastIndex = 0;
  #snapshotIndex = 0;
  #ledTerm: number | null = null;
  readonly #matchIndex = new Map<ReplicaId, number>();

  /** Call it after every step: adds violations to `found`. */
  check(state: Readonly<RaftState>, found: Violation[]): void {
    this.#checkMonotone(state, found);
    this.#checkSnapshot(state, found);
    this.changed = this.log.update(state.log);
    this.#checkLog(state, found);
    this.#checkRole(state, found);
    this.#currentTerm = state.currentTerm;
    this.#votedFor = state.votedFor;
    this.#commitIndex = state.commitIndex;
    this.#lastApplied = state.lastApplied;
    this.#lastIndex = lastIndexOf(state.log);
    this.#snapshotIndex = state.snapshot?.lastIncludedIndex ?? 0;
    this.#ledTerm = state.role.name === 'leader' ? state.currentTerm : null;
  }

  forgetMatch(follower: ReplicaId): void {
    this.#matchIndex.delete(follower);
  }

  /** Term and indices never fall (I10), only committed entries are applied (I14), and a vote stays in its term (I12). */
  #checkMonotone(state: Readonly<RaftState>, found: Violation[]): void {
    const { currentTerm, votedFor, commitIndex, lastApplied } = state;
    if (currentTerm < this.#currentTerm) found.push({ id: 'I10', text: 'currentTerm went down' });
    if (commitIndex < this.#commitIndex) found.push({ id: 'I10', text: 'commitIndex went down' });
    if (lastApplied < this.#lastApplied) found.push({ id: 'I10', text: 'lastApplied went down' });
    if (lastApplied > commitIndex) found.push({ id: 'I14', text: 'applied what is not committed' });
    const sameTerm = currentTerm === this.#currentTerm;
    if (sameTerm && this.#votedFor !== null && votedFor !== this.#votedFor) {
      found.push({ id: 'I12', text: `the vote of term ${currentTerm} was taken back` });
    }
  }

  /** The snapshot's index never decreases, is applied, and leaves no gap to the log. */
  #checkSnapshot({ snapshot, lastApplied, log }: RaftState, found: Violation[]): void {
    const index = snapshot?.lastIncludedIndex ?? 0;
    if (index < this.#snapshotIndex) found.push({ id: 'I10', text: 'an older snapshot' });
    if (index > lastApplied) found.push({ id: 'I14', text: 'a snapshot of what is not applied' });
    if (log.baseIndex > index) {
      found.push({ id: 'I5', text: 'the log begins above the snapshot' });
    }
  }

  #checkLog({ log, currentTerm, commitIndex, role }: RaftState, found: Violation[]): void {
    const { changed } = this;
    if (commitIndex > lastIndexOf(log)) {
      found.push({ id: 'I5', text: 'committed what is not in the log' });
    }
    if (changed <= this.#commitIndex) {
      found.push({ id: 'I5', text: `lost committed entry ${changed}` });
    }
    const leads = role.name === 'leader' && this.#ledTerm === currentTerm;
    if (leads && changed <= this.#lastIndex) {
      found.push({ id: 'I2', text: `a leader changed its own entry ${changed}` });
    }
    for (let i = changed - log.baseIndex - 1; i < log.entries.length; i++) {
      const term = log.entries[i]?.term ?? 0;
      const before = i === 0 ? log.baseTerm : (log.entries[i - 1]?.term ?? 0);
      if (term < before || term > currentTerm) {
        const text = `entry ${log.baseIndex + i + 1} has the impossible term ${term}`;
        found.push({ id: 'I3', text });
      }
    }
  }

  #checkRole(state: Readonly<RaftState>, found: Violation[]): void {
    const { role, currentTerm } = state;
    if (role.name === 'candidate' || role.name === 'preCandidate') {
      const configuration = configurationOf(state);
      for (const tally of [role.granted, role.refused]) {
        for (const id of tally) {
          if (isVoter(id, configuration)) continue;
          found.push({ id: 'I1', text: 'counted the vote of a stranger' });
        }
      }
    }
    if (role.name !== 'leader') return;
    if (this.#ledTerm !== currentTerm) this.#matchIndex.clear();
    this.#checkProgress(role, lastIndexOf(state.log), found);
    checkLeadership(role, state, found);
  }

  /** Each follower's indices stay in order and never fall (I10, I11); its appends and rounds are bounded (R21, R36). */
  #checkProgress({ progress, round: begun }: Leader, lastIndex: number, found: Violation[]): void {
    // A replica that is added again after removal starts at 0.
    for (const id of this.#matchIndex.keys()) if (!progress.has(id)) this.#matchIndex.delete(id);
    for (const [id, { matchIndex, nextIndex, inFlight, round }] of progress) {
      if (nextIndex <= matchIndex) {
        found.push({ id: 'I11', text: `nextIndex <= matchIndex of ${id}` });
      }
      if (matchIndex > lastIndex) {
        found.push({ id: 'I11', text: `matchIndex of ${id} beyond the log` });
      }
      if (nextIndex > lastIndex + 1) {
        found.push({ id: 'I11', text: `nextIndex of ${id} beyond the log` });
      }
      const before = this.#matchIndex.get(id) ?? 0;
      if (matchIndex < before) found.push({ id: 'I10', text: `matchIndex of ${id} went down` });
      if (round > begun) found.push({ id: 'R36', text: `${id} answered a round never begun` });
      if (inFlight.length > limits.appendsInFlightMax) {
        found.push({ id: 'R21', text: `too many appends on their way to ${id}` });
      }
      if (matchIndex !== before) this.#matchIndex.set(id, matchIndex);
    }
  }
}

/** A leader's read indices (R36), lease (R39) and leadership transfer (I1). */
function checkLeadership(leader: Leader, state: Readonly<RaftState>, found: Violation[]): void {
  const { pendingReads, round, leaseRound, transfer, toldSuccessor } = leader;
  for (const { index, after } of pendingReads) {
    if (after > round) {
      found.push({ id: 'R36', text: 'a read waits for a round that was never begun' });
    }
    if ((index ?? 0) > state.commitIndex) {
      found.push({ id: 'R36', text: 'a read index not committed' });
    }
  }
  if (leaseRound !== null && (transfer || toldSuccessor)) {
    found.push({ id: 'R39', text: 'a lease while another may be elected' });
  }
  if (!transfer) return;
  if (transfer.to === state.self || !isVoter(transfer.to, configurationOf(state))) {
    found.push({ id: 'I1', text: 'leadership goes to somebody who cannot have it' });
  }
}

// Invariants of the disks: votes and acknowledged entries are durable before they are sent (K2, I12).

class DiskInvariants {
  readonly #votes = new Map<string, ReplicaId>();
  readonly #keys: string[] = [];
  readonly #diskOf: DiskOf;

  constructor(diskOf: DiskOf) {
    this.#diskOf = diskOf;
  }

  termOf(id: ReplicaId): number {
    return (this.#diskOf(id).get('term') ?? 0) as number;
  }

  /** Whether the disk holds an entry at `index`, of `term` if given, or a snapshot of it. */
  holds(id: ReplicaId, index: number, term?: number): boolean {
    const disk = this.#diskOf(id);
    const snapshot = snapshotPositionOf(disk);
    if (snapshot && snapshot.index > index) return true;
    const entry = disk.get((this.#keys[index] ??= logKey(index))) as LogEntry | undefined;
    const held = snapshot?.index === index ? snapshot.term : entry?.term;
    return held !== undefined && (term === undefined || held === term);
  }

  /** Call it when an effect leaves the machine: adds violations to `found`. */
  released(self: ReplicaId, effect: RaftEffect, found: Violation[]): void {
    if (effect.type !== 'send') return;
    const { to, message } = effect;
    // A pre-vote binds nobody, so it need not be durable.
    if ('preVote' in message && message.preVote) return;
    if (message.type === 'RequestVote') this.#checkVote(self, message.term, self, found);
    if (message.type === 'RequestVoteResponse' && message.voteGranted) {
      for (const candidate of to) this.#checkVote(self, message.term, candidate, found);
    }
    if (message.type === 'AppendEntriesResponse' && message.success) {
      const { term, matchIndex } = message;
      const current = matchIndex > 0 && this.#diskOf(self).get('term') === term;
      if (current && !this.holds(self, matchIndex)) {
        const text = `${self} acknowledged entry ${matchIndex}, which its disk lacks`;
        found.push({ id: 'K2', text });
      }
    }
    if (message.type === 'InstallSnapshotResponse' && message.installed) {
      if (!this.holds(self, message.lastIncludedIndex)) {
        const text = `${self} acknowledged a snapshot, which its disk lacks`;
        found.push({ id: 'K2', text });
      }
    }
  }

  /** I12: one vote per replica and term, even across crashes. K2: the vote is durable before it is sent. */
  #checkVote(self: ReplicaId, term: number, candidate: ReplicaId, found: Violation[]): void {
    const key = `${term} ${self}`;
    const before = this.#votes.get(key) ?? candidate;
    this.#votes.set(key, before);
    if (before !== candidate) {
      found.push({ id: 'I12', text: `${self} voted twice in term ${term}` });
    }
    const durableTerm = this.termOf(self);
    const vote = this.#diskOf(self).get('vote');
    if (durableTerm < term || (durableTerm === term && vote !== candidate)) {
      const text = `the vote of ${self} in term ${term} left before it was durable`;
      found.push({ id: 'K2', text });
    }
  }
}
