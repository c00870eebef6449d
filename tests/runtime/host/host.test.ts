import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { commitNoticeTimer, type Effect, type Write } from '#protocols/shared/contract/replica.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { FreezeInputGate } from '#runtime/host/time/freeze-input-gate.ts';
import { commitNoticeDelayTicks } from '#runtime/host/host.ts';
import {
  peerId,
  selfId,
  thirdId,
  TestHostEnvironment,
  type ScriptedStep,
} from './test-environment.ts';

const put = (key: string): Write => ({ type: 'put', key, value: 1 });
const send = (message: string, ...to: ReplicaId[]): Effect<string, string> => ({
  type: 'send',
  to,
  message,
});
const persist = (key: string): Effect<string, string> => ({ type: 'persist', writes: [put(key)] });
const timer = (name: string, ticks: number): Effect<string, string> => ({
  type: 'setTimer',
  timer: name,
  ticksMin: ticks,
  ticksMax: ticks,
});

const from = (message: string, incarnation = 1, cluster = 'c'): ReplicaInput<string> => ({
  type: 'envelope',
  from: peerId,
  envelope: { cluster, incarnation, lamport: 5, clock: [0, 7, 0], steps: [6], messages: [message] },
});

/** Freezes as a replica's worker does. */
function freeze({ host }: TestHostEnvironment): FreezeInputGate<string> {
  const gate = new FreezeInputGate<string>((_, arrival) => host.receive(arrival));
  gate.close();
  host.freeze();
  return gate;
}

const kinds = (world: TestHostEnvironment): string[] => world.events.map(({ type }) => type);
const received = (world: TestHostEnvironment): string[] =>
  world.events.flatMap((event) => (event.type === 'receive' ? [event.message] : []));

describe('effects', () => {
  test('[K2] messages before the first persist leave at once, later ones wait for the disk', () => {
    const world = new TestHostEnvironment(({ type }) =>
      type === 'receive' ? [send('early', peerId), persist('a'), send('late', peerId)] : [],
    ).start();
    world.host.receive(from('x'));
    expect(world.log).toEqual(['2: early', 'write a']);
    world.written();
    expect(world.log).toEqual(['2: early', 'write a', '2: late']);
  });

  test.each([
    [commitNoticeTimer, false, 2],
    [commitNoticeTimer, true, 2 + commitNoticeDelayTicks],
    ['heartbeat', true, 2],
  ])('[R20] only a commit notice waits longer under load: %s, %s', (name, isUnderLoad, ticks) => {
    const world = new TestHostEnvironment(({ type }) =>
      type === 'receive' ? [timer(name, 2)] : [],
    ).start();
    world.isUnderLoad = isUnderLoad;
    world.host.receive(from('x'));
    expect(world.alarmAt).toBe(world.time + ticks);
  });

  test('a turn makes one write; events that come meanwhile wait for it', () => {
    const world = new TestHostEnvironment((event) =>
      event.type === 'receive'
        ? [persist(event.message), send(`ack ${event.message}`, peerId)]
        : [],
    ).start();
    for (const message of ['a', 'b', 'c']) world.host.receive(from(message));
    expect(world.log).toEqual(['write a']);
    world.written();
    expect(world.log.slice(1)).toEqual(['2: ack a', 'write b c']);
    world.written();
    expect(world.log.slice(3)).toEqual(['2: ack b ack c']);
  });

  test('[K4] a replica receives its own message after the write is durable, and before its inbox', () => {
    const world = new TestHostEnvironment((event) =>
      event.type === 'receive' && event.message === 'go'
        ? [persist('a'), send('mine', selfId)]
        : [],
    ).start();
    world.host.receive(from('go'));
    world.host.receive(from('next'));
    expect(received(world)).toEqual(['go']);
    world.written();
    expect(received(world)).toEqual(['go', 'mine', 'next']);
  });

  test('receivers of the same message share one envelope', () => {
    const world = new TestHostEnvironment((event) =>
      event.type === 'receive' ? [send('all', peerId, thirdId), send('one', thirdId)] : [],
    ).start();
    world.host.receive(from('x'));
    expect(world.log).toEqual(['2: all', '3: all one']);
  });

  test('a failed write halts the replica visibly, and no dependent message leaves', () => {
    const world = new TestHostEnvironment(({ type }) =>
      type === 'receive' ? [persist('a'), send('late', peerId), timer('t', 10)] : [],
    ).start();
    world.host.receive(from('x'));
    world.written({ ok: false, error: 'disk full' });
    world.host.receive(from('y'));
    world.pass(1_000);
    expect(world.why).toBe('disk full');
    expect(world.log).toEqual(['write a']);
    expect(received(world)).toEqual(['x']);
  });
});

