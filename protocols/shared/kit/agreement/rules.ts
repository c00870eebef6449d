/**
 * The rules of the binary agreement as pure functions, to be read beside Mostéfaoui, Moumen and Raynal, "Signature-Free
 * Asynchronous Byzantine Consensus with t < n/3 and O(n²) Messages" (2014). CC numbers are those of
 * `protocols/commoncoin/README.md`. Every count is a count of replicas. A test can replace a rule and see what breaks.
 */
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { Decided } from './messages.ts';

export type Rules = typeof import('./rules.ts');

/**
 * Whether to send a BVAL for a value that f + 1 have sent (Figure 1; CC2). One of them is honest, so the value is an
 * honest estimate. All pass it on, so that all accept it in the end.
 */
export function relaysBval(bvals: number, n: number): boolean {
  return bvals > faultsTolerated(n);
}

/**
 * Whether a value enters `binValues`: f + 1 of 2f + 1 BVALs are honest, so all honest replicas relay it (Figure 1;
 * CC3).
 */
export function accepts(bvals: number, n: number): boolean {
  return bvals > 2 * faultsTolerated(n);
}

/** A replica sends one AUX per round, even across a restart, so no two values can both get n − f AUX (CC4). */
export function sendsAux(sentInRound: number): boolean {
  return sentInRound === 0;
}

/**
 * All values of the AUX or CONF messages that contain only accepted values, once there are n − f such
 * messages; `null` before (CC5, CC6). The other messages may count later, when `bin` has grown.
 */
export function unionOf(
  votes: Iterable<readonly Bit[]>,
  bin: readonly Bit[],
  n: number,
): Bit[] | null {
  const counted = [...votes].filter((values) => values.every((value) => bin.includes(value)));
  if (counted.length < n - faultsTolerated(n)) return null;
  return ([0, 1] as const).filter((value) => counted.some((values) => values.includes(value)));
}

/** The estimate for the next round: the only value of U, or else the coin (Figure 2; CC8). */
export function nextEstimate(union: readonly Bit[], coin: Bit): Bit {
  return union.length === 1 ? (union[0] as Bit) : coin;
}

/**
 * Whether the coin shows the only value of U (Figure 2; CC8). The others end this round with the same single value, or
 * with both, and then take the coin.
 */
export function decides(union: readonly Bit[], coin: Bit): boolean {
  return union.length === 1 && union[0] === coin;
}

/** A replica that has decided sends nothing in later rounds (CC9). The others count its DECIDED there instead. */
export function countsInRound(decided: Decided, round: number): boolean {
  return round > decided.round;
}

/** Whether there are enough equal DECIDEDs to prove the decision: one of f + 1 is honest (CC9). */
export function provesDecision(decided: number, n: number): boolean {
  return decided > faultsTolerated(n);
}

/** Whether the replica may halt. Of n − f DECIDEDs, f + 1 are honest, and make every honest replica decide (CC9). */
export function halts(decided: number, n: number): boolean {
  return decided >= n - faultsTolerated(n);
}

/**
 * The coin of a round if it is fixed, and `null` if it is real (from hbbft; CC11). A known coin is safe and costs
 * nothing. Only liveness needs a real one, so every third round has it.
 */
export function fixedCoin(round: number): Bit | null {
  if (round % 3 === 1) return 1;
  if (round % 3 === 2) return 0;
  return null;
}
