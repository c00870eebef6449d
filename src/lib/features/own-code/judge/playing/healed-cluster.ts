/** A cluster during the step `heal`: it plays timers and messages in the order of their times. */
import { isSameEntry, termAt } from '../checks/checked-call.ts';
import { brokenRuleError, type BrokenRuleError } from '../checks/rule-monitor.ts';
import type { StageNumber, JudgedRunStepOf } from '../run-schema.ts';
import type { JudgedCluster, JudgedReplica, PostedMessage } from './cluster.ts';

/** The time limit for a goal, in election timeouts. It is generous, so that split votes do not fail a correct file. */
const goalTimeoutsMax = 50;
/** In election timeouts: how long a cluster with a leader may make no progress. */
const stuckTimeoutsMax = 5;
/**
 * The time limit for a commit under load, in election timeouts. A file may need three heartbeats to send an entry,
 * commit it and announce the commit.
 */
const busyTimeoutsMax = 3;
const writesPerHeartbeat = 3;
/** The most messages without progress, per follower, within {@link floodMs}. A heartbeat every 10 ms stays below it. */
const floodMessages = { base: 400, perEntry: 20, entriesMax: 100 } as const;
const floodMs = 1_300;

/** Builds the error for a goal that the cluster has not met. `waited` says how long the judge has waited. */
type UnmetGoal = (waited: string) => BrokenRuleError;

export class HealedCluster {
  readonly #cluster: JudgedCluster;
  readonly #ids: readonly number[];
  readonly #replicas: readonly JudgedReplica[];
  readonly #stage: StageNumber;
  readonly #flights: { readonly at: number; readonly posted: PostedMessage }[] = [];
  #flightMs: number;
  /** The number of messages in `cluster.posted` that have already been scheduled for delivery or dropped. */
  #launched: number;
  /** For each replica, the term of the last Append that it received since the network healed. */
  readonly #lastAppendTerm: number[] = [];
  /** Each combination of follower, term and `prevLogIndex` that a leader has tried. A new one counts as progress. */
  readonly #probes = new Set<string>();
  /** The time of the last progress: a status, a log or a commit index changed, or a leader tried a new `prevLogIndex`. */
  #progressAt: number;
  /** The number of messages that were delivered without any progress after the time `since`. */
  #idle: { readonly since: number; messages: number };

  constructor(
    cluster: JudgedCluster,
    { among, keepsMessages }: JudgedRunStepOf<'heal'>,
    stage: StageNumber,
  ) {
    this.#cluster = cluster;
    this.#ids = among;
    this.#replicas = among.map((id) => cluster.replica(id));
    this.#stage = stage;
    this.#flightMs = cluster.timing.flight;
    this.#launched = keepsMessages ? 0 : cluster.posted.length;
    this.#progressAt = cluster.now;
    this.#idle = { since: cluster.now, messages: 0 };
  }

