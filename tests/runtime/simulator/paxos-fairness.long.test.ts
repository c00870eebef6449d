/** SP10 in whole clusters: while others write without a pause, a seat with slow links gets its slots too. */
import { describe, expect, test } from 'vitest';
import { quietWorld, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { put } from '../../protocols/fixtures/ids.ts';

const delay = 10;

/** The client of `seat` writes four times, and the `rivals` all the while. Returns the longest wait of the seat. */
function longestWait(
  [name, nodes]: readonly ['paxos' | 'fastpaxos', number],
  fault: ScriptAction,
  seat: number,
  rivals: readonly number[],
): number {
  const network = { ...quietWorld.network, delayMin: delay };
  const world = { ...quietWorld, pace: 'wifi', network, nodes, clients: nodes } as const;
  const simulation = new Simulation({ harness: harnessOf(name), world });
  const { queue, clients } = simulation;
  const write = (client: number) => {
    clients.ask(client, put(`k${client}`, `${clients.history.length}`));
    return clients.history.slice(-1);
  };
  simulation.start();
  simulation.inject({ type: 'ring', at: 0, machine: 0, timer: 'election' });
  while (queue.next < 200) simulation.runNext();
  simulation.inject({ ...fault, at: queue.now });
  const writes = new Map([seat, ...rivals].map((client) => [client, write(client)]));
  const own = writes.get(seat) ?? [];
  while (own.length <= 4) {
    simulation.runNext();
    for (const [client, all] of writes) if (all.at(-1)?.answeredAt) all.push(...write(client));
  }
  expect(simulation.monitor.violation).toBeNull();
  return Math.max(
    ...own.slice(0, 4).map(({ answeredAt, calledAt }) => (answeredAt ?? 0) - calledAt),
  );
}

describe.each(['paxos', 'fastpaxos'] as const)('[SP10] %s', (name) => {
  test.each([
    [4, 3, 20, [0]],
    [4, 3, 100, [0]],
    [3, 1, 200, [2]],
    [5, 0, 100, [1, 2, 4]],
    [4, 2, 1_000, [1]],
  ])(
    'of %i seats, seat %i is %i ms slower, and is answered in a few round trips',
    (nodes, seat, slower, rivals) => {
      const peers = [0, 1, 2, 3, 4].filter((i) => i < nodes && i !== seat);
      const faults = { delay: slower, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
      const fault = { type: 'link', machine: seat, peers, cut: null, faults } as const;
      const turns = 10 * delay * (rivals.length + 1);
      expect(longestWait([name, nodes], fault, seat, rivals)).toBeLessThan(
        Math.min(5 * slower, 2_000) + turns,
      );
    },
  );
});
