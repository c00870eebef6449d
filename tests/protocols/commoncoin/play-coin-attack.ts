/** `npm run lab -- coin-attack`: plays CCS1 against the real core, without the CONF phase and with it, on the same coins. */
import { printLine, printLines, showProgress } from '#cli/command-support.ts';
import { createReplica } from '#protocols/commoncoin/replica.ts';
import { instances, noConfSwitch } from '#protocols/commoncoin/setting.ts';
import { CoinAttack, coinSequences, findAttackLoop } from '#protocols/commoncoin/faults/attack.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';

const runs = 200;
const roundsMax = 40;
const roundsShown = 6;
const coinsOf = (seed: number) => (round: number) =>
  new SeededRandom(seed, `coin/${round}`).between(0, 1) as Bit;
const wordFor = (value: Bit | null): string =>
  (value === null ? '–' : instances.values[value]).padEnd(4);

function printAttack(switches: string[]): void {
  printLines(switches.length > 0 ? 'Without CONF' : '\nWith CONF');
  const shown = new CoinAttack(createReplica, coinsOf(1), switches);
  while (shown.round < roundsShown && !shown.isDecided) {
    const before = shown.estimates.map(wordFor).join(' ');
    const end = shown.playRound() === null ? ': decided' : '';
    printLine(
      `  round ${shown.round}: they want ${before}, the coin shows ${wordFor(coinsOf(1)(shown.round))}${end}`,
    );
  }
  const decided: number[] = [];
  for (let seed = 1; seed <= runs; seed++) {
    showProgress(`run ${seed} of ${runs}`);
    const attack = new CoinAttack(createReplica, coinsOf(seed), switches);
    while (attack.round < roundsMax && attack.playRound() !== null);
    if (attack.isDecided) decided.push(attack.round);
  }
  const mean = decided.reduce((sum, round) => sum + round, 0) / decided.length;
  const after = decided.length > 0 ? `, after ${mean.toFixed(2)} rounds on average` : '';
  printLine(`  ${decided.length} of ${runs} runs decide within ${roundsMax} rounds${after}`);
  for (const [name, coinOf] of Object.entries(coinSequences)) {
    const lasso = findAttackLoop(createReplica, coinOf, switches);
    const end =
      lasso &&
      `the state after round ${lasso.stem + 1} returns after round ${lasso.stem + 1 + lasso.loop}, so it loops for ever`;
    printLine(`  coins ${name}: ${end ?? 'no loop, it decides'}`);
  }
}

export function playCoinAttack(): void {
  printAttack([noConfSwitch.name]);
  printAttack([]);
}
