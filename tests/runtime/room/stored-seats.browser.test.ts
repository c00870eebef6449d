import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { isMemberId } from '#protocols/shared/contract/ids.ts';
import {
  createSeat,
  forgetSeat,
  forgetAllSeats,
  listResumableSeats,
  openSeat,
  resumeSeat,
  wipeSeat,
  type Seat,
  type SeatOutcome,
} from '#runtime/room/seats/seats.ts';
import { SeatDisk } from '#runtime/tab/storage/disk.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import { browserSubtleCrypto } from '#runtime/host/crypto/ed25519.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import { cryptographyOf } from '#runtime/host/crypto/cryptography.ts';
import { persistAsync } from '../host/storage/storage-contract.ts';
import { putWrite } from '../host/storage/storage-entries.ts';
import { openRawSeatDb } from '../tab/seat-fixtures.ts';
import { openIframePage, type IframePage } from './iframe-pages.ts';
import type * as SeatPage from './seat-page.ts';

const url = new URL('./seat-page.ts', import.meta.url).href;
const ana = { room: 'K7PQ2X', name: 'Ana', role: 'member' } as const;

async function take(outcome: Promise<SeatOutcome>): Promise<Seat> {
  const taken = await outcome;
  if (!taken.ok) throw new Error(taken.error);
  return taken.seat;
}

/** Makes this tab a new one, which knows nothing of the seats it held. */
const asNewTab = (): void => sessionStorage.clear();

beforeEach(async () => {
  expect(await forgetAllSeats(browserPagePlatform)).toMatchObject({ left: [] });
  asNewTab();
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

describe('coming back', () => {
  test('a reload returns to the same seat, key and records, as one page load more', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    expect(await seat.put('genesis', { epoch: 1 })).toEqual({ ok: true });
    seat.close();
    const again = await take(resumeSeat(browserPagePlatform, ana.room));
    expect(again.identity).toEqual(seat.identity);
    expect([again.name, again.room, again.role]).toEqual(['Ana', 'K7PQ2X', 'member']);
    expect([seat.pageIncarnation, again.pageIncarnation]).toEqual([1, 2]);
    expect(await again.get('genesis')).toEqual({ ok: true, value: { epoch: 1 } });
    expect(await again.get('never put')).toEqual({ ok: true, value: undefined });
    const message = new Uint8Array([1, 2, 3]);
    const signature = await again.signer.sign(message);
    expect(
      await browserPagePlatform.crypto.verify(seat.identity.publicKey, message, signature),
    ).toBe(true);
    again.close();
  });

  test('the count of page loads is on the disk before anyone can use it', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    seat.close();
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    const again = await take(openSeat(browserPagePlatform, seat.id));
    expect(transaction.mock.calls.at(-1)).toEqual([
      'identity',
      'readwrite',
      { durability: 'strict' },
    ]);
    const db = await openRawSeatDb(seat.id);
    const stored = await new Promise((resolve) => {
      const request = db.transaction('identity').objectStore('identity').get('seat');
      request.onsuccess = () => resolve(request.result);
    });
    expect(stored).toMatchObject({ pageIncarnation: again.pageIncarnation });
    db.close();
    again.close();
  });

  test('a tab that was never in the room is told so', async () => {
    expect(await resumeSeat(browserPagePlatform, ana.room)).toMatchObject({
      ok: false,
      why: 'none',
    });
  });

  test('a duplicated tab finds its seat held', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    // A frame of the same tab shares its sessionStorage: it has the copy a duplicated tab would have.
    const copy: IframePage<typeof SeatPage> = await openIframePage(url);
    expect(await copy.module.resumeSeat(copy.module.browserPagePlatform, ana.room)).toMatchObject({
      ok: false,
      why: 'held',
    });
    copy.close();
    seat.close();
  });

  test('a seat whose disk is gone is lost, which is not the same as never having had one', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    seat.close();
    await deleteSeatDb(browserPagePlatform, seat.id);
    expect(await resumeSeat(browserPagePlatform, ana.room)).toMatchObject({
      ok: false,
      why: 'lost',
    });
    expect(await listResumableSeats(browserPagePlatform)).toEqual([]);
    const stranger = await take(createSeat(browserPagePlatform, ana));
    expect(stranger.id).not.toBe(seat.id);
    stranger.close();
    (await take(resumeSeat(browserPagePlatform, ana.room))).close();
  });

  test('starts of replicas are counted on, over page loads and epochs', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    expect(await seat.nextReplicaIncarnation()).toEqual({ ok: true, incarnation: 1 });
    expect(await seat.nextReplicaIncarnation()).toEqual({ ok: true, incarnation: 2 });
    seat.close();
    const again = await take(openSeat(browserPagePlatform, seat.id));
    expect(await again.nextReplicaIncarnation()).toEqual({ ok: true, incarnation: 3 });
    again.close();
    expect(await again.nextReplicaIncarnation()).toMatchObject({ ok: false });
  });

  test('a new name, role and room are kept', async () => {
    const seat = await take(createSeat(browserPagePlatform, { ...ana, room: '' }));
    await seat.rename('Ana Maria');
    await seat.setRole('facilitator');
    await seat.setRoom('ZZZZZZ');
    expect([seat.name, seat.role, seat.room]).toEqual(['Ana Maria', 'facilitator', 'ZZZZZZ']);
    seat.close();
    const again = await take(resumeSeat(browserPagePlatform, 'ZZZZZZ'));
    expect([again.name, again.role, again.room]).toEqual(['Ana Maria', 'facilitator', 'ZZZZZZ']);
    again.close();
  });
});

