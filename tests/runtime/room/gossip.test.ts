/** What a member is sent over a new link. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import { Gossip } from '#runtime/room/relays/gossip.ts';
import type { Messenger } from '#runtime/room/relays/messenger.ts';
import type { Seat } from '#runtime/room/seats/seats.ts';
import { browserPage } from '#runtime/platform/browser.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newKeys } from '../mesh/members.ts';

describe('a member', () => {
  const ben = newKeys().id;
  let said: MemberId[];
  let clock: ManualClock;
  let gossip: Gossip;

  beforeEach(() => {
    said = [];
    clock = new ManualClock();
    const keys = newKeys();
    gossip = new Gossip({
      platform: browserPage,
      seat: { id: keys.id, signer: keys, name: 'Ana' } as unknown as Seat,
      messenger: {
        linked: () => [ben],
        say: (to: MemberId, _sections: readonly Section[]) => said.push(to),
      } as unknown as Messenger,
      clock,
      code: 'ABCDEF',
      founder: keys.id,
      mesh: { links: () => [] },
      wantsSeat: true,
      keyOf: () => null,
      adopted: () => undefined,
      declared: () => undefined,
      histories: () => undefined,
      files: () => undefined,
      steppedByHand: () => undefined,
      forScreens: () => undefined,
      forensics: () => null,
      known: () => [],
      changed: () => undefined,
    });
  });

  test('is greeted once per link, and not again after a silence', () => {
    gossip.greet(ben, 1_000);
    gossip.greet(ben, 1_000);
    expect(said).toEqual([ben]);
    gossip.greet(ben, 9_000);
    expect(said).toEqual([ben, ben]);
  });

  test('is present, though the signaling server dropped it while its link was silent', () => {
    gossip.greet(ben, 1_000);
    gossip.members.note(ben, { present: false });
    gossip.greet(ben, 1_000);
    expect(gossip.members.get(ben)?.present).toBe(true);
  });
});
