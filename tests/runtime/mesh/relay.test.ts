/** Links through a real signaling server, as between devices without a direct path. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { WebSocket as Socket } from 'ws';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { RelayChannel } from '#runtime/mesh/relay/relay-channel.ts';
import { RelaySource } from '#runtime/mesh/relay/relay-source.ts';
import type { FrameRelay } from '#runtime/mesh/signaling.ts';
import { newRelayKeyPair, RelayCipher } from '#runtime/mesh/relay/relay-cipher.ts';
import { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { readMetric, openLiveServer, type LiveServer } from '../../signaling/live-server.ts';
import { present } from '../../setup/present.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { nodeSocketOpener } from '../../signaling/node-socket.ts';
import { meshContract } from './contract.ts';
import { ManualClock } from './manual-clock.ts';
import {
  newSortedTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
  type TestKeys,
} from './test-member.ts';
import { waitUntil } from './wait-until.ts';

let signaling: LiveServer;
let clients: SignalingClient[] = [];
/** The newest of each member: one that the server turns away at first opens another. */
const sockets = new Map<MemberId, Socket>();
beforeAll(async () => {
  signaling = await openLiveServer();
});
afterEach(() => {
  for (const client of clients) client.leave();
  clients = [];
  sockets.clear();
});
afterAll(() => signaling.close());

const letters = 'ABCDEFGHJKMNPQRSTVWX';
let rooms = 0;

/** The code of a new room. */
function newRoom(): (keys: TestKeys) => SignalingClient {
  const code = `ABCD${letters[rooms % 20]}${letters[Math.floor(rooms++ / 20)]}`;
  let founder: MemberId | null = null;
  return (keys) => {
    founder ??= keys.id;
    const member = {
      id: keys.id,
      publicKey: bytesToHex(keys.publicKey),
      name: keys.id.slice(0, 9),
    };
    const client = new SignalingClient({
      member,
      signer: keys,
      clock: new PlainClock(),
      policy: () => null,
      random: () => 0,
      open: nodeSocketOpener(signaling.url, (socket) => sockets.set(keys.id, socket)),
    });
    client.enter({ type: 'resume', code, founder });
    clients.push(client);
    return client;
  };
}

/** The contract suite speaks at once: this holds messages back until the signaling server has admitted the member. */
function bufferingRelay(client: SignalingClient): FrameRelay {
  const early: (() => void)[] = [];
  client.on(({ type }) => {
    if (type === 'joined') for (const send of early.splice(0)) send();
  });
  return {
    connected: true,
    relay(to, bytes) {
      if (client.connected) client.relay(to, bytes);
      else early.push(() => client.relay(to, bytes));
    },
    onRelayed: (receive) => client.onRelayed(receive),
    onUndelivered: (failed) => client.onUndelivered(failed),
    onLost: (lost) => client.onLost(lost),
  };
}

meshContract('the links through the server', () => {
  const enter = newRoom();
  return {
    source: (keys) => new RelaySource(keys.id, bufferingRelay(enter(keys)), new PlainClock()),
    sever: () => sockets.forEach((socket) => socket.terminate()),
  };
});