describe('a person who scans the code again', () => {
  test('is offered this browser’s free seats in that room, the last used first', async () => {
    const seats: Seat[] = [];
    for (const name of ['Ana', 'Ben', 'Eva']) {
      vi.spyOn(Date, 'now').mockReturnValue(1_000 + seats.length);
      seats.push(await take(createSeat(browserPagePlatform, { ...ana, name })));
    }
    vi.restoreAllMocks();
    const elsewhere = await take(createSeat(browserPagePlatform, { ...ana, room: 'OTHER2' }));
    for (const seat of [seats[0], seats[2], elsewhere]) seat?.close();
    asNewTab();
    // The browser hears of a released lock a moment later.
    await expect.poll(() => listResumableSeats(browserPagePlatform)).toHaveLength(3);
    expect(
      (await listResumableSeats(browserPagePlatform, ana.room)).map(({ name }) => name),
    ).toEqual(['Eva', 'Ana']);
    expect(
      Object.keys((await listResumableSeats(browserPagePlatform, ana.room))[0] ?? {}),
    ).not.toContain('secretKey');
    seats[1]?.close();
  });

  test('is offered them where the browser cannot list its databases', async () => {
    (await take(createSeat(browserPagePlatform, ana))).close();
    vi.stubGlobal('indexedDB', {
      open: indexedDB.open.bind(indexedDB),
      deleteDatabase: indexedDB.deleteDatabase.bind(indexedDB),
    });
    await expect
      .poll(() => listResumableSeats(browserPagePlatform, ana.room))
      .toMatchObject([{ name: 'Ana' }]);
    expect(await forgetAllSeats(browserPagePlatform)).toEqual({ deleted: 1, left: [] });
    expect(await listResumableSeats(browserPagePlatform, ana.room)).toEqual([]);
  });

  test('may take the offer, and is that member again', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    seat.close();
    asNewTab();
    await expect
      .poll(() => listResumableSeats(browserPagePlatform, ana.room))
      .toMatchObject([{ id: seat.id }]);
    const again = await take(openSeat(browserPagePlatform, seat.id));
    expect(again.id).toBe(seat.id);
    again.close();
    (await take(resumeSeat(browserPagePlatform, ana.room))).close();
  });
});

