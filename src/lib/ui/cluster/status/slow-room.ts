/** What makes a room slow, and how much longer its timeouts are for that. */
import { delayMsMax } from '#protocols/shared/contract/timing.ts';
import { isVotingSeat, type SeatDelay, type SeatView } from '#runtime/cluster/seat-view.ts';
import { ownBotText } from '#runtime/cluster/seat-views.ts';
import { formatDuration } from '#ui/base/kit/text/durations.ts';

/** The longest delay that enough voters report; `null` if only a few are slow, who may also be lying. */
function roomDelayOf(seats: readonly SeatView[]): SeatDelay | null {
  const voters = seats.filter(isVotingSeat);
  const needed = Math.max(1, ...voters.map(({ confirmationsNeeded }) => confirmationsNeeded));
  const delays = voters.flatMap(({ delay }) => delay ?? []);
  return delays.sort((a, b) => b.ms - a.ms)[needed - 1] ?? null;
}

/** How many times as long as its pace says the cluster waits for a leader. */
export const roomStretchOf = (seats: readonly SeatView[]): number =>
  roomDelayOf(seats)?.stretch ?? 1;

/** Says what is slow, and what the room does about it; empty if the timeouts are those of the pace. */
export function describeSlowRoom(seats: readonly SeatView[]): string {
  const ofRoom = roomDelayOf(seats);
  const delay = ofRoom ?? seats.find((seat) => seat.mine && isVotingSeat(seat))?.delay;
  if (!delay) return '';
  const time = `${delay.ms < delayMsMax ? 'up to' : 'over'} ${formatDuration(delay.ms)}`;
  const effect = `so ${ofRoom ? 'the' : 'its'} timeouts are ${delay.stretch} times as long.`;
  const stalling = seats.filter((seat) => seat.delay?.cause === 'device' && (ofRoom || seat.mine));
  if (stalling.length === 0)
    return `${ofRoom ? 'The network' : 'This device’s network'} needs ${time} for a round trip, ${effect}`;
  if (stalling.every(({ mine, bot }) => mine || bot === ownBotText))
    return `This device stalls for ${time}, ${effect}`;
  return `Slow devices delay messages by ${time}, ${effect}`;
}
