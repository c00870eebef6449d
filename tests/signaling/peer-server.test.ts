/** A PeerServer beside the signaling server, on one port: each has its own sockets, and neither takes the other's. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { peerSlotMax, roomCodeAlphabet } from '#signaling/rules/messages.ts';
import {
  mountPeerServer,
  peerServerLimits,
  type MountedPeerServer,
} from '#signaling/network/peer-server.ts';
import { socketQuotaLimits } from '#signaling/network/socket-quota.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { testIdentity } from './test-identity.ts';
import {
  behindProxy,
  fromAddress,
  openLiveServer,
  TestTab,
  type LiveServer,
} from './live-server.ts';
import { isFullSize } from '../setup/suite-size.ts';

const patiently = { timeout: 15_000, interval: 10 };

let now: number;
let server: LiveServer;
let mounted: MountedPeerServer;
beforeEach(async () => {
  server = await openLiveServer({ otherUpgrades: 'leave' });
  now = 0;
  mounted = await mountPeerServer({ ...behindProxy, server: server.server, now: () => now });
});
afterEach(async () => {
  mounted.close();
  await server.close();
});

const at = (path: string): string => `ws://127.0.0.1:${server.port}${path}`;
const place = (id: string, token = 'mine'): string =>
  at(`/peerjs/peerjs?key=peerjs&id=${id}&token=${token}`);

/** Resolves to the first message, or to `ended` when the connection is not taken. */
async function openSocket(url: string, address = '192.0.2.1') {
  const socket = new WebSocket(url, fromAddress(address));
  const all: string[] = [];
  socket.on('message', (data) => all.push(String(data)));
  const firstMessage = await new Promise<string>((resolve) => {
    socket.on('message', (data) => resolve(String(data)));
    socket.on('error', () => resolve('ended'));
  });
  return { socket, firstMessage, all };
}

test('the signaling server and the PeerServer both answer, on one port', async () => {
  const { socket, firstMessage } = await openSocket(place('synod-ABCDEF-1'));
  expect(JSON.parse(firstMessage)).toEqual({ type: 'OPEN' });
  const tab = await TestTab.connect(server.url);
  expect(await tab.create(testIdentity('Ana'))).toMatchObject({ type: 'joined' });
  for (const one of [socket, tab.socket]) one.terminate();
});

if (isFullSize) {
  test('[T8] a script that holds all other sockets of an address is refused, and closes none in a room', async () => {
    const placeNumber = (i: number): string =>
      place(`synod-ABCDE${roomCodeAlphabet[Math.floor(i / 90)]}-${i % 90}`);
    const held: WebSocket[] = [];
    for (let i = 0; i < socketQuotaLimits.perAddressMax; i += 1)
      held.push((await openSocket(placeNumber(i))).socket);
    const { firstMessage } = await openSocket(placeNumber(held.length));
    expect(firstMessage).toContain('too many connections');
    expect(new Set(held.map(({ readyState }) => readyState))).toEqual(new Set([WebSocket.OPEN]));
  });
}

test('an offer reaches the id it is for, with its sender’s', async () => {
  const [one, other] = await Promise.all([
    openSocket(place('synod-ABCDEF-1')),
    openSocket(place('synod-ABCDEF-2')),
  ]);
  const received = once(other.socket, 'message') as Promise<[Buffer]>;
  const payload = { sdp: 'v=0' };
  one.socket.send(JSON.stringify({ type: 'OFFER', dst: 'synod-ABCDEF-2', src: 'x', payload }));
  expect(JSON.parse(String((await received)[0]))).toMatchObject({
    type: 'OFFER',
    src: 'synod-ABCDEF-1',
    payload,
  });
  for (const { socket } of [one, other]) socket.terminate();
});

test.each([
  ['an id of another app', () => place('my-game-1')],
  ['an id with more after it', () => place('synod-ABCDEF-1-x')],
  ['a second spelling of a place', () => place('synod-ABCDEF-01')],
  ['no id', () => at('/peerjs/peerjs?key=peerjs')],
  ['a long address', () => place('synod-ABCDEF-1', 't'.repeat(600))],
  ['another path', () => at('/elsewhere')],
])('the PeerServer takes no socket for %s', async (_what, url) => {
  expect((await openSocket(url())).firstMessage).toBe('ended');
});

test.each([
  ['is no JSON', '{'],
  ['is no object', 'null'],
  ['is too large', JSON.stringify({ type: 'OFFER', dst: 'x', payload: 'x'.repeat(20_000) })],
])('a message that %s harms nobody else', async (_what, text) => {
  const [one, other] = await Promise.all([
    openSocket(place('synod-ABCDEF-1')),
    openSocket(place('synod-ABCDEF-2')),
  ]);
  one.socket.send(text);
  const received = once(other.socket, 'message') as Promise<[Buffer]>;
  // To oneself: it comes back.
  other.socket.send(JSON.stringify({ type: 'LEAVE', dst: 'synod-ABCDEF-2' }));
  expect(JSON.parse(String((await received)[0]))).toMatchObject({ src: 'synod-ABCDEF-2' });
  for (const { socket } of [one, other]) socket.terminate();
});

