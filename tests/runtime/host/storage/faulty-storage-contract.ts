/** What a slow or lying disk must do over any storage (DK1, DK2). A crash is a program that is never heard of again. */
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { lyingDisk, slowDisk, type DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import type { Json, Write } from '#protocols/shared/contract/replica.ts';
import { FaultyStorage } from '#runtime/host/storage/faulty-storage.ts';
import {
  applyWrites,
  recordsInKeyOrder,
  type PersistOutcome,
} from '#runtime/host/storage/storage.ts';
import { startOnDisk, arbitraryWrite, type TestDisk } from './storage-contract.ts';
import { putWrite } from './storage-entries.ts';

type Disk = Pick<TestDisk, 'open'>;

/** Its delays end only when the test lets them. */
async function started(disk: Disk, fault: DiskFault) {
  const { storage: real } = await startOnDisk(disk);
  const delays: { readonly ms: number; readonly run: () => void }[] = [];
  const storage = new FaultyStorage({
    real,
    after: (ms, run) => (ms === 0 ? queueMicrotask(run) : void delays.push({ ms, run })),
    log: () => ({ log: [], lastIndex: 0 }),
  });
  storage.setFault(fault);
  const persist = (...writes: readonly Write[]) =>
    new Promise<PersistOutcome>((resolve) => storage.persist(writes, resolve));
  /** Resolves to what the next start finds. */
  const crash = async () => {
    real.close();
    const next = await startOnDisk(disk);
    next.storage.close();
    return next.found;
  };
  return { storage, real, delays, persist, crash };
}

function stateAfter(calls: readonly (readonly Write[])[]): unknown {
  const state = new Map<string, Json>();
  applyWrites(state, calls.flat());
  return JSON.parse(JSON.stringify([...recordsInKeyOrder(state)]));
}

export function faultyStorageContract(name: string, newDisk: () => Promise<Disk>, runs: number) {
  describe(name, () => {
    test('[DK2] a crash loses what a lying disk has acknowledged, and nothing from before', async () => {
      const { storage, persist, crash } = await started(await newDisk(), null);
      await persist(putWrite('term', 1));
      storage.setFault(lyingDisk);
      expect(await persist(putWrite('term', 2), putWrite('vote', 'ana'))).toEqual({ ok: true });
      expect(storage.cachedWrites).toBe(1);
      expect(await crash()).toEqual([['term', 1]]);
    });

    test('[DK2] whenever lies begin and end, a crash leaves all writes up to the last lie', async () => {
      const call = fc.record({
        lies: fc.boolean(),
        writes: fc.array(arbitraryWrite, { maxLength: 4 }),
      });
      const holds = fc.property(fc.array(call, { minLength: 6, maxLength: 12 }), async (calls) => {
        const { storage, persist, crash } = await started(await newDisk(), null);
        const answers = calls.map(({ lies, writes }) => {
          storage.setFault(lies ? lyingDisk : null);
          return persist(...writes);
        });
        await Promise.all(answers);
        const stored = calls.slice(0, calls.findLastIndex(({ lies }) => !lies) + 1);
        expect(storage.cachedWrites).toBe(calls.length - stored.length);
        expect(await crash()).toEqual(stateAfter(stored.map(({ writes }) => writes)));
      });
      await fc.assert(holds, { numRuns: runs });
    });

    test('[DK2] a repair stores the cached writes, although no other write follows', async () => {
      const { storage, persist, crash } = await started(await newDisk(), lyingDisk);
      await persist(putWrite('term', 1));
      storage.setFault(null);
      await vi.waitUntil(() => storage.unstored === null, { timeout: 10_000, interval: 1 });
      expect(await crash()).toEqual([['term', 1]]);
    });

    test('[DK1] a slow disk writes and answers only after its time', async () => {
      const { delays, persist, crash } = await started(await newDisk(), slowDisk(200));
      const first = persist(putWrite('term', 1));
      expect(delays.map(({ ms }) => ms)).toEqual([200]);
      delays[0]?.run();
      expect(await first).toEqual({ ok: true });
      const second = vi.fn();
      void persist(putWrite('term', 2)).then(second);
      expect(await crash()).toEqual([['term', 1]]);
      expect(second).not.toHaveBeenCalled();
    });

    test('a repair ends the wait of a slow write, which is then done once', async () => {
      const { storage, real, delays, persist, crash } = await started(
        await newDisk(),
        slowDisk(5_000),
      );
      const written = vi.spyOn(real, 'persist');
      const answer = persist(putWrite('term', 1));
      storage.setFault(null);
      await answer;
      delays[0]?.run();
      expect(written).toHaveBeenCalledTimes(1);
      expect(await crash()).toEqual([['term', 1]]);
    });

    test('once the real disk has refused a write, no lie acknowledges a later one', async () => {
      const { storage, real, persist } = await started(await newDisk(), lyingDisk);
      await persist(putWrite('term', 1));
      real.close();
      storage.setFault(null);
      storage.setFault(lyingDisk);
      expect(await persist(putWrite('term', 2))).toMatchObject({ ok: false });
      expect(storage.cachedWrites).toBe(1);
    });
  });
}
