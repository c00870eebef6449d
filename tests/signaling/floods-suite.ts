/** Floods against real sockets: of a stranger beside a room, and of a guest inside one. */
import { expect, test } from 'vitest';
import { signalingLimits, signalPath } from '#signaling/rules/messages.ts';
import { outboxLimits } from '#signaling/network/outbox.ts';
import { rates } from '#signaling/rules/rate.ts';
import { nodePlatform } from '#signaling/server/platform.ts';
import { openFlooder, repeated, type Flooder } from './flood.ts';
import { identity, type Identity } from './identity.ts';
import { behindProxy, codeIn, fromAddress, openServer, Tab, type LiveServer } from './live.ts';
import { isFullSize } from '../setup/size.ts';

export const ana = identity('Ana');
export const ben = identity('Ben');
const eve = identity('Eve');
export const stranger = fromAddress('192.0.2.66');
export const patiently = { timeout: 30_000, interval: 10 };

type Options = NonNullable<Parameters<typeof openServer>[0]>;
/** Two processes of one signaling server, or the same one twice. */
export type OpenPair = (options?: Options) => Promise<readonly [LiveServer, LiveServer]>;

const servers: LiveServer[] = [];
export const tabs: Tab[] = [];
export const flooders: Flooder[] = [];

/** For `afterEach`. */
export async function closeAll(): Promise<void> {
  for (const { socket } of tabs.splice(0)) socket.terminate();
  for (const { wire } of flooders.splice(0)) wire.resetAndDestroy();
  await Promise.all(servers.splice(0).map((server) => server.close()));
}

export async function open(options: Options = {}): Promise<LiveServer> {
  const server = await openServer(options);
  servers.push(server);
  return server;
}

export const urlOf = ({ port }: LiveServer): string => `ws://127.0.0.1:${port}${signalPath}`;

export async function connect(server: LiveServer): Promise<Tab> {
  const tab = await Tab.connect(urlOf(server));
  tabs.push(tab);
  return tab;
}

export async function enter(server: LiveServer, code: string, who: Identity): Promise<Tab> {
  const tab = await connect(server);
  codeIn(await tab.join(code, who));
  return tab;
}

const frameTo = ({ member }: Identity, bytes = 100): Buffer =>
  Buffer.concat([Buffer.from(member.id, 'hex'), Buffer.alloc(bytes)]);

export function metric({ signaling }: LiveServer, name: string): number {
  const lines = signaling.metrics().split('\n');
  return Number(lines.find((line) => line.startsWith(`synod_${name} `))?.split(' ')[1] ?? 0);
}

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

async function nextSignal(tab: Tab): Promise<string> {
  for (;;) {
    const message = await tab.next();
    if (message.type === 'signal') return message.data;
  }
}

function floodsOfStrangers(openPair: OpenPair): void {
  test('[T8] tiny frames of one address are handled a few at a time, and another room goes first', async () => {
    const [one, two] = await openPair(behindProxy);
    const anas = await connect(one);
    const bens = await enter(two, codeIn(await anas.create(ana)), ben);
    while (flooders.length < 60) flooders.push(await openFlooder(urlOf(one), stranger));
    const framesEach = 16_000;
    for (const { wire, frame } of flooders) wire.write(repeated(frame, framesEach));
    const relayed = () => one.signaling.stats().relayedBytes / 17;
    for (let before = 0; before < 5_000; before = relayed()) {
      await nextTurn();
      expect(relayed() - before).toBeLessThan(200);
    }
    anas.socket.send(frameTo(ben));
    await bens.relayed(1);
    expect(relayed()).toBeLessThan((flooders.length * framesEach) / 2);
  });
}

function floodsOfGuests(openPair: OpenPair): void {
  test('[T8] a guest that has spent its messages gets none by reconnecting, and has spent nobody else’s', async () => {
    const [one, two] = await openPair({ platform: { ...nodePlatform, now: () => 0 } });
    const anas = await connect(one);
    const code = codeIn(await anas.create(ana));
    const eves = await enter(two, code, eve);
    const bens = await enter(two, code, ben);
    const signal = { type: 'signal', to: ana.member.id, data: 'x'.repeat(4_096) };
    for (let i = 0; i < rates.messagesPerMember.burst / 2; i += 1) {
      eves.send(signal);
      await nextSignal(anas);
    }
    const again = await enter(two, code, eve);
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
    const anas = await connect(one);
    const code = codeIn(await anas.create(ana));
    const eves = await enter(one, code, eve);
    const bens = await enter(two, code, ben);
    bens.socket.pause();
    const frame = frameTo(ben, 16_000);
    const unreadBytes = () => frame.length * metric(two, 'messages_total{type="unread"}');
    while (unreadBytes() < outboxLimits.bytesMax) {
      await new Promise((resolve) => eves.socket.send(frame, resolve));
      await nextTurn();
    }
    expect(metric(two, 'waiting_bytes')).toBeLessThan(2 * outboxLimits.senderBytesMax);
    anas.send({ type: 'signal', to: ben.member.id, data: 'of Ana' });
    await expect.poll(() => metric(one, 'messages_total{type="signal"}'), patiently).toBe(1);
    bens.socket.resume();
    expect(await nextSignal(bens)).toBe('of Ana');
  });
}

function honestHall(openPair: OpenPair): void {
  test('[T8] 64 people behind one address introduce themselves and relay everything, and hit no limit', async () => {
    // No budget recovers meanwhile.
    const [one, two] = await openPair({ platform: { ...nodePlatform, now: () => 0 } });
    const others = Array.from({ length: signalingLimits.membersPerRoomMax - 1 }, (_, i) =>
      identity(`p${i}`),
    );
    const first = await connect(one);
    const code = codeIn(await first.create(ana));
    const rest = await Promise.all(others.map((who, i) => enter(i % 2 ? one : two, code, who)));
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
      expect(signaling.metrics()).not.toMatch(/(waits|refusals|hang_ups)_total\{|unread|dropped/);
    }
  });
}

export function floodSuite(openPair: OpenPair): void {
  floodsOfStrangers(openPair);
  if (isFullSize) {
    floodsOfGuests(openPair);
    honestHall(openPair);
  }
}
