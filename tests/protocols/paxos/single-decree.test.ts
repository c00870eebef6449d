/** Single-decree Paxos with three replicas. Ballots 1 and 4 are those of replica 1, 2 and 5 of replica 2, 3 of replica 0. */
import { expect, test } from 'vitest';
import { paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { Desk } from './desk.ts';
import { shownPut } from '../fixtures/ids.ts';

/** Replica 1 has its promises for ballot 1, and has accepted x itself. */
function proposedX(): Desk {
  const desk = new Desk(paxos, 3);
  desk.write(1, 'x');
  desk.promise(1, 0);
  return desk;
}

/** Then replica 2 gets the promise of 0 for ballot 2, and accepts y itself. */
function proposedY(desk = proposedX()): Desk {
  desk.write(2, 'y');
  desk.promise(2, 0);
  return desk;
}

/** Then replica 0 runs ballot 3 for z, with replica 1. */
function thirdBallot(desk: Desk): string {
  desk.drop();
  desk.write(0, 'z');
  desk.flow([0, 1]);
  return desk.log(0);
}

test('[SPS1] one request: its proposer knows after four delays and 4(n − 1) messages, the others after five', () => {
  const desk = new Desk(paxos, 3);
  desk.write(1, 'x');
  for (let i = 0; i < 3; i++) desk.delay();
  expect([desk.log(1), desk.sent.length]).toEqual(['', 8]);
  desk.delay();
  expect([desk.log(1), desk.log(0), desk.replies.length]).toEqual(['x', '', 1]);
  desk.delay();
  expect(desk.log(0)).toBe('x');
});

test('[SPS2] [SP4] [SP9] a chosen value that nobody knows is proposed again', () => {
  const desk = proposedX();
  desk.pass('Accept', 1, 0);
  desk.crash(1);
  desk.drop();
  desk.write(2, 'y');
  desk.flow();
  expect(desk.noted('inherited')).toMatchObject([
    { wanted: shownPut('k', 'y'), value: shownPut('k', 'x'), acceptedIn: 1 },
  ]);
  expect(desk.log(0)).toBe('x y');
});

test('[SPS3] [SP4] of two reported values, that of the higher ballot wins', () => {
  const desk = proposedY();
  desk.pass('Accept', 2, 0);
  expect(thirdBallot(desk)).toMatch(/^y /);
});

test('[SPS4] a value that was never chosen may still win', () => {
  expect(thirdBallot(proposedY())).toMatch(/^x /);
});

test('[SPS5] [SP7] two proposers that never wait decide nothing in 100 ballots; back-off ends the duel', () => {
  const desk = new Desk(paxos, 5);
  desk.write(1, 'x');
  desk.write(2, 'y');
  const waits: (readonly number[])[] = [];
  for (let turn = 0; desk.noted('prepared').length < 100; turn++) {
    desk.delay();
    if (turn % 2 === 0) waits.push(desk.wait);
    desk.ring(1 + (turn % 2), timers.retry);
  }
  expect(desk.all.map((i) => desk.log(i)).join('')).toBe('');
  expect(waits.slice(0, 5)).toEqual(
    [300, 600, 1_200, 2_400, 2_400].map((least) => [least, 2 * least]),
  );
  desk.flow();
  expect(desk.log(0).split(' ').sort()).toEqual(['x', 'y']);
});

test.each([
  ['[SPS6] [SP2] an Accept below the promise is refused', false],
  ['[SPS7] [SP1] a promise outlasts a crash', true],
])('%s', (_, restarts) => {
  const desk = proposedY();
  if (restarts) desk.restart(0);
  desk.pass('Accept', 1, 0);
  expect(desk.take('Refused', 0, 1).message).toMatchObject({ ballot: 1, promised: 2 });
  expect(desk.state(0).accepted.size).toBe(0);
});

test('[SP2] an acceptor accepts a ballot whose Prepare it has not seen, and promises it', () => {
  const desk = proposedX();
  desk.pass('Accept', 1, 2);
  expect([desk.state(2).accepted.get(1)?.ballot, desk.state(2).promises.get(1)]).toEqual([1, 1]);
});

test('[SPS8] [SP3] [SP6] a repeated promise or acceptance counts once', () => {
  const desk = new Desk(paxos, 5);
  desk.write(1, 'x');
  for (const [question, answer] of [
    ['Prepare', 'Promise'],
    ['Accept', 'Accepted'],
  ] as const) {
    desk.pass(question, 1, 0, 2);
    const one = desk.take(answer, 0, 1);
    const other = desk.take(answer, 2, 1);
    const before = desk.sent.length;
    for (let i = 0; i < 3; i++) desk.land(one);
    expect(desk.sent).toHaveLength(before);
    desk.land(other);
  }
  expect(desk.log(1)).toBe('x');
});

test('[SPS9] [SP3] a promise for an earlier ballot does not count', () => {
  const desk = new Desk(paxos, 3);
  desk.write(1, 'x');
  desk.pass('Prepare', 1, 0);
  desk.ring(1, timers.retry);
  desk.pass('Promise', 0, 1);
  expect(desk.state(1).proposer).toMatchObject({ ballot: 4, phase: 'preparing' });
});

test('[SP5] a promise that comes after the quorum changes nothing', () => {
  const desk = proposedY();
  desk.promise(2, 1);
  desk.flow();
  expect(desk.log(0)).toBe('y x');
});

test('[SPS10] after a restart, a proposer takes a new ballot, which finds its old value', () => {
  const desk = proposedX();
  desk.pass('Accept', 1, 0);
  desk.drop();
  desk.restart(1);
  desk.write(1, 'y');
  desk.flow();
  expect(desk.noted('inherited')).toMatchObject([{ ballot: 4, value: shownPut('k', 'x') }]);
  expect(desk.log(2)).toBe('x y');
});

test('[SPS11] [SP9] three replicas ask at once: three slots, and each request executes once', () => {
  const desk = new Desk(paxos, 3);
  for (const i of desk.all) desk.write(i, 'zxy'.charAt(i));
  desk.flow();
  expect(desk.log(0).split(' ').sort()).toEqual(['x', 'y', 'z']);
  expect(desk.replies).toHaveLength(3);
});

test('[SP8] an acceptor whose vote stays undecided runs a ballot, and finishes what was begun', () => {
  const desk = proposedX();
  desk.pass('Accept', 1, 0);
  desk.crash(1);
  desk.drop();
  for (let i = 0; i < 8; i++) desk.ring(0, timers.poll);
  desk.flow();
  expect(desk.log(2)).toBe('x');
});

test('a replica with a damaged disk does not vote', () => {
  const desk = proposedX();
  desk.disks[0]?.set('promise/0000000000000001', 'one');
  desk.restart(0);
  desk.pass('Accept', 1, 0);
  expect(desk.state(0).stopped).toContain('promise/');
  expect(desk.flights.filter(({ from }) => from === 0)).toEqual([]);
});
