/** A tab of a simulated browser, with the real {@link App} in its page. It does what the routes and components would do. */
import { parseFounderId, parsePeerServerParams } from '#ui/base/addresses/addresses.ts';
import { isRemoteInvitation } from '#ui/base/addresses/invitation-params.ts';
import { App } from '#app/shell/app.svelte.ts';
import * as memberCode from '#app/room/member-modules.ts';
import type { TabScreen } from '#app/room/select-screen.ts';
import { InvitedTab } from '#app/tabs/invited-tab.svelte.ts';
import type { TabEvent } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { SimulatedBrowser } from './browser.ts';
import { SimulatedPage, type PageHost } from './page.ts';
import type { SimulatedWorld } from './world.ts';

const site = 'https://synod.test/';
const localSite = 'http://localhost:3000/';
export const roomsPageHash = '#/rooms';
/** Time from a press to the first script of the next page, in ms. */
const pageLoadMs = 250;

export type SimulatedApp = App<typeof memberCode & { readonly platform: MemberPlatform }>;

/** What the others get of a page that ends: its goodbye in time or after `lateMs`, only closed sockets, or nothing. */
export type UnloadMode = 'goodbye' | { readonly lateMs: number } | 'killed' | 'vanished';

const roomIn = (address: string) => /^#\/(r|watch)\/(\w+)/.exec(address);

export class SimulatedTab implements PageHost {
  readonly browser: SimulatedBrowser;
  readonly notes: Map<string, string>;
  /** The part of the address from `#` on. */
  address: string;
  isHidden = false;
  /** `null` unless the tab was opened with a ticket. */
  invited: InvitedTab | null = null;
  /** `cached`: the person is on another site, and the browser keeps this page for Back. */
  state: 'loading' | 'open' | 'frozen' | 'cached' | 'closed' = 'loading';
  #loaded: { readonly page: SimulatedPage; readonly app: SimulatedApp } | null = null;
  readonly #world: SimulatedWorld;

  constructor(
    world: SimulatedWorld,
    browser: SimulatedBrowser,
    address: string,
    notes = new Map<string, string>(),
  ) {
    this.#world = world;
    this.browser = browser;
    this.address = address;
    this.notes = notes;
    this.#loadSoon(false);
  }

  get href(): string {
    return (this.browser.device.traits.runsServer ? localSite : site) + this.address;
  }

  /** `null` while no page is loaded. */
  get page(): SimulatedPage | null {
    return this.#loaded?.page ?? null;
  }

  get app(): SimulatedApp | null {
    return this.#loaded?.app ?? null;
  }

  /** The screen of the tab's person; `null` outside a room, and in the hall. */
  get screen(): RoomScreen | null {
    return this.app?.screens.own ?? null;
  }

  /** What that screen has drawn last. */
  get view(): RoomView | null {
    return this.screen?.view ?? null;
  }

  /** Which screen the components would draw; `null` while no page is loaded. */
  get selected(): TabScreen | null {
    const isWatching = roomIn(this.address)?.[1] === 'watch';
    const { isLarge } = this.browser.device.traits;
    return this.app?.screens.select(this.app.place, { isWatching, isLarge }) ?? null;
  }

  /** Follows a link within the page. */
  navigate(address: string): void {
    const wasInRoom = roomIn(this.address) !== null;
    this.address = address;
    this.invited?.close();
    if (roomIn(address) || wasInRoom) this.#route();
  }

