import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { configRecipientsOf } from '#runtime/room/config/config-recipients.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

const signer = r(0);

/**
 * The copies that each of `n` members gets, the signer first. `unlinked` have no link with the signer. The links of the
 * signer to `unreached` are dead, and nobody knows.
 */
function copies(n: number, unlinked: MemberId[] = [], unreached: MemberId[] = []): number[] {
  const all = roster(n);
  const isCut = (a: MemberId, b: MemberId) => a === signer && unlinked.includes(b);
  const linksOf = (a: MemberId) => all.filter((b) => a !== b && !isCut(a, b) && !isCut(b, a));
  const received = new Map([[signer, 0]]);
  for (const self of received.keys()) {
    const links = { self, signer, facilitators: [signer], linked: linksOf(self), linksOf };
    for (const to of configRecipientsOf(links)) {
      if (self !== signer || !unreached.includes(to)) received.set(to, (received.get(to) ?? 0) + 1);
    }
  }
  return all.map((id) => received.get(id) ?? 0);
}

test('in a small room, everybody passes a config on to everybody', () => {
  expect(copies(8)).toEqual(Array(8).fill(7));
});

test('in a large room, a member gets three copies, and the signer gets all echoes', () => {
  expect(copies(25)).toEqual([24, ...Array(24).fill(3)]);
});

test('a member without a link to the signer gets it from all others', () => {
  expect(copies(25, [r(7)])[7]).toBe(23);
});

test('a config that has reached one member reaches all', () => {
  expect(Math.min(...copies(25, [], roster(25).slice(2)))).toBe(2);
});
