import { expect, test } from 'vitest';
import { StreamingTable } from './streaming-table.ts';

test('each row is printed at once, and the head again only if the columns change', () => {
  const table = new StreamingTable();
  expect(table.linesOf({ subject: 'raft', rate: 120 })).toEqual([
    '  subject             rate',
    '  raft                 120',
  ]);
  expect(table.linesOf({ subject: 'multipaxos', rate: 7 })).toEqual(['  multipaxos             7']);
  expect(table.linesOf({ subject: 'vr', rate: 1_200_000 })).toEqual([
    '  subject              rate',
    '  vr                1200000',
  ]);
});
