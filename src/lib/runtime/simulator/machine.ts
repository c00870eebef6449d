/** One machine: a disk and a clock that survive crashes, and while it is up, a replica in its host. */
import { accurateClock, type ClockSetting } from '#protocols/shared/contract/device-clock.ts';
import type { DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Replica, Ticks } from '#protocols/shared/contract/replica.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { Desk, DeskContext } from '#runtime/desk/desk.ts';
import type { ReplicaInput, OutgoingMessages } from '#runtime/host/environment.ts';
import { createKeyJobRunner } from '#runtime/host/crypto/key-jobs.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import { FaultyStorage } from '#runtime/host/storage/faulty-storage.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import {
  ReceiptWriter,
  type MessageReceipt,
  type ReceiptContext,
} from '#runtime/host/trace/receipts.ts';
import type { Signer, Verifier } from '#runtime/host/crypto/signer.ts';
import { recordsInKeyOrder } from '#runtime/host/storage/storage.ts';
import type { RunningTimer } from '#runtime/host/time/timers.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { SimulatedDisk, PendingWriteOutcome } from './disk.ts';
import { SimulatorEnvironment } from './environment.ts';
import type { EventQueue } from './event-queue.ts';
import type { SeededRandom } from './random.ts';
import { stoppedClockDrift, type SkewedClock } from './clock.ts';

export interface SimulatedMachineContext {
  readonly self: ReplicaId;
  /** All machines, including newcomers. */
  readonly roster: readonly ReplicaId[];
  readonly cluster: string;
  /** How often the machine had started before this simulation began. */
  readonly starts: number;
  /** Whether it stands for a replica of a real room whose state is unknown. It never starts. */
  readonly isUnrecorded: boolean;
  readonly timing: Timing;
  readonly queue: EventQueue;
  readonly clock: SkewedClock;
  readonly disk: SimulatedDisk;
  /** Separate sources of randomness for timers and for coin flips. */
  readonly random: Pick<SeededRandom, 'next'>;
  readonly flips: SeededRandom;
  /** The service as it is at the start of the epoch. */
  readonly createService: () => Service;
  /** Creates a new replica with `service`. */
  readonly create: (service: Service) => Replica<unknown, unknown, unknown>;
  readonly protocol: ReceiptContext['protocol'];
  readonly sendReceipt: (to: ReplicaId, receipt: MessageReceipt) => void;
  readonly send: (outgoing: OutgoingMessages<unknown>) => void;
  readonly trace: ((event: TraceEvent<unknown, unknown>) => void) | null;
  /** The machine's signing and verifying tools; `null` in a protocol without signatures. */
  readonly keys: {
    readonly signer: Signer;
    readonly verifier: Verifier;
    readonly sybilSigner: (key: number) => Signer;
  } | null;
  /** Called when an incoming message is rejected. */
  readonly refused: () => void;
  /** Whether a message can still affect its replica in this state. */
  readonly relevanceOf: (state: Readonly<unknown>, message: unknown) => MessageRelevance;
  /** Called with every statement that this machine signs or accepts, and again if its signature share is invalid. */
  readonly onStatement:
    | ((statement: Signed, status: SignatureStatus | 'falseShare') => void)
    | null;
  /** Called when a crash loses acknowledged writes, with their number. */
  readonly onLoss: (writes: number) => void;
  /** `onAway` is called when the machine crashes or pauses, `onBack` when it starts or wakes. */
  readonly onAway: () => void;
  readonly onBack: () => void;
}

/** What a machine gives the desk of each incarnation. */
export type DeskPorts = Pick<DeskContext, 'host' | 'signer' | 'deliver'>;

interface Incarnation {
  readonly host: ReplicaHost<unknown, unknown, unknown>;
  readonly inbound: InboundVerifier<unknown>;
  readonly environment: SimulatorEnvironment;
  readonly replica: Replica<unknown, unknown, unknown>;
  readonly service: Service;
  readonly storage: FaultyStorage;
  desk: Desk | null;
}

