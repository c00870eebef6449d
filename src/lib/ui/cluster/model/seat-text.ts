/** Text labels for a seat's state. Every colour and mark in a seat's picture has a text equivalent here. */
import {
  isAccurateClock,
  type ClockRate,
  type ClockSetting,
} from '#protocols/shared/contract/device-clock.ts';
import type { DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatDuration, formatElapsed } from '#ui/base/kit/text/durations.ts';
import { slownessLabels } from './slowness-text.ts';
import {
  committedIndexOf,
  type ReplicaCondition,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';

export const replicaConditionLabels: Readonly<Record<ReplicaCondition, string>> = {
  running: 'running',
  crashed: 'crashed',
  paused: 'paused',
  frozen: 'frozen',
  starting: 'starting',
  wiped: 'disk wiped',
  removed: 'removed',
  halted: 'halted',
  unknown: 'no news',
};

export const liarLabels = { declared: 'lying', convicted: 'convicted' } as const;

export function roleLabelOf(
  summary: Pick<ReplicaSummary, 'role' | 'isPreCandidate' | 'isRecovering'>,
  { roles }: Terms,
): string {
  if (summary.isRecovering) return 'recovering';
  return summary.isPreCandidate ? 'pre-candidate' : roles[summary.role];
}

/** What a candidate has collected: `2 votes, 3 needed`. */
export function voteCountOf(summary: ReplicaSummary, quorum: number, terms: Terms): string {
  const { votes, isPreCandidate } = summary;
  if (!isPreCandidate) return terms.voteCountText(votes.length, quorum);
  return `${pluralize(votes.length, 'pre-vote')}, ${quorum} needed`;
}

/** The status label of a replica: its problem if it has one, or else its role. */
export function seatStatusText(seat: SeatView, terms: Terms): string {
  const isUp = seat.condition === 'running' || seat.condition === 'unknown';
  if (seat.isUnrecorded && isUp && !seat.stale) return 'not recorded';
  // A replica starts quickly, so a stale report of `starting` is out of date.
  const isStartOld = seat.condition === 'starting' && seat.stale;
  if (seat.condition !== 'running' && seat.condition !== 'frozen' && !isStartOld) {
    return replicaConditionLabels[seat.condition];
  }
  if (seat.summary?.assumptionBroken) return 'stopped voting';
  const { slow } = seat;
  if (slow && slow.why !== 'late') return `${slownessLabels[slow.why]} ${formatDuration(slow.ms)}`;
  if (seat.stale) {
    return seat.heardAgoMs === null ? 'no news' : `no news for ${formatElapsed(seat.heardAgoMs)}`;
  }
  const own = seat.summary && roleLabelOf(seat.summary, terms);
  const role = seat.membership === 'voter' ? own : seat.membership;
  if (seat.condition === 'frozen' && seat.waiting === undefined)
    return `${role ?? 'replica'}, frozen`;
  const late = slow ? `, ${slownessLabels.late} ${formatDuration(slow.ms)}` : '';
  return `${role ?? replicaConditionLabels.unknown}${late}`;
}

type Device = Pick<SeatView, 'clock' | 'disk' | 'hasLostWrites'>;

/** What is wrong with a device: each fault's name in two words, and its figure if it has one. */
export function deviceFaults({
  clock,
  disk,
  hasLostWrites,
}: Device): readonly { name: string; figure?: string }[] {
  const { rate, offsetMs } = clock;
  const offset = {
    name: `clock ${offsetMs < 0 ? 'behind' : 'ahead'}`,
    figure: formatDuration(Math.abs(offsetMs)),
  };
  return [
    ...(rate === 1
      ? []
      : [{ name: `${rate < 1 ? 'slow' : 'fast'} clock`, figure: formatClockRate(rate) }]),
    ...(offsetMs === 0 ? [] : [offset]),
    ...(disk?.type === 'slow'
      ? [{ name: 'slow disk', figure: formatDiskWriteTime(disk.writeMs) }]
      : []),
    ...(disk?.type === 'lying' ? [{ name: 'lying disk' }] : []),
    ...(hasLostWrites ? [{ name: 'lost writes' }] : []),
  ];
}

/** Formats each fault of a device as one string: `slow clock 1/100×`. */
export const deviceFaultTexts = (device: Device): readonly string[] =>
  deviceFaults(device).map(({ name, figure }) => (figure ? `${name} ${figure}` : name));

/** Formats a clock's speed as a factor: `1/100×`, `10×`. */
export const formatClockRate = (rate: ClockRate): string => `${rate < 1 ? `1/${1 / rate}` : rate}×`;

/** Formats a clock's offset from the true time: `10 s ahead`, `10 s behind`. */
export const formatClockOffset = (offsetMs: number): string =>
  `${Math.abs(offsetMs) / 1_000} s ${offsetMs < 0 ? 'behind' : 'ahead'}`;

/** Describes a new clock setting. It completes "Ana’s …" in the event log: `clock runs at 10× speed`. */
export function describeClockChange(clock: ClockSetting): string {
  if (isAccurateClock(clock)) return 'clock is correct again';
  const { rate, offsetMs } = clock;
  const speed = `clock runs at ${rate === 1 ? 'normal' : formatClockRate(rate)} speed`;
  return offsetMs === 0 ? speed : `${speed}, and is set ${formatClockOffset(offsetMs)}`;
}

/** Formats a disk's write latency in seconds: `0.2 s`, `5 s`. */
export const formatDiskWriteTime = (writeMs: number): string => `${writeMs / 1_000} s`;

/** Describes a new disk setting. It completes "Ana’s …" in the event log: `disk takes 1 s for each write`. */
export function describeDiskChange(disk: DiskFault): string {
  if (disk === null) return 'disk is good again';
  if (disk.type === 'slow') return `disk takes ${formatDiskWriteTime(disk.writeMs)} for each write`;
  return 'disk lies: it says “stored”, and keeps the writes in memory';
}

/** Says how far a replica's log reaches: `log to 7, committed to 5`. */
export function describeLogProgress(
  summary: ReplicaSummary,
  { log, committedWord, entry }: Terms,
): string {
  const { lastIndex, commitIndex, instances, keys } = summary;
  if (keys !== undefined) return keys === 1 ? '1 key' : `${keys} keys`;
  if (instances)
    return commitIndex === 0
      ? `nothing ${committedWord}`
      : `${committedWord} up to ${entry} ${commitIndex}`;
  return `${log} to ${lastIndex}, ${committedWord} to ${committedIndexOf(summary)}`;
}

/** Looks up the names of `seats` by their ids. */
export const seatNamesOf =
  (seats: readonly Pick<SeatView, 'id' | 'name'>[]) =>
  (id: string): string =>
    seats.find((seat) => seat.id === id)?.name ?? '?';
