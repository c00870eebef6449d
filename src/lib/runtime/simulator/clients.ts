/** The clients of a simulated cluster: pure cores that send requests, retry, repeat requests and vanish (F21). */
import { Client, type HistoryEntry } from '#protocols/shared/client/core.ts';
import {
  isQuery,
  type ClientEffect,
  type ClientMessage,
  type ClientReply,
  type ReadMode,
  type Result,
  type ServedReadMode,
} from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import {
  rescaleTicks,
  realTimeTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import {
  clientId,
  type ClientId,
  type MemberId,
  type ReplicaId,
} from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { RequestSigner } from '#runtime/host/crypto/request-signer.ts';
import { isPromise, type Signer } from '#runtime/host/crypto/signer.ts';
import { memberOfClient } from './client-members.ts';
import type { FaultCounts } from './faults/counts.ts';
import type { EventQueue } from './event-queue.ts';
import { SeededRandom } from './random.ts';

/** A request or query and its answer, with the log index that the answer names. */
export interface ClientCall extends HistoryEntry {
  /**
   * How the call is served: `log` for a request, or a query's read mode. That is the requested mode at first, and the
   * mode really used once the answer has come. `seq` numbers requests and queries separately.
   */
  served: ServedReadMode;
  answeredAt: Ticks | null;
  result: HistoryEntry['result'];
  index: number | null;
  /** Whether the answer is final although the request was not committed yet when it was executed. */
  tentative: boolean;
  /** How often its client has sent the request, to any replica. 0 for a query. */
  sends: number;
}

export interface SimulatedClientsContext {
  readonly seed: number;
  readonly count: number;
  readonly replicas: readonly ReplicaId[];
  readonly repliesNeeded: number;
  readonly quorum: number;
  readonly retryTicks: Ticks;
  readonly flightTicks: Ticks;
  readonly backupsWatchRequests: boolean;
  readonly repeatPerMille: number;
  readonly queue: EventQueue;
  readonly counts: FaultCounts;
  /** The read modes of the replicas. If there are none, queries become commands. */
  readonly reads: readonly ReadMode[];
  /** Returns the signer of a member; `null` in a protocol whose clients do not sign. */
  readonly signerOf: ((member: MemberId) => Signer) | null;
  /** Reads a client's wall clock, in ms; `null` in a protocol whose clients do not timestamp their writes. */
  readonly timeOfDayAt: ((client: number) => number) | null;
  readonly send: (client: number, replica: number, requests: readonly ClientMessage[]) => void;
  readonly onCall: ((call: ClientCall) => void) | null;
  readonly onSend: ((call: ClientCall, to: ReplicaId) => void) | null;
}

interface Seat {
  readonly id: ClientId;
  readonly core: Client;
  readonly signing: RequestSigner | null;
  /** Unanswered requests by number, and unanswered queries. */
  readonly asked: Map<number, ClientCall>;
  readonly queried: Map<number, ClientCall>;
  /** The number of the client's newest timer. Older timers are ignored when they expire. */
  timer: number;
  /** When the newest timer expires. */
  dueAt: Ticks;
}

/** Backpressure: a client with this many unanswered requests waits, so an outage does not fill the log with them. */
const unansweredMax = 8;

function unansweredIn({ asked, queried }: Seat): number {
  return asked.size + queried.size;
}

export class SimulatedClients {
  /** All requests and queries so far, in order. */
  readonly history: ClientCall[] = [];
  readonly #context: SimulatedClientsContext;
  readonly #random: SeededRandom;
  readonly #members: readonly MemberId[];
  readonly #seats: Seat[] = [];
  /** The machines that have crashed or are paused. */
  readonly #away = new Set<number>();
  /** The clock rates that users have set, by machine. */
  readonly #rates = new Map<number, ClockRate>();
  /** The callbacks that wait for the result of a {@link call}. */
  readonly #callers = new Map<ClientCall, (result: Result) => void>();
  #created = 0;
  /** During a freeze: the timers that would have expired. */
  #overdue: (() => boolean)[] | null = null;

  constructor(context: SimulatedClientsContext) {
    this.#context = context;
    this.#random = new SeededRandom(context.seed, 'clients');
    this.#members = Array.from({ length: context.count }, (_, i) => memberOfClient(i));
    for (let i = 0; i < context.count; i++) this.#seats.push(this.#newSeat(i));
  }

  /** The current clients. */
  present(): readonly ClientId[] {
    return this.#seats.map(({ id }) => id);
  }

  /** Whether client `i` exists and has few enough unanswered requests to send more. */
  mayAsk(i: number): boolean {
    const seat = this.#seats[i];
    return seat !== undefined && unansweredIn(seat) < unansweredMax;
  }

  /** Whether client `i` has an unanswered request. */
  isWaiting(i: number): boolean {
    const seat = this.#seats[i];
    return seat !== undefined && unansweredIn(seat) > 0;
  }

  /** Client `i` sends `commands`, all in one turn. */
  ask(i: number, ...commands: readonly Command[]): void {
    const seat = this.#seats[i];
    if (!seat) return;
    const { core, asked } = seat;
    const first = core.nextSeq;
    for (const [k, command] of commands.entries()) {
      asked.set(first + k, this.#record(seat, { seq: first + k, command, served: 'log' }));
    }
    this.#perform(i, seat, core.submit(commands, this.#context.timeOfDayAt?.(i)));
  }

  /** Makes client `i` send `command`. `answer` gets the result in a separate event, unless the client vanishes first. */
  call(i: number, command: Command, answer: (result: Result) => void): void {
    if (!this.#seats[i]) return;
    this.ask(i, command);
    this.#callers.set(this.history.at(-1) as ClientCall, answer);
  }

  /** Reads outside the log, in the mode `read` or in the first mode that the replicas support. */
  query(i: number, key: string, read: ReadMode): void {
    const seat = this.#seats[i];
    if (!seat) return;
    const { reads } = this.#context;
    const mode = reads.includes(read) ? read : reads[0];
    if (mode === undefined) return this.ask(i, { op: 'get', key });
    const { core, queried } = seat;
    const seq = core.nextQueryId;
    const command = { op: 'get', key } as const;
    queried.set(seq, this.#record(seat, { seq, command, served: mode }));
    this.#perform(i, seat, core.query(key, mode));
  }

  /** Replaces the client with a new one; the old one never sends again. */
  vanish(i: number): void {
    if (!this.#seats[i]) return;
    this.#context.counts.F21++;
    this.#seats[i] = this.#newSeat(i);
    this.#notifyUnavailable(i);
  }

  /** Makes client `i` retry now, as if its wait for an answer had timed out. */
  retry(i: number): void {
    const seat = this.#seats[i];
    if (seat) this.#perform(i, seat, seat.core.retry());
  }

  /** Client `i` is in the tab of machine `i`, so it learns that the machine has crashed or is paused. */
  onMachineAway(i: number): void {
    this.#away.add(i);
    if (this.#overdue) this.#overdue.push(() => this.#notifyUnavailable(i));
    else this.#notifyUnavailable(i);
  }

  onMachineBack(i: number): void {
    this.#away.delete(i);
    const own = this.#context.replicas[i];
    if (own) this.#seats[i]?.core.onAvailable(own);
  }

  #notifyUnavailable(i: number): boolean {
    const seat = this.#seats[i];
    const own = this.#context.replicas[i];
    if (!seat || !own || !this.#away.has(i)) return false;
    this.#perform(i, seat, seat.core.onUnavailable(own));
    return true;
  }

  /** Client `i` shares the clock of machine `i`. The rest of its running timer passes at the new rate (CK2). */
  setClockRate(i: number, rate: ClockRate): void {
    const before = this.#rateOf(i);
    this.#rates.set(i, rate);
    const seat = this.#seats[i];
    if (!seat || rate === before) return;
    const leftTicks = seat.dueAt - this.#context.queue.now;
    if (leftTicks > 0) this.#setTimer(i, seat, Math.max(1, rescaleTicks(leftTicks, before, rate)));
  }

  #rateOf(i: number): ClockRate {
    return this.#rates.get(i) ?? 1;
  }

  freeze(): void {
    this.#overdue ??= [];
  }

  unfreeze(): void {
    for (const expire of this.#overdue ?? []) this.#context.queue.after(1, expire);
    this.#overdue = null;
  }

  onReplies(i: number, from: ReplicaId, to: string, replies: readonly ClientReply[]): boolean {
    const seat = this.#seats[i];
    if (!seat || seat.id !== to) return false;
    this.#perform(i, seat, seat.core.onReply(from, replies));
    return true;
  }

  /** The endpoint numbers of all clients; they follow those of the `machines`. */
  endpoints(machines: number): number[] {
    return this.#seats.map((_, i) => machines + i);
  }

  /** The index of the seat of `client`, parsed from its id. It also works for a client that has vanished. */
  seatOf(client: ClientId): number {
    return Number(`0x${client.slice(4, 32)}`);
  }

  /** The member of client `i`. */
  memberOf(i: number): MemberId {
    return this.#members[i] as MemberId;
  }

  /** Number of unanswered requests of the current clients. */
  unanswered(): number {
    return this.#seats.reduce((sum, seat) => sum + unansweredIn(seat), 0);
  }

  /** When the oldest unanswered request of the current clients was made; `Infinity` if there is none. */
  waitingSince(): Ticks {
    const oldest = this.#seats.flatMap(({ asked, queried }) =>
      [asked, queried].map((open) => open.values().next().value?.calledAt ?? Infinity),
    );
    return Math.min(...oldest);
  }

  #record(
    { id: client }: Seat,
    asked: { readonly seq: number; readonly command: Command; readonly served: ServedReadMode },
  ): ClientCall {
    const { seq, command, served } = asked;
    const calledAt = this.#context.queue.now;
    const entry: ClientCall = {
      seq,
      command,
      served,
      client,
      calledAt,
      answeredAt: null,
      result: null,
      index: null,
      tentative: false,
      sends: 0,
    };
    this.history.push(entry);
    this.#context.onCall?.(entry);
    return entry;
  }

  #newSeat(i: number): Seat {
    const { replicas, signerOf } = this.#context;
    const member = this.memberOf(i);
    const self = clientId(member, (++this.#created).toString(16).padStart(8, '0'));
    const preferred = replicas.map((_, k) => replicas[(i + k) % replicas.length] as ReplicaId);
    const core = new Client({
      ...this.#context,
      self,
      replicas: preferred,
      ownReplica: replicas[i] ?? null,
    });
    const signing = signerOf && new RequestSigner(signerOf(member));
    return { id: self, core, signing, asked: new Map(), queried: new Map(), timer: 0, dueAt: 0 };
  }

  #perform(i: number, seat: Seat, effects: readonly ClientEffect[]): void {
    const { queue } = this.#context;
    for (const effect of effects) {
      if (effect.type === 'send') this.#send(i, seat, effect);
      else if (effect.type === 'setTimer')
        this.#setTimer(i, seat, realTimeTicks(effect.ticks, this.#rateOf(i)));
      else {
        const [open, number] =
          effect.type === 'settled' ? [seat.asked, effect.seq] : [seat.queried, effect.query];
        const asked = open.get(number);
        if (!asked) continue;
        open.delete(number);
        asked.answeredAt = queue.now;
        asked.result = effect.result;
        asked.index = effect.index;
        asked.tentative = effect.tentative;
        if (effect.type === 'answered') asked.served = effect.served;
        this.#context.onCall?.(asked);
        this.#notifyCaller(asked, effect.result);
      }
    }
  }

  #notifyCaller(call: ClientCall, result: Result): void {
    const answer = this.#callers.get(call);
    if (!answer) return;
    this.#callers.delete(call);
    this.#context.queue.after(0, () => {
      answer(result);
      return true;
    });
  }

  #setTimer(i: number, seat: Seat, ticks: Ticks): void {
    const timer = ++seat.timer;
    seat.dueAt = this.#context.queue.now + ticks;
    const expire = (): boolean => {
      if (this.#seats[i] !== seat || seat.timer !== timer) return false;
      if (this.#overdue) this.#overdue.push(expire);
      else this.#perform(i, seat, seat.core.onTimer());
      return this.#overdue === null;
    };
    this.#context.queue.after(ticks, expire);
  }

  #send(
    i: number,
    { signing, asked, queried }: Seat,
    { to, requests }: Extract<ClientEffect, { type: 'send' }>,
  ) {
    const { replicas, send, repeatPerMille, counts } = this.#context;
    for (const request of requests) {
      const call = isQuery(request) ? queried.get(request.query) : asked.get(request.seq);
      if (call) this.#context.onSend?.(call, to);
      if (call && !isQuery(request)) call.sends++;
    }
    const replica = replicas.indexOf(to);
    const signed = signing ? signing.sign(requests) : requests;
    if (isPromise(signed)) throw new Error('a simulated signer must answer at once');
    send(i, replica, signed);
    if (!this.#random.chance(repeatPerMille)) return;
    counts.F21++;
    send(i, this.#random.between(0, replicas.length - 1), signed);
  }
}
