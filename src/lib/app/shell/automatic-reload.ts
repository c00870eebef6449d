/** The reloads that a tab does by itself, to get back into its room. */
import { delay } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

/** The tab's storage key for the times of its recent reloads, in ms since 1970. */
const reloadsKey = 'synod-reloads';
/** A fault that returns after every reload must not cause a loop, so a tab reloads at most this often in `windowMs`. */
const reloadsMax = 3;
const windowMs = 300_000;
const retryMs = 2_000;
const answerMsMax = 20_000;

export class AutomaticReload {
  readonly #platform: PagePlatform;
  /** Read when the page starts, because the tab's storage may be lost when a reload is needed. */
  readonly #earlier: readonly number[];

  constructor(platform: PagePlatform) {
    this.#platform = platform;
    this.#earlier = platform.tabStorage.get(reloadsKey)?.split(' ').map(Number) ?? [];
  }

  /** Reloads the page as soon as it can be loaded, if it keeps its address and `isNeeded` until then. */
  async request(isNeeded: () => boolean): Promise<void> {
    const platform = this.#platform;
    const { clock, tabStorage } = platform;
    const recent = this.#earlier.filter((at) => Math.abs(clock.wallClock() - at) < windowMs);
    if (recent.length >= reloadsMax) return;
    const href = platform.href();
    const isWanted = (): boolean => platform.href() === href && isNeeded();
    while (isWanted() && !(await canLoadPage(platform))) await delay(clock, retryMs);
    if (!isWanted()) return;
    tabStorage.set(reloadsKey, [...recent, clock.wallClock()].join(' '));
    platform.reload();
  }
}

/** A phone that wakes may have no network yet, or a tunnel may refuse. A reload would then end on an error page, and stay there. */
const canLoadPage = (platform: PagePlatform): Promise<boolean> =>
  platform.fetch(new URL(platform.href()), answerMsMax).then(
    ({ status }) => status === 200,
    () => false,
  );
