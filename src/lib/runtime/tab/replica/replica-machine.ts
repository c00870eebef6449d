/** The page's interface to one replica: a worker that can crash, pause and freeze. Its disk survives a crash. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { SlotDigest } from '#protocols/shared/kit/evidence/evidence.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { workerSilenceMsMax, hungWorkerFailure } from '#protocols/shared/contract/sandbox.ts';
import type { TimeoutStretch } from '#protocols/shared/contract/timing.ts';
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import type { TraceDetail } from '#runtime/host/trace/trace-wire.ts';
import { Watchdog } from '#runtime/budget/watchdog.ts';
import { faultlessDevice, type DeviceSettings } from '#runtime/controls/actions.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { reportMissingChunk } from '#runtime/version/missing-chunks.ts';
import type { MessageReceipt } from '#runtime/host/trace/receipts.ts';
import type { DeskWatch } from '../desk-view.ts';
import { FlowWindows } from '../flow-control.ts';
import type {
  EpochConfig,
  FromReplicaWorker,
  TimeMode,
  WitnessedStatements,
  ToReplicaWorker,
} from '../worker-messages.ts';
import type { MemberPlatform } from '../member-platform.ts';
import type { WorkerHandle } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';

export type ReplicaMachineState =
  | { readonly condition: 'starting' | 'running' | 'paused' | 'crashed' }
  /** `why` is a sentence. `forGood` means that a restart cannot help. `line` is where a student's file failed. */
  | {
      readonly condition: 'halted';
      readonly why: string;
      readonly forGood: boolean;
      readonly line?: number;
    };

export interface ReplicaMachineOptions {
  readonly self: ReplicaId;
  /** The 32-byte seed of its Ed25519 key. */
  readonly secretKey: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly epoch: EpochConfig;
  /** The state the epoch starts from; `null` for an empty one. */
  readonly base: StoreSnapshot | null;
}

/** The events of a machine for its owner: its condition, and the messages of its worker, unchanged. */
export type ReplicaMachineEvent =
  | { readonly type: 'condition'; readonly state: ReplicaMachineState }
  /** Sandboxed code did not return, so the watchdog has terminated the worker and the replica is halted. */
  | { readonly type: 'hung' }
  | Exclude<
      FromReplicaWorker,
      { readonly type: 'booted' | 'halted' | 'testimony' | 'alive' | 'deskMissing' }
    >;

export const codeMissingText = 'The code of this replica did not load. Check your network.';

export class ReplicaMachine {
  readonly #platform: MemberPlatform;
  readonly #options: ReplicaMachineOptions;
  readonly #emit: (event: ReplicaMachineEvent) => void;
  #worker: WorkerHandle | null = null;
  #state: ReplicaMachineState = { condition: 'crashed' };
  /** Detects a hung worker. It is armed by the worker's first `alive` heartbeat. */
  readonly #watchdog: Watchdog;
  #source: string | null = null;
  #windows = new FlowWindows();
  #time: TimeMode = 'running';
  #deskWatch: DeskWatch | null = null;
  #device = faultlessDevice;
  #stretch: TimeoutStretch = null;
  #watched: readonly string[] = [];
  #reportsSteps = false;
  /** The current or last incarnation; 0 before the first start. */
  #incarnation = 0;
  #behaviours: readonly Behaviour[] = [];
  /** The number of `behave` messages that the worker has not acknowledged yet. */
  #pendingLieChanges = 0;
  /** Callbacks that wait for a testimony, in the order of the requests. */
  #testimonyCallbacks: ((testimony: WitnessedStatements | null) => void)[] = [];

  constructor(
    platform: MemberPlatform,
    options: ReplicaMachineOptions,
    emit: (event: ReplicaMachineEvent) => void,
  ) {
    this.#platform = platform;
    this.#watchdog = new Watchdog(
      workerSilenceMsMax,
      () => this.#onHang(),
      () => platform.clock.now(),
      (ms, run) => repeatOnClock(platform.clock, ms, run),
    );
    this.#options = options;
    this.#emit = emit;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  /** The student's file that the current or last incarnation runs; `null` under a built-in protocol. */
  get source(): string | null {
    return this.#source;
  }

