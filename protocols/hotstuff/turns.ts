/** What the rotation of leaders means for a write. Screens use it for their forecasts. */
import { type CommitRule } from './certificates.ts';
import { linearWaitTicks } from './linear-view-change.ts';
import { leaderRotationOf, pacemakerOf, skipsFailedLeaders, viewsPerTurn } from './setting.ts';
import { type Outage } from '#protocols/shared/contract/display/outage.ts';
import { type Ticks } from '#protocols/shared/contract/replica.ts';

/** A write needs a chain of certified blocks, and one more block that shows the last certificate (C19). */
export function turnsPerWrite(switches: readonly string[], chain: CommitRule): number | null {
  const rotation = leaderRotationOf(switches);
  if (rotation.type !== 'round-robin' || rotation.views > 1) return null;
  return chain.chainLength > 1 ? chain.chainLength + 1 : 1;
}

/** A commit needs consecutive certified views (C6). Any quorum gives these, unless each seat keeps a turn of one view. */
export function leadersInARow(switches: readonly string[], chain: CommitRule): number {
  if (skipsFailedLeaders(switches)) return 1;
  const rotation = leaderRotationOf(switches);
  return rotation.type === 'round-robin' && rotation.views === 1 ? chain.chainLength : 1;
}

/**
 * The worst-case time that a command loses to timeouts during an outage. The view of an absent leader times out. In the
 * chained variants the view before it does too, since that leader should count its votes (C27). There is no backoff
 * meanwhile (C25). If absent leaders are skipped (C28, C35), this holds until then.
 */
export function outageWaitTicks(
  { voters, failedVoters, timing, switches, isStrained }: Outage,
  chain: CommitRule,
): Ticks {
  const viewsLed = viewsPerTurn(leaderRotationOf(switches));
  const isLeaderAbsent = voters.flatMap((id) =>
    Array<boolean>(viewsLed).fill(failedVoters.has(id)),
  );
  const countTimeoutsFrom = (first: number): number => {
    let timeouts = 0;
    let certifiedInARow = 0;
    const end = first + 2 * isLeaderAbsent.length;
    for (let view = first; view < end && certifiedInARow < chain.chainLength; view++) {
      const isAbsent = isLeaderAbsent[view % isLeaderAbsent.length];
      const isUncounted =
        chain.chainLength > 1 && isLeaderAbsent[(view + 1) % isLeaderAbsent.length];
      if (isAbsent || isUncounted) timeouts++;
      certifiedInARow = isAbsent ? 0 : certifiedInARow + 1;
    }
    return timeouts;
  };
  // The collector of a view's timeouts may be absent too (C31). Strain brings back Diem's timer (C33).
  const failedViewTicks =
    pacemakerOf(switches) === 'linear' && !isStrained
      ? linearWaitTicks('leader', timing) + linearWaitTicks('collector', timing)
      : timing.electionTicksMax;
  return Math.max(...isLeaderAbsent.map((_, view) => countTimeoutsFrom(view))) * failedViewTicks;
}
