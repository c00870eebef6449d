/** A reader gives the model only events of the form that the model expects. */
import { expect, test } from 'vitest';
import { ChronicleReader } from '#runtime/chronicle/chronicle-format.ts';

test.each([
  { command: { op: 'put', key: 'lunch', value: 'soup' }, isRead: true },
  { command: { op: 'get', key: 'lunch', read: 'log' }, isRead: true },
  { command: { op: 'get', key: 'lunch' }, isRead: false },
  { command: { op: 'stop', successor: 'next' }, isRead: false },
])('a sent command $command is read: $isRead', ({ command, isRead }) => {
  const entry = { at: 1, event: { type: 'sent', id: 1, command } };
  expect(new ChronicleReader().read(JSON.stringify(entry))).toEqual(isRead ? entry : null);
});
