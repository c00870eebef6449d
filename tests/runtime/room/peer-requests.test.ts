import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PeerRequests, type PeerRequest } from '#runtime/room/peer-requests.ts';
import { PlainClock } from '#runtime/platform/clock.ts';

let clock: PlainClock;
let requests: PeerRequests<string, number>;

beforeEach(() => {
  vi.useFakeTimers();
  clock = new PlainClock();
  requests = new PeerRequests(clock);
});
afterEach(() => void vi.useRealTimers());

/** Asks Ben, and keeps what came of it. */
function askBen(limits: Omit<PeerRequest<number>, 'send'>) {
  const seen: { sent: number; result: number | null | 'open' } = { sent: 0, result: 'open' };
  void requests
    .ask('ben', { ...limits, send: () => void seen.sent++ })
    .then((result) => (seen.result = result));
  return seen;
}

test('a question takes the first answer that has its key and that it accepts', async () => {
  const even = askBen({ waitMs: 100, accepts: (answer) => answer % 2 === 0 });
  const first = askBen({ waitMs: 100 });
  requests.answer('eva', 8);
  for (const answer of [1, 2, 4]) requests.answer('ben', answer);
  await vi.advanceTimersByTimeAsync(0);
  expect([first.result, even.result]).toEqual([1, 2]);
  expect(requests.isOpen('ben')).toBe(false);
  expect(vi.getTimerCount()).toBe(0);
});

test('a question ends without an answer after its time', async () => {
  const seen = askBen({ waitMs: 100 });
  await vi.advanceTimersByTimeAsync(99);
  expect([requests.isOpen('ben'), requests.isOpen('eva')]).toEqual([true, false]);
  await vi.advanceTimersByTimeAsync(1);
  expect(seen).toEqual({ sent: 1, result: null });
});

test('a question is prolonged only until the end of its series, and none is sent after that', async () => {
  const until = clock.now() + 150;
  const seen = askBen({ waitMs: 100, until });
  await vi.advanceTimersByTimeAsync(90);
  requests.prolong();
  await vi.advanceTimersByTimeAsync(59);
  expect(seen.result).toBe('open');
  await vi.advanceTimersByTimeAsync(1);
  expect(seen.result).toBeNull();

  const late = askBen({ waitMs: 100, until });
  await vi.advanceTimersByTimeAsync(0);
  expect(late).toEqual({ sent: 0, result: null });
});

test('a question is sent once, and waits until it is aborted', async () => {
  const stop = new AbortController();
  const seen = askBen({ signal: stop.signal });
  await vi.advanceTimersByTimeAsync(250);
  stop.abort();
  const late = askBen({ signal: stop.signal });
  await vi.advanceTimersByTimeAsync(500);
  expect(seen).toEqual({ sent: 1, result: null });
  expect(late).toEqual({ sent: 0, result: null });
});
