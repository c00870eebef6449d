/** Tests whether WebRTC can link two tabs of this browser. Even that needs a network interface. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { repeatOnClock, type Clock } from '#runtime/platform/clock.ts';
import { meshLimits } from '../limits.ts';
import type { ChannelAttempt, ChannelAttemptOptions, WebRtcDriver } from './channel-attempt.ts';

/** The timeout is counted in ticks of this length, in ms. So a busy page, whose timers are late, waits longer. */
const tickMs = 100;
/** The timeout while offline, when Chromium reports neither an address nor a failure. Success takes about 100 ms. */
const offlineWaitMs = 2_000;

/** Opens a channel between two ends in this page, and closes it. Resolves to whether it opened. */
export function hasLocalPath(
  platform: { readonly webRtc: WebRtcDriver; isOnline(): boolean },
  clock: Clock,
): Promise<boolean> {
  const { webRtc } = platform;
  if (!webRtc.isAvailable()) return Promise.resolve(false);
  return new Promise((resolve) => {
    const end = (hasOpened: boolean): void => {
      stopWaiting();
      caller.close();
      callee.close();
      resolve(hasOpened);
    };
    const start = (role: ChannelAttemptOptions['role'], other: () => ChannelAttempt) =>
      webRtc.start(
        { peer: '' as MemberId, id: '', role, iceServers: [] },
        {
          made: () => undefined,
          signal: (signal) => other().signal(signal),
          opened: () => end(true),
          failed: () => end(false),
          over: () => undefined,
        },
      );
    const callee: ChannelAttempt = start('answering', () => caller);
    const caller: ChannelAttempt = start('dialling', () => callee);
    let leftMs: number = platform.isOnline() ? meshLimits.connectTimeoutMs : offlineWaitMs;
    const stopWaiting = repeatOnClock(clock, tickMs, () => {
      leftMs -= tickMs;
      if (leftMs <= 0) end(false);
    });
  });
}
