import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { LoopbackHub } from '#runtime/mesh/loopback.ts';
import { Mesh } from '#runtime/mesh/mesh.ts';
import { ManualClock } from './manual-clock.ts';
import {
  newTestKeys,
  newSortedTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
  checkKey,
  verifyEd25519,
  type TestKeys,
} from './test-member.ts';
import { flushPendingTasks, waitUntil, waitUntilLinked } from './wait-until.ts';
import { SpyChannelSource } from './spy-channel-source.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { createMessagePorts } from './message-ports.ts';

let hub: LoopbackHub;
let clock: ManualClock;
let lower: TestKeys;
let higher: TestKeys;
let source: SpyChannelSource;
let a: TestMember;
let others: TestMember[];

beforeEach(() => {
  hub = new LoopbackHub(createMessagePorts());
  clock = new ManualClock();
  [lower, higher] = newSortedTestKeys(2) as [TestKeys, TestKeys];
  source = new SpyChannelSource(hub.source(lower.id), clock);
  // 0.5 leaves each pause unchanged.
  a = new TestMember(lower, source, { clock, random: () => 0.5 });
  others = [];
});
afterEach(() => {
  for (const { mesh } of [a, ...others]) mesh.leave('it left the room');
});

function comeIn(keys: TestKeys = higher, incarnation = 1): TestMember {
  const member = new TestMember(keys, hub.source(keys.id), { incarnation });
  others.push(member);
  return member;
}

describe('dialling', () => {
  test('an unreachable peer is dialled again after 0.5 s, doubling to 10 s', () => {
    source.reach = 'nobody';
    a.mesh.announce(higher.id);
    clock.advance(40_000);
    const pauses = source.dialled.slice(1).map((at, i) => at - (source.dialled[i] as number));
    expect(pauses.slice(0, 7)).toEqual([500, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000]);
    expect(a.link(higher.id)).toMatchObject({ state: 'down', why: 'nobody can introduce us now' });
  });

  test('a peer that left without a goodbye is not dialled until it is announced again', async () => {
    source.reach = 'nobody';
    a.mesh.announce(higher.id);
    a.mesh.withdraw(higher.id);
    clock.advance(60_000);
    expect(source.dialled).toHaveLength(1);
    source.reach = 'everybody';
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
  });

  test('a peer that said goodbye is not dialled until it is announced again', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    b.mesh.leave('it left the room');
    await waitUntil('it knows', () => a.link(higher.id)?.state === 'down');
    clock.advance(60_000);
    await flushPendingTasks();
    expect(source.dialled).toHaveLength(1);
    const next = comeIn(higher, 2);
    a.mesh.announce(higher.id);
    await waitUntil('the next page is linked', () => a.link(next)?.incarnation === 2);
  });

  test('a peer whose early hello was refused is linked once it is admitted', async () => {
    let admits: true | CloseReason = 'it went to the room of its group';
    a.mesh.leave('its tab was closed or reloaded');
    source = new SpyChannelSource(hub.source(lower.id), clock);
    source.openMs = 20;
    a = new TestMember(lower, source, { clock, admits: () => admits });
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntil(
      'it is refused',
      () => a.link(higher.id)?.why === 'it went to the room of its group',
    );
    admits = true;
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
  });

  test('a peer that is not admitted is not dialled until it is announced again', async () => {
    a.mesh.leave('its tab was closed or reloaded');
    source = new SpyChannelSource(hub.source(lower.id), clock);
    a = new TestMember(lower, source, { clock, admits: () => 'the facilitator removed it' });
    comeIn();
    a.mesh.announce(higher.id);
    await waitUntil(
      'it was refused',
      () => a.link(higher.id)?.why === 'the facilitator removed it',
    );
    clock.advance(60_000);
    await flushPendingTasks();
    expect(source.dialled).toHaveLength(1);
  });

  test('the member with the higher id never dials, but asks to be dialled', async () => {
    const b = comeIn();
    b.mesh.announce(lower.id);
    await waitUntilLinked(a, b);
    expect(source.dialled).toHaveLength(1);
  });

  test('a dial request from the page that is being dialled makes no second dial', async () => {
    source.reach = 'late';
    a.mesh.announce(higher.id);
    clock.advance(2_000);
    hub.source(higher.id).requestDial(lower.id);
    await flushPendingTasks();
    expect(source.dialled).toHaveLength(1);
  });

  test('a dial request from an unknown page is answered by a dial', async () => {
    const b = comeIn();
    b.mesh.announce(lower.id);
    await waitUntilLinked(a, b);
    source.reach = 'late';
    hub.source(higher.id).requestDial(lower.id);
    await waitUntil('it is dialled', () => source.dialled.length === 2);
  });

  test('announcing a linked peer changes nothing', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    a.mesh.announce(higher.id);
    clock.advance(2_000);
    expect(source.dialled).toHaveLength(1);
    expect(a.statuses.at(-1)?.state).toBe('up');
  });
});

