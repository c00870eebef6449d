/** Timing of a cluster, chosen in the lobby and part of the genesis, so that all replicas agree on it. */
import * as v from 'valibot';
import type { Ticks } from './replica.ts';

export type ProfileName = 'lecture' | 'wifi' | 'fast';

export interface Timing {
  /** A leader sends at least this often. Must be well below `electionTicksMin` (RS41). */
  readonly heartbeatTicks: Ticks;
  /** The election timeout is drawn at random from [min, max]. Where replicas compete in elections, max is twice min (R7). */
  readonly electionTicksMin: Ticks;
  readonly electionTicksMax: Ticks;
  /** A client retries after this long without an answer. */
  readonly clientRetryTicks: Ticks;
  /** Artificial delay of every frame between replicas, so that people can follow it. 0: as fast as the links are. */
  readonly flightTicks: Ticks;
}

export const profiles: Readonly<Record<ProfileName, Timing>> = {
  lecture: {
    heartbeatTicks: 1_000,
    electionTicksMin: 4_000,
    electionTicksMax: 8_000,
    clientRetryTicks: 8_000,
    flightTicks: 600,
  },
  wifi: {
    heartbeatTicks: 250,
    electionTicksMin: 1_500,
    electionTicksMax: 3_000,
    clientRetryTicks: 3_000,
    flightTicks: 0,
  },
  fast: {
    heartbeatTicks: 50,
    electionTicksMin: 300,
    electionTicksMax: 600,
    clientRetryTicks: 600,
    flightTicks: 0,
  },
};

export type TimerNames = readonly string[] | 'all';

/** How many times as long as its pace says a slow room lets the timeouts last: a whole number; `null`: they are fixed. */
export type TimeoutStretch = number | null;

/** Timeouts follow a stall or a round trip of up to this many ms. A longer one is a sleep or an outage. */
export const delayMsMax = 15_000;

/** A stretched timeout lasts this many delays. A backup of PBFT waits for up to five messages in a row. */
const delaysPerTimeout = 4;
/** The shortest timeout is stretched to at most about this many ms, since a real crash costs up to twice that. */
const stretchedMsMax = 40_000;

/** How many times as long the timeouts must last if stalls or round trips take `delayMs`. */
export function stretchFor(delayMs: number, { electionTicksMin }: Timing): number {
  if (2 * delayMs <= electionTicksMin) return 1;
  return Math.ceil(Math.min(delaysPerTimeout * delayMs, stretchedMsMax) / electionTicksMin);
}

/** A delay that is at most as long as any that causes `stretch`; 0 if nothing is stretched. */
export const delayBehind = (stretch: TimeoutStretch, { electionTicksMin }: Timing): number =>
  (((stretch ?? 1) - 1) * electionTicksMin) / delaysPerTimeout;

/** After this long without a reset, in ms, an election timer shows that heartbeats are missing. */
export const heartbeatsMissedMs = ({ heartbeatTicks }: Timing): number => 2 * heartbeatTicks;

export const profileTitles: Readonly<Record<ProfileName, string>> = {
  lecture: 'Lecture',
  wifi: 'Wi-Fi',
  fast: 'Fast',
};

/** Why `timing` cannot work, or `null`. If a heartbeat takes as long as the election timeout, elections never end. */
export function timingProblem(timing: Timing): string | null {
  if (timing.electionTicksMin > timing.electionTicksMax) return 'election timeouts: min above max';
  const heartbeatGap = timing.heartbeatTicks + timing.flightTicks;
  if (heartbeatGap * 2 > timing.electionTicksMin) {
    return 'heartbeat plus flight must be at most half the shortest election timeout';
  }
  return null;
}

/**
 * What a protocol assumes about delays. `partially synchronous`: progress needs a time with short delays. `asynchronous`:
 * nothing. `synchronous`: safety needs that no message between correct replicas is lost or later than
 * {@link delayBoundOf}; a replica that has ever crashed is not correct.
 */
export type TimingModel = 'partially synchronous' | 'asynchronous' | 'synchronous';

/** Δ: a synchronous protocol assumes that a message is written, sent and read within this time. */
export const delayBoundOf = ({ flightTicks, electionTicksMin }: Timing): Ticks =>
  flightTicks + Math.ceil(electionTicksMin / 3);

/** A pace based on the measured round trips between the devices. */
export interface MeasuredPace {
  /** The slowest round trip between two devices, in whole ms, within [1, {@link roundTripMsMax}]. */
  readonly tripMs: number;
}

/** The speed of a cluster, as its facilitator chose it. */
export type PaceChoice = ProfileName | MeasuredPace;

/** A room may also leave the choice open. Each epoch then gets a pace that suits its links. */
export type RoomPace = PaceChoice | 'automatic';

/** The pace that `pace` gives on one Wi-Fi. */
export const localPaceOf = (pace: RoomPace): PaceChoice => (pace === 'automatic' ? 'wifi' : pace);

/** A cluster with slower round trips than this is useless. */
export const roundTripMsMax = 5_000;

export const paceSchema = v.union([
  v.picklist(['lecture', 'wifi', 'fast']),
  v.strictObject({
    tripMs: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(roundTripMsMax)),
  }),
]);

/** A disk write plus delays of a busy page, in ms: what a broadcast takes in addition to the network. */
const localDelayMs = 20;
/** Raft §5.6: the broadcast time should be an order of magnitude less than the election timeout. */
const timeoutToBroadcastRatio = 10;

/** The timing of a small cluster. {@link clusterTiming} scales it for larger ones. */
export function timingOf(pace: PaceChoice): Timing {
  if (typeof pace === 'string') return profiles[pace];
  const timeoutMin = profiles.fast.electionTicksMin;
  const broadcast =
    timeoutToBroadcastRatio * (Math.min(pace.tripMs, roundTripMsMax) + localDelayMs);
  const electionTicksMin = Math.max(timeoutMin, Math.ceil(broadcast / 50) * 50);
  const electionTicksMax = 2 * electionTicksMin;
  return {
    heartbeatTicks: Math.floor(electionTicksMin / 6),
    electionTicksMin,
    electionTicksMax,
    clientRetryTicks: electionTicksMax,
    flightTicks: 0,
  };
}

/** Clusters of up to this many seats use the timeouts of their pace unchanged. */
const smallClusterMax = 7;
/** The extra timeout for each further seat. With it, 25 cheap phones on one Wi-Fi keep their leader (`lab -- bench venue`). */
const extraTicksPerSeat = 125;

/**
 * The timing of a cluster that begins with `seats` replicas. Where replicas sign, each seat adds signatures to every
 * certificate and messages to every round, so the timeouts grow with the seats. The *Fast* pace is never scaled.
 *
 * Where backups watch requests, a failover takes the client's wait and then theirs. Both follow the longest timeout,
 * while only the shortest protects a busy primary. So there the range narrows as the cluster grows.
 */
export function clusterTiming(
  pace: PaceChoice,
  {
    signed,
    backupsWatchRequests,
  }: { readonly signed: boolean; readonly backupsWatchRequests?: true },
  seats: number,
): Timing {
  const timing = timingOf(pace);
  if (!signed || pace === 'fast' || seats <= smallClusterMax) return timing;
  const extra = (seats - smallClusterMax) * extraTicksPerSeat;
  const electionTicksMin = timing.electionTicksMin + extra;
  const electionTicksMax = backupsWatchRequests
    ? Math.max(electionTicksMin, timing.electionTicksMax + Math.ceil(extra / 3))
    : 2 * electionTicksMin;
  return { ...timing, electionTicksMin, electionTicksMax, clientRetryTicks: electionTicksMax };
}
