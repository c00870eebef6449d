/** Silent links: whether the device at the other end still answers. */
import { beforeEach, describe, expect, test } from 'vitest';
import { ChunkAssemblerPool, packSections } from '#runtime/mesh/framing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { PeerLink, unlimitedLinkMeter } from '#runtime/mesh/link.ts';
import { ManualChannel } from './manual-channel.ts';
import { ManualClock } from './manual-clock.ts';
import { newTestKeys, patternBytes, sectionOfKind } from './test-member.ts';

const heartbeatMs = meshLimits.heartbeatMs.small;
let clock: ManualClock;
let channel: ManualChannel;
let link: PeerLink;
let events: string[];

beforeEach(() => {
  clock = new ManualClock();
  channel = new ManualChannel();
  events = [];
  const { publicKey, id } = newTestKeys();
  const context = { clock, meter: unlimitedLinkMeter, assemblers: new ChunkAssemblerPool() };
  link = new PeerLink({ id, publicKey, incarnation: 1 }, channel, context, {
    sections: () => undefined,
    changed: () => events.push(link.state),
    stalled: () => undefined,
    ended: (how, why) => events.push(`${how}: ${why}`),
  });
});

function tickFor(ms: number): void {
  for (let passed = 0; passed < ms; passed += meshLimits.tickMs) {
    clock.advance(meshLimits.tickMs);
    link.tick({ timing: 'on-time', size: 'small' });
    channel.drain();
  }
}

describe('a silent link', () => {
  test('one whose device answers is slow, not dead: that is reported, and it is waited for', async () => {
    channel.answers = 1;
    const silentFor = async (ms: number): Promise<void> => {
      for (let passed = 0; passed < ms; passed += meshLimits.tickMs) {
        tickFor(meshLimits.tickMs);
        await Promise.resolve();
        if (channel.answers !== null) channel.answers++;
      }
    };
    await silentFor(meshLimits.suspectAfterMs);
    expect(link.deviceAnswers).toBe(true);
    await silentFor(2 * meshLimits.downAfterMs);
    expect(events).toEqual(['suspect']);
    // Its device falls silent, too.
    channel.answers = null;
    await silentFor(meshLimits.livenessFreshMs + meshLimits.tickMs);
    expect(link.deviceAnswers).toBe(false);
    expect(events.at(-1)).toMatch(/^failed: silent for/);
  });

  test('a late check on our side does not change what its device answered', async () => {
    channel.answers = 1;
    for (let i = 0; i < 8; i++) {
      tickFor(meshLimits.tickMs);
      await Promise.resolve();
      channel.answers++;
    }
    expect(link.deviceAnswers).toBe(true);
    link.tick({ timing: 'late', size: 'small' });
    expect(link.deviceAnswers).toBe(true);
  });

  test('a device without new answers does not count as answering', async () => {
    channel.answers = 7;
    for (let i = 0; i < 8; i++) {
      tickFor(meshLimits.tickMs);
      await Promise.resolve();
    }
    expect(events).toEqual(['suspect']);
    expect(link.deviceAnswers).toBe(false);
  });

  test('a probe calls it dead unless its own ping is answered: queued frames do not count', () => {
    let dead = 0;
    const probe = (): void => link.probe(clock, meshLimits.probeMs, () => dead++);
    tickFor(heartbeatMs);
    probe();
    channel.inbox.receive(new Uint8Array([4, 1, 0, 0, 0]));
    channel.inbox.receive(
      packSections([sectionOfKind('consensus', patternBytes(1, 0))])[0] as Uint8Array,
    );
    clock.advance(meshLimits.probeMs);
    expect(dead).toBe(1);
    probe();
    channel.inbox.receive(new Uint8Array([4, 3, 0, 0, 0]));
    clock.advance(meshLimits.probeMs);
    expect(dead).toBe(1);
  });
});
