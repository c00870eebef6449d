/** Notices that the tab which opened this one has stopped. A browser may freeze a tab as soon as it is hidden. */
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { pingChannelOf } from './open-tab.ts';

/** One ping leaves each second, so a stall of this tab counts as one. A busy machine stalls a tab for a few seconds. */
const unansweredMax = 10;

export class OpenerWatch {
  #unanswered = $state(0);
  #stopPinging: () => void = () => undefined;
  readonly #platform: PagePlatform;

  constructor(platform: PagePlatform) {
    this.#platform = platform;
  }

  get isSilent(): boolean {
    return this.#unanswered >= unansweredMax;
  }

  /** Pings the tab that made `ticket`, for as long as `isNeeded`. */
  start(ticket: string, isNeeded: () => boolean): void {
    this.stop();
    const channel = this.#platform.openChannel(pingChannelOf(ticket));
    if (!channel) return;
    channel.onmessage = () => (this.#unanswered = 0);
    const stopRepeating = repeatOnClock(this.#platform.clock, 1_000, () => {
      if (!isNeeded()) return this.stop();
      this.#unanswered++;
      channel.postMessage('ping');
    });
    this.#stopPinging = () => {
      stopRepeating();
      channel.close();
    };
  }

  stop(): void {
    this.#stopPinging();
    this.#unanswered = 0;
  }
}
