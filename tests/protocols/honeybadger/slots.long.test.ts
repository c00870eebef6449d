/** The rules and scenarios of one slot. The invariants are checked at every step. */
import { describe, expect, test } from 'vitest';
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { isEncrypted } from '#protocols/honeybadger/messages.ts';
import { createReplica } from '#protocols/honeybadger/replica.ts';
import * as rules from '#protocols/honeybadger/rules.ts';
import { settingOf } from '#protocols/honeybadger/setting.ts';
import { counts, messagesPerSlot } from '#protocols/honeybadger/summary.ts';
import { badgerHarness } from '#protocols/honeybadger/faults/index.ts';
import { lie, delayLinks } from '#protocols/honeybadger/faults/schedules.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { countByKind, sumCounts } from '../fixtures/message-counts.ts';
import { c, put, roster } from '../fixtures/ids.ts';
import { BadgerTestCluster } from './test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
const uneven = { ...quietWorld.network, delayMean: 8 };

describe('the own batch', () => {
  const requests = (length: number, value = 'v') =>
    Array.from({ length }, (_, i) => ({ client: c(0), seq: i + 1, command: put('x', value) }));
  const setting = settingOf(roster(4), [], { requestsPerSlot: 10 });
  const draw = (waiting: object[], seed: number, by = setting) =>
    rules.drawBatch(waiting as SignedRequest[], seed, by).map(({ seq }) => seq);

  test('[HBR1] has ⌈B/n⌉ of the first B requests, each as often as the others', () => {
    const batches = Array.from({ length: 1_000 }, (_, seed) => draw(requests(20), seed));
    expect(new Set(batches.map(({ length }) => length))).toEqual(new Set([3]));
    const times = countByKind(batches.flat().map((seq) => ({ type: `${seq}` })));
    expect(Object.keys(times)).toEqual(requests(10).map(({ seq }) => `${seq}`));
    for (const count of nonEmpty(Object.values(times)))
      expect(Math.abs(count - 300)).toBeLessThan(60);
  });

  test('[HBR1] of the longest values fits one message when it is encrypted', () => {
    const cluster = new BadgerTestCluster();
    cluster.ask(0, ...Array.from({ length: 4 }, () => '\u0001'.repeat(16_384)));
    cluster.run(100);
    expect(cluster.settled.size).toBe(4);
    const sizes = cluster.sent.map(({ message }) => JSON.stringify(message).length);
    expect(Math.max(...sizes)).toBeLessThan(2 ** 20);
  });

  test('[HBR1] [HBI5] requests that all know: each replica draws others, and a request waits few slots', () => {
    const create = (context: Parameters<typeof createReplica>[0]) =>
      createReplica(context, rules, { requestsPerSlot: 16 });
    const cluster = new BadgerTestCluster(4, {
      bug: { ...badgerHarness.bugs[0], create } as never,
    });
    // The client asks all replicas after its first try, and nothing passes between them until then.
    cluster.lose(() => true);
    cluster.ask(0, ...Array.from({ length: 160 }, (_, i) => `${i}`));
    cluster.run(1_000);
    cluster.lose((from) => from === 3);
    const slots = new Map<unknown, number>();
    for (let ticks = 0; cluster.settled.size < 160 && ticks < 9_000; ticks += 5) {
      cluster.run(5);
      for (const n of cluster.state(0).slots.keys()) {
        for (const value of cluster.values(0, n) ?? []) slots.set(value, n);
      }
    }
    // Three draws of 4 from 16 have 16(1 − (3/4)³) = 9.25 different requests on average. Equal batches would have 4.
    const perSlot = 160 / Math.max(...slots.values());
    expect(slots.size).toBe(160);
    expect(perSlot).toBeGreaterThan(7.5);
    // By Little's law, a request stays among the first 16 for this many slots on average.
    expect(16 / perSlot).toBeLessThan(2.2);
  });
});

