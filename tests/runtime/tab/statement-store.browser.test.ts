/** Signed statements survive a crash of the replica's worker, up to a limit, and are checked after a restart. */
import { afterEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { pbftAccountability } from '#protocols/pbft/evidence.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import {
  statementRecordsMax,
  StatementStore,
  statementsPerRecordMax,
} from '#runtime/tab/storage/statement-store.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { signedBy, commit } from '../../protocols/pbft/forensic-statements.ts';
import { testClusterId, createTestSeat, openRawSeatDb } from './seat-fixtures.ts';

const made: MemberId[] = [];
afterEach(async () => {
  for (const id of made.splice(0))
    expect(await deleteSeatDb(browserThreadPlatform, id)).toEqual({ ok: true });
});

async function seat() {
  const { id, records } = await createTestSeat();
  records.close();
  made.push(id);
  const open = (epoch = testClusterId) =>
    new StatementStore(browserThreadPlatform, id, epoch, pbftAccountability.statement);
  return { id, open };
}

const vote = (n: number): Signed => signedBy(1, commit(0, n, 'a'));
const slotsOf = (statements: readonly Signed[]) =>
  statements.map(({ body }) => ('n' in body ? body.n : null));

test('[V1] the next incarnation reads all statements, each once, oldest first', async () => {
  const { open } = await seat();
  const first = open();
  expect(await first.load()).toEqual([]);
  for (const n of [1, 2, 2, 3]) first.add(vote(n));
  await first.flush();
  for (const n of [3, 4]) first.add(vote(n));
  await first.flush();
  await first.flush();
  expect(await open().load()).toEqual([1, 2, 3, 4].map(vote));
  const next = open();
  await next.load();
  next.add(vote(5));
  await next.flush();
  expect(slotsOf(await open().load())).toEqual([1, 2, 3, 4, 5]);
});

test('storage is limited: the newest statements of a second and the newest records stay', async () => {
  const { open } = await seat();
  const store = open();
  await store.load();
  for (let n = 1; n <= statementsPerRecordMax + 3; n++) store.add(vote(n));
  await store.flush();
  const kept = slotsOf(await open().load());
  expect([kept.length, kept[0]]).toEqual([statementsPerRecordMax, 4]);
  for (let n = 1; n <= statementRecordsMax; n++) {
    store.add(vote(10_000 + n));
    await store.flush();
  }
  expect(slotsOf(await open().load())).toEqual(
    Array.from({ length: statementRecordsMax }, (_, i) => 10_001 + i),
  );
});

test('statements of other epochs are deleted, and malformed ones are not read', async () => {
  const { id, open } = await seat();
  const store = open();
  await store.load();
  store.add(vote(1));
  await store.flush();
  const db = await openRawSeatDb(id);
  const strange = { ...vote(7), signature: 'none' };
  const transaction = db.transaction('statements', 'readwrite');
  const statements = transaction.objectStore('statements');
  statements.put({ number: 1, body: JSON.stringify([strange, vote(2)]) }, [testClusterId, 1]);
  statements.put({ number: 2, body: '[' }, [testClusterId, 2]);
  statements.put('nothing', [testClusterId, 3]);
  await new Promise((resolve) => (transaction.oncomplete = resolve));
  db.close();
  expect(slotsOf(await open().load())).toEqual([1, 2]);
  expect(await open('0'.repeat(16)).load()).toEqual([]);
  expect(await open().load()).toEqual([]);
});

test('without a seat nothing is stored, and nothing throws', async () => {
  const { id, open } = await seat();
  await deleteSeatDb(browserThreadPlatform, id);
  const store = open();
  expect(await store.load()).toEqual([]);
  store.add(vote(1));
  await store.flush();
});
