/**
 * One member in one room: what it hears over its links, its part in the epoch, and its controls. All data of a screen
 * and all its buttons go through this class. Any kind of link will do: WebRTC, or loopback in one page.
 */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ValuePart } from '#runtime/tab/worker-messages.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { type Door, isInHall, openDoor, type SignedOrder } from '#signaling/rules/authority.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { decodeJson } from '#runtime/host/wire.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import type { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { MachineState } from '#runtime/tab/replica/replica-machine.ts';
import { checkSlackMs } from '#runtime/tab/clock.ts';
import { otherSide, type Charter } from './charter/charter.ts';
import type { Adopted } from './charter/charter-keeper.ts';
import { TabControls, type ControlsNews } from './controls.ts';
import { RoomForensics } from './accountability/forensics.ts';
import type { ProvedFork } from './accountability/evidence-archive.ts';
import { DeviceReporter, type DeviceReport } from './entry/device.ts';
import { type EpochNews, EpochRun } from './epoch/epoch-run.ts';
import { Freeze } from './epoch/freeze.ts';
import { genesisDigest, type Genesis } from './epoch/genesis.ts';
import { RoomFiles } from './files/room-files.ts';
import { Gossip } from './relays/gossip.ts';
import { mutedWords, refusalFor, type GuardRefusal } from './guard/budgets.ts';
import { Guard } from './guard/guard.ts';
import { sectionOfBody, type Typed } from './guard/sections.ts';
import {
  isOf,
  roomRows,
  roomSchemas,
  traceRows,
  workerRows,
  type SenderRole,
  type TraceType,
} from './guard/table.ts';
import type { RoomMessage, Declaration, MachineReport, LookBackOrder } from './messages.ts';
import { Relays, roomNow } from './relays/relays.ts';
import { declaredFaults, reportPauseMs } from './reports.ts';
import { Inquiry } from './epoch/inquiry.ts';
import { Moderation } from './moderation/moderation.ts';
import type { SessionOptions } from './session-options.ts';
import type { Farewell } from '#runtime/mesh/farewells.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import { silentFailure } from '#protocols/shared/contract/sandbox.ts';
import type { BankingMessage } from '#features/banks/device/messages.ts';
import type { PrintingMessage } from '#features/printer/device/messages.ts';
import type { Settled } from '#runtime/tab/client/client-machine.ts';
import { Reporter } from './reporter.ts';

/** Events of a session, for screens and tests. */
export type SessionNews =
  /** Something has changed that listeners read again as a whole: members, links, charter, phase, machine or device. */
  | { readonly type: 'changed' }
  | ({ readonly type: 'charter' } & Adopted)
  | { readonly type: 'steps'; readonly from: ReplicaId; readonly batch: TraceBatch<unknown> }
  | { readonly type: 'machine'; readonly from: ReplicaId; readonly report: MachineReport }
  /** Faults that a member declares for its links. They may cut it off. */
  | { readonly type: 'faults'; readonly from: ReplicaId; readonly faults: readonly LinkFault[] }
  /** The store: of this tab's replica, or of a voter if this tab has no copy. */
  | {
      readonly type: 'store';
      readonly from: ReplicaId;
      readonly entries: readonly (readonly [key: string, value: string])[];
      /** Who wrote each of `entries`, as far as `from` knows. */
      readonly writers: readonly (MemberId | null)[];
      /** For each of `entries` the parts of its value; none if its writer wrote all of it. */
      readonly parts?: readonly (readonly ValuePart[])[];
      readonly total: number;
    }
  | ControlsNews
  | Settled
  | Extract<EpochNews, { type: 'watched' }>
  | { readonly type: 'epoch'; readonly run: EpochRun }
  | ((LookBackOrder | LessonMessage | PrintingMessage | BankingMessage) & {
      readonly from: MemberId;
    })
  | { readonly type: 'link'; readonly status: LinkStatus }
  /** What a member declares about the honesty of its replica. */
  | {
      readonly type: 'declared';
      readonly from: MemberId;
      readonly before: Declaration;
      readonly declaration: Declaration;
    }
  | { readonly type: 'convicted'; readonly evidence: Evidence }
  /** `replica` claims another decision of `slot` than this tab's replica, and has not shown votes for it. */
  | { readonly type: 'doubt'; readonly replica: ReplicaId; readonly slot: number }
  /** Two ledgers contradict each other. Sent again when more is known. */
  | { readonly type: 'forked'; readonly fork: ProvedFork };

