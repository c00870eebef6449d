/**
 * The event loop around one replica, the same in a tab and in the simulator. In each turn it takes all input, steps the
 * core once for each item, makes one durable write, and only then sends the messages that depend on this write (K2).
 *
 * - Due timers come before the inbox, client requests after it, as one batch per turn.
 * - Messages that the core sends before the turn's first `persist` leave at once, so a leader's appends travel while
 *   its own disk writes. All later messages wait for the disk.
 * - Messages are signed before they leave, and before the replica receives its own. The disk writes in parallel.
 * - Messages of a replica to itself come before the inbox, and never use the network.
 * - After lost time (a closed lid, a pause) the core gets one `wake`, not a burst of timeouts (K13).
 * - In a slow room the timeouts last longer than the core asks. The core does not know that.
 * - Only the timers follow the rate of the device's clock. Lost time and the trace are in true time (CK4).
 */
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  commitNoticeTimer,
  heartbeatTimer,
  leaseTimer,
  lieCheckTimer,
  lieStartTimer,
  type DurableState,
  type Effect,
  type Event,
  type Replica,
  type Ticks,
  type CryptoResult,
  type CryptoJob,
} from '#protocols/shared/contract/replica.ts';
import {
  delayMsMax,
  type TimeoutStretch,
  type TimerNames,
} from '#protocols/shared/contract/timing.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { runCoreJob } from './crypto/key-jobs.ts';
import { ownStatementsIn } from './crypto/signature-claims.ts';
import type { ReplicaInput, HostEnvironment, Envelope } from './environment.ts';
import { PendingSends, type PendingSendsContext } from './wire/pending-sends.ts';
import { LogicalClock } from './trace/logical-clock.ts';
import { MachineClock } from './time/machine-clock.ts';
import type { ReplicaOutbox } from './wire/outbox.ts';
import { MessageSigner } from './crypto/message-signer.ts';
import type { MaybePromise, Signer } from './crypto/signer.ts';
import type { ReceiptWriter } from './trace/receipts.ts';
import { isAmong, Timers, type RunningTimer } from './time/timers.ts';
import type { TracedCause, TracedEffect } from './trace/trace.ts';
import { sendingStepAt } from './wire/envelope-part.ts';

export interface ReplicaHostOptions {
  readonly self: ReplicaId;
  /** The cluster's voters, in roster order. */
  readonly voters: readonly ReplicaId[];
  readonly cluster: string;
  readonly incarnation: number;
  /** An alarm that is late by more than this means that the machine was suspended. */
  readonly stallTicks: Ticks;
  /** The timers that {@link ReplicaHost.stretchTimeouts} lengthens; absent: none. */
  readonly timeouts?: TimerNames;
  /** Whether the replica executes commands so often that the next one is probably on its way. */
  readonly isUnderLoad?: () => boolean;
  /** The key of `self`; `null` in a protocol whose replicas sign nothing. */
  readonly signer: Signer | null;
  /** Returns the signer of the Sybil identity with index `key`, from 0. Only lies use it. */
  readonly sybilSigner?: (key: number) => MaybePromise<Signer>;
  /** Runs the jobs that the core requests. */
  readonly answer?: (job: CryptoJob) => MaybePromise<CryptoResult>;
  /**
   * Called with each statement of this replica when it is sent; may be `null`. A statement that a crash kept from being
   * sent is not reported, because the replica may sign a different one after its restart.
   */
  readonly onStatement: ((statement: Signed) => void) | null;
  /** Called before a message of a later Lamport interval is processed, so that the state can be reported first. */
  readonly intervalEnds?: () => void;
  /** Answers the envelopes that ask for a receipt. */
  readonly receipts?: Pick<ReceiptWriter, 'observe'>;
  /** Called after every turn, when the state includes all received messages; and when a message was dropped. */
  readonly turnEnded: (() => void) | null;
}

/** Counts of dropped messages, for the screen. */
export interface HostCounters {
  /** Messages of another epoch, or of an earlier incarnation of the sender. */
  stale: number;
  /** Oldest messages, dropped because the inbox was full. */
  overflowed: number;
}

