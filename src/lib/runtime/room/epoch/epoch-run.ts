/**
 * One epoch on this tab: its client and its replica. A latecomer who wants a seat has a replica too. That one is silent
 * until a leader sends it entries, at first as a learner.
 */
import type { ReadMode } from '#protocols/shared/contract/client.ts';
import type { Command } from '#protocols/shared/contract/commands.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ServiceSnapshot } from '#protocols/shared/contract/service.ts';
import { soundDevice, type DeviceSettings } from '#runtime/controls/actions.ts';
import type { HistoryPage } from '#runtime/tab/client/client-history.ts';
import { ClientMachine, type ClientNews } from '#runtime/tab/client/client-machine.ts';
import {
  type MachineNews,
  type MachineState,
  ReplicaMachine,
} from '#runtime/tab/replica/replica-machine.ts';
import type { LoadOptions } from '#runtime/tab/client/load.ts';
import type { Stoppers } from '#runtime/tab/replica/stops.ts';
import type { HandStep, WaitingInput } from '#runtime/tab/replica/waiting.ts';
import type { EpochSetting, LoadReport } from '#runtime/tab/worker-messages.ts';
import { settingOf, versionProblem, type Genesis } from './genesis.ts';
import type { RoomFiles } from '../files/room-files.ts';
import { LostWrites } from '../seats/lost-writes.ts';
import type { Seat } from '../seats/seats.ts';
import { Membership } from '../membership.ts';
import type { RoomMessage } from '../messages.ts';
import { codeVersion } from '../recording/lines.ts';
import type { Lives } from '../recording/lives.ts';
import { textOf } from '../recording/text.ts';
import type { PresenceTracker } from '../presence.ts';
import type { Recordings } from '../recording/recordings.ts';
import { TraceIntake } from '../relays/trace-intake.ts';
import type { WorkerType } from '../guard/table.ts';
import { ownReplica, witnessesAmong, type Witness } from '../witnesses.ts';
import type { MemberPlatform } from '#runtime/platform/platform.ts';

/** The events of an epoch's workers, unchanged; and that a lying disk has lost writes. */
export type EpochEvent = MachineNews | ClientNews | { readonly type: 'lostWrites' };

/** After this long, in ms, the person learns why the replica does not start. It still starts if the state comes. */
const stateMsMax = 30_000;
const noState = 'Nobody has sent the store that this epoch starts with. This tab keeps asking.';
const noSample = 'A part of Synod did not load. Check your network, and reload the page.';

interface EpochParts {
  readonly options: { readonly platform: MemberPlatform };
  /** Says whether the tab keeps a replica ready though it is not on the roster. */
  readonly presence: Pick<PresenceTracker, 'wantsSeat'>;
  readonly recordings: Pick<Recordings, 'lives'>;
  readonly files: Pick<RoomFiles, 'sourceIn'>;
}

export class EpochRun {
  readonly genesis: Genesis;
  readonly setting: EpochSetting;
  readonly membership: Membership;
  readonly intake: TraceIntake;
  readonly lostWrites: LostWrites;
  /** `null` in a tab without a replica, and until the initial state of the epoch has arrived. */
  machine: ReplicaMachine | null = null;
  /** `null` unless the room is frozen and the replica is up. */
  waiting: WaitingInput | null = null;
  /** Aborted when the epoch is over for this tab. */
  readonly #over = new AbortController();
  readonly #platform: MemberPlatform;
  readonly #seat: Seat;
  readonly #lives: Lives;
  readonly #files: EpochParts['files'];
  readonly #tell: (news: EpochEvent) => void;
  readonly #client: ClientMachine;
  readonly #wantsSeat: boolean;
  #base: ServiceSnapshot | null = null;
  #frozen = false;
  #device = soundDevice;
  #stoppers: Stoppers = [];
  #watched: readonly string[] = [];

