/**
 * Measures the cost of a commit with a long log, which must not depend on its length. No snapshots shorten these logs;
 * each grows by the measured commits.
 */
import { raft } from '#protocols/raft/protocol.ts';
import { createReplica } from '#protocols/raft/replica.ts';
import * as rules from '#protocols/raft/rules.ts';
import {
  measureInterleaved,
  median,
  secondsToRun,
  type BenchOptions,
  type ResultRow,
} from './measure.ts';
import { UnsignedCluster } from './unsigned-cluster.ts';

const lengths = [1_000, 100_000, 1_000_000];
const load = { batch: 64, inFlight: 1 };
const measured = 64 * 300;

export async function* measureLog(options: BenchOptions): AsyncGenerator<ResultRow> {
  if (!options.includes('raft')) return;
  // One cluster for each length, filled before the measurement.
  const clusters = lengths.map((length) => {
    options.progress(`filling a log of ${length} entries`);
    const cluster = new UnsignedCluster(3, {
      ...raft,
      create: (context) => createReplica(context, { ...rules, isSnapshotDue: () => false }),
    });
    cluster.commit(Math.floor(length / load.batch) * load.batch, load);
    return cluster;
  });
  const cost = (cluster: UnsignedCluster) => () =>
    (secondsToRun(() => cluster.commit(measured, load)) / measured) * 1e6;
  const figures = Object.fromEntries(
    clusters.map((cluster, i) => [String(lengths[i]), cost(cluster)]),
  );
  const all = await measureInterleaved(options, 'commits', figures);
  yield* lengths.map((length) => ({
    'log length': length,
    'µs per entry': Number(median(all[String(length)] ?? []).toFixed(2)),
  }));
}
