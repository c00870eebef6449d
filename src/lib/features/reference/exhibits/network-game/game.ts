/**
 * "You are the network": three replicas follow the rules of Ben-Or. In each step, a replica counts its own vote and the
 * first that reaches it. The player chooses which one that is. Every execution of three replicas is such a series of
 * choices, so a search over them finds every way in which a game can still end.
 */
import { findLasso, type Lasso } from '#protocols/shared/checking/lasso.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { honest, nextValueWithoutCoin, type Outcome } from '#protocols/benor/rules.ts';

export const playerNames = ['Ana', 'Ben', 'Eva'] as const;
export const n = playerNames.length;
const thresholds = honest.thresholdsOf(n, honest.faultsOf(n, 'crash'), 'crash');

export type Coin = 'on' | 'off';

/** One replica receives one vote. */
export interface GameMove {
  readonly step: 'report' | 'proposal';
  readonly to: number;
  readonly from: number;
  readonly own: Bit | null;
  readonly heard: Bit | null;
  /** `take`: it has no coin, and takes the report that it received. */
  readonly does: 'propose' | 'take' | Outcome['type'];
  /** What it proposes or wants then; `null` for no proposal, or while the coin is not flipped. */
  readonly value: Bit | null;
}

export interface GamePhase {
  /** What the replicas want at its start. */
  readonly values: readonly Bit[];
  /** First the reports reach Ana, Ben and Eva, then the proposals. */
  readonly moves: readonly GameMove[];
}

export interface Game {
  readonly coin: Coin;
  /** The last one is being played. */
  readonly phases: readonly GamePhase[];
}

export const newGame = (coin: Coin): Game => ({ coin, phases: [{ values: [0, 0, 1], moves: [] }] });

export const nowOf = ({ phases }: Game): GamePhase => phases.at(-1) as GamePhase;

/** The first decision, if there is one. */
export const decisionOf = (game: Game): GameMove | undefined =>
  nowOf(game).moves.find(({ does }) => does === 'decide');

/** The two votes that can reach the next replica first; none after a decision. */
export function possibleMoves(game: Game): GameMove[] {
  if (decisionOf(game)) return [];
  const { values, moves } = nowOf(game);
  const to = moves.length % n;
  const step = moves.length < n ? 'report' : 'proposal';
  const votes = step === 'report' ? values : moves.slice(0, n).map(({ value }) => value);
  const own = votes[to] ?? null;
  return votes.flatMap((heard, from): GameMove | [] => {
    if (from === to) return [];
    const move = { step, to, from, own, heard } as const;
    if (step === 'report') {
      return { ...move, does: 'propose', value: honest.proposalOf([own, heard], thresholds) };
    }
    const outcome = honest.outcomeOf([own, heard], thresholds);
    if (outcome.type !== 'flip') return { ...move, does: outcome.type, value: outcome.value };
    const reports = [values[to], moves[to]?.heard] as Bit[];
    const value = (game.coin === 'on' ? honest.nextValue : nextValueWithoutCoin)(reports);
    return value === 'flip'
      ? { ...move, does: 'flip', value: null }
      : { ...move, does: 'take', value };
  });
}

function after(game: Game, move: GameMove, flip: () => Bit): Game {
  const { values, moves: before } = nowOf(game);
  const moves = [...before, move.does === 'flip' ? { ...move, value: flip() } : move];
  const phases = game.phases.with(-1, { values, moves });
  if (moves.length === 2 * n && move.does !== 'decide') {
    phases.push({ values: moves.slice(n).map(({ value }) => value as Bit), moves: [] });
  }
  return { ...game, phases };
}

/** The values that some order of messages, and some flips, can still decide: after `move`, if one is given. */
export function endingsOf(game: Game, move?: GameMove): ReadonlySet<Bit> {
  const endings = new Set<Bit>();
  const seen = new Set<string>();
  const follow = (from: Game, next: GameMove): void => {
    for (const side of [0, 1] as const) visit(after(from, next, () => side));
  };
  function visit(reached: Game): void {
    const now = nowOf(reached);
    const key = `${now.values} ${now.moves.map(({ heard, value }) => `${heard}${value}`)}`;
    if (seen.has(key)) return;
    seen.add(key);
    const decision = decisionOf(reached);
    if (decision) endings.add(decision.value as Bit);
    for (const next of possibleMoves(reached)) follow({ ...reached, phases: [now] }, next);
  }
  if (move) follow(game, move);
  else visit(game);
  return endings;
}

/** The choice of the splitter: everybody hears the other side, and nobody hears a proposal. */
export function splitting(choices: readonly GameMove[]): GameMove | undefined {
  return choices.find(({ does, value }) => does === 'take' || value === null) ?? choices[0];
}

/** Plays `move`, and then every move in which both votes are the same. */
export function play(game: Game, move: GameMove, flip: () => Bit): Game {
  const next = after(game, move, flip);
  const [first, second] = possibleMoves(next);
  return first && first.heard === second?.heard ? play(next, first, flip) : next;
}

/** The splitter plays until the decision, or until phase `last` has ended. */
export function playSplitter(game: Game, flip: () => Bit, last = Infinity): Game {
  const move = game.phases.length > last ? undefined : splitting(possibleMoves(game));
  return move ? playSplitter(play(game, move, flip), flip, last) : game;
}

/** Without a coin, the values at the start of a phase determine what can follow. If they return, the game can loop. */
export function loopOf({ coin, phases }: Game): Lasso | null {
  const starts = phases.map(({ values }) => values.join());
  return coin === 'off' ? findLasso(() => starts.shift() ?? null, phases.length) : null;
}
