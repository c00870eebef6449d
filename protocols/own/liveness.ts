/**
 * Finds liveness bugs: a *duty* is an action that Raft needs for progress. `audit.ts` finds safety bugs.
 *
 * As there, each replica watches only itself, from outside the sandbox. A duty begins with something that has reached
 * the file, and the file can fulfil it alone. So no lost message, and no peer that lies, makes a correct file miss one.
 */
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { FileCall, FileStatus, FileStep } from './calls.ts';
import type { OwnMessage } from './messages.ts';
import { OpenDuties } from './open-duties.ts';
import { storedEntryAt, storedLogLength, readStoredLog, storedTermAt } from './records.ts';
import type { Duty } from './room-outline.ts';
import { type OwnState, decodeRequest } from './state.ts';

type MessageOf<T> = Extract<OwnMessage, { type: T }>;

/** The index up to which an `Append` covers the log. */
const endIndexOf = ({ prevLogIndex, entries }: MessageOf<'Append'>): number =>
  prevLogIndex + entries.length;

const sentMessages = <T extends OwnMessage['type']>({ actions }: FileStep, type: T) =>
  actions.flatMap((action) =>
    action.type === 'send' && action.message.type === type
      ? { to: action.to, message: action.message as MessageOf<T> }
      : [],
  );

/** What a leader can know of one follower in its term. */
interface FollowerProgress {
  /** The last `Append` sent to this follower. */
  lastAppend: MessageOf<'Append'> | null;
  hasResponded: boolean;
  /** The highest index that the follower has acknowledged, and the index in its latest successful response. */
  highestAck: number;
  latestAck: number;
  /** The leader's next duty: send entries after `index` (`sends`), or retry from before `index` (`repairs`). */
  expected: { readonly duty: 'sends' | 'repairs'; readonly index: number } | null;
}

/** The time since a replica last campaigned or heard its leader. */
interface ElectionWait {
  /** The number of the call in which the wait began. */
  readonly startCall: number;
  /** Lower and upper bounds on the time waited, summed over the timers set since the wait began. */
  ticksMin: Ticks;
  ticksMax: Ticks;
  /** Whether another candidate has campaigned in the same term, which may split the vote. */
  isSplitVote: boolean;
}

export class LivenessMonitor {
  readonly #state: Readonly<OwnState>;
  readonly #timing: Timing;
  readonly #duties: OpenDuties;
  /** The file's status before the current call. */
  #lastStatus: FileStatus = { role: 'follower', term: 0, leader: null };
  /** The index up to which the file has committed the commands of its log. */
  #commitIndex = 0;
  /** The lowest index whose commit is due but has not happened. */
  #dueCommitIndex = Infinity;
  /** The lowest index that this follower must acknowledge to fulfil the duty `confirms`. */
  #dueAckIndex = 0;
  /** Each follower's progress, by replica number; empty unless this replica is the leader. */
  readonly #followers = new Map<number, FollowerProgress>();
  /** The peers whose latest response to this candidate, in its current term, granted the vote. */
  readonly #votesGranted = new Set<number>();
  /** The last term in which this replica asked for votes. */
  #campaignTerm = -1;
  /** Whether this replica has campaigned since it last had a leader. If so, backoff may have raised its timeouts. */
  #hasCampaigned = false;
  /** Whether this replica has campaigned, with no leader or granted vote since. Then stickiness (§6) cannot apply. */
  #isLeaderless = false;
  /** The current wait for an election timeout; `null` after a start or after leading, when no wait is required. */
  #electionWait: ElectionWait | null = null;
  /** How long this replica waited before its last election. */
  #lastWaitTicks: Ticks = 0;
  /** The number of calls in which this replica has led or followed a leader since it last campaigned. */
  #stableCallCount = 0;

  constructor(state: Readonly<OwnState>, timing: Timing) {
    this.#state = state;
    this.#timing = timing;
    this.#duties = new OpenDuties(timing);
  }

  /** The most important action that Raft needs for progress and that the student's file has not taken in time. */
  get missedDuty(): Duty | null {
    return this.#duties.overdueDuty;
  }

