/** How long the lock and the sessions last without a renewal. It follows from the genesis, so all devices agree on it. */
import { suspicionTicks } from '#protocols/shared/client/core.ts';
import type { Outage } from '#protocols/shared/contract/display/outage.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { AnyOutline } from '#protocols/registry.ts';

export interface TimeToLive {
  /** The lock's time to live while the cluster answers promptly (LK15): 10 s, or four client retries if longer. */
  readonly short: Ticks;
  /** The time to live T of a session, and of a lock while the cluster answers slowly. At least `short`. */
  readonly full: Ticks;
}

type Cluster = Pick<Outage, 'voters' | 'timing' | 'switches'>;

/**
 * The time to live T, as a multiple of a command's worst latency. That latency must fit into a lease (0.8 T), and into
 * the 0.75 T that remain when a session's renewal is due.
 */
const waitsPerTtl = 1.5;

/** A bound on the message delays of one command. Basic HotStuff comes close to it if a block is under way. */
const flightsPerCommand = 24;

export function timeToLiveOf(protocol: AnyOutline, cluster: Cluster): TimeToLive {
  const short = Math.max(10_000, 4 * cluster.timing.clientRetryTicks);
  const seconds = Math.ceil((waitsPerTtl * longestWaitOf(protocol, cluster)) / 1_000);
  return { short, full: Math.max(short, 1_000 * seconds) };
}

/** The worst-case latency of a command while as many replicas are down as the protocol tolerates. */
function longestWaitOf(protocol: AnyOutline, cluster: Cluster): Ticks {
  const { voters, timing, switches } = cluster;
  const down = voters.length - protocol.quorum(voters.length, switches);
  // After a timeout, a client tries the next replica. Under a BFT protocol, it then tries all of them at once.
  const unansweredTries = protocol.repliesNeeded(voters.length, switches) > 1 ? 1 : down;
  const leaderWaits = worstOutagesOf(cluster, down).map(
    (outage) => protocol.outageDelayTicks?.(outage) ?? timing.electionTicksMax,
  );
  return (
    unansweredTries * silenceOf(timing) +
    Math.max(...leaderWaits) +
    flightsPerCommand * timing.flightTicks +
    (protocol.tailLatencyTicks?.(timing) ?? 0)
  );
}

const silenceOf = ({ clientRetryTicks, flightTicks }: Timing): Ticks =>
  suspicionTicks({ retryTicks: clientRetryTicks, flightTicks });

/**
 * The worst ways for `down` replicas to fail: starting with the leader, either consecutive replicas or every second or
 * third one. Spread-out failures are worse for a protocol that needs two or three live leaders in a row.
 */
function worstOutagesOf({ voters, timing, switches }: Cluster, down: number): Outage[] {
  return [1, 2, 3].map((step) => {
    const failedVoters = new Set(voters.filter((_, place) => place % step === 0).slice(0, down));
    return { voters, failedVoters, leader: voters[0] ?? null, timing, switches, isStrained: true };
  });
}
