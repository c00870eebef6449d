import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import {
  MembershipExchange,
  type MembershipClaim,
} from '#runtime/room/epoch/membership-exchange.ts';
import { Membership } from '#runtime/membership/membership.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

const idOf = (letter: string) => letter.repeat(32) as MemberId;
const idsOf = (letters: string) => [...letters].map(idOf);
const facilitator = idOf('f');
let clusters = 0;

/** The tab of `self` in an epoch that began with the seats a, b and c. */
function tabOf(self: string, protocol: ProtocolName = 'raft', number = ++clusters) {
  const cluster = `${number}`.padStart(16, '0');
  const membership = new Membership(idsOf('abc'));
  const sent: MembershipClaim[] = [];
  const exchange = new MembershipExchange({
    storage: browserPagePlatform.browserStorage,
    self: idOf(self),
    isFacilitator: (member) => member === facilitator,
    broadcast: (claim) => sent.push(claim),
    changed: () => {},
  });
  const begin = () => exchange.begin({ setting: { cluster, protocol }, membership });
  /** Each of `senders` says that `voters` vote, in a log that ends at `index`. */
  const receive = (senders: string, voters: string, index: number, votersOld = '') => {
    const configuration = { voters: idsOf(voters), votersOld: idsOf(votersOld), learners: [] };
    const latest = { configuration, term: 1, index };
    for (const from of idsOf(senders)) exchange.onClaim(from, { type: 'seats', cluster, latest });
  };
  const ring = () => membership.members.map(([letter]) => letter).join('');
  return { begin, receive, ring, sent, number };
}

test('[T4] one seat and any number of watchers cannot change the seats', () => {
  const tab = tabOf('0');
  tab.begin();
  tab.receive('a123456', 'a', 2 ** 50);
  expect(tab.ring()).toBe('abc');
});

test('[T4] a majority changes the seats, and a huge index in it blocks no later change', () => {
  const tab = tabOf('0');
  tab.begin();
  tab.receive('a', 'abd', 2 ** 50);
  tab.receive('b', 'abd', 5);
  expect(tab.ring()).toBe('abd');
  tab.receive('bd', 'bde', 9);
  expect(tab.ring()).toBe('bde');
});

test('[T4] the new voters of a joint configuration can end it', () => {
  const tab = tabOf('0');
  tab.begin();
  tab.receive('ab', 'de', 5, 'abc');
  tab.receive('de', 'de', 6);
  expect(tab.ring()).toBe('de');
});

test('[T4] a latecomer follows several changes, whatever arrives first', () => {
  const tab = tabOf('0');
  tab.receive('de', 'de1', 9);
  tab.receive('ab', 'cde', 5);
  tab.begin();
  expect(tab.ring()).toBe('de1');
});

test('[T4] a latecomer believes a facilitator when the first seats have left', () => {
  const tab = tabOf('0');
  tab.begin();
  tab.receive('de', 'de', 9);
  expect(tab.ring()).toBe('abc');
  tab.receive('f', 'de', 9);
  expect(tab.ring()).toBe('de');
});

test('[T4] a former seat broadcasts the change, and still knows it after a reload', () => {
  const tab = tabOf('a');
  tab.begin();
  tab.receive('bc', 'bcd', 5);
  expect(tab.sent).toHaveLength(1);
  const reloaded = tabOf('a', 'raft', tab.number);
  reloaded.begin();
  expect(reloaded.ring()).toBe('bcd');
});

test('[T4] nobody changes the seats of a protocol with a fixed roster', () => {
  const tab = tabOf('0', 'pbft');
  tab.begin();
  tab.receive('abcf', 'a', 5);
  expect(tab.ring()).toBe('abc');
});
