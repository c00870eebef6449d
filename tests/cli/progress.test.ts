import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ProgressLine } from '#cli/progress.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function progressOn(stream: { isTTY?: boolean; columns?: number }) {
  const written: string[] = [];
  const write = (text: string) => written.push(text.replace('\r\x1b[K', '<erase>'));
  return { progress: new ProgressLine({ ...stream, write }), written };
}

test('a terminal has one live line, which makes room for results and goes at the end', () => {
  const { progress, written } = progressOn({ isTTY: true, columns: 13 });
  progress.update('seed 1');
  progress.update('seed 1');
  progress.update('seed 2 of 500');
  vi.advanceTimersByTime(1_000);
  progress.interrupt(() => written.push('a result'));
  progress.end();
  vi.advanceTimersByTime(5_000);
  expect(written).toEqual([
    '<erase>[0 s] seed 1',
    '<erase>[0 s] seed 2',
    '<erase>[1 s] seed 2',
    '<erase>',
    'a result',
    '<erase>[1 s] seed 2',
    '<erase>',
  ]);
});

test('a file gets the newest text every five seconds, and no text twice', () => {
  const { progress, written } = progressOn({});
  progress.update('seed 1');
  progress.update('seed 2');
  vi.advanceTimersByTime(4_000);
  expect(written).toEqual([]);
  vi.advanceTimersByTime(60_000);
  progress.end();
  expect(written).toEqual(['[5 s] seed 2\n']);
});

test('work that never lets a timer fire shows its progress too', () => {
  const { progress, written } = progressOn({});
  for (let seed = 1; seed <= 12; seed++) {
    vi.setSystemTime(Date.now() + 1_000);
    progress.update(`seed ${seed}`);
  }
  progress.end();
  expect(written).toEqual(['[5 s] seed 5\n', '[10 s] seed 10\n']);
});
