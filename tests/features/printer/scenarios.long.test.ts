/** The scenarios of the lock. LKS6 and LKS7 are about Raft's own clocks: see simulator/clocks.long.test.ts. */
import { describe, expect, test } from 'vitest';
import { lockStateOf, printerLockKey } from '#features/printer/program/lock-encoding.ts';
import { logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { PrinterFixture } from './printer-fixture.ts';

const slow = { rate: 0.01, offsetMs: 0 } as const;

const takesIn = ({ simulation }: PrinterFixture) =>
  simulation.clients.history.filter(
    ({ command }) => command.op === 'cas' && lockStateOf(command.value).type === 'held',
  );

test('[LKS1] five take a free lock at once: one token, four mismatches', () => {
  const fixture = new PrinterFixture({ waitsAtRandom: false, world: { nodes: 5 } });
  fixture.print(0, 1, 2, 3, 4);
  fixture.pass(500);
  expect(
    takesIn(fixture)
      .map(({ result }) => result?.ok)
      .sort(),
  ).toEqual([false, false, false, false, true]);
  expect(fixture.printing.printClients.flatMap(({ token }) => token ?? [])).toEqual([1]);
});

test('[LK8] with the random wait, the others hear of the winner before they ask', () => {
  const fixture = new PrinterFixture({ world: { nodes: 5 } });
  fixture.print(0, 1, 2, 3, 4);
  fixture.pass(2_000);
  expect(takesIn(fixture).length).toBeLessThan(3);
  expect(fixture.lockAt(0)).toMatchObject({ type: 'held', token: 1 });
});

test.each([
  ['with a watch', 1],
  ['by polling', 3],
])('[LKS2] the holder’s tab closes: a waiter %s has the lock after T', (_, waiter) => {
  const fixture = new PrinterFixture({ people: 4 });
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).token === 1);
  fixture.inject({ type: 'vanish', client: 0 });
  fixture.print(waiter);
  const waited = fixture.until(() => fixture.printClient(waiter).token === 2);
  expect(waited / fixture.ttl).toBeGreaterThan(0.99);
  expect(waited / fixture.ttl).toBeLessThan(1.15);
});

describe.each(bySuiteSize({ quick: ['raft'] as const, full: protocolRows(logProtocols) }))(
  'under %s',
  (protocol) => {
    test.each([
      ['lock', 'mixed'],
      ['fencing', 'refused'],
    ] as const)('[LKS3] with the %s, the line of a holder that slept is %s', (guard, fate) => {
      const fixture = new PrinterFixture({ protocol, guard, world: { nodes: 4 } });
      fixture.fallAsleep(0);
      fixture.print(1);
      fixture.printClient(0).perform({ type: 'wakeOnNextPage' });
      fixture.until(() => fixture.printClient(1).phase === 'done');
      fixture.pass(100);
      expect(fixture.paper).toBe(`0:1, 0:2, 1:1, 1:2, 0:3 ${fate}, 1:3, 1:4, 1:5`);
      expect([fixture.printClient(0).phase, fixture.violated]).toEqual(['lost', null]);
    });
  },
);

test('[LK12] a pause at any moment of a line does the same as falling asleep', () => {
  const fixture = new PrinterFixture();
  fixture.print(0);
  fixture.until(() => fixture.paper === '0:1');
  fixture.inject({ type: 'pause', machine: 0 });
  fixture.print(1);
  fixture.until(() => fixture.paper.endsWith('1:1'));
  fixture.inject({ type: 'wake', machine: 0 });
  fixture.pass(100);
  expect(fixture.paper).toBe('0:1, 1:1, 0:2 mixed');
});

test('[LKS4] the leader crashes while the lock is held: the same holder and token', () => {
  const fixture = new PrinterFixture();
  const leader = fixture.simulation.leader();
  const holder = (leader + 1) % 3;
  fixture.print(holder);
  fixture.until(() => fixture.printClient(holder).token === 1);
  const before = fixture.lockAt(holder);
  fixture.print((leader + 2) % 3);
  fixture.inject({ type: 'crash', machine: leader, write: 'lost' });
  fixture.until(() => JSON.stringify(fixture.lockAt(holder)) !== JSON.stringify(before));
  expect(fixture.lockAt(holder)).toEqual({ ...before, beat: 1 });
  fixture.until(() => fixture.printClient(holder).phase !== 'printing');
  expect(fixture.printClient(holder).phase).toBe('done');
});

