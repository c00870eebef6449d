/** Multi-Paxos: one ballot for all slots. */
import { expect, test } from 'vitest';
import type { ReadMode } from '#protocols/shared/contract/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { multiPaxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { c } from '../fixtures/ids.ts';
import { Desk } from './desk.ts';

const led = (n = 3, every = 0): Desk => new Desk(multiPaxos, n, { every }).elect(0);
const leaders = (desk: Desk) => desk.all.filter((i) => desk.state(i).role.name === 'leader');
const read = (desk: Desk, i: number, query: number, mode: ReadMode) =>
  desk.step(i, {
    type: 'request',
    requests: [{ client: c(1), query, key: 'k', read: mode, minIndex: 0 }],
  });

test('[MPS1] [MP4] a new leader keeps a reported value in its slot, and fills the gaps with no-ops', () => {
  const desk = led();
  const [a, b] = ['a', 'b', 'c'].map((value) => desk.write(0, value));
  desk.land(desk.flights.findLast(({ to }) => to === 1) ?? expect.fail());
  desk.crash(0);
  desk.drop();
  desk.elect(1);
  for (const request of [a, b])
    desk.step(1, { type: 'request', requests: request ? [request] : [] });
  desk.flow();
  expect(desk.log(1)).toBe('- - c a b');
});

test('[MPS2] [MP7] a chosen slot above a gap is neither executed nor answered', () => {
  const desk = led();
  desk.write(0, 'a');
  desk.drop();
  desk.write(0, 'b');
  desk.flow();
  expect([desk.state(0).decided.has(2), desk.log(0), desk.replies]).toEqual([true, '', []]);
  desk.beat(0, 4);
  expect(desk.log(0)).toBe('a b');
});

test('[MPS3] [MP1] [MP8] [MP9] the old leader is refused, steps down, and its leftovers get new slots', () => {
  const desk = led();
  desk.write(0, 'old');
  desk.drop();
  desk.elect(1, [1, 2]);
  desk.write(1, 'new');
  desk.flow([1, 2]);
  desk.write(0, 'older');
  desk.flow();
  expect(desk.noted('steppedDown')).toMatchObject([{ ballot: 3, reason: 'outbid' }]);
  expect(leaders(desk)).toEqual([1]);
  desk.beat(1, 2);
  expect(desk.all.map((i) => desk.log(i))).toEqual(Array(3).fill('new old+older'));
});

test('[MP8] a leader that learns another value for its slot announces nothing more', () => {
  const desk = led(5);
  desk.write(0, 'old');
  desk.flights = desk.flights.filter(({ to }) => to === 1);
  desk.flow();
  desk.elect(2, [2, 3, 4]);
  desk.write(2, 'new');
  desk.flow([2, 3, 4]);
  const votes = desk
    .state(2)
    .decided.entries()
    .map(([, vote]) => vote);
  desk.land({ from: 2, to: 0, name: '', message: { type: 'Decided', votes, decidedUpTo: 1 } });
  desk.beat(0, 1, [0, 1]);
  expect([desk.log(0), desk.log(1), leaders(desk)]).toEqual(['new', '', [2]]);
});

test('[MPS4] [MP10] candidates that ask at every timeout depose no leader that is heard', () => {
  const desk = led(5);
  for (let i = 0; i < 20; i++) {
    desk.ring(1 + (i % 2), timers.election);
    desk.flow();
    desk.beat(0);
  }
  expect(desk.noted('electionStarted')).toHaveLength(1);
  for (let i = 0; i < 2; i++) desk.ring(0, timers.checkQuorum);
  expect(desk.noted('steppedDown')).toMatchObject([{ reason: 'quorum-lost' }]);
});

test('[MPS5] [MP6] an acceptance of an earlier ballot of the same leader does not count', () => {
  const desk = new Desk(multiPaxos, 5).elect(1);
  desk.write(1, 'x');
  desk.pass('Accept', 1, 0);
  const late = desk.take('Accepted', 0, 1);
  desk.drop();
  desk.elect(2, [2, 3, 4]);
  desk.write(2, 'y');
  desk.delay([2, 3, 4]);
  desk.drop();
  desk.beat(1, 1, [1, 3]);
  desk.stand(1, [1, 3, 4]);
  desk.promise(1, 3, 4);
  desk.pass('Accept', 1, 3);
  desk.pass('Accepted', 3, 1);
  desk.land(late);
  expect([desk.state(1).multiProposer?.ballot, desk.log(1)]).toEqual([6, '']);
  desk.flow([1, 4]);
  expect(desk.log(1)).toBe('y');
});