describe('pages of one member', () => {
  test('an older page cannot take the place of a newer one', async () => {
    const b = comeIn(higher, 5);
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    const old = comeIn(higher, 4);
    old.mesh.announce(lower.id);
    await waitUntil('it was told', () => old.link(lower.id)?.state === 'down');
    expect(old.link(lower.id)?.why).toContain('newer page');
    expect(a.link(higher.id)).toMatchObject({ state: 'up', incarnation: 5 });
  });
});

describe('silence', () => {
  test('a peer that is silent is suspected, then given up and dialled again', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    // This side's clock runs, while no answer has a chance to arrive.
    clock.advance(meshLimits.suspectAfterMs + meshLimits.tickMs);
    expect(a.link(b)).toMatchObject({ state: 'suspect', why: 'silent for a while' });
    clock.advance(meshLimits.downAfterMs);
    const states = a.statuses.map(({ state }) => state);
    expect(states.slice(-4)).toEqual(['up', 'suspect', 'down', 'connecting']);
    expect(source.dialled.length).toBeGreaterThan(1);
  });

  test('after a change of network every link is replaced at once, while the old one still works', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    const before = a.statuses.length;
    clock.advance(meshLimits.redialFreshMs + 1);
    a.mesh.restart('at once');
    expect(source.dialled).toHaveLength(2);
    await waitUntil('it is linked anew', () => a.statuses.length > before);
    expect(a.statuses.slice(before).map(({ state }) => state)).toEqual(['up']);
    expect(a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(1, 0))])).toBe('queued');
    await waitUntil('it hears over the new one', () => b.received.length === 1);
  });

  test('after a change of network the side that does not dial asks to be dialled', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    clock.advance(meshLimits.redialFreshMs + 1);
    b.mesh.restart('at once');
    await waitUntil('the other end dials', () => source.dialled.length === 2);
  });

  test('after sleep a link that answers is kept, and one that does not is replaced', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    clock.oversleep(60_000);
    a.mesh.restart('unless it lives');
    await flushPendingTasks();
    clock.advance(meshLimits.probeMs);
    expect(source.dialled).toHaveLength(1);
    a.mesh.restart('unless it lives');
    // No answer has a chance to arrive.
    clock.advance(meshLimits.probeMs);
    expect(source.dialled).toHaveLength(2);
  });

  test('after sleep a dial that makes progress goes on, and a stuck one is restarted', () => {
    source.reach = 'late';
    a.mesh.announce(higher.id);
    clock.advance(1_000);
    a.mesh.restart('unless it lives');
    source.steps++;
    clock.advance(meshLimits.probeMs);
    expect(source.dialled).toHaveLength(1);
    a.mesh.restart('unless it lives');
    clock.advance(meshLimits.probeMs);
    expect(source.dialled).toHaveLength(2);
  });

  test('a page that slept for a minute keeps its links', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    clock.oversleep(60_000);
    expect(a.link(b)?.state).toBe('up');
  });
});

describe('a mesh', () => {
  test('does not start with the key of another id', () => {
    const { publicKey, sign } = newTestKeys();
    const signer = { publicKey, sign };
    const wrong = {
      source: hub.source(lower.id),
      room: 'ABCDEF',
      signer,
      verify: verifyEd25519,
      isAcceptableKey: checkKey,
      incarnation: 1,
      clock,
      timeoutClock: clock,
      random: Math.random,
    };
    expect(() => new Mesh(wrong)).toThrow('not of this id');
  });

  test('that has left stays silent, keeps no timer, and admits nobody', async () => {
    const b = comeIn();
    a.mesh.announce(higher.id);
    await waitUntilLinked(a, b);
    a.mesh.leave('it left the room');
    expect(a.link(b)).toMatchObject({ state: 'down', why: 'it left the room' });
    clock.advance(60_000);
    a.mesh.announce(higher.id);
    await flushPendingTasks();
    expect(clock.pending).toBe(0);
    expect(source.dialled).toHaveLength(1);
  });

  test('remembers a limited number of peers, and forgets absent ones first', () => {
    source.reach = 'nobody';
    for (let i = 0; i < meshLimits.peersMax + 10; i++) {
      const { id } = newTestKeys();
      a.mesh.announce(id);
      if (i > 0) a.mesh.withdraw(id);
    }
    expect(a.mesh.links()).toHaveLength(meshLimits.peersMax);
  });
});