  get state(): ReplicaMachineState {
    return this.#state;
  }

  /** Whether the worker still loads the code of its newest lies. Until then it behaves as before. */
  get isLoadingLies(): boolean {
    return this.#worker !== null && this.#pendingLieChanges > 0;
  }

  /** Starts the worker, which recovers from its disk. `incarnation` must be durable and never used before. */
  start(incarnation: number, source: string | null = null): void {
    if (this.#worker) return;
    this.#source = source;
    this.#incarnation = incarnation;
    const worker = this.#platform.startWorker('replica');
    worker.onmessage = ({ data }: MessageEvent<FromReplicaWorker>) => {
      // From a terminated worker, accept only messages already sent to peers, and the report of its lost writes.
      if (this.#worker === worker) this.#onWorkerMessage(data);
      else if (data.type === 'send') this.#emit({ ...data, recorded: '' });
      else if (data.type === 'unstored') this.#emit(data);
    };
    worker.onerror = ({ message }) => {
      if (this.#worker !== worker) return;
      // An error event without a message means that the worker's script did not load.
      if (message) this.#halt({ why: `The replica stopped: ${message}.`, forGood: false });
      else this.#onWorkerMessage({ type: 'codeMissing' });
    };
    this.#worker = worker;
    this.#windows = new FlowWindows();
    this.#pendingLieChanges = 0;
    if (this.#watched.length > 0) this.watch(this.#watched);
    if (this.#reportsSteps) this.#post({ type: 'reportSteps' });
    this.#post({
      type: 'boot',
      ...this.#options,
      incarnation,
      source,
      time: this.#time,
      device: this.#device,
    });
    if (this.#stretch !== null) this.stretchTimeouts(this.#stretch);
    if (this.#deskWatch) this.watchDesk(this.#deskWatch);
    if (this.#behaviours.length > 0) this.behave(this.#behaviours);
    this.#become({ condition: 'starting' });
  }

  /** Terminates the worker at once, even during a step. Only what is really on its disk survives. */
  crash(): void {
    if (!this.#worker) return;
    this.#worker.terminate();
    this.#worker = null;
    this.#become({ condition: 'crashed' });
  }

  /** Stops the replica's clock and inbox; the rest of the room goes on. */
  pause(): void {
    if (this.#state.condition !== 'running') return;
    this.#post({ type: 'pause' });
    this.#become({ condition: 'paused' });
  }

  wake(): void {
    if (this.#state.condition !== 'paused') return;
    this.#post({ type: 'wake' });
    this.#become({ condition: 'running' });
  }

  /** Sends the replica an operation of its owner. If the replica refuses, it says why in a note. */
  operate(operation: OperatorRequest): void {
    this.#post({ type: 'operate', operation });
  }

  /** Sets the replica's lies, which persist across restarts. An empty list makes it honest. */
  behave(behaviours: readonly Behaviour[]): void {
    this.#behaviours = behaviours;
    this.#pendingLieChanges++;
    this.#post({ type: 'behave', behaviours });
  }

  /**
   * Fetches the signed statements that the replica has seen about `slot`, or about all slots if it is `null`. Resolves
   * to `null` if the replica is not running.
   */
  testify(slot: SlotDigest | null): Promise<WitnessedStatements | null> {
    if (this.#state.condition !== 'running') return Promise.resolve(null);
    return new Promise((resolve) => {
      this.#testimonyCallbacks.push(resolve);
      this.#post({ type: 'testify', slot });
    });
  }

  /** Asks for the batches or blocks with these digests. Each that the replica gets comes as a `content` event. */
  wantContents(digests: readonly string[]): void {
    this.#post({ type: 'contentsWanted', digests });
  }

  /** Nothing more of this incarnation is recorded. */
  stopRecording(): void {
    this.#post({ type: 'stopRecording' });
  }

  /** Stops or continues the room's time for this replica, also if it starts later. */
  setTime(time: TimeMode): void {
    if (time === this.#time) return;
    this.#time = time;
    this.#post({ type: 'time', time });
  }

  /** Applies the device's clock and disk settings, now and at every later start of the replica. */
  setDevice(device: DeviceSettings): void {
    this.#device = device;
    this.#post({ type: 'device', device });
  }

  /** Sets how long the replica's timeouts last, now and at every later start. */
  stretchTimeouts(stretch: TimeoutStretch): void {
    this.#stretch = stretch;
    this.#post({ type: 'stretch', stretch });
  }

  /** Lets the replica start the cluster's first election now. */
  campaign(): void {
    this.#post({ type: 'campaign' });
  }

  /** Watches the keys with these prefixes, also across restarts. The replica reports their values, then each change. */
  watch(prefixes: readonly string[]): void {
    this.#watched = prefixes;
    this.#post({ type: 'watch', prefixes });
  }

  /** Makes the replica report every step, also after a restart. This is too slow for a busy cluster. */
  reportSteps(): void {
    if (!this.#reportsSteps) this.#post({ type: 'reportSteps' });
    this.#reportsSteps = true;
  }

  /** Makes the replica list its messages and report its desk, also after a restart. `null` ends the reports. */
  watchDesk(watch: DeskWatch | null): void {
    this.#deskWatch = watch;
    this.#post({ type: 'watchDesk', watch });
  }

  /** The caller has checked that the room allows `command`. A crash ends all that was set at the desk. */
  actAtDesk(command: Extract<ToReplicaWorker, { type: 'desk' }>['command']): void {
    this.#post({ type: 'desk', command });
  }

  giveReceipt(from: MemberId, receipt: MessageReceipt): void {
    this.#post({ type: 'receipt', from, receipt });
  }

  /** Backpressure: whether the worker can accept more from this sender. A crashed replica always can: it drops all. */
  isReadyFor(from: MemberId): boolean {
    return this.#worker === null || this.#windows.isOpen(from);
  }

  deliver(from: MemberId, { kind, bytes }: FrameSection): void {
    if (!this.#worker) return;
    const section = { kind, bytes: this.#windows.post(from, bytes) };
    this.#post({ type: 'section', from, section });
  }

  /** Makes the replica publish its state before it handles any later message. */
  askForTrace(): void {
    this.#post({ type: 'traceWanted' });
  }

  /**
   * Tells the worker that its last trace batch has been sent, so that it may post the next one (backpressure).
   * @param detail the most that any screen shows of the trace
   */
  traceTaken(detail: TraceDetail): void {
    this.#post({ type: 'traceTaken', detail });
  }

  /** @param port one end of a direct connection to the tab's client worker. */
  connectClient(port: MessagePort): void {
    this.#worker?.postMessage({ type: 'client', port } satisfies ToReplicaWorker, [port]);
  }

  #onWorkerMessage(message: FromReplicaWorker): void {
    switch (message.type) {
      case 'booted':
        return this.#become({ condition: 'running' });
      case 'halted':
        return this.#halt({
          why: message.why,
          forGood: message.damaged,
          ...(message.line !== undefined && { line: message.line }),
        });
      case 'codeMissing':
        reportMissingChunk({ isHandled: true });
        this.#halt({ why: codeMissingText, forGood: false });
        return this.#emit(message);
      case 'alive':
        return this.#watchdog.arm();
      case 'read':
        this.#windows.confirm(message);
        return this.#emit(message);
      case 'behaved':
        this.#pendingLieChanges--;
        return this.#emit(message);
      case 'liesMissing':
        reportMissingChunk();
        return this.#emit(message);
      case 'deskMissing':
        return reportMissingChunk();
      case 'testimony':
        return this.#testimonyCallbacks.shift()?.(message);
      default:
        return this.#emit(message);
    }
  }

  #onHang(): void {
    this.#halt({ why: hungWorkerFailure.text, forGood: false });
    this.#emit({ type: 'hung' });
  }

  #halt(reason: Omit<Extract<ReplicaMachineState, { condition: 'halted' }>, 'condition'>): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#become({ condition: 'halted', ...reason });
  }

  #post(message: ToReplicaWorker): void {
    this.#worker?.postMessage(message);
  }

  #become(state: ReplicaMachineState): void {
    this.#state = state;
    if (state.condition === 'crashed' || state.condition === 'halted') {
      this.#watchdog.disarm();
      for (const unanswered of this.#testimonyCallbacks.splice(0)) unanswered(null);
    }
    this.#emit({ type: 'condition', state });
  }
}
