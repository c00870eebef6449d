/** Claims about votes, locks and lies, and about what a BFT protocol costs. */
import type { ClusterScene, SceneCell, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { cellsIn, columnOf, hasCell, panelsOf, tallyRowsOf, type Claim } from './claim.ts';

const counts: Readonly<Record<string, number>> = { once: 1, twice: 2, two: 2, three: 3 };
const talliedIn = (scene: ClusterScene) => tallyRowsOf(scene).flatMap(({ cells }) => cells);
const barsOf = (scene: ClusterScene) => panelsOf(scene, 'bars').flatMap(({ bars }) => bars);
const textsOf = (cells: readonly SceneCell[]) => cells.map(({ text }) => text);
const countOf = (cells: readonly SceneCell[], word = '') =>
  cells.filter(({ text }) => text === word).length;

const decides = (scene: ClusterScene, seat: SceneSeat, order?: string): boolean =>
  hasCell(cellsIn(scene, 'decides', [seat]), order);

const orderClaims: readonly Claim[] = [
  [
    /WHO heard “(\w+)” (once|twice) and “(\w+)” (once|twice)/,
    ({ who, scene, words: [one, often = '', other, otherOften = ''] }) =>
      who
        .map((seat) => cellsIn(scene, 'from', [seat]))
        .every(
          (heard) =>
            countOf(heard, one) === counts[often] && countOf(heard, other) === counts[otherOften],
        ),
  ],
  [
    /WHO (attack|retreat)s alone/,
    ({ who, scene, words: [order] }) =>
      scene.seats.every((seat) => who.includes(seat) === decides(scene, seat, order)),
  ],
  [
    /all honest generals (attack|retreat)/,
    ({ scene, words: [order] }) =>
      scene.seats.every((seat) => seat.liar || decides(scene, seat, order)),
  ],
  [
    /WHO have the same two orders, and both (\w+)/,
    ({ who, scene, words: [order] }) =>
      who.every(
        (seat) =>
          new Set(textsOf(cellsIn(scene, 'from', [seat]))).size === 2 &&
          decides(scene, seat, order),
      ),
  ],
];

const lieClaims: readonly Claim[] = [
  [/WHO lies\b/, ({ who }) => who.every(({ liar }) => liar !== null)],
  [
    /lied to WHO/,
    ({ who, scene: { arrows, seats } }) =>
      who.every((seat) => arrows.some(({ from, to }) => seats[from]?.liar && seats[to] === seat)),
  ],
  [
    /sent conflicting proposals/,
    ({ scene }) => new Set(textsOf(tallyRowsOf(scene)[0]?.cells ?? [])).size === 2,
  ],
  [
    /all honest replicas have (\w+)/,
    ({ scene, words: [value] }) =>
      tallyRowsOf(scene).some(
        ({ cells }) => cells.length > 2 && cells.every((cell) => hasCell([cell], value, 'done')),
      ),
  ],
  [
    /the two signatures prove that WHO lied/,
    ({ who, scene }) => {
      const told = scene.arrows.filter(({ from }) => scene.seats[from] === who[0]);
      const cells = [...told.map(({ cell }) => cell), ...scene.seats.flatMap(({ facts }) => facts)];
      return (
        new Set(textsOf(cells)).size === 2 &&
        scene.seats.every((seat) => who.includes(seat) === (seat.liar === 'convicted'))
      );
    },
  ],
  [
    /vote only once, so \w+ and \w+ cannot both get (\d)/,
    ({ scene, words: [needed] }) => {
      const rows = tallyRowsOf(scene).filter(({ quorum }) => quorum?.count === Number(needed));
      const voters = rows.map(({ cells }) => cells.flatMap(({ note }) => note ?? []));
      return (
        rows.length === 2 &&
        voters.some(({ length }) => length < Number(needed)) &&
        scene.seats.every(
          ({ name, liar }) =>
            voters.filter((names) => names.includes(name)).length === (liar ? 2 : 1),
        )
      );
    },
  ],
  [
    /WHO: each voted for both/,
    ({ who, scene }) =>
      who.every(({ name }) =>
        tallyRowsOf(scene).some(
          ({ label, cells }) => label.includes(name) && new Set(textsOf(cells)).size === 2,
        ),
      ),
  ],
];

const quorumClaims: readonly Claim[] = [
  [
    /only WHO has committed (\w+)/,
    ({ who, scene, words: [value] }) =>
      scene.seats.every(
        (seat) => who.includes(seat) === hasCell(columnOf(scene, seat), value, 'done'),
      ),
  ],
  [
    /WHO have only (two) of the (three) votes/,
    ({ who, scene, words: [have = '', needed = ''] }) =>
      who
        .map((seat) => cellsIn(scene, 'vote', [seat]))
        .every(
          (votes) =>
            votes.length === counts[needed] && votes.length - countOf(votes) === counts[have],
        ),
  ],
  [
    /(three) certificates in a row to commit (\w+)/,
    ({ scene, words: [count = '', value] }) =>
      countOf(talliedIn(scene), 'certificate') === counts[count] &&
      hasCell(talliedIn(scene).slice(-1), value, 'done'),
  ],
  [
    /(\w+) has (three) prevotes in (round \d+)/,
    ({ scene, words: [value, count = '', round = ''] }) =>
      countOf(cellsIn(scene, round), value) === counts[count],
  ],
  [
    /WHO has prevoted (\w+) in (round \d+)/,
    ({ who, scene, words: [value, round = ''] }) =>
      who.every((seat) => hasCell(cellsIn(scene, round, [seat]), value, 'plain')),
  ],
  [
    /(only )?WHO (?:is|are) locked on (\w+)/,
    ({ who, scene, words: [only, value] }) =>
      (only ? scene.seats : who).every(
        (seat) => who.includes(seat) === hasCell(columnOf(scene, seat), value, 'locked'),
      ),
  ],
  [
    /WHO was first locked on (\w+)/,
    ({ who, scene, words: [value] }) => hasCell(cellsIn(scene, 'first lock', who), value, 'locked'),
  ],
  [
    /WHO kept their locks, so (\w+) got too few votes/,
    ({ who, scene, words: [value = ''] }) =>
      countOf(cellsIn(scene, value, who), 'refused') === who.length,
  ],
  [/opened the lock: WHO/, ({ who, scene }) => hasCell(cellsIn(scene, 'lock', who), '', 'lost')],
  [
    /WHO (?:has refused (pizza|soup)|was refused\.$)/,
    ({ who, scene, words: [value] }) =>
      who.every((seat) => hasCell([...columnOf(scene, seat), ...seat.facts], value, 'fault')),
  ],
  [
    /WHO owns the \w+ in every register/,
    ({ who, scene }) => countOf(cellsIn(scene, 'owner'), who[0]?.name) === scene.seats.length,
  ],
  [
    /every copy has “(\w+)” and “(\w+)”/,
    ({ scene, words }) =>
      scene.seats.every((seat) =>
        words.every((word) => hasCell(cellsIn(scene, 'now', [seat]), word)),
      ),
  ],
];

const costClaims: readonly Claim[] = [
  [
    /(?:replicas sent|each command took) (\d+) messages/,
    ({ scene, words: [count] }) =>
      barsOf(scene).at(-1)?.amount === count || talliedIn(scene).length === Number(count),
  ],
  [
    /the (?:last )?write took (?:only )?([\d.]+ m?s)/,
    ({ scene, words: [time] }) => barsOf(scene).at(-1)?.amount === time,
  ],
  [
    /all four take turns/,
    ({ scene }) => scene.seats.every(({ name }) => countOf(talliedIn(scene), name) > 0),
  ],
  [
    /each turn of WHO ends in a timeout/,
    ({ who, scene }) =>
      hasCell(talliedIn(scene), '', 'fault') &&
      talliedIn(scene).every(({ text, state }) => (text === who[0]?.name) === (state === 'fault')),
  ],
  [/WHO gets no turn/, ({ who, scene }) => countOf(talliedIn(scene), who[0]?.name) === 0],
  [
    /“(\w+)” gets no answer/,
    ({ scene, words: [value] }) => scene.seats.some(({ facts }) => hasCell(facts, value, 'waits')),
  ],
];

export const voteClaims = [...orderClaims, ...lieClaims, ...quorumClaims, ...costClaims];
