/** What the paper assumes and our links do not give: messages are lost, and replicas restart. */
import { expect, test } from 'vitest';
import { World } from './world.ts';
import { nonEmpty } from '../../setup/present.ts';
import { size } from '../../setup/size.ts';

test.each(['VAL', 'ECHO', 'READY', 'BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED', 'SHARES'])(
  '[HBR12] all %s messages are lost for a while: they are repeated, and the cluster falls silent',
  (type) => {
    const world = new World(4, { switches: ['real-coins'] });
    world.lose((_, __, message) => message.type === type);
    world.ask(0, 'a');
    world.run(100);
    world.lose(() => false);
    world.run(400);
    expect(world.executed()).toEqual([1, 1, 1, 1]);
    const agreements = world.states().flatMap(({ slots }) => slots.get(1)?.proposals ?? []);
    expect(nonEmpty(agreements).every(({ agreement }) => agreement.isHalted)).toBe(true);
    const { length } = world.sent;
    world.run(10_000);
    expect(world.sent).toHaveLength(length);
  },
);

test.each(size({ quick: [1, 4, 7, 12], full: Array.from({ length: 12 }, (_, i) => i + 1) }))(
  '[HBR13] all crash %i ticks into a slot, and three come back: nobody says two things',
  (ticks) => {
    const world = new World(4, { seed: ticks, switches: ticks % 2 ? ['real-coins'] : [] });
    world.writeEach(2);
    world.ask(0, 'a');
    world.run(ticks);
    for (const i of [0, 1, 2, 3]) world.crash(i);
    for (const i of [0, 1, 2]) world.restart(i);
    world.ask(0, 'b');
    world.run(2_000);
    expect(world.simulation.clients.unanswered()).toBe(0);
    expect(world.states().map(({ index }) => index)).toEqual([4, 4, 4]);
  },
);
