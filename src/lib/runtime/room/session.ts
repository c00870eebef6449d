/**
 * One member in one room. It builds the parts, and tells them when to begin, when a room config is adopted, when a
 * periodic check is due, and when to end. Messages reach them through network.ts, and workers through epoch/epochs.ts.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  type Door,
  isInHall,
  initialOpenDoor,
  type SignedPolicy,
} from '#signaling/rules/signed-policy.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { periodicCheckSlackMs, type Clock } from '#runtime/platform/clock.ts';
import type { TimeMode } from '#runtime/tab/worker-messages.ts';
import { RoomForensics } from './accountability/forensics.ts';
import { ConfigExchange } from './config/config-exchange.ts';
import type { RoomConfig, SignedRoomConfig } from './config/room-config.ts';
import { ClockStop } from './desk/clock-stop.ts';
import { RoomDesk } from './desk/room-desk.ts';
import { RoomEpochs } from './epoch/epochs.ts';
import { RoomFreeze } from './epoch/freeze.ts';
import { TimeoutStretcher } from './epoch/timeout-stretcher.ts';
import { RoomFiles } from './files/room-files.ts';
import type { RoomHandle } from './handle.ts';
import { RoomLinks } from './links.ts';
import { MemberDirectory } from './member-directory.ts';
import { MemberReplicaControls } from './member-replica-controls.ts';
import type { RoomMessage } from './messages.ts';
import { Moderation } from './moderation/moderation.ts';
import { RoomNetwork } from './network.ts';
import { OperationExchange } from './operations/operation-exchange.ts';
import { PresenceTracker } from './presence.ts';
import { RecordingExchange } from './recording/recording-exchange.ts';
import { MemberStorage } from './seats/member-storage.ts';
import type { SessionEvent } from './session-events.ts';
import type { PartOptions, SessionOptions } from './session-options.ts';
import { reportIntervalMsFor } from './status-reports.ts';
import { TraceExchange } from './traces/trace-exchange.ts';
import { RoomWriter } from './writing/room-writer.ts';

/** One member's session in a room. Only the runtime may use this class; features get a {@link RoomHandle}. */
export class RoomSession implements RoomHandle {
  readonly id: MemberId;
  readonly code: string;
  readonly founder: MemberId;
  /** Whether this is the room of a breakout group. A guest signs its config. */
  readonly isGroup: boolean;
  readonly clock: Clock;
  readonly platform: SessionOptions['platform'];
  readonly seat: SessionOptions['seat'];
  readonly mesh: SessionOptions['mesh'];
  readonly lag: SessionOptions['lag'];
  /** Whether this member replaces a seat whose disk was wiped. It has the old name and a new key. */
  readonly cameBackWiped: boolean;
  readonly storage: MemberStorage;

  // The room and its people.
  readonly network: RoomNetwork;
  readonly links: RoomLinks = new RoomLinks(this);
  readonly config: ConfigExchange;
  readonly members = new MemberDirectory();
  readonly presence: PresenceTracker;
  readonly moderation: Moderation = new Moderation(this);

  // The cluster, and its clocks.
  readonly epochs: RoomEpochs;
  readonly freeze: RoomFreeze;
  readonly clockStop: ClockStop;
  readonly stretcher: TimeoutStretcher = new TimeoutStretcher(this);

  // What drives this member's replica and client.
  readonly controls: MemberReplicaControls;
  readonly desk: RoomDesk;
  readonly files: RoomFiles;
  readonly writer: RoomWriter;

  // What observes them.
  readonly traces: TraceExchange;
  readonly operations: OperationExchange;
  readonly forensics: RoomForensics;
  readonly recordings: RecordingExchange;

  readonly #listeners = new Set<(event: SessionEvent) => void>();
  #hasLeft = false;
  #isSecret = false;

