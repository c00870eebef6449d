/** The contract of timers, ports and workers. */
import { expect } from 'vitest';
import type { HistoryOperation } from '#protocols/shared/checking/linearizability/index.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { checkHistoryInWorker } from '#runtime/tab/client/history-worker-client.ts';
import { delay, WorkerClock } from '#runtime/platform/clock.ts';
import type { EpochConfig, ToClientWorker } from '#runtime/tab/worker-messages.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import {
  collectMessages,
  quietPeriodMs,
  range,
  waitUntil,
  type ContractTest,
} from './platform-test-rig.ts';

/** Browsers blur their clocks by less than this, in ms. */
const blurMs = 1;
const hourMs = 3_600_000;

export function clockSuite(test: ContractTest): void {
  test('a timer fires once, and never early', async (rig) => {
    const { clock } = rig.platform;
    const start = clock.now();
    const elapsed: number[] = [];
    clock.setTimeout(() => elapsed.push(clock.now() - start), 50);
    await delay(clock, quietPeriodMs);
    expect(elapsed).toHaveLength(1);
    expect(elapsed[0]).toBeGreaterThan(50 - blurMs);
  });

  test('timers fire after the microtasks, by their times, and then in the order of the calls', async (rig) => {
    const { clock } = rig.platform;
    const fired: string[] = [];
    const distant = clock.setTimeout(() => fired.push('distant'), hourMs);
    clock.setTimeout(() => fired.push('at once'), 0);
    for (const name of ['first', 'second']) clock.setTimeout(() => fired.push(name), 20);
    queueMicrotask(() => fired.push('microtask'));
    await delay(clock, 40);
    clock.clear(distant);
    expect(fired).toEqual(['microtask', 'at once', 'first', 'second']);
  });

  test('a delay loses its fraction, and one beyond 32 bits is no delay', async (rig) => {
    const { clock } = rig.platform;
    const fired: number[] = [];
    const delays = [Infinity, 2 ** 31, 20.9, 20];
    for (const ms of delays) clock.setTimeout(() => fired.push(ms), ms);
    await delay(clock, 40);
    expect(fired).toEqual(delays);
  });

  test('a cleared timer does not fire, even if it is due', async (rig) => {
    const { clock } = rig.platform;
    const fired: string[] = [];
    clock.setTimeout(() => clock.clear(cleared), 10);
    const cleared = clock.setTimeout(() => fired.push('cleared'), 10);
    clock.setTimeout(() => fired.push('kept'), 10);
    await delay(clock, 20);
    expect(fired).toEqual(['kept']);
  });

  test('the time of day is in whole milliseconds since 1970, and goes on', async (rig) => {
    const { clock } = rig.platform;
    const start = clock.wallClock();
    await waitUntil(rig, () => clock.wallClock() > start);
    expect(clock.wallClock()).toSatisfy(Number.isInteger);
    expect(start).toBeGreaterThan(Date.UTC(2020, 0));
  });

  test('timers end with their page', async (rig) => {
    const other = await rig.openPage();
    const fired: string[] = [];
    await delay(other.platform.clock, 1);
    other.platform.clock.setTimeout(() => fired.push('late'), 1);
    other.end();
    await rig.wait(quietPeriodMs);
    expect(fired).toEqual([]);
  });
}

