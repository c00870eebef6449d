/** Signed statements survive a crash of the replica's worker, up to a limit, and are checked after a restart. */
import { afterEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { pbftAccountability } from '#protocols/pbft/evidence.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import {
  recordsMax,
  StatementStore,
  statementsPerRecordMax,
} from '#runtime/tab/storage/statement-store.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { by, commit } from '../../protocols/pbft/testimony.ts';
import { cluster, newSeat, openRaw } from './seats-for-tests.ts';

const made: MemberId[] = [];
afterEach(async () => {
  for (const id of made.splice(0))
    expect(await deleteSeatDb(browserThread, id)).toEqual({ ok: true });
});

async function seat() {
  const { id, records } = await newSeat();
  records.close();
  made.push(id);
  const open = (epoch = cluster) =>
    new StatementStore(browserThread, id, epoch, pbftAccountability.statement);
  return { id, open };
}

const vote = (n: number): Signed => by(1, commit(0, n, 'a'));
const slotsOf = (statements: readonly Signed[]) =>
  statements.map(({ body }) => ('n' in body ? body.n : null));

test('[V1] the next incarnation reads all statements, each once, oldest first', async () => {
  const { open } = await seat();
  const first = open();
  expect(await first.load()).toEqual([]);
  for (const n of [1, 2, 2, 3]) first.keep(vote(n));
  await first.flush();
  for (const n of [3, 4]) first.keep(vote(n));
  await first.flush();
  await first.flush();
  expect(await open().load()).toEqual([1, 2, 3, 4].map(vote));
  const next = open();
  await next.load();
  next.keep(vote(5));
  await next.flush();
  expect(slotsOf(await open().load())).toEqual([1, 2, 3, 4, 5]);
});

test('storage is limited: the newest statements of a second and the newest records stay', async () => {
  const { open } = await seat();
  const store = open();
  await store.load();
  for (let n = 1; n <= statementsPerRecordMax + 3; n++) store.keep(vote(n));
  await store.flush();
  const kept = slotsOf(await open().load());
  expect([kept.length, kept[0]]).toEqual([statementsPerRecordMax, 4]);
  for (let n = 1; n <= recordsMax; n++) {
    store.keep(vote(10_000 + n));
    await store.flush();
  }
  expect(slotsOf(await open().load())).toEqual(
    Array.from({ length: recordsMax }, (_, i) => 10_001 + i),
  );
});

test('statements of other epochs are deleted, and malformed ones are not read', async () => {
  const { id, open } = await seat();
  const store = open();
  await store.load();
  store.keep(vote(1));
  await store.flush();
  const db = await openRaw(id);
  const strange = { ...vote(7), signature: 'none' };
  const transaction = db.transaction('statements', 'readwrite');
  const statements = transaction.objectStore('statements');
  statements.put({ number: 1, body: JSON.stringify([strange, vote(2)]) }, [cluster, 1]);
  statements.put({ number: 2, body: '[' }, [cluster, 2]);
  statements.put('nothing', [cluster, 3]);
  await new Promise((resolve) => (transaction.oncomplete = resolve));
  db.close();
  expect(slotsOf(await open().load())).toEqual([1, 2]);
  expect(await open('0'.repeat(16)).load()).toEqual([]);
  expect(await open().load()).toEqual([]);
});

test('without a seat nothing is stored, and nothing throws', async () => {
  const { id, open } = await seat();
  await deleteSeatDb(browserThread, id);
  const store = open();
  expect(await store.load()).toEqual([]);
  store.keep(vote(1));
  await store.flush();
});
