/** What all generals agree on beforehand, and the arithmetic that follows from it. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import { delayBoundOf, type Timing } from '#protocols/shared/contract/timing.ts';
import { instancesKept } from './rules.ts';

/** BG8: one digit names a general, and OM(2) has 65 paths for each of so many. */
export const generalsMax = 10;

/** A round takes the first of these timers that is free. A general begins an instance before it forgets one. */
export const timers = Array.from({ length: instancesKept(generalsMax) + 1 }, (_, i) =>
  i === 0 ? 'round' : `round-${i + 1}`,
);

export const signedOrders: Switch = {
  name: 'signed',
  title: 'Signed orders',
  gives: 'Nobody can invent an order of the commander, so three generals tolerate a liar.',
  costs: 'Every general needs a key, and checks signatures.',
};

export const twoLiars: Switch = {
  name: 'two-liars',
  title: 'A third round',
  gives: 'With m = 2, the generals tolerate two liars.',
  costs: 'Oral orders then need seven generals, and 156 messages.',
};

export interface Setting {
  readonly isSigned: boolean;
  readonly m: number;
}

export const settingOf = (on: readonly string[] = []): Setting => ({
  isSigned: on.includes(signedOrders.name),
  m: on.includes(twoLiars.name) ? 2 : 1,
});

/** How many of `n` generals may lie or fail. Oral orders need n ≥ 3m + 1. */
export function tolerated(n: number, on: readonly string[] = []): number {
  const { isSigned, m } = settingOf(on);
  return isSigned || n > 3 * m ? m : 0;
}

/** BG7: clocks are Δ apart with signed orders, and 3Δ with oral ones. A round is one Δ longer. */
export const roundTicks = ({ timing, isSigned }: { timing: Timing; isSigned: boolean }): Ticks =>
  (isSigned ? 2 : 4) * delayBoundOf(timing);

/** Oral messages of round k: (n − 1)(n − 2) … (n − k). */
export const messagesIn = (round: number, n: number): number =>
  round === 0 ? 1 : Math.max(0, n - round) * messagesIn(round - 1, n);