  /** Call it after each call into the file, once that call's writes are applied to the state. */
  observeCall(call: FileCall, step: FileStep): void {
    const timer = this.#duties.trackCall(call, step.actions);
    if (timer && this.#electionWait && timer.setInCall >= this.#electionWait.startCall) {
      this.#electionWait.ticksMin += timer.ticksMin;
      this.#electionWait.ticksMax += timer.ticksMax;
    }
    const { role, term } = step.status;
    if (role !== this.#lastStatus.role || term !== this.#lastStatus.term)
      this.#onNewRole(step.status);
    if (call.type === 'start') this.#restartElectionWait();
    if (call.type === 'request') this.#onRequest(call.command, step);
    if (call.type === 'message') this.#onMessage(call.from, call.message, step);
    this.#checkCampaign(step);
    this.#checkSentResponses(step);
    if (role === 'leader') this.#checkLeaderDuties(step);
    this.#checkCommits(step);
    this.#lastStatus = step.status;
  }

  get #lastIndex(): number {
    return storedLogLength(this.#state.diskRecords);
  }

  #termAt(index: number): number | undefined {
    return storedTermAt(this.#state.diskRecords, index);
  }

  /** A leader's duties end with its term, and a follower's end when it leads (Figure 2). */
  #onNewRole({ role }: FileStatus): void {
    const duties = this.#duties;
    const { voters, self } = this.#state;
    duties.closeAll('heartbeats', 'stores', 'describes', 'sends', 'repairs', 'commits', 'tells');
    this.#followers.clear();
    this.#votesGranted.clear();
    if (this.#lastStatus.role === 'leader') this.#dueCommitIndex = Infinity;
    if (role === 'follower') this.#restartElectionWait();
    if (role !== 'leader') return;
    duties.closeAll('answers', 'confirms', 'applies', 'leads', 'votes', 'stands', 'standsAgain');
    this.#dueCommitIndex = Infinity;
    this.#hasCampaigned = this.#isLeaderless = false;
    this.#electionWait = null;
    for (const [index, id] of voters.entries()) {
      if (id === self) continue;
      const progress = { highestAck: 0, latestAck: 0, expected: null };
      this.#followers.set(index + 1, { lastAppend: null, hasResponded: false, ...progress });
      duties.open('heartbeats', index + 1);
    }
  }

  /** Records the actions that a received message requires. A message of an old term requires none (§5.1). */
  #onMessage(from: number, message: OwnMessage, step: FileStep): void {
    if (message.term < this.#lastStatus.term) return;
    switch (message.type) {
      case 'RequestVote':
        return this.#onRequestVote(message);
      case 'Vote':
        return this.#onVote(from, message, step.status);
      case 'Append':
        return this.#onAppend(from, message, step);
      case 'Appended':
        if (message.term === step.status.term) this.#onAppended(from, message);
    }
  }

  // Elections (§5.2)

  #restartElectionWait(): void {
    this.#duties.closeAll('stands', 'standsAgain');
    this.#duties.open(this.#hasCampaigned ? 'standsAgain' : 'stands');
  }

  /** Checks that a replica campaigns only after a timeout, and that its RequestVote describes its log correctly. */
  #checkCampaign(step: FileStep): void {
    const requests = sentMessages(step, 'RequestVote');
    for (const { message } of requests) {
      const last = this.#lastIndex;
      const isAccurate =
        message.lastLogIndex === last && message.lastLogTerm === this.#termAt(last);
      if (!isAccurate) this.#duties.open('describes');
    }
    const term = requests[0]?.message.term ?? -1;
    if (term <= this.#campaignTerm) return;
    if (this.#electionWait) this.#checkElectionWait(this.#electionWait);
    this.#campaignTerm = term;
    this.#hasCampaigned = this.#isLeaderless = true;
    this.#electionWait = {
      startCall: this.#duties.callNumber,
      ticksMin: 0,
      ticksMax: 0,
      isSplitVote: false,
    };
    this.#stableCallCount = 0;
    if (step.status.role !== 'leader') this.#restartElectionWait();
  }