test('[MPS6] a command that is chosen and sent again has two slots, and executes once', () => {
  const desk = led();
  const request = desk.write(0, 'x');
  desk.delay();
  desk.crash(0);
  desk.elect(1);
  desk.step(2, { type: 'request', requests: [request] });
  desk.flow();
  expect(desk.log(2)).toBe('x x');
  expect(desk.replies).toMatchObject(Array(2).fill({ type: 'done', index: 1 }));
});

test('[MPS7] [MP5] a full window waits, and a new leader proposes all of it in one message', () => {
  const desk = led();
  for (let i = 0; i <= limits.appendsInFlightMax; i++) desk.write(0, 'x');
  expect(desk.state(0).queues.size).toBe(1);
  desk.delay([0, 1]);
  desk.crash(0);
  desk.sent.length = 0;
  desk.elect(2);
  expect(desk.sent.filter(({ name, to }) => name === 'Accept' && to === 1)).toHaveLength(1);
  expect(desk.state(2).decidedUpTo).toBe(limits.appendsInFlightMax);
});

test('[MP2] a promise in pieces counts only when it is whole', () => {
  const desk = led();
  for (let i = 0; i < 12; i++) desk.write(0, 'x'.repeat(limits.valueCharactersMax));
  desk.delay([0, 1]);
  desk.crash(0);
  desk.stand(2);
  desk.promise(2, 1);
  expect(desk.state(2).multiProposer?.phase).toBe('preparing');
  desk.flow();
  expect(desk.state(2).decidedUpTo).toBe(12);
});

test('[MP3] a candidate fetches what a promiser has compacted, in pieces, before it proposes', () => {
  const desk = led(3, 4);
  for (let i = 0; i < 12; i++) desk.write(0, 'x'.repeat(limits.valueCharactersMax));
  desk.flow([0, 1]);
  desk.beat(0, 1, [0, 1]);
  desk.crash(0);
  desk.write(2, 'y');
  desk.elect(2, [1, 2]);
  expect(desk.sent.filter(({ name }) => name === 'Snapshot').length).toBeGreaterThan(1);
  desk.write(2, 'z');
  desk.flow();
  expect([desk.state(2).decidedUpTo, desk.log(2)]).toEqual([14, 'y z']);
});

test('[MP11] a restarted leader follows, keeps its decisions, and needs a new ballot', () => {
  const desk = led();
  for (const value of ['a', 'b']) {
    desk.write(0, value);
    desk.flow();
  }
  desk.restart(0);
  expect([leaders(desk), desk.log(0)]).toEqual([[], 'a']);
  desk.elect(0);
  expect([desk.state(0).multiProposer?.ballot, desk.log(0)]).toEqual([6, 'a b']);
});

test('[MP13] [MP14] a deposed leader answers no read by index, but a stale one while its clock stands still', () => {
  const desk = led();
  desk.write(0, 'old');
  desk.flow();
  read(desk, 0, 1, 'lease');
  desk.flow();
  desk.elect(1, [1, 2]);
  desk.write(1, 'new');
  desk.flow([1, 2]);
  desk.replies.length = 0;
  read(desk, 0, 2, 'index');
  read(desk, 0, 3, 'lease');
  expect(desk.replies).toMatchObject([{ query: 3, served: 'lease', result: { value: 'old' } }]);
  desk.flow();
  read(desk, 2, 4, 'index');
  desk.flow();
  expect(desk.replies.slice(1)).toMatchObject([
    { type: 'readRefused', query: 2 },
    { query: 4, result: { value: 'new' } },
    { query: 2, result: { value: 'new' } },
  ]);
});

test('a replica that is alone elects itself, and decides', () => {
  const desk = led(1);
  desk.write(0, 'x');
  expect(desk.log(0)).toBe('x');
});

test('[MP15] nothing executes after a stop', () => {
  const desk = led();
  const command = { op: 'stop', successor: 'next' } as const;
  desk.step(0, { type: 'request', requests: [{ client: c(1), seq: 1, ackedBelow: 1, command }] });
  desk.write(0, 'x');
  desk.flow();
  expect(desk.replies.at(-1)).toMatchObject({ result: { error: 'epoch-ended' } });
  expect(desk.noted('epochEnded')).toHaveLength(1);
});
