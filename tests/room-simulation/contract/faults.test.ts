/** Faults that a test cannot cause in Chromium. These tests show that they really happen in the simulation. */
import { describe, expect } from 'vitest';
import { delay } from '#runtime/platform/clock.ts';
import { present } from '../../setup/present.ts';
import { connectDataChannel, dialDataChannel } from './data-channel-suite.ts';
import { createSeat } from './indexed-db-suite.ts';
import { collectMessages, range, waitUntil } from './platform-test-rig.ts';
import { TestSocket } from './server-suite.ts';
import { simulatedContractTest as test, type SimulatedRig } from './simulated-rig.ts';

const minuteMs = 60_000;

async function openSocket(rig: SimulatedRig): Promise<TestSocket> {
  const line = new TestSocket(rig);
  await line.first('welcome');
  return line;
}

describe('a socket', () => {
  const deaths: Record<string, (rig: SimulatedRig) => void> = {
    'its connection is cut': ({ page }) => present(page.sockets[0]).connection.cut(),
    'its device changes the network': ({ page }) => void page.thread.device.address++,
    'the server vanishes': ({ world }) => world.server.stop('vanished'),
  };
  for (const [when, kill] of Object.entries(deaths)) {
    test(`dies without an event when ${when}`, async (rig) => {
      const line = await openSocket(rig);
      kill(rig);
      line.send({ type: 'ping' });
      await rig.wait(5 * minuteMs);
      expect([line.types, line.closeCodes]).toEqual([['welcome'], []]);
    });
  }

  test('closes with 1006 when the server is killed, and a new server answers', async (rig) => {
    const line = await openSocket(rig);
    rig.world.server.stop('killed');
    expect(await line.untilClosed()).toEqual([1006]);
    rig.world.server.start();
    expect((await openSocket(rig)).types).toEqual(['welcome']);
  });

  test('delivers after a stall', async (rig) => {
    const line = await openSocket(rig);
    present(rig.page.sockets[0]).connection.stall(5_000);
    line.send({ type: 'ping' });
    await rig.wait(4_999);
    expect(line.types).toEqual(['welcome']);
    await line.first('pong');
  });
});

describe('a data channel', () => {
  test('can die without an event: only its pulse stops', async (rig) => {
    const [near, far] = await connectDataChannel(rig, rig.openDevice('Ben').platform);
    const inbox = far.listen();
    present(rig.page.channels[0]).dieSilently();
    const iceResponses = present(await near.iceResponses());
    near.sendNumbered(1);
    await rig.wait(minuteMs);
    expect([inbox, near.eventsSinceOpen, far.eventsSinceOpen]).toEqual([[], [], []]);
    expect(await near.iceResponses()).toBe(iceResponses);
  });

  test('outlasts a short sleep of the other device, but no long one', async (rig) => {
    const { platform, thread } = rig.openDevice('Ben');
    const [near] = await connectDataChannel(rig, platform);
    thread.device.sleep();
    await rig.wait(10_000);
    expect(near.eventsSinceOpen).toEqual([]);
    await rig.wait(10_000);
    expect(near.eventsSinceOpen).toEqual(['over', 'closed']);
  });

  test('to a frozen page keeps its pulse, and its messages wait', async (rig) => {
    const { platform, thread } = rig.openDevice('Ben');
    const [near, far] = await connectDataChannel(rig, platform);
    const inbox = far.listen();
    thread.freeze();
    const iceResponses = present(await near.iceResponses());
    near.sendNumbered(3);
    await rig.wait(minuteMs);
    expect(inbox).toEqual([]);
    expect(await near.iceResponses()).toBeGreaterThan(iceResponses);
    thread.resume();
    await waitUntil(rig, () => inbox.length === 3);
    expect(inbox).toEqual(range(3));
  });

  test('closes sooner than ICE would notice, when the other page ends', async (rig) => {
    const { platform, thread } = rig.openDevice('Ben');
    const [near] = await connectDataChannel(rig, platform);
    thread.end();
    await rig.wait(1_000);
    expect(near.eventsSinceOpen).toEqual(['over', 'closed']);
  });

  test('does not open to an isolated device', async (rig) => {
    const [near] = dialDataChannel(
      rig.platform,
      rig.openDevice('Ben', { isIsolated: true }).platform,
    );
    await rig.wait(minuteMs);
    expect(near.events).toEqual(['made', 'offer', 'failed']);
  });
});

describe('a timer', () => {
  for (const [countsSleep, sinceStartMs, sleptMs] of [
    [true, minuteMs, minuteMs],
    [false, 1_000, minuteMs + 1_000],
  ] as const) {
    test(`waits for a sleeping device whose clock ${countsSleep ? 'goes on' : 'stops'}`, async (rig) => {
      const { thread } = rig.openDevice('Ben', { countsSleep });
      const start = thread.wallClock();
      const firing = delay(thread, 1_000);
      thread.device.sleep();
      void rig.wait(minuteMs).then(() => thread.device.wake());
      await firing;
      expect([thread.now(), thread.wallClock() - start]).toEqual([sinceStartMs, sleptMs]);
    });
  }

  test('of a hidden page is slowed, but not that of its worker', async (rig) => {
    const { thread } = rig.page;
    thread.timerStepMs = 1_000;
    const worker = rig.platform.startWorker('clock');
    const inbox = collectMessages(worker);
    worker.postMessage(10);
    await delay(thread, 10);
    expect([thread.now(), inbox]).toEqual([1_000, [null]]);
  });
});

describe('the disk of a seat', () => {
  test('can lose its connection without an event, and keeps its data', async (rig) => {
    const { connection, losses } = await createSeat(rig.platform);
    await connection.db.put('identity', 'kept', 'key');
    rig.tab.browser.dropConnections(() => true);
    await expect(connection.db.count('identity')).rejects.toMatchObject({
      name: 'InvalidStateError',
    });
    expect([await connection.use((db) => db.get('identity', 'key')), losses]).toEqual(['kept', []]);
  });

  test("is reported as lost when the site's data is cleared", async (rig) => {
    const { losses } = await createSeat(rig.platform);
    rig.tab.browser.clearData();
    await waitUntil(rig, () => losses.length > 0);
    expect(losses).toEqual([expect.stringContaining('may have been cleared')]);
    expect(await rig.platform.indexedDB().databases()).toEqual([]);
  });
});
