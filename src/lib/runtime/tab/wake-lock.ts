/** Keeps the screen on if the browser allows it, because a phone stops its tabs when the screen goes off. */

/** Missing on plain http and in older browsers, although the types say otherwise. */
const wakeLock = (): WakeLock | undefined =>
  (navigator as { readonly wakeLock?: WakeLock }).wakeLock;

export class ScreenWakeLock {
  readonly #refused: () => void;
  #wanted = false;
  #isRequesting = false;
  #held: WakeLockSentinel | null = null;

  /** `refused` is called if the browser has no screen lock, or does not allow it now. */
  constructor(refused: () => void) {
    this.#refused = refused;
  }

  setWanted(wanted: boolean): void {
    this.#wanted = wanted;
    if (wanted) return void this.reacquire();
    void this.#held?.release();
    this.#held = null;
  }

  /** Requests the lock again. Browsers release it whenever the page is hidden. */
  async reacquire(): Promise<void> {
    const isHeld = this.#held !== null && !this.#held.released;
    if (!this.#wanted || isHeld || this.#isRequesting || document.visibilityState === 'hidden')
      return;
    this.#isRequesting = true;
    try {
      const lock = wakeLock();
      if (lock) this.#held = await lock.request('screen');
      else this.#refused();
      if (!this.#wanted) await this.#held?.release();
    } catch {
      // A page that has just been hidden is always refused.
      if (!document.hidden) this.#refused();
    } finally {
      this.#isRequesting = false;
    }
  }
}
