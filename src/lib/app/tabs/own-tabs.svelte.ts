/**
 * The tabs that a facilitator opens in their own browser: for a demo, or for the seat of a bot. This tab invites each of
 * them, and gives it a seat. The founder's tab makes it a deputy, if that tab is in this browser.
 *
 * A student's file also travels between the tabs of one browser: from the editor to the seat.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { areNamesConfusable } from '#signaling/rules/names.ts';
import { hasLocalPath } from '#runtime/mesh/webrtc/local-path.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import { roomHash } from '#ui/base/addresses/addresses.ts';
import { noticeTexts, type NoticeKind } from '#ui/base/kit/text/notices.ts';
import type { OpenedTab } from './open-tab.ts';
import { OpenerWatch } from './opener-watch.svelte.ts';
import { openOwnTabChannel, type OwnTabChannel, type OwnTabMessage } from './tab-channel.ts';
import { waitForTabs, type SeatingHost } from './tab-seating.ts';

/** What this class needs of the app. */
interface OpeningApp {
  readonly platform: PagePlatform;
  /** The screens of all members in this tab: first the user's own, then those of the bots. */
  readonly screens: { readonly own: SeatingHost | null };
  readonly rendezvous: { readonly place: PeerServerConfig | null };
  readonly place:
    | { readonly at: 'notice'; readonly notice: NoticeKind; readonly detail: string }
    | { readonly at: 'home' | 'name' | 'entering' | 'room' | 'hall' | 'moving' };
  readonly busy: boolean;
  readonly problem: string;
  startRoom(
    name: string,
    onOpen: (host: SeatingHost) => void,
    use: 'for this browser',
  ): Promise<void>;
}

export interface DemoPlan {
  readonly protocol: RoomProtocolName;
  readonly seats: number;
  /** The tabs opened for the demo: at most one for each seat except the first. Bots take the remaining seats. */
  readonly tabs: readonly OpenedTab[];
  /** The name of the first seat's member; by default `founderName`. */
  readonly name?: string;
}

/** A tab that was opened, or that the browser has blocked. */
interface ExpectedTab {
  /** The facilitator that invites the tab; `null` until the room is ready. */
  host: SeatingHost | null;
  /**
   * The seat that the tab gets: one in a demo's first cluster, or a bot's. Replacing a bot starts a new cluster, so it
   * happens only at the user's request.
   */
  readonly seat: 'first cluster' | 'any bot' | { readonly bot: MemberId };
  state: 'coming' | 'cancelled' | 'noPath';
  /** The member name assigned to the tab; empty until it is invited. */
  name: string;
  member: MemberId | null;
}

const founderName = 'Ana';
const tabNames = ['Ben', 'Eva', 'Leo', 'Ida', 'Max', 'Noa', 'Kim', 'Uma'];

/** Show the lobby if the first tab runs, but reports no start for this many seconds. A stall of this tab counts as 1 s. */
const silentSecondsMax = 20;

/** How long to wait for another tab to accept a student's file, in ms. After that it counts as closed or asleep. */
const fileAnswerMsMax = 700;

/**
 * Storage keys of two lists that all tabs share: the codes of demo rooms, and the codes of demos whose tabs WebRTC could
 * not connect. Each list keeps only its newest entries.
 */
const demoKey = 'synod-demo';
const noPathKey = 'synod-demo-no-path';
/** A third such list: the unused tickets for which any tab has given an invitation, each with its room's code. */
const ticketsKey = 'synod-tickets';
/** A fourth: the codes of demos that are no longer private. A new tab must know that before it has a room config. */
const invitedKey = 'synod-demo-invited';
const listedMax = 32;

