/** When a recording has whole effects, and what their checksums tell apart. */
import { afterEach, expect, test, vi } from 'vitest';
import { checksumOfValue } from '#runtime/tab/storage/checksum.ts';
import { ReplicaRecorder } from '#runtime/tab/replica/recorder.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';

afterEach(() => void vi.useRealTimers());

test('effects are whole until the replica is busy, and again after a calm second', () => {
  vi.useFakeTimers();
  const recorder = new ReplicaRecorder(browserThreadPlatform.clock, 1_000);
  const replica = recorder.over({ state: {}, step: () => [{ type: 'note', note: 'whole' }] });
  const isWhole = (at: number, characters: number): boolean => {
    vi.setSystemTime(at);
    replica.step({ type: 'timeout', timer: 'x'.repeat(characters) });
    return recorder.flushLine().includes('whole');
  };
  const all = [
    isWhole(0, 1),
    isWhole(1, 1_000),
    isWhole(2, 1),
    isWhole(1_000, 1),
    isWhole(2_000, 1),
  ];
  expect(all).toEqual([true, true, false, false, true]);
});

test('a checksum survives JSON, and differs for similar values', () => {
  const values = [
    null,
    true,
    false,
    0,
    1,
    -1,
    1.5,
    2 ** 32 + 1,
    '',
    '1',
    'ab',
    'ac',
    'ba',
    [],
    {},
    [undefined],
    ['a', 'b'],
    ['ab', ''],
    [[1], 2],
    [[1, 2]],
    { a: 1, b: undefined },
    { b: 1 },
    { a: NaN },
  ];
  const sums = values.map(checksumOfValue);
  expect(new Set(sums).size).toBe(values.length);
  expect((JSON.parse(JSON.stringify(values)) as unknown[]).map(checksumOfValue)).toEqual(sums);
});