describe('the common subset', () => {
  test('[HBS1] [HBR4] [HBR6] with all up, it has n or n − 1 batches, the same for all', () => {
    const sizes = Array.from({ length: 12 }, (_, seed) => {
      const cluster = new BadgerTestCluster(4, { seed, network: uneven });
      cluster.inject(...delayLinks(3, [0, 1, 2], 10 * seed));
      cluster.ask(0, 'a');
      cluster.run(500);
      expect(new Set([0, 1, 2, 3].map((i) => cluster.subset(i)?.join())).size).toBe(1);
      return cluster.subset(0)?.length;
    });
    expect(new Set(sizes)).toEqual(new Set([3, 4]));
  });

  test.each([4, 5, 7])(
    '[HBS2] [HBR5] with f of %i crashed, it has the rest, before any timer ends',
    (n) => {
      const cluster = new BadgerTestCluster(n);
      const up = n - Math.floor((n - 1) / 3);
      for (let i = up; i < n; i++) cluster.crash(i);
      cluster.ask(0, 'a');
      cluster.run(20);
      expect(cluster.settled.size).toBe(1);
      expect(cluster.subset(0)).toEqual([...Array(up).keys()]);
      expect(cluster.types()).not.toContain('STATUS');
    },
  );

  test('[HBR8] batches execute by place, and a request in several batches executes once', () => {
    const cluster = new BadgerTestCluster(4, { clientRepeatPerMille: 1_000 });
    for (const client of [3, 2, 1, 0]) cluster.ask(client, `${client}a`, `${client}b`);
    cluster.run(50);
    const batches = cluster
      .state(0)
      .slots.get(1)
      ?.proposals.flatMap(({ decryptedBatch }) => decryptedBatch as Batch);
    const all = (batches as SignedRequest[]).map(
      ({ command }) => 'value' in command && command.value,
    );
    expect(new Set(all).size).toBeLessThan(all.length);
    for (const i of [0, 1, 2, 3]) expect(cluster.values(i)).toEqual([...new Set(all)]);
    expect(cluster.state(0).executedCount).toBe(8);
  });

  test('[HBR10] an idle cluster is silent, before and after its work', () => {
    const cluster = new BadgerTestCluster();
    cluster.run(10_000);
    expect(cluster.sent).toEqual([]);
    cluster.writeEach(9);
    cluster.run(50);
    const { length } = cluster.sent;
    cluster.run(60_000);
    expect(cluster.sent).toHaveLength(length);
    expect(cluster.executed()).toEqual([9, 9, 9, 9]);
  });
});

