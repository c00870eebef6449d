/** "You are the network": its lamps and its loop, and that it plays like real replicas. */
import { expect, test } from 'vitest';
import { createReplica } from '#protocols/benor/replica.ts';
import { honestRules, nextValueWithoutCoin } from '#protocols/benor/rules.ts';
import { LockstepCluster } from '#protocols/benor/faults/lockstep.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import {
  possibleGameMoves,
  decidingMoveOf,
  reachableDecisionsOf,
  findGameLoop,
  newNetworkGame,
  currentGamePhaseOf,
  playGameMove,
  playSplittingStrategy,
  type NetworkGameState,
  type NetworkGameMove,
} from '#features/reference/explore/network-game/game.ts';
import { describeGameStatus } from '#features/reference/explore/network-game/game-text.ts';
import { nonEmpty } from '../../../setup/present.ts';

const noFlip = (): Bit => expect.unreachable('the coin is off');
const choose = (game: NetworkGameState, ...senders: number[]): NetworkGameState =>
  senders.reduce(
    (now, sender) =>
      playGameMove(
        now,
        possibleGameMoves(now).find(({ from }) => from === sender) as NetworkGameMove,
        noFlip,
      ),
    game,
  );

test('without a coin, some choice always keeps both lamps on', () => {
  const seen = new Set<string>();
  const open = [newNetworkGame('off')];
  for (let game = open.pop(); game; game = open.pop()) {
    const key = JSON.stringify(currentGamePhaseOf(game));
    if (seen.has(key)) continue;
    seen.add(key);
    const good = possibleGameMoves(game).filter(
      (move) => reachableDecisionsOf(game, move).size === 2,
    );
    expect(good).not.toEqual([]);
    open.push(...good.map((move) => playGameMove(game, move, noFlip)));
  }
  expect(seen.size).toBeGreaterThan(20);
});

test('two proposals for tea turn the other lamp off', () => {
  const game = choose(newNetworkGame('off'), 1);
  expect(
    possibleGameMoves(game).map((move) => [...reachableDecisionsOf(game, move)].sort()),
  ).toEqual([[0], [0, 1]]);
  expect(describeGameStatus(choose(game, 0)).text).toContain('only end in tea');
});

test('the splitter loops after two phases without a coin; with it, equal values prove no loop', () => {
  expect(findGameLoop(playSplittingStrategy(newNetworkGame('off'), noFlip, 1))).toBeNull();
  expect(findGameLoop(playSplittingStrategy(newNetworkGame('off'), noFlip, 2))).toEqual({
    stem: 0,
    loop: 2,
  });
  const sides: Bit[] = [0, 0, 1, 1, 1, 1];
  const game = playSplittingStrategy(newNetworkGame('on'), () => sides.shift() as Bit);
  expect(findGameLoop(game)).toBeNull();
  expect(describeGameStatus(game).title).toBe('Ana decides soup in phase 3.');
});

test.each(['on', 'off'] as const)('coin %s: real replicas do what the game shows', (coin) => {
  const rules = coin === 'on' ? honestRules : { ...honestRules, nextValue: nextValueWithoutCoin };
  const random = new SeededRandom(1, coin);
  for (let i = 0; i < 100; i++) {
    let game = newNetworkGame(coin);
    while (!decidingMoveOf(game)) {
      game = playGameMove(
        game,
        random.pick(possibleGameMoves(game)),
        () => random.between(0, 1) as Bit,
      );
    }
    const flips = game.phases
      .flatMap(({ moves }) => moves)
      .filter(({ action }) => action === 'flip');
    const create = (context: Parameters<typeof createReplica>[0]) => createReplica(context, rules);
    const run = new LockstepCluster(create, [0, 0, 1], () => flips.shift()?.value ?? 0);
    for (const { values, moves } of nonEmpty(game.phases)) {
      expect(run.decisions.size).toBe(0);
      expect(run.votes).toEqual(values);
      for (const first of [0, 3])
        run.exchangeVotes((to) => [moves[first + to]?.from ?? (to + 1) % 3]);
    }
    const { to, value } = decidingMoveOf(game) as NetworkGameMove;
    expect(run.decisions.get(to)).toMatchObject({ value, phase: game.phases.length });
  }
});
