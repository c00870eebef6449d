/**
 * Replicas of Raft under a virtual clock, and the traces that a screen receives over real links: late, not all of it, and
 * from machines whose clocks are hours apart.
 */
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import { raft } from '#protocols/raft/protocol.ts';
import type { HostEnvironment } from '#runtime/host/environment.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import { unpackMessages } from '#runtime/host/wire/packing.ts';
import { applyWrites, recordsInKeyOrder } from '#runtime/host/storage/storage.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { parseJsonBytes } from '#runtime/host/wire/wire.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { EventQueue } from '#runtime/simulator/event-queue.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import {
  ScreenUpdateScheduler,
  type ScreenUpdateSchedulerOptions,
} from '#runtime/tab/replica/screen-update-scheduler.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { present } from '../../../setup/present.ts';

export const tracedReplicaIds = ['1', '2', '3', '4', '5'].map((n) => n.repeat(32) as ReplicaId);
const setting = { cluster: '0'.repeat(16), voters: tracedReplicaIds };
const writer = clientId(tracedReplicaIds[0] as ReplicaId, '0'.repeat(8));
const pollMs = 50;
const hourMs = 3_600_000;

/** How many trace batches never arrive, and how many take up to 300 ms: per mille. */
export interface TraceLinkFaults {
  readonly lost: number;
  readonly late: number;
}

type TraceListener = (from: ReplicaId, batch: TraceBatch<unknown>, now: number) => void;

type TrueStep = Pick<TraceEvent<unknown, unknown>, 'at' | 'clock'>;

/** A replica between two restarts. */
interface Incarnation {
  readonly host: ReplicaHost<RaftMessage, unknown, RaftNote>;
  readonly leads: () => boolean;
  readonly environment: HostEnvironment<RaftMessage, RaftNote>;
}

export class TracedRaftCluster {
  /** Extra delay of a replica's traces, in ms. */
  readonly delays = new Map<ReplicaId, number>();
  readonly #links: TraceLinkFaults;
  readonly #receive: TraceListener;
  readonly #queue = new EventQueue();
  readonly #random: SeededRandom;
  readonly #incarnations = new Map<ReplicaId, Incarnation>();
  readonly #disks = new Map(tracedReplicaIds.map((id) => [id, new Map<string, Json>()]));
  /** When the last batch of each replica arrives, since links keep the order. */
  readonly #lastArrival = new Map<ReplicaId, number>();
  /** The real times and vector clocks of each replica's steps, by number. */
  readonly #truth = new Map<ReplicaId, TrueStep[]>();
  #written = 0;

  /** @param writes commands a second. */
  constructor(seed: number, writes: number, links: TraceLinkFaults, receive: TraceListener) {
    this.#random = new SeededRandom(seed, 'heard room');
    this.#links = links;
    this.#receive = receive;
    for (const self of tracedReplicaIds) this.#start(self, 1);
    this.#every(1_000 / writes, () => this.#write());
  }

  /** When `step` really happened. */
  timeOf({ from, event }: Pick<TracedStep, 'from' | 'event'>): number {
    return this.#truth.get(from)?.[event.number]?.at ?? NaN;
  }

