/** The host's client writes for the hall, so replicas name the host. Its own tab must name the guest. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { WriterIndex } from '#runtime/room/moderation/writer-index.ts';

const [host, seat, eve, ana] = ['a', 'b', 'c', 'd'].map((digit) => digit.repeat(32)) as [
  MemberId,
  MemberId,
  MemberId,
  MemberId,
];

test('the removal of a guest hides the texts that nobody else wrote', () => {
  const writers = new WriterIndex();
  const write = (text: string, writer: MemberId): void => {
    if (writer !== host) writers.recordProxied(text, 'value', { writer, reporter: host });
    writers.note(text, 'value', { writer: host, reporter: seat });
  };
  write('stew', host);
  write('pie', ana);
  for (const text of ['stew', 'pie', 'rude']) write(text, eve);
  expect(writers.of('rude', new Set())).toEqual([eve]);
  const left = ['stew', 'pie', 'rude'].map((text) => writers.of(text, new Set([eve])));
  expect(left).toEqual([[host], [ana], []]);
});

test('a remote names the guest, also if a replica has named the host first', () => {
  const wall = new WriterIndex();
  const remote = new WriterIndex();
  wall.note('stew', 'value', { writer: host, reporter: seat });
  for (const text of ['stew', 'rude']) {
    wall.recordProxied(text, 'value', { writer: eve, reporter: host });
    remote.note(text, 'value', { writer: host, reporter: seat });
  }
  for (const one of wall.latestProxied) remote.onProxiedWrite(one, host);
  remote.note('rude', 'value', { writer: host, reporter: seat });
  expect(remote.of('rude', new Set())).toEqual([eve]);
  expect(remote.of('stew', new Set())).toEqual([host]);
});
