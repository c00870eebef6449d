/** When a guest downloads the code of members, so that a split or a seat need not wait for it. */
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { HallGuest } from './guest.ts';

/** All in ms. */
const tickMs = 1_000;
/** People enter together. This leaves the Wi-Fi to their first pages, and lets their count grow. */
const pauseMs = 5_000;
/** The code has about 1 MB, so a hall takes about 700 kB/s: half of what one access point carries. */
const windowMsPerPerson = 1_500;
/** A hall of more than 400 people has many access points. */
const windowMsMax = 600_000;

/**
 * Downloads at a random moment of a window that grows with the hall. A question cancels the download: a guest sends and
 * repeats a vote only while its question is open. The time of a question does not count, or all who became due would start
 * together after it. Returns a function that prevents further attempts.
 */
export function scheduleCodePrefetch(
  platform: Pick<PagePlatform, 'clock' | 'random' | 'prefetchMemberCode'>,
  guest: Pick<HallGuest, 'state' | 'onChange'>,
): () => void {
  const share = platform.random();
  let waitedMs = 0;
  let failures = 0;
  let download: AbortController | null = null;
  const isAsked = (): boolean => guest.state.view.lesson?.phase === 'ask';

  function tick(): void {
    if (download || isAsked() || !guest.state.isHostReachable) return;
    waitedMs += tickMs;
    const windowMs = Math.min(windowMsMax, guest.state.people * windowMsPerPerson);
    if (waitedMs < Math.min(windowMsMax, pauseMs * 2 ** failures) + share * windowMs) return;
    download = new AbortController();
    platform.prefetchMemberCode(download.signal).then(stop, onFailure);
  }

  function onFailure(): void {
    if (!download?.signal.aborted) {
      failures++;
      waitedMs = 0;
    }
    download = null;
  }

  function stop(): void {
    stopTicks();
    stopListening();
  }

  const stopTicks = repeatOnClock(platform.clock, tickMs, tick);
  const stopListening = guest.onChange(() => isAsked() && download?.abort());
  return stop;
}
