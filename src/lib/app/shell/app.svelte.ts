/** What this tab shows: a page outside any room, an entry under way, a room, or a sentence that says what to do. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { parseCode, type SignalingError } from '#signaling/rules/messages.ts';
import { keepVersion, peersOf } from '#runtime/room/entry/room-record.ts';
import type { EntryEvent } from '#runtime/room/entry/hall-entry.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import type { PeerPlace } from '#runtime/room/entry/rendezvous.ts';
import type { Invitation } from '#runtime/room/invitations.ts';
import {
  createSeat,
  forgetSeat,
  openSeat,
  resumeSeat,
  seatVersionProblem,
  wipe,
  type Seat,
  type SeatOutcome,
} from '#runtime/room/seats/seats.ts';
import { nextDeviceName } from '#runtime/room/moderation/second-device.ts';
import { askHolder, onAskedFor } from '#runtime/room/seats/handover.ts';
import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';
import { RoomConnection } from '#runtime/room/entry/room-connection.ts';
import type { TabState } from '#runtime/tab/lifecycle.ts';
import { skipOfflineCopy } from '#runtime/version/offline-copy.ts';
import { dropSeatOfTab, seatOfTab, setSeatOfTab } from '#runtime/tab/storage/seat-index.ts';
import {
  inviteUrl,
  linkTo,
  rendezvousFor,
  roomHash,
  type RoomLink,
} from '#ui/base/addresses/addresses.ts';
import { leadsToHall } from '#ui/base/addresses/room-name.ts';
import { hallSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import { seatFitting, seatNamed, seatOffers, seatOfRemote, seatToWatch } from './browser-seats.ts';
import { FormerRoom } from './former-room.ts';
import { setLastName } from '#ui/screens/entry/last-name.ts';
import { needsNetwork, RendezvousChoice } from './rendezvous-choice.svelte.ts';
import {
  troubleOfRefusal,
  troubleOfSeat,
  whyNoSeats,
  type TabPlace,
  type PageProblem,
} from './place.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import { TabLife } from './tab-life.svelte.ts';
import { TabScreens } from './tab-screens.svelte.ts';
import { signalingView, waitingNumber } from '#ui/cluster/status/signaling.ts';
import type { SeatOfferView } from '#ui/base/kit/words/notices.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { MemberPlatform, PagePlatform } from '#runtime/platform/platform.ts';
import type { Standing } from '#ui/base/upgrade/words.ts';
import { SerialQueue } from '#runtime/tab/serial.ts';

const notLoaded = 'The room did not load. Check your network, and reload this page.';

/** `invitation` is the part of the room's link from `#` on. */
type OnOpen = (screen: RoomScreen, invitation: string) => void;

type MemberCode = typeof import('./member-code.ts') & { readonly platform: MemberPlatform };

export class App<Code extends MemberCode = typeof import('./member-page.ts')> {
  readonly platform: PagePlatform;
  place = $state.raw<TabPlace>({ at: 'home' });
  readonly screens = new TabScreens();
  /** `null` until {@link loadMembers} has loaded it. */
  memberCode = $state.raw<Code | null>(null);
  signaling = $state.raw<SignalingState>({ state: 'closed' });
  seatOffers = $state.raw<readonly SeatOfferView[]>([]);
  /** Why a seat of this browser is not among {@link seatOffers}; empty if none has another version. */
  seatVersionProblem = $state('');
  problem = $state('');
  busy = $state(false);
  readonly rendezvous: RendezvousChoice;
  /** Called after entering a room, with its code and its address within the page. */
  onEntered: (code: string, hash: string) => void = () => undefined;
  /** Called with what the note about upgrades depends on; `null` outside a room. */
  onStanding: (standing: Standing | null) => void = () => undefined;

