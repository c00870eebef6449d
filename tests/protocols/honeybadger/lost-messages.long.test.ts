/** What the paper assumes and our links do not give: messages are lost, and replicas restart. */
import { expect, test } from 'vitest';
import { BadgerTestCluster } from './test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

test.each(['VAL', 'ECHO', 'READY', 'BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED', 'SHARES'])(
  '[HBR12] all %s messages are lost for a while: they are repeated, and the cluster falls silent',
  (type) => {
    const cluster = new BadgerTestCluster(4, { switches: ['real-coins'] });
    cluster.lose((_, __, message) => message.type === type);
    cluster.ask(0, 'a');
    cluster.run(100);
    cluster.lose(() => false);
    cluster.run(400);
    expect(cluster.executed()).toEqual([1, 1, 1, 1]);
    const agreements = cluster.states().flatMap(({ slots }) => slots.get(1)?.proposals ?? []);
    expect(nonEmpty(agreements).every(({ agreement }) => agreement.isHalted)).toBe(true);
    const { length } = cluster.sent;
    cluster.run(10_000);
    expect(cluster.sent).toHaveLength(length);
  },
);

test.each(bySuiteSize({ quick: [1, 4, 7, 12], full: Array.from({ length: 12 }, (_, i) => i + 1) }))(
  '[HBR13] all crash %i ticks into a slot, and three come back: nobody says two things',
  (ticks) => {
    const cluster = new BadgerTestCluster(4, {
      seed: ticks,
      switches: ticks % 2 ? ['real-coins'] : [],
    });
    cluster.writeEach(2);
    cluster.ask(0, 'a');
    cluster.run(ticks);
    for (const i of [0, 1, 2, 3]) cluster.crash(i);
    for (const i of [0, 1, 2]) cluster.restart(i);
    cluster.ask(0, 'b');
    cluster.run(2_000);
    expect(cluster.simulation.clients.unanswered()).toBe(0);
    expect(cluster.states().map(({ executedCount }) => executedCount)).toEqual([4, 4, 4]);
  },
);
