/**
 * One member in one room. It builds the parts, and joins them to the links, the room config and the running epoch. The
 * parts get their messages from the router (message-routes.ts). Any kind of link will do: WebRTC, or loopback in one page.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import {
  type Door,
  isInHall,
  initialOpenDoor,
  policySignerOf,
  type SignedPolicy,
} from '#signaling/rules/signed-policy.ts';
import type { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { TimeMode } from '#runtime/tab/worker-messages.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { periodicCheckSlackMs, type Clock } from '#runtime/platform/clock.ts';
import type { RoomConfig, SignedRoomConfig } from './config/room-config.ts';
import { otherPartitionSide } from '#runtime/membership/partition.ts';
import { configSummaryOf } from './config/config-summary.ts';
import { FacilitatorPresence } from './config/facilitator-presence.ts';
import { RoomConfigStore, type RoomConfigUpdate } from './config/config-store.ts';
import { EchoCounter } from './config/concurrent-epochs.ts';
import { DevicePairing } from './config/device-pairing.ts';
import { MemberReplicaControls } from './member-replica-controls.ts';
import { RoomForensics } from './accountability/forensics.ts';
import { ShareKeyCollector } from './accountability/share-key-collector.ts';
import { ClockStop } from './desk/clock-stop.ts';
import { RoomDesk } from './desk/room-desk.ts';
import { DeviceReporter, type DeviceReport } from './entry/device-report.ts';
import { BaseStateStore } from './epoch/base-state-store.ts';
import { EpochEndReports } from './epoch/epoch-end-reports.ts';
import { type EpochEvent, EpochRun } from './epoch/epoch-run.ts';
import { hastenFirstElection } from './epoch/first-election.ts';
import { RoomFreeze } from './epoch/freeze.ts';
import { genesisDigest, type Genesis } from '#runtime/membership/genesis.ts';
import { TimeoutStretcher } from './epoch/timeout-stretcher.ts';
import { Gossip } from './gossip/gossip.ts';
import { RoomFiles } from './files/room-files.ts';
import {
  mutedCloseReason,
  refusalForDecodeError,
  type GuardRefusal,
} from './guard/member-budgets.ts';
import { MessageGuard } from './guard/guard.ts';
import { FloodReports } from './guard/flood-reports.ts';
import type { SenderRole } from './guard/message-rule.ts';
import type { ClassifiedSection } from './guard/sections.ts';
import {
  hasRuleIn,
  MessageTable,
  traceMessageRules,
  workerMessageRules,
  type TraceMessageType,
} from './guard/message-table.ts';
import type { Activity, TaggedMessage } from './activity.ts';
import type { RoomHandle } from './handle.ts';
import { RoomLinks } from './links.ts';
import { MemberStorage } from './seats/member-storage.ts';
import type { Seat } from './seats/seats.ts';
import { Invitations } from './invitations.ts';
import { MemberDirectory } from './member-directory.ts';
import { MembershipExchange } from './membership-exchange.ts';
import type { RoomMessage } from './messages.ts';
import { PresenceTracker } from './presence.ts';
import { RecordingExchange } from './recording/recording-exchange.ts';
import { RoomRouter, type ActivityChannel } from './router.ts';
import {
  catchUpMessagesOf,
  gossipItemsOf,
  messageRoutesOf,
  routeGossipSummary,
} from './message-routes.ts';
import { RelayManager, roomTopologyOf } from './relays/relay-manager.ts';
import { reportIntervalMsFor } from './status-reports.ts';
import { OperationExchange } from './operations/operation-exchange.ts';
import { Moderation } from './moderation/moderation.ts';
import type { SessionEvent } from './session-events.ts';
import type { SessionOptions } from './session-options.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { hungWorkerFailure } from '#protocols/shared/contract/sandbox.ts';
import { StatusReporter } from './status-reporter.ts';
import type { TraceMessage } from './relays/trace-decoder.ts';
import { progressOf, type ProgressReport } from './traces/progress.ts';
import { TraceReceiver } from './traces/trace-receiver.ts';
import { TraceSender } from './traces/trace-sender.ts';
import { LieRepeater } from './accountability/repeated-lie.ts';
import { OrderSender } from './epoch/order-sender.ts';
import { RoomWriter } from './writing/room-writer.ts';

/** One member's session in a room. Only the runtime may use this class; features get a {@link RoomHandle}. */
export class RoomSession implements RoomHandle {
  readonly id: MemberId;
  readonly code: string;
  readonly founder: MemberId;
  readonly clock: Clock;
  readonly platform: MemberPlatform;
  readonly seat: Seat;
  readonly storage: MemberStorage;
  /** Whether this member replaces a seat whose disk was wiped. It has the old name and a new key. */
  readonly cameBackWiped: boolean;
  readonly lag: SessionOptions['lag'];

