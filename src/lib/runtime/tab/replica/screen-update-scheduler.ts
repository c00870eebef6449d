/**
 * Decides when a replica's worker sends its page updates for the screens: the trace, and the replica's copy of the store.
 */
import type { TimeoutStretch } from '#protocols/shared/contract/timing.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { ExecutedDigests } from '#runtime/host/trace/executed-digests.ts';
import type { ReplicaHost } from '#runtime/host/host.ts';
import { intervalOf } from '#runtime/host/trace/logical-clock.ts';
import { unpackedSizeOf } from '#runtime/host/wire/packing.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { TraceDetail } from '#runtime/host/trace/trace-wire.ts';
import { summarizeReplica } from '#runtime/host/trace/replica-summary.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { StorePublisher } from './store-publisher.ts';
import { TracePublisher } from './trace-publisher.ts';
import type { EpochConfig, FromReplicaWorker } from '../worker-messages.ts';

/**
 * The rate limit for traces, in uncompressed bytes, with bursts of {@link burstMs}. It is below the receivers' limit
 * for `steps` messages. Without it, long values and a liar's clock could make an honest replica publish so much that
 * the other tabs mute it (T5).
 */
const bytesPerMs = 400;
const burstMs = 1_000;
/** Missing heartbeats cause no step, but make a batch due sooner. So an idle worker looks again after this long, in ms. */
const recheckMs = 500;
/**
 * All replicas take their batches at the same moment, for a consistent cut. A page that read them one after the other
 * would hold up a write for that long. So busy replicas post them in turn, within this time, in ms.
 */
export const staggerMs = 150;

type ScreenUpdate = Extract<FromReplicaWorker, { type: 'trace' | 'store' }>;

export interface ScreenUpdateSchedulerOptions<M, S, N> {
  readonly self: ReplicaId;
  readonly protocol: ProtocolOutline<M, S, N>;
  readonly epoch: Pick<EpochConfig, 'cluster' | 'voters' | 'timing'>;
  readonly incarnation: number;
  readonly state: S;
  readonly service: Service;
  readonly host: Pick<ReplicaHost<M, S, N>, 'endInterval'>;
  readonly clock: Clock;
  readonly post: (message: ScreenUpdate) => void;
}

export class ScreenUpdateScheduler<M, S, N> {
  readonly #options: ScreenUpdateSchedulerOptions<M, S, N>;
  readonly #trace: TracePublisher<M, S, N>;
  readonly #store: StorePublisher;
  readonly #digests: ExecutedDigests;
  /** True while the page has not yet sent out the last trace batch. The next batch waits for that (backpressure). */
  #isPending = false;
  #lastAt = 0;
  /** The updates that wait for this replica's turn, in order. */
  #held: { readonly updates: ScreenUpdate[]; readonly timer: TimerHandle } | null = null;
  readonly #traceLimiter = new RateLimiter(burstMs);

  constructor(options: ScreenUpdateSchedulerOptions<M, S, N>) {
    const { protocol, epoch, incarnation, service } = options;
    this.#options = options;
    this.#trace = new TracePublisher(protocol, epoch, incarnation);
    this.#store = new StorePublisher(service);
    this.#digests = new ExecutedDigests(protocol, service);
  }

  add(event: TraceEvent<M, N>): void {
    this.#trace.add(event, this.#now);
    this.#store.add(event);
    this.#digests.add(event.effects);
  }

  /**
   * Called when the page has sent out the last trace batch, so that the next one may be posted.
   * @param detail the most that any screen shows of the trace
   */
  taken(detail: TraceDetail): void {
    this.#isPending = false;
    this.#trace.isShownInFull = detail === 'full';
  }

  /** Whether everything except heartbeats has been published. Then {@link publishDue} is idle for {@link dueInMs}. */
  get isUpToDate(): boolean {
    return this.#trace.isUpToDate && this.#store.isUpToDate;
  }

  /** Whether the replica executes commands faster than people write them. */
  get isBusy(): boolean {
    return this.#trace.isBusy(this.#now);
  }

  /** Time until the next batch may be due; negative if it is late. */
  get dueInMs(): number {
    const now = this.#now;
    return Math.min(this.#lastAt + this.#trace.dueAfterMs(now) - now, recheckMs);
  }

  /** Posts the next trace batch and the next store report to the page, each only if it is due. */
  publishDue(): void {
    this.#publishTrace(this.#trace.dueAfterMs(this.#now));
    this.#publishStore();
  }

  /**
   * Publishes early, because another replica has published its state. For a consistent snapshot, this replica publishes
   * its own before it processes a message sent after that.
   */
  follow(): void {
    this.#publishTrace(this.#trace.followsAfterMs(this.#now));
    // A busy replica may always follow another before its own batch is due.
    this.#publishStore();
  }

  /** Posts a trace batch before it is due. Does nothing while the last batch is unsent or the rate limit applies. */
  showNow(): void {
    this.#publishTrace(0);
  }

  get #now(): number {
    return Math.floor(this.#options.clock.now());
  }

  followStretch(stretch: TimeoutStretch): void {
    this.#trace.stretch = stretch;
  }

  #publishStore(): void {
    // Screens must not see a write in the store before they see it in the log.
    const store = this.#trace.isUpToDate && this.#store.nextReport(this.#now);
    if (store) this.#post(store);
  }

  #publishTrace(afterMs: number): void {
    const { self, protocol, state, service, host, clock } = this.#options;
    const now = this.#now;
    if (this.#isPending || now - this.#lastAt < afterMs || !this.#traceLimiter.isOpen(now)) return;
    this.#lastAt = now;
    const moment = { at: clock.wallClock(), ...host.endInterval() };
    const summary = summarizeReplica(protocol, state, service);
    if (afterMs === 0 || !this.#trace.isRoutineLoad(now)) this.#release();
    else if (!this.#held) {
      // The order rotates, because screens estimate a replica's clock from its promptest batches.
      const { voters } = summary.configuration;
      const turn = (voters.indexOf(self) + intervalOf(moment.lamport)) % voters.length;
      if (turn > 0) this.#hold((turn * staggerMs) / voters.length);
    }
    const bytes = this.#trace.nextBatch(summary, moment, this.#digests.nextReport());
    this.#traceLimiter.spend(unpackedSizeOf(bytes) / bytesPerMs, now);
    this.#post({ type: 'trace', bytes, notes: this.#trace.takeNotes() });
  }

  #post(update: ScreenUpdate): void {
    if (this.#held) return void this.#held.updates.push(update);
    this.#isPending ||= update.type === 'trace';
    this.#options.post(update);
  }

  #hold(ms: number): void {
    this.#held = { updates: [], timer: this.#options.clock.setTimeout(() => this.#release(), ms) };
  }

  #release(): void {
    if (!this.#held) return;
    const { updates, timer } = this.#held;
    this.#held = null;
    this.#options.clock.clear(timer);
    for (const update of updates) this.#post(update);
  }
}