describe('order within a turn', () => {
  test('due timers go before the inbox', () => {
    const world = new TestHostEnvironment((event) =>
      event.type === 'start' ? [timer('t', 10)] : [],
    ).start();
    world.time += 10;
    world.host.receive(from('x'));
    expect(kinds(world)).toEqual(['start', 'timeout', 'receive']);
  });

  test('client requests go after the inbox, in one batch per turn', () => {
    const world = new TestHostEnvironment(() => []).start();
    const command = { op: 'get', key: 'k' } as const;
    const request = { client: `${peerId}/00000000` as never, ackedBelow: 1, command };
    world.host.pause();
    world.host.receive({ type: 'requests', requests: [{ ...request, seq: 1 }] });
    world.host.receive(from('x'));
    world.host.receive({ type: 'requests', requests: [{ ...request, seq: 2 }] });
    world.host.wake();
    expect(kinds(world)).toEqual(['start', 'wake', 'receive', 'request']);
    expect(world.events.at(-1)).toMatchObject({ requests: [{ seq: 1 }, { seq: 2 }] });
  });

  test('a timer that was cancelled or reset in the same turn does not fire', () => {
    const world = new TestHostEnvironment((event) => {
      if (event.type === 'start') return [timer('a', 10), timer('b', 10)];
      if (event.type !== 'timeout') return [];
      return [{ type: 'cancelTimer', timer: event.timer === 'a' ? 'b' : 'a' }];
    }).start();
    world.pass(10);
    expect(kinds(world)).toEqual(['start', 'timeout']);
  });
});

describe('stopped time', () => {
  const ticking: ScriptedStep<string> = ({ type }) =>
    type === 'start' || type === 'timeout' || type === 'wake' ? [timer('t', 100)] : [];

  test('[K13] a pause becomes one wake with its length, not a burst of timeouts', () => {
    const world = new TestHostEnvironment(ticking).start();
    world.host.pause();
    world.pass(60_000);
    expect(kinds(world)).toEqual(['start']);
    world.host.wake();
    expect(world.events.slice(1)).toEqual([{ type: 'wake', elapsedTicks: 60_000 }]);
    world.pass(100);
    expect(kinds(world)).toEqual(['start', 'wake', 'timeout']);
  });

  test('[K13] a suspended machine is noticed at the first event after it', () => {
    const world = new TestHostEnvironment(ticking).start();
    world.time += 5_000;
    world.host.receive(from('stale'));
    expect(kinds(world)).toEqual(['start', 'wake', 'receive']);
  });

  test('[K13] the core is told of it only once, even if its alarm comes while the disk writes', () => {
    const write = { type: 'persist', writes: [{ type: 'put', key: 'a', value: 1 }] } as const;
    const world = new TestHostEnvironment<string>((event) =>
      event.type === 'receive' ? [write] : event.type === 'start' ? [timer('t', 100)] : [],
    ).start();
    world.time += 5_000;
    world.host.receive(from('first'));
    world.host.alarm();
    world.written({ ok: true });
    expect(kinds(world)).toEqual(['start', 'wake', 'receive']);
  });

  test('a timer that is only a little late is a timeout', () => {
    const world = new TestHostEnvironment(ticking).start();
    world.pass(150);
    expect(kinds(world)).toEqual(['start', 'timeout']);
  });

  test('a freeze stops the clock: afterwards the timer has the same time left', () => {
    const world = new TestHostEnvironment(ticking).start();
    world.pass(60);
    const gate = freeze(world);
    gate.receive(peerId, from('held'));
    world.pass(10_000);
    expect(kinds(world)).toEqual(['start']);
    world.host.unfreeze();
    gate.open();
    expect(kinds(world)).toEqual(['start', 'receive']);
    world.pass(39);
    expect(kinds(world)).not.toContain('timeout');
    world.pass(1);
    expect(kinds(world)).toContain('timeout');
    expect(kinds(world)).not.toContain('wake');
  });
});