  readonly #importMembers: () => Promise<Code>;
  /** People press twice, or go back while a seat opens. So entering and leaving run one at a time. */
  readonly #moves = new SerialQueue();
  /** Calls of {@link goHome} that wait for their turn. The address has left the room already. */
  #waysHome = 0;
  #session: RoomConnection<HallView> | null = null;
  #seat: Seat | null = null;
  /** The seat of the tab that this one was duplicated from. */
  #copied: MemberId | null = null;
  #visit: RoomHandle | null = null;
  #former: FormerRoom | null = null;
  /** The last link that this tab followed. It still counts after the page has asked for a name. */
  #link: RoomLink | null = null;
  #onOpen: OnOpen | null = null;
  /** Whether an earlier page used the seat with another version. */
  #isUpgraded = false;
  #stopListening: () => void = () => undefined;

  /** The lifecycle of this tab. */
  readonly life: TabLife;

  constructor(platform: PagePlatform, importMembers: () => Promise<Code>) {
    this.platform = platform;
    this.#importMembers = importMembers;
    this.rendezvous = new RendezvousChoice(platform);
    this.life = new TabLife(platform, {
      session: () => this.#session?.side ?? null,
      enterAgain: () => void this.#enterAgain(),
    });
  }

  /** The visible screen. */
  get screen(): RoomScreen | null {
    return this.screens.shown;
  }

  /** Loads the code of members, ahead of its use if possible. Resolves to `null` if that fails. */
  async loadMembers(): Promise<Code | null> {
    return (this.memberCode ??= await this.platform.load(this.#importMembers).catch(() => null));
  }

  /** Leaves the room this tab is in, if any, and looks for the seats of this browser. */
  async goHome(): Promise<void> {
    this.#waysHome++;
    await this.#moves.run(async () => {
      this.#waysHome--;
      this.#leave('it left the room');
      this.place = { at: 'home' };
      this.#link = null;
      this.rendezvous.reset();
    });
    this.seatOffers = await seatOffers(this.platform);
    this.problem = (await whyNoSeats(this.platform)) || this.problem;
    if (!(await this.rendezvous.isReachable())) this.problem ||= needsNetwork;
    this.seatVersionProblem = await seatVersionProblem(this.platform);
  }

  /**
   * Opens a room. Its code comes from the server, or from the facilitator's key.
   *
   * @param onOpen called once this tab is in the room
   */
  startRoom(name: string, onOpen: OnOpen | null = null): Promise<void> {
    return this.#enterFromOutside(async () => {
      if (!(await this.#canMeet())) return;
      this.#onOpen = onOpen;
      await this.#sit(await createSeat(this.platform, { room: '', name, role: 'facilitator' }));
    });
  }

