/** The history is one digest over all executed slots. If replicas differ in one slot, it differs in all later ones. */
import { describe, expect, test } from 'vitest';
import { r } from '../fixtures/ids.ts';
import { executedAbove, historyDigestOf } from '#protocols/shared/slots/execution.ts';
import { PbftTestBench } from './test-bench.ts';
import { batch, messageWith, checkpoint, signedRequest } from './statements.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { present } from '../../setup/present.ts';

const every2 = { options: { checkpointEvery: 2 } };

describe('[PI8] the history', () => {
  test('[PI1] is equal at the same slot, even after a crash or a fetched state', () => {
    const cluster = new PbftTestCluster(4);
    cluster.writeEach(5);
    cluster.cutOff(3);
    cluster.writeOn(150);
    cluster.crash(2);
    cluster.restart(2);
    cluster.mend();
    cluster.writeEach(1);
    cluster.run(8_000);
    const states = [0, 1, 2, 3].map((i) => cluster.state(i));
    expect(new Set(states.map(({ executed }) => executed)).size).toBe(1);
    expect(new Set(states.map(historyDigestOf)).size).toBe(1);
    const fetched = executedAbove(cluster.state(3), 0)[0];
    expect(fetched?.digest).toBeNull();
    expect(executedAbove(cluster.state(0), fetched?.n ?? 0)).toEqual(
      executedAbove(cluster.state(3), fetched?.n ?? 0),
    );
  });

  test('stays different after one different slot, even if the states are equal again', () => {
    const put = (seq: number, value: string) => signedRequest(seq, { op: 'put', key: 'x', value });
    const one = new PbftTestBench(every2);
    const other = new PbftTestBench(every2);
    const requests = [put(1, 'a'), signedRequest(2, { op: 'get', key: 'y' })];
    one.decide(1, requests);
    one.decide(2, []);
    other.decide(1, []);
    other.decide(2, requests);
    const service = ({ state }: PbftTestBench) =>
      (JSON.parse(state.snapshots.get(2)?.chunks.join('') ?? '{}') as { service?: unknown })
        .service;
    expect(service(one)).toEqual(service(other));
    expect(historyDigestOf(one.state)).not.toBe(historyDigestOf(other.state));
    expect(present(one.state.snapshots.get(2)).digest).not.toBe(
      present(other.state.snapshots.get(2)).digest,
    );
    for (const bench of [one, other]) bench.decide(3, batch(3));
    expect(historyDigestOf(one.state)).not.toBe(historyDigestOf(other.state));
  });

  test('[PI6] remembers two windows of slots, each with its digest', () => {
    const bench = new PbftTestBench(every2);
    for (let n = 1; n <= 30; n++) {
      bench.decide(n, batch(n));
      const digest = bench.state.snapshots.get(n)?.digest;
      if (digest === undefined) continue;
      for (const i of [2, 3]) bench.receive(messageWith(checkpoint(r(i), n, digest)));
    }
    const remembered = executedAbove(bench.state, 0).map(({ n }) => n);
    expect(remembered).toEqual([23, 24, 25, 26, 27, 28, 29, 30]);
    expect(executedAbove(bench.state, 28).map(({ n }) => n)).toEqual([29, 30]);
    expect(executedAbove(bench.state, 30)).toEqual([]);
  });
});
