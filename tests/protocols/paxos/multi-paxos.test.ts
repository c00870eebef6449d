/** Multi-Paxos: one ballot for all slots. */
import { expect, test } from 'vitest';
import type { ReadMode } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { multiPaxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { c } from '../fixtures/ids.ts';
import { ManualPaxosCluster } from './manual-cluster.ts';

const led = (n = 3, every = 0): ManualPaxosCluster =>
  new ManualPaxosCluster(multiPaxos, n, { every }).elect(0);
const leaders = (cluster: ManualPaxosCluster) =>
  cluster.all.filter((i) => cluster.state(i).role.name === 'leader');
const read = (cluster: ManualPaxosCluster, i: number, query: number, mode: ReadMode) =>
  cluster.step(i, {
    type: 'request',
    requests: [{ client: c(1), query, key: 'k', read: mode, minIndex: 0 }],
  });

test('[MPS1] [MP4] a new leader keeps a reported value in its slot, and fills the gaps with no-ops', () => {
  const cluster = led();
  const [a, b] = ['a', 'b', 'c'].map((value) => cluster.write(0, value));
  cluster.deliver(cluster.inFlight.findLast(({ to }) => to === 1) ?? expect.fail());
  cluster.crash(0);
  cluster.drop();
  cluster.elect(1);
  for (const request of [a, b])
    cluster.step(1, { type: 'request', requests: request ? [request] : [] });
  cluster.deliverAll();
  expect(cluster.log(1)).toBe('- - c a b');
});

test('[MPS2] [MP7] a chosen slot above a gap is neither executed nor answered', () => {
  const cluster = led();
  cluster.write(0, 'a');
  cluster.drop();
  cluster.write(0, 'b');
  cluster.deliverAll();
  expect([cluster.state(0).decisions.has(2), cluster.log(0), cluster.replies]).toEqual([
    true,
    '',
    [],
  ]);
  cluster.sendHeartbeats(0, 4);
  expect(cluster.log(0)).toBe('a b');
});

test('[MPS3] [MP1] [MP8] [MP9] the old leader is refused, steps down, and its leftovers get new slots', () => {
  const cluster = led();
  cluster.write(0, 'old');
  cluster.drop();
  cluster.elect(1, [1, 2]);
  cluster.write(1, 'new');
  cluster.deliverAll([1, 2]);
  cluster.write(0, 'older');
  cluster.deliverAll();
  expect(cluster.noted('steppedDown')).toMatchObject([{ ballot: 3, reason: 'outbid' }]);
  expect(leaders(cluster)).toEqual([1]);
  cluster.sendHeartbeats(1, 2);
  expect(cluster.all.map((i) => cluster.log(i))).toEqual(Array(3).fill('new old+older'));
});

test('[MP8] a leader that learns another value for its slot announces nothing more', () => {
  const cluster = led(5);
  cluster.write(0, 'old');
  cluster.inFlight = cluster.inFlight.filter(({ to }) => to === 1);
  cluster.deliverAll();
  cluster.elect(2, [2, 3, 4]);
  cluster.write(2, 'new');
  cluster.deliverAll([2, 3, 4]);
  const votes = cluster
    .state(2)
    .decisions.entries()
    .map(([, vote]) => vote);
  cluster.deliver({
    from: 2,
    to: 0,
    name: '',
    message: { type: 'Decided', votes, decidedUpTo: 1 },
  });
  cluster.sendHeartbeats(0, 1, [0, 1]);
  expect([cluster.log(0), cluster.log(1), leaders(cluster)]).toEqual(['new', '', [2]]);
});

test('[MPS4] [MP10] candidates that ask at every timeout depose no leader that is heard', () => {
  const cluster = led(5);
  for (let i = 0; i < 20; i++) {
    cluster.timeout(1 + (i % 2), timers.election);
    cluster.deliverAll();
    cluster.sendHeartbeats(0);
  }
  expect(cluster.noted('electionStarted')).toHaveLength(1);
  for (let i = 0; i < 2; i++) cluster.timeout(0, timers.checkQuorum);
  expect(cluster.noted('steppedDown')).toMatchObject([{ reason: 'quorum-lost' }]);
});

test('[MPS5] [MP6] an acceptance of an earlier ballot of the same leader does not count', () => {
  const cluster = new ManualPaxosCluster(multiPaxos, 5).elect(1);
  cluster.write(1, 'x');
  cluster.pass('Accept', 1, 0);
  const late = cluster.take('Accepted', 0, 1);
  cluster.drop();
  cluster.elect(2, [2, 3, 4]);
  cluster.write(2, 'y');
  cluster.delay([2, 3, 4]);
  cluster.drop();
  cluster.sendHeartbeats(1, 1, [1, 3]);
  cluster.stand(1, [1, 3, 4]);
  cluster.promise(1, 3, 4);
  cluster.pass('Accept', 1, 3);
  cluster.pass('Accepted', 3, 1);
  cluster.deliver(late);
  expect([cluster.state(1).multiProposer?.ballot, cluster.log(1)]).toEqual([6, '']);
  cluster.deliverAll([1, 4]);
  expect(cluster.log(1)).toBe('y');
});

test('[MPS6] a command that is chosen and sent again has two slots, and executes once', () => {
  const cluster = led();
  const request = cluster.write(0, 'x');
  cluster.delay();
  cluster.crash(0);
  cluster.elect(1);
  cluster.step(2, { type: 'request', requests: [request] });
  cluster.deliverAll();
  expect(cluster.log(2)).toBe('x x');
  expect(cluster.replies).toMatchObject(Array(2).fill({ type: 'done', index: 1 }));
});

test('[MPS7] [MP5] a full window waits, and a new leader proposes all of it in one message', () => {
  const cluster = led();
  for (let i = 0; i <= limits.appendsInFlightMax; i++) cluster.write(0, 'x');
  expect(cluster.state(0).requestQueues.size).toBe(1);
  cluster.delay([0, 1]);
  cluster.crash(0);
  cluster.sent.length = 0;
  cluster.elect(2);
  expect(cluster.sent.filter(({ name, to }) => name === 'Accept' && to === 1)).toHaveLength(1);
  expect(cluster.state(2).decidedUpTo).toBe(limits.appendsInFlightMax);
});

test('[MP2] a promise in pieces counts only when it is whole', () => {
  const cluster = led();
  for (let i = 0; i < 12; i++) {
    cluster.write(0, 'x'.repeat(limits.valueCharactersMax));
    cluster.deliverAll([0, 1]);
  }
  cluster.crash(0);
  cluster.stand(2);
  cluster.promise(2, 1);
  expect(cluster.state(2).multiProposer?.phase).toBe('preparing');
  cluster.deliverAll();
  expect(cluster.state(2).decidedUpTo).toBe(12);
});

test('[MP3] a candidate fetches what a promiser has compacted, in pieces, before it proposes', () => {
  const cluster = led(3, 4);
  for (let i = 0; i < 12; i++) {
    cluster.write(0, 'x'.repeat(limits.valueCharactersMax));
    cluster.deliverAll([0, 1]);
  }
  cluster.sendHeartbeats(0, 1, [0, 1]);
  cluster.crash(0);
  cluster.write(2, 'y');
  cluster.elect(2, [1, 2]);
  expect(cluster.sent.filter(({ name }) => name === 'Snapshot').length).toBeGreaterThan(1);
  cluster.write(2, 'z');
  cluster.deliverAll();
  expect([cluster.state(2).decidedUpTo, cluster.log(2)]).toEqual([14, 'y z']);
});

test('[MP11] a restarted leader follows, keeps its decisions, and needs a new ballot', () => {
  const cluster = led();
  for (const value of ['a', 'b']) {
    cluster.write(0, value);
    cluster.deliverAll();
  }
  cluster.restart(0);
  expect([leaders(cluster), cluster.log(0)]).toEqual([[], 'a']);
  cluster.elect(0);
  expect([cluster.state(0).multiProposer?.ballot, cluster.log(0)]).toEqual([6, 'a b']);
});

test('[MP13] [MP14] a deposed leader answers no read by index, but a stale one while its clock stands still', () => {
  const cluster = led();
  cluster.write(0, 'old');
  cluster.deliverAll();
  read(cluster, 0, 1, 'lease');
  cluster.deliverAll();
  cluster.elect(1, [1, 2]);
  cluster.write(1, 'new');
  cluster.deliverAll([1, 2]);
  cluster.replies.length = 0;
  read(cluster, 0, 2, 'index');
  read(cluster, 0, 3, 'lease');
  expect(cluster.replies).toMatchObject([{ query: 3, served: 'lease', result: { value: 'old' } }]);
  cluster.deliverAll();
  read(cluster, 2, 4, 'index');
  cluster.deliverAll();
  expect(cluster.replies.slice(1)).toMatchObject([
    { type: 'readRefused', query: 2 },
    { query: 4, result: { value: 'new' } },
    { query: 2, result: { value: 'new' } },
  ]);
});

test('a replica that is alone elects itself, and decides', () => {
  const cluster = led(1);
  cluster.write(0, 'x');
  expect(cluster.log(0)).toBe('x');
});

test('[MP15] nothing executes after a stop', () => {
  const cluster = led();
  const command = { op: 'stop', successor: 'next' } as const;
  cluster.step(0, {
    type: 'request',
    requests: [{ client: c(0), seq: 9, ackedBelow: 1, command }],
  });
  cluster.write(0, 'x');
  cluster.deliverAll();
  expect(cluster.replies.at(-1)).toMatchObject({ result: { error: 'epoch-ended' } });
  expect(cluster.noted('epochEnded')).toHaveLength(1);
});
