/** The scenarios of the README on real cores. The test chooses each message that arrives, and each coin. */
import { afterEach, describe, expect, test } from 'vitest';
import { createReplica } from '#protocols/commoncoin/replica.ts';
import {
  fixedCoinsSwitch,
  manualSharesSwitch,
  noConfSwitch,
} from '#protocols/commoncoin/setting.ts';
import { timers } from '#protocols/commoncoin/state.ts';
import { CoinAttack, coinSequences, findAttackLoop } from '#protocols/commoncoin/faults/attack.ts';
import {
  Cluster,
  type CoinClusterOptions,
  type Packet,
} from '#protocols/commoncoin/faults/cluster.ts';
import { soleValuePicks } from '#protocols/commoncoin/faults/schedules.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { messageOf, type AgreementStatement } from '#protocols/shared/kit/agreement/messages.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { r } from '../fixtures/ids.ts';

const made: Cluster[] = [];
afterEach(() => expect(made.splice(0).flatMap(({ violations }) => violations)).toEqual([]));

/** @param coins by round; the last one repeats */
function clusterOf(
  inputs: readonly Bit[],
  coins: readonly Bit[],
  more: Partial<CoinClusterOptions> = {},
): Cluster {
  const coinOf: CoinClusterOptions['coinOf'] = ({ round }) =>
    coins[Math.min(round, coins.length) - 1] ?? 0;
  const cluster = new Cluster({ createReplica, coinOf, ...more });
  inputs.forEach((value, i) => cluster.propose(i, value));
  made.push(cluster);
  return cluster;
}

const seeded = (seed: number) => (round: number) =>
  new SeededRandom(seed, `coin/${round}`).between(0, 1) as Bit;
const lie = (what: string, to: number[] | null = null) => ({ what, to, with: [], when: null });
const without =
  (i: number) =>
  ({ from, to }: Packet) =>
    from !== i && to !== i;
const roundOf = ({ message }: Packet) =>
  'statement' in message ? message.statement.body.round : 0;

function flow(cluster: Cluster, passes: (packet: Packet) => boolean = () => true): void {
  while (cluster.deliver(passes));
}

function shuffle(cluster: Cluster, random: SeededRandom): void {
  while (cluster.packets.length > 0) {
    const next = random.between(0, cluster.packets.length - 1);
    cluster.deliver((_, place) => place === next);
  }
}

/** `1 in 3`: the newest decision and its round. */
const decisions = (cluster: Cluster) =>
  cluster.replicas.map(({ state: { past, open } }) => {
    const last = [...past, open].findLast(({ decision }) => decision !== null);
    return last ? `${last.decision} in ${last.phase}` : '-';
  });
const agreementOf = (cluster: Cluster, i: number) => cluster.replicas[i]?.state.agreements.get(1);
const hears = (cluster: Cluster, to: number, from: number, body: AgreementStatement) =>
  cluster.step(to, { type: 'receive', from: r(from), message: messageOf(r(from), body) });
function askAgain(cluster: Cluster, ...places: number[]): void {
  for (const i of [...places, ...places]) cluster.step(i, { type: 'timeout', timer: timers.again });
}

describe('[CCS1] the attack', () => {
  test.each(Object.entries(coinSequences))(
    'loops without CONF, and not with it: coins %s',
    (_, coinOf) => {
      expect(findAttackLoop(createReplica, coinOf, [noConfSwitch.name])).not.toBeNull();
      expect(findAttackLoop(createReplica, coinOf)).toBeNull();
    },
  );

  test('without CONF nobody decides in 100 rounds, although every honest message of a round arrives', () => {
    const attack = new CoinAttack(createReplica, seeded(1), [noConfSwitch.name]);
    made.push(attack.cluster);
    while (attack.round < 100) {
      expect(attack.playRound()).not.toBeNull();
      expect(attack.cluster.packets.filter((one) => roundOf(one) <= attack.round)).toEqual([]);
    }
  });

  test('[CCI5] with CONF, the same moves leave all with the first coin, which they decide when it returns', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const coinOf = seeded(seed);
      const attack = new CoinAttack(createReplica, coinOf);
      made.push(attack.cluster);
      attack.playRound();
      expect(attack.estimates).toEqual([1, 1, 1].map(coinOf));
      do attack.playRound();
      while (coinOf(attack.round) !== coinOf(1) && !attack.isDecided);
      expect(decisions(attack.cluster).slice(0, 3)).toEqual(
        Array(3).fill(`${coinOf(1)} in ${attack.round}`),
      );
    }
  });
});

