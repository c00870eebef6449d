/** Read-only requests (PBFT §5.1). Tests replica 1 of four alone, a backup, and then a cluster. */
import { describe, expect, test } from 'vitest';
import type { ClientQuery } from '#protocols/shared/contract/service/client.ts';
import { bugs } from '#protocols/pbft/faults/bugs.ts';
import { mayAnswerRead } from '#protocols/pbft/rules.ts';
import type { PbftEffect } from '#protocols/pbft/state.ts';
import { c, r } from '../fixtures/ids.ts';
import { PbftTestBench, sentMessages, type PbftBenchOptions } from './test-bench.ts';
import { batch, messageWith, viewChange } from './statements.ts';
import { PbftTestCluster } from './test-cluster.ts';

const readOnly = ['read-only'];
const both = ['read-only', 'tentative-execution'];
const bench = (switches = readOnly, setup: PbftBenchOptions = {}) =>
  new PbftTestBench({ switches, ...setup });

function ask(
  on: PbftTestBench,
  query: number,
  more: Partial<ClientQuery> = {},
): readonly PbftEffect[] {
  const asked = { client: c(0), query, key: 'x', read: 'quorum', minIndex: 0, ...more } as const;
  return on.step({ type: 'request', requests: [asked] });
}

/** `number value index`. */
function reads(effects: readonly PbftEffect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'reply' || effect.reply.type !== 'read') return [];
    const { query, result, index } = effect.reply;
    return [`${query} ${result.value} ${index}`];
  });
}

function prepared(on: PbftTestBench, n: number): readonly PbftEffect[] {
  return [...on.prePrepare(0, n, batch(n)), ...on.prepare([2], 0, n, batch(n))];
}

describe('a read is answered', () => {
  test('at once from the committed state, with its index, and without messages to other replicas', () => {
    const on = bench();
    on.decide(1, batch(1));
    const effects = ask(on, 1);
    expect(reads(effects)).toEqual(['1 1 1']);
    expect(sentMessages(effects)).toEqual([]);
    expect(on.state.executedCount).toBe(1);
  });

  test('not from an older state than its client has seen', () => {
    const on = bench();
    on.decide(1, batch(1));
    expect(reads(ask(on, 1, { minIndex: 2 }))).toEqual([]);
    expect(reads(on.decide(2, batch(2)))).toEqual(['1 2 2']);
  });

  test('once all slots that were executed tentatively before it are committed, and from no later one', () => {
    const on = bench(both);
    prepared(on, 1);
    expect(reads(ask(on, 1))).toEqual([]);
    prepared(on, 2);
    // Slot 2 is executed tentatively in the same step.
    expect(reads(on.commit([2, 3], 0, 1, batch(1)))).toEqual(['1 1 1']);
    expect(on.state.tentativeSlot?.n).toBe(2);
  });

  test('never while a slot is executed tentatively, whatever the read waits for', () => {
    const on = bench(both);
    prepared(on, 1);
    const query = { client: c(0), query: 1, key: 'x', read: 'quorum', minIndex: 0 } as const;
    expect(on.state.tentativeSlot?.n).toBe(1);
    expect(mayAnswerRead({ minSlot: 0, query }, on.state)).toBe(false);
    on.commit([2, 3], 0, 1, batch(1));
    expect(mayAnswerRead({ minSlot: 0, query }, on.state)).toBe(true);
  });

  test('not after a view change rolled back a write that its client may count as done', () => {
    const on = bench(both);
    prepared(on, 1);
    for (const i of [2, 3]) on.receive(messageWith(viewChange(r(i), 1)), r(i));
    expect(on.state.tentativeSlot).toBeNull();
    expect(reads(ask(on, 1))).toEqual([]);
  });

  test('[K2] not from an older state after a restart', () => {
    const on = bench(readOnly, { options: { checkpointEvery: 2 } });
    on.decide(1, batch(1));
    on.decide(2, batch(2));
    const again = bench(readOnly, { options: { checkpointEvery: 2 }, disk: on.disk });
    expect(again.state.executed).toBe(0);
    expect(reads(ask(again, 1))).toEqual([]);
    again.commit([2, 3], 0, 1, batch(1));
    expect(reads(again.commit([2, 3], 0, 2, batch(2)))).toEqual(['1 2 2']);
  });

  test('[K2] not from an older state after a second restart, in the middle of catching up', () => {
    const on = bench();
    on.decide(1, batch(1));
    on.decide(2, batch(2));
    const again = bench(readOnly, { disk: on.disk });
    again.commit([2, 3], 0, 1, batch(1));
    expect(again.state.executed).toBe(1);
    const third = bench(readOnly, { disk: again.disk });
    third.commit([2, 3], 0, 1, batch(1));
    expect(reads(ask(third, 1))).toEqual([]);
    expect(reads(third.commit([2, 3], 0, 2, batch(2)))).toEqual(['1 2 2']);
  });

  test('never if the switch is off', () => {
    const on = new PbftTestBench();
    on.decide(1, batch(1));
    expect(ask(on, 1)).toEqual([]);
    expect(on.disk.has('executed')).toBe(false);
  });
});

