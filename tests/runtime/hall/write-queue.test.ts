/** Who writes, and how much of the store the hall gets, when many want to. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import type { HallStore } from '#runtime/hall/connection.ts';
import { hallLimits, type HallPut, type HallWriteAvailability } from '#runtime/hall/messages.ts';
import { HallStoreSpace } from '#runtime/hall/store-space.ts';
import { HallWriteQueue, hallWriteLimits } from '#runtime/hall/write-queue.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

const { batchEveryMs, batchMax } = hallWriteLimits;

const idAt = (place: number) => place.toString(16).padStart(32, '0') as MemberId;
const placesFrom = (first: number, length: number) => Array.from({ length }, (_, i) => first + i);
const largestPut = (name: string): HallPut => ({
  key: name.padEnd(hallLimits.keyCharactersMax, '.'),
  value: 'x'.repeat(hallLimits.valueCharactersMax),
});

function memoryDisk(): HallStore {
  const records = new Map<string, unknown>();
  return {
    get: (key) => Promise.resolve({ ok: true, value: records.get(key) }),
    put: (key, value) => Promise.resolve(records.set(key, structuredClone(value))),
  };
}

/** A queue whose cluster answers each batch before the next step. A guest is named by its place. */
class Hall {
  readonly clock = new ManualClock();
  /** The place of each write's guest. */
  readonly written: number[] = [];
  writing: HallWriteAvailability = 'open';
  readonly #queue = new HallWriteQueue({
    clock: this.clock,
    space: new HallStoreSpace(memoryDisk(), 'K7PQ2X'),
    placeOf: (id) => Number.parseInt(id, 16),
    writing: () => this.writing,
    submit: (_put, writer) => this.written.push(Number.parseInt(writer, 16)),
    changed() {},
  });
  #settled = 0;

  write(place: number, put: HallPut = { key: 'k', value: '' }): void {
    this.#queue.add(idAt(place), this.clock.now(), put);
  }

  mayWrite(place: number): boolean {
    return this.#queue.updateFor(idAt(place)).writeInMs === 0;
  }

  outcomeOf(place: number) {
    return this.#queue.updateFor(idAt(place)).write?.outcome;
  }

  writesOf(place: number): number {
    return this.written.filter((one) => one === place).length;
  }

  step(ms: number = batchEveryMs): void {
    this.#queue.tick();
    while (this.#settled < this.written.length) {
      const index = ++this.#settled;
      this.#queue.settle(index, { index, result: { ok: true, value: null } });
    }
    this.clock.advance(ms);
  }
}

describe('the queue', () => {
  // With the second pace, writes expire in the queue.
  test.each([batchEveryMs, 2 * batchEveryMs])(
    '300 eager writers, and a batch in %d ms: everybody gets some of 960 writes, and haste gains nothing',
    (batchMs) => {
      const hall = new Hall();
      const guests = placesFrom(0, 300);
      for (let step = 0; step < 960 / batchMax; step++) {
        // The last ten ignore their pause.
        for (const place of guests) if (place >= 290 || hall.mayWrite(place)) hall.write(place);
        hall.step(batchMs);
      }
      const shares = guests.map((place) => hall.writesOf(place));
      expect(hall.written.length).toBeLessThanOrEqual(960);
      expect(Math.min(...shares)).toBeGreaterThanOrEqual(1);
      expect(Math.max(...shares.slice(290))).toBeLessThanOrEqual(3);
    },
  );

  test('[T5] under a thousand later keys, each write of ten earlier guests is answered, and they write again soon', () => {
    const hall = new Hall();
    const students = placesFrom(290, 10);
    const outcomes = new Set<string | undefined>();
    for (let step = 0; step < 30; step++) {
      for (const place of placesFrom(300, 1_000)) hall.write(place);
      for (const place of students) {
        if (hall.mayWrite(place)) hall.write(place);
        outcomes.add(hall.outcomeOf(place)?.type);
      }
      hall.step();
    }
    expect(outcomes).toEqual(new Set(['waiting', 'answered']));
    expect(Math.min(...students.map((place) => hall.writesOf(place)))).toBeGreaterThanOrEqual(3);
  });

  test('when writing is switched off, the writes that wait are refused for that reason', () => {
    const hall = new Hall();
    for (const place of [0, 1]) hall.write(place);
    hall.writing = 'off';
    hall.step();
    hall.write(2);
    const off = { type: 'refused', why: 'off' };
    expect([0, 1, 2].map((place) => hall.outcomeOf(place))).toMatchObject([
      { type: 'answered' },
      off,
      off,
    ]);
    expect(hall.written).toEqual([0]);
  });

  test('when a script has used up the common room, its writes are refused, and an earlier guest’s are not', () => {
    const hall = new Hall();
    for (let step = 0; step < 25; step++) {
      for (const place of placesFrom(400 + step * batchMax, batchMax))
        hall.write(place, largestPut(`${place}`));
      hall.step();
    }
    hall.write(399, largestPut('399'));
    hall.step();
    expect(hall.outcomeOf(599)).toEqual({ type: 'refused', why: 'full' });
    expect(hall.outcomeOf(399)).toMatchObject({ type: 'answered' });
  });
});

