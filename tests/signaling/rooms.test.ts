/** One signaling server of several processes, with members of one room at each of them. */
import { afterEach, describe, expect, test } from 'vitest';
import { MemoryBusHub } from '#signaling/cluster/bus.ts';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { signedPolicyOf } from './test-identity.ts';
import { joinedRoomCode } from './live-server.ts';
import {
  ana,
  arrivedMessage,
  ben,
  cy,
  departedMessage,
  errorMessage,
  connectTab,
  openServerOnBus,
  roomsSuite,
} from './rooms-suite.ts';

describe('over memory', () => {
  let hub = new MemoryBusHub();
  afterEach(() => (hub = new MemoryBusHub()));
  roomsSuite(() => hub.bus());
  doorSuite(() => hub.bus());
  hallSuite(() => hub.bus());

  test('a full server also refuses rooms of other processes, and gives up an empty one', async () => {
    const server = await openServerOnBus(hub.bus(), { roomsMax: 1 });
    const one = await connectTab(server);
    const two = await connectTab(server);
    await one.create(ana);
    expect(await two.create(ben)).toEqual(errorMessage('server-full'));
    const room = { code: '765432', founder: ben.member.id };
    expect(await two.resume(room, ben)).toEqual(errorMessage('server-full'));
    one.send({ type: 'leave' });
    expect(joinedRoomCode(await two.resume(room, ben))).toBe(room.code);
    expect(server.signaling.stats().rooms).toBe(1);
  });

  test('a process that starts later learns of a room from those that have it', async () => {
    const one = await openServerOnBus(hub.bus());
    const two = await openServerOnBus(hub.bus());
    const anasTab = await connectTab(one);
    const code = joinedRoomCode(await anasTab.create(ana));
    const gone = await connectTab(one);
    await gone.join(code, cy);
    gone.socket.terminate();
    for (const message of [arrivedMessage(cy), departedMessage(cy)])
      expect(await anasTab.next()).toEqual(message);
    anasTab.sendPolicy(signedPolicyOf(code, ana, { entry: 'locked', admitted: [cy] }));
    await anasTab.settle();
    expect(await (await connectTab(two)).join(code, ben)).toEqual(errorMessage('room-locked'));
    expect(await (await connectTab(two)).join(code, cy)).toMatchObject({
      members: [ana.member, cy.member],
    });
  });
});