describe('a proposer that lies', () => {
  test.each([[[1]], [[1, 2]], [[2, 3]]])(
    '[HBS3] [HBR2] tells %j another batch: all deliver the same, and hold both',
    (to) => {
      const cluster = new BadgerTestCluster();
      cluster.inject(lie(0, 'AL1', to));
      cluster.ask(0, 'a');
      cluster.ask(1, 'b');
      cluster.run(20);
      const delivered = [1, 2, 3].map(
        (i) => cluster.state(i).slots.get(1)?.proposals[0]?.deliveredBatch,
      );
      expect(new Set(delivered.map((one) => one?.digest)).size).toBe(1);
      for (const i of [1, 2, 3])
        expect(cluster.values(i)).toEqual(to.length === 1 ? ['a', 'b'] : ['b']);
      expect(cluster.reporters('batchRefused')).toEqual(expect.arrayContaining([1, 2, 3]));
    },
  );

  test('[HBS3] tells three and three another batch: none is delivered, and its agreement ends with 0', () => {
    const cluster = new BadgerTestCluster(7);
    cluster.inject(lie(0, 'AL1'));
    cluster.ask(1, 'a');
    cluster.run(50);
    for (const i of [1, 2, 3, 4, 5, 6]) expect(cluster.subset(i)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('[HBS4] [HBR3] reaches two of three and echoes: the third fetches the batch', () => {
    const cluster = new BadgerTestCluster();
    cluster.inject(lie(0, 'AL2', [3]));
    cluster.ask(0, 'a');
    cluster.run(50);
    expect(cluster.reporters('batchFetched')).toEqual([3]);
    expect(cluster.values(3)).toEqual(['a']);
    expect(cluster.types()).not.toContain('STATUS');
  });

  test('[HBS4] reaches two of three and does not echo: nobody delivers', () => {
    const cluster = new BadgerTestCluster();
    cluster.inject(lie(0, 'AL2', [3]), lie(0, 'AL3'));
    cluster.ask(1, 'a');
    cluster.run(50);
    for (const i of [1, 2, 3]) expect(cluster.subset(i)).toEqual([1, 2, 3]);
  });

  test.each(['AL5', 'AL6'])('[HBR7] %s: garbage and forged requests are empty for all', (what) => {
    const cluster = new BadgerTestCluster();
    cluster.inject(lie(0, what));
    cluster.ask(0, 'a');
    cluster.ask(1, 'b');
    cluster.run(20);
    for (const i of [1, 2, 3])
      expect([cluster.subset(i), cluster.values(i)]).toEqual([[0, 1, 2, 3], ['b']]);
    expect(cluster.reporters('garbageIgnored')).toEqual([0, 1, 2, 3]);
    cluster.inject({ type: 'retry', client: 0 });
    cluster.run(50);
    const commands = cluster.simulation.monitor.applied;
    expect(JSON.stringify(commands)).not.toContain(forgedCommand.value);
    expect(cluster.simulation.clients.unanswered()).toBe(0);
  });

  test('[HBR8] AL7: old and repeated requests execute once', () => {
    const cluster = new BadgerTestCluster();
    cluster.inject(lie(0, 'AL7'));
    cluster.writeEach(2);
    expect(cluster.state(1).slots.get(2)?.proposals[0]?.decryptedBatch).toHaveLength(3);
    expect([cluster.values(1, 1), cluster.values(1, 2)]).toEqual([['1'], ['2']]);
  });

  test('[HBR7] AL4: a false share is found, and another takes its place', () => {
    const cluster = new BadgerTestCluster();
    cluster.inject(lie(0, 'AL4'));
    cluster.writeEach(1);
    cluster.run(10);
    expect(cluster.reporters('sharesRefused').length).toBeGreaterThan(0);
    expect(cluster.executed()).toEqual([1, 1, 1, 1]);
  });
});

test.each([
  [['no-encryption'], false],
  [[], true],
])(
  '[HBS6] with the switches %j, a network that holds back batches with “secret” lets it through: %s',
  (switches, passes) => {
    const cluster = new BadgerTestCluster(4, { switches });
    cluster.lose((_, __, message) => JSON.stringify(message).includes('secret'));
    cluster.ask(3, 'secret');
    for (const value of ['a', 'b', 'c']) {
      cluster.ask(0, value);
      cluster.run(50);
    }
    const { history } = cluster.simulation.clients;
    expect(history.map(({ answeredAt }) => answeredAt !== null)).toEqual([
      passes,
      true,
      true,
      true,
    ]);
    const payloads = cluster.sent.flatMap(({ message }) =>
      message.type === 'VAL' ? [message.payload] : [],
    );
    expect(payloads.some(isEncrypted)).toBe(passes);
  },
);

describe('messages equal the formulas', () => {
  const sentIn = (cluster: BadgerTestCluster) =>
    countByKind(cluster.sent.map(({ message }) => message));

  test.each([4, 5, 7, 10])('n(n − 1)(5n + 2) for a slot of %i replicas', (n) => {
    const cluster = new BadgerTestCluster(n);
    cluster.writeEach(2);
    cluster.run(10);
    expect(sentIn(cluster)).toEqual(sumCounts([messagesPerSlot(n, 1, 0), 2]));
    const totals = counts.formulas.map(({ perDecision }) => sum(Object.values(perDecision(n))));
    expect(totals).toEqual([11, 5].map((factor) => n * (n - 1) * (factor * n + 2)));
    const texts = [11, 5].map((factor) => `n(n − 1)(${factor}n + 2)`);
    expect(counts.formulas.map(({ text }) => text)).toEqual(texts);
  });

  // The bounds on the means need all 60 slots.
  if (isFullSize) {
    test('with real coins: 108, 48 for each round of an agreement, 48 and 12; the last one ends in round 3.5', () => {
      const slots = 60;
      const cluster = new BadgerTestCluster(4, { switches: ['real-coins'] });
      const rounds = Array.from({ length: slots }, (_, i) => {
        cluster.writeEach(1);
        cluster.run(5);
        return (
          cluster
            .state(0)
            .slots.get(i + 1)
            ?.proposals.map(({ agreement }) => agreement.round) ?? []
        );
      });
      const all = sum(rounds.flat());
      expect(sentIn(cluster)).toEqual({
        ...sumCounts([{ VAL: 12, ECHO: 48, READY: 48, DECIDED: 48, SHARES: 12 }, slots]),
        ...sumCounts([{ BVAL: 12, AUX: 12, CONF: 12, COIN: 12 }, all]),
        CHECKPOINT: 12 * Math.floor(slots / 8),
      });
      // Three standard deviations.
      expect(Math.abs(all / (4 * slots) - 2)).toBeLessThan(0.28);
      expect(Math.abs(sum(rounds.map((each) => Math.max(...each))) / slots - 3.5)).toBeLessThan(
        0.68,
      );
    });
  }
});
