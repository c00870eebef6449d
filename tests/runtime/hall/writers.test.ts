/** The host's client writes for the hall, so replicas name the host. Its own tab must name the guest. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { Writers } from '#runtime/room/moderation/writers.ts';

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
  expect(writers.passedOnOnlyFor(host, [eve], new Set([eve]))).toEqual(['rude']);
});

test('a remote names the guest, also if a replica has named the host first, and leaves the hiding to the host', () => {
  const wall = new Writers();
  const remote = new Writers();
  wall.note('soup', 'value', { writer: host, witness: seat });
  for (const text of ['soup', 'rude']) {
    wall.passOn(text, 'value', { writer: eve, witness: host });
    remote.note(text, 'value', { writer: host, witness: seat });
  }
  for (const one of wall.latestPassedOn) remote.hearPassedOn(one, host);
  remote.note('rude', 'value', { writer: host, witness: seat });
  expect(remote.of('rude', new Set())).toEqual([eve]);
  expect(remote.of('soup', new Set())).toEqual([host]);
  expect(remote.passedOnOnlyFor(ana, [eve], new Set([eve]))).toEqual([]);
});