  readonly links: RoomLinks = new RoomLinks(this);
  readonly mesh: FaultyMesh;
  /** Checks every incoming message against the message table, and tracks each peer's budget for violations. */
  readonly guard: MessageGuard;
  readonly relays: RelayManager;
  readonly router: RoomRouter;
  readonly gossip: Gossip;
  readonly floodReports: FloodReports;

  readonly members = new MemberDirectory();
  readonly presence: PresenceTracker;
  readonly facilitatorPresence: FacilitatorPresence;
  readonly invitations: Invitations;
  readonly moderation: Moderation = new Moderation(this);
  readonly configStore: RoomConfigStore;
  readonly echoes: EchoCounter;
  readonly pairing: DevicePairing;

  readonly baseStates: BaseStateStore;
  readonly ends: EpochEndReports;
  readonly seatClaims: MembershipExchange;
  readonly shareKeys: ShareKeyCollector;
  readonly recordings: RecordingExchange;
  /** Tracks which replicas are Byzantine, from declarations and from evidence. */
  readonly forensics: RoomForensics;
  readonly controls: MemberReplicaControls;
  readonly files: RoomFiles;
  readonly freeze: RoomFreeze;
  readonly clockStop: ClockStop;
  readonly stretcher: TimeoutStretcher;
  readonly desk: RoomDesk;
  readonly writer: RoomWriter;
  readonly operations: OperationExchange;
  readonly orderSender: OrderSender;
  readonly lieRepeater: LieRepeater;
  readonly reporter: StatusReporter = new StatusReporter(this, (event) => this.#emit(event));
  readonly traceSender: TraceSender = new TraceSender(this);
  readonly traceReceiver: TraceReceiver = new TraceReceiver(this);
  run: EpochRun | null = null;
  machine: ReplicaMachineState | null = null;
  readonly #options: SessionOptions;
  readonly #listeners = new Set<(event: SessionEvent) => void>();
  #left = false;
  #isSecret = false;
  readonly #changed = (): void => this.#emit({ type: 'changed' });
  readonly #timeChanged = (): void => {
    this.run?.setTime(this.time);
    this.#changed();
  };

