import { expect, test } from 'vitest';
import { LockBeliefTracker } from '#features/printer/device/belief-tracker.ts';
import { emptyPrinterBoard, printingLimits } from '#features/printer/device/messages.ts';
import {
  describeWatchEvent,
  describeLockHolders,
  overlappingSpansOf,
  describeLockWaiters,
} from '#features/printer/ui/view.ts';
import { layoutPaper, printedSheetsOf } from '#features/printer/ui/printed-pages.ts';
import { PrinterFixture } from '../printer-fixture.ts';
import { r } from '../../../protocols/fixtures/ids.ts';

const seats = [r(0), r(1)];
const people = { seats, all: seats, nameOf: (id: string) => (id === r(0) ? 'Ana' : 'Ben') };

test('a sleeper still believes while the next holder does, and the overlap is shown', () => {
  const beliefs = new LockBeliefTracker();
  beliefs.record(r(0), true, 0);
  beliefs.record(r(1), true, 12_000);
  const board = { ...emptyPrinterBoard, beliefs: beliefs.at(15_000) };
  expect(describeLockHolders(board, people)).toBe(
    'Ana and Ben each believe that they hold the printer.',
  );
  expect(overlappingSpansOf([15_000, 0], [[3_000, 0]])).toEqual([[3_000, 0]]);
  expect(overlappingSpansOf([15_000, 2_900], [[3_000, 0]])).toEqual([]);
});

test('guests who keep changing their claim cannot make the board grow', () => {
  const beliefs = new LockBeliefTracker();
  for (let now = 0; now < 2_000; now++) beliefs.record(r(now % 20), now % 40 < 20, now);
  const lengths = beliefs.at(2_000).map(({ spans }) => spans.length);
  expect(lengths).toEqual(Array(printingLimits.believersMax).fill(printingLimits.spansMax));
  expect(beliefs.at(200_000)).toEqual([]);
});

test('a watch never shows a text that somebody has written', () => {
  const event = { type: 'change', index: 1, key: 'here/rude', value: 'rude 1 1' } as const;
  expect(describeWatchEvent(event, people)).toBe('somebody has overwritten a session');
});

test('pages keep their numbers when old lines are gone, and a refused line is on none', () => {
  const lines = (
    [
      [5, 'printed'],
      [1, 'printed'],
      [1, 'refused'],
      [3, 'mixed'],
    ] as const
  ).map(([number, fate], place) => ({
    place,
    number,
    fate,
    name: '',
    colour: 0,
    token: 0,
  }));
  const sheets = printedSheetsOf({ type: 'paper', lines, pages: 9 });
  expect(sheets.map((sheet) => [sheet.page, sheet.lines.length, sheet.state])).toEqual([
    [8, 1, null],
    [9, 2, 'mixed'],
  ]);
});

test('while a holder sleeps, the board counts down to the takeover', () => {
  const fixture = new PrinterFixture();
  const sentence = (): string => describeLockWaiters(fixture.printing.printServer.board, people);
  fixture.fallAsleep(2);
  fixture.print(0, 1);
  fixture.pass(3_500);
  expect(sentence()).toBe(
    'Ana and 1 other wait. Without a renewal, the lock passes on in 9\u00a0s.',
  );
  fixture.printClient(0).perform({ type: 'cancel' });
  fixture.pass(1_000);
  expect(sentence()).toMatch(/^Ben waits\. .* 8\u00a0s\.$/);
  fixture.until(() => fixture.paper.endsWith('1:1'));
  expect(sentence()).toBe('');
});

test('a refused line that a hostile tab repeats is drawn once', () => {
  const line = { place: 1, name: 'Ana', colour: 0, number: 1, token: 1, fate: 'refused' } as const;
  expect(layoutPaper({ type: 'paper', lines: [line, line], pages: 0 }).refused).toEqual([line]);
});