describe('forgetting', () => {
  test('deletes key and log, and tells the tab that holds the seat to stop', async () => {
    const other: IframePage<typeof SeatPage> = await openIframePage(url);
    const seat = await take(other.module.createSeat(other.module.browserPagePlatform, ana));
    const reason = new Promise<string>((resolve) => seat.onGone(resolve));
    const disk = new SeatDisk(browserPagePlatform, seat.id, 'c');
    await disk.load();
    expect(await forgetSeat(browserPagePlatform, seat.id)).toEqual({ ok: true });
    expect(await reason).toContain('deleted in another tab');
    expect(await persistAsync(disk, [putWrite('term', 1)])).toMatchObject({ ok: false });
    expect(await seat.put('genesis', 1)).toMatchObject({ ok: false });
    expect(await openSeat(browserPagePlatform, seat.id)).toMatchObject({ ok: false, why: 'lost' });
    other.close();
  });

  test('everything counts what was deleted, and names seats that a tab did not release', async () => {
    const seats = [
      await take(createSeat(browserPagePlatform, ana)),
      await take(createSeat(browserPagePlatform, { ...ana, name: 'Ben' })),
    ];
    const stuck = await openRawSeatDb(seats[1]?.id ?? ('' as never));
    stuck.onversionchange = null;
    expect(await forgetAllSeats(browserPagePlatform)).toEqual({ deleted: 1, left: [seats[1]?.id] });
    stuck.close();
    // Its deletion was only put off.
    await expect.poll(() => listResumableSeats(browserPagePlatform)).toEqual([]);
  });

  test('a missing seat is no failure', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    seat.close();
    expect(await forgetSeat(browserPagePlatform, seat.id)).toEqual({ ok: true });
    expect(await forgetSeat(browserPagePlatform, seat.id)).toEqual({ ok: true });
  });

  test('a wiped disk comes back as a new member with the same name and an empty log', async () => {
    const seat = await take(createSeat(browserPagePlatform, ana));
    const disk = new SeatDisk(browserPagePlatform, seat.id, 'c');
    await disk.load();
    await persistAsync(disk, [putWrite('vote', 'ben')]);
    disk.close();
    const wiped = await take(wipeSeat(browserPagePlatform, seat));
    expect(wiped.id).not.toBe(seat.id);
    expect(isMemberId(wiped.id)).toBe(true);
    expect([wiped.name, wiped.room]).toEqual(['Ana', 'K7PQ2X']);
    const fresh = new SeatDisk(browserPagePlatform, wiped.id, 'c');
    const loaded = await fresh.load();
    expect(loaded.ok && loaded.durable.size).toBe(0);
    fresh.close();
    expect(await openSeat(browserPagePlatform, seat.id)).toMatchObject({ ok: false, why: 'lost' });
    wiped.close();
    const again = await take(resumeSeat(browserPagePlatform, ana.room));
    expect(again.id).toBe(wiped.id);
    again.close();
  });
});

describe('a browser that keeps little', () => {
  test('and refuses localStorage and sessionStorage gives a seat, which the page itself remembers', async () => {
    const refusing = new Proxy({} as Storage, {
      get: () => () => {
        throw new DOMException('refused', 'SecurityError');
      },
    });
    vi.stubGlobal('localStorage', refusing);
    vi.stubGlobal('sessionStorage', refusing);
    const seat = await take(createSeat(browserPagePlatform, ana));
    expect(await resumeSeat(browserPagePlatform, ana.room)).toMatchObject({
      ok: false,
      why: 'held',
    });
    seat.close();
  });

  test('and has no IndexedDB says what to do', async () => {
    vi.stubGlobal('indexedDB', undefined);
    expect(await createSeat(browserPagePlatform, ana)).toMatchObject({
      ok: false,
      why: 'failed',
      error: expect.stringContaining('could not use the disk'),
    });
    expect(await listResumableSeats(browserPagePlatform)).toEqual([]);
  });

  test('says whether it promised to keep the seats', async () => {
    expect([true, false]).toContain(await browserPagePlatform.persistStorage());
    vi.stubGlobal('navigator', {});
    expect(await browserPagePlatform.persistStorage()).toBe(false);
  });

  test('and has no secure context gives and guards a seat all the same', async () => {
    vi.stubGlobal('crypto', { getRandomValues: crypto.getRandomValues.bind(crypto) });
    vi.stubGlobal('navigator', {});
    const insecure = { ...browserPagePlatform, crypto: cryptographyOf(browserSubtleCrypto()) };
    const seat = await take(createSeat(insecure, ana));
    expect(await listResumableSeats(insecure, ana.room)).toEqual([]);
    expect(await openSeat(insecure, seat.id)).toMatchObject({ ok: false, why: 'held' });
    const message = new Uint8Array([4, 5]);
    const signature = await seat.signer.sign(message);
    expect(
      await browserPagePlatform.crypto.verify(seat.identity.publicKey, message, signature),
    ).toBe(true);
    seat.close();
    (await take(openSeat(insecure, seat.id))).close();
  });
});
