/** Decides when a guest prefetches the JavaScript that members need, so that a split or a seat starts at once. */
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { HallGuest } from './guest.ts';

/** How often the guest checks whether the download is due. */
const tickMs = 1_000;
/**
 * The minimum delay before the prefetch. People join all at once, so at first their page loads need the Wi-Fi, and the
 * size of the hall is not yet known.
 */
const pauseMs = 5_000;
/** Spreads the downloads (about 1 MB each) to about 700 kB/s, half the throughput of one access point. */
const windowMsPerPerson = 1_500;
/** The window stops growing at 400 people, because a larger hall has many access points. */
const windowMsMax = 600_000;

/**
 * Starts the download at a random time in a window that grows with the hall. An open question cancels the download,
 * because votes can be sent and retried only during the question. The countdown also pauses then; otherwise many guests
 * would start together after the question. Returns a function that prevents further attempts.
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