  /**
   * Plays until all replicas follow one leader, and have committed every entry that this leader can commit.
   * @returns that leader
   */
  reachGoal(): JudgedReplica {
    const { heartbeat, electionMax, flight } = this.#cluster.timing;
    const began = (this.#progressAt = this.#cluster.now);
    // Allow time for the slowest log repair: the leader steps back one entry per round, then sends one entry per round.
    const repairMs = 4 * (heartbeat + 2 * flight) * this.#longestLog();
    for (;;) {
      const leader = this.#agreedLeader();
      const unmetGoal = leader ? this.#unmetGoalOf(leader) : noLeader;
      if (!unmetGoal) return leader as JudgedReplica;
      const { now } = this.#cluster;
      const isStuck = leader && now - this.#progressAt > stuckTimeoutsMax * electionMax;
      if (isStuck || now - began > goalTimeoutsMax * electionMax + (leader ? repairMs : 0))
        throw unmetGoal(formatSeconds(now - began));
      if (this.#isFlooding())
        throw unmetGoal(`${this.#idle.messages} messages that changed nothing`);
      this.#playNext();
    }
  }

  /** Plays timers and messages until `cluster.now` reaches `end`. */
  playUntil(end: number): void {
    while (this.#cluster.now < end) this.#playNext();
  }

  keep({ id: leader, observed: { term } }: JudgedReplica): void {
    const { heartbeat, electionMax } = this.#cluster.timing;
    const end = this.#cluster.now + 2 * electionMax + 2 * heartbeat;
    while (this.#cluster.now < end) {
      const { id, observed } = this.#playNext();
      if (id === leader && observed.role !== 'leader') {
        throw brokenRuleError(
          'leader-stays',
          id,
          `led term ${term} on a working network, but is now a ${observed.role}.`,
        );
      }
      if (observed.term !== term) {
        throw brokenRuleError(
          'leader-stays',
          id,
          `stood for election, although S${leader} leads and the network works.`,
        );
      }
      if (this.#isFlooding()) {
        const count = `${this.#idle.messages} messages in ${this.#cluster.now - this.#idle.since} ms`;
        throw brokenRuleError('storm', null, `The replicas had nothing to do, but sent ${count}.`);
      }
    }
  }

  /**
   * Checks that all replicas commit a command while clients keep writing faster than followers answer. This catches a
   * file that commits only when it has nothing more to send, and so would starve in a busy room.
   *
   * The latency stays raised from here on, so that a few writes per heartbeat are enough load and short timers still
   * expire.
   */
  commitUnderLoad(leader: JudgedReplica): void {
    const cluster = this.#cluster;
    const { electionMax, heartbeat, flight } = cluster.timing;
    this.#flightMs = Math.max(flight, Math.ceil(heartbeat / writesPerHeartbeat));
    const index = leader.observed.log.length + 1;
    const began = cluster.now;
    while (leader.observed.role === 'leader') {
      cluster.request(leader.id);
      this.playUntil(cluster.now + this.#flightMs);
      const unmetGoal = this.#unmetCommitOf(leader, index);
      if (!unmetGoal) return;
      if (cluster.now - began > busyTimeoutsMax * electionMax)
        throw unmetGoal(`${formatSeconds(cluster.now - began)} of constant writes`);
    }
    throw brokenRuleError(
      'leader-stays',
      leader.id,
      `led while clients wrote on a working network, but is now a ${leader.observed.role}.`,
    );
  }

  #isFlooding(): boolean {
    const { base, perEntry, entriesMax } = floodMessages;
    const perFollower = base + perEntry * Math.min(this.#longestLog(), entriesMax);
    return this.#idle.messages > (this.#ids.length - 1) * perFollower;
  }

  #longestLog(): number {
    return Math.max(...this.#replicas.map(({ observed }) => observed.log.length));
  }

  #agreedLeader(): JudgedReplica | null {
    const leader = this.#replicas.find(({ observed }) => observed.role === 'leader');
    if (!leader) return null;
    const { term } = leader.observed;
    const follows = ({ id, observed }: JudgedReplica) =>
      observed.term === term && this.#lastAppendTerm[id] === term;
    return this.#replicas.every((one) => one === leader || follows(one)) ? leader : null;
  }

  #unmetGoalOf(leader: JudgedReplica): UnmetGoal | null {
    if (this.#stage < 3) return null;
    const { log, term, committed } = leader.observed;
    // Without an entry of its own term, a leader can commit nothing new.
    const index = termAt(log, log.length) === term ? log.length : committed;
    return this.#unmetCommitOf(leader, index);
  }

  /** Returns `null` if all replicas have committed the leader's entry at `index`, and otherwise the first unmet goal. */
  #unmetCommitOf(
    { id: leader, observed: { log, committed } }: JudgedReplica,
    index: number,
  ): UnmetGoal | null {
    const after = (waited: string) => `after ${waited} on a working network`;
    const lacking = this.#replicas.find(
      ({ observed }) => !isSameEntry(observed.log[index - 1], log[index - 1]),
    );
    if (lacking) {
      return (waited) =>
        brokenRuleError(
          'copies',
          leader,
          `leads and has entry ${index}, but S${lacking.id} still lacks it ${after(waited)}.`,
        );
    }
    if (committed < index) {
      return (waited) =>
        brokenRuleError(
          'leader-commits',
          leader,
          `leads, and a majority has entry ${index}, but it is not committed ${after(waited)}.`,
        );
    }
    const behind = this.#replicas.find(({ observed }) => observed.committed < index);
    if (!behind) return null;
    return (waited) =>
      brokenRuleError(
        'follower-commits',
        behind.id,
        `has entry ${index}, which S${leader} has committed, but has not committed it ${after(waited)}.`,
      );
  }

  /** Plays the next timer or message. @returns the replica that it called */
  #playNext(): JudgedReplica {
    const cluster = this.#cluster;
    this.#launch();
    const idle = this.#ids.map((id) => cluster.idleMs(id));
    const timerMs = Math.min(...idle);
    const flight = this.#flights[0];
    const isMessage = flight !== undefined && flight.at - cluster.now <= timerMs;
    const replica = cluster.replica(
      isMessage ? flight.posted.to : (this.#ids[idle.indexOf(timerMs)] as number),
    );
    const before = replica.observed;
    cluster.pass(this.#ids, isMessage ? flight.at - cluster.now : timerMs);
    if (cluster.now - this.#idle.since > floodMs) this.#idle = { since: cluster.now, messages: 0 };
    if (isMessage) {
      this.#flights.shift();
      this.#deliver(flight.posted);
    } else cluster.expire(replica.id);
    if (replica.observed !== before) this.#noteProgress();
    return replica;
  }

  #deliver(posted: PostedMessage): void {
    const { to, message } = posted;
    this.#idle.messages++;
    this.#cluster.deliver(posted);
    if (message.type !== 'Append' || message.term !== this.#cluster.replica(to).observed.term)
      return;
    this.#lastAppendTerm[to] = message.term;
    const known = this.#probes.size;
    if (this.#probes.add(`${to} ${message.term} ${message.prevLogIndex}`).size > known)
      this.#noteProgress();
  }

  #noteProgress(): void {
    this.#progressAt = this.#cluster.now;
    this.#idle = { since: this.#cluster.now, messages: 0 };
  }

  #launch(): void {
    const { posted: all, now } = this.#cluster;
    for (const posted of all.slice(this.#launched)) {
      const isInside = this.#ids.includes(posted.from) && this.#ids.includes(posted.to);
      if (isInside && posted.arrivals === 0)
        this.#flights.push({ at: now + this.#flightMs, posted });
    }
    this.#launched = all.length;
  }
}

const formatSeconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

const noLeader: UnmetGoal = (waited) =>
  brokenRuleError(
    'elects',
    null,
    `After ${waited} on a working network, the replicas still follow no common leader.`,
  );
