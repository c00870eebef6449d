/** The rules that every storage of a replica must keep (src/lib/runtime/host/storage/storage.ts). */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json, Write } from '#protocols/shared/contract/replica.ts';
import { applyWrites, type PersistOutcome, type Storage } from '#runtime/host/storage/storage.ts';
import { deleteRangeWrite, logEntryKey, putWrite } from './storage-entries.ts';

/** A disk for one test. Each `open` is another start of the replica on it. */
export interface TestDisk {
  open(): Storage;
  dispose(): Promise<void>;
}

export const persistAsync = (storage: Storage, writes: readonly Write[]): Promise<PersistOutcome> =>
  new Promise((resolve) => storage.persist(writes, resolve));

/** Starts a replica on `disk`. Returns its storage and the state that it found. */
export async function startOnDisk(
  disk: Pick<TestDisk, 'open'>,
): Promise<{ storage: Storage; found: [string, Json][] }> {
  const storage = disk.open();
  const loaded = await storage.load();
  if (!loaded.ok) throw new Error(loaded.error);
  return { storage, found: [...loaded.durable] };
}

const key = fc.constantFrom('term', 'vote', ...[1, 2, 3, 4, 9, 10, 11, 100].map(logEntryKey));
export const arbitraryWrite: fc.Arbitrary<Write> = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(key, fc.jsonValue()).map(([k, v]) => putWrite(k, v as Json)) },
  { weight: 1, arbitrary: fc.tuple(key, key).map(([from, to]) => deleteRangeWrite(from, to)) },
);
/** Calls made at once, between two restarts. */
const incarnation = fc.array(fc.array(arbitraryWrite, { maxLength: 6 }), { maxLength: 6 });

export function storageContract(
  name: string,
  makeDisk: () => Promise<TestDisk>,
  runs: number,
): void {
  const withDisk = async (work: (disk: TestDisk) => Promise<void>): Promise<void> => {
    const disk = await makeDisk();
    try {
      await work(disk);
    } finally {
      await disk.dispose();
    }
  };

  describe(name, () => {
    test('a new disk is empty', () =>
      withDisk(async (disk) => expect((await startOnDisk(disk)).found).toEqual([])));

    test('acknowledged writes are there after a restart, sorted by key', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        const writes = [
          putWrite('vote', null),
          putWrite(logEntryKey(10), { term: 1 }),
          putWrite(logEntryKey(9), 'ü€😀'),
        ];
        expect(await persistAsync(storage, writes)).toEqual({ ok: true });
        expect(await persistAsync(storage, [putWrite('term', 3)])).toEqual({ ok: true });
        storage.close();
        expect((await startOnDisk(disk)).found).toEqual([
          [logEntryKey(9), 'ü€😀'],
          [logEntryKey(10), { term: 1 }],
          ['term', 3],
          ['vote', null],
        ]);
      }));

    test('a range includes its first key, but not its last', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        await persistAsync(
          storage,
          [1, 2, 3, 4, 5].map((index) => putWrite(logEntryKey(index), index)),
        );
        await persistAsync(storage, [
          deleteRangeWrite(logEntryKey(2), logEntryKey(4)),
          putWrite(logEntryKey(3), 'again'),
        ]);
        storage.close();
        const { found } = await startOnDisk(disk);
        expect(found.map(([, value]) => value)).toEqual([1, 'again', 4, 5]);
      }));

    test('answers come in the order of the calls, and never within a call', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        const order: string[] = [];
        const answered = [0, 1, 2, 3, 4, 5, 6, 7].map(
          (call) =>
            new Promise<void>((resolve) => {
              storage.persist([putWrite('last', call)], ({ ok }) => {
                order.push(`${call} ${ok}`);
                resolve();
              });
              order.push(`called ${call}`);
            }),
        );
        await Promise.all(answered);
        expect(order).toEqual([
          ...answered.map((_, call) => `called ${call}`),
          ...answered.map((_, call) => `${call} true`),
        ]);
        storage.close();
        expect((await startOnDisk(disk)).found).toEqual([['last', 7]]);
      }));

    test('changes that the caller makes after the call are not written', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        const value = { votedFor: 'ana' };
        const done = persistAsync(storage, [putWrite('vote', value)]);
        value.votedFor = 'ben';
        await done;
        storage.close();
        expect((await startOnDisk(disk)).found).toEqual([['vote', { votedFor: 'ana' }]]);
      }));

    test('a call before the disk was read, or after it was closed, is refused with a reason', () =>
      withDisk(async (disk) => {
        const storage = disk.open();
        expect(await persistAsync(storage, [putWrite('a', 1)])).toMatchObject({ ok: false });
        await storage.load();
        storage.close();
        expect(await persistAsync(storage, [putWrite('a', 2)])).toMatchObject({ ok: false });
        expect(await storage.load()).toMatchObject({ ok: false, damaged: false });
        expect((await startOnDisk(disk)).found).toEqual([]);
      }));

    test('pending calls at the time of closing are answered, in order, and correctly', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        const calls = [0, 1, 2].map((call) =>
          persistAsync(storage, [putWrite(logEntryKey(call), call)]),
        );
        storage.close();
        const outcomes = await Promise.all(calls);
        const { found } = await startOnDisk(disk);
        expect(found.map(([, call]) => call)).toEqual(
          outcomes.flatMap(({ ok }, call) => (ok ? [call] : [])),
        );
        // Refusals come last: the disk has the state after some prefix of the calls.
        expect(outcomes.map(({ ok }) => ok)).toEqual(
          outcomes
            .map(({ ok }) => ok)
            .sort()
            .reverse(),
        );
      }));

    test('a large write is stored completely', () =>
      withDisk(async (disk) => {
        const { storage } = await startOnDisk(disk);
        const writes = Array.from({ length: 256 }, (_, i) =>
          putWrite(logEntryKey(i), 'é'.repeat(1_000 + i)),
        );
        expect(await persistAsync(storage, writes)).toEqual({ ok: true });
        storage.close();
        const { found } = await startOnDisk(disk);
        expect(found.map(([, value]) => String(value).length)).toEqual(
          writes.map((_, i) => 1_000 + i),
        );
      }));

    test('any writes with any number of restarts give the same state as a map', () =>
      fc.assert(
        fc.property(fc.array(incarnation, { maxLength: 4 }), (incarnations) =>
          withDisk(async (disk) => {
            const model = new Map<string, Json>();
            for (const calls of incarnations) {
              const { storage } = await startOnDisk(disk);
              const outcomes = await Promise.all(
                calls.map((writes) => persistAsync(storage, writes)),
              );
              expect(outcomes).toMatchObject(calls.map(() => ({ ok: true })));
              for (const writes of calls) applyWrites(model, writes);
              storage.close();
              const { storage: next, found } = await startOnDisk(disk);
              expect(found).toEqual(asStored(model));
              next.close();
            }
          }),
        ),
        { numRuns: runs },
      ));
  });
}

/** The entries sorted by key, as after JSON (-0 becomes 0). */
function asStored(model: ReadonlyMap<string, Json>): [string, Json][] {
  const entries = [...model].sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.parse(JSON.stringify(entries)) as [string, Json][];
}
