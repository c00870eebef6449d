/**
 * The client of a replicated service, pure like a replica. It sends its commands to a replica, retries when no answer
 * comes, and decides which answers count. A command without an answer is *unknown*, never failed: it may have executed,
 * or may still execute.
 */
import {
  broadcastBytesMax,
  sendingTicks,
  signedWireBytes,
} from '#protocols/shared/kit/requests/bandwidth.ts';
import { cutIntoBatches, requestBytes } from '#protocols/shared/kit/requests/batches.ts';
import type {
  ClientEffect,
  ClientQuery,
  ClientReply,
  ClientRequest,
  ReadMode,
  Result,
} from '#protocols/shared/contract/service/client.ts';
import { isAdminCommand, type Command } from '#protocols/shared/contract/service/commands.ts';
import { encodedBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';
import { ReplyCollector } from './answers.ts';
import { ReplicaDirectory } from './directory.ts';
import { addToOutbox, isQuorumRead, newPendingRequest, type PendingRequest } from './pending.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';

export interface ClientOptions {
  readonly self: ClientId;
  /** All replicas of the epoch, the preferred one (the tab's own) first. */
  readonly replicas: readonly ReplicaId[];
  /** The replica of the client's own tab, whose crashes and pauses the host reports; `null`: the tab has no seat. */
  readonly ownReplica: ReplicaId | null;
  /** Matching answers of distinct replicas that make a result certain: 1, or f + 1 if replicas may lie. */
  readonly repliesNeeded: number;
  /**
   * Matching answers needed if some are tentative, or for a read outside the log: two such sets share an honest one.
   */
  readonly quorum: number;
  /** A short request without an answer is sent again after this long. A long one waits longer (K27). */
  readonly retryTicks: Ticks;
  /** The artificial delay of a message between replicas: an answer takes up to four of them. */
  readonly flightTicks: Ticks;
  /** Whether backups suspect the primary only over requests that they hold, so that retries must reach them all. */
  readonly backupsWatchRequests: boolean;
}

/**
 * One line of the history that a linearizability checker reads. The host fills in the times; `answeredAt` and `result`
 * stay `null` while the outcome is unknown.
 */
export interface HistoryEntry {
  readonly client: ClientId;
  readonly seq: number;
  readonly command: Command;
  readonly calledAt: Ticks;
  readonly answeredAt: Ticks | null;
  readonly result: Result | null;
}

/** Timer periods per retry time. A refused request is retried after one period, since nobody is working on it. */
export const periodsPerRetry = 8;

/** How often a client without a grant retries while the common quota is full. Its grant is usually on its way. */
export const grantRetriesMax = 10;

/** Caps the exponential backoff, so that a healed cluster soon gets the request. */
const backoffDoublingsMax = 3;

type RetryTiming = Pick<ClientOptions, 'retryTicks' | 'flightTicks'>;

/**
 * After this many timer periods without any reply, the client suspects the replica that it asked. This is well below
 * the shortest election timeout, so another replica has the requests when the next leader is elected.
 */
function suspicionPeriods({ retryTicks, flightTicks }: RetryTiming): number {
  return periodsPerRetry / 4 + Math.floor((4 * flightTicks * periodsPerRetry) / retryTicks);
}

/** How long the client waits for a silent replica before it sends the request to others. */
export function suspicionTicks(timing: RetryTiming): Ticks {
  return Math.ceil((suspicionPeriods(timing) * timing.retryTicks) / periodsPerRetry);
}

/**
 * Whether the client ignores this `result` and retries, because it expects a quota of its own (T10). Only its own retries
 * count: a Byzantine replica can replay the request, and have it refused any number of times.
 */
function shouldAwaitGrant(pending: PendingRequest<ClientRequest>, result: Result): boolean {
  if (result.ok || result.error !== 'too-many-clients' || isAdminCommand(pending.request.command))
    return false;
  pending.retriesLeft ??= grantRetriesMax;
  pending.answers = new ReplyCollector();
  return pending.retriesLeft > 0;
}

export class Client {
  readonly #options: ClientOptions;
  /** Sent but unanswered commands, by ascending `seq`. */
  readonly #pendingCommands = new Map<number, PendingRequest<ClientRequest>>();
  /** Sent but unanswered queries, by ascending number. */
  readonly #pendingQueries = new Map<number, PendingRequest<ClientQuery>>();
  /** Queries that were turned into commands: from the command's `seq` to the query's number. */
  readonly #queryBySeq = new Map<number, number>();
  /** Commands not sent yet, because the window is full. */
  readonly #unsentCommands: {
    readonly seq: number;
    readonly command: Command;
    readonly time?: number;
  }[] = [];
  /** The timestamp of the last command. It never decreases. */
  #lastTimestamp = 0;
  #nextSeq = 1;
  #nextQueryId = 1;
  /** Every `seq` below this is answered. */
  #ackedBelow = 1;
  /** The highest index that any answer reflected: later reads must not be older (R40). */
  #highestIndex = 0;
  readonly #directory: ReplicaDirectory;
  #isTimerSet = false;
  /** Timer periods since the last answer, or since the client last sent hedged requests to other replicas. */
  #silentPeriods = 0;
  /** The size of the last command's result. A short command can have a long answer, which each retry draws again. */
  #lastResultBytes = 0;

  constructor(options: ClientOptions) {
    this.#options = options;
    this.#directory = new ReplicaDirectory(options);
  }

  /** The `seq` of the next submitted command; commands of one call are numbered consecutively. */
  get nextSeq(): number {
    return this.#nextSeq;
  }

  /** The number of the next query. */
  get nextQueryId(): number {
    return this.#nextQueryId;
  }

  /** The number of unanswered queries. */
  get openQueryCount(): number {
    return this.#pendingQueries.size;
  }

  /** The replica that gets new commands. */
  get target(): ReplicaId {
    return this.#directory.target;
  }

  /** Commands whose outcome is unknown, by ascending `seq`. */
  unansweredCommands(): { readonly seq: number; readonly command: Command }[] {
    const sent = [...this.#pendingCommands].map(([seq, { request }]) => ({
      seq,
      command: request.command,
    }));
    return [...sent, ...this.#unsentCommands];
  }

  /**
   * Submits all commands of one turn, so that they travel together.
   *
   * @param timeOfDay in ms, only if the protocol is unordered. It stamps the commands, and their retries too. If the
   *   clock was set back, they get the time of the last stamp, and their higher `seq` decides (NC2)
   */
  submit(commands: readonly Command[], timeOfDay: number | null = null): readonly ClientEffect[] {
    this.#lastTimestamp = Math.max(this.#lastTimestamp, timeOfDay ?? 0);
    for (const command of commands) {
      const seq = this.#nextSeq++;
      this.#unsentCommands.push(
        timeOfDay === null ? { seq, command } : { seq, command, time: this.#lastTimestamp },
      );
    }
    return this.#withTimer(this.#fillSendWindow());
  }

  /** Reads `key` without a command in the log. For a read through the log, submit a `get`. */
  query(key: string, read: ReadMode): readonly ClientEffect[] {
    const { self: client, replicas, repliesNeeded } = this.#options;
    const needsQuorum = read === 'quorum';
    if (repliesNeeded > 1 && !needsQuorum) throw new Error('one answer proves nothing here');
    const query = this.#nextQueryId++;
    const request = { client, query, key, read, minIndex: this.#highestIndex };
    const pending = newPendingRequest<ClientQuery>(request, this.target);
    this.#pendingQueries.set(query, pending);
    const targets = needsQuorum ? replicas : [this.target];
    return this.#withTimer(targets.flatMap((replica) => this.#send(replica, [pending])));
  }

  /**
   * Handles the answers that arrived from `from` in one turn, and learns the leader from them (Raft §8, PBFT §4.1). The
   * link has proved the sender.
   */
  onReply(from: ReplicaId, replies: readonly ClientReply[]): readonly ClientEffect[] {
    const effects: ClientEffect[] = [];
    const redirected = new Map<ReplicaId, PendingRequest[]>();
    if (!this.#directory.has(from)) return effects;
    for (const reply of replies) {
      this.#directory.recordLeaderHint(from, reply.leader);
      if (reply.type === 'done') this.#onCommandReply(from, reply, effects);
      else if (reply.type === 'read') this.#onReadReply(from, reply, effects);
      else this.#onRefused(from, reply, redirected);
      if ('result' in reply) this.#directory.markAnswered(from);
    }
    if (effects.length > 0) this.#silentPeriods = 0;
    for (const [to, list] of redirected) effects.push(...this.#send(to, list));
    effects.push(...this.#fillSendWindow());
    return this.#withTimer(effects);
  }

  /** One period has passed: sends again what has waited too long for an answer (Raft §8, PBFT §4.1). */
  onTimer(): readonly ClientEffect[] {
    this.#isTimerSet = false;
    const open = this.#allPending();
    this.#silentPeriods = open.length > 0 ? this.#silentPeriods + 1 : 0;
    const retryable = new Set(this.#retryWindow());
    for (const pending of open) {
      // A command behind the window waits for the older ones, so half of its retry time begins only inside the window.
      if (retryable.has(pending) || pending.periodsSinceSent < periodsPerRetry / 2)
        pending.periodsSinceSent++;
    }
    return this.#withTimer([...this.#retryDue(), ...this.#hedgeIfSilent()]);
  }

  /** Retries at once, as if every request had waited long enough. For a frozen room, in which no timer runs. */
  retry(): readonly ClientEffect[] {
    for (const pending of this.#allPending()) pending.periodsSinceSent = Infinity;
    return this.#withTimer(this.#retryDue());
  }

  /** The host knows that `replica` has crashed or is paused, so its requests go elsewhere at once. Our addition. */
  onUnavailable(replica: ReplicaId): readonly ClientEffect[] {
    this.#directory.markDown(replica);
    const isLost = ({ request, sentTo }: PendingRequest): boolean =>
      sentTo === replica && !isQuorumRead(request);
    for (const pending of this.#allPending().filter(isLost)) pending.periodsSinceSent = Infinity;
    return this.#withTimer(this.#retry(this.#retryWindow().filter(isLost)));
  }

  /** `replica` is back, and gets new commands again if it comes first in the order of preference. Our addition. */
  onAvailable(replica: ReplicaId): void {
    this.#directory.markUp(replica);
  }

  #allPending(): PendingRequest[] {
    return [...this.#pendingCommands.values(), ...this.#pendingQueries.values()];
  }

  /** The bytes that it takes to bring a request to all replicas, or their answers back. */
  #costOf({ request }: PendingRequest): number {
    return (
      this.#options.replicas.length * Math.max(signedWireBytes(request), this.#lastResultBytes)
    );
  }

  /** The requests that may be retried: the oldest commands that fit one broadcast, at least one, and the queries (K27). */
  #retryWindow(): PendingRequest[] {
    const commands: PendingRequest[] = [];
    let bytes = 0;
    for (const pending of this.#pendingCommands.values()) {
      bytes += this.#costOf(pending);
      if (commands.length > 0 && bytes > broadcastBytesMax) break;
      commands.push(pending);
    }
    return [...commands, ...this.#pendingQueries.values()];
  }

  /**
   * The extra wait before a retry, since the request may still be on its way: twice the time to send it to all, doubled
   * with each retry (K27). For a short request this is less than a period, so failover stays fast.
   */
  #backoffPeriods(pending: PendingRequest): number {
    const doublings = Math.min(1 + pending.retryCount, backoffDoublingsMax);
    const ticks = sendingTicks(this.#costOf(pending)) * 2 ** doublings;
    return Math.floor((ticks * periodsPerRetry) / this.#options.retryTicks);
  }

  /** Sends again whatever was refused, or has waited long enough. */
  #retryDue(): ClientEffect[] {
    const due: PendingRequest[] = [];
    for (const pending of this.#retryWindow()) {
      pending.wasRedirected = false;
      if (pending.periodsSinceSent < periodsPerRetry + this.#backoffPeriods(pending)) continue;
      if (isQuorumRead(pending.request)) {
        this.#readThroughLog(pending.request);
        continue;
      }
      due.push(pending);
      if (pending.retriesLeft) pending.retriesLeft--;
      this.#directory.forgetLeader(pending.sentTo);
    }
    return [...this.#retry(due), ...this.#fillSendWindow()];
  }

  /** Hedges after a long silence: also sends the oldest requests to the next replica, or to all in a BFT protocol. */
  #hedgeIfSilent(): ClientEffect[] {
    if (this.#silentPeriods < suspicionPeriods(this.#options)) return [];
    this.#silentPeriods = 0;
    const stuck = this.#retryWindow().filter((pending) => this.#mayBeStuck(pending));
    const oldest = stuck.slice(0, limits.hedgedRequestsMax);
    for (const { sentTo } of oldest) this.#directory.suspect(sentTo);
    return this.#retry(oldest);
  }

  /** Whether the replica that has the request may be unable to serve it. */
  #mayBeStuck(pending: PendingRequest): boolean {
    const { request, sentTo, periodsSinceSent, isBroadcast, retriesLeft } = pending;
    const { ownReplica, backupsWatchRequests } = this.#options;
    if (periodsSinceSent <= this.#backoffPeriods(pending)) return false;
    if (isBroadcast || retriesLeft !== null || isQuorumRead(request)) return false;
    // The tab's own replica is up and forwards the request to the next leader. So suspect it only if it is the leader.
    return sentTo !== ownReplica || this.#directory.leader === ownReplica || backupsWatchRequests;
  }

  /** Counts the answer to a command, and reports the result once enough replicas agree on it (PBFT §4.1). */
  #onCommandReply(
    from: ReplicaId,
    reply: Extract<ClientReply, { type: 'done' }>,
    effects: ClientEffect[],
  ): void {
    const { seq, index, result } = reply;
    const pending = this.#pendingCommands.get(seq);
    if (!pending) return;
    const { request, answers } = pending;
    const { repliesNeeded: needed, quorum } = this.#options;
    const certainty = answers.add(from, reply, { finalRepliesNeeded: needed, quorum });
    if (certainty === null || shouldAwaitGrant(pending, result)) return;
    this.#pendingCommands.delete(seq);
    // Without a backlog, one long answer must not delay the next command's failover.
    this.#lastResultBytes = this.#pendingCommands.size > 0 ? encodedBytesOf(result.value ?? '') : 0;
    this.#highestIndex = Math.max(this.#highestIndex, index);
    const query = this.#queryBySeq.get(seq);
    const { command } = request;
    const answer = { index, result, tentative: certainty === 'tentative' };
    if (query !== undefined && command.op === 'get') {
      this.#queryBySeq.delete(seq);
      effects.push({ type: 'answered', query, key: command.key, served: 'log', ...answer });
    } else {
      effects.push({ type: 'settled', seq, command, ...answer });
    }
  }

  /** Reports the answer to a query. A quorum read first needs a quorum of equal answers (PBFT §5.1). */
  #onReadReply(
    from: ReplicaId,
    reply: Extract<ClientReply, { type: 'read' }>,
    effects: ClientEffect[],
  ): void {
    const { query, served, index, result } = reply;
    const pending = this.#pendingQueries.get(query);
    if (!pending) return;
    const { request, answers } = pending;
    if (isQuorumRead(request)) {
      const { replicas, quorum } = this.#options;
      const certainty = answers.add(from, reply, { finalRepliesNeeded: quorum, quorum });
      if (certainty === null) {
        if (answers.size === replicas.length) this.#readThroughLog(request);
        return;
      }
    }
    this.#pendingQueries.delete(query);
    this.#highestIndex = Math.max(this.#highestIndex, index);
    const { key } = request;
    effects.push({ type: 'answered', query, key, served, index, result, tentative: false });
  }

  /** No quorum gave equal answers in time, so the read becomes a command in the log. */
  #readThroughLog({ query, key }: ClientQuery): void {
    this.#pendingQueries.delete(query);
    this.#queryBySeq.set(this.#nextSeq, query);
    this.#unsentCommands.push({ seq: this.#nextSeq++, command: { op: 'get', key } });
  }

  /** Sends a refused request to the leader at once if another one is known (Raft §8). Otherwise the timer repeats it. */
  #onRefused(
    from: ReplicaId,
    reply: Extract<ClientReply, { type: 'refused' | 'readRefused' }>,
    redirected: Map<ReplicaId, PendingRequest[]>,
  ): void {
    const pending: PendingRequest | undefined =
      reply.type === 'refused'
        ? this.#pendingCommands.get(reply.seq)
        : this.#pendingQueries.get(reply.query);
    if (pending?.sentTo !== from) return;
    const { leader } = this.#directory;
    const hintsOtherLeader = leader !== null && leader !== from;
    if (!hintsOtherLeader || pending.wasRedirected) {
      pending.periodsSinceSent = periodsPerRetry;
      return;
    }
    pending.wasRedirected = true;
    addToOutbox(redirected, leader, pending);
  }

  /** Sends the queued commands that fit into the window. The service keeps only a limited number of results per client. */
  #fillSendWindow(): ClientEffect[] {
    this.#advanceAckedBelow();
    if (this.#mayBeCensored()) return [];
    const windowEnd = this.#ackedBelow + limits.resultsPerClientMax;
    const fresh: PendingRequest<ClientRequest>[] = [];
    const { target } = this;
    for (const { seq, command, time } of this.#unsentCommands) {
      if (seq >= windowEnd) break;
      const { self: client } = this.#options;
      const request = { client, seq, ackedBelow: this.#ackedBelow, command };
      const stamped = time === undefined ? request : { ...request, time };
      const pending = newPendingRequest<ClientRequest>(stamped, target);
      this.#pendingCommands.set(seq, pending);
      fresh.push(pending);
    }
    this.#unsentCommands.splice(0, fresh.length);
    return this.#send(target, fresh);
  }

  /**
   * Whether the oldest command has been retried twice, while a later one has its answer. New commands then wait, because
   * PBFT's backups are patient with a busy primary for as long as it serves this member (P27).
   */
  #mayBeCensored(): boolean {
    const oldest = this.#pendingCommands.get(this.#ackedBelow);
    if (!this.#options.backupsWatchRequests || !oldest || oldest.retriesLeft !== null) return false;
    const sentCount = this.#nextSeq - this.#unsentCommands.length - this.#ackedBelow;
    return oldest.retryCount >= 2 && this.#pendingCommands.size < sentCount;
  }

  #advanceAckedBelow(): void {
    const sentBelow = this.#nextSeq - this.#unsentCommands.length;
    while (this.#ackedBelow < sentBelow && !this.#pendingCommands.has(this.#ackedBelow))
      this.#ackedBelow++;
  }

  /** Resends each request to another replica; in a BFT protocol, to all replicas. */
  #retry(due: readonly PendingRequest[]): ClientEffect[] {
    for (const pending of due) pending.retryCount++;
    if (this.#options.repliesNeeded > 1) {
      const effects = this.#options.replicas.flatMap((replica) => this.#send(replica, due));
      for (const pending of due) pending.isBroadcast = true;
      return effects;
    }
    const byTarget = new Map<ReplicaId, PendingRequest[]>();
    for (const pending of due) {
      const { sentTo, triedReplicas } = pending;
      triedReplicas.add(sentTo);
      const next = this.#directory.nextTarget(sentTo, triedReplicas);
      // Every replica has been tried, so the next round of retries begins.
      if (triedReplicas.has(next) && next !== this.#directory.leader) triedReplicas.clear();
      addToOutbox(byTarget, next, pending);
    }
    return [...byTarget].flatMap(([to, list]) => this.#send(to, list));
  }

  #send(to: ReplicaId, list: readonly PendingRequest[]): ClientEffect[] {
    for (const pending of list) {
      pending.sentTo = to;
      pending.periodsSinceSent = 0;
    }
    const requests = list.map(({ request }) => request);
    return cutIntoBatches(requests, requestBytes, limits.requestsPerMessageMax).map((batch) => ({
      type: 'send',
      to,
      requests: batch,
    }));
  }

  #withTimer(effects: ClientEffect[]): readonly ClientEffect[] {
    if (this.#isTimerSet || this.#pendingCommands.size + this.#pendingQueries.size === 0)
      return effects;
    this.#isTimerSet = true;
    const ticks = Math.max(1, Math.ceil(this.#options.retryTicks / periodsPerRetry));
    return [...effects, { type: 'setTimer', ticks }];
  }
}
