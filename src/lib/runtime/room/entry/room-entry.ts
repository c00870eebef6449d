/** Takes a seat into a room: connects to signaling, makes the links and starts the session. */
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { bytesToHex } from '@noble/hashes/utils.js';
import { admissionOf, isInHall, type SignedPolicy } from '#signaling/rules/signed-policy.ts';
import {
  signalingErrors,
  signalingLimits,
  type PresentMember,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import { areNamesConfusable } from '#signaling/rules/names.ts';
import type { Mesh } from '#runtime/mesh/mesh.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { RoutingChannelSource } from '#runtime/mesh/routing-channel-source.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import { WorkerClock } from '#runtime/platform/clock.ts';
import { UptimeClock } from '#runtime/tab/uptime-clock.ts';
import type { TabState } from '#runtime/tab/lifecycle.ts';
import { LagMeter } from '#runtime/tab/lag-meter.ts';
import { Bots } from '../seats/bots.ts';
import type { DemoPrivacy } from './demo-privacy.ts';
import { DoorController } from './door-controller.ts';
import { LocalSignaling, type LocalSignalingEvent } from './local-signaling.ts';
import { toRtcIceServer } from './signaling-events.ts';
import { createHallHost, firstFacilitatorOf } from './hall-hosting.ts';
import { closeHallWhenAllFit, openHallWhenFull } from './hall-overflow.ts';
import { watchCalls } from './promote-guests.ts';
import { loadRoomRecord, saveRoomRecord, type RoomRecord } from './room-record.ts';
import type { RoomConfigUpdate } from '../config/config-store.ts';
import { Facilitator } from '../config/facilitator.ts';
import { codeToPrefetchOf } from '../config/room-config.ts';
import { roomCodeOf, type Rendezvous } from './rendezvous.ts';
import { openConnectedMember } from '../connected-member.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';
import type { Seat } from '../seats/seats.ts';
import type { RoomSession } from '../session.ts';
import type { SessionOptions } from '../session-options.ts';
import type { GroupMembership, CoordinatorHandle } from '../split/handles.ts';
import {
  noTabAdmits,
  SignalingClient,
  type SignalingEntryRequest,
  type SignalingState,
} from './signaling-client.ts';
import { ProxyLog } from '../moderation/proxy-log.ts';
import { TextReviewer } from '../moderation/text-reviewer.ts';
import { RollCall } from '../roll-call/roll-call.ts';
import type { JoinedRoom } from '../joined-room.ts';
import { roomConnectorFor, type RoomConnector } from './connector.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';
import type { HallHost } from '#runtime/hall/host.ts';
import { refetchCode, type CodeDemand } from '#runtime/platform/code-schedule.ts';

/** On an unstable network all links are replaced at most this often, in ms: each is an RTCPeerConnection. */
const restartEveryMs = 5_000;
/** The close reason for a link that is not allowed while the room is split. */
const elsewhere = 'it went to the room of its group';

const isMemberBy = (policy: SignedPolicy | null, id: MemberId): boolean =>
  admissionOf(policy, id) === 'admitted' && !isInHall(policy, id);

const presentMemberOf = ({ id, name, signer }: Seat): PresentMember => ({
  id,
  name,
  publicKey: bytesToHex(signer.publicKey),
});

/** How long the start of an epoch may keep a Wi-Fi busy, in ms. */
const epochStartMs = 10_000;

/** How long a new tab of a private demo waits for another tab to admit it, before it says so, in ms. */
const welcomeMsMax = 5_000;

/** Whether `newcomer` may join at once: the policy admits it as a member, and no present member has a similar name. */
const mayEnter = ({ policy, members }: RoomSession, newcomer: PresentMember): boolean =>
  policy !== null &&
  isMemberBy(policy, newcomer.id as MemberId) &&
  !members.present().some(({ name }) => areNamesConfusable(name, newcomer.name));

/** The first facilitator of a private demo puts `id`, a tab of its browser, on the allow list, unless it has locked the room. */
async function admitOwnTab(
  { session, door }: JoinedRoom<RoomSession>,
  id: MemberId,
): Promise<void> {
  const isNew = admissionOf(session.policy, id) === 'locked' && session.door.entry !== 'locked';
  if (isNew && firstFacilitatorOf(session) === session.id) await door.admit([id]);
}

export interface RoomEntryOptions extends Pick<
  SessionOptions,
  'platform' | 'activities' | 'draft'
> {
  readonly seat: Seat;
  /** The code of the room to join; `null` opens a new room. */
  readonly code: string | null;
  /** The room's founder as its link names it; `null` if the code was typed. */
  readonly founder: MemberId | null;
  readonly rendezvous: Rendezvous;
  readonly privacy: DemoPrivacy;
  readonly wantsSeat: boolean;
  /** The disk of an earlier seat was wiped: this is a new member with the old name. */
  readonly cameBackWiped: boolean;
  readonly tab: () => TabState;
  /** The group that this room belongs to; `null` for any other room. */
  readonly group: GroupMembership | null;
}

type CreateCoordinator = (session: RoomSession, hall: HallHost) => CoordinatorHandle;
type KnownRoom = Pick<RoomRecord, 'facilitator' | 'wantsSeat'>;

export type MemberEntryEvent =
  /** The session runs. Sent once; the state of signaling may still change later. */
  | { readonly type: 'inside'; readonly handle: JoinedRoom<RoomSession> }
  /** The tab must move to the hall or to the members of `founder`'s room. This is the entry's last event. */
  | { readonly type: 'moved'; readonly to: 'hall' | 'members'; readonly founder: MemberId }
  | { readonly type: 'signaling'; readonly state: SignalingState }
  /** A signed policy keeps this member out. */
  | { readonly type: 'removed' | 'locked' }
  /** A request to the signaling server failed; `why` is a sentence. */
  | { readonly type: 'failed'; readonly why: string }
  /** The tab was frozen for this long, and runs again. */
  | { readonly type: 'slept'; readonly ms: number };

/** Keeps this tab in a room, until it leaves or closes. */
export class RoomEntry {
  readonly #options: RoomEntryOptions;
  readonly #emit: (event: MemberEntryEvent) => void;
  readonly #createCoordinator: CreateCoordinator;
  readonly #clock: WorkerClock;
  readonly #timeoutClock: UptimeClock;
  readonly #signaling: SignalingClient;
  /** Signaling between the tabs of this browser. With our own server, only a private demo has it. */
  #local: LocalSignaling | null = null;
  /** The request that waits: for the invitation of a private demo, or for another tab to admit this one. */
  #heldRequest: SignalingEntryRequest | null = null;
  readonly #stopFollowingPrivacy: () => void;
  readonly #connector: RoomConnector;
  readonly #meter: LagMeter;
  readonly #bots: Bots;
  /** Serializes signaling events. The first `joined` waits for the disk, and must not overwrite later arrivals. */
  readonly #arrivals = new SerialQueue();
  #mesh: Mesh | null = null;
  #handle: JoinedRoom<RoomSession> | null = null;
  /** The members that signaling announces, this one included. */
  readonly #present = new Set<MemberId>();
  /** The founder of the room, while the server has this tab in the hall. */
  #hallFounder: MemberId | null = null;
  #hasLeft = false;
  #slept = { sleeps: 0, sleptMs: 0 };
  #restart: { at: number; state: 'due' | 'waits for signaling' | 'done' } = {
    at: -Infinity,
    state: 'done',
  };

  constructor(
    options: RoomEntryOptions,
    emit: (event: MemberEntryEvent) => void,
    createCoordinator: CreateCoordinator,
  ) {
    this.#options = options;
    this.#emit = emit;
    this.#createCoordinator = createCoordinator;
    const { platform, seat, rendezvous, privacy, activities } = options;
    const clock = (this.#clock = new WorkerClock(platform, (signal) =>
      refetchCode(platform, ['workers'], signal),
    ));
    this.#meter = new LagMeter({ worker: clock, page: platform.clock }, (ms) => {
      this.#slept = { sleeps: this.#slept.sleeps + 1, sleptMs: ms };
      emit({ type: 'slept', ms });
    });
    const timeoutClock = (this.#timeoutClock = new UptimeClock(clock, () => this.#meter.uptimeMs));
    this.#connector = roomConnectorFor(rendezvous, { platform, seat, clock, timeoutClock });
    const { open } = this.#connector;
    const isLinkAllowed = (other: MemberId): boolean => this.#isWanted(other);
    const lag = (): TabLagReport => this.#lag();
    this.#bots = new Bots({ platform, seat, clock, activities, lag, isLinkAllowed });
    const policy = (): SignedPolicy | null => this.#handle?.session.policy ?? null;
    this.#signaling = new SignalingClient({
      open,
      member: presentMemberOf(seat),
      signer: seat.signer,
      clock: timeoutClock,
      policy,
      random: platform.random,
      privacy,
    });
    this.#stopFollowingPrivacy = privacy.onChange(() => this.#sendHeldRequest());
    this.#signaling.on((event) => {
      this.#connector.onSignalingEvent(event);
      switch (event.type) {
        case 'state':
          this.#hallFounder = null;
          return this.#emit({ type: 'signaling', state: event.state });
        case 'inHall':
          this.#hallFounder = event.founder as MemberId;
          if (event.policy) void this.#sentToHall(event.policy);
          return this.#followIntoHall();
        case 'keptOut':
          return void this.#keptOut(event.policy);
        case 'failed':
          return this.#emit(event);
        case 'waiting':
        case 'hall':
          return;
        default:
          void this.#arrivals.run(() => this.#onSignaling(event));
      }
    });
  }

  /** The start of an epoch needs the link: on this tab, and on those of the others, who may load their code longer. */
  get codeDemand(): CodeDemand {
    const run = this.#handle?.session.run;
    const isStarting = run
      ? run.machine?.state.condition === 'starting' ||
        this.#options.platform.clock.now() < run.enteredAt + epochStartMs
      : !this.#handle || this.#options.group !== null;
    const upcoming = codeToPrefetchOf(this.#handle?.session.roomConfig ?? null);
    return { people: this.#present.size, isLinkBusy: isStarting, upcoming };
  }

  /** The STUN and TURN servers that the signaling server has named, also while a private demo uses none. */
  get namedIceServers(): readonly RTCIceServer[] {
    return this.#signaling.namedIceServers;
  }

  /** Enters the room. A seat that was in it before comes back, even if the server no longer knows the room. */
  async start(): Promise<void> {
    const { seat, rendezvous, privacy, founder, cameBackWiped } = this.#options;
    if (this.#hasLeft) return;
    if (this.#options.code === null && rendezvous.via === 'server')
      return this.#signaling.enter({ type: 'create' });
    const code = this.#options.code ?? roomCodeOf(seat.id);
    const known = await this.#known(code);
    if (this.#hasLeft) return;
    this.#startLocalSignaling(code);
    if (known) return this.#arrivals.run(() => this.#resume(code, known));
    this.#heldRequest = {
      type: 'join',
      code,
      ...(founder && { founder }),
      ...(cameBackWiped && { wiped: true }),
    };
    if (!privacy.isPrivate) return this.#sendHeldRequest();
    this.#clock.setTimeout(() => this.#onNoWelcome(), welcomeMsMax);
  }

  /** Enters through the signaling server, unless that is a PeerServer and the room is a private demo. */
  #sendHeldRequest(): void {
    const { rendezvous, privacy } = this.#options;
    const request = this.#heldRequest;
    if (!request || (privacy.isPrivate && rendezvous.via === 'peers')) return;
    this.#heldRequest = null;
    this.#signaling.enter(request);
  }

  #onNoWelcome(): void {
    if (this.#heldRequest?.type !== 'join') return;
    if (this.#options.rendezvous.via === 'server') return this.#sendHeldRequest();
    this.#emit({ type: 'signaling', state: { state: 'reconnecting', why: noTabAdmits } });
  }

  /**
   * The room's founder and this tab's wish for a seat, if known before signaling answers: because this tab is the
   * founder, has a stored record, or was assigned to this group.
   */
  async #known(code: string): Promise<KnownRoom | null> {
    const { seat, group, wantsSeat } = this.#options;
    if (this.#options.code === null) return { facilitator: seat.id, wantsSeat };
    const drawn = group && { facilitator: group.place.founder, wantsSeat };
    return (await loadRoomRecord(seat, code)) ?? drawn;
  }

  /** Starts the session without waiting for a server. */
  async #resume(code: string, { facilitator, wantsSeat }: KnownRoom): Promise<void> {
    await this.#startSession(code, facilitator, wantsSeat);
    if (this.#hasLeft) return;
    this.#heldRequest = { type: 'resume', code, founder: facilitator };
    this.#sendHeldRequest();
  }

  /** The signaling that links this browser's tabs. It is `null` with our own server, which can also relay for them. */
  get #near(): LocalSignaling | null {
    return this.#options.rendezvous.via === 'peers' ? this.#local : null;
  }

  #startLocalSignaling(code: string): void {
    const { platform, seat, rendezvous, privacy, group } = this.#options;
    const isNeeded = rendezvous.via === 'peers' || (privacy.isPrivate && !group);
    if (this.#local || !isNeeded) return;
    const iceServers = rendezvous.via === 'peers' ? rendezvous.iceServers.map(toRtcIceServer) : [];
    this.#local = new LocalSignaling({
      platform,
      clock: this.#clock,
      code,
      member: presentMemberOf(seat),
      page: seat.pageIncarnation,
      iceServers: () => (privacy.isPrivate ? [] : iceServers),
      emit: (event) => void this.#arrivals.run(() => this.#onLocalSignaling(code, event)),
    });
  }

  async #onLocalSignaling(code: string, event: LocalSignalingEvent): Promise<void> {
    if (!this.#near) return event.type === 'welcome' ? this.#sendHeldRequest() : undefined;
    if (event.type !== 'welcome') return this.#onSignaling(event);
    const { founder, wantsSeat } = this.#options;
    if (this.#handle || event.founder !== (founder ?? event.founder)) return;
    // A tab of this browser has welcomed us, so stop waiting for the PeerServer's answer to our `join`.
    this.#heldRequest = null;
    this.#signaling.close();
    await this.#resume(code, { facilitator: event.founder, wantsSeat });
  }

  /** Ends the links that are no longer allowed, and makes those that are. */
  reviewLinks(): void {
    for (const { peer } of this.#mesh?.links() ?? []) {
      if (!this.#isLinkAllowed(peer)) this.#mesh?.drop(peer, elsewhere);
    }
    for (const id of this.#present) this.#dial(id);
    this.#bots.dialAll();
  }

  /** A group's room allows links only to its members and bots. A split room allows only links with facilitators. */
  #isLinkAllowed(id: MemberId): boolean {
    const { group } = this.#options;
    const session = this.#handle?.session;
    const tab = session?.tabOf(id) ?? id;
    if (group) return this.#bots.isInTab(id) || group.members.includes(tab);
    if (!session?.roomConfig?.split) return true;
    if (session.isFacilitator || this.#bots.isInTab(id)) return true;
    return session.facilitators.includes(tab) || session.config.store.isAnnouncedDeputy(tab);
  }

  /** In a room too large for links between all, the session decides which links to make. */
  #isWanted(id: MemberId): boolean {
    return this.#isLinkAllowed(id) && (this.#handle?.session.network.relays.wants(id) ?? true);
  }

  /** Broadcasts this tab's lag. */
  report(): void {
    this.#handle?.session.traces.reporter.report();
  }

  /** Replaces links, and the connection to the signaling server, if they do not answer at once. */
  probe(): void {
    this.#signaling.probe();
    this.#mesh?.restart('unless it lives');
  }

  /**
   * The network has changed: replaces everything, the connection to the signaling server first, since new links need
   * it.
   */
  restart(): void {
    if (this.#restart.state === 'due') return;
    const wait = Math.max(0, this.#restart.at + restartEveryMs - this.#clock.now());
    this.#restart.state = 'due';
    this.#clock.setTimeout(() => {
      this.#restart = { at: this.#clock.now(), state: 'waits for signaling' };
      this.#signaling.reopen();
    }, wait);
  }

  /** The page is closing: notifies everybody at once. The signaling server sees the connection close. */
  disconnect(): void {
    const reason = 'its tab was closed or reloaded';
    this.#bots.leave(reason, 'kept');
    this.#handle?.session.leave(reason);
    this.#local?.close();
    this.#connector.close();
  }

  /** Leaves the room, or gives up entering it. `bots`: what happens to the seats of this tab's bots. */
  leave(reason: CloseReason, bots: 'kept' | 'forgotten' = 'kept'): void {
    this.#hasLeft = true;
    this.#heldRequest = null;
    this.#stopFollowingPrivacy();
    this.#bots.leave(reason, bots);
    this.#handle?.session.leave(reason);
    this.#mesh?.leave(reason);
    if (reason === 'it went to the hall') this.#signaling.close();
    else this.#signaling.leave();
    this.#local?.close();
    this.#connector.close();
    this.#meter.close();
    this.#clock.close();
  }

  #lag(): TabLagReport {
    const { presence } = this.#options.tab();
    return { ...this.#meter.lag, presence, ...this.#slept };
  }

  async #onSignaling(
    event: Extract<MessageToTab, { type: 'joined' | 'arrived' | 'departed' }>,
  ): Promise<void> {
    switch (event.type) {
      case 'joined': {
        const { code, founder } = event;
        if (!isMemberId(founder)) return;
        // Skip this check for a group's room: the coordinator has chosen its founder and a random code.
        if (!this.#options.group && !this.#connector.mayBeFounder(founder, code))
          return this.#rejectFounder();
        if (!this.#handle) await this.#startSession(code, founder, this.#options.wantsSeat);
        if (event.delegation)
          void this.#handle?.session.config.store.acceptDelegation(event.delegation);
        const members = [...event.members, ...(this.#near?.members ?? [])];
        // The members who left while this tab was disconnected from the server.
        const gone = [...this.#present].filter((id) => !members.some((one) => one.id === id));
        for (const id of gone)
          this.#handle?.session.presence.onServerReport(id, { present: false });
        this.#present.clear();
        // Record all members before dialling any, because their number decides which links are made.
        for (const member of members) this.#note(member);
        for (const id of this.#present) this.#dial(id);
        if (this.#restart.state !== 'waits for signaling') return;
        this.#restart.state = 'done';
        this.#mesh?.restart('at once');
        return;
      }
      case 'arrived':
        this.#note(event.member);
        return this.#dial(event.member.id as MemberId);
      case 'departed':
        if (!isMemberId(event.member) || this.#near?.has(event.member)) return;
        this.#present.delete(event.member);
        this.#mesh?.withdraw(event.member);
        return this.#handle?.session.presence.onServerReport(event.member, { present: false });
    }
  }

  /** The tab that hosts signaling names a founder that does not match the room code. */
  #rejectFounder(): void {
    this.#signaling.leave();
    const error = 'wrong-founder';
    this.#emit({
      type: 'signaling',
      state: { state: 'refused', error, why: signalingErrors[error] },
    });
  }

  /** Handles a refusal by the server. It is believed only with a signed policy that is no older than this tab's. */
  async #keptOut(policy: SignedPolicy): Promise<void> {
    if (!(await this.#handle?.session.config.store.isCurrentPolicy(policy))) return;
    const type = admissionOf(policy, this.#options.seat.id);
    if (type === 'removed' || type === 'locked') this.#emit({ type });
  }

  /** Moves to the hall when the server says so. The server is untrusted, so a linked member waits for the signed policy. */
  #followIntoHall(): void {
    const founder = this.#hallFounder;
    if (!founder || this.#options.rendezvous.via !== 'server') return;
    const session = this.#handle?.session;
    // A tab without a policy has links only to other newcomers, so it loses nothing by moving.
    const isLinked = session?.policy && this.#mesh?.links().some(({ state }) => state === 'up');
    const stays = session && !session.isInHall(session.id) && (isLinked || founder === session.id);
    if (!stays) this.#emit({ type: 'moved', to: 'hall', founder });
  }

  /** Moves to the hall if the policy from the server is valid and says so. It may not have arrived over any link. */
  async #sentToHall(policy: SignedPolicy): Promise<void> {
    if (!isInHall(policy, this.#options.seat.id)) return;
    if (!(await this.#handle?.session.config.store.isCurrentPolicy(policy))) return;
    if (this.#hallFounder) this.#emit({ type: 'moved', to: 'hall', founder: this.#hallFounder });
  }

  #onOrder({ policy, policyBefore, roomConfig, before }: RoomConfigUpdate): void {
    if (!this.#options.group) this.#options.privacy.follow({ roomConfig, policy });
    if (roomConfig.split || before?.split) this.reviewLinks();
    // Dial the members that the previous policy did not admit. The server may announce them before the new one arrives.
    for (const id of this.#present) {
      if (!isMemberBy(policyBefore, id)) this.#dial(id);
    }
    // Report only a new removal. One loaded from disk may have been undone since, which the server's answer will show.
    const { id } = this.#options.seat;
    const wasIn = policyBefore !== null && admissionOf(policyBefore, id) !== 'removed';
    if (wasIn && admissionOf(policy, id) === 'removed') this.#emit({ type: 'removed' });
  }

  #note({ id, name }: PresentMember): void {
    // A server that announces more than a room holds would fill this tab with connections.
    const fits = this.#present.size < signalingLimits.membersPerRoomMax;
    if (!isMemberId(id) || !(fits || this.#present.has(id))) return;
    this.#handle?.session.presence.onServerReport(id, { name, present: true });
    this.#present.add(id);
  }

  #dial(id: MemberId): void {
    // Dialling reveals this device's IP addresses, so check the signed policy and do not just trust the server.
    const isAdmitted = isMemberBy(this.#handle?.session.policy ?? null, id);
    if (this.#present.has(id) && isAdmitted && this.#isWanted(id)) this.#mesh?.announce(id);
  }

  /** Channels to the other people. */
  #source(): ChannelSource {
    const { platform, seat } = this.#options;
    const local = this.#near;
    const far = this.#connector.source(this.#signaling);
    if (!local) return far;
    const near = new SimplePeerSource(seat.id, local, this.#timeoutClock, platform.webRtc);
    return new RoutingChannelSource([far, near], (peer) => (local.has(peer) ? near : far));
  }

  async #startSession(code: string, founder: MemberId, wantsSeat: boolean): Promise<void> {
    const { platform, seat, rendezvous, draft, group } = this.#options;
    if (seat.room === '') await seat.setRoom(code);
    const peers = rendezvous.via === 'peers' ? { peers: rendezvous.place } : {};
    await saveRoomRecord(seat, code, {
      facilitator: founder,
      wantsSeat,
      isInHall: false,
      ...peers,
    });
    if (this.#handle || this.#hasLeft) return;
    const member = openConnectedMember({
      platform,
      source: this.#bots.source(this.#source()),
      seat,
      clock: this.#clock,
      timeoutClock: this.#timeoutClock,
      code,
      founder,
      activities: this.#options.activities,
      wantsSeat,
      cameBackWiped: this.#options.cameBackWiped,
      lag: () => this.#lag(),
      facts: () => platform.deviceCapabilities(this.#signaling.iceServers),
      ...(draft && { draft }),
      group,
      isInTab: (id) => this.#bots.isInTab(id),
      runInTab: (id) => this.#bots.sessions.find((bot) => bot.id === id)?.run ?? null,
      admits: ({ id }) => this.#isLinkAllowed(id) || elsewhere,
      mayDial: (id, tab) => this.#isLinkAllowed(id) && this.#present.has(tab),
    });
    this.#mesh = member.mesh;
    const { session } = member;
    if (group) session.moderation.follow(group.moderation);
    const facilitator = new Facilitator(session);
    const proxyLog = new ProxyLog(session, facilitator);
    const reviewers = group ? [] : [new TextReviewer(session, facilitator, proxyLog)];
    const hall = createHallHost(session, proxyLog, this.#signaling, () => door.guests);
    const door: DoorController = new DoorController(session, facilitator, this.#signaling, hall);
    const handle: JoinedRoom<RoomSession> = {
      session,
      seat,
      facilitator,
      door,
      hall,
      rollCall: new RollCall(session, door, hall),
      via: rendezvous.via,
      group,
      coordinator: this.#createCoordinator(session, hall),
      bots: this.#bots,
      leave: (reason) => this.leave(reason),
    };
    this.#handle = handle;
    session.listen((event) => {
      if (event.type === 'roomConfig') this.#onOrder(event);
      // Defer the move, because the session is still handling this event.
      if (this.#hallFounder) this.#clock.setTimeout(() => this.#followIntoHall(), 0);
    });
    watchCalls(handle, () => firstFacilitatorOf(session) === session.id);
    openHallWhenFull(handle);
    closeHallWhenAllFit(handle, this.#signaling);
    for (const part of [proxyLog, ...reviewers, hall, door, handle.rollCall, handle.coordinator])
      await part.begin();
    await session.begin();
    await this.#finishEntry(handle);
    if (!this.#hasLeft) await this.#bots.begin(member, handle);
  }

  /** Closes the door of a private demo, reports the entry, and begins to welcome this browser's other tabs. */
  async #finishEntry(handle: JoinedRoom<RoomSession>): Promise<void> {
    const { privacy, group } = this.#options;
    const { session, door } = handle;
    const { code, founder } = session;
    const isPrivate = (): boolean => privacy.isPrivate && !group;
    if (isPrivate() && session.id === founder) await door.makePrivate();
    if (this.#hasLeft) return;
    // Our own server tells the founder the room's code only now.
    this.#startLocalSignaling(code);
    this.#emit({ type: 'inside', handle });
    this.#local?.enter({
      founder,
      admits: async (newcomer) => {
        const id = newcomer.id as MemberId;
        if (isPrivate()) await admitOwnTab(handle, id);
        // Our own server checks the name itself, and tells the newcomer if it is taken.
        if (!this.#near) return admissionOf(session.policy, id) === 'admitted';
        return mayEnter(session, newcomer);
      },
    });
  }
}
