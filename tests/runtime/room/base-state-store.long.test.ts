/** The download of a carried store, between stores whose answers share one narrow link. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import { storeDigestOf, storePiecesOf } from '#runtime/host/storage/store-pieces.ts';
import { BaseStateStore } from '#runtime/room/epoch/base-state-store.ts';
import type { SendStateMessages, StateMessage } from '#runtime/room/epoch/state-download.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';
import { present } from '../../setup/present.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const storeBytes = 200_000;
const snapshot: StoreSnapshot = {
  store: Array.from({ length: 20 }, (_, i) => [`k${i}`, 'x'.repeat(storeBytes / 20)]),
  shares: ['strangers'],
  holders: Array(20).fill(0),
};
const state = storeDigestOf(storePiecesOf(snapshot));
const latecomer = r(30);

/** What a member does with its honest answers. */
type Conduct = (deliver: (answer: StateMessage) => void) => (answer: StateMessage) => void;

const honest: Conduct = (deliver) => deliver;
const silent: Conduct = () => () => undefined;
const hostile: Record<string, Conduct> = {
  'are silent': silent,
  'send only the list': (deliver) => (answer) => answer.type === 'state' && deliver(answer),
  'send false lists': (deliver) => () => deliver({ type: 'state', state, pieceDigests: [state] }),
  'send false pieces': (deliver) => (answer) =>
    deliver(answer.type === 'piece' ? { ...answer, data: 'a lie' } : answer),
  drip: (deliver) => {
    const waiting: StateMessage[] = [];
    setInterval(() => waiting.splice(0, 1).forEach(deliver), 900);
    return (answer) => waiting.push(answer);
  },
};

/** It asks the members in the order of `linked`. */
function createStore(send: SendStateMessages, linked: () => readonly MemberId[] = () => []) {
  const disk = new Map<string, Json>();
  const get = vi.fn(async (key: string) => ({ ok: true, value: disk.get(key) }) as const);
  const put = async (key: string, value: Json) => {
    disk.set(key, value);
    return { ok: true } as const;
  };
  const options = { clock: new PlainClock(), platform: { random: () => 0 }, ends: () => [] };
  return { get, store: new BaseStateStore({ ...options, seat: { get, put }, send, linked }) };
}

/** Downloads from members with these conducts, for at most a minute. */
async function download(conducts: readonly Conduct[], kBps = 100, waitMs = Infinity) {
  const began = Date.now();
  const seen = { ms: Infinity, bytes: 0, questions: 0, refused: new Set<MemberId>() };
  const holders = new Map<MemberId, BaseStateStore>();
  const ask: SendStateMessages = (to, ...questions) => {
    seen.questions += questions.length;
    const holder = present(holders.get(to));
    for (const one of questions) setTimeout(() => void holder.onMessage(latecomer, one), 100);
  };
  const { store } = createStore(ask, () => roster(conducts.length));
  let freeAt = 0;
  for (const [i, conduct] of conducts.entries()) {
    const answer = conduct((message) => {
      const { length } = JSON.stringify(message);
      seen.bytes += length;
      freeAt = Math.max(freeAt, Date.now()) + length / kBps;
      const arrive = async () => (await store.onMessage(r(i), message)) && seen.refused.add(r(i));
      setTimeout(() => void arrive(), freeAt - Date.now());
    });
    const holder = createStore((_, ...messages) => messages.forEach(answer)).store;
    await holder.save(state, snapshot);
    holders.set(r(i), holder);
  }
  const stop = new AbortController();
  const limit = { signal: stop.signal, waitMs };
  const both = Promise.all([store.obtain(state, limit), store.obtain(state, limit)]);
  void both.then(() => (seen.ms = Date.now() - began));
  await vi.advanceTimersByTimeAsync(60_000);
  stop.abort();
  return { ...seen, obtained: await both };
}

const many = (count: number, conduct: Conduct): Conduct[] => Array(count).fill(conduct);

test.each([
  [1, 100],
  [6, 100],
  [24, 100],
  [24, 20],
])('from %d members at %d kB/s, the store comes about once', async (members, kBps) => {
  const { obtained, bytes, ms, refused } = await download(many(members, honest), kBps);
  expect(obtained).toEqual([snapshot, snapshot]);
  expect(bytes).toBeLessThan(1.5 * storeBytes + 50_000);
  expect(ms).toBeLessThan((1.5 * storeBytes) / kBps);
  expect(refused.size).toBe(0);
});

test.each(
  Object.keys(hostile).flatMap((how) => [
    [1, how, 4_000] as const,
    [8, how, 6_000] as const,
    [23, how, 20_000] as const,
  ]),
)(
  '[K23] if the first %d of 24 members %s, the store comes within %d ms',
  async (count, how, msMax) => {
    const conducts = [...many(count, present(hostile[how])), ...many(24 - count, honest)];
    const { obtained, ms, refused } = await download(conducts);
    expect(obtained).toEqual([snapshot, snapshot]);
    expect(ms).toBeLessThan(msMax);
    expect(refused.has(r(0))).toBe(how.includes('false'));
  },
);

test.each([0, 10])(
  'a download goes on after all that followed answer %d was lost',
  async (first) => {
    const until = Date.now() + 5_000;
    let count = 0;
    const lossy: Conduct = (deliver) => (answer) =>
      (count++ < first || Date.now() > until) && deliver(answer);
    expect((await download([lossy])).ms).toBeLessThan(12_000);
  },
);

test('a limited wait lasts while new pieces arrive, and copies do not prolong it', async () => {
  const slow = await download([honest], 10, 10_000);
  expect(slow.obtained).toEqual([snapshot, snapshot]);
  expect(slow.ms).toBeGreaterThan(20_000);

  const repeating: Conduct = (deliver) => (answer) => {
    if (answer.type !== 'piece' || answer.piece === 0) setInterval(() => deliver(answer), 1_000);
  };
  const stuck = await download([repeating], 100, 10_000);
  expect(stuck.obtained).toEqual([null, null]);
  expect(stuck.ms).toBeLessThan(15_000);
});

test('a silent member is asked rarely, and only while somebody waits', async () => {
  expect(await download([silent])).toMatchObject({ obtained: [null, null], questions: 21 });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(vi.getTimerCount()).toBe(0);
});

test('[T5] questions make a tab read its disk only once', async () => {
  const send = vi.fn();
  const { store, get } = createStore(send);
  await store.save(state, snapshot);
  for (let piece = 0; piece < 100; piece++) {
    await store.onMessage(latecomer, { type: 'pieceWanted', state, piece });
    await store.onMessage(latecomer, { type: 'stateWanted', state: `${piece}`, hasList: false });
  }
  expect(get).toHaveBeenCalledTimes(1);
  expect(send).toHaveBeenCalledTimes(storePiecesOf(snapshot).chunks.length);
});
