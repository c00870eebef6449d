/** The app's top-level state: whether this tab is outside a room, entering one, inside one, or showing a notice. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { parseRoomCode, type SignalingError } from '#signaling/rules/messages.ts';
import { saveBuildVersion } from '#runtime/room/entry/room-record.ts';
import { DemoPrivacy } from '#runtime/room/entry/demo-privacy.ts';
import type { GroupFollower } from '#runtime/groups/follower.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import type { Invitation } from '#runtime/room/invitations.ts';
import {
  createSeat,
  forgetSeat,
  openSeat,
  resumeSeat,
  seatVersionProblem,
  wipeSeat,
  type Seat,
  type SeatOutcome,
} from '#runtime/room/seats/seats.ts';
import { nextDeviceName } from '#runtime/room/moderation/second-device.ts';
import { requestHandover, onHandoverRequest } from '#runtime/room/seats/handover.ts';
import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';
import {
  RoomConnection,
  type RoomConnectionEvent,
  type RoomConnectionOptions,
} from '#runtime/connection/room-connection.ts';
import { dropSeatOfTab, seatOfTab, setSeatOfTab } from '#runtime/tab/storage/seat-index.ts';
import { parseFounderId, roomHash, type RoomLink } from '#ui/base/addresses/addresses.ts';
import { isHallInvitation } from '#ui/base/addresses/invitation-params.ts';
import { hallContentSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import {
  ensureSeatMatchesLink,
  openSeatByName,
  listSeatOffers,
  openRemoteSeat,
  openWatcherSeat,
} from './browser-seats.ts';
import { AbandonedRoom } from './abandoned-room.ts';
import { AutomaticReload } from './automatic-reload.ts';
import { noteRoomEntered } from '#ui/screens/entry/last-used-name.ts';
import { needsNetworkText, RendezvousChoice } from './rendezvous-choice.svelte.ts';
import {
  noticeForRefusal,
  noticeForSeatFailure,
  storageProblemText,
  type TabNavigationState,
  type ProblemNoticeKind,
} from './tab-navigation-state.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import { TabLifecycle } from './tab-lifecycle.svelte.ts';
import { OwnTabs } from '#app/tabs/own-tabs.svelte.ts';
import { TabScreens } from '#app/room/tab-screens.svelte.ts';
import { signalingView, applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';
import type { SeatOfferView } from '#ui/base/kit/text/notices.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { RoomVersionStatus } from '#ui/base/upgrade/upgrade-notes.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

const notLoaded = 'The room did not load. Check your network, and reload this page.';

type OnOpen = (screen: RoomScreen) => void;

/** Loads the student's draft lazily: only a room that runs students' files needs it. */
const loadStudentDraft = () => import('#features/own-code/ui/own-file/student-draft.ts');

type MemberCode = typeof import('#app/room/member-modules.ts') & {
  readonly platform: MemberPlatform;
};

export class App<Code extends MemberCode = typeof import('#app/room/member-bundle.ts')> {
  readonly platform: PagePlatform;
  place = $state.raw<TabNavigationState>({ at: 'home' });
  readonly screens = new TabScreens();
  /** The lazily loaded code that a room member needs; `null` until {@link loadMembers} has loaded it. */
  memberCode = $state.raw<Code | null>(null);
  signaling = $state.raw<SignalingState>({ state: 'closed' });
  seatOffers = $state.raw<readonly SeatOfferView[]>([]);
  /** Explains that a seat is missing from {@link seatOffers} because of its version; empty if none is. */
  seatVersionProblem = $state('');
  problem = $state('');
  /** Whether the room is a demo before *Add your phone*. */
  isPrivateDemo = $state(false);
  busy = $state(false);
  readonly rendezvous: RendezvousChoice;
  readonly lifecycle: TabLifecycle;
  readonly tabs: OwnTabs;
  /** Called after entering a room, with its code and its address within the page. */
  onEntered: (code: string, hash: string) => void = () => undefined;
  /** Called with the room's version status, which the upgrade note needs; with `null` outside a room. */
  onStanding: (standing: RoomVersionStatus | null) => void = () => undefined;