  constructor(
    genesis: Genesis,
    seat: Seat,
    { presence: { wantsSeat }, recordings, files, options: { platform } }: EpochParts,
    tell: (news: EpochEvent) => void,
  ) {
    this.genesis = genesis;
    this.setting = settingOf(genesis);
    this.intake = new TraceIntake(this.setting);
    this.membership = new Membership(this.setting.voters);
    this.#platform = platform;
    this.#seat = seat;
    this.#lives = recordings.lives;
    this.#files = files;
    this.#wantsSeat = wantsSeat;
    this.#tell = tell;
    this.lostWrites = new LostWrites(seat, this.setting.cluster, () => {
      if (!this.#over.signal.aborted) tell({ type: 'lostWrites' });
    });
    const { id: self, secretKey } = seat.identity;
    this.#client = new ClientMachine(platform, { self, secretKey, epoch: this.setting }, tell);
  }

  /** Whether this tab's replica is a member of the cluster, voter or learner. */
  get seated(): boolean {
    return this.membership.members.includes(this.#seat.id);
  }

  /** The weight of the word of `member` in this tab (T4). */
  witness(member: ReplicaId): Witness {
    if (member === this.#seat.id) return ownReplica;
    return { witnessesNeeded: witnessesAmong(this.membership.voters.length, this.setting) };
  }

  /** Starts the replica, if this tab has one, once `base` has supplied the initial state. */
  async begin(base: (stopped: AbortSignal) => Promise<ServiceSnapshot | null>): Promise<void> {
    const isOnRoster = this.setting.voters.includes(this.#seat.id);
    // Nobody can join a running cluster of files, so a latecomer needs no sandbox.
    const isReady = this.#wantsSeat && this.setting.protocol !== 'own';
    if (!isReady && !isOnRoster && !this.seated) return;
    const why = versionProblem(this.genesis);
    if (why !== null) return this.#halt(why, true);
    const { clock } = this.#platform;
    const late = clock.setTimeout(() => {
      if (!this.#over.signal.aborted) this.#halt(noState, false);
    }, stateMsMax);
    const [state] = await Promise.all([base(this.#over.signal), this.lostWrites.load()]);
    clock.clear(late);
    if (this.#over.signal.aborted) return;
    const { id: self, secretKey } = this.#seat.identity;
    this.#base = state;
    this.machine = new ReplicaMachine(
      this.#platform,
      { self, secretKey, epoch: this.setting, base: state },
      (news) => this.#onMachineNews(news),
    );
    this.machine.setFrozen(this.#frozen);
    this.machine.setDevice(this.#device);
    this.machine.setStoppers(this.#stoppers);
    this.machine.watch(this.#watched);
    await this.restart();
  }

  /** Starts the replica again on the disk it has. */
  async restart(): Promise<void> {
    const next = await this.#seat.nextReplicaIncarnation();
    if (this.#over.signal.aborted || !this.machine) return;
    if (!next.ok) return this.#halt(next.error, false);
    if (this.setting.protocol !== 'own') return this.machine.start(next.incarnation);
    const source = await this.#files.sourceIn(this.setting.cluster).catch(() => null);
    if (this.#over.signal.aborted) return;
    if (source === null) this.#halt(noSample, false);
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
  load(options: LoadOptions): Promise<LoadReport> {
    return this.#client.load(options);
  }

  /** The client of this tab, as its commands name it. */
  get client(): ClientId {
    return this.#client.id;
  }

  /** The operations of this tab's client and their answers, from operation `first` on. */
  history(first: number): Promise<HistoryPage> {
    return this.#client.history(first);
  }

  setFrozen(frozen: boolean): void {
    this.#frozen = frozen;
    this.machine?.setFrozen(frozen);
    this.#client.setFrozen(frozen);
  }

  setDevice(device: DeviceSettings): void {
    this.#device = device;
    this.machine?.setDevice(device);
    this.#client.setDevice(device);
  }

  /** Sets who may end the epoch. */
  setStoppers(stoppers: Stoppers): void {
    this.#stoppers = stoppers;
    this.machine?.setStoppers(stoppers);
  }

  /** The event `watched` then reports the changes of the keys with these prefixes, if this tab has a replica (WT1). */
  watch(prefixes: readonly string[]): void {
    this.#watched = prefixes;
    this.machine?.watch(prefixes);
  }

  step(step: HandStep): void {
    if (step.type === 'retry') this.#client.retry();
    else this.machine?.step(step);
  }

  /** Whether the worker that gets messages of this type can take another one of `from`. */
  isReadyFor(from: ReplicaId, type: WorkerType): boolean {
    return (type === 'reply' ? this.#client : this.machine)?.isReadyFor(from) ?? true;
  }

  /** Delivers a message to the replica or the client of this tab. */
  deliver(from: ReplicaId, type: WorkerType, bytes: Uint8Array): void {
    if (type === 'reply') this.#client.deliver(from, bytes);
    else this.machine?.deliver(from, { kind: type, bytes });
  }

  /** Adds evidence or a fork to the recording, as this tab sends it to the others. */
  recordProof(message: RoomMessage): void {
    this.#record(textOf({ type: 'proof', message }));
  }

  /** The epoch is over for this tab: its replica and its client stop. */
  close(): void {
    this.#over.abort();
    this.#lives.end('over');
    this.machine?.crash();
    this.#client.close();
  }

  #halt(why: string, forGood: boolean): void {
    this.#tell({ type: 'condition', state: { condition: 'halted', why, forGood } });
  }

  #onStart(machine: ReplicaMachine): void {
    this.#client.connect(machine);
    this.lostWrites.started();
    const { id: member, name } = this.#seat;
    const { incarnation, source } = machine;
    const file = source !== null && { source };
    const life = { member, name, incarnation, genesis: this.genesis, base: this.#base, ...file };
    const loss = this.lostWrites.hasLost && ({ hasLostWrites: true } as const);
    const isRecorded = this.#lives.begin({ type: 'life', ...life, ...loss, code: codeVersion });
    if (!isRecorded) machine.stopRecording();
  }

  #onMachineNews(news: MachineNews): void {
    if (news.type === 'condition') return this.#onCondition(news.state);
    if (news.type === 'waiting') this.waiting = news.waiting;
    if (news.type === 'unstored') this.lostWrites.report(news.unstored);
    this.#tell(news);
    if (news.type === 'send' && news.recorded !== '') this.#record(news.recorded);
  }

  #record(text: string): void {
    const { machine } = this;
    if (machine && !this.#lives.add(machine.incarnation, text)) machine.stopRecording();
  }

  #onCondition(state: MachineState): void {
    if (this.#over.signal.aborted) return;
    if (state.condition === 'starting' && this.machine) this.#onStart(this.machine);
    if (state.condition === 'paused' || state.condition === 'running') {
      this.#client.setReplicaPaused(state.condition === 'paused');
    }
    if (state.condition === 'crashed' || state.condition === 'halted') {
      this.#client.connect(null);
      this.waiting = null;
      this.#lives.end('crashed');
      this.lostWrites.crashed();
    }
    this.#tell({ type: 'condition', state });
  }
}
