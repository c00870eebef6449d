/** The configuration that all generals share, and the fault bounds and round lengths derived from it. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import { delayBoundOf, type Timing } from '#protocols/shared/contract/timing.ts';
import { instancesKept } from './rules.ts';

/** The most generals in a cluster: a path has one digit for each. With ten, a lieutenant of OM(2) keeps 65 paths (BG8). */
export const generalsMax = 10;

/** One timer name for each kept instance, and one spare: a general begins an instance before it deletes the oldest. */
export const roundTimerNames = Array.from({ length: instancesKept(generalsMax) + 1 }, (_, i) =>
  i === 0 ? 'round' : `round-${i + 1}`,
);

export const signedOrdersSwitch: Switch = {
  name: 'signed',
  title: 'Signed orders',
  benefit: 'Nobody can invent an order of the commander, so three generals tolerate a liar.',
  costs: 'Every general needs a key, and checks signatures.',
};

export const twoLiarsSwitch: Switch = {
  name: 'two-liars',
  title: 'A third round',
  benefit: 'With m = 2, the generals tolerate two liars.',
  costs: 'Oral orders then need seven generals, and 156 messages.',
};

export interface Setting {
  readonly isSigned: boolean;
  readonly m: number;
}

export const settingOf = (enabled: readonly string[] = []): Setting => ({
  isSigned: enabled.includes(signedOrdersSwitch.name),
  m: enabled.includes(twoLiarsSwitch.name) ? 2 : 1,
});

/** How many of `n` generals may lie or fail. Oral orders need n ≥ 3m + 1. */
export function traitorsTolerated(n: number, enabled: readonly string[] = []): number {
  const { isSigned, m } = settingOf(enabled);
  return isSigned || n > 3 * m ? m : 0;
}

/** A round lasts Δ plus the clock skew, which is Δ with signed orders and 3Δ with oral ones (BG7). */
export const roundTicks = ({ timing, isSigned }: { timing: Timing; isSigned: boolean }): Ticks =>
  (isSigned ? 2 : 4) * delayBoundOf(timing);

/** The number of oral messages in round k: (n − 1)(n − 2) … (n − k). */
export const oralMessageCount = (round: number, n: number): number =>
  round === 0 ? 1 : Math.max(0, n - round) * oralMessageCount(round - 1, n);
