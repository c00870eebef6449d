/**
 * "You are the network": three replicas follow the rules of Ben-Or. In each step, a replica counts its own vote and the
 * first that reaches it. The player chooses which one that is. Every execution of three replicas is such a series of
 * choices, so a search over them finds every way in which a game can still end.
 */
import { findLasso, type Lasso } from '#protocols/shared/checking/lasso.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { honest, nextValueWithoutCoin, type Outcome } from '#protocols/benor/rules.ts';

export const playerNames = ['Ana', 'Ben', 'Eva'] as const;
export const playerCount = playerNames.length;
const thresholds = honest.thresholdsOf(playerCount, honest.faultsOf(playerCount, 'crash'), 'crash');

export type CoinMode = 'on' | 'off';

/** One replica receives one vote. */
export interface GameMove {
  readonly step: 'report' | 'proposal';
  readonly to: number;
  readonly from: number;
  readonly own: Bit | null;
  readonly received: Bit | null;
  /** `take`: it has no coin, and takes the report that it received. */
  readonly action: 'propose' | 'take' | Outcome['type'];
  /** What it proposes or wants then; `null` for no proposal, or while the coin is not flipped. */
  readonly value: Bit | null;
}

export interface GamePhase {
  /** What the replicas want at its start. */
  readonly values: readonly Bit[];
  /** First the reports reach Ana, Ben and Eva, then the proposals. */
  readonly moves: readonly GameMove[];
}

export interface NetworkGameState {
  readonly coin: CoinMode;
  /** The last one is being played. */
  readonly phases: readonly GamePhase[];
}

export const newNetworkGame = (coin: CoinMode): NetworkGameState => ({
  coin,
  phases: [{ values: [0, 0, 1], moves: [] }],
});

export const currentPhaseOf = ({ phases }: NetworkGameState): GamePhase =>
  phases.at(-1) as GamePhase;

/** The first decision, if there is one. */
export const decidingMoveOf = (game: NetworkGameState): GameMove | undefined =>
  currentPhaseOf(game).moves.find(({ action }) => action === 'decide');

/** The two votes that can reach the next replica first; none after a decision. */
export function possibleMoves(game: NetworkGameState): GameMove[] {
  if (decidingMoveOf(game)) return [];
  const { values, moves } = currentPhaseOf(game);
  const to = moves.length % playerCount;
  const step = moves.length < playerCount ? 'report' : 'proposal';
  const votes = step === 'report' ? values : moves.slice(0, playerCount).map(({ value }) => value);
  const own = votes[to] ?? null;
  return votes.flatMap((received, from): GameMove | [] => {
    if (from === to) return [];
    const move = { step, to, from, own, received } as const;
    if (step === 'report') {
      return { ...move, action: 'propose', value: honest.proposalOf([own, received], thresholds) };
    }
    const outcome = honest.outcomeOf([own, received], thresholds);
    if (outcome.type !== 'flip') return { ...move, action: outcome.type, value: outcome.value };
    const reports = [values[to], moves[to]?.received] as Bit[];
    const value = (game.coin === 'on' ? honest.nextValue : nextValueWithoutCoin)(reports);
    return value === 'flip'
      ? { ...move, action: 'flip', value: null }
      : { ...move, action: 'take', value };
  });
}

function applyMove(game: NetworkGameState, move: GameMove, flip: () => Bit): NetworkGameState {
  const { values, moves: before } = currentPhaseOf(game);
  const moves = [...before, move.action === 'flip' ? { ...move, value: flip() } : move];
  const phases = game.phases.with(-1, { values, moves });
  if (moves.length === 2 * playerCount && move.action !== 'decide') {
    phases.push({ values: moves.slice(playerCount).map(({ value }) => value as Bit), moves: [] });
  }
  return { ...game, phases };
}

/** The values that some order of messages, and some flips, can still decide: after `move`, if one is given. */
export function reachableDecisionsOf(game: NetworkGameState, move?: GameMove): ReadonlySet<Bit> {
  const endings = new Set<Bit>();
  const seen = new Set<string>();
  const follow = (from: NetworkGameState, next: GameMove): void => {
    for (const side of [0, 1] as const) visit(applyMove(from, next, () => side));
  };
  function visit(reached: NetworkGameState): void {
    const now = currentPhaseOf(reached);
    const key = `${now.values} ${now.moves.map(({ received, value }) => `${received}${value}`)}`;
    if (seen.has(key)) return;
    seen.add(key);
    const decision = decidingMoveOf(reached);
    if (decision) endings.add(decision.value as Bit);
    for (const next of possibleMoves(reached)) follow({ ...reached, phases: [now] }, next);
  }
  if (move) follow(game, move);
  else visit(game);
  return endings;
}

/** The choice of the splitter: everybody hears the other side, and nobody hears a proposal. */
function splittingMoveOf(choices: readonly GameMove[]): GameMove | undefined {
  return choices.find(({ action, value }) => action === 'take' || value === null) ?? choices[0];
}

/** Plays `move`, and then every move in which both votes are the same. */
export function playMove(
  game: NetworkGameState,
  move: GameMove,
  flip: () => Bit,
): NetworkGameState {
  const next = applyMove(game, move, flip);
  const [first, second] = possibleMoves(next);
  return first && first.received === second?.received ? playMove(next, first, flip) : next;
}

/** The splitter plays until the decision, or until phase `last` has ended. */
export function playSplittingStrategy(
  game: NetworkGameState,
  flip: () => Bit,
  last = Infinity,
): NetworkGameState {
  const move = game.phases.length > last ? undefined : splittingMoveOf(possibleMoves(game));
  return move ? playSplittingStrategy(playMove(game, move, flip), flip, last) : game;
}

/** Without a coin, the values at the start of a phase determine what can follow. If they return, the game can loop. */
export function findGameLoop({ coin, phases }: NetworkGameState): Lasso | null {
  const starts = phases.map(({ values }) => values.join());
  return coin === 'off' ? findLasso(() => starts.shift() ?? null, phases.length) : null;
}
