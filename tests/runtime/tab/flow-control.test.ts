import { beforeEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { packText } from '#runtime/host/wire/packing.ts';
import { ReadReceipts, flowWindowBytes, FlowWindows } from '#runtime/tab/flow-control.ts';

const [ben, eve] = ['b'.repeat(32), 'e'.repeat(32)] as [MemberId, MemberId];
const large = packText('x'.repeat(flowWindowBytes));
let page: FlowWindows;
let worker: ReadReceipts;

beforeEach(() => {
  page = new FlowWindows();
  worker = new ReadReceipts((receipt) => page.confirm(receipt));
});

test('[T5] a sender waits until the worker has read its unpacked bytes; others do not wait', () => {
  const posted = page.post(eve, large);
  expect([page.isOpen(eve), page.isOpen(ben)]).toEqual([false, true]);
  worker.read(eve, posted);
  expect(page.isOpen(eve)).toBe(true);
});

test('[T5] a worker that reads never closes the window for small messages', () => {
  for (let i = 0; i < 5_000; i++) worker.read(ben, page.post(ben, new Uint8Array([1])));
  expect(page.isOpen(ben)).toBe(true);
});

test('[T5] a replica that is paused or frozen gets one window of each sender', () => {
  worker.hold('paused');
  worker.hold('frozen');
  worker.read(eve, page.post(eve, large));
  worker.release('paused');
  expect(page.isOpen(eve)).toBe(false);
  worker.release('frozen');
  expect(page.isOpen(eve)).toBe(true);
});
