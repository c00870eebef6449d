/** Checkpoints and state transfer (OSDI '99 §4.3, P11 and P12), and recovery from disk (P22). */
import { describe, expect, test } from 'vitest';
import { historyDigestOf } from '#protocols/shared/slots/execution.ts';
import { r } from '../fixtures/ids.ts';
import { PbftTestBench, appliedIndices, noteEffectsOf, sentOfType } from './test-bench.ts';
import { falseDigestsLiar, falseStateLiar } from './liars.ts';
import {
  batch,
  messageWith,
  certificate,
  checkpoint,
  signedRequest,
  viewChange,
} from './statements.ts';
import { stableCheckpointProof } from './view-change-fixtures.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

/** A replica with `slots` slots executed, one request in each. */
function executed(slots: number, checkpointEvery = 2): PbftTestBench {
  const bench = new PbftTestBench({ options: { checkpointEvery } });
  for (let n = 1; n <= slots; n++) bench.decide(n, batch(n));
  return bench;
}

describe('a checkpoint', () => {
  test('[P11] is taken every K slots, written before it is sent, and stable with 2f + 1; then h moves and older slots are deleted', () => {
    const bench = executed(2);
    const digest = bench.state.snapshots.get(2)?.digest ?? '';
    expect(bench.disk.get(`checkpoint/${'2'.padStart(16, '0')}`)).toMatchObject({ digest });
    bench.receive(messageWith(checkpoint(r(2), 2, digest)));
    expect(bench.state.stable.n).toBe(0);
    const effects = bench.receive(messageWith(checkpoint(r(3), 2, digest)));
    expect(noteEffectsOf(effects)).toEqual([{ note: 'checkpointStable', n: 2 }]);
    expect(bench.state.stable.n).toBe(2);
    expect(bench.state.slots.size).toBe(0);
    const left = [...bench.disk.keys()].filter((key) =>
      /^(pre|batch|prepared|checkpoint)/.test(key),
    );
    expect(left).toEqual([]);
  });

  test('[P11] is not stable with different digests, one signer twice, or strangers', () => {
    const bench = executed(2);
    const digest = bench.state.snapshots.get(2)?.digest ?? '';
    for (const each of [
      checkpoint(r(2), 2, 'f'.repeat(64)),
      checkpoint(r(2), 2, digest),
      checkpoint(r(9), 2, digest),
      checkpoint(r(1), 2, digest),
    ]) {
      bench.receive(messageWith(each));
    }
    expect(bench.state.stable.n).toBe(0);
  });

  test('[PS28] is not proven by 2f signatures, nor if one of them counts twice', () => {
    const bench = new PbftTestBench();
    const digest = 'e'.repeat(64);
    for (const by of [
      [0, 1],
      [0, 1, 1],
      [0, 1, 9],
    ]) {
      const checkpoints = by.map((i) => checkpoint(r(i), 48, digest));
      const effects = bench.receive({ type: 'STABLE', checkpoints });
      expect(noteEffectsOf(effects)).toEqual([{ note: 'proofRefused', from: r(3) }]);
    }
    expect(bench.state.provenCheckpoint).toBeNull();
  });

  test('[P2] covers the client table, the last use of each session, the end of the epoch and the number of commands', () => {
    /** Without the history, which always differs: the rest must differ too. */
    const stateAfter = (...requests: ReturnType<typeof signedRequest>[]) => {
      const bench = new PbftTestBench({ options: { checkpointEvery: 1 } });
      bench.decide(1, requests);
      const text = bench.state.snapshots.get(1)?.chunks.join('') ?? '';
      return text.replace(historyDigestOf(bench.state), '');
    };
    const get = signedRequest(1, { op: 'get', key: 'x' });
    const again = signedRequest(2, { op: 'get', key: 'x' });
    const stop = signedRequest(1, { op: 'stop', successor: 'next' });
    const states = [
      stateAfter(),
      stateAfter(get),
      stateAfter(again),
      stateAfter(get, get),
      stateAfter(stop),
    ];
    expect(new Set(states).size).toBe(states.length);
    expect(stateAfter(get)).toBe(states[1]);
  });

  test('[K11] is kept for each signer if it is near, and one beyond', () => {
    const bench = new PbftTestBench();
    for (let n = 16; n <= 16_000; n += 16) {
      bench.receive(messageWith(checkpoint(r(3), n, 'e'.repeat(64))));
      bench.receive(messageWith(checkpoint(r(3), n + 1, 'e'.repeat(64))));
    }
    expect([...(bench.state.checkpoints.get(r(3))?.keys() ?? [])]).toEqual([
      16, 32, 48, 64, 16_000,
    ]);
  });

  test('stops this replica if a quorum has another digest', () => {
    const bench = executed(2);
    for (const i of [0, 2, 3]) bench.receive(messageWith(checkpoint(r(i), 2, 'f'.repeat(64))));
    expect(bench.state.stopReason).not.toBeNull();
    expect(sentOfType(bench.decide(3, batch(3)), 'PREPARE')).toEqual([]);
  });
});

