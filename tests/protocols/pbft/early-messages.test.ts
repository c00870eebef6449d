/** P9: early messages are kept. Others may have a stable checkpoint or a NEW-VIEW a moment before this replica. */
import { describe, expect, test } from 'vitest';
import { r } from '../fixtures/ids.ts';
import {
  appliedIndices,
  PbftTestBench,
  noteEffectsOf,
  sentMessages,
  sentOfType,
} from './test-bench.ts';
import { batch, messageWith, checkpoint, newView, viewChange } from './statements.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

/** Its window is 1 to 4. Two slots are executed, and the checkpoints of the others have not arrived yet. */
function behind(): PbftTestBench {
  const bench = new PbftTestBench({ options: { checkpointEvery: 2 } });
  for (const n of [1, 2]) bench.decide(n, batch(n));
  return bench;
}

function makeStable(bench: PbftTestBench) {
  const digest = bench.state.snapshots.get(2)?.digest ?? '';
  return [2, 3].flatMap((i) => bench.receive(messageWith(checkpoint(r(i), 2, digest))));
}

describe('a proposal', () => {
  test('[P5] beyond H is kept, and prepared as soon as the window reaches it', () => {
    const bench = behind();
    const early = bench.prePrepare(0, 5, batch(5));
    expect([...sentMessages(early), ...noteEffectsOf(early)]).toEqual([]);
    expect(sentOfType(makeStable(bench), 'PREPARE')).toMatchObject([
      { statement: { body: { n: 5 } } },
    ]);
    expect(bench.state.earlyPrePrepares.size).toBe(0);
  });

  test('[P9] counts votes that arrived before the window reached it', () => {
    const bench = behind();
    for (const n of [3, 4]) bench.decide(n, batch(n));
    bench.prePrepare(0, 5, batch(5));
    bench.prepare([2, 3], 0, 5, batch(5));
    bench.commit([2, 3], 0, 5, batch(5));
    expect(bench.state.executed).toBe(4);
    expect(appliedIndices(makeStable(bench))).toEqual([5]);
  });

  test('[P13] of a later view is kept, and prepared once its NEW-VIEW arrives', () => {
    const bench = new PbftTestBench();
    expect(sentMessages(bench.prePrepare(2, 1, batch(1)))).toEqual([]);
    const begun = newView(
      2,
      [0, 1, 2].map((i) => viewChange(r(i), 2)),
    );
    const said = sentOfType(bench.receive(messageWith(begun)), 'PREPARE');
    expect(said).toMatchObject([{ statement: { body: { view: 2, n: 1 } } }]);
  });

  test('[K11] is kept once per signer and slot, the first of the highest view', () => {
    const bench = new PbftTestBench();
    for (const view of [4, 8, 8, 4]) bench.prePrepare(view, 1, batch(view));
    for (const n of [33, 64, 65, 1_000]) bench.prePrepare(0, n, batch(n));
    expect(
      [...bench.state.earlyPrePrepares.values()].map(({ statement: { body } }) => [
        body.view,
        body.n,
      ]),
    ).toEqual([
      [8, 1],
      [0, 33],
      [0, 64],
    ]);
  });
});

test('[P13] a replica that left a view alone still learns its decisions, and sends nothing in it', () => {
  const bench = new PbftTestBench();
  bench.step({ type: 'request', requests: batch(9) });
  bench.timeout('request');
  expect([bench.state.view, bench.state.isViewActive]).toEqual([1, false]);
  const heard = [
    ...bench.prePrepare(0, 1, batch(1)),
    ...bench.prepare([2, 3], 0, 1, batch(1)),
    ...bench.commit([0, 2], 0, 1, batch(1)),
  ];
  expect(appliedIndices(heard)).toEqual([]);
  const decided = bench.commit([3], 0, 1, batch(1));
  expect(appliedIndices(decided)).toEqual([1]);
  expect(sentMessages([...heard, ...decided])).toEqual([]);
});

test.each(bySuiteSize({ quick: [7], full: [16, 31] }))(
  '%i replicas, no faults: nothing is refused, no view changes, no state is fetched',
  (n) => {
    const network = {
      delayMin: 2,
      delayMean: 10,
      lossPerMille: 0,
      repeatPerMille: 0,
      pathCapacity: 0,
    };
    const cluster = new PbftTestCluster(n, { network, clients: 8, checkers: 'off' });
    const { clients } = cluster.simulation;
    for (let i = 0; i < 100; i++) {
      for (let c = 0; c < 8; c++) if (clients.mayAsk(c)) clients.ask(c, { op: 'get', key: 'x' });
      cluster.run(5);
    }
    cluster.run(1_000);
    const names = new Set(cluster.notes.map(({ note }) => note.note));
    expect([...names]).toEqual(['proposed', 'prepared', 'checkpointStable']);
    expect(nonEmpty(clients.history).every(({ answeredAt }) => answeredAt !== null)).toBe(true);
  },
);
