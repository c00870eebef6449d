/** What a member is sent over a new link, and when it asks. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/contract/ids.ts';
import { Service } from '#protocols/contract/service.ts';
import { encodeJson } from '#lib/host/wire.ts';
import type { Section } from '#lib/mesh/transport.ts';
import { Gossip } from '#lib/room/relays/gossip.ts';
import type { RoomMessage } from '#lib/room/messages.ts';
import type { Messenger } from '#lib/room/relays/messenger.ts';
import type { Seat } from '#lib/room/seats/seats.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newKeys } from '../mesh/members.ts';

describe('a member', () => {
  const [ben, eva] = [newKeys().id, newKeys().id];
  const [cluster, state] = ['0'.repeat(16), '0'.repeat(64)];
  let said: MemberId[];
  let forensics: number;
  let tours: number;
  let clock: ManualClock;
  let gossip: Gossip;

  async function asks(from: MemberId, message: RoomMessage, times: number): Promise<void> {
    for (let i = 0; i < times; i++) await gossip.receive(from, encodeJson(message));
  }

  beforeEach(() => {
    said = [];
    forensics = 0;
    tours = 0;
    clock = new ManualClock();
    const keys = newKeys();
    const get = () => Promise.resolve({ ok: true, value: new Service().snapshot() });
    gossip = new Gossip({
      seat: { id: keys.id, signer: keys, name: 'Ana', get } as unknown as Seat,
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
      steppedByHand: () => undefined,
      forScreens: () => tours++,
      forensics: () => {
        forensics++;
        return null;
      },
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

  test('is taken to a moment of the past by the facilitator only', async () => {
    const order = { type: 'lookBack', tour: 1, agoMs: 30_000, percent: 25 } as const;
    expect(await gossip.receive(ben, encodeJson(order))).toContain('not the facilitator’s');
    expect(tours).toBe(0);
    expect(
      await gossip.receive(gossip.keeper.facilitators[0] as MemberId, encodeJson(order)),
    ).toBeNull();
    expect(tours).toBe(1);
  });

  test('[K11] gets the state of an epoch only now and then, however often it asks', async () => {
    await asks(ben, { type: 'stateWanted', state }, 200);
    await asks(eva, { type: 'stateWanted', state }, 1);
    expect(said).toEqual([ben, eva]);
    clock.advance(2_000);
    await asks(ben, { type: 'stateWanted', state }, 200);
    expect(said).toEqual([ben, eva, ben]);
  });

  test('[K11] has only a few questions for votes answered, but all other messages are handled', async () => {
    await asks(ben, { type: 'certificateWanted', cluster, slot: 7 }, 200);
    expect(forensics).toBe(4);
    await asks(ben, { type: 'certificate', cluster, slot: 7, votes: [] }, 20);
    expect(forensics).toBe(24);
  });
});
