/** The words for a slow seat. */
import { type SeatSlowness, slowTabLagMsMin } from '#runtime/cluster/slowness.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';
import { formatDuration, formatLatency } from '#ui/base/kit/text/durations.ts';

/** Formats a duration with one decimal: `4.2 s`. */
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

/** The line for the event list when a tab reports its lag; `null` if there is nothing to log. */
export function describeLagChange(
  who: string,
  before: TabLagReport | null,
  after: TabLagReport | null,
): string | null {
  if (!after) return null;
  if (after.presence === 'frozen' && before?.presence !== 'frozen') {
    return `${who}'s browser puts its tab to sleep: it will be slow, not dead`;
  }
  if (before && after.sleeps > before.sleeps) {
    return `${who}'s tab stopped for ${seconds(after.sleptMs)} and is back: it was slow, not dead`;
  }
  if (after.lagMs >= slowTabLagMsMin && (before?.lagMs ?? 0) < slowTabLagMsMin) {
    return `${who}'s tab is slow: messages reach it ${seconds(after.lagMs)} late`;
  }
  return null;
}

export const slownessLabels: Readonly<Record<SeatSlowness['why'], string>> = {
  late: 'slow',
  asleep: 'asleep, not dead:',
  silent: 'slow, not dead:',
};

/** Says why a replica counts as slow and not dead. */
export function describeSlowness({ why, ms }: SeatSlowness): string {
  switch (why) {
    case 'late':
      return `Its page reports that messages arrive ${formatDuration(ms)} late: slow, not dead.`;
    case 'asleep':
      return `Its browser put the tab to sleep, and said so ${formatDuration(ms)} ago: slow, not dead.`;
    case 'silent':
      return `Its page has said nothing for ${formatDuration(ms)}, but its device still answers: slow, not dead.`;
  }
}

/** Describes a tab's own lag measurement: `in front, messages 2.0 ms late`. */
export function describeTabLag({
  presence,
  lagMs,
  pageLagMs,
  sleeps,
  sleptMs,
}: TabLagReport): string {
  const where = presence === 'visible' ? 'in front' : presence;
  const slowed =
    pageLagMs - lagMs < 500
      ? ''
      : `, its page’s timers ${formatLatency(pageLagMs)} late (no replica waits for these)`;
  const slept = sleeps === 0 ? '' : `, last slept for ${formatDuration(sleptMs)}`;
  return `${where}, messages ${formatLatency(lagMs)} late${slowed}${slept}`;
}
