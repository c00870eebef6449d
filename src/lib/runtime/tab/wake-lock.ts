/** Keeps the screen on if the browser allows it, because a phone stops its tabs when the screen goes off. */
import { SilentVideo } from './silent-video.ts';

/** Returns the Wake Lock API. It is missing on plain http and in older browsers, although the types say otherwise. */
const wakeLock = (): WakeLock | undefined =>
  (navigator as { readonly wakeLock?: WakeLock }).wakeLock;

export class ScreenWakeLock {
  readonly #refused: () => void;
  #wanted = false;
  #isRequesting = false;
  #held: WakeLockSentinel | null = null;
  /** The fallback that keeps the screen on in a browser without the Wake Lock API. */
  #video: SilentVideo | null = null;

  /**
   * @param refused called if the browser has no wake lock, or denies it. It is called even if the fallback video plays,
   * because a page cannot tell whether that works.
   */
  constructor(refused: () => void) {
    this.#refused = refused;
  }

  setWanted(wanted: boolean): void {
    this.#wanted = wanted;
    if (wanted) return void this.reacquire();
    void this.#held?.release();
    this.#held = null;
    this.#video?.pause();
  }

  /** Call this during every user gesture, even before the screen must stay on: the fallback video needs a gesture. */
  onPress(): void {
    if (wakeLock()) return;
    this.#video ??= new SilentVideo();
    if (this.#wanted) this.#video.play();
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
      else {
        this.#video ??= new SilentVideo();
        this.#video.play();
        this.#refused();
      }
      if (!this.#wanted) await this.#held?.release();
    } catch {
      // Browsers always deny the lock to a hidden page, so that case is not reported.
      if (!document.hidden) this.#refused();
    } finally {
      this.#isRequesting = false;
    }
  }
}