test('[CCS2] all want 1, and the coins show 0, 0, 1: they decide in the third round, not before', () => {
  const cluster = clusterOf([1, 1, 1, 1], [0, 0, 1]);
  flow(cluster, (packet) => roundOf(packet) < 3);
  expect(decisions(cluster)).toEqual(['-', '-', '-', '-']);
  flow(cluster);
  expect(decisions(cluster)).toEqual(Array(4).fill('1 in 3'));
});

test('[CCS3] a value that only the liar sends is never accepted', () => {
  const cluster = clusterOf([1, 1, 1], [0, 1]);
  cluster.makeByzantine(3, lie('CL1'));
  cluster.propose(3, 0);
  flow(cluster);
  for (const i of [0, 1, 2]) {
    const rounds = [...(agreementOf(cluster, i)?.rounds.values() ?? [])];
    expect(rounds[0]?.bvals[0]).toEqual(new Set([r(3)]));
    expect(rounds.flatMap(({ binValues }) => binValues)).not.toContain(0);
  }
  expect(decisions(cluster).slice(0, 3)).toEqual(Array(3).fill('1 in 2'));
});

describe('[CCS4] a replica that is three rounds behind', () => {
  const behind = () => {
    const cluster = clusterOf([1, 1, 0, 1], [0, 0, 0, 1]);
    flow(cluster, without(2));
    expect(decisions(cluster)).toEqual(['1 in 4', '1 in 4', '-', '1 in 4']);
    return cluster;
  };

  test('catches up from the messages that it has kept, newest round first', () => {
    const cluster = behind();
    for (const round of [4, 3, 2, 1]) {
      flow(cluster, (one) => roundOf(one) === round && one.message.type !== 'DECIDED');
    }
    expect(decisions(cluster)[2]).toBe('1 in 4');
  });

  test('[CC12] or asks again, and gets only their DECIDED', () => {
    const cluster = behind();
    cluster.packets = [];
    askAgain(cluster, 2);
    flow(cluster, ({ from }) => from === 2);
    expect(cluster.packets.map(({ message }) => message.type)).toEqual(Array(3).fill('DECIDED'));
    flow(cluster);
    expect(decisions(cluster)[2]).toBe('1 in 1');
  });
});

test('[CCS5] [CL4] the coin opens although the liar keeps its share, and an honest one is lost', () => {
  const cluster = clusterOf([1, 1, 1, 1], [1]);
  cluster.makeByzantine(3, lie('CL4'));
  flow(cluster, ({ from, message }) => from !== 0 || message.type !== 'COIN');
  for (const i of [0, 1, 2]) expect(cluster.coinsKnownTo(i).get(1)).toBe(1);
});

test('[CCS6] [CCI3] in any order and with any lie, all accept the same values and decide the same', () => {
  for (let seed = 1; seed <= 240; seed++) {
    const random = new SeededRandom(seed, 'order');
    const n = [4, 4, 5, 7][seed % 4] as number;
    const switches = seed % 5 === 0 ? [fixedCoinsSwitch.name] : [];
    const cluster = clusterOf([], [], { n, switches, coinOf: ({ round }) => seeded(seed)(round) });
    const liars = n < 7 ? 1 : 2;
    for (let i = 0; i < liars; i++)
      cluster.makeByzantine(i, lie(`CL${random.pick([1, 2, 4, 5, 6])}`));
    for (let i = 0; i < n; i++) cluster.propose(i, random.between(0, 1) as Bit);
    shuffle(cluster, random);
    const values = decisions(cluster)
      .slice(liars)
      .map((text) => text[0]);
    expect(values).toEqual(Array(n - liars).fill(values[0] === '0' ? '0' : '1'));
  }
});

test('[CCI3] a value that one replica accepts with the liar’s help reaches all, also after their CONF', () => {
  const cluster = clusterOf([0, 1, 1], [1]);
  for (const to of [0, 1, 2])
    hears(cluster, to, 3, { kind: 'BVAL', instance: 1, round: 1, value: 1 });
  flow(cluster, ({ message }) => message.type !== 'COIN');
  // Replica 0 wants 0, and the liar makes replica 1 pass that on.
  hears(cluster, 1, 3, { kind: 'BVAL', instance: 1, round: 1, value: 0 });
  flow(cluster, ({ to, message }) => to < 3 && message.type === 'BVAL');
  for (const i of [0, 1, 2])
    expect(agreementOf(cluster, i)?.rounds.get(1)?.binValues).toEqual([1, 0]);
});

