/**
 * The journal of one replica in one epoch: numbered records of writes, in order. This file defines the records and how
 * a journal is read; `disk.ts` handles the database.
 *
 * | field | meaning |
 * |---|---|
 * | number | one more than in the previous record; part of the database key |
 * | base | number of the first record of this journal; a compaction starts a new journal at a new base |
 * | checksum | CRC-32 of cluster, base, number and body, so it also detects a moved record |
 * | body | JSON text of the writes |
 *
 * A changed record, or a missing one at the start or in the middle, is detected. A missing record at the end looks like
 * a write that never happened; there, we rely on the database's own transactions.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import { applyWrites, recordsInKeyOrder } from '#runtime/host/storage/storage.ts';
import { crc32OfText } from './checksum.ts';

export interface JournalRecord {
  readonly base: number;
  readonly checksum: number;
  readonly body: string;
}

/** Identifies a record: its epoch (`cluster`), the number of its journal's first record (`base`), and its number. */
export interface JournalRecordPosition {
  readonly cluster: string;
  readonly base: number;
  readonly number: number;
}

/**
 * The maximum length of a record's body. It stays below 64 KiB even at two bytes per character (non-Latin text).
 * Chromium stores larger values as separate files. That makes a write 2 ms slower, and disk cleaners have deleted such
 * files (MDN, IDBRequest.error, "large value read failure").
 */
export const journalBodyCharactersMax = 30_000;

/** A journal with more records than this is compacted at the next start: each record delays a start by about 10 µs. */
export const recordsBeforeCompaction = 1_000;

const checksumOf = ({ cluster, base, number }: JournalRecordPosition, body: string): number =>
  crc32OfText(`${cluster} ${base} ${number} ${body}`);

export function createJournalRecord(position: JournalRecordPosition, body: string): JournalRecord {
  return { base: position.base, checksum: checksumOf(position, body), body };
}

/** Splits `writes`, in order, into bodies of at most {@link journalBodyCharactersMax}. A larger write gets its own body. */
export function journalBodiesOf(writes: readonly Write[]): string[] {
  const whole = JSON.stringify(writes);
  if (whole.length <= journalBodyCharactersMax || writes.length <= 1) return [whole];
  const bodies: string[] = [];
  let pieces: string[] = [];
  let characters = 2;
  for (const write of writes) {
    const piece = JSON.stringify(write);
    if (pieces.length > 0 && characters + piece.length > journalBodyCharactersMax) {
      bodies.push(`[${pieces.join(',')}]`);
      pieces = [];
      characters = 2;
    }
    pieces.push(piece);
    characters += piece.length + 1;
  }
  bodies.push(`[${pieces.join(',')}]`);
  return bodies;
}

/** Encodes the state `durable` as the record bodies of a compacted journal, with one `put` per key. */
export function compactedJournalBodies(durable: DurableState): string[] {
  return journalBodiesOf([...durable].map(([key, value]) => ({ type: 'put', key, value })));
}

export type JournalContents =
  | {
      readonly ok: true;
      readonly durable: DurableState;
      readonly base: number;
      /** The number of the record to be written next. */
      readonly next: number;
    }
  | { readonly ok: false; readonly error: string };

/** Reads a journal from its first record on. `numbers[i]` belongs to `records[i]`; both are in ascending order. */
export function parseJournal(
  cluster: string,
  numbers: readonly number[],
  records: readonly unknown[],
): JournalContents {
  const state = new Map<string, Json>();
  const base = numbers[0] ?? 0;
  for (const [position, number] of numbers.entries()) {
    if (number !== base + position) return damage(`record ${base + position} is missing`);
    const record = records[position];
    if (!isRecord(record)) return damage(`record ${number} cannot be read`);
    if (record.checksum !== checksumOf({ cluster, base: record.base, number }, record.body))
      return damage(`record ${number} was changed`);
    if (record.base !== base) return damage(`the records before ${base} are missing`);
    applyWrites(state, JSON.parse(record.body) as Write[]);
  }
  return { ok: true, durable: recordsInKeyOrder(state), base, next: base + numbers.length };
}

function isRecord(value: unknown): value is JournalRecord {
  if (typeof value !== 'object' || value === null) return false;
  const { base, checksum, body } = value as Record<string, unknown>;
  return typeof base === 'number' && typeof checksum === 'number' && typeof body === 'string';
}

function damage(what: string): JournalContents {
  return {
    ok: false,
    error: `The disk of this replica is damaged (${what}). It is not used: a replica that forgot a vote could vote twice.`,
  };
}