describe('through the server', () => {
  async function pair(): Promise<[TestMember, TestMember]> {
    const enter = newRoom();
    const [a, b] = newSortedTestKeys(2).map(
      (keys) => new TestMember(keys, new RelaySource(keys.id, enter(keys), new PlainClock())),
    ) as [TestMember, TestMember];
    await waitUntil('both are in', () => clients.every(({ connected }) => connected));
    a.mesh.announce(b.id);
    b.mesh.announce(a.id);
    await waitUntil(
      'they are linked',
      () => a.link(b)?.state === 'up' && b.link(a)?.state === 'up',
    );
    return [a, b];
  }

  test('the path is reported, and the server counts the relayed bytes', async () => {
    const before = await readMetric(signaling, 'relayed_bytes_total');
    const [a, b] = await pair();
    expect(a.link(b)?.path).toBe('relayed');
    a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(100_000, 1))]);
    await waitUntil('it arrived', () => b.received.length === 1);
    expect((await readMetric(signaling, 'relayed_bytes_total')) - before).toBeGreaterThan(100_000);
  });

  test('a slow reader slows down its sender, and nobody else', async () => {
    const enter = newRoom();
    const [a, b, c] = newSortedTestKeys(3).map(
      (keys) => new TestMember(keys, new RelaySource(keys.id, enter(keys), new PlainClock())),
    ) as [TestMember, TestMember, TestMember];
    await waitUntil('all are in', () => clients.every(({ connected }) => connected));
    for (const other of [b, c]) {
      a.mesh.announce(other.id);
      other.mesh.announce(a.id);
    }
    await waitUntil('they are linked', () => [b, c].every((m) => a.link(m)?.state === 'up'));
    const reader = present(sockets.get(b.id));
    reader.pause();
    const before = await readMetric(signaling, 'relayed_bytes_total');
    for (let i = 0; i < 40; i++)
      a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(16_000, i))]);
    a.mesh.send(c.id, [sectionOfKind('consensus', patternBytes(10, 0))]);
    await waitUntil('the other is not held back', () => c.received.length === 1);
    // One window is in flight, and the rest waits here.
    const inFlight = (await readMetric(signaling, 'relayed_bytes_total')) - before;
    expect(inFlight).toBeLessThan(2 * meshLimits.relayWindowBytes);
    expect(a.link(b)?.bufferedBytes).toBeGreaterThan(40 * 16_000);
    expect(b.received).toHaveLength(0);
    reader.resume();
    await waitUntil('all has arrived', () => b.received.length === 40);
  });

  test('a channel with steady but little traffic has no queue, and room for traces', () => {
    const one = newRelayKeyPair();
    const other = newRelayKeyPair();
    const near = RelayCipher.between(one, other.publicKey);
    const far = RelayCipher.between(other, one.publicKey);
    if (!near || !far) throw new Error('no keys');
    const clock = new ManualClock();
    const about = { peer: 'b'.repeat(32) as MemberId, path: 'carried' } as const;
    let packets = 0;
    const ends = (other: () => RelayChannel) => ({
      send(sealed: Uint8Array) {
        packets++;
        clock.setTimeout(() => other().receive(sealed), 1);
      },
      over: () => undefined,
    });
    const a: RelayChannel = new RelayChannel(
      about,
      near,
      ends(() => b),
    );
    const b: RelayChannel = new RelayChannel(
      about,
      far,
      ends(() => a),
    );
    for (let beat = 0; beat < 100; beat++) {
      a.send(new Uint8Array(200));
      expect(a.bufferedAmount).toBe(0);
      clock.advance(25);
    }
    expect(packets, 'the frames, and a few acknowledgements').toBe(103);
    a.send(new Uint8Array(meshLimits.relayWindowBytes));
    expect(a.bufferedAmount).toBeGreaterThan(0);
    clock.advance(100);
    expect(a.bufferedAmount).toBe(0);
  });

  test('a frame that the server changes, repeats or drops ends the channel', () => {
    const one = newRelayKeyPair();
    const other = newRelayKeyPair();
    const ends = () => [
      RelayCipher.between(one, other.publicKey),
      RelayCipher.between(other, one.publicKey),
    ];
    for (const tamper of [
      ([first]: Uint8Array[]) => [first, first],
      ([, second]: Uint8Array[]) => [second],
      ([first]: Uint8Array[]) => [first?.map((byte, i) => (i === 3 ? byte ^ 1 : byte))],
    ]) {
      const [sender, receiver] = ends() as [RelayCipher, RelayCipher];
      expect(sender.binding).toBe(receiver.binding);
      const frames = [1, 2].map((n) => sender.seal(new Uint8Array([n])));
      const opened = tamper(frames).map((frame) => receiver.open(frame as Uint8Array));
      expect(opened).toContain(null);
    }
    const [sender, receiver] = ends() as [RelayCipher, RelayCipher];
    expect(receiver.open(sender.seal(new Uint8Array([7])))).toEqual(new Uint8Array([7]));
  });

  test('a peer that keeps opening channels is answered only a few times, which bounds the key agreements', () => {
    const [low, high] = newSortedTestKeys(2) as [TestKeys, TestKeys];
    const answers: Uint8Array[] = [];
    let receive: (from: MemberId, bytes: Uint8Array) => void = () => undefined;
    const server: FrameRelay = {
      connected: true,
      relay: (_to, bytes) => void answers.push(bytes),
      onRelayed: (listener) => {
        receive = listener;
        return () => undefined;
      },
      onUndelivered: () => () => undefined,
      onLost: () => () => undefined,
    };
    const source = new RelaySource(high.id, server, new ManualClock());
    for (let i = 0; i < 100; i++) {
      const open = new Uint8Array([1, ...patternBytes(8, i), ...newRelayKeyPair().publicKey]);
      receive(low.id, open);
    }
    const accepted = answers.filter((bytes) => bytes[0] === 2);
    expect(accepted).toHaveLength(meshLimits.offersBurst);
    expect(source.badFrames).toBe(100 - meshLimits.offersBurst);
    source.close();
  });

  test('a key of small order is refused', () => {
    expect(RelayCipher.between(newRelayKeyPair(), new Uint8Array(32))).toBeNull();
  });
});
