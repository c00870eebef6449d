/**
 * A phone keeps its screen on while it plays a video, also without a wake lock. NoSleep.js made this way known.
 * Chromium counts a video out of sight only if it has sound and is not muted, and WebKit counts none with `loop`.
 */

/** In static/. Each has four seconds of a black picture and a silent sound track. */
const files = { 'video/mp4': 'silence.mp4', 'video/webm': 'silence.webm' };
const rewindAtSeconds = 2;

export class SilentVideo {
  readonly #video = document.createElement('video');

  /** Requests no file yet. */
  constructor() {
    const video = this.#video;
    video.playsInline = true;
    // In a hidden page the video is of no use, so it runs to its end.
    video.ontimeupdate = () => {
      if (video.currentTime > rewindAtSeconds && !document.hidden) video.currentTime = 0;
    };
    // If this happens during a press, Safari lets the element play later without another.
    video.load();
  }

  /** A browser refuses this until the person has pressed something, so call it again after each press. */
  play(): void {
    const video = this.#video;
    if (!video.hasChildNodes()) {
      for (const [type, src] of Object.entries(files)) {
        video.append(Object.assign(document.createElement('source'), { type, src }));
      }
    }
    video.play().catch(() => undefined);
  }

  pause(): void {
    this.#video.pause();
  }
}