export class OwnTabs {
  /** The code of the room in which this tab shows no lobby, because the cluster starts by itself. */
  skipsLobbyOf = $state<string | null>(null);
  /** How many tabs the demo still waits for before it starts its cluster. */
  awaitedTabs = $state(0);
  /** Watches the tab that opened this one, until this tab has a cluster. */
  readonly opener: OpenerWatch;
  readonly #platform: PagePlatform;
  readonly #app: OpeningApp;
  readonly #channel: OwnTabChannel;
  /** The tabs that this tab has opened or tried to open, by ticket. */
  readonly #expected = new SvelteMap<string, ExpectedTab>();
  /** The room whose demo this tab is starting. */
  #starting: SeatingHost | null = null;
  /** The token that this tab exchanged for its invitation to the room; `null` if no other tab invited it. */
  #ticket: string | null = null;
  #stopCountingSilence: () => void = () => undefined;

  constructor(app: OpeningApp) {
    this.#app = app;
    this.#platform = app.platform;
    this.opener = new OpenerWatch(app.platform);
    this.#channel = openOwnTabChannel(app.platform, (message) => this.#onMessage(message));
    app.platform.onTabEvent(({ type }) => type === 'pagehide' && this.#endStart());
  }

  /** Opens a room, and starts its cluster when the tabs have come. */
  async runDemo(plan: DemoPlan): Promise<void> {
    for (const { ticket, isBlocked } of plan.tabs)
      this.#expect(ticket, null, isBlocked ? 'any bot' : 'first cluster');
    await this.#app.startRoom(
      plan.name ?? founderName,
      (host) => void this.#startDemo(host, plan),
      'for this browser',
    );
  }

  /** Gives the seat of `bot` to the tab with this ticket, when it comes. */
  expectTab(ticket: string, bot: MemberId): void {
    this.#expect(ticket, this.#host, { bot });
  }