describe('[PS27] [P12] a replica that is more than a window behind', () => {
  if (isFullSize) {
    test('fetches the state of a proven checkpoint, and continues with its h, client table and window', () => {
      const cluster = new PbftTestCluster(4);
      cluster.cutOff(3);
      cluster.writeOn(150);
      cluster.mend();
      cluster.writeEach(1);
      cluster.run(5_000);
      expect(cluster.noted(3, 'stateInstalled')).toHaveLength(1);
      expect(cluster.state(3).executed).toBe(151);
      expect(cluster.state(3).stable.n).toBe(144);
      expect(new Set(cluster.digests()).size).toBe(1);
      // It takes part again.
      cluster.crash(2);
      cluster.writeEach(3);
      expect(cluster.state(3).executed).toBe(154);
    });
  }

  const lies = [
    ['pieces', falseStateLiar],
    ['list', falseDigestsLiar],
  ] as const;
  test.each(bySuiteSize({ quick: lies.slice(0, 1), full: [...lies] }))(
    'refuses the %s of a liar, and has the state from another',
    (_, liar) => {
      const cluster = new PbftTestCluster(4, { liars: new Map([[r(0), liar]]) });
      cluster.cutOff(3);
      cluster.writeOn(150);
      cluster.mend();
      cluster.writeEach(1);
      cluster.run(5_000);
      expect(cluster.noted(3, 'stateRefused')).toMatchObject([{ from: r(0) }]);
      expect(cluster.state(3).executed).toBe(151);
      expect(new Set(cluster.digests().slice(1)).size).toBe(1);
    },
  );

  test.each([10, 40])(
    '%i small slots behind, it gets decisions with their proof, and no state',
    (slots) => {
      const cluster = new PbftTestCluster(4);
      cluster.cutOff(3);
      cluster.writeEach(slots);
      cluster.mend();
      cluster.run(8_000);
      expect(cluster.state(3).executed).toBe(slots);
      expect(cluster.noted(3, 'stateFetched')).toEqual([]);
    },
  );
});

test('[PS22] a proof of a checkpoint that is already stable changes nothing', () => {
  const bench = executed(4);
  const digest = bench.state.snapshots.get(2)?.digest ?? '';
  for (const i of [2, 3]) bench.receive(messageWith(checkpoint(r(i), 2, digest)));
  const { stable, slots } = bench.state;
  expect(stable.n).toBe(2);
  expect(bench.receive({ type: 'STABLE', checkpoints: stable.checkpoints })).toEqual([]);
  expect(bench.state.stable).toBe(stable);
  expect([...slots.keys()]).toEqual([3, 4]);
  expect(bench.state.executed).toBe(4);
});

