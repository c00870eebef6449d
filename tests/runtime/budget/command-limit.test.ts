import { expect, test } from 'vitest';
import { encodedAccountLength } from '#features/banks/program/account-encoding.ts';
import { commandOf } from '#protocols/own/state.ts';
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { hallLimits } from '#runtime/hall/messages.ts';
import { hasLongCommand } from '#runtime/budget/command-limit.ts';

const bytesMax = limits.roomCommandBytesMax;
/** A text whose characters take six bytes each. */
const widest = (characters: number): string => '\u0001'.repeat(characters);
/** It has more quotes than any account. */
const account = '"'.repeat(32).padEnd(encodedAccountLength);

test.each<[string, Command]>([
  ['a read that falls back to the log', { op: 'get', key: widest(limits.keyCharactersMax) }],
  ['the end of an epoch', { op: 'stop', successor: widest(limits.keyCharactersMax) }],
  [
    'a write of the hall',
    {
      op: 'put',
      key: widest(hallLimits.keyCharactersMax),
      value: widest(hallLimits.valueCharactersMax),
    },
  ],
  [
    'a change of an account',
    { op: 'cas', key: 'bank/account/99', expected: account, value: account },
  ],
])('%s always fits', (_, command) => expect(hasLongCommand({ command }, bytesMax)).toBe(false));

test("an entry of a student's file holds the largest request, but no padding beyond it", () => {
  const largest = commandOf({
    client: `${'a'.repeat(32)}/00000000` as ClientId,
    seq: limits.integerMax,
    ackedBelow: limits.integerMax,
    command: { op: 'cas', key: 'k', expected: null, value: '語'.repeat((bytesMax - 1) / 3) },
  });
  const isRefused = (command: string) =>
    hasLongCommand({ entries: [{ command: null }, { command }] }, bytesMax);
  expect(isRefused(largest)).toBe(false);
  expect(isRefused(largest + ' '.repeat(20))).toBe(true);
});
