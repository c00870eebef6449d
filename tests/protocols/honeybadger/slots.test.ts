/** The rules and scenarios of one slot. The invariants are checked at every step. */
import { describe, expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { SignedRequest } from '#protocols/shared/contract/client.ts';
import { isSealed } from '#protocols/honeybadger/messages.ts';
import { createReplica } from '#protocols/honeybadger/replica.ts';
import * as rules from '#protocols/honeybadger/rules.ts';
import { settingOf } from '#protocols/honeybadger/setting.ts';
import { counts, messagesPerSlot } from '#protocols/honeybadger/summary.ts';
import { badgerHarness } from '#protocols/honeybadger/testing/index.ts';
import { lie, slow } from '#protocols/honeybadger/testing/schedules.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { countByKind, inTotal } from '../fixtures/counts.ts';
import { c, put, roster } from '../fixtures/ids.ts';
import { World } from './world.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/size.ts';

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
    const world = new World();
    world.ask(0, ...Array.from({ length: 4 }, () => '\u0001'.repeat(16_384)));
    world.run(100);
    expect(world.settled.size).toBe(4);
    const sizes = world.sent.map(({ message }) => JSON.stringify(message).length);
    expect(Math.max(...sizes)).toBeLessThan(2 ** 20);
  });

  test('[HBR1] [HBI5] requests that all know: each replica draws others, and a request waits few slots', () => {
    const create = (context: Parameters<typeof createReplica>[0]) =>
      createReplica(context, rules, { requestsPerSlot: 16 });
    const world = new World(4, { bug: { ...badgerHarness.bugs[0], create } as never });
    // The client asks all replicas after its first try, and nothing passes between them until then.
    world.lose(() => true);
    world.ask(0, ...Array.from({ length: 160 }, (_, i) => `${i}`));
    world.run(1_000);
    world.lose((from) => from === 3);
    const slots = new Map<unknown, number>();
    for (let ticks = 0; world.settled.size < 160 && ticks < 9_000; ticks += 5) {
      world.run(5);
      for (const n of world.state(0).slots.keys()) {
        for (const value of world.values(0, n) ?? []) slots.set(value, n);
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
      const world = new World(4, { seed, network: uneven });
      world.inject(...slow(3, [0, 1, 2], 10 * seed));
      world.ask(0, 'a');
      world.run(500);
      expect(new Set([0, 1, 2, 3].map((i) => world.subset(i)?.join())).size).toBe(1);
      return world.subset(0)?.length;
    });
    expect(new Set(sizes)).toEqual(new Set([3, 4]));
  });

  test.each([4, 5, 7])(
    '[HBS2] [HBR5] with f of %i crashed, it has the rest, before any timer ends',
    (n) => {
      const world = new World(n);
      const up = n - Math.floor((n - 1) / 3);
      for (let i = up; i < n; i++) world.crash(i);
      world.ask(0, 'a');
      world.run(20);
      expect(world.settled.size).toBe(1);
      expect(world.subset(0)).toEqual([...Array(up).keys()]);
      expect(world.types()).not.toContain('STATUS');
    },
  );

  test('[HBR8] batches execute by place, and a request in several batches executes once', () => {
    const world = new World(4, { clientRepeatPerMille: 1_000 });
    for (const client of [3, 2, 1, 0]) world.ask(client, `${client}a`, `${client}b`);
    world.run(50);
    const batches = world
      .state(0)
      .slots.get(1)
      ?.proposals.flatMap(({ opened }) => opened as Batch);
    const all = (batches as SignedRequest[]).map(
      ({ command }) => 'value' in command && command.value,
    );
    expect(new Set(all).size).toBeLessThan(all.length);
    for (const i of [0, 1, 2, 3]) expect(world.values(i)).toEqual([...new Set(all)]);
    expect(world.state(0).index).toBe(8);
  });

  test('[HBR10] an idle cluster is silent, before and after its work', () => {
    const world = new World();
    world.run(10_000);
    expect(world.sent).toEqual([]);
    world.writeEach(9);
    world.run(50);
    const { length } = world.sent;
    world.run(60_000);
    expect(world.sent).toHaveLength(length);
    expect(world.executed()).toEqual([9, 9, 9, 9]);
  });
});

