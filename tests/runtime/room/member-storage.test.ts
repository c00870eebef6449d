import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { UnsavedWork } from '#runtime/platform/unsaved-work.ts';
import { MemberStorage } from '#runtime/room/seats/member-storage.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { memoryStorage } from './memory-storage.ts';

const newTab = () => ({
  tabStorage: memoryStorage(50),
  browserStorage: memoryStorage(50),
  unsavedWork: new UnsavedWork(),
});

const disks = new Map<MemberStorage, Map<string, Json>>();

function storageOf(member: number, platform = newTab(), code = 'AAAAAA'): MemberStorage {
  const disk = new Map<string, Json>();
  const storage = new MemberStorage({
    platform,
    code,
    seat: {
      id: r(member),
      get: async (key) => ({ ok: true, value: disk.get(key) ?? null }),
      async put(key, value) {
        disk.set(key, value);
        return { ok: true };
      },
    },
  });
  disks.set(storage, disk);
  return storage;
}

test('a stored value comes back only if it fits the schema', async () => {
  const storage = storageOf(0);
  await storage.onDisk('score', v.number()).save(3);
  storage.inTab('score', v.number()).save(4);
  expect(await storage.onDisk('score', v.number()).load()).toBe(3);
  expect(storage.inTab('score', v.number()).load()).toBe(4);
  expect(await storage.onDisk('score', v.string()).load()).toBeNull();
  expect(storage.inTab('score', v.string()).load()).toBeNull();
});

test('neither a bot in the same tab nor another room sees a value', () => {
  const tab = newTab();
  storageOf(0, tab).inTab('vote', v.number()).save(1);
  const readers = [storageOf(0, tab), storageOf(1, tab), storageOf(0, tab, 'BBBBBB')];
  expect(readers.map((one) => one.inTab('vote', v.number()).load())).toEqual([1, null, null]);
});

test('an older value does not outlive a newer one that the browser has refused', () => {
  const token = storageOf(0).inTab('token', v.string());
  token.save('old');
  token.save('new'.repeat(20));
  expect(token.load()).toBeNull();
});

test('work that cannot be read outlasts the next write', async () => {
  const storage = storageOf(0);
  await storage.onDisk('votes', v.string()).save('of a newer Synod');
  const votes = storage.workOnDisk('votes', v.number(), { label: 'the votes' });
  expect(await votes.load()).toBeNull();
  await Promise.all([votes.save(1), votes.save(2)]);
  expect(await votes.load()).toBe(2);
  expect([...disks.get(storage).values()]).toContain('of a newer Synod');
});

test('a flag holds only for the member who has set it', () => {
  const tab = newTab();
  const flag = storageOf(0, tab).flag('remote');
  flag.set(true);
  expect([flag.isSet(), storageOf(1, tab).flag('remote').isSet()]).toEqual([true, false]);
  flag.set(false);
  expect(flag.isSet()).toBe(false);
});
