/** The lock on the worst store, with new epochs at random times. */
import { expect, test } from 'vitest';
import { lockRules } from '#features/printer/program/rules.ts';
import { sessionKey } from '#features/printer/program/text.ts';
import { PrintingDesk } from '#features/printer/device/desk.ts';
import { tickMs, type PrintingDevice } from '#features/printer/device/device.ts';
import { Office, type OfficeMemory } from '#features/printer/device/office.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { size } from '../../setup/size.ts';
import { Device, World, WorstStore } from '../../protocols/shared/programs/worst-store.ts';

const seeds = Array.from({ length: size({ quick: 1, full: 10 }) }, (_, i) => i + 1);
const runTicks = size({ quick: 200_000, full: 500_000 });

/** A device without a replica, so it polls. */
function printingDevice(world: World, device: Device, person: number): PrintingDevice {
  return {
    self: r(person),
    ttl: 4_000,
    rules: lockRules,
    now: () => world.queue.now,
    random: () => world.random.next() / 2 ** 32,
    epoch: () => device.epoch,
    seats: () => [],
    switches: () => ({ guard: 'fencing', waitsAtRandom: true }),
    run: (program, output) => device.run(program, { output }),
  };
}

/** A printer that is made anew in an empty epoch, as in a room. It records each line that breaks LKI3 or LK11. */
function printerIn(store: WorstStore, faults: string[]) {
  const device = new Device(store);
  let kept: OfficeMemory | null = null;
  let printed = { store: 1, token: 0 };
  const open = () =>
    new Office(printingDevice(store.world, device, 9), { kept, keep: (memory) => (kept = memory) });
  const printer = {
    office: open(),
    /** `from` is the first epoch of the store that gave the tokens. */
    take(from: number, ...[sender, slip]: Parameters<Office['onSlip']>): void {
      const before = printer.office.board.paper.lines.at(-1)?.place ?? 0;
      printer.office.onSlip(sender, slip);
      for (const { place, fate, token } of printer.office.board.paper.lines) {
        if (place <= before || fate === 'refused') continue;
        if ((from - printed.store || token - printed.token) < 0) faults.push(`LKI3: ${token}`);
        printed = { store: from, token };
      }
    },
    reload(): void {
      printer.office.close();
      printer.office = open();
    },
  };
  device.onEmpty = printer.reload;
  return printer;
}

test.each(seeds)('[LKI2, LKI3, LK7, LK11] hold across epochs with and without data: %i', (seed) => {
  const world = new World(seed);
  const { random } = world;
  const store = new WorstStore(world);
  const faults: string[] = [];
  const printer = printerIn(store, faults);
  const people = [0.9, 0.9, 1.1, 1.1].map((rate, i) => {
    const device = new Device(store, rate);
    const open = (from: number) => ({
      from,
      desk: new PrintingDesk(printingDevice(world, device, i), (slip) =>
        world.late(() => printer.take(from, r(i), slip)),
      ),
    });
    const person = { device, ...open(1) };
    device.onEmpty = () => {
      person.desk.close();
      Object.assign(person, open(store.firstEpoch));
    };
    device.onAnswer = () => {
      const stores = people.flatMap(({ desk, from }) => (desk.token === null ? [] : from));
      if (new Set(stores).size < stores.length) faults.push(`LKI2 at ${world.queue.now}`);
    };
    return person;
  });
  world.repeat(tickMs, () => people.forEach(({ desk }) => desk.tick()));
  world.repeat(500, () => random.pick(people).desk.perform({ type: 'print' }));
  world.repeat(5_000, () => random.pick(people).device.pause(random.exponential(4_000)));
  // An empty epoch gives everybody a new print client, so there is none towards the end.
  const mayBeEmpty = (): boolean => world.queue.now < runTicks / 2;
  world.repeat(10_000, () => store.beginEpoch({ isEmpty: mayBeEmpty() && random.chance(300) }));
  world.repeat(30_000, printer.reload);
  world.pass(runTicks);
  // No client waits for an answer that an epoch has swallowed.
  const stuck = new Set(people);
  world.repeat(500, () => people.forEach((one) => one.desk.token === null || stuck.delete(one)));
  world.pass(runTicks);
  const { pages, refusedLines } = printer.office.board.paper;
  expect([faults, stuck.size]).toEqual([[], 0]);
  expect(pages).toBeGreaterThan(runTicks / 10_000);
  expect(refusedLines).toBeGreaterThan(0);
});

test('[LKI6] a device renews its session only while it has a seat', () => {
  const world = new World(1);
  const store = new WorstStore(world);
  let seats = [r(0)];
  const device = { ...printingDevice(world, new Device(store), 0), seats: () => seats };
  const desk = new PrintingDesk(device, () => undefined);
  desk.perform({ type: 'arrive' });
  world.repeat(tickMs, () => desk.tick());
  const isRenewedWith = (next: typeof seats): boolean => {
    seats = next;
    store.beginEpoch({ isEmpty: false });
    world.pass(30_000);
    const before = store.data.read(sessionKey(r(0)));
    world.pass(30_000);
    return store.data.read(sessionKey(r(0))) !== before;
  };
  expect([[r(0)], [r(1)], [r(0)]].map(isRenewedWith)).toEqual([true, false, true]);
});
