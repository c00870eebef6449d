/**
 * Keeps a phone's screen on without a wake lock, by playing a video, as NoSleep.js does. In Chromium, an invisible
 * video has this effect only with an unmuted sound track. In WebKit, a video with `loop` does not have it.
 */

/**
 * The videos in `static/`. Each has four seconds of a black picture and a silent sound track. The MP4 has one
 * frame a second and 8 kHz, because each packet wakes a thread.
 */
const files = { 'video/mp4': 'silence.mp4', 'video/webm': 'silence.webm' };
const rewindAtSeconds = 2;

export class SilentVideo {
  readonly #video = document.createElement('video');

  /** Prepares the element. The video file is not downloaded until `play`. */
  constructor() {
    const video = this.#video;
    video.playsInline = true;
    // Loop by rewinding, but not in a hidden page, where the video is of no use.
    video.ontimeupdate = () => {
      if (video.currentTime > rewindAtSeconds && !document.hidden) video.currentTime = 0;
    };
    // If `load` is called during a user gesture, Safari lets the element play later without another gesture.
    video.load();
  }

  /** Starts the video. Browsers refuse that before a user gesture, so call it again after each gesture. */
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
