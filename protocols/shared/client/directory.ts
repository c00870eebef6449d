/** Chooses the replica that a client contacts. It tracks the order of preference, failed replicas, and the leader. */
import type { ClientOptions } from './core.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export class ReplicaDirectory {
  readonly #replicas: readonly ReplicaId[];
  readonly #ownReplica: ReplicaId | null;
  readonly #isBft: boolean;
  readonly #leaderHints: LeaderHints;
  /** The replicas that the host has reported as crashed or paused. */
  readonly #downReplicas = new Set<ReplicaId>();
  /** The replicas that let a request time out, and have answered none since. */
  readonly #suspectedIds = new Set<ReplicaId>();

  constructor({ replicas, ownReplica, repliesNeeded }: ClientOptions) {
    if (replicas.length === 0) throw new Error('a client needs a replica');
    this.#replicas = replicas;
    this.#ownReplica = ownReplica;
    this.#isBft = repliesNeeded > 1;
    this.#leaderHints = new LeaderHints(repliesNeeded);
  }

  get leader(): ReplicaId | null {
    return this.#leaderHints.leader;
  }

  /**
   * The replica that gets new requests. In a BFT protocol it is the leader, if that is known. Otherwise it is the tab's
   * own replica, or else a follower: unlike a client, a follower notices a leader's crash and forwards to the next
   * leader.
   */
  get target(): ReplicaId {
    const { leader } = this.#leaderHints;
    if (this.#isBft && leader !== null) return leader;
    const best = this.#healthiestOf(this.#replicas);
    const preferred = best.find((replica) => replica === this.#ownReplica || replica !== leader);
    return (preferred ?? best[0] ?? this.#replicas[0]) as ReplicaId;
  }

  has(replica: ReplicaId): boolean {
    return this.#replicas.includes(replica);
  }

  /** `from` says that `leader` leads; `null`: it knows no leader. */
  recordLeaderHint(from: ReplicaId, leader: ReplicaId | null): void {
    if (leader === null || !this.has(leader) || this.#downReplicas.has(leader)) return;
    this.#leaderHints.recordHint(from, leader);
  }

  /** Stops treating `replica` as the leader, because it did not answer. */
  forgetLeader(replica: ReplicaId): void {
    this.#leaderHints.forgetLeader(replica);
  }

  /** Marks `replica` as suspected, because it has left a request unanswered. */
  suspect(replica: ReplicaId): void {
    this.#suspectedIds.add(replica);
    this.#leaderHints.forgetLeader(replica);
  }

  /** Stops suspecting `replica`, because it has sent a result. */
  markAnswered(replica: ReplicaId): void {
    this.#suspectedIds.delete(replica);
  }

  /** The host says that `replica` has crashed or is paused. */
  markDown(replica: ReplicaId): void {
    this.#downReplicas.add(replica);
    this.#leaderHints.forgetLeader(replica);
  }

  /** The host says that `replica` runs again. */
  markUp(replica: ReplicaId): void {
    this.#downReplicas.delete(replica);
    this.#suspectedIds.delete(replica);
  }

  /**
   * The replica to try after `replica`: the leader, unless it is suspected. Otherwise the next one in the list,
   * preferably one that is not in `tried`. If all others are down, it is `replica` again.
   */
  nextTarget(replica: ReplicaId, tried: ReadonlySet<ReplicaId>): ReplicaId {
    const { leader } = this.#leaderHints;
    if (leader !== null && !this.#suspectedIds.has(leader)) return leader;
    const position = this.#replicas.indexOf(replica);
    const others = [...this.#replicas.slice(position + 1), ...this.#replicas.slice(0, position)];
    const untried = others.filter((other) => !tried.has(other));
    return this.#healthiestOf(untried)[0] ?? this.#healthiestOf(others)[0] ?? replica;
  }

  /** Those of `replicas` that are not down, and if possible not suspected. */
  #healthiestOf(replicas: readonly ReplicaId[]): ReplicaId[] {
    const present = replicas.filter((replica) => !this.#downReplicas.has(replica));
    const trusted = present.filter((replica) => !this.#suspectedIds.has(replica));
    return trusted.length > 0 ? trusted : present;
  }
}

/** The leader that a client knows. If no replica can lie, one hint is enough; otherwise f + 1. */
class LeaderHints {
  readonly #hintsNeeded: number;
  /** The last hint of each replica. */
  readonly #lastHints = new Map<ReplicaId, ReplicaId>();
  #leader: ReplicaId | null = null;

  /** @param needed how many replicas must give the same hint. */
  constructor(needed: number) {
    this.#hintsNeeded = needed;
  }

  get leader(): ReplicaId | null {
    return this.#leader;
  }

  /** The replica `from` says that `leader` leads. */
  recordHint(from: ReplicaId, leader: ReplicaId): void {
    this.#lastHints.set(from, leader);
    let matching = 0;
    for (const hint of this.#lastHints.values()) if (hint === leader) matching++;
    if (matching >= this.#hintsNeeded) this.#leader = leader;
  }

  /** `replica` is gone or did not answer, so it is no longer considered the leader. */
  forgetLeader(replica: ReplicaId): void {
    if (this.#leader === replica) this.#leader = null;
  }
}
