/**
 * One member in one room. It builds the parts, and joins them to the links, the room config and the running epoch. The
 * parts get their messages from the router (routes.ts). Any kind of link will do: WebRTC, or loopback in one page.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { type Door, isInHall, openDoor, type SignedOrder } from '#signaling/rules/authority.ts';
import type { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { MachineState } from '#runtime/tab/replica/replica-machine.ts';
import { checkSlackMs } from '#runtime/tab/clock.ts';
import { otherSide, type RoomConfig } from './config/room-config.ts';
import { Attendance } from './config/attendance.ts';
import { RoomConfigStore, type Adopted } from './config/config-store.ts';
import { Pairing } from './config/pairing.ts';
import { TabControls } from './controls.ts';
import { RoomForensics } from './accountability/forensics.ts';
import { ShareKeyRound } from './accountability/share-key-round.ts';
import { DeviceReporter, type DeviceReport } from './entry/device.ts';
import { BaseStates } from './epoch/base-state.ts';
import { EpochEnds } from './epoch/epoch-ends.ts';
import { type EpochEvent, EpochRun } from './epoch/epoch-run.ts';
import { Freeze } from './epoch/freeze.ts';
import { genesisDigest, type Genesis } from './epoch/genesis.ts';
import { RoomFiles } from './files/room-files.ts';
import { mutedWords, refusalFor, type GuardRefusal } from './guard/budgets.ts';
import { Guard } from './guard/guard.ts';
import { Overspenders } from './guard/overspenders.ts';
import type { SenderRole } from './guard/rule.ts';
import { sectionOfBody, type Typed } from './guard/sections.ts';
import { isOf, MessageTable, traceRows, workerRows, type TraceType } from './guard/table.ts';
import { Invitations } from './invitations.ts';
import { Members } from './members.ts';
import { MembershipExchange } from './membership-exchange.ts';
import type { RoomMessage } from './messages.ts';
import { PresenceTracker } from './presence.ts';
import { Recordings } from './recording/recordings.ts';
import { RoomRouter } from './router.ts';
import { greetingOf, routesOf } from './routes.ts';
import { Relays, roomNow } from './relays/relays.ts';
import { reportPauseMs } from './reports.ts';
import { LinearizabilityCheck } from './epoch/linearizability-check.ts';
import { Moderation } from './moderation/moderation.ts';
import type { SessionEvent } from './session-events.ts';
import type { SessionOptions } from './session-options.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { silentFailure } from '#protocols/shared/contract/sandbox.ts';
import { Reporter } from './reporter.ts';

export class RoomSession {
  readonly id: MemberId;
  readonly options: SessionOptions;
  readonly mesh: FaultyMesh;
  /** Checks everything that arrives against the table, and keeps each peer's budget. */
  readonly guard: Guard;
  readonly relays: Relays;
  readonly router: RoomRouter;
  readonly overspenders: Overspenders;

  readonly members = new Members();
  readonly presence: PresenceTracker;
  readonly attendance: Attendance;
  readonly invitations: Invitations;
  readonly moderation: Moderation = new Moderation(this);
  readonly configStore: RoomConfigStore;
  readonly pairing: Pairing;

  readonly bases: BaseStates;
  readonly ends: EpochEnds;
  readonly seatClaims: MembershipExchange;
  readonly shareKeys: ShareKeyRound;
  readonly recordings: Recordings;
  /** Who lies, by declaration and by evidence. */
  readonly forensics: RoomForensics;
  /** What this member's person can do to its replica. */
  readonly controls: TabControls;
  readonly files: RoomFiles;
  readonly freeze: Freeze;
  readonly reporter: Reporter = new Reporter(this, (news) => this.#tell(news));
  run: EpochRun | null = null;
  machine: MachineState | null = null;
  /** Whether one order explains what the clients of this epoch saw. */
  linearizability: LinearizabilityCheck | null = null;
  readonly #listeners = new Set<(news: SessionEvent) => void>();
  #left = false;
  #isSecret = false;
  readonly #changed = (): void => this.#tell({ type: 'changed' });

  constructor(options: SessionOptions) {
    const { mesh, clock, seat, activities } = options;
    this.options = options;
    this.id = seat.id;
    this.mesh = mesh;
    const parts = this.#sharedOptions();
    const { tell, say, broadcast } = parts;
    this.controls = new TabControls(this, {
      tell,
      declare: () => {
        this.#declare();
        this.#changed();
      },
    });
    this.guard = this.#createGuard();
    this.relays = this.#createRelays();
    const { messenger } = this.relays;
    const routes = routesOf(this, tell);
    this.router = new RoomRouter({ messenger, table: this.guard.table, routes, activities });
    this.overspenders = new Overspenders(parts);
    this.attendance = new Attendance(parts);
    this.invitations = new Invitations(this.attendance);
    const { router, members, attendance } = this;
    this.presence = new PresenceTracker({ ...parts, router, messenger, members, attendance });
    this.configStore = new RoomConfigStore({
      ...parts,
      heard: (signed) => broadcast({ type: 'roomConfig', signed }),
      adopted: (news) => this.#adopt(news),
    });
    this.pairing = new Pairing({ ...parts, configStore: this.configStore });
    this.bases = new BaseStates(seat, clock, (state) => broadcast({ type: 'stateWanted', state }));
    this.ends = new EpochEnds({ ...parts, router, bases: this.bases });
    this.seatClaims = new MembershipExchange({
      ...parts,
      notes: options.platform.browserStorage,
      isFacilitator: (member) => this.facilitators.includes(member),
    });
    this.shareKeys = new ShareKeyRound(parts, members, say);
    this.recordings = new Recordings(parts, this.configStore, say);
    this.forensics = new RoomForensics({
      ...parts,
      signer: seat.signer,
      broadcast: (message) => {
        if (!this.#isSecret) broadcast(message);
      },
    });
    this.files = new RoomFiles({ ...parts, run: () => this.run });
    this.freeze = new Freeze(clock, (frozen) => {
      this.run?.setFrozen(frozen);
      this.#changed();
    });
    mesh.onSections((from, sections) => {
      for (const section of sections) messenger.onSection(from, section);
    });
    mesh.onLink((status) => this.#onLink(status));
  }

  /** Each part takes from these what its own options name. */
  #sharedOptions() {
    return {
      ...this.options,
      self: this.id,
      facilitators: () => this.facilitators,
      keyOf: (member: MemberId) => this.relays.keyOf(member),
      isRelayed: () => this.relays.messenger.clusterMembers !== null,
      say: (to: MemberId, message: RoomMessage) => this.router.send(to, message),
      broadcast: (message: RoomMessage) => this.router.broadcast(message),
      greeting: () => greetingOf(this),
      tell: (news: SessionEvent) => this.#tell(news),
      changed: this.#changed,
    };
  }

  #createGuard(): Guard {
    return new Guard({
      self: this.id,
      table: new MessageTable(this.options.activities),
      clock: this.options.clock,
      rolesOf: (member) => this.#rolesOf(member),
      isReady: (from, type) =>
        !isOf(workerRows, type) || (this.run?.isReadyFor(from, type) ?? true),
      muted: (member, ms) => this.#mute(member, ms),
      changed: this.#changed,
    });
  }

  #createRelays(): Relays {
    return new Relays({
      ...this.options,
      now: () => roomNow(this),
      knows: (member) => this.members.get(member) !== undefined,
      guard: this.guard,
      receive: (from, message) => this.#receive(from, message),
    });
  }

  /** Loads what the seat has stored about the room. The founder of a new room writes its first room config. */
  async begin(): Promise<void> {
    const { configStore } = this;
    await this.files.load();
    await configStore.load();
    if (this.id === this.founder && !configStore.newest) await configStore.order(() => ({}));
    this.#reportLater();
    this.relays.begin();
    const over = (): boolean => this.#left || this.run !== null;
    const tell = (device: DeviceReport): void => this.presence.reportDevice(device);
    if (this.options.facts) new DeviceReporter({ ...this.options, tell, over }).begin();
  }

  /** Who opened the room. It never changes, and all authority comes from its key. */
  get founder(): MemberId {
    return this.options.founder;
  }

  /** All who may give orders: the founder, then the deputies. */
  get facilitators(): readonly MemberId[] {
    return this.configStore.facilitators;
  }

  get isFacilitator(): boolean {
    return this.facilitators.includes(this.id);
  }

  /** The policy that signs {@link roomConfig}; `null` before the first. */
  get order(): SignedOrder | null {
    return this.configStore.newest?.order ?? null;
  }

  get door(): Door {
    return this.order?.door ?? openDoor;
  }

  get roomConfig(): RoomConfig | null {
    return this.configStore.newest?.roomConfig ?? null;
  }

  /** The facilitator who presents lessons; `null` if there are none, or if that deputy was withdrawn. */
  get conductor(): MemberId | null {
    const conductor = this.roomConfig?.conductor;
    return conductor && this.facilitators.includes(conductor) ? conductor : null;
  }

  /** Whether the policy puts `member` into the hall. A bot is where the person of its tab is. */
  isInHall(member: MemberId): boolean {
    return isInHall(
      this.order,
      this.roomConfig?.bots.find(({ id }) => id === member)?.tab ?? member,
    );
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
    for (const message of this.forensics.known()) this.router.broadcast(message);
  }

  /** Calls `listener` with every event. Returns a function that stops this. */
  listen(listener: (news: SessionEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  setWantsSeat(wantsSeat: boolean): void {
    this.presence.setWantsSeat(wantsSeat);
    this.#changed();
  }

  /** A member that the signaling server announced or lost. */
  noteMember(id: MemberId, news: { name?: string; present: boolean }): void {
    const linked = this.mesh.links().some(({ peer, state }) => peer === id && state === 'up');
    if (news.present) this.relays.arrived(id);
    if (this.members.note(id, { ...news, present: news.present || linked })) this.#changed();
  }

  /** Says goodbye and stops everything. */
  leave(reason: CloseReason): void {
    if (this.#left) return;
    this.#left = true;
    this.relays.end();
    this.run?.close();
    this.mesh.leave(reason);
  }

  /** Such a replica is as silent as a crashed one, also for watchers, whose links it has not cut. */
  get #isSecretlyCutOff(): boolean {
    return this.#isSecret && this.mesh.ownFaults.length > 0;
  }

  #rolesOf(member: MemberId): readonly SenderRole[] {
    if (this.door.removed.includes(member)) return [];
    const role = this.run?.membership.members.includes(member) ? 'seat' : 'watcher';
    return this.facilitators.includes(member) ? ['facilitator', role] : [role];
  }

  /** Handles a message that the guard let pass. */
  #receive(from: MemberId, message: Typed): void {
    const { type, body } = message;
    if (this.#left) return;
    if (type === 'request' && this.#isSecretlyCutOff) return;
    if (isOf(workerRows, type)) this.run?.deliver(from, type, body);
    else if (isOf(traceRows, type)) this.#onTrace(from, type, body);
    else void this.router.dispatch(from, message).then((why) => why && this.#refuse(from, why));
  }

  #onTrace(from: MemberId, type: TraceType, body: Uint8Array): void {
    const { run } = this;
    if (!run) return;
    const decoded = run.intake.decode(type, body);
    if (!decoded.ok) return this.#refuse(from, refusalFor(decoded.error));
    const said = decoded.value;
    if (!said) return;
    if (said.type === 'machine') this.relays.reported(from, said);
    if (said.type === 'steps') {
      if (from === this.id) this.seatClaims.learn(said.summary);
      this.forensics.compare(from, said.summary);
      this.#tell({ type: 'steps', from, batch: said });
    } else if (said.type === 'machine') this.#tell({ type: 'machine', from, report: said });
    else if (!run.seated) this.#tell({ ...said, from });
  }

  #refuse(from: MemberId, refusal: GuardRefusal): void {
    if (from !== this.id) this.guard.budgets.refuse(from, refusal);
  }

  /** A closed link costs this page nothing, while an ignored one still costs an event for each frame. */
  #mute(member: MemberId, ms: number): void {
    const { dialler, clock, platform } = this.options;
    platform.warn(`Member ${member} sent too much. This tab does not listen for ${ms / 1_000} s.`);
    dialler.drop(member, mutedWords);
    this.overspenders.muted(member, ms);
    clock.setTimeout(() => {
      const tab = this.roomConfig?.bots.find(({ id }) => id === member)?.tab ?? member;
      if (this.#rolesOf(member).length > 0) dialler.dial(member, tab);
    }, ms + 1);
  }

  #onLink(status: LinkStatus): void {
    const { peer, state, since } = status;
    if (state === 'up') {
      this.presence.greet(peer, since);
      this.reporter.forget();
    }
    // With relays, links are dropped on purpose. Then only the signaling server says who is gone.
    const mustBeLinked = !this.roomConfig?.relayed || this.isInHall(peer);
    if (state === 'down' && mustBeLinked) this.members.note(peer, { present: false });
    this.relays.heard(status);
    if (state !== 'connecting') this.presence.linksChanged();
    if (this.relays.needs(status)) this.#tell({ type: 'link', status });
    this.#changed();
  }

  #adopt(news: Adopted): void {
    if (this.#left) return;
    const { roomConfig } = news;
    this.controls.followHeals(roomConfig.heals);
    if (roomConfig.genesis) this.#enter(roomConfig.genesis.genesis);
    this.run?.setStoppers(roomConfig.next ? 'anybody' : this.facilitators);
    if (!roomConfig.lies && this.forensics.isLying) this.forensics.behave([]);
    if (!roomConfig.lies) this.controls.stopLyingDisk();
    this.freeze.order(roomConfig);
    this.#tell({ type: 'roomConfig', ...news });
    if (this.mesh.setOtherSide(otherSide(roomConfig.partition, this.id))) this.#declare();
    this.#changed();
  }

  #enter(genesis: Genesis): void {
    if (this.run && genesisDigest(this.run.genesis) === genesisDigest(genesis)) return;
    this.run?.close();
    this.machine = null;
    this.mesh.setFlight(timingOf(genesis.profile).flightTicks);
    const run = new EpochRun(genesis, this.options.seat, this, (news) => this.#onEpoch(run, news));
    this.run = run;
    this.seatClaims.begin(run);
    this.linearizability = new LinearizabilityCheck(this.id, this, run, this.options);
    this.forensics.begin(run);
    run.setFrozen(this.freeze.frozen);
    run.setDevice(this.controls.device);
    const { carried } = genesis;
    void run.begin((stopped) =>
      carried ? this.bases.obtain(carried.state, stopped) : Promise.resolve(null),
    );
    this.#tell({ type: 'epoch', run });
  }

  #onEpoch(run: EpochRun, news: EpochEvent): void {
    switch (news.type) {
      case 'send':
        for (const { to, sections } of news.dispatches) {
          for (const member of to) this.relays.messenger.say(member, sections);
        }
        return;
      case 'condition':
      case 'waiting':
        if (news.type === 'condition') this.machine = news.state;
        this.reporter.report();
        return this.#changed();
      case 'unstored':
        // The others hear at once that there are such writes, and their number with the regular report.
        return this.reporter.reportChange((news.unstored?.writes ?? 0) > 1 ? 'own screen' : 'all');
      case 'trace':
        // For all screens; this tab's own shows it at once.
        if (run.seated && !this.#isSecretlyCutOff)
          this.relays.messenger.tellScreens(sectionOfBody('steps', news.bytes));
        this.reporter.traced();
        this.#onTrace(this.id, 'steps', news.bytes);
        return run.machine?.traceTaken();
      case 'store':
        if (this.linearizability) this.linearizability.executed = news.clients;
        return this.reporter.onStore(run, news);
      case 'ended':
        return void this.ends.reportOwn(run.setting.cluster, news);
      case 'settled':
      case 'watched':
        return this.#tell(news);
      case 'refused':
        return this.#refuse(news.from, news.as);
      case 'read':
        return this.guard.look();
      case 'behaved':
        return this.#changed();
      case 'prints':
        return this.files.addPrints(news.lines);
      case 'hung':
        // The replica was not at fault, if it ran a written lie.
        if (this.forensics.endOwnLie(silentFailure)) void run.restart();
        return;
      case 'liesMissing':
        // No screen may call a replica a liar that is honest.
        return this.forensics.behave([]);
      default:
        return this.forensics.onReplicaNews(news);
    }
  }

  #declare(): void {
    this.reporter.declareFaults();
    this.reporter.report();
    // After a healing, screens must hear the log of the time of the cut, before a new leader replaces it.
    if (!this.#isSecret) this.run?.machine?.askForTrace();
  }

  #reportLater(): void {
    if (this.#left) return;
    const members = this.relays.messenger.linked().length + 1;
    this.reporter.tick(members);
    this.attendance.look();
    this.invitations.look();
    this.pairing.look();
    this.presence.remind();
    if (this.attendance.isAbandoned) this.freeze.suspend();
    else this.freeze.resume();
    this.options.clock.setTimeout(() => this.#reportLater(), reportPauseMs(members), checkSlackMs);
  }

  #tell(news: SessionEvent): void {
    for (const listener of this.#listeners) listener(news);
  }
}
