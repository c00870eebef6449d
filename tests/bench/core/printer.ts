/**
 * Thirty people print page after page, in simulated time. How long does a free lock stay free, and how much longer do the
 * room's other writes take? The network has 20 ms and a little jitter, and a disk 5 ms. The simulator gives a replica's
 * own work no time.
 */
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { lockStateOf, printerLockKey } from '#features/printer/program/lock-encoding.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import {
  SimulatedPrinting,
  simulatedTimeToLiveOf,
} from '#features/printer/simulation/simulated-printing.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

const people = 30;
const warmUpTicks = 8_000;
const runTicks = 90_000;

const mean = (all: readonly number[]): number =>
  all.reduce((sum, one) => sum + one, 0) / all.length;
const took = ({ calledAt, answeredAt }: ClientCall): number => (answeredAt ?? NaN) - calledAt;

/** The calls of a run in which somebody writes three times a second. */
async function run(protocol: ProtocolName, nodes: number, room: 'idle' | 'printing') {
  const simulation = new Simulation({
    harness: await protocolNamed(protocol).harness(),
    world: {
      ...quietWorld,
      nodes,
      clients: people + 2,
      pace: 'wifi',
      network: { ...quietWorld.network, delayMin: 20, delayMean: 5 },
      disk: { ...quietWorld.disk, delayMin: 5 },
    },
    checkers: 'off',
    trace: (event) => printing?.onEvent(event),
  });
  const switches = { guard: 'fencing', waitsAtRandom: true } as const;
  const printing = room === 'idle' ? null : new SimulatedPrinting(simulation, { people, switches });
  const { queue, clients } = simulation;
  simulation.start();
  for (let at = warmUpTicks; at < warmUpTicks + runTicks; at += 333) {
    while (queue.next <= at) simulation.runNext();
    const command = { op: 'put', key: 'lunch', value: String(at) } as const;
    simulation.inject({ type: 'request', at, client: people, command });
    for (const printClient of printing?.printClients ?? []) {
      printClient.perform({ type: 'openSession' });
      printClient.perform({ type: 'print' });
    }
  }
  return {
    calls: clients.history.filter(({ result }) => result?.ok),
    ttl: simulatedTimeToLiveOf(simulation).short,
  };
}

/** From the sending of each release to the answer of the next take. */
function handovers(calls: readonly ClientCall[]): readonly number[] {
  const changes = calls.flatMap(({ command, calledAt, answeredAt }) =>
    command.op === 'cas' && command.key === printerLockKey
      ? { state: lockStateOf(command.value), calledAt, answeredAt: answeredAt ?? NaN }
      : [],
  );
  return changes.flatMap(({ state, calledAt }, i) => {
    const take = changes[i + 1];
    // The text with token 0 is no release: the printer has created the key.
    return state.type === 'free' && state.token > 0 && take ? take.answeredAt - calledAt : [];
  });
}

export async function* measurePrinter({
  includes,
  progress,
}: BenchOptions): AsyncGenerator<ResultRow> {
  const writes = (calls: readonly ClientCall[]): number =>
    mean(calls.filter(({ command }) => command.op === 'put').map(took));
  for (const [protocol, seats] of [
    ['raft', 30],
    ['raft', 5],
    ['pbft', 4],
    ['pbft', 7],
  ] as const) {
    if (!includes(protocol)) continue;
    progress(`${protocol}, ${seats} seats`);
    const commit = writes((await run(protocol, seats, 'idle')).calls);
    const { calls, ttl } = await run(protocol, seats, 'printing');
    const free = handovers(calls);
    yield {
      protocol,
      seats,
      'commit ms': Math.round(commit),
      handovers: free.length,
      'free ms, mean': Math.round(mean(free)),
      'free ms, longest': Math.max(...free),
      'target: 3 commits + T/10': Math.round(3 * commit + ttl / 10),
      'other writes, times as long (2)': Number((writes(calls) / commit).toFixed(2)),
    };
  }
}