  constructor(options: SessionOptions) {
    const { mesh, clock, seat, activities } = options;
    this.#options = options;
    this.id = seat.id;
    this.code = options.code;
    this.founder = options.founder;
    this.clock = clock;
    this.platform = options.platform;
    this.seat = seat;
    this.storage = new MemberStorage(options);
    this.cameBackWiped = options.cameBackWiped;
    this.lag = options.lag;
    this.mesh = mesh;
    const parts = this.#sharedOptions();
    const { emit, send } = parts;
    this.controls = new MemberReplicaControls(this, {
      emit,
      isInExperiment: () => this.#options.group?.order.experiment !== undefined,
      onAction: (action) => this.writer.idle.noteAction(action),
      declare: () => {
        this.#declare();
        this.#changed();
      },
    });
    this.guard = this.#createGuard();
    this.relays = this.#createRelays();
    const { messenger } = this.relays;
    const routes = messageRoutesOf(this, emit);
    this.router = new RoomRouter({ messenger, table: this.guard.table, routes, activities });
    this.gossip = this.#createGossip();
    this.floodReports = new FloodReports(parts);
    this.facilitatorPresence = new FacilitatorPresence(parts);
    this.invitations = new Invitations(this.facilitatorPresence);
    const { router, members } = this;
    this.presence = this.#createPresence();
    this.configStore = new RoomConfigStore({
      ...parts,
      onNewest: (signed) => this.#passOn(signed),
      adopted: (event) => this.#adopt(event),
    });
    this.echoes = new EchoCounter({ ...parts, configStore: this.configStore });
    this.pairing = new DevicePairing({ ...parts, configStore: this.configStore });
    this.baseStates = new BaseStateStore({ ...parts, ends: () => this.ends.reports });
    this.ends = new EpochEndReports({ ...parts, router, baseStates: this.baseStates });
    this.seatClaims = new MembershipExchange({
      ...parts,
      storage: options.platform.browserStorage,
      isFacilitator: (member) => this.facilitators.includes(member),
      changed: () => this.#onMembershipChange(),
    });
    this.shareKeys = new ShareKeyCollector(parts, members, send);
    this.recordings = this.#createRecordings();
    this.forensics = this.#createForensics();
    this.files = new RoomFiles({
      ...parts,
      facilitators: () => this.trustedFacilitators,
      run: () => this.run,
    });
    this.freeze = new RoomFreeze(clock, this.#timeChanged);
    this.clockStop = new ClockStop(this, { isGroup: !!options.group, changed: this.#timeChanged });
    this.stretcher = new TimeoutStretcher(this, { isGroup: !!options.group });
    this.desk = new RoomDesk(this, emit);
    this.writer = new RoomWriter(this, this.#changed);
    this.operations = new OperationExchange(this, emit);
    this.orderSender = new OrderSender(this);
    this.lieRepeater = new LieRepeater(this);
    this.#listenTo(mesh);
  }

  #listenTo(mesh: SessionOptions['mesh']): void {
    mesh.onSections((from, sections) => {
      for (const section of sections) this.relays.messenger.onSection(from, section);
    });
    mesh.onLink((status) => this.#onLink(status));
  }

  /** The options that the session's parts have in common. Each part uses only the fields that it declares. */
  #sharedOptions() {
    return {
      ...this.#options,
      self: this.id,
      facilitators: () => this.facilitators,
      keyOf: (member: MemberId) => this.relays.keyOf(member),
      isRelayed: () => this.relays.messenger.clusterMembers !== null,
      linked: () => this.relays.messenger.linked(),
      send: (to: MemberId, ...messages: RoomMessage[]) => this.router.send(to, ...messages),
      broadcast: (message: RoomMessage) => this.router.broadcast(message),
      catchUpMessages: (peer: MemberId) => catchUpMessagesOf(this, peer),
      emit: (event: SessionEvent) => this.#emit(event),
      changed: this.#changed,
    };
  }

  #createGuard(): MessageGuard {
    return new MessageGuard({
      self: this.id,
      table: new MessageTable(this.#options.activities),
      clock: this.clock,
      rolesOf: (member) => this.#rolesOf(member),
      isReady: (from, type) =>
        !hasRuleIn(workerMessageRules, type) || (this.run?.isReadyFor(from, type) ?? true),
      muted: (member, ms) => this.#mute(member, ms),
      changed: this.#changed,
    });
  }

  #createRelays(): RelayManager {
    return new RelayManager({
      ...this.#options,
      now: () => roomTopologyOf(this),
      knows: (member) => this.members.get(member) !== undefined,
      hasScreen: (member) => this.traceSender.hasScreen(member),
      guard: this.guard,
      receive: (from, message) => this.#receive(from, message),
    });
  }

  #createGossip(): Gossip {
    return new Gossip({
      ...this.#sharedOptions(),
      items: () => gossipItemsOf(this),
      onSummary: (from, summary) => routeGossipSummary(this, from, summary),
    });
  }

  #createPresence(): PresenceTracker {
    const { router, members, facilitatorPresence } = this;
    const { messenger } = this.relays;
    return new PresenceTracker({
      ...this.#sharedOptions(),
      router,
      messenger,
      members,
      facilitatorPresence,
    });
  }

