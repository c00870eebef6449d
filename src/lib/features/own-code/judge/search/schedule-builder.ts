/**
 * Builds the schedule of a run while it plays, from moves such as "S1 wins an election". A move observes the replicas,
 * adds as many steps as the file needs, and gives up if the file cannot reach the goal. So one template fits every
 * file.
 */
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { commonLogPrefixLength, type ReplicaObservation } from '../checks/checked-call.ts';
import type { JudgedCluster, PostedMessage } from '../playing/cluster.ts';
import type { JudgedRunPlayer } from '../playing/run-player.ts';
import type { JudgedRun, StageNumber, JudgedRunStepOf } from '../run-schema.ts';
import type { RunTiming } from '../run-timing.ts';

/**
 * How often `stand` waits for a timer before it gives up. A candidate may resend its RequestVotes several times before
 * it starts a new election.
 */
const waitsMax = 40;
const electionsMax = 4;
const roundsMax = 12;

type Kind = OwnMessage['type'];

export class ScheduleBuilder {
  readonly ids: readonly number[];
  readonly stage: StageNumber;
  readonly timing: RunTiming;
  readonly random: SeededRandom;
  /** Called with the receiver after each delivery. */
  afterDelivery: (id: number) => void = () => {};
  readonly #player: JudgedRunPlayer;
  readonly #cluster: JudgedCluster;

  constructor(player: JudgedRunPlayer) {
    this.#player = player;
    this.#cluster = player.cluster;
    this.ids = player.cluster.ids;
    this.timing = player.cluster.timing;
    this.stage = player.setting.stage;
    this.random = new SeededRandom(player.setting.seed, `judge/stage/${this.stage}`);
  }

  get stepCount(): number {
    return this.#player.stepCount;
  }

  /** All messages so far, the oldest first. */
  get posted(): readonly PostedMessage[] {
    return this.#cluster.posted;
  }

  at(id: number): ReplicaObservation {
    return this.#cluster.replica(id).observed;
  }

  clockOf(id: number): number {
    return this.#cluster.replica(id).clock;
  }

  leads(id: number): boolean {
    return this.at(id).role === 'leader';
  }

  othersThan(id: number): number[] {
    return this.ids.filter((other) => other !== id);
  }

  /** Returns just enough of `others` to form a majority together with one more replica. */
  enoughOf(others: readonly number[]): number[] {
    return others.slice(0, majority(this.ids.length) - 1);
  }

  newest(from: number, to: number, kind: Kind): PostedMessage | undefined {
    return this.posted.findLast(
      (one) => one.from === from && one.to === to && one.message.type === kind,
    );
  }

  hasLogOf(follower: number, leader: number): boolean {
    const { log } = this.at(leader);
    return commonLogPrefixLength(this.at(follower).log, log) === log.length;
  }

  // Methods that add a single step to the run

  wait(replica: number): void {
    this.#player.apply({ type: 'wait', replica });
  }

  waitAlmost(replica: number): void {
    this.#player.apply({ type: 'wait', replica, isAlmost: true });
  }

  write(replica: number, count = 1): void {
    if (this.leads(replica)) this.#player.apply({ type: 'request', replica, count });
  }

  writeLarge(replica: number, count: number): void {
    if (this.leads(replica)) this.#player.apply({ type: 'request', replica, count, isLarge: true });
  }

  writeAgain(replica: number): void {
    if (this.leads(replica))
      this.#player.apply({ type: 'request', replica, count: 1, isRetry: true });
  }

  restart(replica: number): void {
    this.#player.apply({ type: 'restart', replica });
  }

  heal(options: Partial<Omit<JudgedRunStepOf<'heal'>, 'type'>> = {}): void {
    this.#player.apply({ type: 'heal', among: [...this.ids], ...options });
  }

