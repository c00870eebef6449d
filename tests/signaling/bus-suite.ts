/** What every bus promises. */
import { expect, onTestFinished, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { nonEmpty } from '../setup/present.ts';

/** A process on a bus, and everything that it received. */
export class BusProbe {
  readonly received: string[] = [];
  readonly reached: number[] = [];
  readonly bus: RoomBus;

  constructor(bus: RoomBus) {
    this.bus = bus;
    bus.start({
      received: (bytes) => this.received.push(`told ${bytes.toString('latin1')}`),
      lost: (process) => this.received.push(`lost ${process ?? 'all'}`),
      found: () => this.received.push('found'),
    });
  }

  listen(topic: string): Promise<void> {
    return new Promise((resolve) => {
      this.bus.listen(topic, (text) => this.received.push(`${topic}: ${text}`), resolve);
    });
  }

  publish(topic: string, text: string): void {
    this.bus.publish(topic, text, (processes) => this.reached.push(processes));
  }

  texts(topic: string): string[] {
    return this.received.filter((line) => line.startsWith(topic));
  }
}

export async function pollUntil(isSo: () => boolean): Promise<void> {
  const deadline = Date.now() + 10_000;
  let holds = isSo();
  while (!holds && Date.now() <= deadline) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    holds = isSo();
  }
  expect(holds, 'it does not come about').toBe(true);
}

/** Starts a process on `bus`, which is closed when the test ends. */
export function startBusProbe(bus: RoomBus): BusProbe {
  onTestFinished(() => bus.close());
  return new BusProbe(bus);
}

export function busContract(open: () => RoomBus): void {
  async function meet(count: number): Promise<BusProbe[]> {
    const probes = Array.from({ length: count }, () => startBusProbe(open()));
    await pollUntil(() => probes.every(({ bus: { status } }) => status.others === count - 1));
    for (const probe of probes) probe.received.length = 0;
    return probes;
  }

  test('all listeners receive the same in the same order, and the publisher learns how many they are', async () => {
    const all = await meet(3);
    for (const probe of all) await probe.listen('room/A');
    for (let i = 0; i < 200; i += 1) {
      for (const [who, probe] of all.entries()) probe.publish('room/A', `${who}.${i} ünï`);
    }
    await pollUntil(() => all.every(({ received }) => received.length === 600));
    const [first] = all as [BusProbe];
    for (const { received } of nonEmpty(all)) expect(received).toEqual(first.received);
    for (const { received } of nonEmpty(all))
      expect(received.filter((line) => line.startsWith('room/A: 1.'))).toEqual(
        Array.from({ length: 200 }, (_, i) => `room/A: 1.${i} ünï`),
      );
    expect(first.reached).toEqual(Array.from({ length: 200 }, () => 3));
  });

  test('if a handler publishes a message, everybody gets it after the one being handled', async () => {
    const [one, two] = (await meet(2)) as [BusProbe, BusProbe];
    await new Promise<void>((resolve) => {
      const answer = (text: string): void => {
        one.received.push(`room/A: ${text}`);
        if (text === 'question') one.publish('room/A', 'answer');
      };
      one.bus.listen('room/A', answer, resolve);
    });
    await two.listen('room/A');
    one.publish('room/A', 'question');
    await pollUntil(() => [one, two].every(({ received }) => received.length === 2));
    for (const { received } of [one, two])
      expect(received).toEqual(['room/A: question', 'room/A: answer']);
  });

  test('a process that does not listen receives nothing', async () => {
    const [one, two] = (await meet(2)) as [BusProbe, BusProbe];
    await one.listen('room/A');
    await two.listen('room/A');
    two.bus.leave('room/A');
    await two.listen('room/B');
    one.publish('room/A', 'x');
    two.publish('room/B', 'y');
    await pollUntil(() => one.texts('room/A').length === 1 && two.texts('room/B').length === 1);
    expect([one.received, two.received]).toEqual([['room/A: x'], ['room/B: y']]);
    expect([one.reached, two.reached]).toEqual([[1], [1]]);
  });

  test('bytes for one process reach it alone and unchanged; a missing process is reported', async () => {
    const [one, two, three] = (await meet(3)) as [BusProbe, BusProbe, BusProbe];
    const bytes = Buffer.from(Array.from({ length: 256 }, (_, i) => i));
    const was: boolean[] = [];
    one.bus.sendTo(two.bus.process, bytes, (there) => was.push(there));
    one.bus.sendTo('00000000', bytes, (there) => was.push(there));
    await pollUntil(() => two.received.length === 1 && was.length === 2);
    expect(two.received).toEqual([`told ${bytes.toString('latin1')}`]);
    expect(was).toEqual([true, false]);
    expect([one.received, three.received]).toEqual([[], []]);
  });

  test('a process that leaves says so', async () => {
    const [one, two] = (await meet(2)) as [BusProbe, BusProbe];
    await two.bus.close();
    await pollUntil(() => one.received.includes(`lost ${two.bus.process}`));
    expect(one.bus.status.others).toBe(0);
  });
}
