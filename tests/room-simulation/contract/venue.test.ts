/** The costs of a venue: bytes, losses and busy threads. */
import { expect, test } from 'vitest';
import { SimulatedConnection } from '../world/connection.ts';
import type { DeviceTraits } from '../world/device.ts';
import { SimulatedThread } from '../world/thread.ts';
import { venues } from '../world/venue.ts';
import type { WifiConfig } from '../world/wifi.ts';
import { SimulatedWorld } from '../world/world.ts';

const { classroom } = venues;

/** A classroom with a fixed delay of 50 ms and no loss, unless `changes` says otherwise. */
function bench(changes: Partial<WifiConfig> = {}) {
  const wifi = { ...classroom.wifi, delayMsMin: 50, delayMsMax: 50, lossPerMille: 0, ...changes };
  const world = new SimulatedWorld(1, { ...classroom, wifi });
  const { scheduler } = world;
  const arrivals: number[] = [];
  const device = (traits: Partial<DeviceTraits> = classroom.guest) =>
    world.addBrowser(`device ${world.devices.length}`, traits).device;
  const send = ({ out }: SimulatedConnection, bytes: number): void =>
    out.send(() => arrivals.push(scheduler.now), bytes);
  return { world, scheduler, arrivals, device, send };
}

test.each([
  ['the uplink of a phone', 'sender', 250],
  ['the downlink of a phone', 'receiver', 250],
  ['the air', 'none', 1_500],
] as const)('twelve transfers share %s equally', async (_, shared, kBps) => {
  const { world, scheduler, arrivals, device, send } = bench();
  const phone = device();
  for (let i = 0; i < 12; i++) {
    const from = shared === 'sender' ? phone : device();
    send(new SimulatedConnection(from, shared === 'receiver' ? phone : device()), 1_200_000);
  }
  await scheduler.run(100_000);
  const bytes = 12 * 1_300_000;
  expect(world.accessPointAt(0).air.bytes).toBe(bytes);
  expect(arrivals.map((ms) => (ms / (bytes / kBps)).toFixed(1))).toEqual(Array(12).fill('1.0'));
});

test('devices on a cable, and the tabs of one phone, do not use the air', async () => {
  const { world, scheduler, arrivals, device, send } = bench();
  const phone = device();
  send(new SimulatedConnection(phone, phone), 1e6);
  send(new SimulatedConnection(device(classroom.lecturer), world.server.thread.device), 1e6);
  await scheduler.run(100);
  expect([arrivals.length, world.accessPointAt(0).air.bytes]).toEqual([2, 0]);
});

test('a lost packet is sent again after 400 ms, doubling', async () => {
  const { scheduler, arrivals, device, send } = bench({ lossPerMille: 500 });
  for (let i = 0; i < 200; i++) send(new SimulatedConnection(device(), device()), 1);
  await scheduler.run(7_000);
  const waits = new Set(arrivals.map((ms) => 100 * Math.floor(ms / 100)));
  expect([...waits]).toEqual([0, 400, 1_200, 2_800, 6_000]);
});

test('a lost packet holds up the later messages of its channel', async () => {
  const { scheduler, device } = bench({ lossPerMille: 200, delayMsMin: 10 });
  const { out } = new SimulatedConnection(device(), device());
  const sent = Array.from({ length: 100 }, (_, i) => i);
  const received: number[] = [];
  for (const i of sent) out.send(() => received.push(i), 10);
  await scheduler.run(300);
  expect(received.length).toBeLessThan(50);
  await scheduler.run(60_000);
  expect(received).toEqual(sent);
});

test('a stall of 3 s holds a message for 6 s', async () => {
  const { scheduler, arrivals, device, send } = bench();
  const connection = new SimulatedConnection(device(), device());
  connection.stall(3_000);
  send(connection, 1);
  await scheduler.run(10_000);
  expect(arrivals.map(Math.floor)).toEqual([6_050]);
});

test('a thread checks one signature after the other, and a timer waits for the current one', async () => {
  const { world, scheduler, device } = bench();
  const page = new SimulatedThread(device());
  const { verify } = world.keys.cryptographyFor(page);
  const events: string[] = [];
  const note = (name: string) => events.push(`${name} at ${Math.floor(scheduler.now)}`);
  const nothing = new Uint8Array();
  for (let i = 0; i < 2; i++) void verify(nothing, nothing, nothing).then(() => note('check'));
  page.setTimeout(() => note('timer'), 2);
  await scheduler.run(100);
  expect(events).toEqual(['check at 7', 'timer at 7', 'check at 15']);
});

test('each thread pays for its first check of a key, and for no later one', async () => {
  const { world, scheduler, device } = bench();
  const page = new SimulatedThread(device());
  const key = new Uint8Array(32);
  const tookMs: number[] = [];
  for (const thread of [page, new SimulatedThread(page.device, page)]) {
    const { isAcceptableKey } = world.keys.cryptographyFor(thread);
    for (let i = 0; i < 2; i++) {
      const begun = scheduler.now;
      void isAcceptableKey(key).then(() => tookMs.push(Math.floor(scheduler.now - begun)));
      await scheduler.run(100);
    }
  }
  expect(tookMs).toEqual([5, 0, 5, 0]);
});
