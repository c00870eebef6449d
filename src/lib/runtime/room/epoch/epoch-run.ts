/**
 * One epoch on this tab: its client and its replica. A latecomer who wants a seat has a replica too. That one is silent
 * until a leader sends it entries, at first as a learner.
 */
import type { ReadMode } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { TimeoutStretch } from '#protocols/shared/contract/timing.ts';
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import {
  faultlessDevice,
  type DeviceSettings,
  type RoomDeskCommand,
} from '#runtime/controls/actions.ts';
import { ClientMachine, type ClientMachineEvent } from '#runtime/tab/client/client-machine.ts';
import {
  codeMissingText,
  type ReplicaMachineEvent,
  type ReplicaMachineState,
  ReplicaMachine,
} from '#runtime/tab/replica/replica-machine.ts';
import type { ClientLoadOptions } from '#runtime/tab/client/load.ts';
import type { DeskWatch } from '#runtime/tab/desk-view.ts';
import type {
  EpochConfig,
  ClientLoadReport,
  TimeMode,
  WaitingCounts,
} from '#runtime/tab/worker-messages.ts';
import { runWork, type WorkDescription } from '#runtime/platform/unsaved-work.ts';
import { refetchCode } from '#runtime/platform/code-schedule.ts';
import {
  epochSettingOf,
  protocolVersionProblem,
  type Genesis,
} from '#runtime/membership/genesis.ts';
import { LostWriteTracker } from '../seats/lost-writes.ts';
import type { RoomSession } from '../session.ts';
import { Membership } from '#runtime/membership/membership.ts';
import { codeVersion } from '../recording/saved-run-format.ts';
import { TraceDecoder } from '../relays/trace-decoder.ts';
import type { WorkerMessageType } from '../guard/message-table.ts';
import {
  trustedClaimSource,
  confirmationsNeededAmong,
  type ClaimSource,
} from '#runtime/membership/corroboration.ts';

/** An event from the epoch's workers, or `lostWrites`: the disk has lost writes that it had acknowledged. */
export type EpochEvent =
  | Exclude<ReplicaMachineEvent | ClientMachineEvent, { readonly type: 'codeMissing' }>
  | { readonly type: 'lostWrites' };

/** If the initial state has not arrived after this long, the user is told. The replica still starts if it arrives. */
const stateMsMax = 30_000;
const noState = 'Nobody has sent the store that this cluster starts with. This tab keeps asking.';
/** How often in an epoch a replica, or a client, starts again by itself, because its code was missing and has been fetched. */
const codeRestartsMax = 5;

const nothingWaiting: WaitingCounts = { waiting: null, held: 0 };

type BaseLoader = (stopped: AbortSignal) => Promise<StoreSnapshot | null>;

export class EpochRun {
  readonly genesis: Genesis;
  readonly setting: EpochConfig;
  /** When this tab entered the epoch, in ms of the page's clock. */
  readonly enteredAt: number;
  readonly membership: Membership;
  readonly traceDecoder: TraceDecoder;
  readonly lostWrites: LostWriteTracker;
  /** This tab's replica; `null` if the tab has none, or until the epoch's initial state has arrived. */
  machine: ReplicaMachine | null = null;
  /** The messages that a freeze or the desk keeps back. */
  counts = nothingWaiting;
  /** Aborted when the epoch is over for this tab. */
  readonly #over = new AbortController();
  readonly #session: RoomSession;
  readonly #emit: (event: EpochEvent) => void;
  readonly #client: ClientMachine;
  /** Supplies the initial state; `null` before {@link begin}, and once the replica has asked for it. */
  #loadBase: BaseLoader | null = null;
  #base: StoreSnapshot | null = null;
  readonly #codeRestarts = { replica: 0, client: 0 };
  #time: TimeMode = 'running';
  #deskWatch: DeskWatch | null = null;
  #device = faultlessDevice;
  #stretch: TimeoutStretch = null;
  #watched: readonly string[] = [];

