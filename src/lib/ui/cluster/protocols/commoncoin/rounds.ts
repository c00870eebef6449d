/** The rounds of the newest instance, as the pictures show them. */
import { instances } from '#protocols/commoncoin/setting.ts';
import { detailOf, type RoundSummary } from '#protocols/commoncoin/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { decides, nextEstimate } from '#protocols/shared/kit/agreement/rules.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { highestPlausibleNumber, isCorroborated } from '#runtime/membership/corroboration.ts';
import { lastShownInstance } from '#ui/cluster/model/consensus-instances.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';

type Seat = Pick<SeatView, 'id' | 'name' | 'mine' | 'liar' | 'summary' | 'confirmationsNeeded'>;

/** How many rounds an honest replica may be ahead of the others. */
const roundsAheadMax = 1;

export const bitLabel = (value: Bit): string => instances.values[value];

export interface CoinView {
  readonly round: number;
  readonly needed: number;
  readonly seals: readonly {
    readonly name: string;
    readonly mine: boolean;
    readonly share: 'given' | 'false' | 'missing';
  }[];
  readonly coin: Bit | null;
  /** Whether this round's coin is a constant that needs no shares (CC11). */
  readonly isFixed: boolean;
}

/** Builds the view of one round's common coin, by merging the replicas' reports of that round (`known`). */
export function coinViewOf(seats: readonly Seat[], known: readonly RoundSummary[]): CoinView {
  const seals = seats.map(({ id, name, mine }): CoinView['seals'][number] => {
    if (known.some((one) => one.falseShares.includes(id))) return { name, mine, share: 'false' };
    return {
      name,
      mine,
      share: known.some((one) => one.shares.includes(id)) ? 'given' : 'missing',
    };
  });
  const opened = known.find(({ coin }) => coin !== null);
  return {
    round: known[0]?.round ?? 1,
    needed: sharesNeeded(seats.length),
    seals,
    coin: opened?.coin ?? null,
    isFixed: opened?.shares.length === 0,
  };
}

export function describeCoin({ seals, needed, coin, isFixed }: CoinView): string {
  if (coin !== null)
    return `The coin ${isFixed ? 'of this round is fixed: it ' : ''}shows ${bitLabel(coin)}.`;
  const missing = needed - seals.filter(({ share }) => share === 'given').length;
  if (missing <= 0) return 'Enough shares are on their way.';
  if (missing === needed) return `Any ${needed} shares open the coin.`;
  return missing === 1 ? 'One more share opens the coin.' : `${missing} more shares open the coin.`;
}

/** What a replica does if the round's votes leave it with the values `left`, and the coin shows `coin`. */
export function coinOutcomeOf(left: readonly Bit[], coin: Bit) {
  const verb = decides(left, coin) ? 'decides' : left.length === 1 ? 'keeps' : 'takes';
  return { verb, word: bitLabel(nextEstimate(left, coin)) } as const;
}

export interface CoinRoundBinding {
  /** Whether the round's votes are final. `unbound` means that shares were released without a CONF phase. */
  readonly stage: 'voting' | 'bound' | 'unbound';
  readonly text: string;
}

/**
 * Says which value can still be decided in this round. A value qualifies only if every honest replica has, among its n
 * − f CONF messages, one with just that value (CCI5).
 */
function bindingOf(honest: readonly RoundSummary[], { isFixed }: CoinView): CoinRoundBinding {
  if (!honest.some(({ left }) => left.length > 0)) {
    return { stage: 'voting', text: 'The replicas still vote, so no honest one gives its share.' };
  }
  const counted = honest.flatMap(({ alone }) => (alone ? [alone] : []));
  if (counted.length === 0) {
    const text = isFixed
      ? 'A fixed coin needs no confirmation and no shares.'
      : 'The votes are not final: a liar can look at the coin, and then lead a slow replica to the other value.';
    return { stage: 'unbound', text };
  }
  const possible = ([0, 1] as const).filter((value) => counted.every((one) => one.includes(value)));
  const which = possible.length === 1 ? joinNames(possible.map(bitLabel)) : 'one value';
  const what =
    possible.length === 0
      ? 'nothing can be decided in this round, and all will take the coin'
      : `only ${which} can still be decided in this round`;
  return { stage: 'bound', text: `The votes are final: ${what}.` };
}

/** Filters the seats' reports of one round: drops coins, and others' shares, that too few seats confirm. */
function confirmedOf(
  seats: readonly Seat[],
  cells: readonly (RoundSummary | undefined)[],
): readonly RoundSummary[] {
  const isSeen = (has: (cell: RoundSummary) => boolean): boolean =>
    isCorroborated(seats.filter((_, i) => cells[i] && has(cells[i])));
  return cells.flatMap((cell, i) => {
    if (!cell) return [];
    const isGiven = (id: Seat['id']) =>
      id === seats[i]?.id || isSeen(({ shares }) => shares.includes(id));
    return {
      ...cell,
      coin: isSeen(({ coin }) => coin === cell.coin) ? cell.coin : null,
      shares: cell.shares.filter(isGiven),
      falseShares: cell.falseShares.filter((id) => isSeen((one) => one.falseShares.includes(id))),
    };
  });
}

/** Builds a row for each round of the newest instance; `null` if no round has begun. */
export function coinRoundsOf(seats: readonly Seat[]) {
  const details = seats.map(({ summary }) => detailOf(summary));
  const newest = lastShownInstance(seats);
  const claimed = details.map((one, i) => (seats[i]?.liar ? 0 : (one?.instance ?? 0)));
  const instance = Math.max(0, ...claimed.filter((number) => number <= newest));
  const own = details.map((one) => (one?.instance === instance ? one.rounds : []));
  const roundOf = (seat: Seat) => own[seats.indexOf(seat)]?.at(-1)?.round ?? 0;
  const last = highestPlausibleNumber(seats, roundOf, roundsAheadMax);
  const numbers = [...new Set(own.flat().map(({ round }) => round))]
    .filter((round) => round <= last)
    .sort((a, b) => b - a);
  const rows = numbers.map((round) => {
    const cells = own.map((rounds) => rounds.find((one) => one.round === round));
    const envelope = coinViewOf(seats, confirmedOf(seats, cells));
    const honest = cells.flatMap((cell, i) => (cell && !seats[i]?.liar ? cell : []));
    return { round, cells, envelope, binding: bindingOf(honest, envelope) };
  });
  // Keep showing a revealed coin until the next round's coin gets its first share.
  const shown = rows.find(({ binding }) => binding.stage !== 'voting') ?? rows.at(-1);
  return shown ? { instance, rows, shown } : null;
}
