/** Keeps the screen on if the browser allows it, because a phone stops its tabs when the screen goes off. */
import { SilentVideo } from './silent-video.ts';

/** Missing on plain http and in older browsers, although the types say otherwise. */
const wakeLock = (): WakeLock | undefined =>
  (navigator as { readonly wakeLock?: WakeLock }).wakeLock;

export class ScreenWakeLock {
  readonly #refused: () => void;
  #wanted = false;
  #isRequesting = false;
  #held: WakeLockSentinel | null = null;
  /** Only in a browser without a wake lock. */
  #video: SilentVideo | null = null;

  /** `refused` is called if the browser has no screen lock, or does not allow it now. No page can tell whether the video helps. */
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

  /** To be called during each press of the person, also before the screen must stay on. */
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
      // A page that has just been hidden is always refused.
      if (!document.hidden) this.#refused();
    } finally {
      this.#isRequesting = false;
    }
  }
}
