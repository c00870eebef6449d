/** What every bus promises. */
import { expect, onTestFinished, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { nonEmpty } from '../setup/present.ts';

/** A process on a bus, and everything that it received. */
export class End {
  readonly heard: string[] = [];
  readonly reached: number[] = [];

  constructor(readonly bus: RoomBus) {
    bus.start({
      told: (bytes) => this.heard.push(`told ${bytes.toString('latin1')}`),
      lost: (process) => this.heard.push(`lost ${process ?? 'all'}`),
      found: () => this.heard.push('found'),
    });
  }

  listen(topic: string): Promise<void> {
    return new Promise((resolve) => {
      this.bus.listen(topic, (text) => this.heard.push(`${topic}: ${text}`), resolve);
    });
  }

  publish(topic: string, text: string): void {
    this.bus.publish(topic, text, (processes) => this.reached.push(processes));
  }

  texts(topic: string): string[] {
    return this.heard.filter((line) => line.startsWith(topic));
  }
}

export async function until(isSo: () => boolean): Promise<void> {
  const deadline = Date.now() + 10_000;
  let holds = isSo();
  while (!holds && Date.now() <= deadline) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    holds = isSo();
  }
  expect(holds, 'it does not come about').toBe(true);
}

/** Starts a process on `bus`, which is closed when the test ends. */
export function endOf(bus: RoomBus): End {
  onTestFinished(() => bus.close());
  return new End(bus);
}

export function contract(open: () => RoomBus): void {
  async function meet(count: number): Promise<End[]> {
    const ends = Array.from({ length: count }, () => endOf(open()));
    await until(() => ends.every(({ bus: { status } }) => status.others === count - 1));
    for (const end of ends) end.heard.length = 0;
    return ends;
  }

  test('all listeners receive the same in the same order, and the publisher learns how many they are', async () => {
    const all = await meet(3);
    for (const end of all) await end.listen('room/A');
    for (let i = 0; i < 200; i += 1) {
      for (const [who, end] of all.entries()) end.publish('room/A', `${who}.${i} ünï`);
    }
    await until(() => all.every(({ heard }) => heard.length === 600));
    const [first] = all as [End];
    for (const { heard } of nonEmpty(all)) expect(heard).toEqual(first.heard);
    for (const { heard } of nonEmpty(all))
      expect(heard.filter((line) => line.startsWith('room/A: 1.'))).toEqual(
        Array.from({ length: 200 }, (_, i) => `room/A: 1.${i} ünï`),
      );
    expect(first.reached).toEqual(Array.from({ length: 200 }, () => 3));
  });

  test('if a handler publishes a message, everybody gets it after the one being handled', async () => {
    const [one, two] = (await meet(2)) as [End, End];
    await new Promise<void>((resolve) => {
      const answer = (text: string): void => {
        one.heard.push(`room/A: ${text}`);
        if (text === 'question') one.publish('room/A', 'answer');
      };
      one.bus.listen('room/A', answer, resolve);
    });
    await two.listen('room/A');
    one.publish('room/A', 'question');
    await until(() => [one, two].every(({ heard }) => heard.length === 2));
    for (const { heard } of [one, two])
      expect(heard).toEqual(['room/A: question', 'room/A: answer']);
  });

  test('a process that does not listen receives nothing', async () => {
    const [one, two] = (await meet(2)) as [End, End];
    await one.listen('room/A');
    await two.listen('room/A');
    two.bus.leave('room/A');
    await two.listen('room/B');
    one.publish('room/A', 'x');
    two.publish('room/B', 'y');
    await until(() => one.texts('room/A').length === 1 && two.texts('room/B').length === 1);
    expect([one.heard, two.heard]).toEqual([['room/A: x'], ['room/B: y']]);
    expect([one.reached, two.reached]).toEqual([[1], [1]]);
  });

  test('bytes for one process reach it alone and unchanged; a missing process is reported', async () => {
    const [one, two, three] = (await meet(3)) as [End, End, End];
    const bytes = Buffer.from(Array.from({ length: 256 }, (_, i) => i));
    const was: boolean[] = [];
    one.bus.tell(two.bus.process, bytes, (there) => was.push(there));
    one.bus.tell('00000000', bytes, (there) => was.push(there));
    await until(() => two.heard.length === 1 && was.length === 2);
    expect(two.heard).toEqual([`told ${bytes.toString('latin1')}`]);
    expect(was).toEqual([true, false]);
    expect([one.heard, three.heard]).toEqual([[], []]);
  });

  test('a process that leaves says so', async () => {
    const [one, two] = (await meet(2)) as [End, End];
    await two.bus.close();
    await until(() => one.heard.includes(`lost ${two.bus.process}`));
    expect(one.bus.status.others).toBe(0);
  });
}
