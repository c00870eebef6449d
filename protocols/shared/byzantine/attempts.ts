/**
 * A lie that is told only once can be lost: a link is cut at that moment, or the liar misses its own slot. So the liar
 * checks once in each timeout whether the lie has arrived, and otherwise repeats it or begins anew.
 */
import type { Lie } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  type Effect,
  type Event,
  lieCheckTimer,
  lieStartTimer,
} from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { Probe } from '#protocols/shared/kit/probes.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { send } from './edits.ts';

/** One try to tell a lie. */
export interface Attempt<M, N> {
  readonly lie: Lie<M, N>;
  /** Says how the attempt has ended. While it goes on, returns the messages to send now, if any. */
  check(): 'arrived' | 'lost' | readonly Effect<M, N>[];
}

/** An event to which no honest replica reacts. */
export const lieStart = { type: 'timeout', timer: lieStartTimer } as const;

/** Each attempt writes to the log. So after the first few, the time between two checks doubles, at most so often. */
const backoff = { freeAttempts: 2, doublingsMax: 4 } as const;

/**
 * Begins anew when two checks in a row find the attempt lost. One is not enough, since an answer may be on its way.
 *
 * @param prepare makes the lie of one attempt. It passes the attempt through `watch`; the checks begin with its first step
 */
export function untilArrival<M, N>(
  { electionTicksMax }: Timing,
  prepare: (watch: (attempt: Attempt<M, N>) => Lie<M, N>) => Lie<M, N>,
): Lie<M, N> {
  let lostCount = 0;
  const nextCheck = (): Effect<M, N> => {
    const doublings = Math.min(Math.max(0, lostCount - backoff.freeAttempts), backoff.doublingsMax);
    const ticks = electionTicksMax * 2 ** doublings;
    return { type: 'setTimer', timer: lieCheckTimer, ticksMin: ticks, ticksMax: ticks };
  };
  const watch = (attempt: Attempt<M, N>): Lie<M, N> => {
    let isTimerSet = false;
    let hasArrived = false;
    let seemedLost = false;
    return (event, step) => {
      if (hasArrived) return attempt.lie(event, step);
      if (event.type !== 'timeout' || event.timer !== lieCheckTimer) {
        // The timer is lost when the machine sleeps.
        const timers = isTimerSet && event.type !== 'wake' ? [] : [nextCheck()];
        isTimerSet = true;
        return [...attempt.lie(event, step), ...timers];
      }
      const result = attempt.check();
      if (result === 'lost' && seemedLost) {
        lostCount++;
        lie = prepare(watch);
        return lie(lieStart, step);
      }
      seemedLost = result === 'lost';
      hasArrived = result === 'arrived';
      if (result === 'arrived') return [];
      return result === 'lost' ? [nextCheck()] : [...result, nextCheck()];
    };
  };
  let lie = prepare(watch);
  return (event, step) => lie(event, step);
}

/** A message that every replica of a BFT protocol echoes. */
export const signedProbe: Probe = { type: 'PROBE', tag: 0, isReply: false };

/** Sends messages to `victims` at each check, until one of them has echoed the probe that follows these messages. */
export function repeatUntilEchoed<M, N>(victims: readonly ReplicaId[]) {
  const echo: Probe = { ...signedProbe, isReply: true };
  let hasSent = false;
  let isEchoed = false;
  return {
    observe(event: Event<M>): void {
      if (!hasSent || event.type !== 'receive' || !victims.includes(event.from)) return;
      isEchoed ||= isSame(event.message, echo);
    },
    repeat(messages: readonly M[]): 'arrived' | Effect<M, N>[] {
      if (isEchoed) return 'arrived';
      hasSent = true;
      return [...messages, signedProbe as M].flatMap((message) => send<M, N>(victims, message));
    },
  };
}
