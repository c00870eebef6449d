/**
 * Long appends go to a few followers at a time (K27). Our addition. All copies share the leader's uplink, and a heartbeat
 * waits behind the append on its link. If all followers got a long append at once, they would all time out before its
 * end, and the next leader would meet the same request.
 */
import {
  broadcastBytesMax,
  sendingTicks,
  unsignedWireBytes,
} from '#protocols/shared/kit/requests/bandwidth.ts';
import type { LogEntry } from '#protocols/shared/log/log.ts';
import type { Leader, Raft } from './state.ts';

/** The size of `entries` if their copies for all followers exceed one broadcast. Otherwise 0: they need no pacing. */
export function pacedBytesOf(entries: readonly LogEntry[], leader: Leader): number {
  let bytes = 0;
  for (const entry of entries) {
    if (entry.kind === 'command') bytes += unsignedWireBytes(entry.request);
  }
  return bytes * (leader.progress.size - 1) > broadcastBytesMax ? bytes : 0;
}

/**
 * Whether the long appends in flight leave room for one of `bytes`. An append counts until it is acknowledged, but at
 * most for the time of a broadcast, so that absent followers block nobody. A follower that must wait gets its turn when
 * it answers a heartbeat.
 */
export function hasUplinkFor(bytes: number, { context }: Raft, leader: Leader): boolean {
  const rounds = sendingTicks(broadcastBytesMax) / context.timing.heartbeatTicks;
  let bytesInFlight = 0;
  for (const { longAppend, matchIndex } of leader.progress.values()) {
    if (longAppend && longAppend.last > matchIndex && leader.round <= longAppend.round + rounds)
      bytesInFlight += longAppend.bytes;
  }
  return bytesInFlight === 0 || bytesInFlight + bytes <= broadcastBytesMax;
}