/** Remembers the latest incarnation of each sender: messages of earlier ones are stale. */
class Senders {
  readonly #cluster: string;
  readonly #newest = new Map<ReplicaId, number>();

  constructor(cluster: string) {
    this.#cluster = cluster;
  }

  /** Whether `envelope` is of this epoch, and not of an earlier incarnation of its sender. */
  accept(from: ReplicaId, { cluster, incarnation }: Envelope<unknown>): boolean {
    if (cluster !== this.#cluster) return false;
    const newest = this.#newest.get(from) ?? -1;
    if (incarnation > newest) this.#newest.set(from, incarnation);
    return incarnation >= newest;
  }
}

/** With a slow clock, the host checks for lost time this many times within `stallTicks`. One such part is a short stall. */
const checksPerStall = 4;

/**
 * Under load, a commit waits this much longer for an append to carry it. In a tab, a client's next command passes several
 * threads, and often misses the core's own deadline. A notice and its answers double the messages of a write.
 */
export const commitNoticeDelayTicks = 10;

export class ReplicaHost<M, S, N> {
  readonly counters: HostCounters = { stale: 0, overflowed: 0 };
  readonly #replica: Replica<M, S, N>;
  readonly #environment: HostEnvironment<M, N>;
  readonly #options: ReplicaHostOptions;
  readonly #timers = new Timers();
  readonly #time: MachineClock;
  readonly #clock: LogicalClock;
  readonly #senders: Senders;
  readonly #pendingSends: PendingSends<M>;
  #events = 0;
  #inbox: ReplicaInput<M>[] = [];
  #loopback: M[] = [];
  /** Whether a turn is in progress: the host is stepping the core, or waiting for the disk or the signer. */
  #busy = false;
  #running = false;
  #halted = false;
  #alarmAt: Ticks | null = null;
  #stretch: TimeoutStretch = null;

  constructor(
    replica: Replica<M, S, N>,
    environment: HostEnvironment<M, N>,
    options: ReplicaHostOptions,
  ) {
    this.#replica = replica;
    this.#environment = environment;
    this.#options = options;
    this.#time = new MachineClock(() => environment.now());
    this.#senders = new Senders(options.cluster);
    this.#pendingSends = new PendingSends(this.#pendingSendsContext());
    this.#clock = new LogicalClock(options.self, options.voters);
  }

