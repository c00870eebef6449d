/** What one signaling server of several processes promises, over any bus. */
import { afterEach, expect, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { closeReasons, signalingLimits, type ToTab } from '#signaling/rules/messages.ts';
import type { SignalingServerOptions } from '#signaling/server/server.ts';
import { identity, type Identity } from './identity.ts';
import { codeIn, openServer, Tab, type LiveServer } from './live.ts';
import { isFullSize } from '../setup/size.ts';

export const [ana, ben, cy, dee] = ['Ana', 'Ben', 'Cy', 'Dee'].map(identity) as [
  Identity,
  Identity,
  Identity,
  Identity,
];
export const error = (name: string, about?: Identity) => ({
  type: 'error',
  error: name,
  ...(about ? { about: about.member.id } : {}),
});

let servers: LiveServer[] = [];
let tabs: Tab[] = [];

type Options = Pick<SignalingServerOptions, 'roomsMax' | 'platform'>;

export async function open(bus: RoomBus, options: Options = {}): Promise<LiveServer> {
  const server = await openServer({ bus, ...options });
  servers.push(server);
  return server;
}

export async function connect(server: LiveServer): Promise<Tab> {
  const tab = await Tab.connect(server.url);
  tabs.push(tab);
  return tab;
}

export const arrived = ({ member }: Identity): ToTab => ({ type: 'arrived', member });
export const departed = ({ member }: Identity): ToTab => ({ type: 'departed', member: member.id });

/** Two processes that know each other. */
export async function openPair(newBus: () => RoomBus, options: Options = {}) {
  const one = await open(newBus(), options);
  const two = await open(newBus(), options);
  const together = (): boolean =>
    servers.every(({ signaling }) => signaling.stats().bus.others === servers.length - 1);
  while (!together()) await new Promise((resolve) => setTimeout(resolve, 5));
  return { one, two };
}

/** Ana at the first process, Ben at the second, in one room. */
export async function meet(newBus: () => RoomBus, options: Options = {}) {
  const { one, two } = await openPair(newBus, options);
  const anasTab = await connect(one);
  const bensTab = await connect(two);
  const code = codeIn(await anasTab.create(ana));
  const answer = await bensTab.join(code, ben);
  expect(answer).toMatchObject({ founder: ana.member.id, members: [ana.member, ben.member] });
  expect(await anasTab.next()).toEqual(arrived(ben));
  return { one, two, anasTab, bensTab, code };
}

export function suite(newBus: () => RoomBus): void {
  afterEach(async () => {
    for (const { socket } of tabs) socket.terminate();
    for (const server of servers) await server.close();
    tabs = [];
    servers = [];
  });

  test('they see each other come and go, and pass signals and frames', async () => {
    const { two, anasTab, bensTab, code } = await meet(newBus);
    bensTab.send({ type: 'signal', to: ana.member.id, data: 'offer' });
    expect(await anasTab.next()).toEqual({ type: 'signal', from: ben.member.id, data: 'offer' });
    anasTab.send({ type: 'signal', to: ben.member.id, data: 'answer' });
    expect(await bensTab.next()).toEqual({ type: 'signal', from: ana.member.id, data: 'answer' });
    const came = new Promise((resolve) => bensTab.socket.once('message', resolve));
    const frame = (to: Identity) =>
      Buffer.concat([Buffer.from(to.member.id, 'hex'), Buffer.of(0, 255)]);
    anasTab.socket.send(frame(ben));
    expect(await came).toEqual(frame(ana));
    const third = await connect(two);
    await third.join(code, cy);
    for (const tab of [anasTab, bensTab]) expect(await tab.next()).toEqual(arrived(cy));
    third.socket.terminate();
    for (const tab of [anasTab, bensTab]) expect(await tab.next()).toEqual(departed(cy));
  });

  test('a name is taken at all of them', async () => {
    const { one, code } = await meet(newBus);
    expect(await (await connect(one)).join(code, identity('BEN'))).toEqual(error('name-taken'));
  });

  test('a member that returns through another process replaces its stale connection', async () => {
    const { one, anasTab, bensTab, code } = await meet(newBus);
    const again = await connect(one);
    expect(await again.resume({ code, founder: ana.member.id }, ben)).toMatchObject({
      type: 'joined',
    });
    expect(await bensTab.ended()).toBe(closeReasons.replaced);
    expect(await anasTab.next()).toEqual(arrived(ben));
    again.send({ type: 'signal', to: ana.member.id, data: 'x' });
    expect(await anasTab.next()).toMatchObject({ type: 'signal', from: ben.member.id });
  });

  test('a member that enters a room of another process leaves the first one everywhere', async () => {
    const { two, anasTab, bensTab } = await meet(newBus);
    const other = await connect(two);
    const elsewhere = codeIn(await other.create(dee));
    expect(codeIn(await bensTab.join(elsewhere, ben))).toBe(elsewhere);
    expect(await anasTab.next()).toEqual(departed(ben));
    anasTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await anasTab.next()).toEqual(error('not-there', ben));
  });

  test('a code without a room is refused, and its topic is left', async () => {
    const { one, two } = await meet(newBus);
    expect(await (await connect(two)).join('222222', cy)).toEqual(error('no-such-room'));
    expect([one, two].map(({ signaling }) => signaling.stats().rooms)).toEqual([1, 1]);
  });

  if (isFullSize) {
    test('64 join at once through two processes, and all see the same 64', async () => {
      const { one, two, code } = await meet(newBus);
      const people = Array.from({ length: signalingLimits.membersPerRoomMax - 2 }, (_, i) =>
        identity(`p${i}`),
      );
      const answers = await Promise.all(
        people.map(async (person, i) => (await connect(i % 2 ? one : two)).join(code, person)),
      );
      expect(answers.filter(({ type }) => type === 'joined')).toHaveLength(62);
      const last = await Promise.all(
        [one, two].map(async (server) => (await connect(server)).join(code, ben)),
      );
      const [here, there] = last.map((answer) => (answer.type === 'joined' ? answer.members : []));
      expect(here).toHaveLength(64);
      expect(there).toEqual(here);
    });
  }
}
