/**
 * Decides when claims in traces are believed. A replica reports only on itself (T4), and under every protocol any seat
 * can send a false trace. So a tab states something about the whole cluster only if its own replica says it, or enough
 * seats that one of them is honest. Otherwise it names the seat that makes the claim. Every such sentence, mark and
 * decision goes through this file.
 */
import { majority } from '#protocols/shared/contract/quorum.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';

export interface ClaimSource {
  /**
   * How many seats, this one included, must say the same before it counts for the cluster. It is 1 for a replica that
   * this tab runs or simulates.
   */
  readonly confirmationsNeeded: number;
}

/** The source for replicas that this tab runs, simulates or replays. Their claims need no confirmation. */
export const trustedClaimSource: ClaimSource = { confirmationsNeeded: 1 };

/** How many of `voters` seats must confirm a remote replica's claim: f + 1 under BFT, otherwise a majority. */
export function confirmationsNeededAmong(
  voters: number,
  { protocol, switches }: Pick<EpochConfig, 'protocol' | 'switches'>,
): number {
  const { repliesNeeded, instances } = protocolNamed(protocol);
  // For a log protocol, count the replies with all switches off: a switch may require more, but never changes f.
  const replies = repliesNeeded(voters, instances ? switches : []);
  return replies > 1 ? replies : majority(voters);
}

/** Whether these distinct seats are enough to confirm a claim about the cluster. */
export const isCorroborated = (supporters: readonly ClaimSource[]): boolean =>
  supporters.some(({ confirmationsNeeded }) => supporters.length >= confirmationsNeeded);

/** Reads a monotonic number, such as a term or an index, from a seat's report; `undefined` if it has none. */
type NumberOf<W> = (seat: W) => number | undefined;

/** The greatest number that enough seats have reached; `null` if too few seats report. */
export function highestCorroboratedNumber<W extends ClaimSource>(
  seats: readonly W[],
  numberOf: NumberOf<W>,
): number | null {
  const claims = seats
    .flatMap((seat) => {
      const number = numberOf(seat);
      return number === undefined ? [] : { number, needed: seat.confirmationsNeeded };
    })
    .sort((one, other) => other.number - one.number);
  // The lowest threshold among the claims so far. A claim of a number also supports all smaller numbers.
  let needed = Infinity;
  for (const [i, claim] of claims.entries()) {
    needed = Math.min(needed, claim.needed);
    if (i + 1 >= needed) return claim.number;
  }
  return null;
}

/**
 * An upper bound on the index, view or round that screens show: the corroborated number plus `lead`, the most that an
 * honest seat may be ahead. If too few seats report, it is the lowest reported number plus `lead`.
 */
export function highestPlausibleNumber<W extends ClaimSource>(
  seats: readonly W[],
  numberOf: NumberOf<W>,
  lead: number,
): number {
  return (
    lead +
    (highestCorroboratedNumber(seats, numberOf) ??
      Math.min(...seats.flatMap((s) => numberOf(s) ?? [])))
  );
}

/** The most frequent of the descriptions that seats give for one digest. In a tie, the first one wins. */
export function mostCommonText(texts: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0];
}
