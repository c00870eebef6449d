/**
 * Committed commands per second of processor time, of every protocol that signs nothing. All get the same requests in
 * the same closed loop. They use plain function calls, write at once, and have their own services.
 */
import { loadProtocol } from '#protocols/load.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import {
  timeCostOf,
  measureInterleaved,
  median,
  medianRatio,
  type BenchOptions,
  type ResultRow,
} from './measure.ts';
import type { BenchLoad, ClusterFactory, BenchCluster } from './closed-loop.ts';
import { UnsignedCluster } from './unsigned-cluster.ts';

const loads: Readonly<Record<string, BenchLoad>> = {
  'one at a time': { batch: 1, inFlight: 1 },
  '64 in flight': { batch: 1, inFlight: 64 },
  'batches of 64': { batch: 64, inFlight: 1 },
};

async function subjectsOf({ includes }: BenchOptions): Promise<Map<string, ClusterFactory>> {
  const subjects = new Map<string, ClusterFactory>();
  for (const name of protocolNames.filter(includes)) {
    const protocol = await loadProtocol(protocolNamed(name));
    // A store without an order commits nothing, and ignores requests that have no stamp.
    if (protocol.signed || protocol.instances || protocol.isUnordered) continue;
    subjects.set(protocol.name, (n) => new UnsignedCluster(n, protocol));
  }
  return subjects;
}

export async function* measureCommits(options: BenchOptions): AsyncGenerator<ResultRow> {
  const subjects = await subjectsOf(options);
  for (const n of [3, 5]) {
    for (const [load, how] of Object.entries(loads)) {
      const figures = [...subjects].map(
        ([name, start]) => [name, () => commitsPerSecond(start(n), options.commands, how)] as const,
      );
      const all = await measureInterleaved(
        options,
        `n = ${n}, ${load}`,
        Object.fromEntries(figures),
      );
      for (const [subject, own] of Object.entries(all)) {
        const toRaft = all.raft && { ': raft': Number(medianRatio(own, all.raft).toFixed(2)) };
        yield { n, load, subject, 'commits/s': Math.round(median(own)), ...toRaft };
      }
    }
  }
}

/** Warms up with a tenth of the commands. `commands` is rounded up to whole batches. */
async function commitsPerSecond(
  subject: BenchCluster,
  commands: number,
  load: BenchLoad,
): Promise<number> {
  const count = Math.ceil(commands / load.batch) * load.batch;
  subject.commit(Math.ceil(count / 10 / load.batch) * load.batch, load);
  return count / (await timeCostOf(() => subject.commit(count, load))).processors;
}