  /** Offers a student's file to this browser's other tabs. Resolves to the accepting tab's room code, or `null`. */
  handOverFile(source: string): Promise<string | null> {
    const { clock } = this.#platform;
    return new Promise((resolve) => {
      const end = (code: string | null): void => {
        clock.clear(deadline);
        channel.close();
        resolve(code);
      };
      const deadline = clock.setTimeout(() => end(null), fileAnswerMsMax);
      const channel = openOwnTabChannel(this.#platform, (message) => {
        if (message.type === 'fileTaken') end(message.code);
      });
      channel.send({ type: 'file', source });
    });
  }

  /** Whether the room with this code began as a demo in this browser. */
  isDemo(code: string): boolean {
    return this.#list(demoKey).includes(code);
  }

  /** Whether the room with this code is a demo of this browser before *Add your phone*. */
  isPrivateDemo(code: string): boolean {
    return this.isDemo(code) && !this.#list(invitedKey).includes(code);
  }

  /** Tells this browser's later pages whether the room with this code is a private demo. */
  notePrivacy(code: string, { isPrivate }: { readonly isPrivate: boolean }): void {
    if (isPrivate && !this.isDemo(code)) this.#addToList(demoKey, [code]);
    if (!isPrivate && this.isPrivateDemo(code)) this.#addToList(invitedKey, [code]);
  }

  /** Whether the demo in the room `code` has only bots because WebRTC could not link two tabs. */
  hasNoPath(code: string): boolean {
    return this.#list(noPathKey).includes(code);
  }

  /** This tab was opened with `ticket`, and asks for its invitation. */
  onOpened(ticket: string): void {
    this.opener.start(ticket, () => !this.#host?.session.run);
  }

  /** Stops waiting for the first tab to start the cluster, and shows the lobby. */
  showLobby(): void {
    this.skipsLobbyOf = null;
  }

  /** This tab follows the invitation for `ticket` into the room `code`. */
  onInvited(ticket: string, code: string): void {
    this.#ticket = ticket;
    this.#skipLobby(code, 0);
  }

  /** Called when this tab leaves its room. Tells the other tabs to stop waiting for it. */
  onLeave(): void {
    this.#endStart();
    if (this.#ticket) this.#channel.send({ type: 'cancel', ticket: this.#ticket });
    this.opener.stop();
    this.#ticket = null;
  }

  /** Hides the lobby, because another tab will start the cluster of room `code` once `awaited` more tabs arrive. */
  #skipLobby(code: string, awaited: number): void {
    this.skipsLobbyOf = code;
    this.awaitedTabs = awaited;
    this.#stopCountingSilence();
    let seconds = 0;
    this.#stopCountingSilence = repeatOnClock(this.#platform.clock, 1_000, () => {
      // The start goes on when a frozen first tab wakes, so the screen asks the person to wake it.
      seconds = this.opener.isSilent ? 0 : seconds + 1;
      if (seconds < silentSecondsMax) return;
      this.#stopCountingSilence();
      if (this.skipsLobbyOf === code && !this.#host?.session.run) this.skipsLobbyOf = null;
    });
  }

  /** The screen of this tab's user; `null` outside a room. */
  get #host(): SeatingHost | null {
    return this.#app.screens.own;
  }

  /** The reason why this tab is not in its room yet; empty while it is entering, and `null` if it is not trying. */
  get #entryProblem(): string | null {
    const { place, problem, busy } = this.#app;
    if (place.at !== 'notice') return problem || (busy || this.#host ? '' : null);
    const { title, text } = noticeTexts[place.notice];
    return `${title}. ${text} ${place.detail}`.trim();
  }

  #list(key: string): readonly string[] {
    return this.#platform.browserStorage.get(key)?.split(',') ?? [];
  }

  #addToList(key: string, entries: readonly string[]): void {
    this.#platform.browserStorage.set(
      key,
      [...this.#list(key), ...entries].slice(-listedMax).join(),
    );
  }

  /** Removes `entry` from a list, and returns whether it was there. */
  #takeFromList(key: string, entry: string): boolean {
    const list = this.#list(key);
    if (!list.includes(entry)) return false;
    this.#platform.browserStorage.set(key, list.filter((one) => one !== entry).join());
    return true;
  }

  #expect(ticket: string, host: SeatingHost | null, seat: ExpectedTab['seat']): void {
    this.#expected.set(ticket, { host, seat, state: 'coming', name: '', member: null });
  }

  async #startDemo(host: SeatingHost, plan: DemoPlan): Promise<void> {
    const { code, clock } = host.session;
    this.#starting = host;
    this.skipsLobbyOf = code;
    this.awaitedTabs = 0;
    // Take a seat explicitly. Otherwise an agenda left in this tab would turn the tab into a wall.
    host.seatChoice.choose(true);
    const stopReporting = repeatOnClock(clock, 1_000, () =>
      this.#channel.send({ type: 'starting', code, awaited: this.awaitedTabs }),
    );
    await host.facilitatorActions.chooseProtocol(plan.protocol);
    const others = await this.#gatherTabs(host, plan.tabs);
    await host.facilitatorActions.startWith([host.session.id, ...others], plan.seats);
    stopReporting();
    if (this.#starting === host) this.#endStart();
  }

  /** Invites the tabs of a demo, and resolves to the members of those that have come. */
  async #gatherTabs(host: SeatingHost, tabs: readonly OpenedTab[]): Promise<readonly MemberId[]> {
    const { session, facilitatorActions } = host;
    const { platform, clock, code } = session;
    if (tabs.length === 0) return [];
    // Our own server relays traffic if WebRTC cannot connect, so only a PeerServer room needs this check.
    const hasPath = this.#app.rendezvous.place === null || (await hasLocalPath(platform, clock));
    for (const { ticket } of tabs) {
      const tab = this.#expected.get(ticket);
      if (!tab) continue;
      if (hasPath) tab.host = host;
      else tab.state = 'noPath';
      if (tab.seat === 'first cluster') this.#answer(ticket);
    }
    if (!hasPath) {
      this.#addToList(noPathKey, [code]);
      return [];
    }
    const opened = tabs.filter(({ isBlocked }) => !isBlocked);
    await facilitatorActions.addBots(tabs.length - opened.length);
    const awaited = opened.map(({ ticket, window }) => ({
      member: () => this.#expected.get(ticket)?.member ?? null,
      isGivenUp: () => window?.closed || this.#expected.get(ticket)?.state === 'cancelled',
    }));
    return waitForTabs(session, awaited, (count) => (this.awaitedTabs = count));
  }

  /** Ends a demo's startup. If no cluster has started, all its tabs show the lobby, where each can start one. */
  #endStart(): void {
    const session = this.#starting?.session;
    this.#starting = null;
    if (!session || session.roomConfig?.genesis) return;
    this.skipsLobbyOf = null;
    this.#channel.send({ type: 'notStarting', code: session.code });
  }

  #onMessage(message: OwnTabMessage): void {
    if (message.type === 'ask') this.#answer(message.ticket);
    if (message.type === 'entering') this.#onEntering(message);
    if (message.type === 'file') this.#takeFile(message.source);
    if (message.type === 'cancel') this.#onCancel(message.ticket);
    if (!('code' in message) || message.code !== this.skipsLobbyOf) return;
    if (message.type === 'notStarting') this.skipsLobbyOf = null;
    if (message.type === 'starting') this.#skipLobby(message.code, message.awaited);
  }

  #onCancel(ticket: string): void {
    const tab = this.#expected.get(ticket);
    if (tab?.state === 'coming') tab.state = 'cancelled';
  }

  #takeFile(source: string): void {
    const session = this.#host?.session;
    if (!session?.presence.wantsSeat) return;
    const protocol = session.run?.setting.protocol ?? session.roomConfig?.protocol;
    if (protocol !== 'own') return;
    session.files.choose({ origin: 'draft', source, passed: [] });
    this.#channel.send({ type: 'fileTaken', code: session.code });
  }

  /** `null` for an unknown or used ticket. A ticket is valid until its tab has linked, so an earlier reload can reuse it. */
  #awaitedTab(ticket: string): ExpectedTab | null {
    const tab = this.#expected.get(ticket) ?? null;
    return tab?.member && tab.host?.session.links.hasProvedKey(tab.member) ? null : tab;
  }

  #answer(ticket: string): void {
    const tab = this.#awaitedTab(ticket);
    if (!tab) return;
    if (tab.state === 'noPath') this.#channel.send({ type: 'noPath', ticket });
    else if (!tab.host) {
      const problem = this.#entryProblem;
      if (problem !== null) this.#channel.send({ type: 'wait', ticket, problem });
    } else if (tab.host === this.#host) {
      const { code, founder } = tab.host.session;
      tab.name ||= this.#freeName(tab.host);
      const address = roomHash({ code, founder }, this.#app.rendezvous.place);
      this.#addToList(ticketsKey, [`${code} ${ticket}`]);
      this.#channel.send({ type: 'invitation', ticket, address, name: tab.name });
    }
  }

  #onEntering({ ticket, code, member }: Extract<OwnTabMessage, { type: 'entering' }>): void {
    const host = this.#host;
    if (host?.session.code !== code) return;
    // Only the founder's tab can make a deputy, and it does so also if a deputy has issued the ticket (T1).
    const isFounder = host.session.id === host.session.founder;
    if (isFounder && this.#takeFromList(ticketsKey, `${code} ${ticket}`))
      void host.facilitatorActions.delegate(member);
    const tab = this.#awaitedTab(ticket);
    if (tab?.host !== host) return;
    tab.member = member;
    if (tab.seat !== 'first cluster')
      host.seater.seatOpenedTab(member, tab.seat === 'any bot' ? null : tab.seat.bot);
  }

  #freeName(host: SeatingHost): string {
    const promised = [...this.#expected.values()].filter((tab) => tab.host === host);
    const taken = [...host.session.members.all(), ...promised].map(({ name }) => name);
    const isFree = (name: string) => !taken.some((other) => areNamesConfusable(name, other));
    for (let i = 0; ; i++) {
      const name = tabNames[i] ?? `Tab ${i + 2}`;
      if (isFree(name)) return name;
    }
  }
}