export class SimulatedMachine {
  readonly self: ReplicaId;
  /** Whether the machine has permanently lost its disk, and so its identity. It cannot start again. */
  lost = false;
  paused = false;
  /** Whether a crash has lost acknowledged writes. The machine counts as faulty from then on (DK3). */
  hasLostWrites = false;
  /** The results of the next coin flips, if a script has fixed them. */
  fixedFlips: number[] = [];
  /** The clock drift last set by `drift`. Stopping the clock does not change this field. */
  driftMillionths = 0;
  /** Called at each start, when {@link service} is new and the replica has not taken a step. */
  onStart: (() => void) | null = null;
  readonly #context: SimulatedMachineContext;
  #running: Incarnation | null = null;
  #createDesk: ((ports: DeskPorts) => Desk) | null = null;
  #areTimersStopped = false;
  #starts: number;
  #lateTicks: Ticks = 0;
  #deviceClock = accurateClock;
  #diskFault: DiskFault = null;
  /** The acknowledged writes that the last crash lost. */
  #lostAtCrash: UnstoredWrites | null = null;

  constructor(context: SimulatedMachineContext) {
    this.self = context.self;
    this.#context = context;
    this.#starts = context.starts;
  }

  get isUp(): boolean {
    return this.#running !== null;
  }

  /** The state of this machine's replica; `null` while the machine is down. */
  get state(): unknown {
    return this.#running?.replica.state ?? null;
  }

  get service(): Service | null {
    return this.#running?.service ?? null;
  }

  /** The message desk of the running replica; `null` unless {@link installDesk} was called. */
  get desk(): Desk | null {
    return this.#running?.desk ?? null;
  }

