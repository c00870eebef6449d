/** Somebody with one tab in a simulated room, who does what the screen asks for. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { GroupState } from '#runtime/groups/follower.ts';
import type { HallGuest } from '#runtime/hall/guest.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { seatOfTab } from '#runtime/tab/storage/seat-index.ts';
import { parseFounderId } from '#ui/base/addresses/addresses.ts';
import type { HallView } from '#features/workshop/lessons/public-view.ts';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { InspectedScreen } from '../setup/inspected-app.ts';
import type { SimulatedBrowser } from './world/browser.ts';
import type { SimulatedDevice } from './world/device.ts';
import { SimulatedTab } from './world/tab.ts';
import type { SimulatedWorld } from './world/world.ts';

/** A person presses a button of a page that refuses them at most this often, in ms. */
const retryMs = 3_000;

const roomCodeIn = (address: string): string => /^#\/\w+\/(\w+)/.exec(address)?.[1] ?? '';

export class Person {
  readonly name: string;
  readonly browser: SimulatedBrowser;
  /** The tab that this person looks at. */
  tab: SimulatedTab;
  /** The invitation that this person has, from `#` on. */
  link: string;
  /** The address that this person opens after closing the tab; `null`: the invitation. */
  reopens: string | null = null;
  /** Whether this person has chosen another room. */
  hasMoved = false;
  /** What this person does on the page of a duplicated tab. */
  wish: 'take over' | 'twin' = 'take over';
  readonly #world: SimulatedWorld;
  #pressedAt = -Infinity;

  constructor(
    world: SimulatedWorld,
    browser: SimulatedBrowser,
    link: string,
    name = browser.device.name,
  ) {
    this.#world = world;
    this.name = name;
    this.browser = browser;
    this.link = link;
    this.tab = new SimulatedTab(world, browser, link);
  }

  get device(): SimulatedDevice {
    return this.browser.device;
  }

  get screen(): InspectedScreen | null {
    return this.tab.screen as InspectedScreen | null;
  }

  get view(): RoomView | null {
    return this.tab.view;
  }

  get place(): TabNavigationState | null {
    return this.tab.app?.place ?? null;
  }

  /** `null` outside the hall. */
  get guest(): HallGuest<HallView> | null {
    const { selected } = this.tab;
    return selected?.type === 'hall' ? selected.handle.guest : null;
  }

  /** The id of this person's key in the room of the tab; `null` without a page or a key. */
  get memberId(): MemberId | null {
    const { screen, page, address } = this.tab;
    return screen?.session.id ?? (page && seatOfTab(page.platform, roomCodeIn(address)));
  }

  /** This person's session, then those of the bots in the tab. */
  get sessions(): readonly RoomSession[] {
    return this.tab.app?.screens.members.map(({ session }) => session as RoomSession) ?? [];
  }

  /** `null` unless this tab knows that its room is split. */
  get groups(): GroupState | null {
    return this.tab.app?.screens.groups ?? null;
  }

  /** Whether this person looks at a running page of the room. */
  get isLooking(): boolean {
    const { state, isHidden, address } = this.tab;
    return (
      state === 'open' && !isHidden && !this.device.isAsleep && /^#\/(r|watch)\//.test(address)
    );
  }

  setNetwork(network: SimulatedDevice['network']): void {
    const wasKnown = this.device.network === 'offline';
    this.device.network = network;
    if (wasKnown !== (network === 'offline'))
      this.tab.emit({ type: wasKnown ? 'online' : 'offline' });
  }

  /** Wakes the device, and opens the room again if the page is gone. */
  comeBack(): void {
    this.device.wake();
    if (this.tab.state === 'closed')
      this.tab = new SimulatedTab(this.#world, this.browser, this.reopens ?? this.link);
    this.tab.show();
    if (this.tab.state === 'open' && !this.isLooking) this.tab.navigate(this.link);
  }

  /** Gives a name, or presses the first button of a page that stands between this person and the room. */
  followScreen(): void {
    const { app, address } = this.tab;
    const { now } = this.#world.scheduler;
    if (!app || app.busy || !this.isLooking || now - this.#pressedAt < retryMs) return;
    const { place } = app;
    const isAsked = place.at === 'name' || (place.at === 'notice' && place.notice !== 'waiting');
    if (!isAsked) return;
    if (place.at === 'notice' && place.notice !== 'seatOffers') this.#pressedAt = now;
    const code = roomCodeIn(address);
    if (place.at === 'name') return void app.join(code, this.name);
    switch (place.notice) {
      case 'seatOffers': {
        // The tabs of a demo share one browser.
        const own = app.seatOffers.find(({ name }) => name.startsWith(this.name));
        return own ? void app.resume(own.id) : app.askName(code);
      }
      case 'duplicatedTab':
        if (this.wish === 'twin') return void app.beTwin();
        return void app.takeOver({ code, founder: parseFounderId(address) });
      case 'nameTaken':
        return void app.joinOnAnotherDevice(code);
      case 'lostStorage':
      case 'otherSeatVersion':
        return app.askName(code);
      case 'moved':
      case 'twin':
      case 'removed':
        return;
      default:
        return this.tab.navigate(address);
    }
  }
}
