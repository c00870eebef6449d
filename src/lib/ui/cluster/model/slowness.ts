/**
 * Tells slow seats from dead ones, by measurements only. A tab reports how late it runs, and a browser warns before it
 * puts a tab to sleep. If a page is silent, the network stack of its device may still answer. Without any of these,
 * nothing is claimed.
 */
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { TabPace } from '#runtime/room/messages.ts';
import { duration, latency } from '#ui/base/kit/words/durations.ts';

export interface Slowness {
  /**
   * - `late`: messages reach it late, by its own measurement
   * - `asleep`: its browser announced that it stops the tab
   * - `silent`: its page says nothing, but its device still answers
   */
  readonly why: 'late' | 'asleep' | 'silent';
  /** How late it is, or how long it has been silent, in ms. */
  readonly ms: number;
}

/** A tab with at least this lag is late: two thirds of the shortest election timeout of phones on Wi-Fi. */
export const lateMsMin = 1_000;

export function slownessOf(heard: {
  readonly pace: TabPace | null;
  readonly stale: boolean;
  readonly heardAgoMs: number | null;
  readonly link: LinkStatus | null;
}): Slowness | null {
  const { pace, stale, heardAgoMs, link } = heard;
  const silentMs = heardAgoMs ?? 0;
  if (pace?.presence === 'frozen') return { why: 'asleep', ms: silentMs };
  if (stale) return link?.deviceAnswers ? { why: 'silent', ms: silentMs } : null;
  return pace && pace.lagMs >= lateMsMin ? { why: 'late', ms: pace.lagMs } : null;
}

/** `4.2 s`. */
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

/** The line for the event list when a tab reports its lag; `null` if there is nothing to log. */
export function paceNews(
  who: string,
  before: TabPace | null,
  after: TabPace | null,
): string | null {
  if (!after) return null;
  if (after.presence === 'frozen' && before?.presence !== 'frozen') {
    return `${who}'s browser puts its tab to sleep: it will be slow, not dead`;
  }
  if (before && after.sleeps > before.sleeps) {
    return `${who}'s tab stopped for ${seconds(after.sleptMs)} and is back: it was slow, not dead`;
  }
  if (after.lagMs >= lateMsMin && (before?.lagMs ?? 0) < lateMsMin) {
    return `${who}'s tab is slow: messages reach it ${seconds(after.lagMs)} late`;
  }
  return null;
}

export const slowWords: Readonly<Record<Slowness['why'], string>> = {
  late: 'slow',
  asleep: 'asleep, not dead:',
  silent: 'slow, not dead:',
};

/** Says why a replica counts as slow and not dead. */
export function slowSentence({ why, ms }: Slowness): string {
  switch (why) {
    case 'late':
      return `Its page reports that messages arrive ${duration(ms)} late: slow, not dead.`;
    case 'asleep':
      return `Its browser put the tab to sleep, and said so ${duration(ms)} ago: slow, not dead.`;
    case 'silent':
      return `Its page has said nothing for ${duration(ms)}, but its device still answers: slow, not dead.`;
  }
}

/** `in front, messages 2.0 ms late`: how a tab runs, as it measured itself. */
export function paceWords({ presence, lagMs, pageLagMs, sleeps, sleptMs }: TabPace): string {
  const where = presence === 'visible' ? 'in front' : presence;
  const slowed =
    pageLagMs - lagMs < 500
      ? ''
      : `, its page’s timers ${latency(pageLagMs)} late (no replica waits for these)`;
  const slept = sleeps === 0 ? '' : `, last slept for ${duration(sleptMs)}`;
  return `${where}, messages ${latency(lagMs)} late${slowed}${slept}`;
}
