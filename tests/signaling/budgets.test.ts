/** Who waits when a budget is empty, by a manual clock. */
import { Registry } from 'prom-client';
import { beforeEach, expect, test } from 'vitest';
import { ServerBudgets, workCostsInBytes, type SocketMeter } from '#signaling/limits/budgets.ts';
import { registerCounters } from '#signaling/hosting/metrics.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';

let now: number;
let budgets: ServerBudgets;
beforeEach(() => {
  now = 0;
  budgets = new ServerBudgets(() => now, registerCounters(new Registry()).waits);
});

/** The budgets that have throttled a socket. */
const exhaustedBudgets = async () =>
  (await budgets.waits.get()).values.map(({ labels }) => labels.budget);

function member(address: string, room: string, name: string): SocketMeter {
  const meter = budgets.open(address);
  meter.enter(room, name);
  return meter;
}

const many = (count: number, create: (i: number) => SocketMeter): SocketMeter[] =>
  Array.from({ length: count }, (_, i) => create(i));

/** Each sends 16 KiB whenever it may, for `seconds`. Returns their bytes a second, in the last second. */
function flood(meters: readonly SocketMeter[], seconds: number): number {
  const freeAt = meters.map(() => 0);
  let bytes = 0;
  for (const end = now + 1_000 * seconds; now < end; now += 1) {
    for (const [i, meter] of meters.entries()) {
      if ((freeAt[i] ?? 0) > now) continue;
      meter.charge(16_384);
      freeAt[i] = now + meter.takeWaitMs();
      if (now >= end - 1_000) bytes += 16_384;
    }
  }
  return bytes;
}

function waitAfterFrame(meter: SocketMeter): number {
  meter.charge(workCostsInBytes.frame);
  return meter.takeWaitMs();
}

test('[T8] one guest cannot spend the budget of its room or its hall', async () => {
  const eve = member('hall', 'A', 'eve');
  const ben = member('hall', 'A', 'ben');
  expect(flood([eve], 30)).toBeLessThan(1.05 * signalingRates.bytesPerMember.perSecond);
  expect(waitAfterFrame(ben)).toBe(0);
  expect(await exhaustedBudgets()).toEqual(['member']);
});

test('[T8] a member that reconnects keeps its debt, until it is paid', () => {
  const eve = member('hall', 'A', 'eve');
  eve.charge(signalingRates.bytesPerMember.burst + signalingRates.bytesPerMember.perSecond);
  eve.close();
  budgets.pruneUnused();
  expect(waitAfterFrame(member('elsewhere', 'A', 'eve'))).toBeGreaterThan(1_000);
  now += 2_000;
  expect(waitAfterFrame(member('hall', 'A', 'eve'))).toBe(0);
});

test('[T8] an address with many rooms is held to its quota; its neighbours wait milliseconds, others not at all', () => {
  const eves = many(60, (i) => member('hall', `room ${i}`, 'eve'));
  const neighbour = member('hall', 'A', 'ben');
  const other = member('elsewhere', 'A', 'ana');
  expect(flood(eves, 5)).toBeLessThan(1.2 * signalingRates.bytesPerAddress.perSecond);
  eves[0]?.charge(signalingRates.bytesPerMember.perSecond);
  expect(waitAfterFrame(neighbour)).toBeLessThan(5);
  expect(waitAfterFrame(other)).toBe(0);
});

test('[T8] a room of flooders from many addresses is held to the budget of one room', () => {
  const eves = many(60, (i) => member(`address ${i}`, 'A', `eve ${i}`));
  expect(flood(eves, 5)).toBeLessThan(1.2 * signalingRates.bytesPerRoom.perSecond);
  expect(waitAfterFrame(member('hall', 'B', 'ben'))).toBe(0);
});

test('[T8] many addresses together are held to the budget of the server, and a quiet room does not notice', () => {
  const eves = many(160, (i) => member(`address ${i % 10}`, `room ${i}`, 'eve'));
  expect(flood(eves, 20)).toBeLessThan(1.2 * signalingRates.bytesOfServer.perSecond);
  expect(waitAfterFrame(member('hall', 'A', 'ben'))).toBe(0);
});

