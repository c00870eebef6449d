/** What the hall's host remembers of the writes that it has made for others. */
import { expect, test } from 'vitest';
import { trimWrites, type ProxiedCommand } from '#runtime/room/moderation/proxy-log.ts';
import { replicaIdOfNumber as id } from '#runtime/simulator/machine.ts';

test('[T6] an hour of a script’s writes does not push out a value that the store still has', () => {
  const overwritten: ProxiedCommand = [id(0), 'lunch', 'soup'];
  const stored: ProxiedCommand = [id(0), 'lunch', 'pizza'];
  const read: ProxiedCommand = [id(0), 'lunch'];
  const junk = Array.from({ length: 14_400 }, (_, i): ProxiedCommand => {
    return [id(1 + (i % 1_000)), `key ${i % 1_000}`, `value ${i}`];
  });
  const kept = trimWrites([overwritten, stored, read, ...junk]);
  expect(kept).toEqual([stored, ...junk.slice(-2_000)]);
});
