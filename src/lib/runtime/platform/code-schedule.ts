/** Decides when a tab downloads the code of members: ahead of its use, and again after a failure. */
import { delay, repeatOnClock } from './clock.ts';
import type { PagePlatform } from './platform.ts';
import type { CodePart } from '#runtime/version/member-files.ts';
import { withJitter } from '#runtime/version/retry.ts';

/** How often the tab checks whether a download is due, or must give way. */
const tickMs = 1_000;
/**
 * The minimum delay before a download. People join all at once, so at first their page loads need the Wi-Fi, and the
 * size of the hall is not yet known.
 */
const pauseMs = 5_000;
/** Spreads the downloads (about 500 kB each) to about 700 kB/s, half the throughput of one access point. */
const windowMsPerPerson = 750;
/** The window stops growing at 400 people, because a larger hall has many access points. */
const windowMsMax = 300_000;
/** The pause before a download that is needed now is tried again. It doubles. */
const retryMs = { first: 1_000, max: 8_000 } as const;

/** What a tab knows of one of its rooms. */
export interface CodeDemand {
  /** How many people may share this tab's Wi-Fi. */
  readonly people: number;
  /** Whether something more urgent needs the link now. */
  readonly isLinkBusy: boolean;
  /** The parts that the room will need, the earliest first. */
  readonly upcoming: readonly CodePart[];
}

/**
 * Downloads the upcoming parts, and later all the rest, so that a room can go on without its server. Each download
 * begins at a random time in a window that grows with the room. A busy link cancels it. The countdown also pauses then;
 * otherwise many tabs would begin together afterwards. Returns a function that stops this.
 * @param demands those of the tab's rooms; nothing is downloaded while there are none
 */
export function scheduleCodePrefetch(
  platform: Pick<PagePlatform, 'clock' | 'random' | 'prefetchCode'>,
  demands: () => readonly CodeDemand[],
): () => void {
  const share = platform.random();
  const fetched = new Set<CodePart>();
  let waitedMs = 0;
  let failures = 0;
  let download: AbortController | null = null;

  function tick(): void {
    const rooms = demands();
    if (rooms.length === 0 || rooms.some(({ isLinkBusy }) => isLinkBusy)) return download?.abort();
    if (download) return;
    waitedMs += tickMs;
    const people = Math.max(...rooms.map((room) => room.people));
    const windowMs = Math.min(windowMsMax, people * windowMsPerPerson);
    if (waitedMs < Math.min(windowMsMax, pauseMs * 2 ** failures) + share * windowMs) return;
    void fetchNext(rooms.flatMap(({ upcoming }) => upcoming).filter((part) => !fetched.has(part)));
  }

  async function fetchNext(upcoming: readonly CodePart[]): Promise<void> {
    const { signal } = (download = new AbortController());
    try {
      await platform.prefetchCode(upcoming.length > 0 ? upcoming : ['all'], signal);
      if (upcoming.length === 0) stopTicks();
      for (const part of upcoming) fetched.add(part);
      waitedMs = 0;
    } catch {
      if (signal.aborted) return;
      failures++;
      waitedMs = 0;
    } finally {
      download = null;
    }
  }

  const stopTicks = repeatOnClock(platform.clock, tickMs, tick);
  return () => {
    stopTicks();
    download?.abort();
  };
}

/** After a load has failed, tries to download these parts until that succeeds or `signal` aborts. Never rejects. */
export async function refetchCode(
  platform: Pick<PagePlatform, 'clock' | 'random' | 'fetchCode'>,
  parts: readonly CodePart[],
  signal: AbortSignal,
): Promise<void> {
  for (let pause: number = retryMs.first; ; pause = Math.min(2 * pause, retryMs.max)) {
    await delay(platform.clock, withJitter(pause, platform.random()));
    if (signal.aborted) return;
    try {
      return await platform.fetchCode(parts);
    } catch {
      // The caller has already said that the code is missing.
    }
  }
}