  /**
   * Delivers `posted`, or does nothing if it is `undefined`.
   * @returns the receiver's answer, which has not been delivered yet
   */
  deliver(posted: PostedMessage | undefined, entriesMax?: number): PostedMessage | undefined {
    if (!posted || this.#isTooEarlyFor(posted)) return undefined;
    const { message } = posted;
    const step = this.#player.stepFor(posted);
    const isCut =
      entriesMax !== undefined && message.type === 'Append' && message.entries.length > entriesMax;
    const known = this.posted.length;
    this.#player.apply(isCut ? { ...step, entriesMax } : step);
    const answer = this.posted.slice(known).findLast(({ to }) => to === posted.from);
    this.afterDelivery(posted.to);
    return answer;
  }

  // Moves: methods that add as many steps as their goal needs

  /** Delivers the message just before the receiver's election timeout, which exposes a missing timer restart at once. */
  deliverLate(posted: PostedMessage | undefined): PostedMessage | undefined {
    if (!posted) return undefined;
    this.waitAlmost(posted.to);
    const answer = this.deliver(posted);
    this.waitAlmost(posted.to);
    return answer;
  }

  /** Lets time pass at a follower or candidate until it starts an election in a new term. */
  stand(id: number): void {
    const { term } = this.at(id);
    for (let i = 0; i < waitsMax && this.at(id).term === term && !this.leads(id); i++)
      this.wait(id);
  }

  /**
   * Delivers the candidate's latest RequestVote to the voter.
   * @returns the voter's answer, which has not been delivered yet
   */
  ask(candidate: number, voter: number): PostedMessage | undefined {
    return this.deliver(this.newest(candidate, voter, 'RequestVote'));
  }

  /** Delivers messages so that the replica adopts the highest term sent to it, if possible without changing its log. */
  learnTerm(id: number): void {
    for (const kind of ['RequestVote', 'Vote', 'Appended', 'Append'] as const) {
      const sent = this.posted.filter(({ to, message }) => to === id && message.type === kind);
      const highest = sent.toSorted((a, b) => a.message.term - b.message.term).at(-1);
      if (highest && highest.message.term > this.at(id).term) this.deliver(highest, 0);
    }
  }

  /** The replica starts elections until `voters` have elected it. Its messages to other replicas stay in flight. */
  elect(id: number, voters = this.enoughOf(this.othersThan(id))): void {
    for (let i = 0; i < electionsMax; i++) {
      this.learnTerm(id);
      if (this.leads(id)) return;
      this.stand(id);
      const votes = voters.map((voter) => {
        const vote = this.ask(id, voter);
        this.deliver(vote);
        return vote;
      });
      if (this.leads(id)) return;
      // A voter that follows §6 ignores RequestVote while it has a leader. Make such voters time out or step down.
      const deaf = voters.filter((voter) => this.at(voter).term < this.at(id).term);
      for (const voter of deaf) {
        if (this.leads(voter)) this.exchange(voter, id, 0);
        else this.stand(voter);
      }
      const isOutbid = votes.some((vote) => vote && vote.message.term >= this.at(id).term);
      if (deaf.length === 0 && (!isOutbid || i > 0)) return;
    }
  }

  /** Returns the leader's latest Append to the follower. If that was already delivered, waits for a new one. */
  nextAppend(leader: number, follower: number): PostedMessage | undefined {
    for (let i = 0; i < this.ids.length && this.leads(leader); i++) {
      const append = this.newest(leader, follower, 'Append');
      if (append?.arrivals === 0 && append.message.term === this.at(leader).term) return append;
      this.wait(leader);
    }
    return undefined;
  }

  /** Delivers one Append to the follower, and its answer to the leader. */
  exchange(leader: number, follower: number, entriesMax?: number): void {
    this.deliver(this.deliver(this.nextAppend(leader, follower), entriesMax));
  }

  /**
   * Delivers Appends and answers until the follower has the leader's log.
   * @returns the follower's last answer, which has not been delivered yet
   */
  copy(leader: number, follower: number): PostedMessage | undefined {
    for (let i = 0; i < roundsMax && this.leads(leader); i++) {
      const answer = this.deliver(this.nextAppend(leader, follower));
      if (this.hasLogOf(follower, leader)) return answer;
      this.deliver(answer);
    }
    return undefined;
  }

  /** Like {@link copy}, but also delivers each follower's last answer to the leader. */
  replicate(leader: number, ...followers: number[]): void {
    for (const follower of followers) this.deliver(this.copy(leader, follower));
  }

  /** Like {@link replicate}, but each Append first arrives without entries, then with one, and then whole. */
  replicateInPieces(leader: number, follower: number): void {
    for (let i = 0; i < roundsMax && !this.hasLogOf(follower, leader); i++) {
      const append = this.nextAppend(leader, follower);
      if (append?.message.type !== 'Append') return;
      const sizes = [0, 1].slice(0, append.message.entries.length);
      for (const size of [...sizes, undefined]) this.deliver(this.deliver(append, size));
    }
  }

  /**
   * Whether to withhold a message. In stage 2, a leader gets no refusal of its own term, since only stage 4 teaches log
   * repair.
   */
  #isTooEarlyFor({ to, message }: PostedMessage): boolean {
    const isRefusal = message.type === 'Appended' && !message.success;
    return this.stage === 2 && isRefusal && this.leads(to) && message.term === this.at(to).term;
  }
}

/** How to build the schedule of one run. */
export interface ScheduleTemplate extends Pick<JudgedRun, 'replicas' | 'neighbours' | 'pace'> {
  readonly build: (builder: ScheduleBuilder) => void;
}

/** The same template for clusters of each of these sizes. */
export const templatesForClusterSizes = (
  sizes: readonly number[],
  build: ScheduleTemplate['build'],
): ScheduleTemplate[] => sizes.map((replicas) => ({ replicas, build }));
