/** The signaling server on a real socket. */
import { once } from 'node:events';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { createConnection } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { connectedClientLimits } from '#signaling/limits/connected-client.ts';
import { parseRoomCodeFirstLetters } from '#signaling/rules/room-code.ts';
import {
  roomCodeAlphabet,
  socketCloseCodes,
  signalingLimits,
  parseRoomCode,
} from '#signaling/rules/messages.ts';

import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { testIdentity } from './test-identity.ts';
import {
  readMetric,
  joinedRoomCode,
  openLiveServer,
  TestTab,
  type LiveServer,
} from './live-server.ts';
import { isFullSize } from '../setup/suite-size.ts';

const ana = testIdentity('Ana');
const ben = testIdentity('Ben');
const cy = testIdentity('Cy');

let server: LiveServer;
let tabs: TestTab[] = [];

beforeEach(async () => {
  server = await openLiveServer();
});

afterEach(async () => {
  for (const { socket } of tabs) socket.terminate();
  tabs = [];
  await server.close();
});

async function connect(autoPong = true): Promise<TestTab> {
  const tab = await TestTab.connect(server.url, { autoPong });
  tabs.push(tab);
  return tab;
}

const error = (name: string) => ({ type: 'error', error: name });

async function openRoom(who = ana) {
  const tab = await connect();
  return { tab, code: joinedRoomCode(await tab.create(who)) };
}

describe('introductions', () => {
  test('three tabs meet and pass signals to one another', async () => {
    const { tab, code } = await openRoom();
    expect(parseRoomCode(code)).toBe(code);
    const second = await connect();
    expect(await second.join(code, ben)).toMatchObject({ members: [ana.member, ben.member] });
    expect(await tab.next()).toEqual({ type: 'arrived', member: ben.member });
    second.send({ type: 'signal', to: ana.member.id, data: 'offer' });
    expect(await tab.next()).toEqual({ type: 'signal', from: ben.member.id, data: 'offer' });
    second.socket.terminate();
    expect(await tab.next()).toEqual({ type: 'departed', member: ben.member.id });
  });

  test('room codes begin with the letters of their server, so that a proxy finds it', async () => {
    const other = await openLiveServer({ firstLetters: parseRoomCodeFirstLetters('k7') ?? '' });
    for (let i = 0; i < 20; i += 1) {
      const tab = await TestTab.connect(`${other.url}?room=K`);
      expect(joinedRoomCode(await tab.create(testIdentity(`p${i}`)))).toMatch(/^[K7]/);
    }
    await other.close();
    expect([parseRoomCodeFirstLetters(''), parseRoomCodeFirstLetters('0')]).toEqual([
      roomCodeAlphabet,
      null,
    ]);
  });

  test('the welcome carries the ICE servers and a nonce of its own for each connection', async () => {
    const iceServers = [{ urls: 'stun:192.0.2.1:3478' }];
    const other = await openLiveServer({ iceServersFor: () => iceServers });
    const one = await TestTab.connect(other.url);
    const two = await TestTab.connect(other.url);
    expect(one.welcome).toMatchObject({ type: 'welcome', iceServers });
    expect(one.nonce).not.toBe(two.nonce);
    await other.close();
  });
});

describe('refusals', () => {
  test('no such room', async () => {
    expect(await (await connect()).join('222222', ana)).toEqual(error('no-such-room'));
  });

  test('name taken', async () => {
    const { code } = await openRoom();
    expect(await (await connect()).join(code, testIdentity('ANA'))).toEqual(error('name-taken'));
  });

  test('a relayed frame reaches its receiver, and no other room', async () => {
    const { tab: one, code } = await openRoom();
    const { tab: stranger } = await openRoom(cy);
    const other = await connect();
    await other.join(code, ben);
    await one.next();
    const frame = (to: string) => Buffer.concat([Buffer.from(to, 'hex'), Buffer.from('hello')]);
    const came = new Promise<Buffer>((resolve) => {
      other.socket.once('message', (data) => resolve(data as Buffer));
    });
    one.socket.send(frame(ben.member.id));
    expect(await came).toEqual(frame(ana.member.id));
    stranger.socket.send(frame(ben.member.id));
    expect(await stranger.next()).toEqual({ ...error('not-there'), about: ben.member.id });
    expect(await readMetric(server, 'relayed_bytes_total')).toBe(21);
  });

  test('a signal for somebody who is not there', async () => {
    const { tab } = await openRoom();
    tab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await tab.next()).toEqual({ ...error('not-there'), about: ben.member.id });
  });

  test('a full server', async () => {
    const small = await openLiveServer({ roomsMax: 1 });
    const one = await TestTab.connect(small.url);
    const two = await TestTab.connect(small.url);
    await one.create(ana);
    expect(await two.create(ben)).toEqual(error('server-full'));
    await small.close();
  });
});

