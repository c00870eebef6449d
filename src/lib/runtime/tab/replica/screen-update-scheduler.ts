/**
 * Decides when a replica's worker sends its page updates for the screens: the trace, and the replica's copy of the store.
 */
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { HostEnvironment } from '#runtime/host/environment.ts';
import { ExecutedDigests } from '#runtime/host/executed-digests.ts';
import type { ReplicaHost } from '#runtime/host/host.ts';
import { unpackedSizeOf } from '#runtime/host/packing.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import type { TraceDetail } from '#runtime/host/trace-wire.ts';
import { summarizeReplica } from '#runtime/host/replica-summary.ts';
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

export interface ScreenUpdateSchedulerOptions<M, S, N> {
  readonly protocol: ProtocolOutline<M, S, N>;
  readonly epoch: Pick<EpochConfig, 'cluster' | 'voters' | 'timing'>;
  readonly incarnation: number;
  readonly state: S;
  readonly service: Service;
  readonly host: Pick<ReplicaHost<M, S, N>, 'endInterval'>;
  readonly environment: Pick<HostEnvironment<M, N>, 'now' | 'wallClock'>;
  readonly post: (message: Extract<FromReplicaWorker, { type: 'trace' | 'store' }>) => void;
}

export class ScreenUpdateScheduler<M, S, N> {
  readonly #options: ScreenUpdateSchedulerOptions<M, S, N>;
  readonly #trace: TracePublisher<M, S, N>;
  readonly #store: StorePublisher;
  readonly #digests: ExecutedDigests;
  /** True while the page has not yet sent out the last trace batch. The next batch waits for that (backpressure). */
  #isPending = false;
  #lastAt = 0;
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
    return this.#options.environment.now();
  }

  #publishStore(): void {
    // Screens must not see a write in the store before they see it in the log.
    const store = this.#trace.isUpToDate && this.#store.nextReport(this.#now);
    if (store) this.#options.post(store);
  }

  #publishTrace(afterMs: number): void {
    const { protocol, state, service, host, environment, post } = this.#options;
    const now = this.#now;
    if (this.#isPending || now - this.#lastAt < afterMs || !this.#traceLimiter.isOpen(now)) return;
    this.#isPending = true;
    this.#lastAt = now;
    const moment = { at: environment.wallClock(), ...host.endInterval() };
    const bytes = this.#trace.nextBatch(
      summarizeReplica(protocol, state, service),
      moment,
      this.#digests.nextReport(),
    );
    this.#traceLimiter.spend(unpackedSizeOf(bytes) / bytesPerMs, now);
    post({ type: 'trace', bytes, notes: this.#trace.takeNotes() });
  }
}