describe('a cluster', () => {
  test('a read takes two delays, and no message between replicas', () => {
    const cluster = new PbftTestCluster(4, { switches: readOnly });
    cluster.writeEach(1);
    cluster.run(100);
    const before = cluster.sent.length;
    cluster.read();
    cluster.run(2);
    expect(cluster.simulation.clients.history.at(-1)).toMatchObject({ served: 'quorum', index: 1 });
    expect(cluster.sent).toHaveLength(before);
  });

  test('a read with only f + 1 equal answers is ordered after a while', () => {
    const cluster = new PbftTestCluster(4, { switches: readOnly });
    cluster.writeEach(1);
    cluster.crash(2);
    cluster.crash(3);
    cluster.read();
    cluster.run(300);
    expect(cluster.simulation.clients.history.at(-1)?.result).toBeNull();
    cluster.restart(2);
    cluster.restart(3);
    cluster.run(10_000);
    expect(cluster.simulation.clients.history.at(-1)).toMatchObject({ served: 'log', index: 2 });
  });
});

/** PB14: the primary serves 1 and 2, leaves 3 out, and answers no client. */
describe('[PS33] [PB14] the trap of Berger, Reiser and Bessani', () => {
  const bug = bugs.find(({ name }) => name === 'left-out-stay-behind');

  function trapped(switches: readonly string[], asPublished: boolean): PbftTestCluster {
    const cluster = new PbftTestCluster(4, {
      switches: [...switches],
      ...(asPublished && bug ? { bug } : {}),
    });
    cluster.turn(0, 'PB14');
    cluster.write();
    cluster.run(20_000);
    cluster.read();
    cluster.run(20_000);
    return cluster;
  }

  const answered = ({ simulation }: PbftTestCluster): number =>
    simulation.clients.history.filter(({ answeredAt }) => answeredAt !== null).length;

  test('with read-only requests on and nothing passed on, the client waits for ever, even for its write, and no view changes', () => {
    const cluster = trapped(readOnly, true);
    expect(answered(cluster)).toBe(0);
    expect([1, 2, 3].map((i) => cluster.state(i).executed)).toEqual([2, 2, 0]);
    // The read was ordered after a while, in vain. The replica left out asks for a new view, but f are not f + 1.
    expect([1, 2].map((i) => cluster.state(i).view)).toEqual([0, 0]);
    expect(cluster.state(3).isViewActive).toBe(false);
  });

  test('with read-only requests off, f + 1 answers are enough', () => {
    expect(answered(trapped([], true))).toBe(2);
  });

  test('with read-only requests on, and decisions passed on with their proof, the client gets its answer', () => {
    const cluster = trapped(readOnly, false);
    expect(answered(cluster)).toBe(2);
    expect(cluster.state(3).executed).toBeGreaterThanOrEqual(1);
  });
});
