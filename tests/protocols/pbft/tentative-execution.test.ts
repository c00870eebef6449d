/** Tentative execution (PBFT §5.1). Tests replica 1 of four alone, a backup in view 0, and then a cluster. */
import { describe, expect, test } from 'vitest';
import { nullDigest } from '#protocols/pbft/messages.ts';
import { detailOf } from '#protocols/pbft/summary.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import type { PbftEffect } from '#protocols/pbft/state.ts';
import { r } from '../fixtures/ids.ts';
import {
  appliedIndices,
  PbftTestBench,
  noteEffectsOf,
  sentOfType,
  type PbftBenchOptions,
} from './test-bench.ts';
import {
  batch,
  messageWith,
  certificate,
  commit,
  newView,
  signedRequest,
  viewChange,
} from './statements.ts';
import { PbftTestCluster } from './test-cluster.ts';

const switches = ['tentative-execution'];
const bench = (setup: PbftBenchOptions = {}) => new PbftTestBench({ switches, ...setup });

/** `seq value`, and the view in which it is tentative. */
function replies(effects: readonly PbftEffect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'reply' || effect.reply.type !== 'done') return [];
    const { seq, result, tentative } = effect.reply;
    return [`${seq} ${result.value}${tentative === undefined ? '' : ` tentative in ${tentative}`}`];
  });
}

/** Prepares slot `n` in view 0, without any commit. */
function prepared(on: PbftTestBench, n: number, of = batch(n)): readonly PbftEffect[] {
  return [...on.prePrepare(0, n, of), ...on.prepare([2], 0, n, of)];
}

describe('a slot is executed before it is committed', () => {
  test('once it is prepared and its certificate is stored; the answer is tentative', () => {
    const on = bench();
    const effects = prepared(on, 1);
    expect(replies(effects)).toEqual(['1 1 tentative in 0']);
    expect(appliedIndices(effects)).toEqual([]);
    expect(on.state).toMatchObject({ executed: 0, executedCount: 0, tentativeSlot: { n: 1 } });
    const [row] = detailOf(pbft.summarize(on.state))?.slots ?? [];
    expect(row).toMatchObject({ executed: false, tentative: true });
    const written = effects.findLastIndex(({ type }) => type === 'persist');
    expect(written).toBeLessThan(effects.findIndex(({ type }) => type === 'reply'));
    expect(on.disk.has('prepared/0000000000000001')).toBe(true);
  });

  test('the commit makes it final, and its client gets another answer only if it asks', () => {
    const on = bench();
    prepared(on, 1);
    const effects = on.commit([2, 3], 0, 1, batch(1));
    expect(appliedIndices(effects)).toEqual([1]);
    expect(replies(effects)).toEqual([]);
    expect(on.state).toMatchObject({ executed: 1, executedCount: 1, tentativeSlot: null });
    expect(replies(on.step({ type: 'request', requests: batch(1) }))).toEqual(['1 1']);
  });

  test('a repeated request before the commit gets a tentative answer again, and is still waited for', () => {
    const on = bench();
    prepared(on, 1);
    expect(replies(on.step({ type: 'request', requests: batch(1) }))).toEqual([
      '1 1 tentative in 0',
    ]);
    expect(on.state.requests.size).toBe(1);
    expect(sentOfType(on.timeout('request'), 'VIEW-CHANGE')).toHaveLength(1);
  });

  test('only one slot ahead: the next waits until this one is committed', () => {
    const on = bench();
    prepared(on, 1);
    expect(replies(prepared(on, 2))).toEqual([]);
    expect(replies(on.commit([2, 3], 0, 1, batch(1)))).toEqual(['2 2 tentative in 0']);
  });

  test('not if its decision arrives with a proof: that is executed as usual', () => {
    const on = bench();
    const commits = [0, 2, 3].map((i) => commit(r(i), 0, 1, batch(1)));
    expect(replies(on.receive({ type: 'DECIDED', batch: batch(1), commits }))).toEqual(['1 1']);
  });

  test('not if it ends the epoch: others act on that', () => {
    const on = bench();
    const end = [signedRequest(1, { op: 'stop', successor: 'x' })];
    expect(replies(prepared(on, 1, end))).toEqual([]);
    expect(replies(on.commit([2, 3], 0, 1, end))).toEqual(['1 x']);
  });

  test('not by default', () => {
    expect(replies(prepared(new PbftTestBench(), 1))).toEqual([]);
  });
});