export class RoomSession {
  readonly id: MemberId;
  readonly options: SessionOptions;
  readonly mesh: FaultyMesh;
  readonly gossip: Gossip;
  readonly relays: Relays;
  readonly moderation: Moderation = new Moderation(this);
  /** Who lies, by declaration and by evidence. */
  readonly forensics: RoomForensics;
  /** Checks everything that arrives against the table, and keeps each peer's budget. */
  readonly guard: Guard;
  /** What this member's person can do to its replica. */
  readonly controls: TabControls;
  readonly files: RoomFiles;
  run: EpochRun | null = null;
  machine: MachineState | null = null;
  /** Whether one order explains what the clients of this epoch saw. */
  inquiry: Inquiry | null = null;
  readonly #listeners = new Set<(news: SessionNews) => void>();
  readonly freeze: Freeze;
  readonly reporter: Reporter = new Reporter(this, (news) => this.#tell(news));
  #left = false;
  #isSecret = false;
  readonly #changed = (): void => this.#tell({ type: 'changed' });

  constructor(options: SessionOptions) {
    const { mesh, clock, seat } = options;
    this.options = options;
    this.id = seat.id;
    this.mesh = mesh;
    this.controls = new TabControls(this, {
      tell: (news) => this.#tell(news),
      declare: () => {
        this.#declare();
        this.#changed();
      },
    });
    this.guard = this.#createGuard();
    this.relays = new Relays({
      ...options,
      now: () => roomNow(this),
      knows: (member) => this.gossip.members.get(member) !== undefined,
      guard: this.guard,
      receive: (from, message) => this.#receive(from, message),
    });
    this.forensics = new RoomForensics({
      self: this.id,
      signer: seat.signer,
      platform: options.platform,
      say: (to, message) => this.gossip.say(to, message),
      tellAll: (message) => {
        if (!this.#isSecret) this.gossip.tellAll(message);
      },
      tell: (news) => this.#tell(news),
    });
    this.files = new RoomFiles({
      ...options,
      self: this.id,
      run: () => this.run,
      facilitators: () => this.facilitators,
      tellAll: (message) => this.gossip.tellAll(message),
      changed: this.#changed,
    });
    this.gossip = new Gossip({
      ...options,
      messenger: this.relays.messenger,
      keyOf: (member) => this.relays.keyOf(member),
      adopted: (news) => this.#adopt(news),
      declared: (from, cluster, faults) => {
        if (cluster === this.run?.setting.cluster) this.#tell({ type: 'faults', from, faults });
      },
      forScreens: (news) => this.#tell(news),
      steppedByHand: () => this.freeze.prolong(),
      histories: (from, said) => void this.inquiry?.onMessage(from, said),
      forensics: (from, message) => this.forensics.receive(from, message),
      files: (from, said) => this.files.onMessage(from, said),
      known: () => [...this.files.known(), ...(this.#isSecret ? [] : this.forensics.known())],
      changed: this.#changed,
    });
    this.freeze = new Freeze(clock, (frozen) => {
      this.run?.setFrozen(frozen);
      this.#changed();
    });
    mesh.onSections((from, sections) => {
      for (const section of sections) this.relays.messenger.onSection(from, section);
    });
    mesh.onLink((status) => this.#onLink(status));
  }

  #createGuard(): Guard {
    return new Guard({
      self: this.id,
      clock: this.options.clock,
      rolesOf: (member) => this.#rolesOf(member),
      isReady: (from, type) =>
        !isOf(workerRows, type) || (this.run?.isReadyFor(from, type) ?? true),
      muted: (member, ms) => this.#mute(member, ms),
      changed: this.#changed,
    });
  }

  /** Loads what the seat has stored about the room. The founder of a new room writes its first charter. */
  async begin(): Promise<void> {
    const { keeper } = this.gossip;
    await this.files.load();
    await keeper.load();
    if (this.id === this.founder && !keeper.newest) await keeper.order(() => ({}));
    this.#reportLater();
    this.relays.begin();
    const over = (): boolean => this.#left || this.run !== null;
    const tell = (device: DeviceReport): void => this.gossip.tellDevice(device);
    if (this.options.facts) new DeviceReporter({ ...this.options, tell, over }).begin();
  }

  /** Who opened the room. It never changes, and all authority comes from its key. */
  get founder(): MemberId {
    return this.options.founder;
  }

  /** All who may give orders: the founder, then the deputies. */
  get facilitators(): readonly MemberId[] {
    return this.gossip.keeper.facilitators;
  }

  get isFacilitator(): boolean {
    return this.facilitators.includes(this.id);
  }

  /** The order that signed {@link charter}; `null` before the first. */
  get order(): SignedOrder | null {
    return this.gossip.keeper.newest?.order ?? null;
  }

  get door(): Door {
    return this.order?.door ?? openDoor;
  }

  get charter(): Charter | null {
    return this.gossip.keeper.newest?.charter ?? null;
  }

  /** The facilitator who conducts lessons; `null` if there are none, or if that deputy was withdrawn. */
  get conductor(): MemberId | null {
    const conductor = this.charter?.conductor;
    return conductor && this.facilitators.includes(conductor) ? conductor : null;
  }

  /** Whether the order puts `member` into the hall. A bot is where the person of its tab is. */
  isInHall(member: MemberId): boolean {
    return isInHall(this.order, this.charter?.bots.find(({ id }) => id === member)?.tab ?? member);
  }

  get isSecret(): boolean {
    return this.#isSecret;
  }

  /**
   * While the roles of a lesson are secret, this tab tells nobody what its person does to the replica: no crash, no
   * fault, no lie, and no evidence against others. Afterwards it tells all of that.
   */
  setSecret(isSecret: boolean): void {
    if (isSecret === this.#isSecret) return;
    this.#isSecret = isSecret;
    if (isSecret) return;
    this.#declare();
    for (const message of this.forensics.known()) this.gossip.tellAll(message);
  }

  /** Calls `listener` with all news. Returns a function that stops this. */
  listen(listener: (news: SessionNews) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  setWantsSeat(wantsSeat: boolean): void {
    this.gossip.setWantsSeat(wantsSeat);
    this.#changed();
  }

  /** A member that the signaling server announced or lost. */
  noteMember(id: MemberId, news: { name?: string; present: boolean }): void {
    const linked = this.mesh.links().some(({ peer, state }) => peer === id && state === 'up');
    if (news.present) this.relays.arrived(id);
    if (this.gossip.members.note(id, { ...news, present: news.present || linked })) this.#changed();
  }

  /** Says goodbye and stops everything. */
  leave(reason: Farewell): void {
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
  #receive(from: MemberId, { type, body }: Typed): void {
    if (this.#left) return;
    if (type === 'request' && this.#isSecretlyCutOff) return;
    if (isOf(workerRows, type)) this.run?.deliver(from, type, body);
    else if (isOf(traceRows, type)) this.#onTrace(from, type, body);
    else if (isOf(roomRows, type)) void this.#onRoom(from, type, body);
  }

  async #onRoom(from: MemberId, type: RoomMessage['type'], body: Uint8Array): Promise<void> {
    const decoded = decodeJson(roomSchemas[type], body, roomRows[type].kB * 1_000);
    if (!decoded.ok) return this.#refuse(from, refusalFor(decoded.error));
    if (await this.gossip.receive(from, decoded.value)) this.#refuse(from, 'invalid');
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
      if (from === this.id) this.gossip.seats.learn(said.summary);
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
    this.gossip.overspenders.muted(member, ms);
    clock.setTimeout(() => {
      const tab = this.charter?.bots.find(({ id }) => id === member)?.tab ?? member;
      if (this.#rolesOf(member).length > 0) dialler.dial(member, tab);
    }, ms + 1);
  }

  #onLink(status: LinkStatus): void {
    const { peer, state, since } = status;
    const { members } = this.gossip;
    if (state === 'up') {
      this.gossip.greet(peer, since);
      this.reporter.forget();
    }
    // With relays, links are dropped on purpose. Then only the signaling server says who is gone.
    const mustBeLinked = !this.charter?.relayed || this.isInHall(peer);
    if (state === 'down' && mustBeLinked) members.note(peer, { present: false });
    this.relays.heard(status);
    if (state !== 'connecting') this.gossip.linksChanged();
    if (this.relays.needs(status)) this.#tell({ type: 'link', status });
    this.#changed();
  }

  #adopt(news: Adopted): void {
    if (this.#left) return;
    const { charter } = news;
    this.controls.followHeals(charter.heals);
    if (charter.genesis) this.#enter(charter.genesis.genesis);
    this.run?.setStoppers(charter.next ? 'anybody' : this.facilitators);
    if (!charter.lies && this.forensics.isLying) this.forensics.behave([]);
    if (!charter.lies) this.controls.stopLyingDisk();
    this.freeze.order(charter);
    this.#tell({ type: 'charter', ...news });
    if (this.mesh.setOtherSide(otherSide(charter.partition, this.id))) this.#declare();
    this.#changed();
  }

  #enter(genesis: Genesis): void {
    if (this.run && genesisDigest(this.run.genesis) === genesisDigest(genesis)) return;
    this.run?.close();
    this.machine = null;
    this.mesh.setFlight(timingOf(genesis.profile).flightTicks);
    const run = new EpochRun(genesis, this.options.seat, this, (news) => this.#onEpoch(run, news));
    this.run = run;
    this.gossip.seats.begin(run);
    this.inquiry = new Inquiry(this.id, this.gossip, run, this.options);
    this.forensics.begin(run);
    run.setFrozen(this.freeze.frozen);
    run.setDevice(this.controls.device);
    const { carried } = genesis;
    void run.begin((stopped) =>
      carried ? this.gossip.bases.obtain(carried.state, stopped) : Promise.resolve(null),
    );
    this.#tell({ type: 'epoch', run });
  }

  #onEpoch(run: EpochRun, news: EpochNews): void {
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
        if (this.inquiry) this.inquiry.executed = news.clients;
        return this.reporter.onStore(run, news);
      case 'ended':
        return void this.gossip.end(run.setting.cluster, news);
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
    const { run } = this;
    if (run && !this.#isSecret)
      this.gossip.declare(run.setting.cluster, declaredFaults(run, this.mesh));
    this.reporter.report();
    // After a healing, screens must hear the log of the time of the cut, before a new leader replaces it.
    if (!this.#isSecret) run?.machine?.askForTrace();
  }

  #reportLater(): void {
    if (this.#left) return;
    const members = this.relays.messenger.linked().length + 1;
    this.reporter.tick(members);
    this.gossip.remind();
    if (this.gossip.attendance.isAbandoned) this.freeze.suspend();
    else this.freeze.resume();
    this.options.clock.setTimeout(() => this.#reportLater(), reportPauseMs(members), checkSlackMs);
  }

  #tell(news: SessionNews): void {
    for (const listener of this.#listeners) listener(news);
  }
}
