/** The host's client writes for the hall, so replicas name the host. Its own tab must name the guest. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/contract/ids.ts';
import { Writers } from '#lib/room/moderation/writers.ts';

const [host, seat, eve, ana] = ['a', 'b', 'c', 'd'].map((digit) => digit.repeat(32)) as [
  MemberId,
  MemberId,
  MemberId,
  MemberId,
];

test('the removal of a guest hides the texts that nobody else wrote', () => {
  const writers = new Writers();
  const write = (text: string, writer: MemberId): void => {
    if (writer !== host) writers.passOn(text, 'value', { writer, witness: host });
    writers.note(text, 'value', { writer: host, witness: seat });
  };
  write('soup', host);
  write('pizza', ana);
  for (const text of ['soup', 'pizza', 'rude']) write(text, eve);
  expect(writers.of('rude', new Set())).toEqual([eve]);
  expect(writers.passedOnOnlyFor([eve], new Set([eve]))).toEqual(['rude']);
});
