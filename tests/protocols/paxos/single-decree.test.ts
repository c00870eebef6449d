/** Single-decree Paxos with three replicas. Ballots 1 and 4 are those of replica 1, 2 and 5 of replica 2, 3 of replica 0. */
import { expect, test } from 'vitest';
import { paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { ManualPaxosCluster } from './manual-cluster.ts';
import { putSummary } from '../fixtures/ids.ts';

/** Replica 1 has its promises for ballot 1, and has accepted x itself. */
function proposedX(): ManualPaxosCluster {
  const cluster = new ManualPaxosCluster(paxos, 3);
  cluster.write(1, 'x');
  cluster.promise(1, 0);
  return cluster;
}

/** Then replica 2 gets the promise of 0 for ballot 2, and accepts y itself. */
function proposedY(cluster = proposedX()): ManualPaxosCluster {
  cluster.write(2, 'y');
  cluster.promise(2, 0);
  return cluster;
}

/** Then replica 0 runs ballot 3 for z, with replica 1. */
function thirdBallot(cluster: ManualPaxosCluster): string {
  cluster.drop();
  cluster.write(0, 'z');
  cluster.deliverAll([0, 1]);
  return cluster.log(0);
}

test('[SPS1] one request: its proposer knows after four delays and 4(n − 1) messages, the others after five', () => {
  const cluster = new ManualPaxosCluster(paxos, 3);
  cluster.write(1, 'x');
  for (let i = 0; i < 3; i++) cluster.delay();
  expect([cluster.log(1), cluster.sent.length]).toEqual(['', 8]);
  cluster.delay();
  expect([cluster.log(1), cluster.log(0), cluster.replies.length]).toEqual(['x', '', 1]);
  cluster.delay();
  expect(cluster.log(0)).toBe('x');
});

test('[SPS2] [SP4] [SP9] a chosen value that nobody knows is proposed again', () => {
  const cluster = proposedX();
  cluster.pass('Accept', 1, 0);
  cluster.crash(1);
  cluster.drop();
  cluster.write(2, 'y');
  cluster.deliverAll();
  expect(cluster.noted('inherited')).toMatchObject([
    { wanted: putSummary('k', 'y'), value: putSummary('k', 'x'), acceptedIn: 1 },
  ]);
  expect(cluster.log(0)).toBe('x y');
});

test('[SPS3] [SP4] of two reported values, that of the higher ballot wins', () => {
  const cluster = proposedY();
  cluster.pass('Accept', 2, 0);
  expect(thirdBallot(cluster)).toMatch(/^y /);
});

test('[SPS4] a value that was never chosen may still win', () => {
  expect(thirdBallot(proposedY())).toMatch(/^x /);
});

test('[SPS5] [SP7] two proposers that never wait decide nothing in 100 ballots; back-off ends the duel', () => {
  const cluster = new ManualPaxosCluster(paxos, 5);
  cluster.write(1, 'x');
  cluster.write(2, 'y');
  const waits: (readonly number[])[] = [];
  for (let turn = 0; cluster.noted('prepared').length < 100; turn++) {
    cluster.delay();
    if (turn % 2 === 0) waits.push(cluster.wait);
    cluster.timeout(1 + (turn % 2), timers.retry);
  }
  expect(cluster.all.map((i) => cluster.log(i)).join('')).toBe('');
  expect(waits.slice(0, 5)).toEqual(
    [300, 600, 1_200, 2_400, 2_400].map((least) => [least, 2 * least]),
  );
  cluster.deliverAll();
  expect(cluster.log(0).split(' ').sort()).toEqual(['x', 'y']);
});

test.each([
  ['[SPS6] [SP2] an Accept below the promise is refused', false],
  ['[SPS7] [SP1] a promise outlasts a crash', true],
])('%s', (_, restarts) => {
  const cluster = proposedY();
  if (restarts) cluster.restart(0);
  cluster.pass('Accept', 1, 0);
  expect(cluster.take('Refused', 0, 1).message).toMatchObject({ ballot: 1, promised: 2 });
  expect(cluster.state(0).acceptedVotes.size).toBe(0);
});

test('[SP2] an acceptor accepts a ballot whose Prepare it has not seen, and promises it', () => {
  const cluster = proposedX();
  cluster.pass('Accept', 1, 2);
  expect([cluster.state(2).acceptedVotes.get(1)?.ballot, cluster.state(2).promises.get(1)]).toEqual(
    [1, 1],
  );
});

test('[SPS8] [SP3] [SP6] a repeated promise or acceptance counts once', () => {
  const cluster = new ManualPaxosCluster(paxos, 5);
  cluster.write(1, 'x');
  for (const [question, answer] of [
    ['Prepare', 'Promise'],
    ['Accept', 'Accepted'],
  ] as const) {
    cluster.pass(question, 1, 0, 2);
    const one = cluster.take(answer, 0, 1);
    const other = cluster.take(answer, 2, 1);
    const before = cluster.sent.length;
    for (let i = 0; i < 3; i++) cluster.deliver(one);
    expect(cluster.sent).toHaveLength(before);
    cluster.deliver(other);
  }
  expect(cluster.log(1)).toBe('x');
});

test('[SPS9] [SP3] a promise for an earlier ballot does not count', () => {
  const cluster = new ManualPaxosCluster(paxos, 3);
  cluster.write(1, 'x');
  cluster.pass('Prepare', 1, 0);
  cluster.timeout(1, timers.retry);
  cluster.pass('Promise', 0, 1);
  expect(cluster.state(1).proposer).toMatchObject({ ballot: 4, phase: 'preparing' });
});

test('[SP5] a promise that comes after the quorum changes nothing', () => {
  const cluster = proposedY();
  cluster.promise(2, 1);
  cluster.deliverAll();
  expect(cluster.log(0)).toBe('y x');
});

test('[SPS10] after a restart, a proposer takes a new ballot, which finds its old value', () => {
  const cluster = proposedX();
  cluster.pass('Accept', 1, 0);
  cluster.drop();
  cluster.restart(1);
  cluster.write(1, 'y');
  cluster.deliverAll();
  expect(cluster.noted('inherited')).toMatchObject([{ ballot: 4, value: putSummary('k', 'x') }]);
  expect(cluster.log(2)).toBe('x y');
});

test('[SPS11] [SP9] three replicas ask at once: three slots, and each request executes once', () => {
  const cluster = new ManualPaxosCluster(paxos, 3);
  for (const i of cluster.all) cluster.write(i, 'zxy'.charAt(i));
  cluster.deliverAll();
  expect(cluster.log(0).split(' ').sort()).toEqual(['x', 'y', 'z']);
  expect(cluster.replies).toHaveLength(3);
});

test('[SP8] an acceptor whose vote stays undecided runs a ballot, and finishes what was begun', () => {
  const cluster = proposedX();
  cluster.pass('Accept', 1, 0);
  cluster.crash(1);
  cluster.drop();
  for (let i = 0; i < 8; i++) cluster.timeout(0, timers.poll);
  cluster.deliverAll();
  expect(cluster.log(2)).toBe('x');
});

test('a replica with a damaged disk does not vote', () => {
  const cluster = proposedX();
  cluster.disks[0]?.set('promise/0000000000000001', 'one');
  cluster.restart(0);
  cluster.pass('Accept', 1, 0);
  expect(cluster.state(0).stopReason).toContain('promise/');
  expect(cluster.inFlight.filter(({ from }) => from === 0)).toEqual([]);
});