  /** Checks that the election timeout is long enough, and differs from the previous one after a split vote. */
  #checkElectionWait({ ticksMin, ticksMax, isSplitVote }: ElectionWait): void {
    if (2 * ticksMax < this.#timing.electionTicksMin) this.#duties.open('waits');
    else this.#duties.close('waits');
    if (isSplitVote && ticksMin === ticksMax && ticksMax === this.#lastWaitTicks)
      this.#duties.open('varies');
    else this.#duties.close('varies');
    this.#lastWaitTicks = ticksMax;
  }

  /** Counts a call under a stable leader. After two election timeouts of stability, short timeouts no longer count as a bug. */
  #countStableCall(): void {
    const { heartbeatTicks, electionTicksMax } = this.#timing;
    this.#duties.close('varies');
    if (++this.#stableCallCount * heartbeatTicks >= 2 * electionTicksMax)
      this.#duties.close('waits');
  }

  /** In a new term, the replica must vote for a candidate whose log is up to date (§5.2, §5.4.1). */
  #onRequestVote({ term, lastLogIndex, lastLogTerm }: MessageOf<'RequestVote'>): void {
    const last = this.#lastIndex;
    const comparison = lastLogTerm - (this.#termAt(last) ?? 0) || lastLogIndex - last;
    if (this.#isLeaderless && term > this.#lastStatus.term && comparison >= 0)
      this.#duties.open('votes');
    if (this.#electionWait && term === this.#campaignTerm) this.#electionWait.isSplitVote = true;
  }

  /** A candidate with the votes of a majority must lead (§5.2). */
  #onVote(from: number, { term, granted }: MessageOf<'Vote'>, status: FileStatus): void {
    if (status.role !== 'candidate' || term !== status.term) return;
    if (granted) this.#votesGranted.add(from);
    else this.#votesGranted.delete(from);
    const votes = 1 + this.#votesGranted.size;
    if (votes >= majority(this.#state.voters.length)) this.#duties.open('leads');
  }

  // A follower's duties (§5.3)

  /** A follower answers, acknowledges the entries that follow its log, and commits what the leader has (§5.3). */
  #onAppend(from: number, append: MessageOf<'Append'>, step: FileStep): void {
    const { role, term, leader } = this.#lastStatus;
    // Only a lie makes two leaders in one term, and a correct file may ignore the second.
    const isRival = append.term === term && (role === 'leader' || (leader ?? from) !== from);
    if (!isRival) this.#hasCampaigned = false;
    if (step.status.role !== 'leader') this.#restartElectionWait();
    if (isRival) return;
    this.#duties.open('answers');
    const end = endIndexOf(append);
    const logMatches = this.#termAt(append.prevLogIndex) === append.prevLogTerm;
    if (logMatches && append.entries.length > 0) {
      this.#dueAckIndex = append.prevLogIndex + 1;
      this.#duties.open('confirms');
    }
    const answer = sentMessages(step, 'Appended')[0]?.message;
    if (answer?.term !== append.term) return;
    this.#duties.closeAll('leads', 'votes');
    this.#isLeaderless = false;
    this.#electionWait = {
      startCall: this.#duties.callNumber,
      ticksMin: 0,
      ticksMax: 0,
      isSplitVote: false,
    };
    this.#countStableCall();
    const index = Math.min(append.leaderCommit, end, answer.matchIndex);
    if (logMatches && answer.success) this.#expectCommit('applies', index, append.term);
  }

  #checkSentResponses(step: FileStep): void {
    for (const { message } of sentMessages(step, 'Appended')) {
      this.#duties.close('answers');
      const { success, matchIndex: index } = message;
      const isHeld = index <= Math.max(this.#lastIndex, this.#state.committedCommands.length);
      if (success && isHeld && index >= this.#dueAckIndex) this.#duties.close('confirms');
    }
    if (!sentMessages(step, 'Vote').some(({ message }) => message.granted)) return;
    this.#duties.close('votes');
    this.#isLeaderless = false;
    if (step.status.role !== 'leader') this.#restartElectionWait();
  }

  // A leader's duties (§5.3)

  /** A leader must append a command (§5.3), unless its log has it already or entries of its term are uncommitted. */
  #onRequest(command: string, { status, logChanges }: FileStep): void {
    const last = this.#lastIndex;
    const isBusy = this.#commitIndex < last && this.#termAt(last) === status.term;
    if (status.role !== 'leader' || (isBusy && logChanges.length === 0)) return;
    if (storedEntryAt(this.#state.diskRecords, last)?.command === command) return;
    if (!readStoredLog(this.#state.diskRecords).some((entry) => entry.command === command)) {
      this.#duties.open('stores');
    }
  }

  /** A follower's response may require the leader to send later or earlier entries, or to commit (§5.3). */
  #onAppended(from: number, answer: MessageOf<'Appended'>): void {
    const follower = this.#followers.get(from);
    if (!follower) return;
    const expected = this.#nextDutyAfter(follower, answer);
    if (expected?.duty !== follower.expected?.duty) this.#setNextDuty(from, follower, expected);
    // Only the first response to each Append counts, so a flood of responses cannot make the duty overdue.
    if (expected && !follower.hasResponded) this.#duties.open(expected.duty, from);
    follower.hasResponded = true;
    if (!answer.success) return;
    const index = answer.matchIndex;
    follower.latestAck = index;
    follower.highestAck = Math.max(follower.highestAck, index);
    const holders = [...this.#followers.values()].filter(({ highestAck }) => highestAck >= index);
    if (1 + holders.length >= majority(this.#state.voters.length)) {
      this.#expectCommit('commits', index, answer.term);
    }
  }

  /** What the leader must send after this response; nothing if the response does not match the last `Append`. */
  #nextDutyAfter(
    { lastAppend, highestAck }: FollowerProgress,
    { success, matchIndex }: MessageOf<'Appended'>,
  ): FollowerProgress['expected'] {
    if (!lastAppend) return null;
    if (success) {
      const lacksMore = matchIndex === endIndexOf(lastAppend) && matchIndex < this.#lastIndex;
      return lacksMore ? { duty: 'sends', index: matchIndex } : null;
    }
    const index = lastAppend.prevLogIndex;
    return Math.max(matchIndex, highestAck) < index ? { duty: 'repairs', index } : null;
  }

  #setNextDuty(
    number: number,
    follower: FollowerProgress,
    expected: FollowerProgress['expected'],
  ): void {
    if (follower.expected) this.#duties.close(follower.expected.duty, number);
    follower.expected = expected;
  }

  #checkLeaderDuties(step: FileStep): void {
    const added = step.logChanges.flatMap((change) => change.addedEntries);
    if (added.some(({ command }) => decodeRequest(command))) this.#duties.close('stores');
    const appends = sentMessages(step, 'Append');
    if (appends.length > 0) this.#countStableCall();
    for (const { to, message } of appends) this.#checkAppend(to, message);
  }

  #checkAppend(to: number, append: MessageOf<'Append'>): void {
    const duties = this.#duties;
    const follower = this.#followers.get(to) as FollowerProgress;
    const { expected, latestAck } = follower;
    const { prevLogIndex, leaderCommit } = append;
    const end = endIndexOf(append);
    duties.close('heartbeats', to);
    duties.open('heartbeats', to);
    if (
      expected &&
      (expected.duty === 'sends' ? end > expected.index : prevLogIndex < expected.index)
    ) {
      this.#setNextDuty(to, follower, null);
    }
    follower.lastAppend = append;
    follower.hasResponded = false;
    if (leaderCommit < Math.min(this.#commitIndex, end, latestAck)) duties.open('tells', to);
    else duties.close('tells', to);
    // A Byzantine follower's refusal can make a correct leader send a `prevLogIndex` beyond its log.
    if (prevLogIndex > this.#lastIndex) return;
    if (!this.#matchesOwnLog(append)) duties.open('describes', to);
    else if (end > 0) duties.close('describes', to);
  }

  #matchesOwnLog({ prevLogIndex, prevLogTerm, entries }: MessageOf<'Append'>): boolean {
    if (this.#termAt(prevLogIndex) !== prevLogTerm) return false;
    return entries.every(({ term, command }, i) => {
      const stored = storedEntryAt(this.#state.diskRecords, prevLogIndex + 1 + i);
      return stored?.term === term && stored.command === command;
    });
  }

  // Commits (§5.4.2)

  /** Expects a commit of `index`, unless its entry is of an earlier term, which need not be committed yet. */
  #expectCommit(duty: 'commits' | 'applies', index: number, term: number): void {
    if (index <= this.#commitIndex || this.#termAt(index) !== term) return;
    this.#dueCommitIndex = Math.min(this.#dueCommitIndex, index);
    this.#duties.open(duty);
  }

  #checkCommits({ actions }: FileStep): void {
    for (const action of actions) {
      if (action.type !== 'commit' || action.index !== this.#commitIndex + 1) continue;
      if (action.command === storedEntryAt(this.#state.diskRecords, action.index)?.command)
        this.#commitIndex++;
    }
    if (this.#commitIndex < this.#dueCommitIndex) return;
    this.#dueCommitIndex = Infinity;
    this.#duties.closeAll('commits', 'applies');
  }
}