  readonly #importMembers: () => Promise<Code>;
  readonly #reload: AutomaticReload;
  /** Serializes entering and leaving rooms, because people press twice, or go back while a seat opens. */
  readonly #transitions = new SerialQueue();
  /** The number of queued calls of {@link goHome}. While there are any, the URL no longer points to the room. */
  #pendingHomeCalls = 0;
  #connection: RoomConnection<HallView> | null = null;
  #seat: Seat | null = null;
  /** The seat of the tab that this one was duplicated from. */
  #duplicatedSeat: MemberId | null = null;
  /** This tab's handle in the main room; `#group` is its handle in a group's room. */
  #handle: JoinedRoom | null = null;
  #group: JoinedRoom | null = null;
  /** This tab's link and navigation state in the main room. In a group, the group's room is shown instead. */
  #home: { readonly link: RoomLink; readonly place: TabNavigationState } | null = null;
  #abandoned: AbandonedRoom | null = null;
  /** The last room link that this tab followed. It is kept while the page asks for the user's name. */
  #link: RoomLink | null = null;
  #onOpen: OnOpen | null = null;
  /** Whether the room that this tab is opening is for this browser, and so is private and can do without a server. */
  #isForThisBrowser = false;
  /** Whether this seat was last used by another version of the app. */
  #isUpgraded = false;
  #stopListening: () => void = () => undefined;

  constructor(platform: PagePlatform, importMembers: () => Promise<Code>) {
    this.platform = platform;
    this.#importMembers = importMembers;
    this.#reload = new AutomaticReload(platform);
    this.rendezvous = new RendezvousChoice(platform);
    const { site } = this.rendezvous;
    this.screens.setFacts({ siteUrl: site.url });
    site.onChange = () => this.screens.setFacts({ siteUrl: site.url });
    this.tabs = new OwnTabs(this);
    this.lifecycle = new TabLifecycle(platform, {
      entries: () => this.#connection?.entries ?? [],
      enterAgain: () => void this.#enterAgain(),
    });
  }

  /** The visible screen. */
  get screen(): RoomScreen | null {
    return this.screens.current;
  }

  /** The actions that a person has in the main room while it is split into groups; `null` outside a room. */
  get groupActions(): Pick<
    GroupFollower,
    'choose' | 'chooseWords' | 'playRole' | 'answerRollCall'
  > | null {
    return this.#connection?.groups ?? null;
  }

  /** Whether the page's own server keeps this tab waiting. *Check this device* tests that server. */
  get waitsForOwnServer(): boolean {
    return this.signaling.state === 'reconnecting' && this.rendezvous.place === null;
  }

  /** The third parties that this room contacts unless it is a private demo; `null` until our server has named them. */
  get thirdParties(): readonly string[] | null {
    if (this.rendezvous.place === null && this.signaling.state !== 'connected') return null;
    return this.rendezvous.thirdParties(this.#connection?.namedIceServers ?? []);
  }

  /** Lazily loads the modules that a room member needs; call it early to prefetch. Resolves to `null` on failure. */
  async loadMembers(): Promise<Code | null> {
    return (this.memberCode ??= await this.platform.load(this.#importMembers).catch(() => null));
  }

  /** Leaves the room this tab is in, if any, and looks for the seats of this browser. */
  async goHome(): Promise<void> {
    this.#pendingHomeCalls++;
    await this.#transitions.run(async () => {
      this.#pendingHomeCalls--;
      this.#leave('it left the room');
      this.place = { at: 'home' };
      this.#link = null;
      this.rendezvous.reset();
    });
    this.seatOffers = await listSeatOffers(this.platform);
    this.problem = (await storageProblemText(this.platform)) || this.problem;
    if (!(await this.rendezvous.isReachable())) this.problem ||= needsNetworkText;
    this.seatVersionProblem = await seatVersionProblem(this.platform);
  }

  /**
   * Opens a room, and calls `onOpen` inside it. Its code comes from the server, or from the facilitator's key. A room
   * `for this browser` also opens if no server answers, or if the first connection to it fails.
   */
  startRoom(
    name: string,
    onOpen: OnOpen | null = null,
    use: 'for guests' | 'for this browser' = 'for guests',
  ): Promise<void> {
    // An earlier room may wait for the server for ever, and must not keep this one from opening.
    if (this.waitsForOwnServer && !this.#currentRoom) this.#leave('it could not enter');
    return this.#enterFromOutside(async () => {
      this.problem = '';
      if (use === 'for this browser') await this.rendezvous.allowWithoutServer();
      if (!(await this.#checkRendezvous())) return;
      this.#onOpen = onOpen;
      this.#isForThisBrowser = use === 'for this browser';
      await this.#enterWithSeat(
        await createSeat(this.platform, { room: '', name, role: 'facilitator' }),
      );
    });
  }

  /** Enters the room of a code or a link. Returns to this browser's seat of that name, if it is free. */
  async join(typed: string, name: string): Promise<void> {
    const code = parseRoomCode(typed);
    if (!code) {
      this.problem = 'A room code has six letters and digits, like K7PQ2X. Check it and try again.';
      return;
    }
    await this.#enterFromOutside(async () => {
      const founder = parseFounderId(typed);
      if (founder) this.#link = { code, founder };
      if (await this.#checkRendezvous())
        await this.#enterWithSeat(await openSeatByName(this.platform, code, name));
    });
  }

