/** What a signaling server promises, as one process or as several over any bus. */
import { afterEach, expect, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { socketCloseCodes, signalingLimits, type MessageToTab } from '#signaling/rules/messages.ts';
import type { SignalingServerOptions } from '#signaling/server.ts';
import { testIdentity, type TestIdentity } from './test-identity.ts';
import { joinedRoomCode, openLiveServer, TestTab, type LiveServer } from './live-server.ts';
import { isFullSize } from '../setup/suite-size.ts';

export const [ana, ben, cy, dee] = ['Ana', 'Ben', 'Cy', 'Dee'].map(testIdentity) as [
  TestIdentity,
  TestIdentity,
  TestIdentity,
  TestIdentity,
];
export const errorMessage = (name: string, about?: TestIdentity) => ({
  type: 'error',
  error: name,
  ...(about ? { about: about.member.id } : {}),
});

let servers: LiveServer[] = [];
let tabs: TestTab[] = [];

type Options = Pick<SignalingServerOptions, 'roomsMax' | 'platform'>;

export async function openServerOnBus(
  bus: RoomBus | null,
  options: Options = {},
): Promise<LiveServer> {
  const server = await openLiveServer({ bus, ...options });
  servers.push(server);
  return server;
}

export async function connectTab(server: LiveServer): Promise<TestTab> {
  const tab = await TestTab.connect(server.url);
  tabs.push(tab);
  return tab;
}

export const arrivedMessage = ({ member }: TestIdentity): MessageToTab => ({
  type: 'arrived',
  member,
});
export const departedMessage = ({ member }: TestIdentity): MessageToTab => ({
  type: 'departed',
  member: member.id,
});

/** Two processes that know each other. Without a bus, both are the same process. */
export async function openServerPair(newBus: () => RoomBus | null, options: Options = {}) {
  const one = await openServerOnBus(newBus(), options);
  if (!one.signaling.stats().bus) return { one, two: one };
  const two = await openServerOnBus(newBus(), options);
  const together = (): boolean =>
    servers.every(({ signaling }) => signaling.stats().bus?.others === servers.length - 1);
  while (!together()) await new Promise((resolve) => setTimeout(resolve, 5));
  return { one, two };
}

/** Ana at the first process, Ben at the second, in one room. */
export async function openRoomAcrossServers(newBus: () => RoomBus | null, options: Options = {}) {
  const { one, two } = await openServerPair(newBus, options);
  const anasTab = await connectTab(one);
  const bensTab = await connectTab(two);
  const code = joinedRoomCode(await anasTab.create(ana));
  const answer = await bensTab.join(code, ben);
  expect(answer).toMatchObject({ founder: ana.member.id, members: [ana.member, ben.member] });
  expect(await anasTab.next()).toEqual(arrivedMessage(ben));
  return { one, two, anasTab, bensTab, code };
}

export function roomsSuite(newBus: () => RoomBus | null): void {
  afterEach(async () => {
    for (const { socket } of tabs) socket.terminate();
    for (const server of servers) await server.close();
    tabs = [];
    servers = [];
  });

  test('they see each other come and go, and pass signals and frames', async () => {
    const { two, anasTab, bensTab, code } = await openRoomAcrossServers(newBus);
    bensTab.send({ type: 'signal', to: ana.member.id, data: 'offer' });
    expect(await anasTab.next()).toEqual({ type: 'signal', from: ben.member.id, data: 'offer' });
    anasTab.send({ type: 'signal', to: ben.member.id, data: 'answer' });
    expect(await bensTab.next()).toEqual({ type: 'signal', from: ana.member.id, data: 'answer' });
    const came = new Promise((resolve) => bensTab.socket.once('message', resolve));
    const frame = (to: TestIdentity) =>
      Buffer.concat([Buffer.from(to.member.id, 'hex'), Buffer.of(0, 255)]);
    anasTab.socket.send(frame(ben));
    expect(await came).toEqual(frame(ana));
    const third = await connectTab(two);
    await third.join(code, cy);
    for (const tab of [anasTab, bensTab]) expect(await tab.next()).toEqual(arrivedMessage(cy));
    third.socket.terminate();
    for (const tab of [anasTab, bensTab]) expect(await tab.next()).toEqual(departedMessage(cy));
  });

  test('a tab that closes right after its request to enter leaves nobody behind', async () => {
    const { two, anasTab, code } = await openRoomAcrossServers(newBus);
    const tab = await connectTab(two);
    tab.send({
      type: 'join',
      code,
      member: cy.member,
      proof: cy.prove(tab.nonce, code),
      version: '',
    });
    tab.socket.close();
    expect(await anasTab.next()).toEqual(arrivedMessage(cy));
    expect(await anasTab.next()).toEqual(departedMessage(cy));
  });

  test('a name is taken at all of them', async () => {
    const { one, code } = await openRoomAcrossServers(newBus);
    expect(await (await connectTab(one)).join(code, testIdentity('BEN'))).toEqual(
      errorMessage('name-taken'),
    );
  });

  test('a member that returns through another process replaces its stale connection', async () => {
    const { one, anasTab, bensTab, code } = await openRoomAcrossServers(newBus);
    const again = await connectTab(one);
    expect(await again.resume({ code, founder: ana.member.id }, ben)).toMatchObject({
      type: 'joined',
    });
    expect(await bensTab.ended()).toBe(socketCloseCodes.replaced);
    expect(await anasTab.next()).toEqual(arrivedMessage(ben));
    again.send({ type: 'signal', to: ana.member.id, data: 'x' });
    expect(await anasTab.next()).toMatchObject({ type: 'signal', from: ben.member.id });
  });

  test('a member that enters a room of another process leaves the first one everywhere', async () => {
    const { two, anasTab, bensTab } = await openRoomAcrossServers(newBus);
    const other = await connectTab(two);
    const elsewhere = joinedRoomCode(await other.create(dee));
    expect(joinedRoomCode(await bensTab.join(elsewhere, ben))).toBe(elsewhere);
    expect(await anasTab.next()).toEqual(departedMessage(ben));
    anasTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await anasTab.next()).toEqual(errorMessage('not-there', ben));
  });

  test('a code without a room is refused, and its topic is left', async () => {
    const { one, two } = await openRoomAcrossServers(newBus);
    expect(await (await connectTab(two)).join('222222', cy)).toEqual(errorMessage('no-such-room'));
    expect([one, two].map(({ signaling }) => signaling.stats().rooms)).toEqual([1, 1]);
  });

  if (isFullSize) {
    test('64 join at once through two processes, and all see the same 64', async () => {
      const { one, two, code } = await openRoomAcrossServers(newBus);
      const people = Array.from({ length: signalingLimits.membersPerRoomMax - 2 }, (_, i) =>
        testIdentity(`p${i}`),
      );
      const answers = await Promise.all(
        people.map(async (person, i) => (await connectTab(i % 2 ? one : two)).join(code, person)),
      );
      expect(answers.filter(({ type }) => type === 'joined')).toHaveLength(62);
      const last = await Promise.all(
        [one, two].map(async (server) => (await connectTab(server)).join(code, ben)),
      );
      const [here, there] = last.map((answer) => (answer.type === 'joined' ? answer.members : []));
      expect(here).toHaveLength(64);
      expect(there).toEqual(here);
    });
  }
}
