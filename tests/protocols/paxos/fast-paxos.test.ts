/** Fast Paxos. Replica 0 coordinates; with five replicas, a fast quorum is four. */
import { expect, test } from 'vitest';
import { fastPaxos } from '#protocols/paxos/protocol.ts';
import { classicQuorum, fastQuorum } from '#protocols/paxos/rules.ts';
import { timers } from '#protocols/paxos/state.ts';
import { ManualPaxosCluster } from './manual-cluster.ts';

const open = (n = 5, switches: string[] = []): ManualPaxosCluster =>
  new ManualPaxosCluster(fastPaxos, n, { switches }).elect(0);
const known = (cluster: ManualPaxosCluster): number =>
  cluster.all.filter((i) => cluster.state(i).decidedUpTo > 0).length;

/** The first replica of each list takes the value, and all of the list vote for it. Other proposals are lost. */
function vote(
  cluster: ManualPaxosCluster,
  voters: Readonly<Record<string, readonly [number, ...number[]]>>,
): ManualPaxosCluster {
  for (const [value, [contact]] of Object.entries(voters)) cluster.write(contact, value);
  for (const [contact, ...others] of Object.values(voters))
    cluster.pass('Propose', contact, ...others);
  cluster.inFlight = cluster.inFlight.filter(({ name }) => name !== 'Propose');
  return cluster;
}

/** All votes are lost, and a new coordinator asks only `among`. Returns what it decides for slot 1. */
function recoveredBy(
  cluster: ManualPaxosCluster,
  among: [number, ...number[]],
): string | undefined {
  cluster.drop();
  cluster.restart(0);
  return cluster.elect(among[0], among).log(among[0]).split(' ')[0];
}

test('[FP3] a classic quorum meets the overlap of any two fast ones, and would not with one less', () => {
  expect([3, 4, 5, 6, 7, 8, 9, 13].map(fastQuorum)).toEqual([3, 3, 4, 5, 6, 6, 7, 10]);
  for (let n = 1; n <= 31; n++) {
    expect(2 * fastQuorum(n) + classicQuorum(n)).toBeGreaterThan(2 * n);
    expect(2 * (fastQuorum(n) - 1) + classicQuorum(n)).toBeLessThanOrEqual(2 * n);
  }
});

test('[FPS1] [FP1] one request: all know it after two delays', () => {
  const cluster = open();
  cluster.write(3, 'x');
  cluster.delay();
  expect(known(cluster)).toBe(0);
  cluster.delay();
  expect(known(cluster)).toBe(5);
});

test('[FP2] an acceptor votes once in a step, also after a restart', () => {
  const cluster = open();
  cluster.write(1, 'x');
  cluster.write(2, 'y');
  const second = cluster.take('Propose', 2, 3);
  cluster.pass('Propose', 1, 3);
  cluster.drop();
  cluster.restart(3);
  cluster.sendHeartbeats(0);
  cluster.deliver(second);
  expect([cluster.state(3).acceptedVotes.get(1)?.value.taker, cluster.inFlight]).toEqual([1, []]);
});

test('[FPS2] [FP4] a value that may be chosen wins against the fixed order', () => {
  expect(recoveredBy(vote(open(), { x: [4, 0, 2, 3], y: [1] }), [0, 1, 4])).toBe('x');
});

test('[FPS3] [FP4] two votes of three bind, although nothing was chosen', () => {
  expect(recoveredBy(vote(open(), { x: [1, 0, 2], y: [4, 3] }), [2, 3, 4])).toBe('y');
});

test('[FPS4] [FP5] [FP9] two against two: the coordinator picks one of them, and the other gets the next slot', () => {
  const cluster = open();
  cluster.crash(4);
  vote(cluster, { x: [1, 0], y: [2, 3] }).deliverAll();
  cluster.sendHeartbeats(0);
  expect(cluster.noted('collided')).not.toEqual([]);
  expect(cluster.log(3)).toBe('x y');
});

test('[FPS5] [FP8] with one of three down nothing is decided fast, and classic steps go on', () => {
  const cluster = open(3);
  cluster.crash(2);
  cluster.write(1, 'x');
  cluster.deliverAll();
  expect(cluster.log(1)).toBe('');
  cluster.sendHeartbeats(0, 4);
  expect(cluster.log(1)).toBe('x');
  cluster.timeout(0, timers.checkQuorum);
  cluster.sendHeartbeats(0);
  cluster.timeout(0, timers.checkQuorum);
  cluster.deliverAll();
  cluster.write(1, 'y');
  cluster.deliverAll();
  expect([cluster.noted('fastPathClosed'), cluster.log(1)]).toMatchObject([
    [{ reason: 'too-few' }],
    'x y',
  ]);
});

test('[FPS6] [FP8] two contacts at once, 100 times: each request executes once, and most slots are classic', () => {
  const cluster = open();
  for (let i = 0; i < 100; i++) {
    cluster.write(1, `x${i}`);
    cluster.write(4, `y${i}`);
    cluster.inFlight.sort((a, b) => ((a.from + a.to) % 2) - ((b.from + b.to) % 2));
    cluster.deliverAll();
    cluster.sendHeartbeats(0);
  }
  expect(new Set(cluster.log(2).split(' ')).size).toBe(200);
  // A value that is proposed while the fast path closes can get two slots. Both answers then name the first.
  expect(new Set(cluster.replies.map((reply) => JSON.stringify(reply))).size).toBe(200);
  const collided = new Set(cluster.noted('collided').map((note) => 'slot' in note && note.slot));
  expect([collided.size, cluster.noted('fastPathClosed').length]).toEqual([4, 2]);
});

test('[FPS7] [FP6] uncoordinated recovery decides at the third delay, without the coordinator', () => {
  const cluster = vote(open(5, ['uncoordinated']), { x: [1, 0, 2], y: [4, 3] });
  cluster.inFlight.sort((a, b) => a.from - b.from);
  cluster.delay();
  expect(known(cluster)).toBe(0);
  cluster.delay();
  expect(known(cluster)).toBe(5);
  expect(cluster.sent.filter(({ name }) => name === 'Accept')).toEqual([]);
});

test('[FPS7] [FP7] if the second step collides too, the coordinator takes its votes, not those of the first', () => {
  const cluster = vote(open(5, ['uncoordinated']), { x: [1], y: [2, 0], z: [4, 3] });
  for (const [to, ...from] of [
    [0, 1, 3],
    [1, 0, 3],
    [2, 3, 4, 0],
    [3, 2, 4, 0],
    [4, 2, 3, 0],
  ]) {
    for (const one of from) cluster.pass('Vote', one, to as number);
  }
  expect(
    new Set(cluster.all.map((i) => cluster.state(i).acceptedVotes.get(1)?.value.taker)).size,
  ).toBe(2);
  cluster.deliverAll();
  expect(cluster.state(0).decisions.get(1)?.step).toBe(2);
});
