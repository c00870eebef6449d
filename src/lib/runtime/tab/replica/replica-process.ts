/** The main program of a replica's worker. It runs the protocol core, and connects it to the disk and the page. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import type { DurableState } from '#protocols/shared/contract/replica.ts';
import {
  formatFailure,
  type FileFailure,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { storeDigestOf, storePiecesOf } from '#runtime/host/storage/store-pieces.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { GenericSchema } from 'valibot';
import { hasLongCommand } from '#runtime/budget/command-limit.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { FaultyStorage, type FaultyStorageOptions } from '#runtime/host/storage/faulty-storage.ts';
import { FreezeInputGate } from '#runtime/host/time/freeze-input-gate.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import { ReceiptWriter, type InputRefusal } from '#runtime/host/trace/receipts.ts';
import type { Signer } from '#runtime/host/crypto/signer.ts';
import type { Storage } from '#runtime/host/storage/storage.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import {
  decodeRequests,
  isHostileDecodeError,
  requestEnvelopeSchema,
  type RequestEnvelope,
} from '#runtime/host/wire/wire.ts';
import { summarizeReplica } from '#runtime/host/trace/replica-summary.ts';
import type { LieObserver } from '#runtime/lie/own-lie.ts';
import { ReadReceipts } from '../flow-control.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { isChunkLoadFailure } from '#runtime/version/missing-chunks.ts';
import {
  loadCoreFactory,
  loadEpochProtocol,
  type CoreFactory,
  type EpochProtocol,
} from './core-factory.ts';
import { readDurableState, SeatDisk } from '../storage/disk.ts';
import type { ReplicaSigning } from './replica-signing.ts';
import { ReplicaRecorder } from './recorder.ts';
import { Poller } from './poller.ts';
import { ScreenUpdateScheduler } from './screen-update-scheduler.ts';
import { TabEnvironment } from './tab-environment.ts';
import { SwitchableReplica, type AnyReplica } from './switchable-replica.ts';
import { LazyDesk } from './lazy-desk.ts';
import { PendingReports } from './pending-reports.ts';
import { StoreWatcher } from './store-watcher.ts';
import type { EvidencePool } from './evidence-pool.ts';
import {
  type FromReplicaWorker,
  type ClientToReplicaMessage,
  type TimeMode,
  type WaitingCounts,
  type ToReplicaWorker,
} from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { createWatchedSandboxLoader } from './watched-sandbox.ts';

/** How often the worker polls for screen updates, in ms, while the replica does more than exchange heartbeats. */
const publishMs = { live: 50, lecture: 100 } as const;

type Boot = Extract<ToReplicaWorker, { type: 'boot' }>;
type Live = Exclude<
  ToReplicaWorker,
  { type: 'boot' | 'traceWanted' | 'traceTaken' | 'watch' | 'reportSteps' }
>;

/** A running replica that has read its disk. */
interface Running {
  readonly protocol: EpochProtocol;
  readonly host: ReplicaHost<unknown, unknown, unknown>;
  readonly gate: FreezeInputGate<unknown>;
  readonly inbound: InboundVerifier<unknown>;
  readonly receipts: ReceiptWriter;
  readonly desk: LazyDesk;
  readonly signer: Signer | null;
  readonly envelopes: EnvelopeCodec<unknown>;
  readonly requests: GenericSchema<unknown, RequestEnvelope>;
  readonly environment: TabEnvironment<unknown, unknown>;
  readonly storage: FaultyStorage;
  readonly feed: ScreenUpdateScheduler<unknown, unknown, unknown>;
  /** The signed statements that the replica has seen; `null` in a protocol without signatures. */
  readonly pool: EvidencePool | null;
  readonly contents: ReplicaSigning['contents'];
  readonly core: SwitchableReplica;
  readonly service: Service;
  readonly recorder: ReplicaRecorder;
  /** Creates a second honest replica with the same identity, in its initial state. Lies can use it as a twin. */
  readonly createTwin: () => AnyReplica;
}

/** The parts from which a replica is made. */
interface ReplicaParts {
  readonly protocol: EpochProtocol;
  readonly create: CoreFactory;
  /** `null` in a protocol without signatures. */
  readonly signing: ReplicaSigning | null;
}

export interface InspectedReplica {
  readonly id: MemberId;
  readonly cluster: string;
  readonly state: unknown;
  readonly summary: ReplicaSummary;
  /** The value of `Service.lastExecutedIndex`. It can differ from `commitIndex`, which may count slots or blocks. */
  readonly executedAt: number;
  /** Reads `key` from the replica's store; returns `null` if the key does not exist. */
  readonly read: (key: string) => string | null;
}