  #createRecordings(): RecordingExchange {
    return new RecordingExchange({
      ...this.#sharedOptions(),
      // A group follows the big room's facilitators, and not its first member.
      order: () => this.#options.group?.order ?? this.roomConfig,
      isLinked: (member) => this.links.isReachable(member),
    });
  }

  #createForensics(): RoomForensics {
    return new RoomForensics({
      ...this.#sharedOptions(),
      signer: this.seat.signer,
      storage: this.storage,
      nameOf: (id) => this.nameOf(id),
      broadcast: (message) => {
        if (!this.#isSecret) this.router.broadcast(message);
      },
      announce: (summary) => {
        if (!this.#isSecret) this.gossip.announce(summary);
      },
    });
  }

  /** Loads what the seat has stored about the room. The founder of a new room writes its first room config. */
  async begin(): Promise<void> {
    const { configStore } = this;
    await this.files.load();
    await configStore.load();
    if (this.id === this.founder && !configStore.newest) await configStore.update(() => ({}));
    this.stretcher.begin();
    this.#reportLater();
    this.relays.begin();
    const over = (): boolean => this.#left || this.run !== null;
    const emit = (device: DeviceReport): void => this.presence.reportDevice(device);
    if (this.#options.facts) new DeviceReporter({ ...this.#options, emit, over }).begin();
  }

  get facilitators(): readonly MemberId[] {
    return this.configStore.facilitators;
  }

  get isFacilitator(): boolean {
    return this.facilitators.includes(this.id);
  }

  /**
   * The members who may send facilitator messages, and so fetch recordings. A group's room has none: its first member
   * only signs the epochs.
   */
  get trustedFacilitators(): readonly MemberId[] {
    return this.#options.group ? [] : this.facilitators;
  }

  /** The newest room config with its signatures; `null` until the first one has arrived. */
  get signedConfig(): SignedRoomConfig | null {
    return this.configStore.newest;
  }

  /** The signed policy that covers {@link roomConfig}; `null` until the first room config has arrived. */
  get policy(): SignedPolicy | null {
    return this.configStore.newest?.policy ?? null;
  }

  get door(): Door {
    return this.policy?.door ?? initialOpenDoor;
  }

  get roomConfig(): RoomConfig | null {
    return this.configStore.newest?.roomConfig ?? null;
  }

  get presenter(): MemberId | null {
    const presenter = this.roomConfig?.presenter;
    return presenter && this.facilitators.includes(presenter) ? presenter : null;
  }

  /** Whether the policy puts `member` into the hall. A bot is in the hall if the person whose tab runs it is. */
  isInHall(member: MemberId): boolean {
    return isInHall(
      this.policy,
      this.roomConfig?.bots.find(({ id }) => id === member)?.tab ?? member,
    );
  }

  nameOf(member: MemberId): string {
    return this.moderation.nameOf(member);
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

  /**
   * While the roles of a lesson are secret, this tab does not report what its person does to the replica: no crash, no
   * fault, no lie, and no evidence against others. Afterwards it broadcasts all of that.
   */
  setSecret(isSecret: boolean): void {
    if (isSecret === this.#isSecret) return;
    this.#isSecret = isSecret;
    if (isSecret) return;
    this.#declare();
    for (const message of this.forensics.catchUpMessages()) this.router.broadcast(message);
    for (const { summary } of this.forensics.gossipItems()) this.gossip.announce(summary);
  }

  listen(listener: (event: SessionEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  channel<M extends TaggedMessage>(activity: Activity<unknown, M>): ActivityChannel<M> {
    return this.router.channel(activity);
  }

  /** Broadcasts a message to all other members. Screens may send only these types. */
  broadcast(message: Extract<RoomMessage, { type: 'lookBack' | 'invitation' }>): void {
    this.router.broadcast(message);
  }

  get wantsSeat(): boolean {
    return this.presence.wantsSeat;
  }

  setWantsSeat(wantsSeat: boolean): void {
    this.presence.setWantsSeat(wantsSeat);
    void this.run?.startReplicaIfWanted();
    this.#changed();
  }

  /** Records that the signaling server has reported a member as connected or disconnected. */
  noteMember(id: MemberId, update: { name?: string; present: boolean }): void {
    const isLinked = this.links.isUp(id);
    if (update.present) this.relays.arrived(id);
    this.presence.onServerReport(id, { ...update, isLinked });
    this.clockStop.update();
  }

  /** Says goodbye and stops everything. */
  leave(reason: CloseReason): void {
    if (this.#left) return;
    this.#left = true;
    this.operations.end();
    this.relays.end();
    this.stretcher.end();
    this.writer.close();
    this.lieRepeater.close();
    this.traceSender.cancelTimer();
    this.recordings.incarnations.close();
    this.run?.close();
    this.mesh.leave(reason);
  }

  /** Whether the replica has secret link faults. It must then look crashed, even to watchers, whose links are not cut. */
  get #isSecretlyCutOff(): boolean {
    return this.#isSecret && this.mesh.ownFaults.length > 0;
  }

  #rolesOf(member: MemberId): readonly SenderRole[] {
    if (this.moderation.rules.removed.has(member)) return [];
    const role = this.run?.membership.members.includes(member) ? 'seat' : 'watcher';
    return this.trustedFacilitators.includes(member) ? ['facilitator', role] : [role];
  }

  /** Handles a message that the guard let pass. */
  #receive(from: MemberId, message: ClassifiedSection): void {
    const { type, body } = message;
    if (this.#left) return;
    if (type === 'request' && this.#isSecretlyCutOff) return;
    if (hasRuleIn(workerMessageRules, type)) this.run?.deliver(from, type, body);
    else if (hasRuleIn(traceMessageRules, type)) {
      if (type === 'traceDelta') this.traceReceiver.onDelta(from, message);
      else this.#onTrace(from, this.#decodeTrace(from, type, body));
    } else void this.router.dispatch(from, message).then((why) => why && this.#refuse(from, why));
  }

  /** Decodes a trace message; `null` if it is invalid or belongs to another epoch. */
  #decodeTrace(from: MemberId, type: TraceMessageType, body: Uint8Array): TraceMessage | null {
    const decoder = this.run?.traceDecoder;
    const sender = this.#options.runInTab?.(from)?.traceDecoder;
    const decoded =
      from === this.id ? decoder?.decodeOwnBatch(body) : decoder?.decode(type, body, sender);
    if (decoded?.ok) return decoded.value;
    if (decoded) this.#refuse(from, refusalForDecodeError(decoded.error));
    return null;
  }

  #onTrace(from: MemberId, message: TraceMessage | null): void {
    const { run } = this;
    if (!run || !message) return;
    switch (message.type) {
      case 'steps':
        if (from === this.id) this.seatClaims.learn(message.summary);
        this.#onProgress(from, progressOf(message));
        return this.#emit({ type: 'steps', from, batch: message });
      case 'progress':
        return this.#onProgress(from, message);
      case 'machine':
        this.relays.reported(from, message);
        return this.#emit({ type: 'machine', from, report: message });
      case 'store':
        this.#emit(
          run.seated ? { type: 'otherStore', from, report: message } : { ...message, from },
        );
    }
  }

  #onProgress(from: MemberId, progress: ProgressReport): void {
    // A facilitator's screen gets traces from across a partition, but its forensics must not use them.
    if (!this.mesh.isOnOtherSide(from)) this.forensics.compare(from, progress);
    this.lieRepeater.onProgress(from, progress);
  }

  #refuse(from: MemberId, refusal: GuardRefusal): void {
    if (from !== this.id) this.guard.budgets.refuse(from, refusal);
  }

  /** Closes the link to a flooding member for `ms`. Merely ignoring it would still cost an event for each frame. */
  #mute(member: MemberId, ms: number): void {
    const { dialler, clock, platform } = this.#options;
    platform.warn(`Member ${member} sent too much. This tab does not listen for ${ms / 1_000} s.`);
    dialler.drop(member, mutedCloseReason);
    this.floodReports.muted(member, ms);
    clock.setTimeout(() => {
      const tab = this.roomConfig?.bots.find(({ id }) => id === member)?.tab ?? member;
      if (this.#rolesOf(member).length > 0) dialler.dial(member, tab);
    }, ms + 1);
  }

  #onLink(status: LinkStatus): void {
    const { peer, state, since } = status;
    if (state === 'up') {
      this.presence.greet(peer, since);
      this.reporter.onLinkUp(peer);
    } else this.facilitatorPresence.onLinkLost(peer);
    // With relays, links are dropped on purpose. Then only the signaling server says who is gone.
    const mustBeLinked = !this.roomConfig?.relayed || this.isInHall(peer);
    const isGone = mustBeLinked || this.presence.onlyLinked.get(peer);
    if (state === 'down' && isGone) this.members.note(peer, { present: false });
    this.relays.onLinkStatus(status);
    if (state !== 'connecting') this.presence.linksChanged();
    if (this.relays.needs(status)) this.#emit({ type: 'link', status });
    this.#changed();
  }

  /** An order must not wait for a request, so its signer and the relay tree send it whole. Other links announce it. */
  #passOn(signed: SignedRoomConfig): void {
    const { messenger } = this.relays;
    const isSigner = policySignerOf(signed.policy) === this.id;
    const recipients = isSigner ? messenger.linked() : messenger.branches;
    this.router.multicast(recipients, { type: 'roomConfig', signed });
    this.gossip.announce(configSummaryOf(signed), recipients);
  }

  #adopt(event: RoomConfigUpdate): void {
    if (this.#left) return;
    const { roomConfig } = event;
    // People join one by one, but all workers start at once, and the server may be gone by then. They report a failure.
    const { protocol } = roomConfig.genesis?.genesis ?? roomConfig;
    this.platform.fetchCode(['workers', protocol]).catch(() => undefined);
    this.controls.followHeals(roomConfig.heals);
    if (roomConfig.genesis) this.#enter(roomConfig.genesis.genesis);
    if (!roomConfig.lies) this.controls.stopLying();
    this.stretcher.update();
    this.freeze.apply(roomConfig);
    this.clockStop.update();
    this.pairing.followFacilitators();
    this.#emit({ type: 'roomConfig', ...event });
    const otherSide = otherPartitionSide(roomConfig.partition, this.id);
    if (this.mesh.setOtherSide(otherSide, this.facilitators)) this.#declare();
    this.#changed();
  }

  #enter(genesis: Genesis): void {
    if (this.run && genesisDigest(this.run.genesis) === genesisDigest(genesis)) return;
    this.operations.end();
    this.run?.close();
    this.machine = null;
    // Link faults end with their cluster. The next may have other members, or give this tab no seat and so no *Reconnect*.
    this.mesh.heal();
    this.mesh.setBaseDelay(timingOf(genesis.profile).flightTicks);
    const run = new EpochRun(genesis, this.seat, this, (event) => this.#onEpoch(run, event));
    this.run = run;
    this.seatClaims.begin(run);
    this.operations.begin(run);
    this.forensics.begin(run);
    hastenFirstElection(this, run);
    run.setTime(this.time);
    run.setDevice(this.controls.device);
    const { carried } = genesis;
    if (carried) this.baseStates.serve(carried.state);
    void run.begin((stopped) =>
      carried ? this.baseStates.obtain(carried.state, { signal: stopped }) : Promise.resolve(null),
    );
    this.#emit({ type: 'epoch', run });
    this.reporter.onEpoch();
  }

  #onMembershipChange(): void {
    // A tab without a seat has no button that ends its link faults.
    if (!this.run?.seated && this.mesh.ownFaults.length > 0)
      this.controls.perform({ type: 'healLinks' });
    this.#changed();
  }

  #onEpoch(run: EpochRun, event: EpochEvent): void {
    switch (event.type) {
      case 'send':
        for (const { to, sections } of event.dispatches) {
          for (const member of to) this.relays.messenger.send(member, sections);
        }
        return;
      case 'condition':
        this.machine = event.state;
        if (['crashed', 'halted'].includes(event.state.condition)) this.desk.onReplicaDown();
        this.reporter.report();
        return this.#changed();
      case 'desk':
      case 'deed':
      case 'receipt':
      case 'waiting':
        return this.desk.onReplicaEvent(event);
      case 'unstored':
        // Tell the others at once about the first unstored write. Later counts go with the regular report.
        return this.reporter.reportChange((event.unstored?.writes ?? 0) > 1 ? 'own screen' : 'all');
      case 'trace': {
        const decoded = this.#decodeTrace(this.id, 'steps', event.bytes);
        const batch = decoded?.type === 'steps' ? decoded : null;
        // Send the trace to the other screens. This tab's own screen gets it directly, below.
        if (run.seated && !this.#isSecretlyCutOff) this.traceSender.send(run, event.bytes, batch);
        this.reporter.traced(batch);
        this.#onTrace(this.id, batch);
        if (event.notes.length > 0) this.#emit({ type: 'noted', notes: event.notes });
        return run.machine?.traceTaken(this.traceSender.mostDetailWanted);
      }
      case 'store':
        this.operations.onExecuted(event.clients);
        if (event.isCrowded) this.orderSender.onCrowded();
        return this.reporter.onStore(run, event);
      case 'ended':
        return void this.ends.reportOwn(run.setting.cluster, event);
      case 'called':
      case 'requested':
        return this.operations.onOwnEvent(event);
      case 'settled':
        this.operations.onOwnEvent(event);
        return this.#emit(event);
      case 'stepped':
      case 'watched':
        return this.#emit(event);
      case 'refused':
        return this.#refuse(event.from, event.as);
      case 'read':
        return this.guard.tick();
      case 'behaved':
      case 'statementsRefused':
        return this.#changed();
      case 'prints':
        return this.files.addPrints(event.lines);
      case 'hung':
        // If the replica hung while it ran a custom lie, blame the lie: disable it and restart.
        if (this.forensics.endOwnLie(hungWorkerFailure)) void run.restart();
        return;
      case 'liesMissing':
        // The worker cannot run the lies, so withdraw the declaration: no screen may show an honest replica as a liar.
        return this.forensics.behave([]);
      default:
        return this.forensics.onReplicaEvent(event);
    }
  }

  #declare(): void {
    this.reporter.declareFaults();
    this.reporter.report();
    // Publish a trace now: after a heal, screens must see the partitioned log before a new leader overwrites it.
    if (!this.#isSecret) this.run?.machine?.askForTrace();
  }

  #reportLater(): void {
    if (this.#left) return;
    const members = this.relays.messenger.linked().length + 1;
    this.reporter.tick(members);
    this.facilitatorPresence.tick();
    this.invitations.tick();
    this.pairing.tick();
    this.clockStop.tick();
    this.writer.tick();
    this.orderSender.tick();
    this.recordings.incarnations.tick();
    this.presence.remind();
    if (this.facilitatorPresence.isAbandoned) this.freeze.suspend();
    else this.freeze.resume();
    this.clock.setTimeout(
      () => this.#reportLater(),
      reportIntervalMsFor(members),
      periodicCheckSlackMs,
    );
  }

  #emit(event: SessionEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