test('[T8] 64 people behind one address may each relay 150 small frames a second for ever', async () => {
  const hall = many(64, (i) => member('hall', 'A', `person ${i}`));
  for (; now < 60_000; now += 100) {
    for (const meter of hall) meter.charge(15 * (workCostsInBytes.frame + 300));
  }
  expect(await exhaustedBudgets()).toEqual([]);
});

/** A guest who has paid for its connection and its signature. */
function guest(address: string, name: string): SocketMeter {
  const meter = budgets.open(address);
  meter.charge(workCostsInBytes.text + workCostsInBytes.signature);
  meter.enterHall('A', name);
  return meter;
}

test('a full hall enters from one address in one moment, and nobody waits', async () => {
  many(signalingLimits.hallGuestsMax, (i) => guest('hall', `guest ${i}`));
  expect(await exhaustedBudgets()).toEqual([]);
});

test('[T8] flooders in the hall take nothing from the members, and delay a vote by less than a second', () => {
  const ben = member('hall', 'A', 'ben');
  const guests = many(1_000, (i) => guest('hall', `guest ${i}`));
  const cy = guest('hall', 'cy');
  expect(flood(guests.slice(0, 200), 5)).toBeLessThan(
    2 * signalingRates.bytesOfGuestsPerAddress.perSecond,
  );
  guests[0]?.charge(2 * signalingRates.bytesOfGuestsPerAddress.burst);
  expect(waitAfterFrame(ben)).toBe(0);
  expect(waitAfterFrame(cy)).toBeLessThan(1_000);
});

/** A script's 2,000 sockets in rooms of their own, a minute after they came. They have emptied their address's budget. */
function emptyAddressBudget(): readonly SocketMeter[] {
  const eves = many(2_000, (i) => member('hall', `room ${i}`, 'eve'));
  now += signalingRates.savedShareMs.burst;
  for (const eve of eves) eve.charge(2 * workCostsInBytes.signature);
  return eves;
}

test('[T8] a script that empties the budget of its address does not delay the policy of a quiet facilitator', () => {
  const ana = member('hall', 'A', 'ana');
  emptyAddressBudget();
  ana.charge(workCostsInBytes.text + 2 * workCostsInBytes.signature);
  expect(ana.takeWaitMs()).toBe(0);
  expect(waitAfterFrame(member('hall', 'A', 'newcomer'))).toBeGreaterThan(1_000);
});

test('[T8] beside such a script, a facilitator answers each of 300 guests once a second for ever', () => {
  const ana = budgets.open('hall');
  ana.enter('A', 'ana', () => 300);
  const eves = emptyAddressBudget();
  for (const end = now + 120_000; now < end; now += 1_000) {
    for (const eve of eves) eve.charge(8_192);
    for (let i = 0; i < 300; i += 1) ana.charge(500 + workCostsInBytes.frame);
    expect(ana.takeWaitMs()).toBe(0);
  }
});

test('[T8] the script saves up a minute of its quota, however long it waits', () => {
  const eves = many(60, (i) => member('hall', `room ${i}`, 'eve'));
  now += 3_600_000;
  expect(flood(eves, 8)).toBeLessThan(1.2 * signalingRates.bytesPerAddress.perSecond);
});

test('[T8] a room sends each guest no more than its budget, also from new sockets, and other rooms do not notice', () => {
  const { burst } = signalingRates.bytesToEachGuest;
  const sent = many(100, () => member('hall', 'B', 'eve')).filter((eve) =>
    eve.chargeBroadcast(16_384, 100),
  );
  expect(sent.length * 16_384).toBeLessThan(2 * burst);
  expect(sent.at(-1)?.takeWaitMs()).toBeGreaterThan(1_000);
  const ana = member('hall', 'A', 'ana');
  expect([ana.chargeBroadcast(16_384, 1_000), ana.takeWaitMs()]).toEqual([true, 0]);
});

test('[T8] a facilitator may answer every guest of a full hall twice a second for ever', async () => {
  const ana = member('hall', 'A', 'ana');
  for (; now < 30_000; now += 500) {
    for (let i = 0; i < signalingLimits.hallGuestsMax; i += 1) {
      ana.refundAnswer(1_000);
      ana.charge(1_000 + workCostsInBytes.frame);
    }
  }
  expect(await exhaustedBudgets()).toEqual([]);
});
