/** What a guest can do to a fencing printer with a console, or with the command bar. */
import { expect, test } from 'vitest';
import { printerKey } from '#features/printer/program/text.ts';
import { ignoredMs } from '#features/printer/device/office.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { TestOffice } from './office.ts';

const wholePage = (person: number): string =>
  [1, 2, 3, 4, 5].map((n) => `${person}:${n}`).join(', ');

function printPage(office: TestOffice, person: number): void {
  office.print(person);
  office.until(() => office.desk(person).phase === 'done');
  office.pass(500);
}

function forge(office: TestOffice, token: number): void {
  const lines = [{ serial: office.now, number: 1, token }];
  office.printing.office.onSlip(r(2), { epoch: 1, believes: false, lines });
}

test.each([2, 10 ** 12])(
  '[LK13] the false token %d blocks nobody, and names its sender',
  (token) => {
    const office = new TestOffice({ guard: 'fencing' });
    forge(office, token);
    office.pass(500);
    forge(office, token);
    printPage(office, 0);
    expect(office.paper).toBe(`2:1, ${wholePage(0)}`);
    expect(office.printing.office.board.ignored).toEqual({ member: r(2), token });
    office.pass(ignoredMs);
    expect(office.printing.office.board.ignored).toBeNull();
  },
);

test('[LK13] after a false token, the line of a holder that slept is still refused', () => {
  const office = new TestOffice({ guard: 'fencing' });
  office.fallAsleep(0);
  printPage(office, 1);
  forge(office, 99);
  office.pass(500);
  office.desk(0).perform({ type: 'wake' });
  office.pass(500);
  expect(office.paper).toMatch(/2:1, 0:3 refused$/);
});

test('[LK13] a lowered lock costs the next person one line, and nobody is named', () => {
  const office = new TestOffice({ guard: 'fencing', people: 4 });
  printPage(office, 0);
  printPage(office, 0);
  const command = { op: 'put', key: printerKey, value: 'free 0' } as const;
  office.inject({ type: 'request', client: 2, command });
  office.pass(500);
  // Without a watch, this person has never seen the higher token.
  printPage(office, 3);
  const { paper, ignored } = office.printing.office.board;
  expect([paper.refusedLines, paper.lines.at(-1)?.token, ignored]).toEqual([1, 1, null]);
});

test('[LK9] no line waits for the cluster', () => {
  const office = new TestOffice({ guard: 'fencing' });
  office.print(0);
  office.until(() => office.desk(0).token === 1);
  for (const machine of [0, 1, 2]) office.inject({ type: 'crash', machine, write: 'lost' });
  office.pass(6_000);
  expect(office.paper).toBe(wholePage(0));
});
