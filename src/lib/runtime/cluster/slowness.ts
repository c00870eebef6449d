/**
 * Tells slow seats from dead ones, by measurements only. A tab reports how late it runs, and a browser warns before it
 * puts a tab to sleep. If a page is silent, the network stack of its device may still answer. Without any of these,
 * nothing is claimed.
 */
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';

export interface SeatSlowness {
  /**
   * The evidence that the seat is slow:
   * - `late`: its tab measures that messages reach it late
   * - `asleep`: its browser announced that it suspends the tab
   * - `silent`: its page sends nothing, but its device still answers
   */
  readonly why: 'late' | 'asleep' | 'silent';
  /** The seat's lag if it is `late`, or else how long it has been silent, in ms. */
  readonly ms: number;
}

/** The lag at which a tab counts as slow: two thirds of the shortest election timeout for phones on Wi-Fi. */
export const slowTabLagMsMin = 1_000;

export function seatSlownessOf(heard: {
  readonly lag: TabLagReport | null;
  readonly stale: boolean;
  readonly heardAgoMs: number | null;
  readonly link: Pick<LinkStatus, 'deviceAnswers'> | null;
}): SeatSlowness | null {
  const { lag, stale, heardAgoMs, link } = heard;
  const silentMs = heardAgoMs ?? 0;
  if (lag?.presence === 'frozen') return { why: 'asleep', ms: silentMs };
  if (stale) return link?.deviceAnswers ? { why: 'silent', ms: silentMs } : null;
  return lag && lag.lagMs >= slowTabLagMsMin ? { why: 'late', ms: lag.lagMs } : null;
}
