import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { RelayedMessageLog } from '#runtime/room/relays/relayed-message-log.ts';
import type { RelayedMessage } from '#runtime/room/relays/relayed-message.ts';

const [ana, ben] = ['a'.repeat(32), 'b'.repeat(32)] as [MemberId, MemberId];

const message = (author: MemberId, number: number) => ({ author, number }) as RelayedMessage;

test('a message still counts as read after many more', () => {
  const log = new RelayedMessageLog();
  for (let n = 1; n <= 1_000; n++) log.read(message(ana, n));
  for (const n of [1, 500, 1_000]) expect(log.isRead(message(ana, n))).toBe(true);
  expect(log.isRead(message(ana, 1_001))).toBe(false);
  expect(log.isRead(message(ben, 1))).toBe(false);
});

test('it notices when an older message of the same type comes late', () => {
  const log = new RelayedMessageLog();
  expect(log.retain(message(ana, 7), 'member')).toBe(true);
  expect(log.retain(message(ana, 5), 'member')).toBe(false);
  expect(log.retain(message(ana, 6), 'device')).toBe(true);
  expect(log.newerThan(new Map()).map(({ number }) => number)).toEqual([7, 6]);
});

test('latecomers get the newest message last, whoever wrote it', () => {
  const log = new RelayedMessageLog();
  for (const [author, n] of [
    [ana, 1],
    [ben, 1],
    [ana, 2],
  ] as const) {
    log.retain(message(author, n), 'store');
  }
  expect(log.newerThan(new Map()).map(({ author, number }) => [author, number])).toEqual([
    [ben, 1],
    [ana, 2],
  ]);
});