  reload(ending: UnloadMode = 'goodbye'): void {
    if (!this.#loaded) return;
    this.#unload(ending);
    this.state = 'loading';
    this.#loadSoon(true);
  }

  close(ending: UnloadMode = 'goodbye'): void {
    this.#unload(ending);
    this.state = 'closed';
  }

  /** The copy has the same address, and a copy of the tab's notes. */
  duplicate(): SimulatedTab {
    return new SimulatedTab(this.#world, this.browser, this.address, new Map(this.notes));
  }

  setHidden(isHidden: boolean): void {
    if (isHidden === this.isHidden) return;
    this.isHidden = isHidden;
    if (this.page) this.page.thread.timerStepMs = isHidden ? 1_000 : 0;
    this.emit({ type: isHidden ? 'hidden' : 'visible' });
  }

  /** The browser stops the page and its workers. The device still answers. */
  freeze(): void {
    this.setHidden(true);
    this.#stop('frozen', { type: 'freeze' });
  }

  /** A busy machine does not run the page and its workers for `ms`. No event tells them. */
  stall(ms: number): void {
    const thread = this.page?.thread;
    thread?.freeze();
    this.#world.scheduler.after(ms, () => this.state === 'open' && thread?.resume());
  }

  /** Goes to another site. The browser closes the sockets of the page that it keeps. */
  leaveSite(): void {
    const { page } = this;
    this.#stop('cached', { type: 'pagehide' });
    for (const socket of page?.sockets ?? []) socket.toServer(() => socket.far.terminate());
  }

  /** Brings a hidden, frozen or cached page to the front. */
  show(): void {
    if (this.state === 'frozen' || this.state === 'cached') {
      this.page?.thread.resume();
      this.emit(this.state === 'frozen' ? { type: 'resume' } : { type: 'pageshow', kept: true });
      this.state = 'open';
    }
    this.setHidden(false);
  }

  emit(event: TabEvent): void {
    const { page } = this;
    page?.thread.post(0, () => page.emit(event));
  }

  #stop(state: 'frozen' | 'cached', event: TabEvent): void {
    const { page } = this;
    if (!page || this.state !== 'open') return;
    this.state = state;
    this.emit(event);
    page.thread.post(0, () => this.state === state && page.thread.freeze());
  }

  #loadSoon(isReloaded: boolean): void {
    this.#world.scheduler.after(pageLoadMs, () => {
      if (this.state !== 'loading') return;
      const page = new SimulatedPage(this.#world, this, { isReloaded });
      const { platform } = page;
      const app = new App(platform, async () => ({ ...memberCode, platform }));
      this.#loaded = { page, app };
      this.state = 'open';
      app.onEntered = (code, address) => {
        if (roomIn(this.address)?.[2] !== code) this.navigate(address);
      };
      void app.rendezvous.discover();
      repeatOnClock(page.thread, 250, () => {
        if (this.screen) this.screen.session.controls.onWipe = () => void app.wipe();
        this.screen?.seatChoice.setLarge(this.browser.device.traits.isLarge);
      });
      this.#route();
    });
  }

  #route(): void {
    const [, route, code] = roomIn(this.address) ?? [];
    const [, ticket] = /^#\/tabs\/(.+)/.exec(this.address) ?? [];
    if (ticket && this.app) this.invited = new InvitedTab(this.app, ticket);
    if (ticket) return;
    if (!code) return void this.app?.goHome();
    const link = { code, founder: parseFounderId(this.address) };
    const peers = parsePeerServerParams(this.address);
    if (isRemoteInvitation(this.address)) return void this.app?.watch(link, peers, true);
    void (route === 'watch' ? this.app?.watch(link, peers) : this.app?.arrive(link, peers));
  }

  #unload(ending: UnloadMode): void {
    const { page } = this;
    if (!page) return;
    for (const { connection } of [...page.sockets, ...page.channels]) {
      if (ending === 'vanished') connection?.cut();
      if (typeof ending === 'object') connection?.stall(ending.lateMs);
    }
    // The system closes the sockets of a killed browser, but knows nothing of its data channels.
    if (ending === 'killed') for (const { connection } of page.channels) connection?.cut();
    const saysGoodbye = ending !== 'killed' && ending !== 'vanished' && this.state === 'open';
    if (saysGoodbye) page.emit({ type: 'pagehide' });
    page.thread.end();
    this.#loaded = null;
  }
}
