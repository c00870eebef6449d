/** Predicts the effect of a slow or lying disk. `tests/runtime/simulator/disks.long.test.ts` checks the predictions. */
import type { DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import { delayBoundOf, clusterTiming } from '#protocols/shared/contract/timing.ts';
import { roomStretchOf } from '#ui/cluster/status/slow-room.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import {
  hasLeftLeader,
  isVotingNow,
  isLeading,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import { partitionSideWith } from '#ui/cluster/model/partition.ts';
import { formatDiskWriteTime } from '#ui/cluster/model/seat-text.ts';
import type { ControlsView } from '../controls-view.ts';

export interface DiskForecast {
  /** What the replica will do, in a sentence or two. */
  readonly effect: string;
  /** The consequence for the room, in one sentence. */
  readonly outcome: string;
  /** Whether the protocol's guarantees hold with this disk. */
  readonly isSafe: boolean;
}

type Room = Pick<ControlsView, 'header' | 'seats' | 'forensics'>;

/** Predicts what happens if the disk of `seat` gets `fault`. */
export function diskForecast(
  fault: NonNullable<DiskFault>,
  room: Room,
  seat: SeatView,
): DiskForecast {
  const { protocol, switches: on } = room.header;
  const { switches } = protocolNamed(protocol);
  if (switches.some(({ name, isDiskless }) => isDiskless && on.includes(name))) {
    const effect = 'In this cluster, replicas keep their logs in memory only.';
    return { effect, outcome: 'No command waits for a disk, or relies on one.', isSafe: true };
  }
  return fault.type === 'slow'
    ? slowForecast(fault.writeMs, room, seat)
    : lyingForecast(room, seat);
}

function slowForecast(writeMs: number, { header, seats }: Room, seat: SeatView): DiskForecast {
  const protocol = protocolNamed(header.protocol);
  const timing = clusterTiming(header.profile, protocol, seats.length);
  const timeoutMs = timing.electionTicksMin * roomStretchOf(seats);
  const time = formatDiskWriteTime(writeMs);
  const effect = `Your replica waits ${time} for each write, and does nothing else meanwhile.`;
  const safe = (outcome: string): DiskForecast => ({ effect, outcome, isSafe: true });
  if (protocol.timing === 'synchronous') {
    if (writeMs + timing.flightTicks < delayBoundOf(timing)) return safe('That is still in time.');
    const outcome = 'This protocol needs every message in time: you count as faulty.';
    return { effect, outcome, isSafe: false };
  }
  const quorum = protocol.quorum(header.voters, header.switches);
  const side = partitionSideWith(seat.id, seats) ?? seats;
  const fast = side.filter((other) => other.id !== seat.id && votesAtOnce(other, seats)).length;
  const tally = `${pluralize(fast, 'other fast disk')}, ${quorum} needed`;
  if (fast < quorum) {
    // A vote may queue behind two disk writes. If they take longer than the election timeout, no election completes.
    const mayStop = 2 * writeMs >= timeoutMs && protocol.timing !== 'asynchronous';
    const result = `decisions wait for a slow disk${mayStop ? ', and the room may stop' : ''}`;
    return safe(`${tally}: ${result}.`);
  }
  if (protocol.isUnordered) return safe(`${tally}: the others answer their clients without you.`);
  if (!isLeading(seat) || protocol.instances) {
    return safe(`${tally}: the others can decide without you.`);
  }
  return safe(
    writeMs < timeoutMs
      ? 'While you lead, commands wait for your disk.'
      : 'While you lead, commands wait for your disk, and the others may replace you.',
  );
}

const votesAtOnce = (seat: SeatView, seats: readonly SeatView[]): boolean =>
  isVotingNow(seat) && !hasLeftLeader(seat, seats) && seat.disk?.type !== 'slow';

function lyingForecast({ header, forensics }: Room, seat: SeatView): DiskForecast {
  const { signed, isUnordered, instances } = protocolNamed(header.protocol);
  const { f = 0, declared = [] } = forensics?.budget ?? {};
  const faulty = declared.filter(({ id }) => id !== seat.id).length + 1;
  const loss = 'It says “stored”, and keeps the write in memory. A crash loses it';
  const effect = signed ? `${loss}, and you may contradict what you signed.` : `${loss}.`;
  if (faulty <= f) {
    const outcome = `You then count as a liar, and the cluster tolerates ${f}. The others stay safe.`;
    return { effect, outcome, isSafe: true };
  }
  const why =
    f === 0
      ? 'This cluster trusts every disk'
      : `That makes ${faulty} liars, and the cluster tolerates ${f}`;
  const lost = isUnordered
    ? 'an acknowledged write'
    : instances
      ? 'a decided value'
      : 'a committed entry';
  return { effect, outcome: `${why}: ${lost} may be lost.`, isSafe: false };
}