describe('after a crash', () => {
  test('[P22] a backup sends its prepares and commits again, unchanged', () => {
    const bench = executed(3);
    bench.prePrepare(0, 4, batch(4));
    const { startEffects } = new PbftTestBench({
      disk: bench.disk,
      options: { checkpointEvery: 2 },
    });
    expect(sentOfType(startEffects, 'PREPARE').map(({ statement }) => statement.body.n)).toEqual([
      1, 2, 3, 4,
    ]);
    expect(sentOfType(startEffects, 'COMMIT').map(({ statement }) => statement.body.n)).toEqual([
      1, 2, 3,
    ]);
    expect(sentOfType(startEffects, 'CHECKPOINT').map(({ statement }) => statement.body.n)).toEqual(
      [2],
    );
  });

  test('[P22] a primary sends its pre-prepares again, and uses no number twice', () => {
    const bench = new PbftTestBench({ self: r(0) });
    bench.step({ type: 'request', requests: batch(1) });
    const again = new PbftTestBench({ self: r(0), disk: bench.disk });
    expect(sentOfType(again.startEffects, 'PRE-PREPARE')).toMatchObject([
      { statement: { body: { n: 1 } } },
    ]);
    const effects = again.step({ type: 'request', requests: batch(2) });
    expect(sentOfType(effects, 'PRE-PREPARE')).toMatchObject([{ statement: { body: { n: 2 } } }]);
  });

  test('[P22] [P13] during a view change the same VIEW-CHANGE is sent again, and no vote of the earlier view', () => {
    const bench = executed(1);
    bench.step({ type: 'request', requests: batch(9) });
    const [said] = sentOfType(bench.timeout('request'), 'VIEW-CHANGE');
    const again = new PbftTestBench({ disk: bench.disk });
    const messages = again.startEffects.flatMap((e) => (e.type === 'send' ? [e.message.type] : []));
    expect(new Set(messages)).toEqual(new Set(['VIEW-CHANGE', 'STATUS']));
    expect(sentOfType(again.startEffects, 'VIEW-CHANGE')[0]?.statement.body).toEqual(
      present(said).statement.body,
    );
    expect(again.state.isViewActive).toBe(false);
  });

  test('[P22] a new primary sends the same NEW-VIEW again, whatever it has received since', () => {
    const bench = executed(1);
    bench.step({ type: 'request', requests: batch(9) });
    bench.timeout('request');
    bench.receive(messageWith(viewChange(r(2), 1)), r(2));
    const [said] = sentOfType(bench.receive(messageWith(viewChange(r(3), 1)), r(3)), 'NEW-VIEW');
    const again = new PbftTestBench({ disk: bench.disk });
    const [repeated] = sentOfType(again.startEffects, 'NEW-VIEW');
    const bodies = (message: typeof said) =>
      message?.statement.body.prePrepares.map(({ body }) => body);
    expect(bodies(repeated)).toEqual(bodies(said));
    expect(repeated?.statement.body.viewChanges).toEqual(present(said).statement.body.viewChanges);
  });

  test('[P22] [PI7] a new primary uses no number of O again, even beyond its own window', () => {
    const bench = new PbftTestBench();
    const ahead = {
      stable: 16,
      checkpoints: stableCheckpointProof(16),
      prepared: [certificate(0, 33, batch(3))],
    };
    bench.step({ type: 'request', requests: batch(9) });
    bench.timeout('request');
    for (const i of [2, 3]) bench.receive(messageWith(viewChange(r(i), 1, ahead)), r(i));
    expect(bench.state.lastProposedSlot).toBe(33);
    expect(bench.disk.has('pre/0000000000000033')).toBe(false);
    expect(new PbftTestBench({ disk: bench.disk }).state.lastProposedSlot).toBe(33);
  });

  test('[P11] it continues from its stable checkpoint', () => {
    const bench = executed(3);
    const digest = bench.state.snapshots.get(2)?.digest ?? '';
    for (const i of [2, 3]) bench.receive(messageWith(checkpoint(r(i), 2, digest)));
    const again = new PbftTestBench({ disk: bench.disk, options: { checkpointEvery: 2 } });
    expect(again.state.executed).toBe(2);
    expect(again.startEffects.filter(({ type }) => type === 'restore')).toEqual([
      { type: 'restore', index: 2 },
    ]);
    expect(appliedIndices(again.commit([2, 3], 0, 3, batch(3)))).toEqual([3]);
  });

  test('with a damaged disk it signs nothing', () => {
    const { disk } = executed(3);
    disk.set('view', 'one');
    const { startEffects, state } = new PbftTestBench({ disk });
    expect(state.stopReason).toContain('disk');
    expect(startEffects.some(({ type }) => type === 'send')).toBe(false);
  });

  test('[PS23] a primary that crashed before it delivered a decision delivers it, even if nobody asks again', () => {
    const cluster = new PbftTestCluster(4);
    cluster.stop = (_from, to, { type }) => to === r(0) && type === 'COMMIT';
    cluster.writeEach(1);
    expect(cluster.state(0).executed).toBe(0);
    cluster.crash(0);
    cluster.stop = () => false;
    cluster.restart(0);
    cluster.run(3_000);
    expect(cluster.state(0).executed).toBe(1);
  });

  test('of all replicas at once, every answered request is still there, and the cluster makes progress', () => {
    const cluster = new PbftTestCluster(4, { disk: { delayMin: 0, delayMean: 2, lieTicks: 0 } });
    cluster.writeEach(37);
    for (const i of [0, 1, 2, 3]) cluster.crash(i);
    for (const i of [0, 1, 2, 3]) cluster.restart(i);
    cluster.run(5_000);
    expect(cluster.states().map(({ executed: slots }) => slots)).toEqual([37, 37, 37, 37]);
    cluster.writeEach(3);
    cluster.run(1_000);
    expect(new Set(cluster.digests()).size).toBe(1);
  });
});
