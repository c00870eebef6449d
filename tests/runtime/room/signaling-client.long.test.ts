import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { ed25519 } from '@noble/curves/ed25519.js';
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { WebSocketServer, WebSocket as Socket } from 'ws';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  signalingErrors,
  keyProofText,
  socketCloseCodes,
  type PresentMember,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import {
  signalingOverWebSocket,
  type OpenSignalingConnection,
} from '#runtime/room/entry/signaling-connection.ts';
import {
  SignalingClient,
  type SignalingEvent,
  type SignalingClientOptions,
} from '#runtime/room/entry/signaling-client.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newTestKeys } from '../mesh/test-member.ts';
import { waitUntil } from '../mesh/wait-until.ts';
import { testIdentity, signedPolicyOf } from '../../signaling/test-identity.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const nonce = '0123456789abcdef0123456789abcdef';
const keys = newTestKeys();
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const member: PresentMember = { id: keys.id, publicKey: hex(keys.publicKey), name: 'Ana' };
const other = newTestKeys().id;
const policy = signedPolicyOf('ABCDEF', testIdentity('Leo'));
const departure = { type: 'departed', member: other } as const;

/** A signaling server controlled by the test: it welcomes, records what it receives, and sends what the test wants. */
class FakeServer {
  readonly sockets: Socket[] = [];
  readonly received: Record<string, unknown>[] = [];
  #server: WebSocketServer | null = null;
  #port = 0;

  async open(): Promise<void> {
    this.#server = new WebSocketServer({ port: this.#port, host: '127.0.0.1' });
    this.#server.on('connection', (socket) => {
      this.sockets.push(socket);
      socket.on('message', (data) => this.received.push(JSON.parse(String(data)) as never));
      this.send({
        type: 'welcome',
        nonce,
        iceServers: [{ urls: 'stun:127.0.0.1:3478' }],
        hasTurn: false,
      });
    });
    await once(this.#server, 'listening');
    this.#port = (this.#server.address() as AddressInfo).port;
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.terminate();
    await new Promise((resolve) => this.#server?.close(resolve) ?? resolve(null));
    this.#server = null;
  }

  get url(): string {
    return `ws://127.0.0.1:${this.#port}/`;
  }

  send(message: MessageToTab): void {
    this.sendText(JSON.stringify(message));
  }

  sendText(text: string): void {
    this.sockets.at(-1)?.send(text);
  }

  letIn(founder = keys.id): void {
    this.send({ type: 'joined', code: 'ABCDEF', founder, members: [member] });
  }
}

let signaling: FakeServer;
let client: SignalingClient;
let events: SignalingEvent[];

vi.stubGlobal('WebSocket', Socket);
const open: OpenSignalingConnection = (...line) =>
  signalingOverWebSocket(browserPagePlatform, signaling.url)(...line);

function newClient(overrides: Partial<SignalingClientOptions> = {}): void {
  const clock = new PlainClock();
  const given = { member, signer: keys, open, clock, policy: () => policy, random: () => 0 };
  client = new SignalingClient({ ...given, ...overrides });
  events = [];
  client.on((event) => events.push(event));
}

async function comeIn(): Promise<void> {
  client.enter({ type: 'create' });
  await waitUntil('it has asked', () => signaling.received.length === 1);
  signaling.letIn();
  await waitUntil('it is in', () => client.state.state === 'connected');
}

beforeEach(async () => {
  signaling = new FakeServer();
  await signaling.open();
  newClient();
});
afterEach(async () => {
  client.leave();
  await signaling.close();
});