describe('a proposer that lies', () => {
  test.each([[[1]], [[1, 2]], [[2, 3]]])(
    '[HBS3] [HBR2] tells %j another batch: all deliver the same, and hold both',
    (to) => {
      const world = new World();
      world.inject(lie(0, 'AL1', to));
      world.ask(0, 'a');
      world.ask(1, 'b');
      world.run(20);
      const delivered = [1, 2, 3].map((i) => world.state(i).slots.get(1)?.proposals[0]?.delivered);
      expect(new Set(delivered.map((one) => one?.digest)).size).toBe(1);
      for (const i of [1, 2, 3])
        expect(world.values(i)).toEqual(to.length === 1 ? ['a', 'b'] : ['b']);
      expect(world.reporters('batchRefused')).toEqual(expect.arrayContaining([1, 2, 3]));
    },
  );

  test('[HBS3] tells three and three another batch: none is delivered, and its agreement ends with 0', () => {
    const world = new World(7);
    world.inject(lie(0, 'AL1'));
    world.ask(1, 'a');
    world.run(50);
    for (const i of [1, 2, 3, 4, 5, 6]) expect(world.subset(i)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('[HBS4] [HBR3] reaches two of three and echoes: the third fetches the batch', () => {
    const world = new World();
    world.inject(lie(0, 'AL2', [3]));
    world.ask(0, 'a');
    world.run(50);
    expect(world.reporters('batchFetched')).toEqual([3]);
    expect(world.values(3)).toEqual(['a']);
    expect(world.types()).not.toContain('STATUS');
  });

  test('[HBS4] reaches two of three and does not echo: nobody delivers', () => {
    const world = new World();
    world.inject(lie(0, 'AL2', [3]), lie(0, 'AL3'));
    world.ask(1, 'a');
    world.run(50);
    for (const i of [1, 2, 3]) expect(world.subset(i)).toEqual([1, 2, 3]);
  });

  test.each(['AL5', 'AL6'])('[HBR7] %s: garbage and forged requests are empty for all', (what) => {
    const world = new World();
    world.inject(lie(0, what));
    world.ask(0, 'a');
    world.ask(1, 'b');
    world.run(20);
    for (const i of [1, 2, 3])
      expect([world.subset(i), world.values(i)]).toEqual([[0, 1, 2, 3], ['b']]);
    expect(world.reporters('garbageIgnored')).toEqual([0, 1, 2, 3]);
    world.inject({ type: 'retry', at: 0, client: 0 });
    world.run(50);
    const commands = world.simulation.watch.applied;
    expect(JSON.stringify(commands)).not.toContain('forged');
    expect(world.simulation.clients.unanswered()).toBe(0);
  });

  test('[HBR8] AL7: old and repeated requests execute once', () => {
    const world = new World();
    world.inject(lie(0, 'AL7'));
    world.writeEach(2);
    expect(world.state(1).slots.get(2)?.proposals[0]?.opened).toHaveLength(3);
    expect([world.values(1, 1), world.values(1, 2)]).toEqual([['1'], ['2']]);
  });

  test('[HBR7] AL4: a false share is found, and another takes its place', () => {
    const world = new World();
    world.inject(lie(0, 'AL4'));
    world.writeEach(1);
    world.run(10);
    expect(world.reporters('sharesRefused').length).toBeGreaterThan(0);
    expect(world.executed()).toEqual([1, 1, 1, 1]);
  });
});

test.each([
  [['no-encryption'], false],
  [[], true],
])(
  '[HBS6] with the switches %j, a network that holds back batches with “secret” lets it through: %s',
  (switches, passes) => {
    const world = new World(4, { switches });
    world.lose((_, __, message) => JSON.stringify(message).includes('secret'));
    world.ask(3, 'secret');
    for (const value of ['a', 'b', 'c']) {
      world.ask(0, value);
      world.run(50);
    }
    const { history } = world.simulation.clients;
    expect(history.map(({ answeredAt }) => answeredAt !== null)).toEqual([
      passes,
      true,
      true,
      true,
    ]);
    const payloads = world.sent.flatMap(({ message }) =>
      message.type === 'VAL' ? [message.payload] : [],
    );
    expect(payloads.some(isSealed)).toBe(passes);
  },
);

describe('messages equal the formulas', () => {
  const sentIn = (world: World) => countByKind(world.sent.map(({ message }) => message));

  test.each([4, 5, 7, 10])('n(n − 1)(5n + 2) for a slot of %i replicas', (n) => {
    const world = new World(n);
    world.writeEach(2);
    world.run(10);
    expect(sentIn(world)).toEqual(inTotal([messagesPerSlot(n, 1, 0), 2]));
    const totals = counts.formulas.map(({ perDecision }) => sum(Object.values(perDecision(n))));
    expect(totals).toEqual([11, 5].map((factor) => n * (n - 1) * (factor * n + 2)));
    const texts = [11, 5].map((factor) => `n(n − 1)(${factor}n + 2)`);
    expect(counts.formulas.map(({ text }) => text)).toEqual(texts);
  });

  // The bounds on the means need all 60 slots.
  if (isFullSize) {
    test('with real coins: 108, 48 for each round of an agreement, 48 and 12; the last one ends in round 3.5', () => {
      const slots = 60;
      const world = new World(4, { switches: ['real-coins'] });
      const rounds = Array.from({ length: slots }, (_, i) => {
        world.writeEach(1);
        world.run(5);
        return (
          world
            .state(0)
            .slots.get(i + 1)
            ?.proposals.map(({ agreement }) => agreement.round) ?? []
        );
      });
      const all = sum(rounds.flat());
      expect(sentIn(world)).toEqual({
        ...inTotal([{ VAL: 12, ECHO: 48, READY: 48, DECIDED: 48, SHARES: 12 }, slots]),
        ...inTotal([{ BVAL: 12, AUX: 12, CONF: 12, COIN: 12 }, all]),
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
