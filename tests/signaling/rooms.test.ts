/** One signaling server of several processes, with members of one room at each of them. */
import { afterEach, describe, expect, test } from 'vitest';
import { MemoryHub } from '#signaling/cluster/bus.ts';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { orderOf } from './identity.ts';
import { codeIn } from './live.ts';
import { ana, arrived, ben, cy, departed, error, connect, open, suite } from './rooms-suite.ts';

describe('over memory', () => {
  let hub = new MemoryHub();
  afterEach(() => (hub = new MemoryHub()));
  suite(() => hub.bus());
  doorSuite(() => hub.bus());
  hallSuite(() => hub.bus());

  test('a full server also refuses rooms of other processes, and gives up an empty one', async () => {
    const server = await open(hub.bus(), { roomsMax: 1 });
    const one = await connect(server);
    const two = await connect(server);
    await one.create(ana);
    expect(await two.create(ben)).toEqual(error('server-full'));
    const room = { code: '765432', founder: ben.member.id };
    expect(await two.resume(room, ben)).toEqual(error('server-full'));
    one.send({ type: 'leave' });
    expect(codeIn(await two.resume(room, ben))).toBe(room.code);
    expect(server.signaling.stats().rooms).toBe(1);
  });

  test('a process that starts later learns of a room from those that have it', async () => {
    const one = await open(hub.bus());
    const two = await open(hub.bus());
    const anasTab = await connect(one);
    const code = codeIn(await anasTab.create(ana));
    const gone = await connect(one);
    await gone.join(code, cy);
    gone.socket.terminate();
    for (const news of [arrived(cy), departed(cy)]) expect(await anasTab.next()).toEqual(news);
    anasTab.carry(orderOf(code, ana, { entry: 'locked', admitted: [cy] }));
    await anasTab.settle();
    expect(await (await connect(two)).join(code, ben)).toEqual(error('room-locked'));
    expect(await (await connect(two)).join(code, cy)).toMatchObject({
      members: [ana.member, cy.member],
    });
  });
});
