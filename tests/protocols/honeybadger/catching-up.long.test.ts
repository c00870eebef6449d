/** A replica that was away, or is slower than the others, in a simulated cluster. */
import { expect, test } from 'vitest';
import { lie } from '#protocols/honeybadger/faults/schedules.ts';
import { BadgerTestCluster } from './test-cluster.ts';
import { present } from '../../setup/present.ts';

const isLevel = (cluster: BadgerTestCluster) => new Set(cluster.digests()).size === 1;

/** The last slot in which replica 3 has sent an AUX. */
function lastVoteIn(cluster: BadgerTestCluster): number {
  const slots = cluster.sent.flatMap(({ from, message }) =>
    message.type === 'AUX' && cluster.placeOf(from) === 3 ? message.statement.body.instance : [],
  );
  return Math.floor(Math.max(...slots) / 100);
}

test.each([
  { delay: 80, away: 30, characters: 1, installs: [] },
  { delay: 30, away: 34, characters: 16_000, installs: [3] },
])(
  '[HBR14] [HBR11] $delay ticks away and $away slots of $characters characters behind, it gets level and votes while people write',
  ({ delay, away, characters, installs }) => {
    const cluster = new BadgerTestCluster(4, { checkers: 'off' });
    cluster.cutOff(3);
    cluster.writeEvery(20, away, characters);
    cluster.mend();
    cluster.slowDown(3, delay);
    cluster.writeEvery(20, 50);
    const [ahead = 0, , , behind = 0] = cluster.executed();
    // Its link alone holds this many slots.
    const inFlight = Math.ceil(delay / 20) + 1;
    expect(ahead - behind).toBeLessThanOrEqual(inFlight);
    expect(ahead - lastVoteIn(cluster)).toBeLessThanOrEqual(inFlight);
    expect(cluster.reporters('stateInstalled')).toEqual(installs);
  },
);

test.each([1, 7, 19])(
  '[HBR14] a replica that has missed %i slots of a cluster that is idle now gets them, and all fall silent',
  (slots) => {
    const cluster = new BadgerTestCluster();
    cluster.cutOff(3);
    cluster.writeEach(slots);
    cluster.run(5_000);
    cluster.mend();
    // The longest pause between two questions, and a few delays.
    cluster.run(1_210);
    expect(cluster.executed()).toEqual(Array(4).fill(slots));
    expect(isLevel(cluster)).toBe(true);
    cluster.run(2_000);
    const { length } = cluster.sent;
    cluster.run(10_000);
    expect(cluster.sent).toHaveLength(length);
  },
);

test('[HBR14] a replica whose window is full because it lost the proofs of checkpoints gets them again', () => {
  const cluster = new BadgerTestCluster();
  cluster.cutOff(3);
  cluster.writeEach(25);
  cluster.lose((_, __, { type }) => type === 'STABLE' || type === 'CHECKPOINT');
  cluster.mend();
  cluster.run(1_500);
  expect(cluster.executed()).toEqual([25, 25, 25, 16]);
  cluster.lose(() => false);
  cluster.run(1_500);
  expect(cluster.executed()).toEqual([25, 25, 25, 25]);
});

test('[HBR14] G14: what a liar says that it has executed counts for nothing', () => {
  const cluster = new BadgerTestCluster();
  cluster.inject(lie(0, 'G14'));
  cluster.cutOff(3);
  cluster.writeEach(3);
  cluster.mend();
  cluster.run(1_500);
  expect(cluster.simulation.liars.lies['G14']).toBeGreaterThan(0);
  expect([1, 2, 3].map((n) => cluster.values(3, n))).toEqual([['1'], ['2'], ['3']]);
});

test('[HBR13] [HBR14] one replica has a stable checkpoint, one restarts before it, and one is behind: the three go on', () => {
  const cluster = new BadgerTestCluster();
  cluster.cutOff(3);
  cluster.lose((_, to, { type }) => to !== 0 && (type === 'CHECKPOINT' || type === 'STABLE'));
  cluster.writeEach(8);
  cluster.run(10);
  expect(cluster.states().map(({ stable }) => stable.n)).toEqual([8, 0, 0, 0]);
  cluster.crash(2);
  cluster.crash(1);
  cluster.restart(1);
  cluster.lose(() => false);
  cluster.mend();
  cluster.writeEach(1);
  expect(cluster.subset(0, 9)).toEqual([0, 1, 3]);
});

test('[HBR12] a replica that is behind catches up in time to replace one that crashes', () => {
  const cluster = new BadgerTestCluster();
  cluster.cutOff(3);
  cluster.writeEach(5);
  cluster.crash(2);
  cluster.mend();
  cluster.writeEach(1);
  expect(cluster.subset(3, 6)).toEqual([0, 1, 3]);
});

test('[HBR16] while the others have work, a command at a slower replica takes about two round trips', () => {
  const cluster = new BadgerTestCluster(4, { checkers: 'off' });
  cluster.slowDown(3, 50);
  cluster.writeEvery(20, 10);
  cluster.ask(3, 'slow');
  const asked = cluster.simulation.clients.history.at(-1);
  cluster.writeEvery(20, 12);
  expect(present(asked).answeredAt).not.toBeNull();
});

test('[HBR15] AL9: a liar gets two empty slots at once, then fewer and fewer, and delays no command', () => {
  const cluster = new BadgerTestCluster();
  cluster.inject(lie(0, 'AL9'));
  cluster.ask(1, 'a');
  const counts = [100, 200, 400, 800].map((ticks) => {
    cluster.run(ticks);
    return cluster.state(1).executed;
  });
  expect(counts).toEqual([3, 4, 5, 6]);
  cluster.ask(1, 'b');
  cluster.run(20);
  expect(cluster.simulation.clients.unanswered()).toBe(0);
});

test('[HBR10] a request that only a half-cut replica holds makes nobody run empty slots', () => {
  const cluster = new BadgerTestCluster();
  cluster.lose((from, to) => from === 3 && to !== 0);
  cluster.ask(3, 'a');
  cluster.run(500);
  expect(cluster.executed()).toEqual([0, 0, 0, 0]);
});

test('[HBR10] a replica that has spent its batch for a slot that only it has begun gets its next command through', () => {
  const cluster = new BadgerTestCluster();
  cluster.lose((from, to) => from === 3 && to !== 0);
  cluster.ask(3, 'a');
  cluster.run(20);
  cluster.ask(0, 'b');
  // Two periods of the timer of HBR12. The client tries again only after four.
  cluster.run(320);
  expect(cluster.values(1, 2)).toEqual(['b']);
});
