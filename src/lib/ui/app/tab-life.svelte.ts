/** Carries out the orders of the tab's lifecycle (tab/lifecycle.ts), and keeps the screen on. */
import type { Stay } from '#lib/room/entry/stay.ts';
import type { TabOrder, TabState } from '#lib/tab/lifecycle.ts';
import { ScreenHold } from '#lib/tab/screen-hold.ts';
import { browserNotes } from '#lib/tab/storage/site-data.ts';
import { TabWatch } from '#lib/tab/tab-watch.ts';

const saidRecord = 'synod-screen-note';

export interface LivingTab {
  /** `null` outside a room. */
  session(): Stay['side'];
  enterAgain(): void;
}

export class TabLife {
  /** Whether to ask the person to keep the screen on: once per browser. */
  askForScreen = $state(false);
  readonly #watch: TabWatch;
  readonly #screen: ScreenHold;
  readonly #living: LivingTab;

  constructor(living: LivingTab) {
    this.#living = living;
    this.#screen = new ScreenHold(() => {
      this.askForScreen = browserNotes.get(saidRecord) === null;
    });
    this.#watch = new TabWatch((order) => this.#obey(order));
  }

  get tab(): TabState {
    return this.#watch.state;
  }

  slept(ms: number): void {
    this.#watch.onEvent({ type: 'slept', ms });
  }

  /** Keeps the screen on while this tab holds a seat of a running epoch. */
  holdScreen(held: boolean): void {
    this.#screen.want(held);
  }

  screenNoteRead(): void {
    browserNotes.set(saidRecord, 'read');
    this.askForScreen = false;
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
