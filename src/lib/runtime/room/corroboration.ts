/**
 * A replica speaks only about itself (T4). Any seat can send a false trace, under every protocol. So a tab says
 * something about the whole cluster only if its own replica says so, or so many seats that one of them is honest.
 * Otherwise it names the seat that says it. Every such sentence, mark and decision goes through this file.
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

/** A replica that this tab runs, simulates or plays again. */
export const trustedClaimSource: ClaimSource = { confirmationsNeeded: 1 };

/** For the replica of another tab, among `voters` seats: f + 1, or a majority if the protocol tolerates no liar. */
export function confirmationsNeededAmong(
  voters: number,
  { protocol, switches }: Pick<EpochConfig, 'protocol' | 'switches'>,
): number {
  const { repliesNeeded, instances } = protocolNamed(protocol);
  // With a log, a switch may ask for more replies, but it never changes f.
  const replies = repliesNeeded(voters, instances ? switches : []);
  return replies > 1 ? replies : majority(voters);
}

/** Whether a thing counts for the cluster if these distinct seats say it. */
export const isCorroborated = (supporters: readonly ClaimSource[]): boolean =>
  supporters.some(({ confirmationsNeeded }) => supporters.length >= confirmationsNeeded);

/** What a seat says of a number that only grows, such as a term or an index; `undefined` if it is not heard. */
type NumberOf<W> = (seat: W) => number | undefined;

/** The greatest number that enough seats have reached; `null` if too few are heard. */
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
  // `needed` is the least of the claims so far: each of them supports all smaller numbers.
  let needed = Infinity;
  for (const [i, claim] of claims.entries()) {
    needed = Math.min(needed, claim.needed);
    if (i + 1 >= needed) return claim.number;
  }
  return null;
}

/**
 * The greatest number that a picture of all seats may show. Honest seats are often ahead of the others, by `lead` at
 * most. If too few seats are heard, it counts from the one that is furthest behind.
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

/** The words that most seats use for a thing that they all name by its digest. Of equals, the first. */
export function mostCommonText(texts: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0];
}