test('[CC9] one replica has decided and stopped, one has crashed: its DECIDED lets the other two go on', () => {
  const cluster = clusterOf([0, 0, 1, 1], [0]);
  cluster.deliverPicks(soleValuePicks.flat());
  expect(decisions(cluster)).toEqual(['0 in 1', '-', '-', '-']);
  flow(cluster, without(3));
  expect(decisions(cluster)).toEqual(['0 in 1', '0 in 2', '0 in 2', '-']);
});

test('[CCI6] [K2] after a restart a replica repeats its AUX, although it now accepts the other value first', () => {
  const cluster = clusterOf([0], [0]);
  const bvals = (value: Bit) =>
    [1, 2, 3].forEach((from) =>
      hears(cluster, 0, from, { kind: 'BVAL', instance: 1, round: 1, value }),
    );
  bvals(0);
  cluster.packets = [];
  cluster.start(0);
  bvals(1);
  const auxes = cluster.packets.flatMap(({ message }) =>
    message.type === 'AUX' ? message.statement.body.value : [],
  );
  expect(auxes).toEqual([0, 0, 0]);
});

test('[CC12] all restart in the middle of a round, and every message is lost: they still decide', () => {
  for (const lost of ['AUX', 'CONF', 'COIN', 'DECIDED']) {
    const cluster = clusterOf([0, 1, 0, 1], [1]);
    flow(cluster, ({ message }) => message.type !== lost);
    for (const i of [0, 1, 2, 3]) cluster.start(i);
    cluster.packets = [];
    askAgain(cluster, 0, 1, 2, 3);
    flow(cluster);
    expect(cluster.replicas.map(({ state }) => state.open.instance)).toEqual([2, 2, 2, 2]);
  }
});

test.each([3, 9, 10, 30])(
  '[CC13] a replica that has missed %i instances takes part in the next',
  (missed) => {
    const cluster = clusterOf([], [1]);
    for (let instance = 1; instance <= missed; instance++) {
      for (const i of [0, 1, 2]) cluster.propose(i, 1);
      flow(cluster, without(3));
    }
    cluster.packets = [];
    askAgain(cluster, 3);
    flow(cluster);
    expect(cluster.replicas[3]?.state.open.instance).toBe(missed + 1);
    expect(cluster.disks[0]?.size).toBeLessThanOrEqual(limits.instancesKept + 1);
  },
);

test('[K11] a liar can neither fill the memory nor make a replica repeat itself without end', () => {
  const cluster = clusterOf([1], [1]);
  for (let instance = 1; instance <= 40; instance++) {
    for (let round = 1; round <= 40; round++)
      hears(cluster, 0, 3, { kind: 'AUX', instance, round, value: 0 });
    hears(cluster, 0, 3, { kind: 'DECIDED', instance, round: 1, value: 0 });
  }
  const { agreements, open } = cluster.replicas[0]?.state ?? {};
  expect([open?.instance, agreements?.size]).toEqual([1, limits.instancesKept + 1]);
  expect(agreements?.get(1)?.rounds.size).toBe(limits.roundsAheadMax + 1);
  cluster.packets = [];
  for (let i = 0; i < 50; i++) {
    cluster.step(0, { type: 'receive', from: r(3), message: { type: 'AGAIN', instance: 1 } });
  }
  expect(cluster.packets).toHaveLength(limits.statusesAnsweredMax);
});

test('[CC11] with fixed coins, equal inputs are decided by round 2 without any share', () => {
  for (const value of [0, 1] as const) {
    const cluster = clusterOf(Array<Bit>(4).fill(value), [], { switches: [fixedCoinsSwitch.name] });
    flow(cluster, ({ message }) => message.type !== 'COIN' && message.type !== 'CONF');
    expect([decisions(cluster), cluster.packets]).toEqual([
      Array(4).fill(`${value} in ${2 - value}`),
      [],
    ]);
  }
});

test('[CC7] by hand, f shares open nothing, not even after an AGAIN, and f + 1 open the coin for all', () => {
  const cluster = clusterOf([1, 1, 1, 1], [1], { switches: [manualSharesSwitch.name] });
  const give = (i: number) => cluster.step(i, { type: 'operate', operation: { type: 'toss' } });
  give(2);
  flow(cluster);
  give(0);
  askAgain(cluster, 0, 1, 2, 3);
  flow(cluster);
  expect(cluster.voters.map((_, i) => cluster.summary(i).instances?.open.wantsToss)).toEqual([
    undefined,
    true,
    true,
    true,
  ]);
  give(1);
  flow(cluster);
  expect(decisions(cluster)).toEqual(Array(4).fill('1 in 1'));
});
