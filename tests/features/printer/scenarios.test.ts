/** The scenarios of the lock. LKS6 and LKS7 are about Raft's own clocks: see simulator/clocks.test.ts. */
import { describe, expect, test } from 'vitest';
import { printerKey } from '#features/printer/program/text.ts';
import { withLog } from '../../protocols/fixtures/harnesses.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { size } from '../../setup/size.ts';
import { TestOffice } from './office.ts';

const slow = { rate: 0.01, offsetMs: 0 } as const;

test('[LKS1] five take a free lock at once: one token, four mismatches', () => {
  const office = new TestOffice({ waitsAtRandom: false, world: { nodes: 5 } });
  office.print(0, 1, 2, 3, 4);
  office.pass(500);
  const takes = office.simulation.clients.history.filter(({ command }) => command.op === 'cas');
  expect(takes.map(({ result }) => result?.ok).sort()).toEqual([false, false, false, false, true]);
  expect(office.printing.desks.flatMap(({ token }) => token ?? [])).toEqual([1]);
});

test('[LK8] with the random wait, the others hear of the winner before they ask', () => {
  const office = new TestOffice({ world: { nodes: 5 } });
  office.print(0, 1, 2, 3, 4);
  office.pass(2_000);
  const takes = office.simulation.clients.history.filter(({ command }) => command.op === 'cas');
  expect(takes.length).toBeLessThan(3);
  expect(office.lockAt(0)).toMatchObject({ type: 'held', token: 1 });
});

test.each([
  ['with a watch', 1],
  ['by polling', 3],
])('[LKS2] the holder’s tab closes: a waiter %s has the lock after T', (_, waiter) => {
  const office = new TestOffice({ people: 4 });
  office.print(0);
  office.until(() => office.desk(0).token === 1);
  office.inject({ type: 'vanish', client: 0 });
  office.print(waiter);
  const waited = office.until(() => office.desk(waiter).token === 2);
  expect(waited / office.ttl).toBeGreaterThan(0.99);
  expect(waited / office.ttl).toBeLessThan(1.15);
});

describe.each(size({ quick: ['raft'] as const, full: withLog }))('under %s', (protocol) => {
  test.each([
    ['lock', 'mixed'],
    ['fencing', 'refused'],
  ] as const)('[LKS3] with the %s, the line of a holder that slept is %s', (guard, fate) => {
    const office = new TestOffice({ protocol, guard, world: { nodes: 4 } });
    office.fallAsleep(0);
    office.print(1);
    office.desk(0).perform({ type: 'wakeOnNextPage' });
    office.until(() => office.desk(1).phase === 'done');
    office.pass(100);
    expect(office.paper).toBe(`0:1, 0:2, 1:1, 1:2, 0:3 ${fate}, 1:3, 1:4, 1:5`);
    expect([office.desk(0).phase, office.violated]).toEqual(['lost', null]);
  });
});

test('[LK12] a pause at any moment of a line does the same as falling asleep', () => {
  const office = new TestOffice();
  office.print(0);
  office.until(() => office.paper === '0:1');
  office.inject({ type: 'pause', machine: 0 });
  office.print(1);
  office.until(() => office.paper.endsWith('1:1'));
  office.inject({ type: 'wake', machine: 0 });
  office.pass(100);
  expect(office.paper).toBe('0:1, 1:1, 0:2 mixed');
});

test('[LKS4] the leader crashes while the lock is held: the same holder and token', () => {
  const office = new TestOffice();
  const leader = office.simulation.leader();
  const holder = (leader + 1) % 3;
  office.print(holder);
  office.until(() => office.desk(holder).token === 1);
  const before = office.lockAt(holder);
  office.print((leader + 2) % 3);
  office.inject({ type: 'crash', machine: leader, write: 'lost' });
  office.until(() => JSON.stringify(office.lockAt(holder)) !== JSON.stringify(before));
  expect(office.lockAt(holder)).toEqual({ ...before, beat: 1 });
  office.until(() => office.desk(holder).phase !== 'printing');
  expect(office.desk(holder).phase).toBe('done');
});