describe('[PS34] a view change rolls it back', () => {
  test('to the last committed slot after a checkpoint, and the null request takes its place', () => {
    const on = bench({ self: r(3), options: { checkpointEvery: 3 } });
    for (const n of [1, 2, 3, 4]) {
      on.prePrepare(0, n, batch(n));
      on.prepare([1, 2], 0, n, batch(n));
      on.commit([1, 2], 0, n, batch(n));
    }
    const committed = on.service.digest();
    on.prePrepare(0, 5, batch(5));
    on.prepare([1], 0, 5, batch(5));
    expect(on.state.tentativeSlot?.n).toBe(5);
    expect(on.service.digest()).not.toBe(committed);
    // The view changes that begin view 1 show no certificate for slot 5, but one for slot 6.
    const shown = [1, 2, 3, 4, 6].map((n) => certificate(0, n, batch(n)));
    const V = [0, 1, 2].map((i) => viewChange(r(i), 1, { prepared: shown }));
    const asked = V.slice(0, 2).flatMap((each) => on.receive(messageWith(each), each.signer));
    expect(noteEffectsOf(asked)).toContainEqual({ note: 'rolledBack', n: 5, count: 1 });
    expect(asked).toContainEqual({ type: 'restore', index: 4 });
    expect(on.service.digest()).toBe(committed);
    expect(on.service.outcomeOf(signedRequest(5))).toBeNull();
    // This replica still shows its certificate (P15), but the new primary has a quorum without it.
    const [said] = sentOfType(asked, 'VIEW-CHANGE');
    expect(said?.statement.body.prepared.at(-1)?.prePrepare.body.n).toBe(5);
    on.receive(messageWith(newView(1, V)), r(1));
    expect(on.state.slots.get(5)?.prePrepare?.body.digest).toBe(nullDigest);
    const effects = [...on.prepare([2], 1, 5, []), ...on.commit([1, 2], 1, 5, [])];
    expect(replies(effects)).toEqual([]);
    expect(on.state).toMatchObject({ executed: 5, executedCount: 4 });
    expect(on.service.digest()).toBe(committed);
  });

  test('to the start of the epoch, if there is no checkpoint yet', () => {
    const on = bench();
    const before = on.service.digest();
    prepared(on, 1);
    on.step({ type: 'request', requests: batch(9) });
    on.timeout('request');
    expect(on.service.digest()).toBe(before);
  });

  test('even if it enters a later view at once', () => {
    const on = bench();
    const before = on.service.digest();
    prepared(on, 1);
    const V = [0, 2, 3].map((i) => viewChange(r(i), 2));
    on.receive(messageWith(newView(2, V)), r(2));
    expect(on.state).toMatchObject({ view: 2, isViewActive: true, tentativeSlot: null });
    expect(on.service.digest()).toBe(before);
  });

  test('and so does a proof that another batch is committed there', () => {
    const on = bench();
    prepared(on, 1);
    const other = batch(7);
    const commits = [0, 2, 3].map((i) => commit(r(i), 1, 1, other));
    const effects = on.receive({ type: 'DECIDED', batch: other, commits });
    expect(replies(effects)).toEqual(['7 7']);
    expect(on.service.outcomeOf(signedRequest(1))).toBeNull();
    expect(on.state.executedCount).toBe(1);
  });

  test('if it prepares again in the new view, it is executed again, as tentative in that view', () => {
    const on = bench({ self: r(3) });
    on.prePrepare(0, 1, batch(1));
    on.prepare([1], 0, 1, batch(1));
    const V = [0, 1, 2].map((i) =>
      viewChange(r(i), 1, { prepared: [certificate(0, 1, batch(1))] }),
    );
    on.receive(messageWith(newView(1, V)), r(1));
    expect(replies(on.prepare([2], 1, 1, batch(1)))).toEqual(['1 1 tentative in 1']);
  });

  test('in a cluster: only one replica executed it, no client accepted it, and the others ordered another batch', () => {
    const cluster = new PbftTestCluster(4, { switches });
    // Prepared only at 2, and committed nowhere.
    cluster.stop = (_from, to, { type }) =>
      type === 'COMMIT' || (type === 'PREPARE' && to !== r(2));
    cluster.write();
    cluster.run(10);
    expect(cluster.state(2).tentativeSlot?.n).toBe(1);
    expect(cluster.settled.size).toBe(0);
    cluster.cutOff(2);
    cluster.stop = () => false;
    // A second request joins the first, so view 1 has another batch.
    cluster.write();
    cluster.run(8_000);
    expect(cluster.settled.size).toBe(2);
    expect(cluster.state(2).tentativeSlot?.n ?? 0).toBeLessThanOrEqual(1);
    cluster.mend();
    cluster.writeEach(2);
    cluster.run(8_000);
    expect(
      cluster.notes.some(({ self, note }) => self === r(2) && note.note === 'rolledBack'),
    ).toBe(true);
    expect(new Set(cluster.digests()).size).toBe(1);
  });
});

test('a client gets 2f + 1 tentative answers one delay before f + 1 final ones would arrive', () => {
  const delays = [[], switches].map((on) => {
    const cluster = new PbftTestCluster(4, { switches: on });
    const begun = cluster.now;
    cluster.writeEach(1);
    return (cluster.settled.get(1) ?? 0) - begun;
  });
  expect(delays).toEqual([5, 4]);
});