  /** The first call after a start: gives the core its durable state. */
  start(durable: DurableState): void {
    const start = { type: 'start', incarnation: this.#options.incarnation } as const;
    this.#busy = true;
    this.#step({ ...start, durable }, { ...start, records: durable.size });
    this.#finishTurn();
  }

  /** Takes decoded and checked input. The order of each sender is kept. */
  receive(arrival: ReplicaInput<M>): void {
    if (this.#halted) return;
    if ('envelope' in arrival && !this.#senders.accept(arrival.from, arrival.envelope)) {
      this.counters.stale++;
      // Votes in the verification queue may be waiting for this dropped message, so let them proceed.
      return this.#options.turnEnded?.();
    }
    if (this.#inbox.length >= limits.inboxEnvelopesMax) {
      this.#inbox.shift();
      this.counters.overflowed++;
    }
    this.#inbox.push(arrival);
    this.#noticeStall();
    this.#run();
  }

  /** Called by the environment when the alarm that the host has set is due. */
  alarm(): void {
    this.#noticeStall();
    this.#alarmAt = null;
    this.#run();
  }

  /**
   * Starts a new Lamport interval. Call it when the state is reported to screens, so that later steps fall outside that
   * consistent cut.
   */
  endInterval(): Pick<LogicalClock, 'lamport' | 'heard'> {
    this.#clock.beginInterval();
    return { lamport: this.#clock.lamport, heard: this.#clock.heard };
  }

  /** Stops this replica's clock and inbox; the rest of the room goes on. */
  pause(): void {
    this.#time.pause();
    this.#setAlarm();
  }

  /** Ends a pause. The core gets one `wake` event with the length of the pause. */
  wake(): void {
    this.#time.wake();
    this.#run();
  }

  /** Stops the clock. Input is still processed: in a frozen room, a gate holds it back (`freeze-input-gate.ts`). */
  freeze(): void {
    this.#time.freeze();
    this.#setAlarm();
  }

  /** Restarts the clock from where `freeze` stopped it. */
  unfreeze(): void {
    this.#time.unfreeze();
    this.#run();
  }

  /**
   * Ends the lease, because other replicas' clocks may have run while this one was frozen. A slow clock is a person's
   * fault, whose overlong lease must outlast a freeze (CK5).
   */
  endLease(): void {
    if (this.#timers.rate >= 1) this.#timers.expire(leaseTimer, this.#time.now());
  }

  /** Makes the replica's timers run at `rate`, including those that are already set (CK2). */
  setClockRate(rate: ClockRate): void {
    if (rate === this.#timers.rate) return;
    this.#noticeStall();
    this.#timers.setRate(rate, this.#time.now());
    this.#run();
  }

  /** Sets how long the timeouts last, including those that run. */
  stretchTimeouts(stretch: TimeoutStretch): void {
    const { timeouts = [] } = this.#options;
    if (timeouts.length === 0) return;
    this.#timers.scale(timeouts, (stretch ?? 1) / (this.#stretch ?? 1), this.#time.now());
    this.#stretch = stretch;
    this.#noticeStall();
    this.#run();
  }

  /** Ends the timer `name` now, if it runs. The core gets an ordinary timeout. */
  timeOut(name: string): void {
    this.#noticeStall();
    this.#timers.cutShort(name, this.#time.now());
    this.#run();
  }

  get runningTimers(): readonly RunningTimer[] {
    return this.#timers.running(this.#time.now());
  }

  /** Lets the named timers expire now, in this order, if they are running. */
  expire(names: readonly string[]): void {
    names.forEach((name, i) => this.#timers.expire(name, this.#time.now() + i + 1 - names.length));
    this.#run();
  }

  /** Gives the replica a step now, so that a new lie need not wait for a message. */
  startLie(): void {
    this.#noticeStall();
    this.#timers.set(lieStartTimer, this.#time.now(), 0);
    this.#run();
  }

  get isPaused(): boolean {
    return this.#time.isPaused;
  }

  /**
   * Counts and traces a step in which a person sends signed messages past the core. The caller sends them.
   * @returns an envelope of this step, for one message
   */
  stepEdit(sends: readonly Effect<M, N>[]): Omit<Envelope<M>, 'messages'> {
    const effects = sends.filter((effect) => effect.type === 'send');
    this.#clock.tick(++this.#events);
    this.#trace({ type: 'edit' }, effects);
    this.#reportStatements(effects.map(({ message }) => message));
    return { ...this.#envelopeHead(), steps: [this.#events] };
  }

  /** A late alarm shows one suspension only once (K13). A second `wake` would end promises that are still new. */
  #noticeStall(): void {
    const missed = this.#environment.takeMissedTicks?.() ?? 0;
    // A sleep that is too short for a `wake`, or that began in a freeze, still uses up the lease. No other timer counts it:
    // if the wall clock was only set, a follower would end its promise too soon (K31).
    if (missed > 0) this.#timers.shorten(leaseTimer, missed, this.#time.now());
    if (this.#time.isStopped) return;
    const { stallTicks, timeouts = [] } = this.#options;
    const late = this.#time.lateTicks(this.#alarmAt);
    const stretched = stallTicks * (this.#stretch ?? 1);
    const lateMax = this.#stretch === null ? stallTicks : Math.max(stretched, delayMsMax);
    // Missed ticks may come from a wall clock that was set, so they do not add to the lost time.
    if (late > lateMax || missed > stallTicks) {
      this.#time.lose(late);
      this.#alarmAt = null;
    } else if (this.#stretch !== null && late > stretched / checksPerStall) {
      // The device is slow. What the replica waits for may be queued in its own page, and so may a longer stretch.
      this.#timers.postpone(timeouts, this.#time.now() + late);
      this.#alarmAt = null;
    }
  }

  /** Runs turns until there is no work left, or until the disk or the signer has to finish. */
  #run(): void {
    if (this.#running) return;
    this.#running = true;
    while (!this.#busy && !this.#halted && !this.#time.isPaused && this.#hasWork()) {
      this.#busy = true;
      this.#turn();
      this.#options.turnEnded?.();
      this.#finishTurn();
    }
    this.#running = false;
    if (!this.#busy) this.#setAlarm();
  }

  #hasWork(): boolean {
    if (this.#inbox.length > 0 || this.#loopback.length > 0 || this.#time.hasLost) return true;
    const next = this.#timers.next();
    return next !== null && next <= this.#time.now();
  }

  #turn(): void {
    const now = this.#time.now();
    const lost = this.#time.takeLost();
    if (lost !== null) this.#stepWake(lost);
    this.#stepLoopback();
    for (let due = this.#timers.takeDue(now); due; due = this.#timers.takeDue(now)) {
      const { timer, setAt } = due;
      this.#step({ type: 'timeout', timer }, { type: 'timeout', timer, silentTicks: now - setAt });
      this.#stepLoopback();
    }
    const inbox = this.#inbox;
    this.#inbox = [];
    const requests: ClientMessage[] = [];
    for (const arrival of inbox) {
      if (arrival.type === 'requests') requests.push(...arrival.requests);
      else if ('envelope' in arrival) this.#stepEnvelope(arrival);
      else if (arrival.type === 'answer') this.#stepPlain(arrival);
      else this.#stepPlain({ type: 'operate', operation: arrival.operation });
    }
    if (requests.length > 0) this.#stepPlain({ type: 'request', requests });
  }

  #stepWake(elapsedTicks: Ticks): void {
    // All earlier timers are outdated; the core sets those that it still needs.
    this.#timers.clear();
    this.#stepPlain({ type: 'wake', elapsedTicks });
  }

  #stepPlain(event: Extract<Event<M>, TracedCause<M>>): void {
    this.#step(event, event);
    this.#stepLoopback();
  }

  #stepEnvelope({ type, from, envelope }: Extract<ReplicaInput<M>, { envelope: unknown }>): void {
    if (this.#clock.isOfLaterInterval(envelope.lamport)) this.#options.intervalEnds?.();
    this.#clock.observe(from, envelope);
    const { receipts } = this.#options;
    for (const [place, message] of envelope.messages.entries()) {
      const sentIn = [envelope.incarnation, sendingStepAt(envelope, place)] as const;
      const event = { type: type === 'envelope' ? 'receive' : type, from, message } as const;
      const cause = { type: 'receive', from, message, sentIn } as const;
      if (envelope.receipt === undefined || !receipts) this.#step(event, cause);
      else this.#stepWithReceipt(receipts, envelope.receipt, event, cause);
      this.#stepLoopback();
    }
  }

  /** A method of its own, because a closure in the loop above would slow every message. */
  #stepWithReceipt(
    receipts: Pick<ReceiptWriter, 'observe'>,
    id: number,
    event: Extract<Event<M>, { from: ReplicaId }>,
    cause: TracedCause<M>,
  ): void {
    receipts.observe(event.from, id, () => this.#step(event, cause));
  }

  #stepLoopback(): void {
    while (this.#loopback.length > 0) {
      const messages = this.#loopback;
      this.#loopback = [];
      for (const message of messages) {
        const receive = { type: 'receive', from: this.#options.self, message } as const;
        this.#step(receive, receive);
      }
    }
  }

  #step(event: Event<M>, cause: TracedCause<M>): readonly Effect<M, N>[] {
    const effects = this.#replica.step(event);
    this.#events++;
    this.#clock.tick(this.#events);
    const traced: TracedEffect<M, N>[] = [];
    for (const effect of effects) traced.push(this.#perform(effect));
    this.#trace(cause, traced);
    return effects;
  }

  #trace(cause: TracedCause<M>, effects: readonly TracedEffect<M, N>[]): void {
    this.#environment.trace?.({
      replica: this.#options.self,
      incarnation: this.#options.incarnation,
      number: this.#events,
      at: this.#environment.wallClock(),
      lamport: this.#clock.lamport,
      clock: this.#clock.vector(),
      cause,
      effects,
    });
  }

  #perform(effect: Effect<M, N>): TracedEffect<M, N> {
    switch (effect.type) {
      case 'persist':
        this.#pendingSends.write(effect.writes);
        return { type: 'persist', records: effect.writes.length };
      case 'send': {
        const toSelf = this.#pendingSends.send(effect.to, effect.message, this.#events);
        if (toSelf !== null) this.#loopback.push(toSelf);
        return effect;
      }
      case 'setTimer': {
        const { timer } = effect;
        const ticks = this.#durationOf(effect);
        this.#timers.set(timer, this.#time.now(), ticks);
        return { type: 'setTimer', timer, ticks };
      }
      case 'cancelTimer':
        this.#timers.cancel(effect.timer);
        return effect;
      case 'reply':
        this.#pendingSends.reply(effect.to, effect.reply);
        return effect;
      case 'ask':
        runCoreJob(this.#options, this.#environment, effect.job, (answer) => this.receive(answer));
        return effect;
      case 'apply':
      case 'restore':
      case 'take':
      case 'note':
        return effect;
    }
  }

  #durationOf({ timer, ticksMin, ticksMax }: Extract<Effect<M, N>, { type: 'setTimer' }>): Ticks {
    const { timeouts, stallTicks, isUnderLoad } = this.#options;
    const drawn = timer === lieCheckTimer ? 0 : this.#environment.random();
    const ticks = ticksMin + (drawn % (ticksMax - ticksMin + 1));
    if (timer === commitNoticeTimer && isUnderLoad?.()) return ticks + commitNoticeDelayTicks;
    const stretch = this.#stretch ?? 1;
    if (stretch === 1 || isAmong(timer, timeouts)) return stretch * ticks;
    if (timer !== heartbeatTimer) return ticks;
    // Fewer heartbeats relieve a congested network. They must still satisfy a follower that has not stretched.
    return Math.max(ticks, Math.min(stretch * ticks, Math.floor((2 * stallTicks) / 3)));
  }

  #pendingSendsContext(): PendingSendsContext<M> {
    const { self, signer } = this.#options;
    return {
      self,
      signing: signer && new MessageSigner(signer),
      persist: (writes, done) => this.#environment.persist(writes, done),
      release: (outbox) => this.#release(outbox),
      failed: (why) => this.#halt(why),
    };
  }

  #finishTurn(): void {
    this.#pendingSends.finish(() => {
      this.#busy = false;
      this.#run();
    });
  }

  #release(outbox: ReplicaOutbox<M>): void {
    if (this.#halted) return;
    this.#loopback.push(...outbox.loopback);
    if (!outbox.hasOutgoing) return;
    const outgoing = outbox.outgoing(this.#envelopeHead());
    for (const { envelope } of outgoing.messages) this.#reportStatements(envelope.messages);
    this.#environment.send(outgoing);
  }

  #envelopeHead(): Omit<Envelope<M>, 'steps' | 'messages'> {
    const { cluster, incarnation } = this.#options;
    return { cluster, incarnation, lamport: this.#clock.lamport, clock: this.#clock.vector() };
  }

  #reportStatements(messages: readonly M[]): void {
    const { self, voters, onStatement } = this.#options;
    if (onStatement) for (const own of ownStatementsIn(messages, self, voters)) onStatement(own);
  }

  #halt(why: string): void {
    this.#halted = true;
    this.#inbox = [];
    this.#setAlarm();
    this.#environment.halted(why);
  }

  #setAlarm(): void {
    const next = this.#halted || this.#time.isStopped ? null : this.#nextAlarm();
    const at = next === null ? null : this.#time.machineTime(next);
    if (at === this.#alarmAt) return;
    this.#alarmAt = at;
    this.#environment.setAlarm(at);
  }

  /**
   * When the next alarm is due. Only a late alarm reveals that the machine slept, so with a slow clock, whose next
   * timer may be minutes away, the alarm is set earlier.
   */
  #nextAlarm(): Ticks | null {
    const next = this.#timers.next();
    if (next === null || this.#timers.rate >= 1) return next;
    return Math.min(next, this.#time.now() + Math.ceil(this.#options.stallTicks / checksPerStall));
  }
}