test('[LKS5] no quorum for 2 T: the holder gives up by itself, and nobody else gets the lock', () => {
  const office = new TestOffice();
  office.print(0);
  office.until(() => office.desk(0).token === 1);
  office.print(1);
  office.cutOff(1);
  office.cutOff(2);
  office.pass(0.8 * office.ttl);
  expect(office.desk(0).token).toBeNull();
  office.pass(1.2 * office.ttl);
  expect(office.printing.desks.map(({ token }) => token)).toEqual([null, null, null]);
  expect(office.desk(1).phase).toBe('waiting');
});

test('[LK4] without renewals, a lease ends 0.8 T after its take was sent', () => {
  const office = new TestOffice({ waitsAtRandom: false });
  office.desk(0).perform({ type: 'sleep', line: 1 });
  office.print(0);
  office.pass(0.8 * office.ttl - 1);
  expect(office.desk(0).token).toBe(1);
  office.pass(1);
  expect(office.desk(0).token).toBeNull();
});

test('[LK6] a program stops holding the lock when it sends the release, not at the answer', () => {
  const office = new TestOffice();
  office.print(0);
  office.until(() => office.desk(0).phase === 'done');
  expect([office.lockAt(0).type, office.desk(0).token]).toEqual(['held', null]);
});

test('[LKI2] a slow clock makes two holders, and the fence still keeps the order', () => {
  const office = new TestOffice({ guard: 'fencing' });
  office.print(0);
  office.until(() => office.desk(0).token === 1);
  office.inject({ type: 'clock', machine: 0, clock: slow });
  office.print(1);
  office.until(() => office.paper === '1:1');
  expect([office.desk(0).token, office.desk(1).token]).toEqual([1, 2]);
  office.inject({ type: 'clock', machine: 0, clock: { ...slow, rate: 10 } });
  office.pass(200);
  expect(office.paper).toMatch(/^1:1, 0:1 refused/);
});

test('[LK11] a printer without its state reads the token through the log before it prints', () => {
  const office = new TestOffice({ guard: 'fencing' });
  office.fallAsleep(0);
  office.print(1);
  office.until(() => office.desk(1).token === 2);
  office.printing.wipePrinter();
  office.desk(0).perform({ type: 'wake' });
  office.pass(office.ttl);
  expect(office.paper).toMatch(/0:3 refused/);
  expect(office.paper).not.toMatch(/0:\d(,|$)/);
});

test('[LK11] a line from an earlier store is refused, and a repeated line prints once', () => {
  const { office } = new TestOffice().printing;
  const line = { serial: 1, number: 1, token: 9 };
  for (const [epoch, serial] of [
    [0, 1],
    [1, 2],
    [1, 2],
    [2, 3],
  ] as const) {
    office.onSlip(r(0), { epoch, believes: false, lines: [{ ...line, serial }] });
  }
  expect(office.board.paper.lines.map(({ fate }) => fate)).toEqual(['refused', 'printed']);
});

test('a text that a person has put into the key is taken over after T, with a higher token', () => {
  const office = new TestOffice();
  office.print(0);
  office.until(() => office.desk(0).phase === 'done');
  office.pass(500);
  office.inject({
    type: 'request',
    client: 2,
    command: { op: 'put', key: printerKey, value: '?' },
  });
  office.pass(500);
  office.print(1);
  expect(office.until(() => office.desk(1).token === 2)).toBeGreaterThan(0.9 * office.ttl);
});

test('[LKS8] a watcher is cut off: its watch is silent while sessions end, and then catches up', () => {
  const office = new TestOffice({ world: { nodes: 5 } });
  const { desks } = office.printing;
  const onWall = () => office.printing.office.board.here.map((id) => parseInt(id, 16));
  for (const desk of desks) desk.perform({ type: 'arrive' });
  office.until(() => onWall().length === 5);
  const [sleeper = 0, watcher = 0] = [0, 1, 2].filter((one) => one !== office.simulation.leader());
  office.inject({ type: 'pause', machine: sleeper });
  office.cutOff(watcher);
  office.pass(100);
  const before = office.desk(watcher).view.watch;
  const waited = office.until(() => onWall().length === 3);
  expect(waited / office.ttl).toBeGreaterThan(0.7);
  expect(waited / office.ttl).toBeLessThan(1.6);
  expect(before?.here).toHaveLength(5);
  expect(office.desk(watcher).view.watch).toEqual(before);
  office.cutOff(watcher, null);
  office.until(() => onWall().includes(watcher));
  expect(office.desk(watcher).view.watch?.here).toHaveLength(4);
  expect(office.violated).toBeNull();
});
