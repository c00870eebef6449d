import { crc32 as zlibCrc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { crc32OfText } from '#runtime/tab/storage/checksum.ts';
import {
  journalBodiesOf,
  journalBodyCharactersMax,
  compactedJournalBodies,
  parseJournal,
  createJournalRecord,
  type JournalRecord,
} from '#runtime/tab/storage/journal.ts';
import type { Write } from '#protocols/shared/contract/replica.ts';
import { deleteRangeWrite, logEntryKey, putWrite } from '../host/storage/storage-entries.ts';
import { nonEmpty } from '../../setup/present.ts';

const cluster = 'c'.repeat(64);

/** A journal of one record per element of `calls`, from number `base` on. */
function journal(calls: readonly (readonly Write[])[], base = 0): JournalRecord[] {
  return calls.map((writes, position) =>
    createJournalRecord({ cluster, base, number: base + position }, JSON.stringify(writes)),
  );
}
const numbered = (records: readonly unknown[], base = 0): number[] =>
  records.map((_, position) => base + position);

describe('checksum', () => {
  test('is the standard CRC-32', () => {
    expect(crc32OfText('123456789')).toBe(0xcbf43926);
    expect(crc32OfText('')).toBe(0);
  });

  test('agrees with zlib for any text', async () => {
    const text = fc.string({ unit: 'grapheme', maxLength: 200 });
    await fc.assert(
      fc.property(text, (any) => {
        expect(crc32OfText(any)).toBe(zlibCrc32(Buffer.from(any)));
      }),
    );
  });
});

describe('a journal', () => {
  const calls = [
    [putWrite('term', 1), putWrite('vote', 'ana')],
    [putWrite(logEntryKey(1), 'a'), putWrite(logEntryKey(2), 'b'), putWrite(logEntryKey(3), 'c')],
    [deleteRangeWrite(logEntryKey(2), logEntryKey(9)), putWrite('term', 2)],
  ];

  test('gives its writes in order', () => {
    const records = journal(calls, 7);
    const read = parseJournal(cluster, numbered(records, 7), records);
    expect(read).toMatchObject({ ok: true, base: 7, next: 10 });
    expect(read.ok && [...read.durable]).toEqual([
      [logEntryKey(1), 'a'],
      ['term', 2],
      ['vote', 'ana'],
    ]);
  });

  test('without records gives an empty state', () => {
    expect(parseJournal(cluster, [], [])).toEqual({
      ok: true,
      durable: new Map(),
      base: 0,
      next: 0,
    });
  });

  test('is refused if any character of any record has changed', () => {
    const records = journal(calls);
    for (const [number, record] of nonEmpty(records).entries()) {
      for (let at = 0; at < record.body.length; at++) {
        const flipped = String.fromCharCode(record.body.charCodeAt(at) ^ 1);
        const body = record.body.slice(0, at) + flipped + record.body.slice(at + 1);
        const damaged = records.with(number, { ...record, body });
        expect(parseJournal(cluster, numbered(records), damaged)).toMatchObject({ ok: false });
      }
    }
  });

  test('is refused if a record in the middle is missing', () => {
    const records = journal(calls);
    expect(parseJournal(cluster, [0, 2], records.toSpliced(1, 1))).toMatchObject({
      ok: false,
      error: expect.stringContaining('record 1 is missing'),
    });
  });

  test('is refused if its first records are missing', () => {
    expect(parseJournal(cluster, [1, 2], journal(calls).slice(1))).toMatchObject({ ok: false });
  });

  test('is refused if two records are swapped, or come from another epoch', () => {
    const [first, second, third] = journal(calls);
    expect(parseJournal(cluster, [0, 1, 2], [second, first, third])).toMatchObject({ ok: false });
    expect(parseJournal('d'.repeat(64), [0], [first])).toMatchObject({ ok: false });
  });

  test('is refused if a record is malformed', () => {
    for (const strange of [undefined, null, 7, {}, { base: 0, checksum: 0, body: 5 }])
      expect(parseJournal(cluster, [0], [strange])).toMatchObject({ ok: false });
  });
});

describe('bodies', () => {
  const writes = fc.array(
    fc
      .tuple(fc.nat(50), fc.integer({ min: 0, max: 20_000 }))
      .map(([index, length]) => putWrite(logEntryKey(index), 'x'.repeat(length))),
    { maxLength: 30 },
  );

  test('have the same writes in the same order, and none is too long', async () => {
    await fc.assert(
      fc.property(writes, (any) => {
        const bodies = journalBodiesOf(any);
        expect(bodies.flatMap((body) => JSON.parse(body) as Write[])).toEqual(any);
        expect(bodies.filter((body) => body.length > journalBodyCharactersMax)).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  test('a write longer than a body has its own record', () => {
    const long = putWrite('b', 'x'.repeat(journalBodyCharactersMax));
    expect(journalBodiesOf([putWrite('a', 1), long, putWrite('c', 3)])).toHaveLength(3);
    expect(journalBodiesOf([long])).toHaveLength(1);
  });

  test('a compacted journal gives the same state', () => {
    const long = Array.from({ length: 3_000 }, (_, i) => [
      putWrite(logEntryKey(i), 'x'.repeat(100)),
      putWrite('term', i),
      ...(i % 1_000 === 999 ? [deleteRangeWrite(logEntryKey(0), logEntryKey(i - 500))] : []),
    ]);
    const read = parseJournal(cluster, numbered(long), journal(long));
    if (!read.ok) throw new Error(read.error);
    const bodies = compactedJournalBodies(read.durable);
    const folded = bodies.map((body, at) =>
      createJournalRecord({ cluster, base: read.next, number: read.next + at }, body),
    );
    const again = parseJournal(cluster, numbered(folded, read.next), folded);
    expect(again.ok && [...again.durable]).toEqual([...read.durable]);
    expect(bodies.length).toBeLessThan(5);
  });
});