  /** Enters the room of a code. Returns to this browser's seat of that name, if it is free. */
  async join(typed: string, name: string): Promise<void> {
    const code = parseCode(typed);
    if (!code) {
      this.problem = 'A room code has six letters and digits, like K7PQ2X. Check it and try again.';
      return;
    }
    await this.#enterFromOutside(async () => {
      if (await this.#canMeet()) await this.#sit(await seatNamed(this.platform, code, name));
    });
  }

  /**
   * Enters a room by its link: with this tab's seat, else one of this browser's, else after asking for a name.
   * `peers`: the PeerServer in the link; `null`: the one the seat used before, or the page's own server.
   */
  arrive(link: RoomLink, meets: PeerPlace | null): Promise<void> {
    return this.#moves.run(() => this.#arrive(link, meets));
  }

  async #arrive(link: RoomLink, meets: PeerPlace | null): Promise<void> {
    const { code } = link;
    if (this.#isIn(link)) return;
    if (await this.#session?.choose(code)) return;
    this.#link = link;
    this.rendezvous.place = meets;
    if (this.rendezvous.problem !== null) return this.#trouble('problem', this.rendezvous.problem);
    this.#leave('it went to another room');
    this.place = { at: 'entering' };
    const id = seatOfTab(this.platform, code);
    const resumed = await resumeSeat(this.platform, code);
    if (resumed.ok) return this.#sit(resumed);
    if (resumed.why === 'held') this.#copied = id;
    if (resumed.why !== 'none')
      return this.#trouble(...(await troubleOfSeat(this.platform, resumed)));
    // It loads while the person types a name.
    if (!leadsToHall(this.platform.href())) void this.loadMembers();
    this.seatOffers = await seatOffers(this.platform, code);
    if (this.seatOffers.length > 0) return this.#trouble('seatOffers');
    this.place = { at: 'name', code };
    this.problem = (await whyNoSeats(this.platform)) || this.problem;
  }

  /** Enters with the name that was just refused as taken, and a number after it. */
  async joinOnAnotherDevice(code: string): Promise<void> {
    if (this.#seat) await this.join(code, nextDeviceName(this.#seat.name));
  }

  /** Returns to a seat that this browser holds. */
  resume(id: MemberId): Promise<void> {
    return this.#enterFromOutside(async () => {
      this.rendezvous.place = null;
      await this.#sit(await openSeat(this.platform, id));
    });
  }

  /** Moves the seat here from the tab that this one was duplicated from. */
  takeOver(link: RoomLink): Promise<void> {
    return this.#enterFromOutside(async () => {
      this.place = { at: 'entering' };
      if (this.#copied) {
        await askHolder(this.platform, this.#copied, 'let go');
        setSeatOfTab(this.platform, link.code, this.#copied);
      }
      await this.#arrive(link, this.rendezvous.place);
    });
  }

  /** Two replicas with one key. Both run in the tab that holds the seat, since a link has one member at each end. */
  async beTwin(): Promise<void> {
    if (this.#copied) await askHolder(this.platform, this.#copied, 'twin');
    this.#trouble('twin');
  }

  /** Asks for a name, to give this tab a new seat instead of an existing one. */
  askName(code: string): void {
    this.place = { at: 'name', code };
  }

  /** Enters a room without asking anything and without a seat in the cluster: as a screen for everybody, or as a remote. */
  watch(link: RoomLink, meets: PeerPlace | null, isRemote = false): Promise<void> {
    return this.#moves.run(async () => {
      if (this.#isIn(link)) return;
      this.#link = link;
      this.rendezvous.place = meets;
      this.#leave('it went to another room');
      this.place = { at: 'entering' };
      const seatOf = isRemote ? seatOfRemote : seatToWatch;
      await this.#sit(await seatOf(this.platform, link.code), 'to watch');
    });
  }

  /** Leaves a room whose facilitators are gone for a new one, and invites its people. */
  async openNewRoom(): Promise<void> {
    const session = this.#session;
    const visit = this.#visit;
    if (!session || !visit) return;
    this.#session = null;
    this.#leave('it went to another room');
    this.#former = new FormerRoom(session, visit);
    this.#link = null;
    this.place = { at: 'entering' };
    await this.startRoom(visit.session.options.seat.name);
  }

  /** Leaves a room whose facilitators are gone for the room of `invitation`, with the same name. */
  acceptInvitation(invitation: Invitation): Promise<void> {
    return this.#moveFromRoom(async ({ session }) => {
      this.#leave('it went to another room');
      this.place = { at: 'entering' };
      this.#link = invitation;
      const seat = await seatNamed(this.platform, invitation.code, session.options.seat.name);
      await this.#sit(seat, session.presence.wantsSeat ? 'as usual' : 'to watch');
    });
  }

  /** Wipes the disk of the crashed replica. Its owner comes back as a new member. */
  wipe(): Promise<void> {
    return this.#moveFromRoom(async ({ code, session, home }) => {
      // The founder's key runs the room. Otherwise a deputy could destroy it with a lesson.
      if (session.founder === session.id) return;
      this.#link = linkTo(home ?? { code, session });
      await session.forensics.loseDisk();
      this.#leave('its disk was wiped');
      this.place = { at: 'entering' };
      const wiped = await wipe(this.platform, session.options.seat);
      if (wiped.ok && wiped.seat.room !== code)
        await this.memberCode?.chooseGroup(wiped.seat, code);
      await this.#sit(wiped, 'came back wiped');
    });
  }

  /** Runs `enter`, unless an earlier press has led into a room. */
  #enterFromOutside(enter: () => Promise<void>): Promise<void> {
    this.busy = true;
    return this.#moves.run(async () => {
      if (!this.#session) await enter();
      else if (this.#here) this.busy = false;
    });
  }

  /** Runs `move`, unless an earlier press has led out of the room that this tab is in now. */
  #moveFromRoom(move: (visit: RoomHandle) => Promise<void>): Promise<void> {
    const visit = this.#visit;
    return this.#moves.run(async () => {
      if (visit && visit === this.#visit) await move(visit);
    });
  }

  /** The room that this tab is in, as a member or in the hall. In a group, that is the big room. */
  get #here(): RoomLink | null {
    if (this.place.at === 'hall') return this.place.visit;
    return this.#visit && linkTo(this.#visit.home ?? this.#visit);
  }

  #isIn({ code, founder }: RoomLink): boolean {
    const here = this.#here;
    return here?.code === code && (founder ?? here.founder) === here.founder;
  }

  /** Whether the chosen signaling server can be used. If not, the tab shows why, and is no longer busy. */
  async #canMeet(): Promise<boolean> {
    const isReachable = await this.rendezvous.isReachable();
    this.problem = this.rendezvous.problem ?? (isReachable ? '' : needsNetwork);
    this.busy = this.problem === '';
    return this.busy;
  }

  async #sit(
    found: SeatOutcome,
    how: 'as usual' | 'came back wiped' | 'to watch' = 'as usual',
  ): Promise<void> {
    this.problem = '';
    const outcome = await seatFitting(this.platform, this.#link, found);
    if (!outcome.ok) return this.#trouble(...(await troubleOfSeat(this.platform, outcome)));
    this.#seat = outcome.seat;
    if (how !== 'to watch') setLastName(this.platform.browserStorage, outcome.seat.name);
    outcome.seat.onGone(() => void this.#enterAgain());
    this.#stopListening = onAskedFor(this.platform, outcome.seat.id, (request) => {
      if (request === 'twin') return this.screen?.session.forensics.beTwins();
      this.#leave('its seat moved to another tab');
      dropSeatOfTab(this.platform, outcome.seat.id);
      this.#trouble('moved');
    });
    const { seat } = outcome;
    this.#isUpgraded = await keepVersion(seat);
    const place = await peersOf(seat);
    this.rendezvous.place ??= place;
    const meets = rendezvousFor(this.platform, this.rendezvous.place);
    if (!meets.ok) return this.#trouble('problem', meets.error);
    const { rendezvous } = meets;
    const tab = (): TabState => this.life.tab;
    const wantsSeat = how !== 'to watch';
    const cameBackWiped = how === 'came back wiped';
    const founder = this.#link?.code === seat.room ? this.#link.founder : null;
    const options = {
      platform: this.platform,
      seat,
      founder,
      rendezvous,
      wantsSeat,
      cameBackWiped,
      hallSchemas,
      tab,
    };
    const expectsHall = leadsToHall(this.platform.href());
    const draft = () => this.memberCode?.studentDraft() ?? null;
    const loadMembers = async () => {
      const code = await this.loadMembers();
      if (!code && session === this.#session) this.#trouble('problem', notLoaded);
      return code;
    };
    const session: RoomConnection<HallView> = new RoomConnection(
      { ...options, draft, expectsHall, loadMembers },
      (news) => {
        if (session === this.#session) this.#onEntryNews(news);
      },
    );
    this.#session = session;
    await session.go();
  }

  #onEntryNews(news: EntryEvent<HallView>): void {
    switch (news.type) {
      case 'inside':
        this.#show(news.visit);
        this.#former?.inviteTo(news.visit);
        this.#former = null;
        if (this.screen)
          this.#onOpen?.(this.screen, roomHash(linkTo(news.visit), this.rendezvous.place));
        this.#onOpen = null;
        // The address stays that of the big room: a group's room ends, and knows nothing of a lost seat.
        return this.#onInside((news.visit.home ?? news.visit).code);
      case 'inHall':
        this.place = { at: 'hall', visit: news.visit };
        skipOfflineCopy();
        return this.#onInside(news.visit.code);
      case 'moved':
        // A newcomer who has asked on the wrong side first has seen neither.
        if (this.#here) this.place = { at: 'moving', to: news.to };
        else this.place = { at: 'entering' };
        this.screens.close();
        this.#visit = null;
        return;
      case 'signaling':
        return this.#onSignaling(news.state);
      case 'removed':
        // Do not offer this seat again.
        void this.#seat?.setRole('removed');
        this.#leave('the facilitator removed it');
        return this.#trouble('removed');
      case 'locked':
        this.#leave('it could not enter');
        return this.#trouble('roomLocked');
      case 'failed':
        return this.screen?.setProblem(news.why);
      case 'slept':
        return this.life.slept(news.ms);
    }
  }

  #onInside(code: string): void {
    this.busy = false;
    this.problem = '';
    if (this.#waysHome > 0) return;
    // The seat has stored the founder, so the address stays short enough to read out.
    this.onEntered(code, roomHash({ code, founder: null }, this.rendezvous.place));
  }

  #onSignaling(state: SignalingState): void {
    this.signaling = state;
    this.screens.setSignaling(signalingView(state));
    const seat = this.#seat;
    // Its removal was undone.
    if (state.state === 'connected' && seat?.role === 'removed') void seat.setRole('member');
    if (state.state === 'connected' || state.state === 'other version') this.#noteStanding(state);
    if (this.#here) return;
    if (state.state === 'waiting' && seat) {
      this.#trouble('waiting', `You are ${seat.name}, number ${waitingNumber(seat.id)}.`);
    }
    if (state.state === 'reconnecting') {
      const silence = this.platform.isOnline() ? 'The server does not answer yet.' : needsNetwork;
      this.problem = `${state.why || silence} Trying again.`;
    }
    if (state.state === 'refused') void this.#onRefused(state.error, state.why);
  }

  async #onRefused(error: SignalingError, why: string): Promise<void> {
    const seat = this.#seat;
    this.#leave('it could not enter');
    // The seat is new and was never in the room: do not offer it again.
    if (seat?.pageIncarnation === 1) await forgetSeat(this.platform, seat.id);
    this.#trouble(...(await troubleOfRefusal(error, why)));
  }

  /** `signaling`: its newest answer, if there is one. */
  #noteStanding(signaling?: SignalingState): void {
    if (!this.#here) return;
    // The first member of a group leads its room, but cannot bring the big room to a new version.
    const isFacilitator = (this.#visit?.home ?? this.#visit)?.session.isFacilitator ?? false;
    const isKeptOut = signaling?.state === 'other version';
    this.onStanding({ isFacilitator, isKeptOut, isUpgraded: this.#isUpgraded });
  }

  #show(visit: RoomHandle): void {
    const code = this.memberCode;
    if (!code) return;
    const open = (one: RoomHandle): RoomScreen =>
      new code.RoomScreen(one, inviteUrl(this.platform, linkTo(one), this.rendezvous.place));
    this.#visit = visit;
    this.screens.hold([visit], open);
    visit.bots.onChange(() => {
      if (visit === this.#visit) this.screens.hold([visit, ...visit.bots.visits], open);
    });
    this.place = { at: 'room', code: visit.code };
    this.#noteStanding();
    void this.platform
      .persistStorage()
      .then((isKept) => this.screens.setStorage(isKept ? 'persisted' : 'best effort'));
  }

  #leave(reason: CloseReason): void {
    this.#stopListening();
    this.screens.close();
    if (this.place.at === 'hall') this.place = { at: 'entering' };
    this.#session?.leave(reason);
    this.#former?.leave(reason);
    this.#former = null;
    this.#onOpen = null;
    this.#visit = null;
    this.onStanding(null);
    this.#session = null;
    this.busy = false;
  }

  /**
   * Enters the room again, as after a reload. Either the browser shows a page again that was left before, or it closed
   * the seat's disk, as iPhones do when a tab sleeps. Opening the seat shows whether it still exists.
   */
  async #enterAgain(): Promise<void> {
    if (!this.#session) return;
    const here = this.#here;
    if (!here) return this.platform.reload();
    this.#leave('it comes back');
    await this.arrive(here, this.rendezvous.place);
  }

  #trouble(trouble: PageProblem, detail = ''): void {
    this.busy = false;
    this.place = { at: 'trouble', trouble, detail };
  }
}