describe('proofs', () => {
  test('a signature for another connection, code or member proves nothing', async () => {
    const { code } = await openRoom();
    const tab = await connect();
    const { member, prove } = ben;
    const wrong = [
      prove('00'.repeat(16), code),
      prove(tab.nonce, ''),
      cy.prove(tab.nonce, code),
      '00'.repeat(64),
    ];
    for (const proof of wrong) {
      tab.send({ type: 'join', code, member, proof, version: '' });
      expect(await tab.next()).toEqual(error('bad-proof'));
    }
    expect(joinedRoomCode(await tab.join(code, ben))).toBe(code);
  });

  test('an id that does not belong to the key is refused', async () => {
    const tab = await connect();
    const thief = { ...ben, member: { ...ben.member, id: ana.member.id } };
    expect(await tab.create(thief)).toEqual(error('bad-proof'));
  });

  test('keys of small order and keys that are no points are refused', async () => {
    const zero = bytesToHex(ed25519.Point.ZERO.toBytes());
    const tab = await connect();
    for (const publicKey of [zero, '00'.repeat(32), 'ff'.repeat(32), '02' + '00'.repeat(31)]) {
      const member = { id: memberIdOf(hexToBytes(publicKey)), publicKey, name: 'Eve' };
      // With the neutral element as key, R = neutral and s = 0 satisfies the equation for every text.
      tab.send({ type: 'create', member, proof: zero + '00'.repeat(32), version: '' });
      expect(await tab.next()).toEqual(error('bad-proof'));
    }
  });
});

describe('sockets', () => {
  test('the same member on a new connection replaces the old one', async () => {
    const { tab, code } = await openRoom();
    const again = await connect();
    expect(await again.join(code, ana)).toMatchObject({ type: 'joined', members: [ana.member] });
    expect(await tab.ended()).toBe(socketCloseCodes.replaced);
    await again.settle();
  });

  test('a sleeping phone keeps its connection; only a longer silence ends it', async () => {
    await server.close();
    let now = 0;
    server = await openLiveServer({
      pingEveryMs: 20,
      silenceMs: 150_000,
      platform: { ...nodePlatform, now: () => now },
    });
    const { tab, code } = await openRoom();
    const phone = await connect(false);
    await phone.join(code, ben);
    await tab.next();
    await once(phone.socket, 'ping');
    now = 120_000;
    // The first ping may be older. After the second, the other tab has answered at the new time.
    await once(tab.socket, 'ping');
    await once(tab.socket, 'ping');
    await tab.settle();
    expect(phone.closeCode).toBeNull();
    now = 160_000;
    expect(await tab.next()).toEqual({ type: 'departed', member: ben.member.id });
    expect(await phone.ended()).toBe(1006);
    expect(tab.closeCode).toBeNull();
  });

  test('a graceful close says goodbye', async () => {
    const { tab } = await openRoom();
    await server.close();
    expect(await tab.ended()).toBe(socketCloseCodes.goingAway);
  });

  test('a socket cut in the middle of a frame hurts nobody else', async () => {
    const { tab } = await openRoom();
    const raw = createConnection(server.port, 'localhost');
    raw.write(
      'GET /signal HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n' +
        'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n',
    );
    await new Promise((resolve) => raw.once('data', resolve));
    raw.write(Buffer.from([0x81, 0xfe, 0xff]));
    raw.resetAndDestroy();
    await tab.settle();
    expect(tab.closeCode).toBeNull();
  });

  test('an upgrade for another path is ended', async () => {
    const socket = new WebSocket(`ws://localhost:${server.port}/elsewhere`);
    await expect(
      new Promise((resolve, reject) => {
        socket.on('open', resolve);
        socket.on('error', reject);
      }),
    ).rejects.toThrow(/socket hang up|ECONNRESET|Unexpected server response/);
  });
});

describe('rates', () => {
  if (isFullSize) {
    test('64 tabs from one address enter one room at once', async () => {
      const { code } = await openRoom();
      const people = Array.from({ length: signalingLimits.membersPerRoomMax - 1 }, (_, i) =>
        testIdentity(`p${i}`),
      );
      const answers = await Promise.all(
        people.map(async (person) => (await connect()).join(code, person)),
      );
      expect(answers.filter(({ type }) => type === 'joined')).toHaveLength(63);
    });
  }

  test('a tab that guesses codes is slowed down, and can go on later', async () => {
    let now = 0;
    await server.close();
    server = await openLiveServer({ platform: { ...nodePlatform, now: () => now } });
    const tab = await connect();
    const { burst, perSecond } = signalingRates.entriesPerSocket;
    const first = await tab.join('222222', ana);
    for (let i = 1; i < burst; i += 1) await tab.join('222222', ana);
    expect(await tab.join('222222', ana)).toEqual(error('too-fast'));
    now += 1_000 / perSecond;
    expect(await tab.join('222222', ana)).toEqual(first);
  });

  test('a flood is dropped with a warning now and then, and finally disconnected', async () => {
    await server.close();
    server = await openLiveServer({ platform: { ...nodePlatform, now: () => 0 } });
    const { tab } = await openRoom();
    const flood = signalingRates.messagesPerMember.burst + connectedClientLimits.droppedMax;
    for (let i = 0; i < flood + 1_000; i += 1)
      tab.send({ type: 'linked', members: [], guests: '' });
    expect(await tab.ended()).toBe(socketCloseCodes.misbehaved);
    const { tab: other } = await openRoom();
    expect(other.closeCode).toBeNull();
  });
});