export class ReplicaProcess {
  readonly #post: (message: FromReplicaWorker) => void;
  readonly #platform: Platform;
  readonly #receipts: ReadReceipts;
  readonly #reports: PendingReports;
  readonly #storeWatcher: StoreWatcher;
  readonly #sandbox: () => Promise<Sandbox>;
  #boot: Boot | null = null;
  #running: Running | null = null;
  #poller: Poller | null = null;
  /** Messages that came while the disk was being read. */
  #early: Live[] = [];
  /** Resolves when the lies that were requested last are loaded. */
  #liesLoaded: Promise<void> = Promise.resolve();
  /** The counts as last posted to the page. */
  #waiting: WaitingCounts = { waiting: null, held: 0 };
  #time: TimeMode = 'running';
  /** The number of writes that a lying disk holds only in memory, as last posted to the page. */
  #unstoredWrites = 0;
  #reportsSteps = false;

  constructor(platform: Platform, post: (message: FromReplicaWorker) => void) {
    this.#platform = platform;
    this.#post = post;
    this.#receipts = new ReadReceipts(post);
    this.#reports = new PendingReports(post, () => this.#poller?.wake());
    this.#storeWatcher = new StoreWatcher(platform, (update) =>
      post({ type: 'watched', ...update }),
    );
    this.#sandbox = createWatchedSandboxLoader(platform, () => post({ type: 'alive' }));
  }

  /** The core's current state, which may be newer than its trace; `null` until the replica has read its disk. */
  inspect(): InspectedReplica | null {
    if (!this.#boot || !this.#running) return null;
    const { self, epoch } = this.#boot;
    const { protocol, core, service } = this.#running;
    const summary = summarizeReplica(protocol, core.state, service);
    const { lastExecutedIndex: executedAt, store } = service;
    const { cluster } = epoch;
    return { id: self, cluster, state: core.state, summary, executedAt, read: store.read };
  }

  onMessage(message: ToReplicaWorker): void {
    // A network message (`section`) does not wake the poller here: the step that it causes does, if needed.
    if (message.type !== 'section') this.#poller?.wake();
    if (message.type === 'boot') void this.#start(message).catch((error) => this.#fail(error));
    else if (message.type === 'traceWanted') this.#running?.feed.showNow();
    else if (message.type === 'traceTaken') this.#running?.feed.taken(message.detail);
    else if (message.type === 'watch') this.#storeWatcher.set(message.prefixes);
    else if (message.type === 'reportSteps') this.#reportsSteps = true;
    else if (this.#running) this.#handle(this.#running, message);
    else this.#early.push(message);
  }

  async #start(boot: Boot): Promise<void> {
    this.#boot = boot;
    const platform = this.#platform;
    const storage = new SeatDisk(platform, boot.self, boot.epoch.cluster);
    const [loaded, protocol] = await Promise.all([
      storage.load(),
      platform.load(() => loadEpochProtocol(boot.epoch)),
    ]);
    if (!loaded.ok) {
      this.#post({ type: 'halted', why: loaded.error, damaged: loaded.damaged });
      return;
    }
    const create = await loadCoreFactory(
      { ...boot, protocol },
      {
        sandbox: this.#sandbox,
        load: platform.load,
        printLine: (line) => this.#reports.addPrint(line),
        reportFailure: (failure) => this.#stopFor(failure),
      },
    );
    const signing = protocol.signed ? await this.#loadSigning(boot, protocol) : null;
    await this.#storeWatcher.loaded;
    if (create) return this.#run(storage, loaded.durable, { protocol, create, signing });
    const why = `This version does not know the bug “${boot.epoch.bug}”.`;
    this.#post({ type: 'halted', why, damaged: false });
  }

  async #loadSigning(boot: Boot, { accountability }: EpochProtocol): Promise<ReplicaSigning> {
    const { createReplicaSigning } = await this.#platform.load(
      () => import('./replica-signing.ts'),
    );
    return createReplicaSigning(boot, this.#platform, accountability, this.#post);
  }

  /** Reports a failed start, so that the page halts the replica instead of waiting forever. */
  #fail(error: unknown): void {
    if (isChunkLoadFailure(String(error))) this.#post({ type: 'codeMissing' });
    else this.#platform.reportError(error);
  }

  #run(disk: Storage, durable: DurableState, { protocol, create, signing }: ReplicaParts): void {
    const boot = this.#boot as Boot;
    const { self, epoch, incarnation } = boot;
    const { core: honest, service } = create();
    const recorder = new ReplicaRecorder(this.#platform.clock);
    const core = new SwitchableReplica(honest, (behaviours) => recorder.lies(behaviours));
    const { signer = null, verifier = null, pool = null, listeners, contents } = signing ?? {};
    const envelopes = new EnvelopeCodec(protocol);
    const storage = this.#withFaults(disk, () => protocol.summarize(core.state));
    const environment = new TabEnvironment<unknown, unknown>({
      platform: this.#platform,
      self,
      cluster: epoch.cluster,
      storage,
      envelopes,
      dispatch: (dispatches) =>
        this.#post({ type: 'send', dispatches, recorded: recorder.flushLine() }),
      trace: (event) => this.#afterStep(this.#running as Running, event),
      halted: (why) => this.#post({ type: 'halted', why, damaged: false }),
    });
    const receipts = new ReceiptWriter({
      self,
      protocol,
      state: core.state,
      now: () => this.#platform.clock.now(),
      send: (to, receipt) => this.#post({ type: 'receipt', to, receipt }),
    });
    const host = new ReplicaHost(recorder.over(core), environment, {
      self,
      voters: epoch.voters,
      cluster: epoch.cluster,
      incarnation,
      stallTicks: epoch.timing.electionTicksMin,
      timeouts: protocol.timeouts ?? [],
      isUnderLoad: (): boolean => feed.isBusy,
      signer,
      ...(signing && { sybilSigner: signing.sybilSigner, answer: signing.answer }),
      onStatement: listeners?.signed ?? null,
      receipts,
      intervalEnds: () => feed.follow(),
      turnEnded: () => inbound.turnEnded(),
    });
    this.#storeWatcher.begin(service);
    environment.onAlarm = () => host.alarm();
    const about = { self, protocol, epoch, incarnation, state: core.state, service };
    const { clock } = this.#platform;
    const feed = new ScreenUpdateScheduler({ ...about, host, clock, post: this.#post });
    const inbound = new InboundVerifier<unknown>({
      verifier,
      deliver: (arrival) => {
        contents?.add(arrival);
        host.receive(arrival);
      },
      refused: (from, why, arrival) => this.#refuse(from, why, arrival),
      relevanceOf: (message) => protocol.relevanceOf?.(core.state, message) ?? 'needed',
      onStatement: listeners?.accepted ?? null,
    });
    const requests = requestEnvelopeSchema(protocol.clientMessage);
    const createTwin = (): AnyReplica => create().core;
    const gate = new FreezeInputGate<unknown>((from, arrival) => {
      const desk = this.#running?.desk.inUse;
      if (desk && arrival.type === 'envelope') desk.incoming(from, arrival.envelope);
      else inbound.receive(from, arrival);
    });
    const parts = { protocol, host, gate, envelopes, requests, environment, storage, feed };
    const inputs = { inbound, receipts, signer, pool, contents };
    this.#begin({ ...parts, ...inputs, core, service, recorder, createTwin }, durable);
  }

  #afterStep(running: Running, event: TraceEvent<unknown, unknown>): void {
    const { protocol, core, service, recorder, feed } = running;
    recorder.complete(event);
    feed.add(event);
    if (this.#reportsSteps)
      this.#post({ type: 'stepped', event, summary: protocol.summarize(core.state) });
    this.#storeWatcher.afterStep(event.effects);
    this.#noticeEnd(event, service);
    this.#reports.addExecuted(protocol.executedAbove?.(core.state, this.#reports.executed) ?? []);
    if (!feed.isUpToDate) this.#poller?.wake();
  }

  /** Halts after a student's file failed. Its printed output is posted first, because it may explain the failure. */
  #stopFor(failure: FileFailure): void {
    this.#reports.publish();
    const line = failure.line !== null && { line: failure.line };
    this.#post({ type: 'halted', why: formatFailure(failure), damaged: false, ...line });
  }

  #withFaults(real: Storage, log: FaultyStorageOptions['log']): FaultyStorage {
    const after = (ms: number, run: () => void): void =>
      void this.#platform.clock.setTimeout(run, ms);
    return new FaultyStorage({ real, after, log, onCacheChange: () => this.#publishUnstored() });
  }

  #begin(parts: Omit<Running, 'desk'>, durable: DurableState): void {
    const running = { ...parts, desk: this.#createDesk(parts) };
    const { time, device, epoch } = this.#boot as Boot;
    const { host } = running;
    this.#running = running;
    this.#post({ type: 'booted' });
    this.#handle(running, { type: 'device', device });
    if (time !== 'running') this.#setTime(running, time);
    host.start(durable);
    running.storage.started();
    for (const message of this.#early) this.#handle(running, message);
    this.#early = [];
    const every = epoch.timing.flightTicks > 0 ? publishMs.lecture : publishMs.live;
    this.#poller = new Poller(this.#platform.clock, every, () => this.#publish(running));
    this.#poller.wake();
  }

  /** Posts all pending updates to the page. Returns how long the poller may sleep if the replica stays idle, in ms. */
  #publish(running: Running): number {
    const { feed, recorder } = running;
    this.#reports.publish();
    this.#publishWaiting(running);
    this.#publishUnstored();
    running.desk.loaded?.publish();
    // While time stands still, people step by hand, so publish each step at once, even a routine one.
    const isByHand = this.#time !== 'running';
    if (isByHand) feed.follow();
    feed.publishDue();
    const recorded = recorder.flushLine();
    if (recorded !== '') this.#post({ type: 'send', dispatches: [], recorded });
    return feed.isUpToDate && !isByHand && !running.desk.loaded?.isShown ? feed.dueInMs : 0;
  }

  #handle(running: Running, message: Live): void {
    const { protocol, host, gate, environment, pool } = running;
    const { self } = this.#boot as Boot;
    switch (message.type) {
      case 'section':
        this.#receive(running, message.from, message.section);
        return this.#receipts.read(message.from, message.section.bytes);
      case 'client':
        environment.client = message.port;
        message.port.onmessage = ({ data }: MessageEvent<ClientToReplicaMessage>) =>
          this.#request(gate, self, data);
        return;
      case 'operate':
        // Wait until the requested lies have loaded, so that they apply to this operation.
        return void this.#liesLoaded.finally(() =>
          gate.receive(self, { type: 'operation', operation: message.operation }),
        );
      case 'behave':
        this.#liesLoaded = this.#behave(running, message.behaviours)
          .catch((error: unknown) => {
            if (!isChunkLoadFailure(String(error))) throw error;
            this.#post({ type: 'liesMissing' });
          })
          .then(() => this.#post({ type: 'behaved' }));
        return;
      case 'testify':
        return void pool
          ?.testify(message.slot)
          .then((testimony) => this.#post({ type: 'testimony', ...testimony }));
      case 'contentsWanted':
        return running.contents?.want(message.digests);
      case 'stopRecording':
        return running.recorder.stop();
      case 'device':
        running.recorder.device(message.device);
        running.storage.setFault(message.device.disk);
        return host.setClockRate(message.device.clock.rate);
      case 'stretch':
        running.feed.followStretch(message.stretch);
        return host.stretchTimeouts(message.stretch);
      case 'campaign':
        return this.#campaign(running);
      case 'pause':
        this.#receipts.hold('paused');
        return host.pause();
      case 'wake':
        this.#receipts.release('paused');
        return host.wake();
      case 'time':
        return this.#setTime(running, message.time);
      case 'watchDesk':
        return running.desk.use((desk) => desk.watch(message.watch));
      case 'desk': {
        const { command } = message;
        if (command.type !== 'expire') return running.desk.use((desk) => desk.perform(command));
        const before = protocol.terms.timers[command.timer]?.precedingTimers ?? [];
        if (this.#time !== 'running') host.expire([...before, command.timer]);
        return;
      }
      case 'receipt':
        return running.desk.loaded?.desk.onReceipt(message.from, message.receipt);
      default:
        return message satisfies never;
    }
  }

  /** Starts the cluster's first election, unless one has begun. */
  #campaign({ protocol, core, host }: Running): void {
    const { term, role } = protocol.summarize(core.state);
    const isWaiting = term === 0 && role === 'follower' && !host.isPaused;
    if (protocol.electionTimer && isWaiting && this.#time === 'running')
      host.timeOut(protocol.electionTimer);
  }

  #setTime({ gate, host }: Running, time: TimeMode): void {
    // Tabs learn of the end of a freeze at different times, and a sleeping one much later.
    if (this.#time !== 'running' && time === 'running') host.endLease();
    this.#time = time;
    if (time === 'frozen') {
      this.#receipts.hold('frozen');
      gate.close();
    } else this.#receipts.release('frozen');
    if (time === 'running') host.unfreeze();
    else host.freeze();
    if (time !== 'frozen') gate.open();
  }

  #createDesk(running: Omit<Running, 'desk'>): LazyDesk {
    const { protocol, host, gate, inbound, environment, signer } = running;
    const { self, epoch } = this.#boot as Boot;
    const desk: LazyDesk = new LazyDesk(this.#platform, {
      protocol,
      self,
      voters: epoch.voters,
      signer,
      host,
      gate,
      send: (to, envelope) => environment.transmit({ messages: [{ to, envelope }], replies: [] }),
      deliver: (from, envelope) => inbound.receive(from, { type: 'envelope', from, envelope }),
      timers: () => (this.#time === 'running' ? [] : host.runningTimers),
      post: this.#post,
      tell: this.#reports.addLie,
      onChange: () => {
        environment.desk = desk.inUse;
        // The page hears of a held message at once, because it may have to stop the room's clocks.
        this.#publishWaiting({ gate, desk });
        this.#poller?.wake();
      },
    });
    return desk;
  }

  #refuse(from: MemberId, why: InputRefusal, input: ReplicaInput<unknown>): void {
    this.#post({ type: 'refused', from, as: 'lie' });
    if (!('envelope' in input)) return;
    this.#running?.receipts.refused(from, input.envelope, why);
    this.#running?.desk.inUse?.onRefused(from, input.envelope);
  }

  #receive({ gate, envelopes, ...running }: Running, from: MemberId, section: FrameSection): void {
    if (section.kind === 'consensus') {
      const decoded = envelopes.decode(section.bytes);
      if (!decoded.ok)
        return this.#post({
          type: 'refused',
          from,
          as: isHostileDecodeError(decoded.error) ? 'invalid' : 'lie',
        });
      return this.#admit(gate, from, { type: 'envelope', from, envelope: decoded.value });
    }
    const { cluster } = (this.#boot as Boot).epoch;
    const decoded = decodeRequests(running.requests, section.bytes, { from, cluster });
    if (!decoded.ok) return this.#post({ type: 'refused', from, as: 'invalid' });
    if (decoded.value) this.#request(gate, from, decoded.value.requests);
  }

  #request(gate: Running['gate'], from: MemberId, requests: readonly ClientMessage[]): void {
    if (requests.length > 0) this.#admit(gate, from, { type: 'requests', requests });
  }

  /** Every command comes through here: from the tab's own client, from other clients, and from replicas. */
  #admit(gate: Running['gate'], from: MemberId, input: ReplicaInput<unknown>): void {
    if (hasLongCommand(input, this.#platform.commandBytesMax))
      return this.#refuse(from, 'length', input);
    gate.receive(from, input);
  }

  async #behave(
    { protocol, core, host, recorder, createTwin }: Running,
    behaviours: readonly Behaviour[],
  ): Promise<void> {
    const { self, epoch } = this.#boot as Boot;
    const { voters, timing, cluster } = epoch;
    const platform = this.#platform;
    const sandbox = this.#sandbox;
    await core.behave(behaviours, async (honest) => {
      const [{ makeLiar }, durable] = await Promise.all([
        platform.load(() => import('./make-liar.ts')),
        readDurableState(platform, self, cluster),
      ]);
      const tools = { self, voters, timing, createTwin, readDisk: () => recorder.read(durable) };
      const source = behaviours.find((one) => one.source !== undefined)?.source ?? '';
      const observer: LieObserver = {
        changed: (sent) => this.#reports.addOwnLie({ source, sent, failure: null }),
        failed: (_, failure) => this.#reports.addOwnLie({ source, sent: [], failure }),
      };
      return makeLiar(honest, {
        protocol,
        behaviours,
        tools,
        tell: this.#reports.addLie,
        sandbox,
        observer,
        load: platform.load,
      });
    });
    if (behaviours.some(({ words }) => words)) host.startLie();
  }

  #publishWaiting({ gate, desk }: Pick<Running, 'gate' | 'desk'>): void {
    const counts = { waiting: gate.held?.length ?? null, held: desk.loaded?.desk.heldCount ?? 0 };
    if (counts.waiting !== this.#waiting.waiting || counts.held !== this.#waiting.held)
      this.#post({ type: 'waiting', ...counts });
    this.#waiting = counts;
  }

  #publishUnstored(): void {
    const { storage } = this.#running as Running;
    if (storage.cachedWrites === this.#unstoredWrites) return;
    this.#unstoredWrites = storage.cachedWrites;
    this.#post({ type: 'unstored', unstored: storage.unstored });
  }

  #noticeEnd({ effects }: TraceEvent<unknown, unknown>, service: Service): void {
    const index = service.stoppedAt;
    if (index === null) return;
    const isEnd = effects.some((effect) => {
      return effect.type === 'restore' || (effect.type === 'apply' && effect.index === index);
    });
    if (!isEnd) return;
    const snapshot = service.store.snapshot();
    this.#post({ type: 'ended', index, digest: storeDigestOf(storePiecesOf(snapshot)), snapshot });
  }
}
