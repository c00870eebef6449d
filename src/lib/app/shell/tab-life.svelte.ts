/** Performs the effects of the tab's lifecycle (tab/lifecycle.ts), and keeps the screen on. */
import type { RoomConnection } from '#runtime/room/entry/room-connection.ts';
import { stepTab, type TabEvent, type TabOrder, type TabState } from '#runtime/tab/lifecycle.ts';
import { ScreenHold } from '#runtime/tab/screen-hold.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

const saidRecord = 'synod-screen-note';

export interface LivingTab {
  /** `null` outside a room. */
  session(): RoomConnection['side'];
  enterAgain(): void;
}

export class TabLife {
  /** Whether to ask the person to keep the screen on: once per browser. */
  askForScreen = $state(false);
  readonly #platform: PagePlatform;
  readonly #screen: ScreenHold;
  readonly #living: LivingTab;
  #state: TabState;

  constructor(platform: PagePlatform, living: LivingTab) {
    this.#platform = platform;
    this.#state = {
      presence: platform.isHidden() ? 'hidden' : 'visible',
      network: platform.isOnline() ? 'online' : 'offline',
    };
    this.#living = living;
    this.#screen = new ScreenHold(() => {
      this.askForScreen = platform.browserStorage.get(saidRecord) === null;
    });
    platform.onTabEvent((event) => this.#onEvent(event));
  }

  get tab(): TabState {
    return this.#state;
  }

  slept(ms: number): void {
    this.#onEvent({ type: 'slept', ms });
  }

  /** Keeps the screen on while this tab holds a seat of a running epoch. */
  holdScreen(held: boolean): void {
    this.#screen.want(held);
  }

  screenNoteRead(): void {
    this.#platform.browserStorage.set(saidRecord, 'read');
    this.askForScreen = false;
  }

  #onEvent(event: TabEvent): void {
    const { state, orders } = stepTab(this.#state, event);
    this.#state = state;
    for (const order of orders) this.#obey(order);
  }

  #obey(order: TabOrder): void {
    const session = this.#living.session();
    switch (order) {
      case 'tell':
        return session?.report();
      case 'goodbye':
        return session?.vanish();
      case 'enter again':
        return this.#living.enterAgain();
      case 'probe links':
        return session?.probe();
      case 'restart links':
        return session?.restart();
      case 'hold the screen':
        return void this.#screen.again();
    }
  }
}