  /**
   * Enters a room by its link: with this tab's seat, else one of this browser's, else after asking for a name.
   * `peers`: the PeerServer in the link; `null`: the one the seat used before, or the page's own server.
   */
  arrive(link: RoomLink, peers: PeerServerConfig | null): Promise<void> {
    return this.#transitions.run(() => this.#arrive(link, peers));
  }

  async #arrive(link: RoomLink, peers: PeerServerConfig | null): Promise<void> {
    const { code } = link;
    if (this.#isIn(link)) return;
    this.#link = link;
    this.rendezvous.place = peers;
    if (this.rendezvous.problem !== null)
      return this.#showNotice('problem', this.rendezvous.problem);
    this.#leave('it went to another room');
    this.place = { at: 'entering' };
    const id = seatOfTab(this.platform, code);
    const resumed = await resumeSeat(this.platform, code);
    if (resumed.ok) return this.#enterWithSeat(resumed);
    if (resumed.why === 'held') this.#duplicatedSeat = id;
    // The seat has opened in this page before. WebKit opens no database after it has lost its storage process.
    if (resumed.why === 'failed' && id === this.#seat?.id)
      void this.#reload.request(() => !this.#connection);
    if (resumed.why !== 'none')
      return this.#showNotice(...(await noticeForSeatFailure(this.platform, resumed)));
    // Prefetch the members' modules while the user types a name.
    if (!isHallInvitation(this.platform.href())) void this.loadMembers();
    this.seatOffers = await listSeatOffers(this.platform, code);
    if (this.seatOffers.length > 0) return this.#showNotice('seatOffers');
    this.place = { at: 'name', code };
    this.problem = (await storageProblemText(this.platform)) || this.problem;
  }

  /** Retries joining after the name was refused as taken, with a number appended to the name. */
  async joinOnAnotherDevice(code: string): Promise<void> {
    if (this.#seat) await this.join(code, nextDeviceName(this.#seat.name));
  }

  /** Returns to a seat that this browser holds. */
  resume(id: MemberId): Promise<void> {
    return this.#enterFromOutside(async () => {
      this.rendezvous.place = null;
      await this.#enterWithSeat(await openSeat(this.platform, id));
    });
  }

  /** Moves the seat here from the tab that this one was duplicated from. */
  takeOver(link: RoomLink): Promise<void> {
    return this.#enterFromOutside(async () => {
      this.place = { at: 'entering' };
      if (this.#duplicatedSeat) {
        await requestHandover(this.platform, this.#duplicatedSeat, 'let go');
        setSeatOfTab(this.platform, link.code, this.#duplicatedSeat);
      }
      await this.#arrive(link, this.rendezvous.place);
    });
  }

  /**
   * Starts a twin: a second replica with the same key. Both run in the tab that holds the seat, since a link has one
   * member at each end.
   */
  async beTwin(): Promise<void> {
    if (this.#duplicatedSeat) await requestHandover(this.platform, this.#duplicatedSeat, 'twin');
    this.#showNotice('twin');
  }

  /** Asks for a name, to give this tab a new seat instead of an existing one. */
  askName(code: string): void {
    this.place = { at: 'name', code };
  }

  /** Enters a room as a wall or as a remote control: without asking for a name, and without running a replica. */
  watch(link: RoomLink, peers: PeerServerConfig | null, isRemote = false): Promise<void> {
    return this.#transitions.run(async () => {
      if (this.#isIn(link)) return;
      this.#link = link;
      this.rendezvous.place = peers;
      this.#leave('it went to another room');
      this.place = { at: 'entering' };
      const seatOf = isRemote ? openRemoteSeat : openWatcherSeat;
      await this.#enterWithSeat(await seatOf(this.platform, link.code), 'to watch');
    });
  }

