/**
 * Ends a grown timeout early once the network has healed (K28). A timeout grows because the network may be slow, but it
 * also grows while messages are lost, and only a commit resets it. So while a grown timer runs, the replica sends all
 * voters a PROBE in each retry period. If a quorum returns each in time for a whole election timeout, the timer expires.
 *
 * Leaders may be slow although probes are fast, and liars may return probes early. So the required time doubles after
 * every n timers that were ended early. Timeouts thus still grow until they are long enough.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { type Responder, retryPeriodOf } from './answers.ts';
import type { Probe } from './probes.ts';
import { sendingAllowance, type WaitingReplica } from './requests/signed-requests.ts';

/** Ends a period of probing. */
export const networkProbeTimer = 'network probe';

export interface GrownTimers {
  /** The running timers that are longer than an election timeout. */
  readonly running: Set<string>;
  /** The number of the current period. Its probes carry it. */
  period: number;
  /** The other voters that have returned the probe of this period. */
  readonly responders: Set<ReplicaId>;
  /** The periods in a row in which a quorum has responded, since a grown timer was last set. */
  fastPeriods: number;
  /** How many timers were ended early since the timeouts began to grow. */
  endedCount: number;
}

export function noGrownTimers(): GrownTimers {
  return { running: new Set(), period: 0, responders: new Set(), fastPeriods: 0, endedCount: 0 };
}

type Core = Responder<Probe> &
  WaitingReplica & {
    readonly state: { readonly grownTimers: GrownTimers };
    readonly effects: readonly Effect<object, unknown>[];
  };

/** The longest timeout that has not grown. The time to send a large batch is no growth (K27). */
const usualTicksOf = (core: Core): number =>
  core.context.timing.electionTicksMax + sendingAllowance(core);

/** Call it at the end of every step. `timers` are those that grow. */
export function watchGrownTimers(
  core: Core,
  event: Event<object>,
  timers: readonly string[],
): void {
  const { grownTimers: grown } = core.state;
  const { running } = grown;
  if (event.type === 'timeout') running.delete(event.timer);
  // A machine that slept has lost its timers.
  if (event.type === 'wake') running.clear();
  let isRestarted = false;
  for (const effect of core.effects) {
    if (effect.type === 'cancelTimer') running.delete(effect.timer);
    if (effect.type !== 'setTimer' || !timers.includes(effect.timer)) continue;
    if (effect.ticksMax > usualTicksOf(core)) {
      running.add(effect.timer);
      isRestarted = true;
    } else {
      running.delete(effect.timer);
      grown.endedCount = 0;
    }
  }
  if (running.size === 0) return;
  if (isRestarted) {
    grown.fastPeriods = 0;
    beginPeriod(core);
  } else if (event.type === 'timeout' && event.timer === networkProbeTimer) {
    endPeriod(core);
  }
}

/** Counts `from` if it has returned the probe of the current period. */
export function recordResponder(
  { state }: Pick<Core, 'state'>,
  from: ReplicaId,
  { tag, isReply }: Probe,
): void {
  const { period, responders } = state.grownTimers;
  if (!isReply || typeof tag !== 'object' || tag.period !== period) return;
  if (state.setting.voters.includes(from)) responders.add(from);
}

function beginPeriod({ state, context, effects }: Core): void {
  const { grownTimers: grown, setting, self } = state;
  grown.period++;
  grown.responders.clear();
  const message: Probe = { type: 'PROBE', tag: { period: grown.period }, isReply: false };
  effects.push({ type: 'send', to: setting.voters.filter((id) => id !== self), message });
  const ticks = retryPeriodOf(context.timing);
  effects.push({ type: 'setTimer', timer: networkProbeTimer, ticksMin: ticks, ticksMax: ticks });
}

/** How much of the required time the network has been fast: from 0, and a grown timer ends at 1. 0 if none runs. */
export function progressToEarlyEnd(core: Core): number {
  const { grownTimers: grown, setting } = core.state;
  if (grown.running.size === 0) return 0;
  const doublings = Math.floor(grown.endedCount / setting.voters.length);
  const ticksNeeded = usualTicksOf(core) * 2 ** doublings;
  return (grown.fastPeriods * retryPeriodOf(core.context.timing)) / ticksNeeded;
}

function endPeriod(core: Core): void {
  const { grownTimers: grown, setting } = core.state;
  const isFast = grown.responders.size + 1 >= byzantineQuorum(setting.voters.length);
  grown.fastPeriods = isFast ? grown.fastPeriods + 1 : 0;
  if (progressToEarlyEnd(core) < 1) return beginPeriod(core);
  grown.endedCount++;
  for (const timer of grown.running) {
    core.effects.push({ type: 'setTimer', timer, ticksMin: 1, ticksMax: 1 });
  }
}
