/** Adds up what the replicas have counted for a leader's change. `LeaderChangeTally` says which messages these are. */
import type { LeaderChange } from '#runtime/host/trace/leader-change-tally.ts';
import { sumMessageTotals } from '#runtime/host/trace/message-tally.ts';
import { highestCorroboratedNumber, type ClaimSource } from '#runtime/membership/corroboration.ts';

export interface LeaderChangeReport extends ClaimSource {
  readonly leaderChanges: readonly LeaderChange[];
}

export interface ClusterLeaderChange extends LeaderChange {
  /** The number of seats whose counts are left out, because they are far above the others. */
  readonly doubtedSeats: number;
}

/** The last change that enough seats have ended, with the messages of all seats; `null` before the first. */
export function lastLeaderChange(seats: readonly LeaderChangeReport[]): ClusterLeaderChange | null {
  const era = highestCorroboratedNumber(seats, ({ leaderChanges }) => leaderChanges.at(-1)?.era);
  if (era === null) return null;
  const counts = seats.map(({ confirmationsNeeded, leaderChanges }) => {
    const parts = leaderChanges.filter((one) => one.era === era);
    const sent = sumMessageTotals(parts.map((one) => one.sent));
    const all = Object.values(sent).reduce((sum, count) => sum + count, 0);
    return { confirmationsNeeded, sent, all };
  });
  // The new leader sends a few messages to all where another replica sends one. A liar can claim any number (T4).
  const usual = highestCorroboratedNumber(counts, ({ all }) => all) ?? 0;
  const believed = counts.filter(({ all }) => all <= 4 * seats.length * (usual + 2));
  return {
    era,
    sent: sumMessageTotals(believed.map(({ sent }) => sent)),
    doubtedSeats: counts.length - believed.length,
  };
}
