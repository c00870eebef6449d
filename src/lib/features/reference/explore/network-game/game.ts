/**
 * "You are the network": three replicas follow the rules of Ben-Or. In each step, a replica counts its own vote and the
 * first that reaches it. The player chooses which one that is. Every execution of three replicas is such a series of
 * choices, so a search over them finds every way in which a game can still end.
 */
import { findLasso, type Lasso } from '#protocols/shared/checking/lasso.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import {
  honestRules,
  nextValueWithoutCoin,
  type ProposalsOutcome,
} from '#protocols/benor/rules.ts';

export const networkGameReplicaNames = ['Ana', 'Ben', 'Eva'] as const;
export const networkGameReplicaCount = networkGameReplicaNames.length;
const thresholds = honestRules.thresholdsOf(
  networkGameReplicaCount,
  honestRules.faultsOf(networkGameReplicaCount, 'crash'),
  'crash',
);

export type CoinMode = 'on' | 'off';

/** One replica receives one vote. */
export interface NetworkGameMove {
  readonly step: 'report' | 'proposal';
  readonly to: number;
  readonly from: number;
  readonly own: Bit | null;
  readonly received: Bit | null;
  /**
   * What the receiver does next. `take` means that the coin is off, so it takes the value of the report that it
   * received.
   */
  readonly action: 'propose' | 'take' | ProposalsOutcome['type'];
  /** The value that the receiver then proposes or prefers. `null` if it proposes nothing, or has yet to flip the coin. */
  readonly value: Bit | null;
}

export interface NetworkGamePhase {
  /** The value that each replica prefers at the start of the phase. */
  readonly values: readonly Bit[];
  /** The moves so far, in a fixed order: one report for each replica, and then one proposal for each. */
  readonly moves: readonly NetworkGameMove[];
}

export interface NetworkGameState {
  readonly coin: CoinMode;
  /** All phases so far. The last one is in progress. */
  readonly phases: readonly NetworkGamePhase[];
}

export const newNetworkGame = (coin: CoinMode): NetworkGameState => ({
  coin,
  phases: [{ values: [0, 0, 1], moves: [] }],
});

export const currentGamePhaseOf = ({ phases }: NetworkGameState): NetworkGamePhase =>
  phases.at(-1) as NetworkGamePhase;

/** The first decision, if there is one. */
export const decidingMoveOf = (game: NetworkGameState): NetworkGameMove | undefined =>
  currentGamePhaseOf(game).moves.find(({ action }) => action === 'decide');

/** The two votes that can reach the next replica first; none after a decision. */
export function possibleGameMoves(game: NetworkGameState): NetworkGameMove[] {
  if (decidingMoveOf(game)) return [];
  const { values, moves } = currentGamePhaseOf(game);
  const to = moves.length % networkGameReplicaCount;
  const step = moves.length < networkGameReplicaCount ? 'report' : 'proposal';
  const votes =
    step === 'report' ? values : moves.slice(0, networkGameReplicaCount).map(({ value }) => value);
  const own = votes[to] ?? null;
  return votes.flatMap((received, from): NetworkGameMove | [] => {
    if (from === to) return [];
    const move = { step, to, from, own, received } as const;
    if (step === 'report') {
      return {
        ...move,
        action: 'propose',
        value: honestRules.proposalOf([own, received], thresholds),
      };
    }
    const outcome = honestRules.outcomeOf([own, received], thresholds);
    if (outcome.type !== 'flip') return { ...move, action: outcome.type, value: outcome.value };
    const reports = [values[to], moves[to]?.received] as Bit[];
    const value = (game.coin === 'on' ? honestRules.nextValue : nextValueWithoutCoin)(reports);
    return value === 'flip'
      ? { ...move, action: 'flip', value: null }
      : { ...move, action: 'take', value };
  });
}

function applyMove(
  game: NetworkGameState,
  move: NetworkGameMove,
  flip: () => Bit,
): NetworkGameState {
  const { values, moves: before } = currentGamePhaseOf(game);
  const moves = [...before, move.action === 'flip' ? { ...move, value: flip() } : move];
  const phases = game.phases.with(-1, { values, moves });
  if (moves.length === 2 * networkGameReplicaCount && move.action !== 'decide') {
    phases.push({
      values: moves.slice(networkGameReplicaCount).map(({ value }) => value as Bit),
      moves: [],
    });
  }
  return { ...game, phases };
}

/** The values that can still be decided under some message order and coin flips. With `move`, it plays that move first. */
export function reachableDecisionsOf(
  game: NetworkGameState,
  move?: NetworkGameMove,
): ReadonlySet<Bit> {
  const endings = new Set<Bit>();
  const seen = new Set<string>();
  const follow = (from: NetworkGameState, next: NetworkGameMove): void => {
    for (const side of [0, 1] as const) visit(applyMove(from, next, () => side));
  };
  function visit(reached: NetworkGameState): void {
    const now = currentGamePhaseOf(reached);
    const key = `${now.values} ${now.moves.map(({ received, value }) => `${received}${value}`)}`;
    if (seen.has(key)) return;
    seen.add(key);
    const decision = decidingMoveOf(reached);
    if (decision) endings.add(decision.value as Bit);
    for (const next of possibleGameMoves(reached)) follow({ ...reached, phases: [now] }, next);
  }
  if (move) follow(game, move);
  else visit(game);
  return endings;
}

/** Picks the move that keeps the votes split: each replica receives the opposite report, and no proposal of a value. */
function splittingMoveOf(choices: readonly NetworkGameMove[]): NetworkGameMove | undefined {
  return choices.find(({ action, value }) => action === 'take' || value === null) ?? choices[0];
}

/** Plays `move`, and then all following moves that leave the player no choice, because both votes are equal. */
export function playGameMove(
  game: NetworkGameState,
  move: NetworkGameMove,
  flip: () => Bit,
): NetworkGameState {
  const next = applyMove(game, move, flip);
  const [first, second] = possibleGameMoves(next);
  return first && first.received === second?.received ? playGameMove(next, first, flip) : next;
}

/** Plays the moves that keep the votes split, until a replica decides or phase `last` has ended. */
export function playSplittingStrategy(
  game: NetworkGameState,
  flip: () => Bit,
  last = Infinity,
): NetworkGameState {
  const move = game.phases.length > last ? undefined : splittingMoveOf(possibleGameMoves(game));
  return move ? playSplittingStrategy(playGameMove(game, move, flip), flip, last) : game;
}

/** Finds two phases that start with the same values. Without a coin, the game can then loop for ever. */
export function findGameLoop({ coin, phases }: NetworkGameState): Lasso | null {
  const starts = phases.map(({ values }) => values.join());
  return coin === 'off' ? findLasso(() => starts.shift() ?? null, phases.length) : null;
}
