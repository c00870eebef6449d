/** What a guest can do to a fencing printer with a console, or with the command bar. */
import { expect, test } from 'vitest';
import { printerLockKey } from '#features/printer/program/lock-encoding.ts';
import { falseTokenBanMs } from '#features/printer/device/print-server.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { PrinterFixture } from './printer-fixture.ts';

const wholePage = (person: number): string =>
  [1, 2, 3, 4, 5].map((n) => `${person}:${n}`).join(', ');

function printPage(fixture: PrinterFixture, person: number): void {
  fixture.print(person);
  fixture.until(() => fixture.printClient(person).phase === 'done');
  fixture.pass(500);
}

function forge(fixture: PrinterFixture, token: number): void {
  const lines = [{ serial: fixture.now, number: 1, token }];
  fixture.printing.printServer.onRequest(r(2), { epoch: 1, believes: false, lines });
}

test.each([2, 10 ** 12])(
  '[LK13] the false token %d blocks nobody, and names its sender',
  (token) => {
    const fixture = new PrinterFixture({ guard: 'fencing' });
    forge(fixture, token);
    fixture.pass(500);
    forge(fixture, token);
    printPage(fixture, 0);
    expect(fixture.paper).toBe(`2:1, ${wholePage(0)}`);
    expect(fixture.printing.printServer.board.ignored).toEqual({ member: r(2), token });
    fixture.pass(falseTokenBanMs);
    expect(fixture.printing.printServer.board.ignored).toBeNull();
  },
);

test('[LK13] after a false token, the line of a holder that slept is still refused', () => {
  const fixture = new PrinterFixture({ guard: 'fencing' });
  fixture.fallAsleep(0);
  printPage(fixture, 1);
  forge(fixture, 99);
  fixture.pass(500);
  fixture.printClient(0).perform({ type: 'wake' });
  fixture.pass(500);
  expect(fixture.paper).toMatch(/2:1, 0:3 refused$/);
});

test('[LK13] a lowered lock costs the next person one line, and nobody is named', () => {
  const fixture = new PrinterFixture({ guard: 'fencing', people: 4 });
  printPage(fixture, 0);
  printPage(fixture, 0);
  const command = { op: 'put', key: printerLockKey, value: 'free 0' } as const;
  fixture.inject({ type: 'request', client: 2, command });
  fixture.pass(500);
  // Without a watch, this person has never seen the higher token.
  printPage(fixture, 3);
  const { paper, ignored } = fixture.printing.printServer.board;
  expect([paper.refusedLines, paper.lines.at(-1)?.token, ignored]).toEqual([1, 1, null]);
});

test('[LK9] no line waits for the cluster', () => {
  const fixture = new PrinterFixture({ guard: 'fencing' });
  fixture.print(0);
  fixture.until(() => fixture.printClient(0).token === 1);
  for (const machine of [0, 1, 2]) fixture.inject({ type: 'crash', machine, write: 'lost' });
  fixture.pass(6_000);
  expect(fixture.paper).toBe(wholePage(0));
});