describe('coming in', () => {
  test.each([
    [{ type: 'create' } as const, ''],
    [{ type: 'join', code: 'ABCDEF' } as const, 'ABCDEF'],
    [{ type: 'resume', code: 'ABCDEF', founder: other } as const, 'ABCDEF'],
  ])('it proves its key for the room it means: %o', async (entry, code) => {
    client.enter(entry);
    await waitUntil('it has asked', () => signaling.received.length === 1);
    const { proof, ...sent } = signaling.received[0] as { proof: string };
    expect(sent).toMatchObject({ ...entry, member });
    const message = utf8ToBytes(keyProofText(nonce, code, keys.id));
    expect(ed25519.verify(hexToBytes(proof), message, keys.publicKey)).toBe(true);
  });

  test('it is inside when the server says so, and knows the ICE servers', async () => {
    await comeIn();
    expect(client.connected).toBe(true);
    expect(client.iceServers).toEqual([{ urls: 'stun:127.0.0.1:3478' }]);
    expect(events.map(({ type }) => type)).toEqual(['state', 'state', 'joined']);
  });

  test.each(['other-version', 'bad-message'] as const)(
    'after %s at the door, a newcomer gives up, and a member asks again',
    async (error) => {
      client.enter({ type: 'join', code: 'ABCDEF' });
      await waitUntil('it has asked', () => signaling.received.length === 1);
      signaling.send({ type: 'error', error });
      await waitUntil('it is refused', () => client.state.state === 'refused');
      expect(client.state).toMatchObject({ error: 'other-version' });

      // This spread takes the pause away.
      newClient({ random: () => -0.5 });
      client.enter({ type: 'resume', code: 'ABCDEF', founder: other });
      await waitUntil('it has asked', () => signaling.received.length === 2);
      signaling.send({ type: 'error', error });
      await waitUntil('it has asked again', () => signaling.received.length === 3);
      expect(client.state).toEqual({ state: 'other version' });
    },
  );

  test('new links use the newest TURN credential', async () => {
    await comeIn();
    for (const credential of ['old', 'new']) {
      signaling.send({ type: 'turn', iceServers: [{ urls: 'turn:x', username: 'u', credential }] });
    }
    await waitUntil('it has come', () => client.iceServers.at(-1)?.credential === 'new');
    expect(client.iceServers.map(({ urls }) => urls)).toEqual(['stun:127.0.0.1:3478', 'turn:x']);
  });

  test('a refusal is final, and a sentence says what to do', async () => {
    client.enter({ type: 'join', code: 'ABCDEF' });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    signaling.send({ type: 'error', error: 'no-such-room' });
    await waitUntil('it knows', () => client.state.state === 'refused');
    expect(client.state).toMatchObject({
      error: 'no-such-room',
      why: signalingErrors['no-such-room'],
    });
    await new Promise((resolve) => setTimeout(resolve, 400));
    expect(signaling.sockets).toHaveLength(1);
  });

  test('[T2] it enters no other founder’s room than its link names', async () => {
    client.enter({ type: 'join', code: 'ABCDEF', founder: other });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    signaling.letIn();
    await waitUntil('it knows', () => client.state.state === 'refused');
    expect(client.state).toMatchObject({ error: 'wrong-founder' });
  });

  test('a server that is too busy is asked again, with growing pauses', async () => {
    client.enter({ type: 'join', code: 'ABCDEF' });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    signaling.send({ type: 'error', error: 'too-fast' });
    await waitUntil('it asks again', () => signaling.received.length === 2);
    const state = expect.objectContaining({
      state: 'reconnecting',
      why: signalingErrors['too-fast'],
    });
    expect(events).toContainEqual({ type: 'state', state });
    signaling.letIn();
    await waitUntil('it is in', () => client.connected);
  });

  test('a server that never answers is asked again', async () => {
    const clock = new ManualClock();
    newClient({ clock });
    client.enter({ type: 'create' });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    clock.advance(10_000);
    expect(client.state.state).toBe('reconnecting');
    clock.advance(1_000);
    await waitUntil('it asks again', () => signaling.received.length === 2);
  });
});

describe('coming back', () => {
  if (isFullSize) {
    test('a restarted server is told all it needs to make the room again', async () => {
      await comeIn();
      await signaling.close();
      await waitUntil('it has noticed', () => client.state.state === 'reconnecting');
      expect(client.connected).toBe(false);
      client.send(other, 'lost');
      await new Promise((resolve) => setTimeout(resolve, 600));
      await signaling.open();
      await waitUntil('it comes back', () => signaling.received.length === 2);
      const known = { code: 'ABCDEF', founder: keys.id, policy, member };
      expect(signaling.received[1]).toMatchObject({ type: 'resume', ...known });
      signaling.letIn();
      await waitUntil('it is in', () => client.connected);
    });
  }

  test('after a change of network it resumes at once', async () => {
    await comeIn();
    client.reopen();
    await waitUntil('it has asked again', () => signaling.received.length === 2);
    expect(signaling.sockets).toHaveLength(2);
    expect(signaling.received[1]).toMatchObject({
      type: 'resume',
      code: 'ABCDEF',
      founder: keys.id,
    });
  });

  test('a tab that was never inside opens no second room by that', async () => {
    client.enter({ type: 'create' });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    client.reopen();
    expect(client.state.state).toBe('connecting');
    signaling.letIn();
    await waitUntil('it is in', () => client.state.state === 'connected');
    expect(signaling.sockets).toHaveLength(1);
  });

  test('[T2] the server’s word alone removes nobody: the member asks again', async () => {
    await comeIn();
    signaling.send({ type: 'error', error: 'removed' });
    await waitUntil('it asks again', () => signaling.received.length === 2);
    expect(JSON.stringify(events)).not.toMatch(/removed|keptOut|refused/);
    signaling.send({ type: 'error', error: 'removed', policy });
    await waitUntil('it knows', () => events.at(-1)?.type === 'keptOut');
    expect(events.at(-1)).toEqual({ type: 'keptOut', policy });
  });

  test('it gives way to another tab that replaces it again and again', async () => {
    await comeIn();
    for (const requests of [2, 3]) {
      signaling.sockets.at(-1)?.close(socketCloseCodes.replaced);
      await waitUntil('it asks again', () => signaling.received.length === requests);
      signaling.letIn();
    }
    signaling.sockets.at(-1)?.close(socketCloseCodes.replaced);
    await waitUntil('it knows', () => client.state.state === 'refused');
    expect(client.state).toMatchObject({ error: 'replaced' });
  });

  test('[T2] it returns to no room of another founder', async () => {
    await comeIn();
    client.reopen();
    await waitUntil('it has asked again', () => signaling.received.length === 2);
    signaling.letIn(other);
    await waitUntil('it asks once more', () => signaling.received.length === 3);
    expect(signaling.received[2]).toMatchObject({ founder: keys.id });
    expect(events.filter(({ type }) => type === 'joined')).toHaveLength(1);
  });

  if (isFullSize) {
    test('a member that leaves is not reconnected', async () => {
      await comeIn();
      client.leave();
      await waitUntil('the server knows', () => signaling.received.at(-1)?.['type'] === 'leave');
      expect(client.state.state).toBe('closed');
      await new Promise((resolve) => setTimeout(resolve, 400));
      expect(signaling.sockets).toHaveLength(1);
    });
  }
});