  constructor(genesis: Genesis, session: RoomSession, emit: (event: EpochEvent) => void) {
    const { seat, platform } = session;
    this.genesis = genesis;
    this.setting = epochSettingOf(genesis);
    this.enteredAt = platform.clock.now();
    this.traceDecoder = new TraceDecoder(this.setting);
    this.membership = new Membership(this.setting.voters);
    this.#session = session;
    this.#emit = emit;
    this.lostWrites = new LostWriteTracker(seat, this.setting.cluster, () => {
      if (!this.#over.signal.aborted) emit({ type: 'lostWrites' });
    });
    const { id: self, publicKey, secretKey } = seat.identity;
    this.#client = new ClientMachine(
      platform,
      { self, publicKey, secretKey, epoch: this.setting },
      (event) => (event.type === 'codeMissing' ? void this.#restartClientWithCode() : emit(event)),
    );
  }

  /** Whether this tab's replica is a member of the cluster, voter or learner. */
  get seated(): boolean {
    return this.membership.members.includes(this.#session.id);
  }

  /** How many seats must confirm a claim of `member` before this tab believes it (T4). */
  claimSource(member: ReplicaId): ClaimSource {
    if (member === this.#session.id) return trustedClaimSource;
    return {
      confirmationsNeeded: confirmationsNeededAmong(this.membership.voters.length, this.setting),
    };
  }

  /** Starts the replica, if this tab has one, once `base` has supplied the initial state. */
  begin(base: BaseLoader): Promise<void> {
    this.#loadBase = base;
    return this.startReplicaIfWanted();
  }

  /** A member that wants a seat keeps a replica ready, so that the leader can admit it. Starts at most one. */
  async startReplicaIfWanted(): Promise<void> {
    const base = this.#loadBase;
    const isOnRoster = this.setting.voters.includes(this.#session.id);
    // Nobody can join a running cluster of students' code, so a latecomer needs no sandbox.
    const isReady = this.#session.presence.wantsSeat && this.setting.protocol !== 'own';
    if (!base || (!isReady && !isOnRoster && !this.seated)) return;
    this.#loadBase = null;
    const why = protocolVersionProblem(this.genesis);
    if (why !== null) return this.#halt(why, true);
    const { clock } = this.#session.platform;
    const late = clock.setTimeout(() => {
      if (!this.#over.signal.aborted) this.#halt(noState, false);
    }, stateMsMax);
    const [state] = await Promise.all([base(this.#over.signal), this.lostWrites.load()]);
    clock.clear(late);
    if (this.#over.signal.aborted) return;
    const { id: self, publicKey, secretKey } = this.#session.seat.identity;
    this.#base = state;
    this.machine = new ReplicaMachine(
      this.#session.platform,
      { self, publicKey, secretKey, epoch: this.setting, base: state },
      (event) => this.#onMachineEvent(event),
    );
    this.machine.setTime(this.#time);
    this.machine.watchDesk(this.#deskWatch);
    this.machine.setDevice(this.#device);
    this.machine.stretchTimeouts(this.#stretch);
    this.machine.watch(this.#watched);
    await this.restart();
  }

  /** Starts the replica again on the disk it has. */
  async restart(): Promise<void> {
    const next = await this.#session.seat.nextReplicaIncarnation();
    if (this.#over.signal.aborted || !this.machine) return;
    if (!next.ok) return this.#halt(next.error, false);
    if (this.setting.protocol !== 'own') return this.machine.start(next.incarnation);
    const source = await this.#session.files.sourceIn(this.setting.cluster).catch(() => null);
    if (this.#over.signal.aborted) return;
    if (source === null) this.#halt(codeMissingText, false);
    else this.machine.start(next.incarnation, source);
  }

  submit(command: Command): number {
    return this.#client.submit(command);
  }

  /** Reads without an entry in the log. Answered like a command. */
  query(key: string, read: ReadMode): number {
    return this.#client.query(key, read);
  }

  /** Runs a load test with this tab's client, and reports the result. */
  load(options: ClientLoadOptions): Promise<ClientLoadReport> {
    return this.#client.load(options);
  }

  /** The id that this tab's client puts in its commands. */
  get client(): ClientId {
    return this.#client.id;
  }

  setTime(time: TimeMode): void {
    if (time === this.#time) return;
    this.#time = time;
    this.machine?.setTime(time);
    this.#client.setFrozen(time !== 'running');
  }

  setDevice(device: DeviceSettings): void {
    this.#device = device;
    this.machine?.setDevice(device);
    this.#client.setDevice(device);
  }

  /** Sets how long this tab's replica and client wait for others. */
  stretchTimeouts(stretch: TimeoutStretch): void {
    if (stretch === this.#stretch) return;
    this.#stretch = stretch;
    this.machine?.stretchTimeouts(stretch);
    this.#client.stretchTimeouts(stretch);
  }

  /** Subscribes to the keys with these prefixes. If this tab has a replica, `watched` events report changes (WT1). */
  watch(prefixes: readonly string[]): void {
    this.#watched = prefixes;
    this.machine?.watch(prefixes);
  }

  watchDesk(watch: DeskWatch | null): void {
    this.#deskWatch = watch;
    this.machine?.watchDesk(watch);
  }

  actAtDesk(command: RoomDeskCommand): void {
    if (command.type === 'retry') this.#client.retry();
    else this.machine?.actAtDesk(command);
  }

  /** Whether the worker that gets messages of this type can take another one of `from`. */
  isReadyFor(from: ReplicaId, type: WorkerMessageType): boolean {
    return (type === 'reply' ? this.#client : this.machine)?.isReadyFor(from) ?? true;
  }

  /** Delivers a message to the replica or the client of this tab. */
  deliver(from: ReplicaId, type: WorkerMessageType, bytes: Uint8Array): void {
    if (type === 'reply') this.#client.deliver(from, bytes);
    else this.machine?.deliver(from, { kind: type, bytes });
  }

  /** The epoch is over for this tab: its replica and its client stop. */
  close(): void {
    this.#over.abort();
    this.#session.recordings.incarnations.end('over');
    this.machine?.crash();
    this.#client.close();
    this.#reportStatements(null);
  }

  /** Lists the signed statements that the replica has seen as unsaved; with `null`, no longer. */
  #reportStatements(refused: WorkDescription | null): void {
    this.#session.platform.unsavedWork.report(`statements/${this.#session.id}`, refused);
  }

  #halt(why: string, forGood: boolean): void {
    this.#emit({ type: 'condition', state: { condition: 'halted', why, forGood } });
  }

  #onStart(machine: ReplicaMachine): void {
    this.#client.connect(machine);
    this.lostWrites.started();
    this.#reportStatements(null);
    const { id: member, name } = this.#session.seat;
    const { incarnation, source } = machine;
    const file = source !== null && { source };
    const header = { member, name, incarnation, genesis: this.genesis, base: this.#base, ...file };
    const loss = this.lostWrites.hasLost && ({ hasLostWrites: true } as const);
    const isRecorded = this.#session.recordings.incarnations.begin({
      type: 'life',
      ...header,
      ...loss,
      code: codeVersion,
    });
    if (!isRecorded) machine.stopRecording();
  }

  #onMachineEvent(event: ReplicaMachineEvent): void {
    if (event.type === 'condition') return this.#onCondition(event.state);
    if (event.type === 'codeMissing') return void this.#restartReplicaWithCode();
    if (event.type === 'waiting') this.counts = event;
    if (event.type === 'statementsRefused')
      this.#reportStatements(event.isRefused ? runWork : null);
    if (event.type === 'unstored') this.lostWrites.report(event.unstored);
    this.#emit(event);
    if (event.type === 'send' && event.recorded !== '') this.#record(event.recorded);
  }

  /** A browser may remember a failed import, but a new worker does not. */
  async #restartReplicaWithCode(): Promise<void> {
    if (this.#codeRestarts.replica >= codeRestartsMax) return;
    const halt = this.machine?.state;
    const { protocol, shareKeys } = this.setting;
    const bls = shareKeys.length > 0 ? (['bls'] as const) : [];
    await refetchCode(this.#session.platform, ['workers', protocol, ...bls], this.#over.signal);
    // Its owner may have restarted it meanwhile.
    if (this.#over.signal.aborted || this.machine?.state !== halt) return;
    this.#codeRestarts.replica++;
    await this.restart();
  }

  async #restartClientWithCode(): Promise<void> {
    if (++this.#codeRestarts.client > codeRestartsMax) return;
    await refetchCode(this.#session.platform, ['workers'], this.#over.signal);
    if (!this.#over.signal.aborted) this.#client.replaceWorker();
  }

  #record(text: string): void {
    const { machine } = this;
    if (machine && !this.#session.recordings.incarnations.add(machine.incarnation, text))
      machine.stopRecording();
  }

  #onCondition(state: ReplicaMachineState): void {
    if (this.#over.signal.aborted) return;
    if (state.condition === 'starting' && this.machine) this.#onStart(this.machine);
    if (state.condition === 'paused' || state.condition === 'running') {
      this.#client.setReplicaPaused(state.condition === 'paused');
    }
    if (state.condition === 'crashed' || state.condition === 'halted') {
      this.#client.connect(null);
      this.counts = nothingWaiting;
      this.#session.recordings.incarnations.end('crashed');
      this.lostWrites.crashed();
    }
    this.#emit({ type: 'condition', state });
  }
}
