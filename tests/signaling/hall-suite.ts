/** A hall over real sockets, with its guests at two processes. It needs the clean-up of `suite`. */
import { expect, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { signalingLimits, hallBroadcastId } from '#signaling/rules/messages.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { bySuiteSize } from '../setup/suite-size.ts';
import { testIdentity, signedPolicyOf } from './test-identity.ts';
import type { TestTab } from './live-server.ts';
import {
  ana,
  ben,
  connectTab,
  cy,
  dee,
  errorMessage,
  openRoomAcrossServers,
  openServerOnBus,
} from './rooms-suite.ts';

/** The ids of the next `count` guests who come. */
async function nextGuests(facilitator: TestTab, count: number): Promise<string[]> {
  const ids: string[] = [];
  while (ids.length < count) {
    const message = await facilitator.next();
    if (message.type === 'hall') ids.push(...message.came.map(({ id }) => id));
  }
  return ids;
}

export function hallSuite(newBus: () => RoomBus | null): void {
  /** Ana leads and Ben is a member. Cy is in the hall at Ana's process, and Dee at the other. No budget refills. */
  async function lecture() {
    const met = await openRoomAcrossServers(newBus, {
      platform: { ...nodePlatform, now: () => 0 },
    });
    const { one, two, anasTab, code } = met;
    anasTab.sendPolicy(signedPolicyOf(code, ana, { hall: [ben] }));
    await anasTab.settle();
    const cysTab = await connectTab(one);
    const deesTab = await connectTab(two);
    const inHall = { type: 'inHall', code, founder: ana.member.id };
    expect([await cysTab.join(code, cy), await deesTab.join(code, dee)]).toEqual([inHall, inHall]);
    expect(await nextGuests(anasTab, 2)).toEqual([cy.member.id, dee.member.id]);
    return { ...met, cysTab, deesTab };
  }

  test('frames go between a facilitator and the hall, and no other way', async () => {
    const { anasTab, bensTab, cysTab, deesTab, one } = await lecture();
    deesTab.relay(ana.member.id, 'vote');
    await anasTab.relayed(1);
    expect(anasTab.frames).toEqual([{ from: dee.member.id, text: 'vote' }]);
    for (const [tab, to] of [
      [deesTab, cy],
      [deesTab, ben],
      [bensTab, dee],
    ] as const) {
      tab.relay(to.member.id, 'psst');
      expect(await tab.next()).toEqual(errorMessage('not-there', to));
    }
    deesTab.send({ type: 'signal', to: ana.member.id, data: 'offer' });
    expect(await deesTab.next()).toEqual(errorMessage('not-there', ana));
    for (const tab of [deesTab, bensTab]) {
      tab.relay(hallBroadcastId, 'psst');
      expect(await tab.next()).toEqual(errorMessage('not-allowed'));
    }
    anasTab.relay(dee.member.id, 'counted');
    anasTab.relay(hallBroadcastId, 'question');
    await Promise.all([cysTab.relayed(1), deesTab.relayed(2), bensTab.settle()]);
    const texts = [cysTab, deesTab, bensTab].map(({ frames }) => frames.map(({ text }) => text));
    expect(texts).toEqual([['question'], ['counted', 'question'], []]);
    expect(await one.signaling.registry.metrics()).toContain('synod_hall_guests 2');
  });

  test('[T8] the frames of a guest are small and rare, also after it reconnects', async () => {
    const { anasTab, cysTab, deesTab, two, code } = await lecture();
    deesTab.relay(ana.member.id, 'x'.repeat(signalingLimits.guestFrameBytesMax));
    expect(await deesTab.next()).toEqual(errorMessage('bad-message'));
    const { burst } = signalingRates.framesPerGuest;
    for (let i = 0; i <= burst; i += 1) deesTab.relay(ana.member.id, 'again');
    expect(await deesTab.next()).toEqual(errorMessage('too-fast'));
    const back = await connectTab(two);
    await back.join(code, dee);
    back.relay(ana.member.id, 'again');
    expect(await back.next()).toEqual(errorMessage('too-fast'));
    cysTab.relay(ana.member.id, 'vote');
    await anasTab.relayed(burst + 1);
    expect(anasTab.frames.filter(({ text }) => text === 'vote')).toHaveLength(1);
  });

  test('a restarted server takes a guest back into the hall once a member has brought the policy', async () => {
    const restarted = await openServerOnBus(newBus());
    const room = { code: '234567', founder: ana.member.id };
    const anasTab = await connectTab(restarted);
    const cysTab = await connectTab(restarted);
    expect(await cysTab.resume(room, cy)).toEqual(errorMessage('no-such-room'));
    await anasTab.resume({ ...room, policy: signedPolicyOf(room.code, ana, { hall: [] }) }, ana);
    expect(await cysTab.resume(room, cy)).toEqual({ type: 'inHall', ...room });
    expect(await nextGuests(anasTab, 1)).toEqual([cy.member.id]);
  });

  const count = bySuiteSize({ quick: 40, full: 600 });
  test(`${count} guests of one address enter at once, receive a question, and all their votes arrive`, async () => {
    const { one, two, anasTab, code } = await lecture();
    const guests = Array.from({ length: count }, (_, i) => testIdentity(`guest ${i}`));
    const tabs = await Promise.all(
      guests.map(async (guest, i) => {
        const tab = await connectTab(i % 2 === 0 ? one : two);
        expect(await tab.join(code, guest, { founder: ana.member.id })).toMatchObject({
          type: 'inHall',
        });
        return tab;
      }),
    );
    const ids = new Set(guests.map(({ member }) => member.id));
    expect(new Set(await nextGuests(anasTab, count))).toEqual(ids);
    anasTab.relay(hallBroadcastId, 'question');
    await Promise.all(tabs.map((tab) => tab.relayed(1)));
    for (const tab of tabs) tab.relay(ana.member.id, 'vote');
    await anasTab.relayed(count);
    expect(new Set(anasTab.frames.map(({ from }) => from))).toEqual(ids);
  });
}
