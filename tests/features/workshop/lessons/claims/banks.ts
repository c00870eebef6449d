/** Claims about accounts, sums and the order of payments. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { hasCell, panelsOf, type Claim } from './claim.ts';

const banksIn = (scene: ClusterScene) => panelsOf(scene, 'banks').flatMap(({ banks }) => banks);
const accountsIn = (scene: ClusterScene) => banksIn(scene).flatMap(({ accounts }) => accounts);

type Account = ReturnType<typeof accountsIn>[number];

const eachAccount = (
  scene: ClusterScene,
  who: readonly SceneSeat[],
  holds: (account: Account) => boolean,
): boolean =>
  who.every(({ name }) => accountsIn(scene).some((one) => one.name === name && holds(one)));

/** The sum is that of the reads above it, and is drawn as wrong unless the balances have it too. */
function showsSum(scene: ClusterScene, sum: string | undefined): boolean {
  const total = (amount: (one: Account) => number | null): string =>
    String(accountsIn(scene).reduce((all, one) => all + (amount(one) ?? NaN), 0));
  const cells = panelsOf(scene, 'banks').flatMap(({ count }) => count?.sum ?? []);
  const state = total(({ balance }) => balance) === sum ? 'done' : 'fault';
  return total(({ read }) => read) === sum && hasCell(cells, sum, state);
}

/** The real order, and that of the timestamps. */
const ordersIn = (scene: ClusterScene) =>
  panelsOf(scene, 'tally').flatMap(({ rows }) => rows.map(({ cells }) => cells));

export const bankClaims: readonly Claim[] = [
  [/counted (\d{3})/, ({ scene, words: [sum] }) => showsSum(scene, sum)],
  [
    /WHO has (\d+) now, but the audit read the (\d+)/,
    ({ scene, who, words }) =>
      eachAccount(scene, who, ({ balance, read }) => `${balance},${read}` === words.join()),
  ],
  [
    /WHO (?:stay|is still) blocked/,
    ({ scene, who }) => eachAccount(scene, who, ({ isHeld }) => isHeld),
  ],
  [
    /freed the account of WHO/,
    ({ scene, who }) =>
      eachAccount(scene, who, ({ isHeld, freedBy }) => !isHeld && freedBy === '“abort”'),
  ],
  [
    /nothing is blocked/,
    ({ scene }) => accountsIn(scene).filter(({ isHeld }) => !isHeld).length === 4,
  ],
  [
    /WHO has waited \d+ s, and cannot pay/,
    ({ scene, who }) => eachAccount(scene, who, ({ transfer }) => transfer?.state === 'waits'),
  ],
  [
    /the record says “(abort)”/,
    ({ scene, words: [word] }) =>
      hasCell(
        banksIn(scene).flatMap(({ records }) => records),
        word,
      ),
  ],
  [
    /the timestamps put WHO first/,
    ({ scene, who: [first] }) => {
      const [real = [], stamped = []] = ordersIn(scene);
      const name = first?.name.toLowerCase();
      return hasCell(real.slice(1), name) && hasCell(stamped.slice(0, 1), name, 'fault');
    },
  ],
  [
    /timestamps have the true order|the order is still true/,
    ({ scene }) => {
      const [real = [], stamped = []] = ordersIn(scene);
      return (
        real.length > 1 &&
        real.every(({ text }, i) => stamped[i]?.text === text && stamped[i].state === 'done')
      );
    },
  ],
];
