/** Two paths between two members: when the second is tried, and that a move between them loses nothing. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { Channel, ChannelSource } from '#runtime/mesh/channel.ts';
import { LoopbackHub, type LoopbackSource } from '#runtime/mesh/loopback.ts';
import { BestPathSource } from '#runtime/mesh/best-path-source.ts';
import type { LinkPath } from '#runtime/mesh/transport.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { meshContract } from './contract.ts';
import { ManualClock } from './manual-clock.ts';
import {
  newSortedTestKeys,
  newTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
  type TestKeys,
} from './test-member.ts';
import { waitUntil } from './wait-until.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { createMessagePorts } from './message-ports.ts';

type Peer = Parameters<ChannelSource['dial']>[0];

/** A loopback that claims another path, and may fail. */
class FakePathSource implements ChannelSource {
  readonly kind = 'loopback';
  leads: 'there' | 'nowhere' | 'silent' = 'there';
  dials = 0;
  /** When the negotiation last made progress. */
  step = 0;
  sentReports = 0;
  receiveReport: (peer: Peer) => void = () => undefined;
  /** What happens to this end of each channel that opens. */
  opens: 'usable' | 'unnoticed' | 'closed' = 'usable';
  #failed: (peer: Peer, why: string) => void = () => undefined;
  readonly #inner: LoopbackSource;
  readonly #path: LinkPath;

  constructor(inner: LoopbackSource, path: LinkPath) {
    this.#inner = inner;
    this.#path = path;
  }
  get self() {
    return this.#inner.self;
  }
  dial(peer: Peer): 'dialing' | 'unreachable' {
    this.dials++;
    if (this.leads === 'nowhere') queueMicrotask(() => this.fail(peer));
    return this.leads === 'there' ? this.#inner.dial(peer) : 'dialing';
  }
  fail(peer: Peer): void {
    this.#failed(peer, 'no way through');
  }
  requestDial(peer: Peer): void {
    this.#inner.requestDial(peer);
  }
  onDialRequest(dialRequested: (peer: Peer) => void): void {
    this.#inner.onDialRequest(dialRequested);
  }
  onChannel(opened: (channel: Channel) => void): void {
    this.#inner.onChannel((channel) => {
      Object.defineProperty(channel, 'path', { value: this.#path });
      if (this.opens === 'closed') channel.close();
      if (this.opens === 'usable') opened(channel);
    });
  }
  onFailed(failed: (peer: Peer, why: string) => void): void {
    this.#failed = failed;
  }
  reportStall(): void {
    this.sentReports++;
  }
  onStallReport(reported: (peer: Peer) => void): void {
    this.receiveReport = reported;
  }
  steppedAt(): number {
    return this.step;
  }
  has(peer: Peer): boolean {
    return this.#inner.has(peer);
  }
  connections(): number {
    return 0;
  }
  sever(): void {
    this.#inner.sever();
  }
  close(): void {
    this.#inner.close();
  }
}

interface Ends {
  readonly direct: FakePathSource;
  readonly relayed: FakePathSource;
}

meshContract('the links over the best of two paths', () => {
  const near = new LoopbackHub(createMessagePorts());
  const far = new LoopbackHub(createMessagePorts());
  const sources: FakePathSource[] = [];
  return {
    source({ id }) {
      const direct = new FakePathSource(near.source(id), 'direct');
      const relayed = new FakePathSource(far.source(id), 'relayed');
      sources.push(direct, relayed);
      return new BestPathSource(direct, relayed, new PlainClock());
    },
    sever: () => sources.forEach((source) => source.sever()),
  };
});

