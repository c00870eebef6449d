/** The contract of sockets and `fetch`. The real signaling server is at the other end. */
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { expect } from 'vitest';
import {
  socketCloseCodes,
  keyProofText,
  signalingLimits,
  signalingSocketPath,
  type MessageToServer,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import type { Socket } from '#runtime/platform/platform.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { present } from '../../setup/present.ts';
import {
  quietPeriodMs,
  range,
  waitUntil,
  type PlatformTestRig,
  type ContractTest,
} from './platform-test-rig.ts';
import { createIdentity } from '../../setup/identities.ts';

/** RFC 6455 §7.4.1. */
const abnormalClosure = 1006;
const messageTooBig = 1009;

/** A socket that keeps its events. */
export class TestSocket {
  readonly socket: Socket;
  readonly texts: MessageToTab[] = [];
  readonly binaries: unknown[] = [];
  readonly closeCodes: number[] = [];
  readonly #rig: PlatformTestRig;

  constructor(rig: PlatformTestRig, platform: MemberPlatform = rig.platform, origin = rig.origin) {
    this.#rig = rig;
    this.socket = platform.openSocket(origin.replace('http', 'ws') + signalingSocketPath, {
      message: (data) => {
        if (typeof data === 'string') this.texts.push(JSON.parse(data) as MessageToTab);
        else this.binaries.push(data);
      },
      close: (code) => this.closeCodes.push(code),
    });
  }

  get types(): string[] {
    return this.texts.map(({ type }) => type);
  }

  send(message: MessageToServer): void {
    this.socket.send(JSON.stringify(message));
  }

  /** Waits for the first message of this type. */
  async first<T extends MessageToTab['type']>(
    type: T,
  ): Promise<Extract<MessageToTab, { type: T }>> {
    await waitUntil(this.#rig, () => this.types.includes(type));
    return present(
      this.texts.find((text): text is Extract<MessageToTab, { type: T }> => text.type === type),
    );
  }

  async untilClosed(): Promise<number[]> {
    await waitUntil(this.#rig, () => this.closeCodes.length > 0);
    return this.closeCodes;
  }

  /** Enters the room with `code`, or opens one. Resolves to its code. */
  async enter({ id, publicKey, secretKey }: Identity, code = ''): Promise<string> {
    const { nonce } = await this.first('welcome');
    const proof = bytesToHex(ed25519.sign(utf8ToBytes(keyProofText(nonce, code, id)), secretKey));
    const member = { id, publicKey: bytesToHex(publicKey), name: code ? 'Ben' : 'Ana' };
    const entry = { member, proof, version: '' };
    this.send(code ? { type: 'join', code, ...entry } : { type: 'create', ...entry });
    return (await this.first('joined')).code;
  }
}

/** A room with two members. The guest is on `guestPlatform`. */
async function openRoom(rig: PlatformTestRig, guestPlatform = rig.platform) {
  const founder = new TestSocket(rig);
  const guest = new TestSocket(rig, guestPlatform);
  const ana = createIdentity(rig.platform);
  const ben = createIdentity(rig.platform);
  await guest.enter(ben, await founder.enter(ana));
  return { founder, guest, ana, ben };
}

export function socketSuite(test: ContractTest): void {
  messageTests(test);
  closeTests(test);
}

function messageTests(test: ContractTest): void {
  test('the server welcomes a socket, and answers in order', async (rig) => {
    const line = new TestSocket(rig);
    expect(line.types).toEqual([]);
    await line.first('welcome');
    line.send({ type: 'ping' });
    line.socket.send('malformed');
    line.send({ type: 'ping' });
    await waitUntil(rig, () => line.texts.length === 4);
    expect(line.types).toEqual(['welcome', 'pong', 'error', 'pong']);
  });

  test('`send` throws while the socket is connecting', async (rig) => {
    const line = new TestSocket(rig);
    expect(() => line.send({ type: 'ping' })).toThrow('Still in CONNECTING state');
    await line.first('welcome');
  });

  test('binary messages are copied, and arrive in order as ArrayBuffers', async (rig) => {
    const { founder, guest, ana, ben } = await openRoom(rig);
    const frame = (id: string, i: number) => concatBytes(hexToBytes(id), Uint8Array.of(i));
    for (const i of range(20)) {
      const bytes = frame(ana.id, i);
      guest.socket.send(bytes);
      bytes.fill(0);
    }
    await waitUntil(rig, () => founder.binaries.length === 20);
    const received = founder.binaries.map(
      (data) => data instanceof ArrayBuffer && new Uint8Array(data),
    );
    expect(received).toEqual(range(20).map((i) => frame(ben.id, i)));
  });
}

function closeTests(test: ContractTest): void {
  test('`close` comes after what was sent before, and no event follows', async (rig) => {
    const { founder, guest, ana } = await openRoom(rig);
    guest.send({ type: 'ping' });
    guest.send({ type: 'signal', to: ana.id, data: 'before' });
    guest.socket.close();
    guest.send({ type: 'signal', to: ana.id, data: 'after' });
    await founder.first('departed');
    await rig.wait(quietPeriodMs);
    expect(founder.texts.slice(-2)).toMatchObject([{ data: 'before' }, { type: 'departed' }]);
    expect(guest.types).not.toContain('pong');
    expect(guest.closeCodes).toEqual([]);
  });

  test('a socket that is closed while it connects has no event', async (rig) => {
    const line = new TestSocket(rig);
    line.socket.close();
    line.send({ type: 'ping' });
    await rig.wait(quietPeriodMs);
    expect([line.texts, line.closeCodes]).toEqual([[], []]);
  });

  test("the server's close code comes after its last message", async (rig) => {
    const line = new TestSocket(rig);
    await line.first('welcome');
    for (const i of range(20)) line.socket.send(`malformed ${i}`);
    expect(await line.untilClosed()).toEqual([socketCloseCodes.misbehaved]);
    expect(line.types).toEqual(['welcome', ...range(16).map(() => 'error')]);
    line.send({ type: 'ping' });
  });

  test('a message above the limit closes its socket', async (rig) => {
    const line = new TestSocket(rig);
    await line.first('welcome');
    line.socket.send(new Uint8Array(signalingLimits.messageBytesMax + 1));
    expect(await line.untilClosed()).toEqual([messageTooBig]);
  });

  test('a refused connection closes with 1006', async (rig) => {
    const line = new TestSocket(rig, rig.platform, rig.originWithoutServer());
    expect(line.closeCodes).toEqual([]);
    expect(await line.untilClosed()).toEqual([abnormalClosure]);
    expect(line.texts).toEqual([]);
  });

  test('the server learns that a page has ended', async (rig) => {
    const other = await rig.openPage();
    const { founder, ben } = await openRoom(rig, other.platform);
    other.end();
    expect(await founder.first('departed')).toEqual({ type: 'departed', member: ben.id });
  });
}

export function fetchSuite(test: ContractTest): void {
  test('the server lists its addresses', async ({ platform, origin }) => {
    const answer = await platform.fetch(new URL('addresses', origin), 20_000);
    expect(answer.status).toBe(200);
    expect(await answer.json()).toBeInstanceOf(Array);
  });

  test('without a server, it rejects with a TypeError', async (rig) => {
    const url = new URL('addresses', rig.originWithoutServer());
    await expect(rig.platform.fetch(url, 20_000)).rejects.toThrow(new TypeError('Failed to fetch'));
  });
}
