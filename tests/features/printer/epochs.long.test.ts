/** The lock on the worst store, with new epochs at random times. */
import { expect, test } from 'vitest';
import { lockRules } from '#features/printer/program/rules.ts';
import { sessionKey } from '#features/printer/program/lock-encoding.ts';
import { PrintClient } from '#features/printer/device/print-client.ts';
import { printerTickMs, type PrintingDevice } from '#features/printer/device/device.ts';
import { PrintServer, type PrintServerState } from '#features/printer/device/print-server.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import {
  StoreClientDevice,
  RandomScheduler,
  AdversarialStore,
} from '../../protocols/shared/programs/adversarial-store.ts';

const seeds = Array.from(
  { length: bySuiteSize({ quick: 1, full: 3, release: 10 }) },
  (_, i) => i + 1,
);
const runTicks = bySuiteSize({ quick: 200_000, full: 500_000 });

/** A device without a replica, so it polls. */
function printingDevice(
  world: RandomScheduler,
  device: StoreClientDevice,
  person: number,
): PrintingDevice {
  return {
    self: r(person),
    ttl: () => ({ short: 4_000, full: 8_000 }),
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
function printerIn(store: AdversarialStore, faults: string[]) {
  const device = new StoreClientDevice(store);
  let stored: PrintServerState | null = null;
  let printed = { store: 1, token: 0 };
  const open = () =>
    new PrintServer(printingDevice(store.world, device, 9), {
      stored,
      save: (state) => (stored = state),
    });
  const printer = {
    printServer: open(),
    /** `from` is the first epoch of the store that gave the tokens. */
    take(from: number, ...[sender, request]: Parameters<PrintServer['onRequest']>): void {
      const before = printer.printServer.board.paper.lines.at(-1)?.place ?? 0;
      printer.printServer.onRequest(sender, request);
      for (const { place, fate, token } of printer.printServer.board.paper.lines) {
        if (place <= before || fate === 'refused') continue;
        if ((from - printed.store || token - printed.token) < 0) faults.push(`LKI3: ${token}`);
        printed = { store: from, token };
      }
    },
    reload(): void {
      printer.printServer.close();
      printer.printServer = open();
    },
  };
  device.onEmpty = printer.reload;
  return printer;
}

test.each(seeds)('[LKI2, LKI3, LK7, LK11] hold across epochs with and without data: %i', (seed) => {
  const world = new RandomScheduler(seed);
  const { random } = world;
  const store = new AdversarialStore(world);
  const faults: string[] = [];
  const printer = printerIn(store, faults);
  const people = [0.9, 0.9, 1.1, 1.1].map((rate, i) => {
    const device = new StoreClientDevice(store, rate);
    const open = (from: number) => ({
      from,
      printClient: new PrintClient(printingDevice(world, device, i), (request) =>
        world.late(() => printer.take(from, r(i), request)),
      ),
    });
    const person = { device, ...open(1) };
    device.onEmpty = () => {
      person.printClient.close();
      Object.assign(person, open(store.firstEpoch));
    };
    device.onAnswer = () => {
      const stores = people.flatMap(({ printClient, from }) =>
        printClient.token === null ? [] : from,
      );
      if (new Set(stores).size < stores.length) faults.push(`LKI2 at ${world.queue.now}`);
    };
    return person;
  });
  world.repeat(printerTickMs, () => people.forEach(({ printClient }) => printClient.tick()));
  world.repeat(500, () => random.pick(people).printClient.perform({ type: 'print' }));
  world.repeat(5_000, () => random.pick(people).device.pause(random.exponential(4_000)));
  // An empty epoch gives everybody a new print client, so there is none towards the end.
  const mayBeEmpty = (): boolean => world.queue.now < runTicks / 2;
  world.repeat(10_000, () => store.beginEpoch({ isEmpty: mayBeEmpty() && random.chance(300) }));
  world.repeat(30_000, printer.reload);
  world.pass(runTicks);
  // No client waits for an answer that an epoch has swallowed.
  const stuck = new Set(people);
  world.repeat(500, () =>
    people.forEach((one) => one.printClient.token === null || stuck.delete(one)),
  );
  world.pass(runTicks);
  const { pages, refusedLines } = printer.printServer.board.paper;
  expect([faults, stuck.size]).toEqual([[], 0]);
  expect(pages).toBeGreaterThan(runTicks / 10_000);
  expect(refusedLines).toBeGreaterThan(0);
});

test('[LKI6] a device renews its session only while it has a seat', () => {
  const world = new RandomScheduler(1);
  const store = new AdversarialStore(world);
  let seats = [r(0)];
  const device = { ...printingDevice(world, new StoreClientDevice(store), 0), seats: () => seats };
  const printClient = new PrintClient(device, () => undefined);
  printClient.perform({ type: 'openSession' });
  world.repeat(printerTickMs, () => printClient.tick());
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
