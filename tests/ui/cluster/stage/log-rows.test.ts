import { expect, it } from 'vitest';
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import { logColumns } from '#ui/cluster/stage/log/columns.ts';
import { logRows, versionLabelsOf } from '#ui/cluster/stage/log/log-rows.ts';
import { logEntryFixture, testMemberId, seatFixture, summaryFixture } from '../model/fixtures.ts';
import { present } from '../../../setup/present.ts';

const log = (...terms: number[]) => terms.map((term, i) => logEntryFixture(i + 1, term));

it('gives a row to each index of the longest log and a cell to each replica', () => {
  const long = seatFixture(0, {
    summary: summaryFixture({ lastIndex: 3, commitIndex: 2, log: log(1, 1, 2) }),
  });
  const short = seatFixture(1, {
    summary: summaryFixture({ lastIndex: 1, commitIndex: 1, log: log(1) }),
  });
  const rows = logRows([long, short], 10);
  expect(rows.map((row) => row.index)).toEqual([1, 2, 3]);
  expect(rows[2]?.cells).toEqual([
    { kind: 'entry', entry: logEntryFixture(3, 2), committed: false, version: 0 },
    { kind: 'none' },
  ]);
});

it('shows the end of a log that is longer than the table', () => {
  const seat = seatFixture(0, {
    summary: summaryFixture({ lastIndex: 40, log: [logEntryFixture(40, 2)] }),
  });
  const rows = logRows([seat], 5);
  expect(rows.map((row) => row.index)).toEqual([36, 37, 38, 39, 40]);
});

it('distinguishes an entry that is held but not shown from a missing one', () => {
  const seat = seatFixture(0, {
    summary: summaryFixture({ lastIndex: 3, commitIndex: 2, log: [logEntryFixture(3, 2)] }),
  });
  const cells = logRows([seat, seatFixture(1, { summary: null })], 5).map((row) => row.cells);
  expect(cells[0]).toEqual([{ kind: 'older', committed: true }, { kind: 'none' }]);
});

const put = (value: string, over: Partial<EntrySummary> = {}): EntrySummary => ({
  ...logEntryFixture(1, 1),
  batch: { command: { op: 'put', key: 'lunch', value } },
  ...over,
});
const noop = put('', { kind: 'noop', batch: {} });
const digest = put('', { batch: { label: '#12ab' } });
const withMore = put('soup', { batch: { ...put('soup').batch, more: 2 } });
const hidden = (writer: number) => put('(hidden)', { writer: testMemberId(writer) });

it.each<[string, EntrySummary[], number, string]>([
  ['equal commands', [put('soup'), put('soup')], 1, '- -'],
  ['one command in two terms', [put('soup'), put('soup', { term: 2 })], 1, '- -'],
  ['a command and a digest', [put('soup'), digest], 1, '- -'],
  ['two values', [put('soup'), put('pizza'), put('soup')], 2, 'soup pizza soup'],
  ['a command and a no-op', [put('soup'), noop], 2, 'soup no-op'],
  ['a value that is too long', [put('soup'), put('spaghetti')], 2, 'soup B'],
  ['batches that begin alike', [put('soup'), withMore], 2, 'soup soup +2'],
  ['hidden values of two writers', [hidden(2), hidden(1)], 2, 'B A'],
  ['a value that is a letter', [put('A'), put('1234567890')], 2, 'A B'],
])('cells have whole words, and only where replicas differ: %s', (_, entries, versions, words) => {
  const seats = entries.map((entry, i) =>
    seatFixture(i, { summary: summaryFixture({ lastIndex: 1, log: [entry] }) }),
  );
  const row = present(logRows(seats, 5)[0]);
  const values = versionLabelsOf(row, { charactersMax: 7, empty: 'no-op' });
  const names = row.cells.map(
    (cell) => (cell.kind === 'entry' && values[cell.version]?.name) || '-',
  );
  expect([row.versions.length, names.join(' ')]).toEqual([versions, words]);
});

it.each([
  ['a phone', 318, 5, false],
  ['a phone', 318, 7, true],
  ['a laptop', 500, 7, false],
  ['a laptop', 500, 13, true],
  ['a wall', 1_000, 31, true],
])('on %s of %i px, %i logs fit beside their commands', (_, width, n, isUpright) => {
  const columns = logColumns(width, Array<string>(n).fill('Bot 1'), { index: 99, mark: 'v1' });
  expect(columns.indexPx + columns.commandPx + n * columns.cellPx).toBeLessThanOrEqual(width);
  expect(columns.isUpright).toBe(isUpright);
});

it('has no row before the first entry', () => {
  expect(logRows([seatFixture(0)], 5)).toEqual([]);
  expect(logRows([], 5)).toEqual([]);
});