  /** Gives this incarnation and every later one a desk. */
  installDesk(create: (ports: DeskPorts) => Desk): void {
    this.#createDesk = create;
    if (!this.#running) return;
    const { host, inbound } = this.#running;
    this.#running.desk = create({
      host,
      signer: this.#context.keys?.signer ?? null,
      deliver: (from, envelope) => inbound.receive(from, { type: 'envelope', from, envelope }),
    });
  }

  /** Stops or starts the replica's timers, also across a restart. Messages still reach it. */
  setTimersStopped(areStopped: boolean): void {
    this.#areTimersStopped = areStopped;
    if (areStopped) this.#running?.host.freeze();
    else this.#running?.host.unfreeze();
  }

  get isUnrecorded(): boolean {
    return this.#context.isUnrecorded;
  }

  start(): void {
    if (this.#running || this.lost || this.isUnrecorded) return;
    this.#context.onBack();
    const { self, roster, cluster, timing, disk, create, keys, refused, relevanceOf, onStatement } =
      this.#context;
    const service = this.#context.createService();
    const replica = create(service);
    const flip = () => this.fixedFlips.shift() ?? this.#context.flips.next();
    const storage = this.#storageOf(replica);
    const environment = new SimulatorEnvironment(
      { ...this.#context, storage, flip, lateness: () => this.#lateTicks },
      () => host.alarm(),
    );
    const stallTicks = timing.electionTicksMin;
    const incarnation = ++this.#starts;
    const signer = keys?.signer ?? null;
    const { protocol, queue, sendReceipt: send } = this.#context;
    const receipts = new ReceiptWriter({
      self,
      protocol,
      state: replica.state,
      now: () => queue.now,
      send,
    });
    const host = new ReplicaHost(replica, environment, {
      self,
      voters: roster,
      cluster,
      incarnation,
      stallTicks,
      signer,
      ...(keys && {
        sybilSigner: keys.sybilSigner,
        answer: createKeyJobRunner(keys.verifier, (share) => onStatement?.(share, 'falseShare')),
      }),
      onStatement: onStatement && ((statement) => onStatement(statement, 'verified')),
      receipts,
      turnEnded: () => inbound.turnEnded(),
    });
    const inbound = new InboundVerifier({
      verifier: keys?.verifier ?? null,
      deliver: (arrival) => host.receive(arrival),
      refused: (from, why, arrival) => {
        refused();
        if (!('envelope' in arrival)) return;
        receipts.refused(from, arrival.envelope, why);
        this.desk?.onRefused(from, arrival.envelope);
      },
      relevanceOf: (message) => relevanceOf(replica.state, message),
      onStatement,
    });
    this.#running = { host, inbound, environment, replica, service, storage, desk: null };
    if (this.#createDesk) this.installDesk(this.#createDesk);
    if (this.#areTimersStopped) host.freeze();
    this.paused = false;
    host.setClockRate(this.#deviceClock.rate);
    storage.setFault(this.#diskFault);
    this.onStart?.();
    host.start(recordsInKeyOrder(disk.records));
    storage.started();
  }

  /** The disk as the incarnation of `replica` sees it. */
  #storageOf(replica: Incarnation['replica']): FaultyStorage {
    const { disk, queue, protocol } = this.#context;
    const after = (ticks: Ticks, run: () => void): void =>
      queue.after(ticks, () => {
        if (this.#running?.replica !== replica) return false;
        run();
        return true;
      });
    return new FaultyStorage({ real: disk, after, log: () => protocol.summarize(replica.state) });
  }

  crash(fate: PendingWriteOutcome): void {
    this.#lostAtCrash = this.unstored;
    if (this.#running && this.#lostAtCrash) {
      this.hasLostWrites = true;
      this.#context.onLoss(this.#lostAtCrash.writes);
    }
    this.#running?.environment.end();
    this.#running = null;
    this.#context.disk.crash(fate);
    this.#context.onAway();
  }

  /** Takes input from `from`. Returns whether it was delivered at once: `false` if the machine is down or slow. */
  receive(from: MemberId, arrival: ReplicaInput<unknown>): boolean {
    if (!this.#running) return false;
    if (this.#lateTicks === 0) {
      take(this.#running, from, arrival);
      return true;
    }
    const running = this.#running;
    this.#context.queue.after(this.#lateTicks, () => {
      if (running !== this.#running) return false;
      take(running, from, arrival);
      return true;
    });
    return false;
  }

  pause(): void {
    if (!this.#running) return;
    this.paused = true;
    this.#running.host.pause();
    this.#context.onAway();
  }

  wake(): void {
    if (!this.#running || !this.paused) return;
    this.paused = false;
    this.#running.host.wake();
    this.#context.onBack();
  }

  slow(ticks: Ticks): void {
    this.#lateTicks = ticks;
    this.#context.disk.extraTicks = ticks;
  }

  jump(ticks: Ticks): void {
    this.#context.clock.jump(ticks);
    this.#running?.environment.clockChanged();
  }

  /** The reading of this machine's clock. */
  get clockTicks(): Ticks {
    return this.#context.clock.at(this.#context.queue.now);
  }

  /** The replica's running timers, in ticks of this machine's clock. */
  get timers(): readonly RunningTimer[] {
    return this.#running?.host.runningTimers ?? [];
  }

  /** Whether its disk is writing. */
  get isBusy(): boolean {
    return this.#running?.storage.isBusy ?? false;
  }

  get diskFault(): DiskFault {
    return this.#diskFault;
  }

  setDiskFault(fault: DiskFault): void {
    this.#diskFault = fault;
    this.#running?.storage.setFault(fault);
  }

  /** The acknowledged writes that a crash would lose now; while the machine is down, those that its crash lost. */
  get unstored(): UnstoredWrites | null {
    return this.#running ? this.#running.storage.unstored : this.#lostAtCrash;
  }

  /** The records that the disk has acknowledged, even if not yet stored. A lying disk does no harm until a crash. */
  get claimedRecords(): DurableState {
    const { records } = this.#context.disk;
    return this.#running?.storage.claimed(records) ?? records;
  }

  expire(timer: string): void {
    if (!this.paused) this.#running?.host.expire([timer]);
  }

  startLie(): void {
    this.#running?.host.startLie();
  }

  /** The clock setting that the user chose. The host applies it, so neither a drift nor a freeze changes it. */
  get deviceClock(): ClockSetting {
    return this.#deviceClock;
  }

  setDeviceClock(clock: ClockSetting): void {
    this.#deviceClock = clock;
    this.#running?.host.setClockRate(clock.rate);
  }

  /** From now on its clock runs faster by this many millionths, or slower if negative. */
  drift(millionths: number): void {
    this.driftMillionths = millionths;
    this.#setClock(millionths);
  }

  /** Stops the machine's clock until the next call of `drift`. */
  stopClock(): void {
    this.#setClock(stoppedClockDrift);
  }

  #setClock(millionths: number): void {
    const { clock, queue } = this.#context;
    clock.drift(queue.now, millionths);
    this.#running?.environment.clockChanged();
  }
}

function take(
  { inbound, desk }: Incarnation,
  from: MemberId,
  arrival: ReplicaInput<unknown>,
): void {
  if (desk && arrival.type === 'envelope') desk.incoming(from, arrival.envelope);
  else inbound.receive(from, arrival);
}

export function replicaIdOfNumber(i: number): ReplicaId {
  return i.toString(16).padStart(32, '0') as MemberId;
}