test('[LKS5] no quorum for 2 T: the holder gives up by itself, and nobody else gets the lock', () => {
  const fixture = new PrinterFixture();
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).token === 1);
  fixture.print(1);
  fixture.cutOff(1);
  fixture.cutOff(2);
  fixture.pass(0.8 * fixture.ttl);
  expect(fixture.printClient(0).token).toBeNull();
  fixture.pass(1.2 * fixture.ttl);
  expect(fixture.printing.printClients.map(({ token }) => token)).toEqual([null, null, null]);
  expect(fixture.printClient(1).phase).toBe('waiting');
});

test('[LK4] without renewals, a lease ends 0.8 T after its take was sent', () => {
  const fixture = new PrinterFixture({ waitsAtRandom: false });
  fixture.printClient(0).perform({ type: 'sleep', line: 1 });
  fixture.print(0);
  fixture.pass(0.8 * fixture.ttl - 1);
  expect(fixture.printClient(0).token).toBe(1);
  fixture.pass(1);
  expect(fixture.printClient(0).token).toBeNull();
});

test('[LK6] a program stops holding the lock when it sends the release, not at the answer', () => {
  const fixture = new PrinterFixture();
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).phase === 'done');
  expect([fixture.lockAt(0).type, fixture.printClient(0).token]).toEqual(['held', null]);
});

test('[LKI2] a slow clock makes two holders, and the fence still keeps the order', () => {
  const fixture = new PrinterFixture({ guard: 'fencing' });
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).token === 1);
  fixture.inject({ type: 'clock', machine: 0, clock: slow });
  fixture.print(1);
  fixture.until(() => fixture.paper === '1:1');
  expect([fixture.printClient(0).token, fixture.printClient(1).token]).toEqual([1, 2]);
  fixture.inject({ type: 'clock', machine: 0, clock: { ...slow, rate: 10 } });
  fixture.pass(200);
  expect(fixture.paper).toMatch(/^1:1, 0:1 refused/);
});

test('[LK11] a printer without its state reads the token through the log before it prints', () => {
  const fixture = new PrinterFixture({ guard: 'fencing' });
  fixture.fallAsleep(0);
  fixture.print(1);
  fixture.until(() => fixture.printClient(1).token === 2);
  fixture.printing.wipePrinter();
  fixture.printClient(0).perform({ type: 'wake' });
  fixture.pass(fixture.ttl);
  expect(fixture.paper).toMatch(/0:3 refused/);
  expect(fixture.paper).not.toMatch(/0:\d(,|$)/);
});

test('[LK11] a line from an earlier store is refused, and a repeated line prints once', () => {
  const { printServer } = new PrinterFixture().printing;
  const line = { serial: 1, number: 1, token: 9 };
  for (const [epoch, serial] of [
    [0, 1],
    [1, 2],
    [1, 2],
    [2, 3],
  ] as const) {
    printServer.onRequest(r(0), { epoch, believes: false, lines: [{ ...line, serial }] });
  }
  expect(printServer.board.paper.lines.map(({ fate }) => fate)).toEqual(['refused', 'printed']);
});

test('a text that a person has put into the key is taken over after T, with a higher token', () => {
  const fixture = new PrinterFixture();
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).phase === 'done');
  fixture.pass(500);
  fixture.inject({
    type: 'request',
    client: 2,
    command: { op: 'put', key: printerLockKey, value: '?' },
  });
  fixture.pass(500);
  fixture.print(1);
  expect(fixture.until(() => fixture.printClient(1).token === 2)).toBeGreaterThan(
    0.9 * fixture.ttl,
  );
});

test('[LKS8] a watcher is cut off: its watch is silent while sessions end, and then catches up', () => {
  const fixture = new PrinterFixture({ world: { nodes: 5 } });
  const { printClients } = fixture.printing;
  const onWall = () => fixture.printing.printServer.board.here.map((id) => parseInt(id, 16));
  for (const printClient of printClients) printClient.perform({ type: 'openSession' });
  fixture.until(() => onWall().length === 5);
  const [sleeper = 0, watcher = 0] = [0, 1, 2].filter((one) => one !== fixture.simulation.leader());
  fixture.inject({ type: 'pause', machine: sleeper });
  fixture.cutOff(watcher);
  fixture.pass(100);
  const before = fixture.printClient(watcher).view.watch;
  const waited = fixture.until(() => onWall().length === 3);
  expect(waited / fixture.ttl).toBeGreaterThan(0.7);
  expect(waited / fixture.ttl).toBeLessThan(1.6);
  expect(before?.here).toHaveLength(5);
  expect(fixture.printClient(watcher).view.watch).toEqual(before);
  fixture.cutOff(watcher, null);
  fixture.until(() => onWall().includes(watcher));
  expect(fixture.printClient(watcher).view.watch?.here).toHaveLength(4);
  expect(fixture.violated).toBeNull();
});