describe('of two paths', () => {
  let clock: ManualClock;
  let keys: [TestKeys, TestKeys];
  let ends: Map<TestKeys, Ends>;
  let a: TestMember;
  let b: TestMember;

  function member(own: TestKeys): TestMember {
    const { direct, relayed } = ends.get(own) as Ends;
    return new TestMember(own, new BestPathSource(direct, relayed, clock), { clock });
  }

  beforeEach(() => {
    clock = new ManualClock();
    keys = newSortedTestKeys(2) as [TestKeys, TestKeys];
    const near = new LoopbackHub(createMessagePorts());
    const far = new LoopbackHub(createMessagePorts());
    ends = new Map(
      keys.map((own) => [
        own,
        {
          direct: new FakePathSource(near.source(own.id), 'direct'),
          relayed: new FakePathSource(far.source(own.id), 'relayed'),
        },
      ]),
    );
  });

  const dialler = (): Ends => ends.get(keys[0]) as Ends;
  const answerer = (): Ends => ends.get(keys[1]) as Ends;

  function meet(): void {
    a = member(keys[0]);
    b = member(keys[1]);
    a.mesh.announce(b.id);
    b.mesh.announce(a.id);
  }

  const untilBy = (path: LinkPath) =>
    waitUntil(`both say ${path}`, () => a.link(b)?.path === path && b.link(a)?.path === path);

  test('the direct one is taken, and the server is not asked', async () => {
    meet();
    await untilBy('direct');
    clock.advance(meshLimits.relayAfterMs * 2);
    expect(dialler().relayed.dials).toBe(0);
  });

  test('while the negotiation makes progress, however slowly, the server is not asked', () => {
    dialler().direct.leads = 'silent';
    meet();
    for (let steps = 0; steps < 3; steps++) {
      clock.advance(meshLimits.relayAfterMs - 1);
      dialler().direct.step = clock.now();
    }
    expect(dialler().relayed.dials).toBe(0);
    clock.advance(meshLimits.relayAfterMs);
    expect(dialler().relayed.dials).toBe(1);
  });

  test('if the direct one makes no progress for a while, the server relays, and no sooner', async () => {
    dialler().direct.leads = 'silent';
    meet();
    clock.advance(meshLimits.relayAfterMs - 1);
    expect(dialler().relayed.dials).toBe(0);
    clock.advance(1);
    await untilBy('relayed');
  });

  test('when the direct one fails the server relays at once', async () => {
    dialler().direct.leads = 'nowhere';
    meet();
    await untilBy('relayed');
    expect(clock.now()).toBe(1_000);
  });

  test('when both fail the link is down, says why, and is tried again', async () => {
    dialler().direct.leads = 'nowhere';
    dialler().relayed.leads = 'nowhere';
    meet();
    await waitUntil('it is down', () => a.link(b)?.state === 'down');
    expect(a.link(b)).toMatchObject({ why: 'no way through', path: null });
    dialler().relayed.leads = 'there';
    clock.advance(meshLimits.redialMaxMs);
    await untilBy('relayed');
  });

  test('a dial ends with a channel or a failure, also while an older relayed channel is open', async () => {
    const { direct, relayed } = dialler();
    direct.leads = 'nowhere';
    const source = new BestPathSource(direct, relayed, clock);
    const outcomes: string[] = [];
    source.onChannel(({ path }) => outcomes.push(`${path}`));
    source.onFailed((_, why) => outcomes.push(why));
    b = member(keys[1]);
    source.dial(b.id);
    await waitUntil('the first dial has ended', () => outcomes.length === 1);
    relayed.leads = 'nowhere';
    source.dial(b.id);
    await waitUntil('the second dial has ended', () => outcomes.length === 2);
    expect(outcomes).toEqual(['relayed', 'no way through']);
  });

  if (isFullSize) {
    test('the direct one is tried again with growing pauses, with one RTCPeerConnection each', async () => {
      dialler().direct.leads = 'nowhere';
      meet();
      await untilBy('relayed');
      const tried: number[] = [];
      for (const pause of meshLimits.upgradePausesMs) {
        const before = dialler().direct.dials;
        // Links that receive nothing for long are given up, and here nobody answers while the clock stands still.
        for (let ms = 0; ms < pause; ms += 500) {
          clock.advance(500);
          await new Promise((resolve) => setTimeout(resolve, 0));
          if (dialler().direct.dials > before) break;
        }
        tried.push(dialler().direct.dials);
      }
      expect(tried).toEqual([2, 3, 4, 5, 6]);
      expect(a.link(b)?.path).toBe('relayed');
    });
  }

  test('the link moves to a direct path without losing or reordering a frame, under load both ways', async () => {
    dialler().direct.leads = 'nowhere';
    meet();
    await untilBy('relayed');
    dialler().direct.leads = 'there';
    const count = { a: 0, b: 0 };
    const sendBurst = () => {
      for (let i = 0; i < 20; i++) {
        a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(4_000, count.a++))]);
        b.mesh.send(a.id, [sectionOfKind('consensus', patternBytes(3, count.b++))]);
      }
    };
    sendBurst();
    clock.advance(meshLimits.upgradePausesMs[0] as number);
    for (let i = 0; i < 40 && a.link(b)?.path !== 'direct'; i++) {
      sendBurst();
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    await untilBy('direct');
    sendBurst();
    await waitUntil(
      'all has arrived',
      () => b.received.length === count.a && a.received.length === count.b,
    );
    const orderOf = ({ received }: TestMember) =>
      received.map(({ section: { bytes } }) => bytes[0]);
    expect(orderOf(b)).toEqual(b.received.map((_, i) => i & 0xff));
    expect(orderOf(a)).toEqual(a.received.map((_, i) => i & 0xff));
    expect([a.link(b), b.link(a)]).toMatchObject([
      { droppedFrames: 0, badFrames: 0, state: 'up' },
      { droppedFrames: 0, badFrames: 0, state: 'up' },
    ]);
    expect([...a.statuses, ...b.statuses].filter(({ state }) => state === 'down')).toEqual([]);
    // The path through the server is closed.
    await waitUntil('it is closed', () =>
      [...ends.values()].every(({ relayed }) => !relayed.has(b.id)),
    );
  });

  test('on a dead network the server relays, though a dead direct channel is still open', async () => {
    meet();
    await untilBy('direct');
    clock.advance(meshLimits.redialFreshMs + 1);
    dialler().direct.leads = 'silent';
    a.mesh.restart('at once');
    clock.advance(meshLimits.relayAfterMs);
    await untilBy('relayed');
  });

  test('the server relays if a direct channel opens only at the answering end', async () => {
    dialler().direct.opens = 'unnoticed';
    meet();
    await waitUntil('it is open', () => answerer().direct.has(a.id));
    clock.advance(meshLimits.relayAfterMs);
    await untilBy('relayed');
    expect(dialler().relayed.dials).toBe(1);
  });

  test('the server relays after three direct channels have closed in their handshakes', async () => {
    answerer().direct.opens = 'closed';
    meet();
    for (const failures of [0, 1, 2]) {
      await waitUntil('it is down', () => a.link(b)?.state === 'down');
      clock.advance(1.25 * meshLimits.redialFirstMs * 2 ** failures);
    }
    await untilBy('relayed');
    expect(dialler().direct.dials).toBe(3);
  });

  test('an avoided direct path is still tried if the server does not relay', async () => {
    const { direct, relayed } = dialler();
    relayed.leads = 'nowhere';
    const source = new BestPathSource(direct, relayed, clock);
    source.avoidDirect(keys[1].id);
    source.dial(keys[1].id);
    expect([relayed.dials, direct.dials]).toEqual([1, 0]);
    await waitUntil('it is open', () => direct.has(keys[1].id));
  });

  test('a flood of false stall reports costs one ping or one answer, and the link stays direct', async () => {
    meet();
    await untilBy('direct');
    const stranger = newTestKeys().id;
    for (let i = 0; i < 1_000; i++) {
      dialler().relayed.receiveReport(b.id);
      answerer().relayed.receiveReport(a.id);
      answerer().relayed.receiveReport(stranger);
    }
    expect([a.link(b)?.sentFrames, answerer().relayed.sentReports]).toEqual([1, 1]);
    expect(b.link(stranger)).toBeUndefined();
    await waitUntil('the pong has come', () => a.link(b)?.receivedFrames === 1);
    clock.advance(meshLimits.stallProbeMs);
    expect(dialler().relayed.dials).toBe(0);
  });

  test('a direct path that dies is replaced by the server again', async () => {
    meet();
    await untilBy('direct');
    dialler().direct.leads = 'nowhere';
    dialler().direct.sever();
    clock.advance(meshLimits.redialMaxMs);
    await untilBy('relayed');
  });
});
