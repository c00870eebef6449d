/** Performs the effects of the tab's lifecycle (tab/lifecycle.ts), and keeps the screen on. */
import type { RoomConnection } from '#runtime/connection/room-connection.ts';
import { stepTabLifecycle, type TabEffect, type TabState } from '#runtime/tab/lifecycle.ts';
import { ScreenWakeLock, type WakeMethod } from '#runtime/tab/wake-lock.ts';
import type { PagePlatform, TabEvent } from '#runtime/platform/platform.ts';

const noteReadKey = 'synod-screen-note';

export interface TabLifecycleHooks {
  /** This tab's connections to rooms; empty outside a room. */
  entries(): RoomConnection['entries'];
  enterAgain(): void;
}

export class TabLifecycle {
  /** Whether to ask the person to keep the screen on: once per browser. */
  showsScreenNote = $state(false);
  readonly #platform: PagePlatform;
  readonly #screen: ScreenWakeLock;
  readonly #hooks: TabLifecycleHooks;
  #state: TabState;

  constructor(platform: PagePlatform, hooks: TabLifecycleHooks) {
    this.#platform = platform;
    this.#state = {
      presence: platform.isHidden() ? 'hidden' : 'visible',
      network: platform.isOnline() ? 'online' : 'offline',
    };
    this.#hooks = hooks;
    this.#screen = new ScreenWakeLock(() => {
      this.showsScreenNote = platform.browserStorage.get(noteReadKey) === null;
    });
    platform.onTabEvent((event) => this.#onEvent(event));
  }

  get tab(): TabState {
    return this.#state;
  }

  slept(ms: number): void {
    this.#onEvent({ type: 'slept', ms });
  }

  /** Keeps the screen on while this tab runs a replica, or takes part in a lesson or a group. */
  keepScreenOn(method: WakeMethod): void {
    this.#screen.setMethod(method);
  }

  onPress(): void {
    this.#screen.onPress();
  }

  dismissScreenNote(): void {
    this.#platform.browserStorage.set(noteReadKey, 'read');
    this.showsScreenNote = false;
  }

  #onEvent(event: TabEvent): void {
    const { state, effects } = stepTabLifecycle(this.#state, event);
    this.#state = state;
    for (const effect of effects) this.#perform(effect);
  }

  #perform(effect: TabEffect): void {
    const entries = this.#hooks.entries();
    switch (effect) {
      case 'broadcast':
        return entries.forEach((entry) => entry.report());
      case 'goodbye':
        return entries.forEach((entry) => entry.disconnect());
      case 'enter again':
        return this.#hooks.enterAgain();
      case 'probe links':
        return entries.forEach((entry) => entry.probe());
      case 'restart links':
        return entries.forEach((entry) => entry.restart());
      case 'hold the screen':
        return void this.#screen.reacquire();
    }
  }
}