  /** Moves to a new room because this room's facilitators are gone, and invites this room's people there. */
  async openNewRoom(): Promise<void> {
    const connection = this.#connection;
    const [handle] = this.#rooms;
    if (!connection || !handle) return;
    const use = this.isPrivateDemo ? 'for this browser' : 'for guests';
    this.#connection = null;
    this.#leave('it went to another room');
    this.#abandoned = new AbandonedRoom(connection, handle);
    this.#link = null;
    this.place = { at: 'entering' };
    await this.startRoom(handle.seat.name, null, use);
  }

  /** Leaves a room whose facilitators are gone for the room of `invitation`, with the same name. */
  acceptInvitation(invitation: Invitation): Promise<void> {
    return this.#moveFromRoom(async ({ session, seat: { name } }) => {
      this.#leave('it went to another room');
      this.place = { at: 'entering' };
      this.#link = invitation;
      const seat = await openSeatByName(this.platform, invitation.code, name);
      await this.#enterWithSeat(seat, session.presence.wantsSeat ? 'as usual' : 'to watch');
    });
  }

  /** Wipes the disk of the crashed replica. Its owner comes back as a new member. */
  wipe(): Promise<void> {
    return this.#moveFromRoom(async ({ session, seat, group }) => {
      // Never wipe the founder's key, which controls the room. A deputy could otherwise destroy it through a lesson.
      if (session.founder === session.id) return;
      this.#link = this.#currentRoom;
      for (const room of this.#rooms) await room.session.forensics.loseDisk();
      this.#leave('its disk was wiped');
      this.place = { at: 'entering' };
      const wiped = await wipeSeat(this.platform, seat);
      await this.#enterWithSeat(wiped, 'came back wiped', group?.place.number);
    });
  }

  /** Queues `enter`, and skips it if an earlier action has already entered a room. */
  #enterFromOutside(enter: () => Promise<void>): Promise<void> {
    this.busy = true;
    return this.#transitions.run(async () => {
      if (!this.#connection) await enter();
      else if (this.#currentRoom) this.busy = false;
    });
  }

  /** Queues `move`, and skips it if an earlier action has left the current room by then. */
  #moveFromRoom(move: (handle: JoinedRoom) => Promise<void>): Promise<void> {
    const [handle] = this.#rooms;
    return this.#transitions.run(async () => {
      if (handle && handle === this.#rooms[0]) await move(handle);
    });
  }

  /** The room that this tab is in, as a member or a hall guest. While in a group, it is still the main room. */
  get #currentRoom(): RoomLink | null {
    return this.#home?.link ?? null;
  }

  /** The rooms that this tab is a member of, the visible one first. */
  get #rooms(): readonly JoinedRoom[] {
    return [this.#group, this.#handle].filter((room) => room !== null);
  }

  #isIn({ code, founder }: RoomLink): boolean {
    const currentRoom = this.#currentRoom;
    return currentRoom?.code === code && (founder ?? currentRoom.founder) === currentRoom.founder;
  }

  /** Whether the chosen signaling server can be used. If not, the tab shows why, and is no longer busy. */
  async #checkRendezvous(): Promise<boolean> {
    this.problem = await this.rendezvous.check();
    this.busy = this.problem === '';
    return this.busy;
  }

  async #enterWithSeat(
    found: SeatOutcome,
    how: 'as usual' | 'came back wiped' | 'to watch' = 'as usual',
    wantedGroup: number | null = null,
  ): Promise<void> {
    this.problem = '';
    const outcome = await ensureSeatMatchesLink(this.platform, this.#link, found);
    if (!outcome.ok)
      return this.#showNotice(...(await noticeForSeatFailure(this.platform, outcome)));
    this.#seat = outcome.seat;
    this.rendezvous.site.acknowledge();
    if (how !== 'to watch') noteRoomEntered(this.platform.browserStorage);
    outcome.seat.onGone(() => void this.#enterAgain());
    this.#stopListening = onHandoverRequest(this.platform, outcome.seat.id, (request) => {
      if (request === 'twin') return this.screen?.session.forensics.beTwins();
      this.#leave('its seat moved to another tab');
      dropSeatOfTab(this.platform, outcome.seat.id);
      this.#showNotice('moved');
    });
    const { seat } = outcome;
    this.#isUpgraded = await saveBuildVersion(seat);
    const peers = await this.rendezvous.resolveFor(seat);
    if (!peers.ok) return this.#showNotice('problem', peers.error);
    this.isPrivateDemo = this.#isForThisBrowser || this.tabs.isPrivateDemo(seat.room);
    const privacy = new DemoPrivacy({ isPrivate: this.isPrivateDemo });
    privacy.onChange(() => {
      this.tabs.notePrivacy(seat.room, privacy);
      if (connection === this.#connection) this.isPrivateDemo = privacy.isPrivate;
    });
    const options: RoomConnectionOptions<HallView> = {
      platform: this.platform,
      seat,
      founder: this.#link?.code === seat.room ? this.#link.founder : null,
      rendezvous: peers.rendezvous,
      privacy,
      wantsSeat: how !== 'to watch',
      cameBackWiped: how === 'came back wiped',
      wantedGroup,
      hallSchemas: hallContentSchemas,
      expectsHall: isHallInvitation(this.platform.href()),
      tab: () => this.lifecycle.tab,
      draft: async () => (await this.platform.load(loadStudentDraft)).studentDraft(),
      loadMembers: async () => {
        const code = await this.loadMembers();
        if (!code && connection === this.#connection) this.#showNotice('problem', notLoaded);
        return code;
      },
    };
    const connection: RoomConnection<HallView> = new RoomConnection(options, (event) => {
      if (connection === this.#connection) this.#onEntryEvent(event);
    });
    this.#connection = connection;
    await connection.start();
  }

  #onEntryEvent(event: RoomConnectionEvent<HallView>): void {
    switch (event.type) {
      case 'inside': {
        const { code, founder } = event.handle.session;
        this.#handle = event.handle;
        this.tabs.notePrivacy(code, { isPrivate: this.isPrivateDemo });
        this.#home = { link: { code, founder }, place: { at: 'room', code } };
        this.#onMember(event.handle);
        this.#abandoned?.inviteTo(event.handle);
        this.#abandoned = null;
        if (this.screen) this.#onOpen?.(this.screen);
        this.#onOpen = null;
        return this.#finishEntry(code);
      }
      case 'inGroup':
        // Keep the main room's URL: a group's room is temporary, and knows nothing about a lost seat.
        this.#group = event.handle;
        return event.handle ? this.#onMember(event.handle) : this.#show();
      case 'groups':
        this.screens.setGroups(event.state);
        return;
      case 'inHall':
        this.#home = { link: event.handle, place: { at: 'hall', handle: event.handle } };
        this.#show();
        return this.#finishEntry(event.handle.code);
      case 'moved':
        // `#home` stays `null` for a newcomer who is redirected before it has entered either the hall or the room.
        this.#home &&= { ...this.#home, place: { at: 'moving', to: event.to } };
        this.#handle = null;
        return this.#show();
      case 'signaling':
        return this.#onSignaling(event.state);
      case 'removed':
        // Do not offer this seat again.
        void this.#seat?.setRole('removed');
        this.#leave('the facilitator removed it');
        return this.#showNotice('removed');
      case 'locked':
        this.#leave('it could not enter');
        return this.#showNotice('roomLocked');
      case 'failed':
        return this.screen?.setProblem(event.why);
      case 'slept':
        return this.lifecycle.slept(event.ms);
    }
  }

  #finishEntry(code: string): void {
    this.busy = false;
    this.problem = '';
    if (this.#pendingHomeCalls > 0) return;
    // Omit the founder from the URL, to keep it short enough to read aloud. The seat has already stored it.
    this.onEntered(code, roomHash({ code, founder: null }, this.rendezvous.place));
  }

  #onSignaling(state: SignalingState): void {
    this.signaling = state;
    this.screens.setFacts({ signaling: signalingView(state) });
    const seat = this.#seat;
    // The server has accepted a removed seat, so the removal was undone.
    if (state.state === 'connected' && seat?.role === 'removed') void seat.setRole('member');
    if (state.state === 'connected' || state.state === 'other version') this.#noteStanding(state);
    if (this.#currentRoom) return;
    if (state.state === 'waiting' && seat) {
      this.#showNotice('waiting', `You are ${seat.name}, number ${applicantNumberOf(seat.id)}.`);
    }
    if (state.state === 'reconnecting' && seat) void this.#onConnectionFailed(seat, state.why);
    if (state.state === 'refused') void this.#onRefused(state.error, state.why);
  }

  /** Handles a failed connection to signaling while this tab is still outside its room. */
  async #onConnectionFailed(seat: Seat, why: string): Promise<void> {
    if (this.#isForThisBrowser && this.waitsForOwnServer) return this.#startWithoutServer(seat);
    // A tab that another tab has invited needs no PeerServer, and says by itself if that tab does not answer.
    const waitsForTab = !this.waitsForOwnServer || (this.isPrivateDemo && why !== '');
    if (waitsForTab && this.tabs.skipsLobbyOf === seat.room) return;
    const text = await this.rendezvous.retryText(why);
    const isStillFailing = this.signaling.state === 'reconnecting' && !this.#currentRoom;
    if (isStillFailing) this.problem = text;
  }

  /** Gives up the page's own server, and opens the room for this browser anew. `unused` was never in a room. */
  async #startWithoutServer(unused: Seat): Promise<void> {
    const onOpen = this.#onOpen;
    this.#leave('it could not enter');
    this.rendezvous.giveUpOwnServer();
    void forgetSeat(this.platform, unused.id);
    await this.startRoom(unused.name, onOpen, 'for this browser');
  }

  async #onRefused(error: SignalingError, why: string): Promise<void> {
    const seat = this.#seat;
    this.#leave('it could not enter');
    // The seat is new and was never in the room: do not offer it again.
    if (seat?.pageIncarnation === 1) await forgetSeat(this.platform, seat.id);
    this.#showNotice(...(await noticeForRefusal(error, why)));
  }

  /** Reports the room's version status to `onStanding`. `signaling`: the latest signaling state, if known. */
  #noteStanding(signaling?: SignalingState): void {
    if (!this.#currentRoom) return;
    const isFacilitator = this.#handle?.session.isFacilitator ?? false;
    const isKeptOut = signaling?.state === 'other version';
    this.onStanding({ isFacilitator, isKeptOut, isUpgraded: this.#isUpgraded });
  }

  #show(): void {
    this.#syncScreens();
    const group = this.#group;
    this.place = group
      ? { at: 'room', code: group.session.code }
      : (this.#home?.place ?? { at: 'entering' });
  }

  #syncScreens(): void {
    const code = this.memberCode;
    const link = this.#currentRoom;
    if (!code || !link) return;
    const tab = {
      inviteHash: roomHash(link, this.rendezvous.place),
      isDemo: () => this.tabs.isDemo(link.code),
      facts: () => this.screens.facts,
      members: () => this.screens.members,
    };
    this.screens.sync(this.#rooms, (handle) => new code.RoomMember(handle, tab));
  }

  #onMember(handle: JoinedRoom): void {
    handle.bots.onChange(() => this.#syncScreens());
    // A replica may halt because the storage is lost. No event need tell the page, but a failed read does.
    handle.session.listen((event) => {
      if (event.type === 'machine' && event.report.condition === 'halted') void handle.seat.get('');
    });
    this.#show();
    this.#noteStanding();
    void this.platform
      .persistStorage()
      .then((isKept) => this.screens.setFacts({ storage: isKept ? 'persisted' : 'best effort' }));
  }

  #leave(reason: CloseReason): void {
    // The tab stops trying, so it must no longer say that it tries again.
    if (this.signaling.state === 'reconnecting') this.problem = '';
    this.#stopListening();
    this.tabs.onLeave();
    this.screens.close();
    if (this.place.at === 'hall') this.place = { at: 'entering' };
    this.#connection?.leave(reason);
    this.#abandoned?.leave(reason);
    this.#abandoned = null;
    this.#onOpen = null;
    this.#isForThisBrowser = false;
    this.isPrivateDemo = false;
    this.#handle = null;
    this.#group = null;
    this.#home = null;
    this.onStanding(null);
    this.#connection = null;
    this.busy = false;
  }

  /**
   * Enters the room again, as after a reload. Either the browser shows a page again that was left before, or it closed
   * the seat's disk, as iPhones do when a tab sleeps. Opening the seat shows whether it still exists.
   */
  async #enterAgain(): Promise<void> {
    if (!this.#connection) return;
    const currentRoom = this.#currentRoom;
    this.#leave('it comes back');
    if (!currentRoom) {
      this.#showNotice('problem');
      return this.#reload.request(() => !this.#connection);
    }
    // The tab's storage may be lost too.
    if (this.#seat) setSeatOfTab(this.platform, currentRoom.code, this.#seat.id);
    await this.arrive(currentRoom, this.rendezvous.place);
  }

  #showNotice(notice: ProblemNoticeKind, detail = ''): void {
    this.busy = false;
    this.place = { at: 'notice', notice, detail };
  }
}