describe('checks of incoming messages', () => {
  test('messages of another epoch or an earlier incarnation are dropped and counted', () => {
    const world = new TestHostEnvironment(() => []).start();
    world.host.receive(from('new incarnation', 3));
    world.host.receive(from('old incarnation', 2));
    world.host.receive(from('other epoch', 4, 'd'));
    expect(received(world)).toEqual(['new incarnation']);
    expect(world.host.counters.stale).toBe(2);
  });

  test('a paused replica keeps only the newest messages', () => {
    const world = new TestHostEnvironment(() => []).start();
    world.host.pause();
    for (let i = 0; i <= limits.inboxEnvelopesMax; i++) world.host.receive(from(String(i)));
    world.host.wake();
    expect(received(world)).toHaveLength(limits.inboxEnvelopesMax);
    expect(received(world)[0]).toBe('1');
    expect(world.host.counters.overflowed).toBe(1);
  });

  test('the trace counts every step, and carries Lamport and vector clock', () => {
    const world = new TestHostEnvironment(() => []).start();
    world.host.receive(from('x'));
    expect(world.traces).toMatchObject([
      { number: 1, lamport: 1, clock: [1, 0, 0], cause: { type: 'start' } },
      {
        number: 2,
        lamport: 6,
        clock: [2, 7, 0],
        cause: { type: 'receive', from: peerId, sentIn: [1, 6] },
      },
    ]);
  });
});

describe('by hand, during a freeze', () => {
  const script: ScriptedStep<string> = (event) => {
    if (event.type === 'start') return [timer('a', 100), timer('b', 200), timer('c', 50)];
    const isAsked = event.type === 'receive' && event.message === 'ask';
    return isAsked ? [persist('vote'), send('yes', peerId, selfId)] : [];
  };

  test('one message of an envelope passes once, and the others keep their order', () => {
    const world = new TestHostEnvironment(script).start();
    const gate = freeze(world);
    const head = { cluster: 'c', incarnation: 1, lamport: 5, clock: [] };
    const envelope = { ...head, steps: [1, 2, 3], messages: ['x', 'y', 'z'] };
    gate.receive(peerId, { type: 'envelope', from: peerId, envelope });
    gate.pass([2]);
    gate.pass([2]);
    expect(received(world)).toEqual(['y']);
    gate.open();
    expect(received(world)).toEqual(['y', 'x', 'z']);
  });

  test('a step writes, then sends, and its message to itself needs no hand', () => {
    const world = new TestHostEnvironment(script).start();
    const gate = freeze(world);
    gate.receive(peerId, from('ask'));
    gate.pass([1]);
    expect(world.log).toEqual(['write vote']);
    world.written();
    expect(world.log).toEqual(['write vote', '2: yes']);
    expect(received(world)).toEqual(['ask', 'yes']);
    expect(world.alarmAt).toBeNull();
  });

  test('timers expire in the chosen order, and no time passes for the others', () => {
    const world = new TestHostEnvironment(script).start();
    world.pass(20);
    freeze(world);
    world.pass(10_000);
    world.host.expire(['b', 'not running', 'a']);
    expect(world.events.slice(1)).toMatchObject([{ timer: 'b' }, { timer: 'a' }]);
    expect(world.host.runningTimers).toEqual([{ name: 'c', ticks: 50, leftTicks: 30 }]);
  });

  test('a flood loses its oldest messages', () => {
    const gate = freeze(new TestHostEnvironment(script).start());
    for (let i = 0; i <= limits.inboxEnvelopesMax; i++) gate.receive(peerId, from('x'));
    expect(gate.held).toHaveLength(limits.inboxEnvelopesMax);
    expect(gate.held?.[0]?.id).toBe(2);
  });
});
