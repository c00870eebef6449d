/** The rooms of `rooms.test.ts` in several processes, with members at each of them. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { present } from '../setup/present.ts';
import { MemoryBusHub } from './memory-bus.ts';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { signedPolicyOf } from './test-identity.ts';
import { joinedRoomCode, readMetric } from './live-server.ts';
import {
  ana,
  arrivedMessage,
  ben,
  cy,
  departedMessage,
  errorMessage,
  connectTab,
  openRoomAcrossServers,
  openServerOnBus,
  openServerPair,
  roomsSuite,
} from './rooms-suite.ts';

describe('over memory', () => {
  let hub = new MemoryBusHub();
  afterEach(() => (hub = new MemoryBusHub()));
  roomsSuite(() => hub.bus());
  doorSuite(() => hub.bus());
  hallSuite(() => hub.bus());

  test('a merge does not bring back a member who left while the snapshot was taken', async () => {
    const { anasTab, bensTab, one } = await openRoomAcrossServers(() => hub.bus());
    const bus = present(hub.buses[1]);
    const publish = bus.publish.bind(bus);
    vi.spyOn(bus, 'publish').mockImplementationOnce((topic, disconnect) =>
      hub.inOrder(() => {
        publish(topic, disconnect);
        bus.events?.found();
      }),
    );
    bensTab.socket.terminate();
    expect(await anasTab.next()).toEqual(departedMessage(ben));
    expect(await readMetric(one, 'members')).toBe(1);
  });

  test('while an entry is on the bus, a second one is refused, and a tab that closes leaves nobody behind', async () => {
    const { one, two, code } = await openRoomAcrossServers(() => hub.bus());
    const bus = present(hub.buses[1]);
    const held = vi.spyOn(bus, 'publish').mockImplementationOnce(() => undefined);
    const tab = await connectTab(two);
    const proof = cy.prove(tab.nonce, code);
    tab.send({ type: 'join', code, member: cy.member, proof, version: '' });
    expect(await tab.join(code, cy)).toEqual(errorMessage('too-fast'));
    tab.socket.terminate();
    await expect.poll(() => two.signaling.stats().connections).toBe(1);
    bus.publish(...present(held.mock.calls[0]));
    for (const server of [one, two]) expect(await readMetric(server, 'members')).toBe(2);
  });

  test('the metrics show the bus', async () => {
    const { one } = await openServerPair(() => hub.bus());
    expect(await readMetric(one, 'bus_connected')).toBe(1);
    expect(await readMetric(one, 'bus_others')).toBe(1);
  });

  test('a process leaves the topic of a wrong code, and of a room that it gives up', async () => {
    const tab = await connectTab(await openServerOnBus(hub.bus(), { roomsMax: 1 }));
    await tab.join('222222', ana);
    await tab.join('333333', ana, { founder: ben.member.id });
    await tab.create(ana);
    tab.send({ type: 'leave' });
    const code = joinedRoomCode(await tab.create(ana));
    expect(hub.buses.flatMap(({ topics }) => [...topics.keys()])).toEqual([`room/${code}`]);
  });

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
