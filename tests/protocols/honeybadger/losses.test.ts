/** What the paper assumes and our links do not give: messages are lost, replicas restart and fall behind, liars flood. */
import { expect, test } from 'vitest';
import { Service } from '#protocols/contract/service.ts';
import { profiles } from '#protocols/contract/timing.ts';
import type { BadgerMessage } from '#protocols/honeybadger/messages.ts';
import { createReplica } from '#protocols/honeybadger/replica.ts';
import { say } from '#protocols/kit/signed.ts';
import { r, roster } from '../fixtures/ids.ts';
import { World } from './world.ts';

const isLevel = (world: World) => new Set(world.digests()).size === 1;

test.each(['VAL', 'ECHO', 'READY', 'BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED', 'SHARES'])(
  '[HB-12] all %s messages are lost for a while: they are repeated, and the cluster falls silent',
  (type) => {
    const world = new World(4, { switches: ['real-coins'] });
    world.lose((_, __, message) => message.type === type);
    world.ask(0, 'a');
    world.run(100);
    world.lose(() => false);
    world.run(400);
    expect(world.executed()).toEqual([1, 1, 1, 1]);
    const agreements = world.states().flatMap(({ slots }) => slots.get(1)?.proposals ?? []);
    expect(agreements.every(({ agreement }) => agreement.isHalted)).toBe(true);
    const { length } = world.sent;
    world.run(10_000);
    expect(world.sent).toHaveLength(length);
  },
);

test.each([1, 7, 15])(
  '[HB-12] a replica that has missed %i slots of a cluster that is idle now gets them without a state',
  (slots) => {
    const world = new World();
    world.cutOff(3);
    world.writeEach(slots);
    world.run(5_000);
    world.mend();
    // The longest pause between two questions, and then a few delays for each slot.
    world.run(1_200 + 6 * slots);
    expect(world.executed()).toEqual(Array(4).fill(slots));
    expect(isLevel(world)).toBe(true);
    expect(world.reporters('stateInstalled')).toEqual([]);
  },
);

test('[HB-11] a replica that is behind two checkpoints fetches a state, and then the slots after it', () => {
  const world = new World();
  world.cutOff(3);
  world.writeEach(19);
  world.mend();
  world.run(1_500);
  expect(world.reporters('stateInstalled')).toEqual([3]);
  expect(world.executed()).toEqual([19, 19, 19, 19]);
  expect(isLevel(world)).toBe(true);
});

test('[HB-12] a replica that is behind catches up in time to replace one that crashes', () => {
  const world = new World();
  world.cutOff(3);
  world.writeEach(5);
  world.crash(2);
  world.mend();
  world.writeEach(1);
  expect(world.subset(3, 6)).toEqual([0, 1, 3]);
});

test.each(Array.from({ length: 12 }, (_, i) => i + 1))(
  '[HB-13] all crash %i ticks into a slot, and three come back: nobody says two things',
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

test('[HB-10] [K11] a liar fills no memory with later slots, and gets little for many questions', () => {
  const context = { self: r(0), voters: roster(4), timing: profiles.fast, service: new Service() };
  const { state, step } = createReplica(context);
  step({ type: 'start', durable: new Map(), incarnation: 1 });
  const hear = (message: BadgerMessage) =>
    step({ type: 'receive', from: r(1), message }).filter(({ type }) => type === 'send').length;
  let answers = 0;
  for (let n = 1; n <= 500; n++) {
    const body = { kind: 'ECHO', n, proposer: n % 7, digest: 'a'.repeat(64) } as const;
    hear({ type: 'ECHO', statement: say(r(1), body) });
    const numbers = { stable: 0, executed: n % 3, undelivered: [0, 0, n], running: [100, n] };
    answers += hear({ type: 'STATUS', ...numbers, asksBack: true });
  }
  expect([...state.slots.keys()]).toEqual([1, 2]);
  // Four STATUS, and twice its VAL and its ECHO.
  expect(answers).toBe(8);
});