async function hold(id: string, token = 'mine', address = '192.0.2.1') {
  const { socket, firstMessage, all } = await openSocket(place(id, token), address);
  const received = () => all.slice(1).map((text) => JSON.parse(text) as { src?: string });
  const send = (message: object | string): void =>
    socket.send(typeof message === 'string' ? message : JSON.stringify(message));
  /** Resolves when the server has handled all that was sent before. */
  const settle = async (): Promise<void> => {
    const echoes = () => received().filter(({ src }) => src === id).length;
    const before = echoes();
    send({ type: 'LEAVE', dst: id });
    await expect.poll(echoes, patiently).toBe(before + 1);
  };
  const others = () => received().filter(({ src }) => src !== id);
  return {
    socket,
    answer: (JSON.parse(firstMessage) as { type: string }).type,
    send,
    settle,
    others,
  };
}

const host = 'synod-ABCDEF-0';

test.each([
  [
    'is nested deeply',
    `{"type":"OFFER","dst":"${host}","payload":${'['.repeat(8_000)}${']'.repeat(8_000)}}`,
  ],
  ['is nested a little too deeply', { type: 'OFFER', dst: host, payload: { a: { b: { c: 1 } } } }],
  ['is for an object', { type: 'OFFER', dst: { toString: 1 }, payload: {} }],
  ['leaves without a receiver', { type: 'LEAVE' }],
  ['speaks as the server', { type: 'EXPIRE', dst: host }],
])(
  '[T8] a message that %s never reaches the library, and frees no place',
  async (_what, message) => {
    const anas = await hold(host);
    const eves = await hold('synod-ABCDEF-1', 'eve');
    eves.send(message);
    await eves.settle();
    await anas.settle();
    expect(anas.others()).toEqual([]);
    expect((await hold(host, 'eve')).answer).toBe('ID-TAKEN');
  },
);

if (isFullSize) {
  test('[T8] a socket can neither write to another room, nor learn by EXPIRE whether it exists', async () => {
    const anas = await hold(host);
    const eves = await hold('synod-222222-1', 'eve');
    for (const dst of [host, 'synod-333333-0', 'synod-222222-0']) {
      eves.send({ type: 'CANDIDATE', dst, payload: {} });
    }
    await expect.poll(eves.others, patiently).not.toEqual([]);
    await eves.settle();
    expect(eves.others()).toMatchObject([{ type: 'EXPIRE', src: 'synod-222222-0' }]);
    expect(anas.others()).toEqual([]);
  });
}

test('[T8] the queue for an id that nobody holds is bounded', async () => {
  const eves = await hold('synod-ABCDEF-1', 'eve');
  const payload = { sdp: 'x'.repeat(16_000) };
  for (let i = 0; i < 100; i += 1) eves.send({ type: 'OFFER', dst: host, payload });
  await eves.settle();
  const anas = await hold(host);
  await anas.settle();
  expect(anas.others().length).toBeLessThanOrEqual(peerServerLimits.queuedBytes.burst / 16_000);
});

if (isFullSize) {
  test('[T8] a flooder cannot get a slow reader cut off', async () => {
    const anas = await hold(host);
    const eves = await hold('synod-ABCDEF-1', 'eve');
    anas.socket.pause();
    const payload = { sdp: 'x'.repeat(16_000) };
    for (let round = 0; round < 3; round += 1) {
      for (let i = 0; i < 400; i += 1) eves.send({ type: 'OFFER', dst: host, payload });
      await eves.settle();
      now += 20_000;
    }
    anas.socket.resume();
    await anas.settle();
    expect(anas.others().length).toBeLessThan(1_200);
  });
}

test('[T8] wrong codes slow their address, but not in rooms where it has a tab', async () => {
  await hold(host, 'ana', '192.0.2.2');
  await hold('synod-BBBBBB-0', 'ben');
  const codeOf = (i: number) =>
    [...i.toString(8).padStart(6, '0')].map((d) => Number(d) + 2).join('');
  for (let i = 1; i < signalingRates.guessesPerAddress.burst; i += 1) {
    const guess = await hold(`synod-${codeOf(i)}-0`, 'eve');
    expect(guess.answer).toBe('OPEN');
    guess.socket.terminate();
  }
  // A room that exists and one that does not get the same answer.
  for (const id of [host, 'synod-ABCDEF-1', 'synod-CCCCCC-0']) {
    expect((await hold(id, 'eve')).answer).toBe('ERROR');
  }
  expect((await hold('synod-BBBBBB-1', 'cy')).answer).toBe('OPEN');
  expect((await hold('synod-ABCDEF-1', 'dee', '192.0.2.3')).answer).toBe('OPEN');
  now += 1_000 / signalingRates.guessesPerAddress.perSecond;
  expect((await hold('synod-ABCDEF-2', 'eve')).answer).toBe('OPEN');
});

if (isFullSize) {
  test('[T8] 64 tabs behind one address find their places, each by trying all lower ones', async () => {
    for (let tab = 1; tab <= peerSlotMax; tab += 1) {
      const tries = Array.from({ length: tab }, (_, i) =>
        hold(`synod-ABCDEF-${i + 1}`, `tab${tab}`),
      );
      const answers = (await Promise.all(tries)).map(({ answer }) => answer);
      expect(answers).toEqual([...Array<string>(tab - 1).fill('ID-TAKEN'), 'OPEN']);
    }
  });
}