describe('inside', () => {
  test('signals go out and come in, and one that could not be delivered is known', async () => {
    const signals: [MemberId, string][] = [];
    const undelivered: MemberId[] = [];
    client.onSignal((from, data) => signals.push([from, data]));
    client.onUndelivered((to) => undelivered.push(to));
    await comeIn();
    client.send(other, 'offer');
    await waitUntil('the server has it', () => signaling.received.length === 2);
    expect(signaling.received[1]).toEqual({ type: 'signal', to: other, data: 'offer' });
    signaling.send({ type: 'signal', from: other, data: 'answer' });
    signaling.send({ type: 'error', error: 'not-there', about: other });
    await waitUntil('both have come', () => undelivered.length === 1);
    expect(signals).toEqual([[other, 'answer']]);
    expect(undelivered).toEqual([other]);
  });

  test('signals that come before there is a listener are kept for it', async () => {
    await comeIn();
    signaling.send({ type: 'signal', from: other, data: 'offer' });
    signaling.send({ type: 'signal', from: other, data: 'candidate' });
    signaling.send(departure);
    await waitUntil('they have come', () => events.at(-1)?.type === departure.type);
    const received: string[] = [];
    client.onSignal((_from, data) => received.push(data));
    client.onSignal((_from, data) => received.push(`again ${data}`));
    expect(received).toEqual(['offer', 'candidate']);
  });

  test('so is a relayed frame, with which a browser without WebRTC dials', async () => {
    await comeIn();
    signaling.sockets.at(-1)?.send(Uint8Array.of(...hexToBytes(other), 7));
    signaling.send(departure);
    await waitUntil('both have come', () => events.some(({ type }) => type === 'departed'));
    const frames: [MemberId, number[]][] = [];
    client.onRelayed((from, bytes) => frames.push([from, [...bytes]]));
    await expect.poll(() => frames).toEqual([[other, [7]]]);
  });

  test('a policy goes out, and a refusal comes back as a sentence', async () => {
    await comeIn();
    client.sendPolicy(policy);
    await waitUntil('the server has it', () => signaling.received.length === 2);
    expect(signaling.received[1]).toEqual({ type: 'policy', policy });
    signaling.send({ type: 'error', error: 'not-allowed' });
    await waitUntil('it knows', () => events.at(-1)?.type === 'failed');
    expect(events.at(-1)).toMatchObject({ why: signalingErrors['not-allowed'] });
    expect(client.connected).toBe(true);
  });

  test('arrivals and departures are passed on', async () => {
    await comeIn();
    const guest = { ...member, id: other, name: 'Ben' };
    signaling.send({ type: 'arrived', member: guest });
    signaling.send({ type: 'departed', member: other });
    await waitUntil('both have come', () => events.at(-1)?.type === 'departed');
    expect(events.at(-2)).toEqual({ type: 'arrived', member: guest });
  });

  test('invalid messages from the server are dropped and counted', async () => {
    await comeIn();
    const before = events.length;
    for (const text of [
      '',
      '[',
      'null',
      '{"type":"departed"}',
      '{"type":"locked","locked":true}',
      `{"type":"signal","from":"${other}","data":"${'x'.repeat(70_000)}"}`,
      '{"type":"departed","member":"nobody"}',
      '['.repeat(60_000),
    ]) {
      signaling.sendText(text);
    }
    signaling.sockets.at(-1)?.send(new Uint8Array([1, 2, 3]));
    signaling.send(departure);
    await waitUntil('the last has come', () => events.length > before);
    expect(events.slice(before)).toEqual([departure]);
    expect(client.badMessages).toBe(9);
  });

  test('events that come before it is inside are ignored', async () => {
    client.enter({ type: 'create' });
    await waitUntil('it has asked', () => signaling.received.length === 1);
    signaling.send({ type: 'departed', member: other });
    await waitUntil('it was counted', () => client.badMessages === 1);
    expect(events.map(({ type }) => type)).toEqual(['state']);
  });
});
