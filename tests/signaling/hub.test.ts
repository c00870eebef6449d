/** What the hub does by itself. tests/e2e/network/bare-hub.spec.ts gives it real tabs. */
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { createServerLog, logInternalErrors } from '#signaling/hosting/log.ts';
import type { HubOptions } from '#signaling/hub.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { emptyRoomKeptMs } from '#signaling/rules/directory.ts';
import { hallBroadcastId, roomCodeLength } from '#signaling/rules/messages.ts';
import { openBareHub } from './bare-hub.ts';
import { joinedRoomCode, TestTab } from './live-server.ts';
import { ana, ben, cy, departedMessage, errorMessage } from './rooms-suite.ts';
import { signedPolicyOf } from './test-identity.ts';

async function openRoom(options?: HubOptions) {
  const { hub, port, close } = await openBareHub(options);
  onTestFinished(close);
  const connect = () => TestTab.connect(`ws://localhost:${port}`);
  const [anas, bens] = await Promise.all([connect(), connect()]);
  const code = joinedRoomCode(await anas.create(ana));
  await bens.join(code, ben);
  await anas.settle();
  return { hub, connect, anas, bens, code };
}

test('it passes signals and frames under the id of their sender, and only within a room', async () => {
  const { connect, anas, bens } = await openRoom();
  const stranger = await connect();
  await stranger.create(cy);
  for (const tab of [stranger, bens]) {
    tab.relay(ana.member.id, 'sealed');
    tab.send({ type: 'signal', to: ana.member.id, data: 'offer' });
    await tab.settle();
  }
  expect(await anas.next()).toEqual({ type: 'signal', from: ben.member.id, data: 'offer' });
  expect(anas.frames).toEqual([{ from: ben.member.id, text: 'sealed' }]);
});

test('it refuses a key that is not proved, and a policy that no facilitator has signed', async () => {
  const { connect, bens, code } = await openRoom();
  const tab = await connect();
  expect(await tab.join(code, { ...cy, member: ana.member })).toEqual(errorMessage('bad-proof'));
  const policy = signedPolicyOf(code, ben, { entry: 'locked' });
  expect(await tab.resume({ code, founder: ana.member.id, policy }, cy)).toEqual(
    errorMessage('bad-proof'),
  );
  bens.sendPolicy(policy);
  expect(await bens.next()).toEqual(errorMessage('bad-proof'));
});

test('only a facilitator broadcasts to the hall', async () => {
  const { anas, bens, code } = await openRoom();
  anas.sendPolicy(signedPolicyOf(code, ana, { hall: [] }));
  expect(await bens.next()).toMatchObject({ type: 'inHall' });
  bens.relay(hallBroadcastId, 'noise');
  expect(await bens.next()).toEqual(errorMessage('not-allowed'));
  anas.relay(hallBroadcastId, 'slide');
  await bens.relayed(1);
  expect(bens.frames).toEqual([{ from: ana.member.id, text: 'slide' }]);
});

test('it draws a code again if a room has it', async () => {
  let draws = 0;
  const randomBelow = () => (draws++ < 2 * roomCodeLength ? 0 : 1);
  const { connect, code } = await openRoom({ platform: { ...nodePlatform, randomBelow } });
  expect([code, joinedRoomCode(await (await connect()).create(cy))]).toEqual(['222222', '333333']);
});

test('it closes silent tabs, and later forgets their room', async () => {
  let now = 0;
  const { hub, anas, bens } = await openRoom({ platform: { ...nodePlatform, now: () => now } });
  now += 151_000;
  await anas.settle();
  hub.steps.heartbeat();
  expect(await bens.ended()).toBe(1006);
  expect(await anas.next()).toEqual(departedMessage(ben));
  anas.send({ type: 'leave' });
  await anas.settle();
  expect(hub.directory.rooms.size).toBe(1);
  now += emptyRoomKeptMs;
  hub.steps.heartbeat();
  expect(hub.directory.rooms.size).toBe(0);
});

test('it keeps a tab that says nothing but answers its pings', async () => {
  let now = 0;
  const { hub } = await openRoom({ platform: { ...nodePlatform, now: () => now } });
  now += 150_000;
  const pongs = [...hub.tabs.values()].map(({ socket }) => once(socket, 'pong'));
  hub.steps.heartbeat();
  await Promise.all(pongs);
  now += 150_000;
  hub.steps.heartbeat();
  const isOpen = [...hub.tabs.values()].map(({ socket }) => socket.readyState === socket.OPEN);
  expect(isOpen).toEqual([true, true]);
});

test('with its middleware, an internal error closes only the tab that caused it', async () => {
  const { hub, anas, bens } = await openRoom();
  const logged: string[] = [];
  hub.use(() => ({
    forward() {
      throw new Error('a bug');
    },
  }));
  hub.use(logInternalErrors(createServerLog((level) => logged.push(level))));
  bens.relay(ana.member.id, 'sealed');
  expect(await anas.next()).toEqual(departedMessage(ben));
  expect(logged).toEqual(['error']);
});
