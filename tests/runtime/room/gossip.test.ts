import { beforeEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { Gossip, gossipTimeoutMs } from '#runtime/room/gossip/gossip.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

const offerOf = (source: string) => ({ type: 'fileOffer', source }) as const;
const real = offerOf('real');
let clock: ManualClock;
let gossip: Gossip;
let lacks: boolean;
let asked: MemberId[];
let served: MemberId[];

beforeEach(() => {
  clock = new ManualClock();
  lacks = true;
  asked = [];
  served = [];
  gossip = new Gossip({
    clock,
    linked: () => [r(0)],
    send: (to, { type }) => {
      if (type === 'announcedWanted') asked.push(to);
      if (type === 'fileOffer') served.push(to);
    },
    items: () => [{ summary: real, message: real }],
    onSummary: () => lacks,
  });
});

test('a tab asks one of thirty announcers, and nobody once it has the message', () => {
  for (const peer of roster(30)) gossip.onAnnouncement(peer, real);
  lacks = false;
  clock.advance(10 * gossipTimeoutMs);
  gossip.onAnnouncement(r(1), real);
  expect(asked).toEqual([r(0)]);
});

test('[T5] thirty keys that keep announcing and never deliver cost four timeouts', () => {
  for (const peer of roster(31)) gossip.onAnnouncement(peer, real);
  for (let round = 0; round < 4; round++) {
    for (const liar of roster(30)) gossip.onAnnouncement(liar, real);
    clock.advance(gossipTimeoutMs);
  }
  expect(asked).toEqual(roster(31));
});

test('[T5] a made-up version does not delay the real one, and is asked for once', () => {
  gossip.onAnnouncement(r(0), offerOf('made up'));
  gossip.onAnnouncement(r(1), real);
  expect(asked).toEqual([r(0), r(1)]);
  clock.advance(10 * gossipTimeoutMs);
  expect(asked).toHaveLength(2);
});

test('[T5] an announcement allows one answer, with the newest version', () => {
  gossip.announce(offerOf('older'));
  for (const peer of [r(0), r(0), r(1)]) gossip.onWanted(peer, offerOf('older'));
  expect(served).toEqual([r(0)]);
});
