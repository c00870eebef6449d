/** Predicts the effect of a wrong clock on a protocol. `tests/runtime/simulator/clocks.long.test.ts` checks the predictions. */
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { AnyOutline } from '#protocols/registry.ts';

export interface ClockForecast {
  /** What the replica will do, in a sentence or two. */
  readonly effect: string;
  /** The consequence for the protocol's guarantees, in one sentence. */
  readonly outcome: string;
  /** Whether the protocol's guarantees hold with this clock. */
  readonly isSafe: boolean;
}

/**
 * Predicts what happens if the replica's clock runs at `rate`.
 * @param on the names of the protocol's enabled switches
 */
export function clockForecast(
  rate: ClockRate,
  protocol: AnyOutline,
  on: readonly string[],
): ClockForecast {
  if (protocol.isUnordered) {
    const effect =
      'Your writes are stamped with your time of day. The speed changes only your repairs and retries.';
    const outcome =
      'A clock that is ahead beats later writes, and one that is behind loses to earlier ones.';
    return { effect, outcome, isSafe: false };
  }
  if (rate === 1) {
    const effect = 'No timer reads the time of day, and the events keep the true time.';
    return { effect, outcome: 'Nothing changes for the protocol.', isSafe: true };
  }
  const effect = effectOf(rate, protocol);
  const danger = dangerOf(rate, protocol, on);
  const outcome = danger ?? 'The replicas still agree: no decision trusts a clock.';
  return { effect, outcome, isSafe: danger === null };
}

function effectOf(rate: ClockRate, { timing, terms, signed }: AnyOutline): string {
  const isSlow = rate < 1;
  const timers = isSlow
    ? `Your timers take ${rate === 0.5 ? 'twice' : `${1 / rate} times`} as long`
    : `Your timers run ${rate} times as fast`;
  const when = isSlow ? 'late' : 'early';
  if (timing === 'synchronous') return `${timers}, so you stop waiting for an order too ${when}.`;
  if (timing === 'asynchronous')
    return `${timers}, but this protocol waits for messages, not for time.`;
  if (terms.roleLegend.leader === null) return `${timers}, so you try again too ${when}.`;
  if (!isSlow) return `${timers}, so you may give up on a good leader.`;
  // In BFT protocols the backups time out on requests, not on the leader's heartbeats.
  if (signed || rate === 0.5) return `${timers}, so you notice a failed leader late.`;
  return `${timers}. If you lead, your heartbeats come too late, and the others may replace you.`;
}

/** Describes the guarantee that this clock rate may break; `null` if all guarantees hold. */
function dangerOf(rate: ClockRate, protocol: AnyOutline, on: readonly string[]): string | null {
  if (protocol.timing === 'synchronous') {
    return 'This protocol trusts clocks: with one liar, the honest may now disagree.';
  }
  if (!protocol.readModes(on).includes('lease')) return null;
  return rate < 1
    ? 'Writes stay safe, but a lease of yours lasts too long: a read by lease may be stale.'
    : 'Writes stay safe, but you may vote during a lease: a read by lease may be stale.';
}
