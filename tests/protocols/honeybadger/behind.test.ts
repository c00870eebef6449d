/** A replica that was away, or is slower than the others, in a simulated cluster. */
import { expect, test } from 'vitest';
import { lie } from '#protocols/honeybadger/testing/schedules.ts';
import { World } from './world.ts';
import { present } from '../../setup/present.ts';

const isLevel = (world: World) => new Set(world.digests()).size === 1;

/** The last slot in which replica 3 has sent an AUX. */
function lastVoteIn(world: World): number {
  const slots = world.sent.flatMap(({ from, message }) =>
    message.type === 'AUX' && world.placeOf(from) === 3 ? message.statement.body.instance : [],
  );
  return Math.floor(Math.max(...slots) / 100);
}

test.each([
  { delay: 80, away: 30, characters: 1, installs: [] },
  { delay: 30, away: 34, characters: 16_000, installs: [3] },
])(
  '[HBR14] [HBR11] $delay ticks away and $away slots of $characters characters behind, it gets level and votes while people write',
  ({ delay, away, characters, installs }) => {
    const world = new World(4, { checkers: 'off' });
    world.cutOff(3);
    world.writeEvery(20, away, characters);
    world.mend();
    world.slowDown(3, delay);
    world.writeEvery(20, 50);
    const [ahead = 0, , , behind = 0] = world.executed();
    // Its link alone holds this many slots.
    const inFlight = Math.ceil(delay / 20) + 1;
    expect(ahead - behind).toBeLessThanOrEqual(inFlight);
    expect(ahead - lastVoteIn(world)).toBeLessThanOrEqual(inFlight);
    expect(world.reporters('stateInstalled')).toEqual(installs);
  },
);

test.each([1, 7, 19])(
  '[HBR14] a replica that has missed %i slots of a cluster that is idle now gets them, and all fall silent',
  (slots) => {
    const world = new World();
    world.cutOff(3);
    world.writeEach(slots);
    world.run(5_000);
    world.mend();
    // The longest pause between two questions, and a few delays.
    world.run(1_210);
    expect(world.executed()).toEqual(Array(4).fill(slots));
    expect(isLevel(world)).toBe(true);
    world.run(2_000);
    const { length } = world.sent;
    world.run(10_000);
    expect(world.sent).toHaveLength(length);
  },
);

test('[HBR14] a replica whose window is full because it lost the proofs of checkpoints gets them again', () => {
  const world = new World();
  world.cutOff(3);
  world.writeEach(25);
  world.lose((_, __, { type }) => type === 'STABLE' || type === 'CHECKPOINT');
  world.mend();
  world.run(1_500);
  expect(world.executed()).toEqual([25, 25, 25, 16]);
  world.lose(() => false);
  world.run(1_500);
  expect(world.executed()).toEqual([25, 25, 25, 25]);
});

test('[HBR14] G14: what a liar says that it has executed counts for nothing', () => {
  const world = new World();
  world.inject(lie(0, 'G14'));
  world.cutOff(3);
  world.writeEach(3);
  world.mend();
  world.run(1_500);
  expect(world.simulation.liars.lies['G14']).toBeGreaterThan(0);
  expect([1, 2, 3].map((n) => world.values(3, n))).toEqual([['1'], ['2'], ['3']]);
});

test('[HBR13] [HBR14] one replica has a stable checkpoint, one restarts before it, and one is behind: the three go on', () => {
  const world = new World();
  world.cutOff(3);
  world.lose((_, to, { type }) => to !== 0 && (type === 'CHECKPOINT' || type === 'STABLE'));
  world.writeEach(8);
  world.run(10);
  expect(world.states().map(({ stable }) => stable.n)).toEqual([8, 0, 0, 0]);
  world.crash(2);
  world.crash(1);
  world.restart(1);
  world.lose(() => false);
  world.mend();
  world.writeEach(1);
  expect(world.subset(0, 9)).toEqual([0, 1, 3]);
});

test('[HBR12] a replica that is behind catches up in time to replace one that crashes', () => {
  const world = new World();
  world.cutOff(3);
  world.writeEach(5);
  world.crash(2);
  world.mend();
  world.writeEach(1);
  expect(world.subset(3, 6)).toEqual([0, 1, 3]);
});

test('[HBR16] while the others have work, a command at a slower replica takes about two round trips', () => {
  const world = new World(4, { checkers: 'off' });
  world.slowDown(3, 50);
  world.writeEvery(20, 10);
  world.ask(3, 'slow');
  const asked = world.simulation.clients.history.at(-1);
  world.writeEvery(20, 12);
  expect(present(asked).answeredAt).not.toBeNull();
});

test('[HBR15] AL9: a liar gets two empty slots at once, then fewer and fewer, and delays no command', () => {
  const world = new World();
  world.inject(lie(0, 'AL9'));
  world.ask(1, 'a');
  const counts = [100, 200, 400, 800].map((ticks) => {
    world.run(ticks);
    return world.state(1).executed;
  });
  expect(counts).toEqual([3, 4, 5, 6]);
  world.ask(1, 'b');
  world.run(20);
  expect(world.simulation.clients.unanswered()).toBe(0);
});

test('[HBR10] a request that only a half-cut replica holds makes nobody run empty slots', () => {
  const world = new World();
  world.lose((from, to) => from === 3 && to !== 0);
  world.ask(3, 'a');
  world.run(500);
  expect(world.executed()).toEqual([0, 0, 0, 0]);
});

test('[HBR10] a replica that has spent its batch for a slot that only it has begun gets its next command through', () => {
  const world = new World();
  world.lose((from, to) => from === 3 && to !== 0);
  world.ask(3, 'a');
  world.run(20);
  world.ask(0, 'b');
  // Two periods of the timer of HBR12. The client tries again only after four.
  world.run(320);
  expect(world.values(1, 2)).toEqual(['b']);
});
