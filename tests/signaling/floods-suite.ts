/** Floods against real sockets: of a stranger beside a room, and of a guest inside one. */
import { expect, test } from 'vitest';
import { signalingLimits, signalingSocketPath } from '#signaling/rules/messages.ts';
import { outboxLimits } from '#signaling/limits/outbox.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { openFlooder, repeatFrame, type Flooder } from './flooder.ts';
import { testIdentity, type TestIdentity } from './test-identity.ts';
import {
  readMetric,
  behindProxy,
  joinedRoomCode,
  fromAddress,
  openLiveServer,
  TestTab,
  type LiveServer,
} from './live-server.ts';
import { isFullSize } from '../setup/suite-size.ts';

export const ana = testIdentity('Ana');
export const ben = testIdentity('Ben');
const eve = testIdentity('Eve');
export const strangerAddress = fromAddress('192.0.2.66');
export const slowPollOptions = { timeout: 30_000, interval: 10 };

type Options = NonNullable<Parameters<typeof openLiveServer>[0]>;
/** Two processes of one signaling server, or the same one twice. */
export type OpenServerPair = (options?: Options) => Promise<readonly [LiveServer, LiveServer]>;

const servers: LiveServer[] = [];
export const trackedTabs: TestTab[] = [];
export const trackedFlooders: Flooder[] = [];

/** For `afterEach`. */
export async function closeServersAndTabs(): Promise<void> {
  for (const { socket } of trackedTabs.splice(0)) socket.terminate();
  for (const { wire } of trackedFlooders.splice(0)) wire.resetAndDestroy();
  await Promise.all(servers.splice(0).map((server) => server.close()));
}

export async function openTrackedServer(options: Options = {}): Promise<LiveServer> {
  const server = await openLiveServer(options);
  servers.push(server);
  return server;
}

export const signalingUrlOf = ({ port }: LiveServer): string =>
  `ws://127.0.0.1:${port}${signalingSocketPath}`;

export async function connectTab(server: LiveServer): Promise<TestTab> {
  const tab = await TestTab.connect(signalingUrlOf(server));
  trackedTabs.push(tab);
  return tab;
}

export async function joinRoomAs(
  server: LiveServer,
  code: string,
  who: TestIdentity,
): Promise<TestTab> {
  const tab = await connectTab(server);
  joinedRoomCode(await tab.join(code, who));
  return tab;
}

const frameTo = ({ member }: TestIdentity, bytes = 100): Buffer =>
  Buffer.concat([Buffer.from(member.id, 'hex'), Buffer.alloc(bytes)]);

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

async function nextSignal(tab: TestTab): Promise<string> {
  for (;;) {
    const message = await tab.next();
    if (message.type === 'signal') return message.data;
  }
}

function floodsOfStrangers(openPair: OpenServerPair): void {
  test('[T8] tiny frames of one address are handled a few at a time, and another room goes first', async () => {
    const [one, two] = await openPair(behindProxy);
    const anas = await connectTab(one);
    const bens = await joinRoomAs(two, joinedRoomCode(await anas.create(ana)), ben);
    while (trackedFlooders.length < 60)
      trackedFlooders.push(await openFlooder(signalingUrlOf(one), strangerAddress));
    const framesEach = 16_000;
    for (const { wire, frame } of trackedFlooders) wire.write(repeatFrame(frame, framesEach));
    const relayed = async () => (await readMetric(one, 'relayed_bytes_total')) / 17;
    for (let before = 0; before < 5_000; before = await relayed()) {
      await nextTurn();
      expect((await relayed()) - before).toBeLessThan(200);
    }
    anas.socket.send(frameTo(ben));
    await bens.relayed(1);
    expect(await relayed()).toBeLessThan((trackedFlooders.length * framesEach) / 2);
  });
}

function floodsOfGuests(openPair: OpenServerPair): void {
  test('[T8] a guest that has spent its messages gets none by reconnecting, and has spent nobody else’s', async () => {
    const [one, two] = await openPair({ platform: { ...nodePlatform, now: () => 0 } });
    const anas = await connectTab(one);
    const code = joinedRoomCode(await anas.create(ana));
    const eves = await joinRoomAs(two, code, eve);
    const bens = await joinRoomAs(two, code, ben);
    const signal = { type: 'signal', to: ana.member.id, data: 'x'.repeat(4_096) };
    for (let i = 0; i < signalingRates.messagesPerMember.burst / 2; i += 1) {
      eves.send(signal);
      await nextSignal(anas);
    }
    const again = await joinRoomAs(two, code, eve);
    again.send(signal);
    expect(await again.next()).toEqual({ type: 'error', error: 'too-fast' });
    bens.send({ ...signal, data: 'of Ben' });
    expect(await nextSignal(anas)).toBe('of Ben');
  });

  test('[T8] a flooder cannot get a slow reader cut off, nor keep the messages of others from it', async () => {
    // A fast clock, so that the flooder need not wait for its budget.
    const [one, two] = await openPair({
      platform: { ...nodePlatform, now: () => 100 * performance.now() },
      silenceMs: Infinity,
    });
    const anas = await connectTab(one);
    const code = joinedRoomCode(await anas.create(ana));
    const eves = await joinRoomAs(one, code, eve);
    const bens = await joinRoomAs(two, code, ben);
    bens.socket.pause();
    const frame = frameTo(ben, 16_000);
    const unreadBytes = async () =>
      frame.length * (await readMetric(two, 'messages_total{type="unread"}'));
    while ((await unreadBytes()) < outboxLimits.bytesMax) {
      await new Promise((resolve) => eves.socket.send(frame, resolve));
      await nextTurn();
    }
    expect(await readMetric(two, 'waiting_bytes')).toBeLessThan(2 * outboxLimits.senderBytesMax);
    anas.send({ type: 'signal', to: ben.member.id, data: 'of Ana' });
    await expect
      .poll(() => readMetric(one, 'messages_total{type="signal"}'), slowPollOptions)
      .toBe(1);
    bens.socket.resume();
    expect(await nextSignal(bens)).toBe('of Ana');
  });
}

function honestHall(openPair: OpenServerPair): void {
  test('[T8] 64 people behind one address introduce themselves and relay everything, and hit no limit', async () => {
    // No budget recovers meanwhile.
    const [one, two] = await openPair({ platform: { ...nodePlatform, now: () => 0 } });
    const others = Array.from({ length: signalingLimits.membersPerRoomMax - 1 }, (_, i) =>
      testIdentity(`p${i}`),
    );
    const first = await connectTab(one);
    const code = joinedRoomCode(await first.create(ana));
    const rest = await Promise.all(
      others.map((who, i) => joinRoomAs(i % 2 ? one : two, code, who)),
    );
    const people = [ana, ...others] as const;
    const hall = [first, ...rest] as const;
    const sizes = [1_000, 200, 200];
    for (const [i, tab] of hall.entries()) {
      for (const to of people.filter((_, k) => k !== i)) {
        for (const size of sizes) {
          tab.send({ type: 'signal', to: to.member.id, data: 'x'.repeat(size) });
        }
        tab.socket.send(frameTo(to, 4_000));
      }
    }
    for (const tab of hall) await tab.relayed(others.length);
    for (const { signaling } of [one, two]) {
      expect(await signaling.registry.metrics()).not.toMatch(
        /(waits|refusals|hang_ups)_total\{|unread|dropped/,
      );
    }
  });
}

export function floodSuite(openPair: OpenServerPair): void {
  floodsOfStrangers(openPair);
  if (isFullSize) {
    floodsOfGuests(openPair);
    honestHall(openPair);
  }
}
