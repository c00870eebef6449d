import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { LoopbackHub, type LoopbackSource } from '#runtime/mesh/loopback.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { meshContract } from './contract.ts';
import {
  newSortedTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
  type TestKeys,
} from './test-member.ts';
import { waitUntil, waitUntilLinked, waitUntilRelinked } from './wait-until.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import { InMemorySignaling } from './in-memory-signaling.ts';
import { createMessagePorts } from './message-ports.ts';

/** Every connection the page makes, so that a test can break them as a network would. */
const connections: RTCPeerConnection[] = [];
const wires: RTCDataChannel[] = [];
const Original = globalThis.RTCPeerConnection;
globalThis.RTCPeerConnection = class extends Original {
  constructor(configuration?: RTCConfiguration) {
    super(configuration);
    connections.push(this);
  }
  override createDataChannel(label: string, init?: RTCDataChannelInit): RTCDataChannel {
    const wire = super.createDataChannel(label, init);
    wires.push(wire);
    return wire;
  }
};
afterAll(() => {
  globalThis.RTCPeerConnection = Original;
});

meshContract('the links within one page, in a browser', () => {
  const hub = new LoopbackHub(createMessagePorts());
  const sources: LoopbackSource[] = [];
  return {
    source: ({ id }) => {
      const source = hub.source(id);
      sources.push(source);
      return source;
    },
    sever: () => sources.forEach((source) => source.sever()),
  };
});

meshContract('the links over data channels', () => {
  const signaling = new InMemorySignaling();
  return {
    source: ({ id }) =>
      new SimplePeerSource(id, signaling.guest(id), new PlainClock(), simplePeerWebRtc),
    sever: () => wires.forEach((wire) => wire.close()),
  };
});

function pairOverDataChannels(): [TestMember, TestMember] {
  const signaling = new InMemorySignaling();
  const [a, b] = newSortedTestKeys(2).map(
    (keys) =>
      new TestMember(
        keys,
        new SimplePeerSource(keys.id, signaling.guest(keys.id), new PlainClock(), simplePeerWebRtc),
      ),
  ) as [TestMember, TestMember];
  a.mesh.announce(b.id);
  b.mesh.announce(a.id);
  return [a, b];
}

test('each peer gets one connection, and another announcement makes no second one', async () => {
  const [a, b] = pairOverDataChannels();
  await waitUntilLinked(a, b);
  const made = connections.length;
  a.mesh.announce(b.id);
  b.mesh.announce(a.id);
  await new Promise((resolve) => setTimeout(resolve, 1_300));
  expect(connections.length).toBe(made);
  expect([a.link(b)?.connections, b.link(a)?.connections]).toEqual([1, 1]);
  a.mesh.leave('it left the room');
  b.mesh.leave('it left the room');
});

test('a connection that the browser closes at once is made again', async () => {
  const [a, b] = pairOverDataChannels();
  await waitUntilLinked(a, b);
  await waitUntilRelinked(() => connections.forEach((connection) => connection.close()), a, b);
  a.mesh.leave('it left the room');
  b.mesh.leave('it left the room');
});

test('the two ends of a data channel have one binding, and no two channels have the same', async () => {
  const bindings = async (): Promise<string[]> => {
    const signaling = new InMemorySignaling();
    const sources = newSortedTestKeys(2).map(
      ({ id }) => new SimplePeerSource(id, signaling.guest(id), new PlainClock(), simplePeerWebRtc),
    ) as [SimplePeerSource, SimplePeerSource];
    const found: string[] = [];
    for (const source of sources) source.onChannel(({ binding }) => found.push(binding));
    sources[0].dial(sources[1].self);
    await waitUntil('both ends are open', () => found.length === 2);
    for (const source of sources) source.close();
    return found;
  };
  const one = await bindings();
  const other = await bindings();
  expect(one[0]).toMatch(/^sha-256 [0-9a-f:]{95} sha-256 [0-9a-f:]{95}$/);
  expect(one[0]).toBe(one[1]);
  expect(other[0]).toBe(other[1]);
  expect(one[0]).not.toBe(other[0]);
});

test('a flood of offers and dial requests makes only a few connections', () => {
  const [lower, higher] = newSortedTestKeys(2) as [TestKeys, TestKeys];
  for (const [self, from] of [
    [lower.id, higher.id],
    [higher.id, lower.id],
  ] as const) {
    const signaling = new InMemorySignaling();
    const guest = signaling.guest(self);
    const source = new SimplePeerSource(self, guest, new PlainClock(), simplePeerWebRtc);
    let requests = 0;
    source.onDialRequest(() => requests++);
    const before = connections.length;
    for (let i = 0; i < 200; i++) {
      const attempt = i.toString(16).padStart(16, '0');
      for (const signal of [{ type: 'offer', sdp: 'v=0' }, { type: 'dialRequest' }]) {
        guest.receive(from, JSON.stringify({ attempt, signal }));
      }
      guest.receive(from, '{}');
    }
    expect(connections.length - before + requests).toBeLessThanOrEqual(meshLimits.offersBurst);
    expect(source.badSignals).toBeGreaterThan(500);
    source.close();
  }
});

// `npm run lab -- bench-browser commits` compares the time with that of bare data channels.
test('a round trip over a link needs no new timer', async () => {
  const [a, b] = pairOverDataChannels();
  await waitUntilLinked(a, b);
  b.mesh.onSections((from, sections) => void b.mesh.send(from, sections));
  const answer = new Promise((resolve) => a.mesh.onSections((from) => resolve(from)));
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval'] });
  onTestFinished(() => {
    vi.useRealTimers();
    for (const { mesh } of [a, b]) mesh.leave('it left the room');
  });
  a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(200, 1))]);
  expect(await answer).toBe(b.id);
});