  /** Notifies all listeners. Only the parts call this. */
  readonly emit = (event: SessionEvent): void => {
    for (const listener of this.#listeners) listener(event);
  };
  readonly changed = (): void => this.emit({ type: 'changed' });

  constructor(given: SessionOptions) {
    this.id = given.seat.id;
    this.code = given.code;
    this.founder = given.founder;
    this.isGroup = Boolean(given.group);
    this.clock = given.clock;
    this.platform = given.platform;
    this.seat = given.seat;
    this.mesh = given.mesh;
    this.lag = given.lag;
    this.cameBackWiped = given.cameBackWiped;
    this.storage = new MemberStorage(given);
    const options: PartOptions = {
      ...given,
      self: this.id,
      linked: () => this.network.relays.messenger.linked(),
      send: (to, ...messages) => this.network.router.send(to, ...messages),
      broadcast: (message) => this.network.router.broadcast(message),
      changed: this.changed,
    };
    const onTimeChange = (): void => {
      this.run?.setTime(this.time);
      this.changed();
    };
    this.network = new RoomNetwork(this, options);
    this.config = new ConfigExchange(this, {
      ...options,
      adopted: (update) => this.#adopt({ type: 'roomConfig', ...update }),
    });
    this.presence = new PresenceTracker(this, options);
    this.freeze = new RoomFreeze(this.clock, onTimeChange);
    this.clockStop = new ClockStop(this, onTimeChange);
    this.controls = new MemberReplicaControls(this, given);
    this.desk = new RoomDesk(this);
    this.files = new RoomFiles({
      ...options,
      facilitators: () => this.trustedFacilitators,
      run: () => this.run,
    });
    this.writer = new RoomWriter(this);
    this.epochs = new RoomEpochs(this, options);
    this.traces = new TraceExchange(this, options);
    this.operations = new OperationExchange(this);
    this.forensics = new RoomForensics(this);
    this.recordings = new RecordingExchange({
      ...options,
      // A group follows the big room's facilitators, and not its first member.
      order: () => given.group?.order ?? this.roomConfig,
      isLinked: (member) => this.links.isReachable(member),
    });
  }

  /** Loads what the seat has stored about the room, and starts the timers. */
  async begin(): Promise<void> {
    await this.files.load();
    await this.config.begin();
    this.stretcher.begin();
    this.#tick();
    this.network.relays.begin();
    this.presence.begin();
  }

  #adopt(event: Extract<SessionEvent, { type: 'roomConfig' }>): void {
    if (this.#hasLeft) return;
    const { roomConfig } = event;
    // People join one by one, but all workers start at once, and the server may be gone by then. They report a failure.
    const { protocol } = roomConfig.genesis?.genesis ?? roomConfig;
    this.platform.fetchCode(['workers', protocol]).catch(() => undefined);
    this.controls.followHeals(roomConfig.heals);
    if (roomConfig.genesis) this.epochs.enter(roomConfig.genesis.genesis);
    if (!roomConfig.lies) this.controls.stopLying();
    this.stretcher.update();
    this.freeze.apply(roomConfig);
    this.clockStop.update();
    this.config.pairing.followFacilitators();
    this.emit(event);
    this.controls.followPartition(roomConfig.partition);
    this.changed();
  }

  #tick(): void {
    if (this.#hasLeft) return;
    const members = this.network.relays.messenger.linked().length + 1;
    this.traces.reporter.tick(members);
    this.presence.tick();
    this.config.pairing.tick();
    this.clockStop.tick();
    this.writer.tick();
    this.epochs.orderSender.tick();
    this.recordings.incarnations.tick();
    if (this.presence.facilitators.isAbandoned) this.freeze.suspend();
    else this.freeze.resume();
    this.clock.setTimeout(() => this.#tick(), reportIntervalMsFor(members), periodicCheckSlackMs);
  }

  /** Says goodbye and stops everything. */
  leave(reason: CloseReason): void {
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    this.operations.end();
    this.network.relays.end();
    this.stretcher.end();
    this.writer.close();
    this.traces.sender.cancelTimer();
    this.recordings.incarnations.close();
    this.epochs.close();
    this.mesh.leave(reason);
  }

  get hasLeft(): boolean {
    return this.#hasLeft;
  }

  get facilitators(): readonly MemberId[] {
    return this.config.store.facilitators;
  }

  get isFacilitator(): boolean {
    return this.facilitators.includes(this.id);
  }

  /**
   * The members who may send facilitator messages, and so fetch recordings. A group's room has none: its first member
   * only signs the epochs.
   */
  get trustedFacilitators(): readonly MemberId[] {
    return this.isGroup ? [] : this.facilitators;
  }

  /** The newest room config with its signatures; `null` until the first one has arrived. */
  get signedConfig(): SignedRoomConfig | null {
    return this.config.store.newest;
  }

  /** The signed policy that covers {@link roomConfig}; `null` until the first room config has arrived. */
  get policy(): SignedPolicy | null {
    return this.config.store.newest?.policy ?? null;
  }

  get door(): Door {
    return this.policy?.door ?? initialOpenDoor;
  }

  get roomConfig(): RoomConfig | null {
    return this.config.store.newest?.roomConfig ?? null;
  }

  get presenter(): MemberId | null {
    const presenter = this.roomConfig?.presenter;
    return presenter && this.facilitators.includes(presenter) ? presenter : null;
  }

  /** Whether the policy puts `member` into the hall. A bot is in the hall if the person whose tab runs it is. */
  isInHall(member: MemberId): boolean {
    return isInHall(this.policy, this.tabOf(member));
  }

  /** The person in whose tab `member` runs: `member` itself unless it is a bot. */
  tabOf(member: MemberId): MemberId {
    return this.roomConfig?.bots.find(({ id }) => id === member)?.tab ?? member;
  }

  nameOf(member: MemberId): string {
    return this.moderation.nameOf(member);
  }

  get run(): RoomEpochs['run'] {
    return this.epochs.run;
  }

  get machine(): RoomEpochs['machine'] {
    return this.epochs.machine;
  }

  get time(): TimeMode {
    if (this.freeze.frozen) return 'frozen';
    return this.clockStop.holders.length > 0 ? 'stopped' : 'running';
  }

  get isFrozen(): boolean {
    return this.time !== 'running';
  }

  get isSecret(): boolean {
    return this.#isSecret;
  }

  /** Whether the replica has secret link faults. It must then look crashed, even to watchers, whose links are not cut. */
  get isSecretlyCutOff(): boolean {
    return this.#isSecret && this.mesh.ownFaults.length > 0;
  }

  /**
   * While the roles of a lesson are secret, this tab does not report what its person does to the replica: no crash, no
   * fault, no lie, and no evidence against others. Afterwards it broadcasts all of that.
   */
  setSecret(isSecret: boolean): void {
    if (isSecret === this.#isSecret) return;
    this.#isSecret = isSecret;
    if (isSecret) return;
    this.traces.reporter.declare();
    this.forensics.reveal();
  }

  listen(listener: (event: SessionEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  readonly channel: RoomHandle['channel'] = (activity) => this.network.router.channel(activity);

  /** Broadcasts a message to all other members. Screens may send only these types. */
  broadcast(message: Extract<RoomMessage, { type: 'lookBack' | 'invitation' }>): void {
    this.network.router.broadcast(message);
  }
}