  /** The vector clock after `step`, which screens do not get. */
  clockOf({ from, event }: Pick<TracedStep, 'from' | 'event'>): readonly number[] {
    return present(this.#truth.get(from)?.[event.number]).clock;
  }

  /** Lets time pass until `end`. */
  runUntil(end: number): void {
    while (this.#queue.next <= end) this.#queue.runNext();
  }

  /** The worker of `self` is terminated. */
  crash(self: ReplicaId): void {
    this.#incarnations.delete(self);
  }

  /** A new worker starts from its disk. */
  restart(self: ReplicaId): void {
    this.#start(self, 2);
  }

  /** The leader. */
  get leader(): ReplicaId {
    return [...this.#incarnations].find(([, { leads }]) => leads())?.[0] as ReplicaId;
  }

  #start(self: ReplicaId, incarnation: number): void {
    const disk = this.#disks.get(self) as Map<string, Json>;
    const service = new Service();
    const core = raft.create({ self, ...setting, timing: profiles.fast, service });
    const truth: TrueStep[] = [];
    this.#truth.set(self, truth);
    const environment = this.#environment(self, disk, (event) => {
      truth[event.number] = { at: this.#queue.now, clock: event.clock };
      feed.add(event);
    });
    const host = new ReplicaHost(core, environment, {
      self,
      ...setting,
      incarnation,
      stallTicks: Infinity,
      signer: null,
      onStatement: null,
      turnEnded: null,
      intervalEnds: () => feed.follow(),
    });
    const epoch = { ...setting, timing: profiles.fast };
    const about = { self, protocol: raft, epoch, incarnation, state: core.state, service };
    const post: ScreenUpdateSchedulerOptions<RaftMessage, unknown, RaftNote>['post'] = (
      message,
    ) => {
      if (message.type !== 'trace') return;
      if (this.#incarnations.get(self)?.host === host) this.#sendTrace(self, message.bytes);
      this.#later(this.#random.between(1, 5), () => feed.taken('full'));
    };
    const clock = this.#clockOf(environment);
    const feed = new ScreenUpdateScheduler({ ...about, host, clock, post });
    const leads = (): boolean => raft.summarize(core.state).role === 'leader';
    this.#incarnations.set(self, { host, leads, environment });
    host.start(recordsInKeyOrder(disk));
    this.#later(this.#random.between(1, pollMs), () =>
      this.#every(pollMs, () => feed.publishDue()),
    );
  }

  #environment(
    self: ReplicaId,
    disk: Map<string, Json>,
    trace: (event: TraceEvent<RaftMessage, RaftNote>) => void,
  ): HostEnvironment<RaftMessage, RaftNote> {
    const skew = this.#random.between(0, 10 * hourMs);
    let alarm = 0;
    /** Does `work` after `ms`, unless the replica has crashed by then. */
    const whileAlive = (ms: number, work: (running: Incarnation) => void): void => {
      this.#later(ms, () => {
        const running = this.#incarnations.get(self);
        if (running?.environment === environment) work(running);
      });
    };
    const environment: HostEnvironment<RaftMessage, RaftNote> = {
      trace,
      now: () => this.#queue.now,
      wallClock: () => this.#queue.now + skew,
      random: () => this.#random.next(),
      setAlarm: (at) => {
        const mine = ++alarm;
        if (at === null) return;
        whileAlive(Math.max(0, at - this.#queue.now), ({ host }) => {
          if (mine === alarm) host.alarm();
        });
      },
      persist: (writes, done) => {
        whileAlive(this.#random.between(1, 4), () => {
          applyWrites(disk, writes);
          done({ ok: true });
        });
      },
      send: ({ messages }) => {
        for (const { to, envelope } of messages) {
          for (const id of to) {
            if (this.#random.chance(10)) continue;
            this.#later(this.#random.between(1, 6), () => {
              this.#incarnations.get(id)?.host.receive({ type: 'envelope', from: self, envelope });
            });
          }
        }
      },
      halted: (why) => {
        throw new Error(why);
      },
    };
    return environment;
  }

  #clockOf({ now, wallClock }: HostEnvironment<RaftMessage, RaftNote>): Clock {
    const cleared = new Set<number>();
    let last = 0;
    const setTimeout = (work: () => void, ms: number): number => {
      const handle = ++last;
      this.#later(Math.floor(ms), () => cleared.has(handle) || work());
      return handle;
    };
    return { now, wallClock, setTimeout, clear: (handle) => void cleared.add(handle) };
  }

  #later(ms: number, work: () => void): void {
    this.#queue.after(ms, () => {
      work();
      return true;
    });
  }

  #every(ms: number, work: () => void): void {
    this.#later(ms, () => {
      work();
      this.#every(ms, work);
    });
  }

  #write(): void {
    const seq = ++this.#written;
    const command = { op: 'put', key: `k${seq % 7}`, value: String(seq) } as const;
    const requests = [{ client: writer, seq, ackedBelow: seq, command }];
    for (const { host, leads } of this.#incarnations.values()) {
      if (leads()) host.receive({ type: 'requests', requests });
    }
  }

  #sendTrace(from: ReplicaId, bytes: Uint8Array): void {
    const { lost, late } = this.#links;
    if (this.#random.chance(lost)) return;
    const unpacked = unpackMessages(bytes, 16_384);
    const batch = unpacked.ok ? parseJsonBytes(unpacked.plain) : unpacked;
    if (!batch.ok) throw new Error(batch.error);
    const ms = this.#random.between(1, this.#random.chance(late) ? 300 : 15);
    const delay = this.delays.get(from) ?? 0;
    const at = Math.max(this.#queue.now + ms + delay, this.#lastArrival.get(from) ?? 0);
    this.#lastArrival.set(from, at);
    this.#later(at - this.#queue.now, () => {
      this.#receive(from, batch.value as TraceBatch<unknown>, this.#queue.now);
    });
  }
}