describe('the hall’s part of the store', () => {
  const userAt = (place: number) => ({ id: idAt(place), place });

  test('[T5] a full hall writes on through three reloads, and the host still has two thirds of its quota', async () => {
    const disk = memoryDisk();
    const store = new KeyValueStore();
    const host = idAt(9_999);
    const isStored = (put: HallPut) => store.apply({ op: 'put', ...put }, host).ok;
    let ofHall = 0;
    for (const page of [0, 1, 2, 3]) {
      const space = new HallStoreSpace(disk, 'K7PQ2X');
      await space.load();
      space.noteEmptyEpoch(1);
      for (const place of placesFrom(0, 1_500)) {
        // Each page sees new keys in the earliest places.
        const user = { id: idAt(1_500 * page + place), place };
        const put = largestPut(`${page}/${place}`);
        if (!space.hasRoom(user, put)) continue;
        space.take(user, put);
        ofHall += Number(isStored(put));
      }
      space.save();
    }
    let ofHost = 0;
    while (isStored(largestPut(`own ${ofHost}`))) ofHost++;
    expect(ofHall).toBeGreaterThanOrEqual(400);
    expect(ofHost).toBeGreaterThanOrEqual(2 * ofHall);
  });

  test('a removal gives the hall back what the removed keys took, and nothing else', () => {
    const space = new HallStoreSpace(memoryDisk(), 'K7PQ2X');
    const fill = (places: readonly number[], name: string) =>
      places.filter((place) => {
        const put = largestPut(`${name} ${place}`);
        const hasRoom = space.hasRoom(userAt(place), put);
        if (hasRoom) space.take(userAt(place), put);
        return hasRoom;
      }).length;
    const early = fill(placesFrom(1_000, 10), 'student');
    const ofScript = fill(placesFrom(2_000, 1_000), 'script');
    expect([early, fill([1_000], 'refused')]).toEqual([10, 0]);
    space.release((id) => id >= idAt(2_000));
    expect(fill(placesFrom(1_000, 1_000), 'later')).toBe(ofScript);
  });

  test('a key of the hall can be written again while it is full, and an empty epoch frees it', () => {
    const space = new HallStoreSpace(memoryDisk(), 'K7PQ2X');
    const late = userAt(1_000);
    space.noteEmptyEpoch(1);
    for (let i = 0; space.hasRoom(late, largestPut(`${i}`)); i++)
      space.take(late, largestPut(`${i}`));
    const fits = () => ['0', 'new'].map((name) => space.hasRoom(late, largestPut(name)));
    space.noteEmptyEpoch(1);
    expect(fits()).toEqual([true, false]);
    space.noteEmptyEpoch(2);
    expect(fits()).toEqual([true, true]);
  });
});