export function portSuite(test: ContractTest): void {
  test('messages arrive later, in order, and only at the other end', async (rig) => {
    const [near, far] = rig.platform.createPorts();
    const atNear = collectMessages(near);
    const atFar = collectMessages(far);
    for (const i of range(50)) near.postMessage(i);
    await Promise.resolve();
    expect(atFar).toEqual([]);
    await waitUntil(rig, () => atFar.length === 50);
    expect({ atNear, atFar }).toEqual({ atNear: [], atFar: range(50) });
  });

  test('a message is copied when it is posted, and cannot hold a function', async (rig) => {
    const [near, far] = rig.platform.createPorts();
    const inbox = collectMessages(far);
    const message = { bytes: Uint8Array.of(1), map: new Map([['k', 'v']]) };
    near.postMessage(message);
    message.bytes.fill(0);
    message.map.clear();
    expect(() => near.postMessage({ call: () => 1 })).toThrow('could not be cloned');
    await waitUntil(rig, () => inbox.length > 0);
    expect(inbox).toEqual([{ bytes: Uint8Array.of(1), map: new Map([['k', 'v']]) }]);
  });

  test('messages wait for a receiver, and later ones do not overtake them', async (rig) => {
    const [near, far] = rig.platform.createPorts();
    const [trigger, triggered] = rig.platform.createPorts();
    near.postMessage('early');
    await rig.wait(20);
    const listening = new Promise<unknown[]>((resolve) => {
      triggered.onmessage = () => resolve(collectMessages(far));
    });
    trigger.postMessage(null);
    near.postMessage('late');
    const inbox = await listening;
    await waitUntil(rig, () => inbox.length === 2);
    expect(inbox).toEqual(['early', 'late']);
  });

  test('a closed port sends and receives nothing, but its earlier messages arrive', async (rig) => {
    const [near, far] = rig.platform.createPorts();
    const atNear = collectMessages(near);
    const atFar = collectMessages(far);
    near.postMessage('before');
    near.close();
    near.postMessage('after');
    far.postMessage('back');
    await waitUntil(rig, () => atFar.length > 0);
    await rig.wait(quietPeriodMs);
    expect({ atNear, atFar }).toEqual({ atNear: [], atFar: ['before'] });
  });
}

const read = (key: string, value: string | null): HistoryOperation => ({
  client: 'Ana',
  command: { op: 'get', key },
  calledAt: 0,
  answeredAt: 1,
  result: { ok: true, value },
});

/** Starts a client whose own replica is the only one. */
const clientBoot: Extract<ToClientWorker, { type: 'boot' }> = {
  type: 'boot',
  self: clientId(r(0), '00000001'),
  secretKey: new Uint8Array(32),
  publicKey: new Uint8Array(32),
  epoch: { cluster: 'c', voters: [r(0)], timing: profiles.wifi } as unknown as EpochConfig,
  domain: null,
  backupsWatchRequests: false,
  repliesNeeded: 1,
  quorum: 1,
};

export function workerSuite(test: ContractTest): void {
  test('the program `clock` drives timers, in order and never early', async (rig) => {
    const clock = new WorkerClock(rig.platform);
    const start = clock.now();
    const fired: { ms: number; isEarly: boolean }[] = [];
    const delays = [0, 10.5, 300];
    for (const ms of delays) {
      clock.setTimeout(() => fired.push({ ms, isEarly: clock.now() < start + ms }), ms);
    }
    await waitUntil(rig, () => fired.length === delays.length);
    clock.close();
    expect(fired).toEqual(delays.map((ms) => ({ ms, isEarly: false })));
  });

  test('the program `history` gets a question that was posted before it loaded', async (rig) => {
    const operations = [read('b', null), read('c', 'never written')];
    const verdict = await checkHistoryInWorker(rig.platform, operations);
    expect(verdict).toMatchObject({ verdict: 'violation', key: 'c' });
  });

  test('nothing arrives after `terminate`, not even what the worker has posted', async (rig) => {
    const worker = rig.platform.startWorker('history');
    const inbox: unknown[] = [];
    worker.onmessage = ({ data }) => {
      inbox.push(data);
      worker.terminate();
    };
    for (const i of range(20)) worker.postMessage([read(`key ${i}`, null)]);
    await waitUntil(rig, () => inbox.length > 0);
    await rig.wait(quietPeriodMs);
    expect(inbox).toEqual([{ verdict: 'ok' }]);
  });

  test('a port that is transferred to a worker carries messages both ways', async (rig) => {
    const worker = rig.platform.startWorker('client');
    const [near, port] = rig.platform.createPorts();
    const fromWorker = collectMessages(worker);
    const fromPort = collectMessages(near);
    const command = { op: 'get', key: 'k' } as const;
    worker.postMessage(clientBoot);
    worker.postMessage({ type: 'replica', port } satisfies ToClientWorker, [port]);
    worker.postMessage({ type: 'submit', id: 7, command } satisfies ToClientWorker);
    await waitUntil(rig, () => fromPort.length > 0);
    const result = { ok: true, value: 'v' };
    const reply = { type: 'done', seq: 1, index: 1, result, leader: null };
    near.postMessage([{ client: clientBoot.self, reply }]);
    await waitUntil(rig, () => fromWorker.length > 1);
    worker.terminate();
    expect(fromWorker).toMatchObject([
      { type: 'requested', id: 7, seq: 1 },
      { type: 'settled', id: 7, result },
    ]);
  });
}
