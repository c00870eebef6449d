/** The new view (OSDI '99 §4.4). Tests a single replica, by default replica 1 of four. */
import { describe, expect, test } from 'vitest';
import { nullDigest } from '#protocols/pbft/messages.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import {
  isValidNewView,
  newViewPrePrepares,
  reasonToRefuseNewView,
  reasonToRefusePrePrepare,
} from '#protocols/pbft/rules.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { r } from '../fixtures/ids.ts';
import {
  appliedIndices,
  PbftTestBench,
  noteEffectsOf,
  noteReasonsOf,
  sentOfType,
} from './test-bench.ts';
import {
  batch,
  messageWith,
  certificate,
  checkpoint,
  commit,
  newView,
  prePrepare,
  signedRequest,
  viewChange,
} from './statements.ts';
import {
  emptyViewChanges,
  stableCheckpointProof,
  receiveViewChanges,
  fourReplicaSetting,
} from './view-change-fixtures.ts';
import { present } from '../../setup/present.ts';

const decided = (view: number, n: number, of: Batch) =>
  ({
    type: 'DECIDED',
    batch: of,
    commits: [0, 1, 2].map((i) => commit(r(i), view, n, of)),
  }) as const;

describe('[P17] the new primary', () => {
  test('[PS10] proposes the batch prepared in the highest view again, and the null request in slots without one', () => {
    const list = [
      viewChange(r(1), 3, { prepared: [certificate(0, 1, batch(1)), certificate(0, 3, batch(3))] }),
      viewChange(r(2), 3, { prepared: [certificate(2, 1, batch(7))] }),
      viewChange(r(3), 3),
    ];
    expect(newViewPrePrepares(list).slots).toEqual([
      { n: 1, digest: digestOf(batch(7)) },
      { n: 2, digest: nullDigest },
      { n: 3, digest: digestOf(batch(3)) },
    ]);
  });

  test('begins above the highest stable checkpoint, whatever was prepared below it', () => {
    const list = [
      viewChange(r(1), 1, {
        prepared: [certificate(0, 16, batch(1)), certificate(0, 17, batch(2))],
      }),
      viewChange(r(2), 1, { stable: 16, checkpoints: stableCheckpointProof(16) }),
      viewChange(r(3), 1),
    ];
    const { stableCheckpoint, slots } = newViewPrePrepares(list);
    expect(stableCheckpoint?.n).toBe(16);
    expect(slots).toEqual([{ n: 17, digest: digestOf(batch(2)) }]);
  });

  test('[PS13] sends nothing with 2f view changes, even if one of them arrives twice', () => {
    const bench = new PbftTestBench();
    bench.step({ type: 'request', requests: batch(1) });
    bench.timeout('request');
    const effects = receiveViewChanges(bench, emptyViewChanges(1, [2, 2, 2]));
    expect(sentOfType(effects, 'NEW-VIEW')).toEqual([]);
    const [said] = sentOfType(receiveViewChanges(bench, emptyViewChanges(1, [3])), 'NEW-VIEW');
    expect(said?.statement.body.viewChanges.map(({ signer }) => signer)).toEqual([
      r(1),
      r(2),
      r(3),
    ]);
    expect(bench.state.isViewActive).toBe(true);
  });

  test('[P22] sends only one NEW-VIEW, however many view changes follow; a late one is answered with it', () => {
    const bench = new PbftTestBench();
    bench.step({ type: 'request', requests: batch(1) });
    bench.timeout('request');
    const [said] = sentOfType(receiveViewChanges(bench, emptyViewChanges(1, [2, 3])), 'NEW-VIEW');
    const late = bench.receive(messageWith(viewChange(r(0), 1)), r(0));
    const sends = late.filter(({ type }) => type === 'send');
    expect(sends).toMatchObject([{ to: [r(0)], message: { type: 'NEW-VIEW' } }]);
    expect(sentOfType(late, 'NEW-VIEW')[0]?.statement.body.viewChanges).toEqual(
      present(said).statement.body.viewChanges,
    );
  });

  test('orders waiting requests, with numbers after those of O', () => {
    const bench = new PbftTestBench();
    bench.step({ type: 'request', requests: [signedRequest(1), signedRequest(9)] });
    bench.timeout('request');
    const effects = receiveViewChanges(bench, [
      viewChange(r(2), 1, { prepared: [certificate(0, 2, batch(9))] }),
      viewChange(r(3), 1),
    ]);
    bench.receive({ type: 'BATCH', n: 2, batch: batch(9) });
    const proposed = sentOfType(effects, 'PRE-PREPARE');
    expect(proposed.map(({ statement }) => statement.body.n)).toEqual([3]);
  });
});

describe('[P18] [PS11] a new view', () => {
  const list = [
    viewChange(r(2), 1, { prepared: [certificate(0, 1, batch(1)), certificate(0, 3, batch(3))] }),
    viewChange(r(1), 1),
    viewChange(r(3), 1),
  ];
  const good = newView(1, list);
  const { prePrepares } = good.body;
  const reason = (rest: Parameters<typeof newView>[2], by = r(1), of = list) =>
    reasonToRefuseNewView(newView(1, of, rest, by), fourReplicaSetting);

  test('whose O follows from V is valid', () => {
    expect(isValidNewView(good, fourReplicaSetting)).toBe(true);
    expect(prePrepares.map(({ body }) => body.digest === nullDigest)).toEqual([false, true, false]);
  });

  test.each<[string, string | null, string | null]>([
    ['without a pre-prepare', 'wrong-pre-prepares', reason({ prePrepares: prePrepares.slice(1) })],
    ['with none', 'wrong-pre-prepares', reason({ prePrepares: [] })],
    [
      'with one too many',
      'wrong-pre-prepares',
      reason({ prePrepares: [...prePrepares, prePrepare(1, 4, batch(4))] }),
    ],
    [
      'with another batch in a prepared slot',
      'wrong-pre-prepares',
      reason({ prePrepares: [prePrepare(1, 1, batch(2)), ...prePrepares.slice(1)] }),
    ],
    [
      'with a batch in a slot where none prepared',
      'wrong-pre-prepares',
      reason({
        prePrepares: prePrepares.map((p, i) => (i === 1 ? prePrepare(1, 2, batch(2)) : p)),
      }),
    ],
    [
      'with pre-prepares of another view',
      'wrong-pre-prepares',
      reason({ prePrepares: [prePrepare(5, 1, batch(1)), ...prePrepares.slice(1)] }),
    ],
    [
      'with pre-prepares signed by another replica',
      'wrong-pre-prepares',
      reason({ prePrepares: [prePrepare(1, 1, batch(1), r(2)), ...prePrepares.slice(1)] }),
    ],
    ['by a replica that is not the primary', 'not-primary', reason({}, r(2))],
    ['with 2f view changes', 'too-few', reason({ viewChanges: list.slice(1) })],
    [
      'that counts a replica twice',
      'duplicate',
      reason({ viewChanges: [...list.slice(1), viewChange(r(1), 1)] }),
    ],
    [
      'with a view change to another view',
      'other-view',
      reason({ viewChanges: [...list.slice(0, 2), viewChange(r(3), 2)] }),
    ],
    [
      'with an invalid view change',
      'invalid-view-change',
      reason({ viewChanges: [...list.slice(0, 2), viewChange(r(3), 1, { stable: 16 })] }),
    ],
  ])('%s is not: %s', (_, expected, found) => {
    expect(found).toBe(expected);
  });

  test('[P13] drops the votes of the view before it, even those that arrive late', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.prePrepare(0, 5, batch(5));
    bench.prepare([1], 0, 5, batch(5));
    bench.receive(messageWith(good));
    bench.prepare([2], 0, 5, batch(5));
    bench.commit([0, 1, 2], 0, 5, batch(5));
    const slot = bench.state.slots.get(5);
    expect([slot?.prePrepare, slot?.prepares.size, slot?.commits.size]).toEqual([null, 0, 0]);
  });

  test('is not entered if it is refused', () => {
    const bench = new PbftTestBench({ self: r(3) });
    const bad = newView(1, list, { prePrepares: [] });
    expect(noteReasonsOf(bench.receive(messageWith(bad)))).toEqual(['wrong-pre-prepares']);
    expect(bench.state.view).toBe(0);
  });

  test('is entered even by a replica that did not ask for it, however far ahead: a quorum proves it', () => {
    const bench = new PbftTestBench({ self: r(3) });
    const effects = bench.receive(messageWith(newView(9, emptyViewChanges(9, [0, 1, 2]))), r(2));
    expect(noteEffectsOf(effects)).toMatchObject([{ note: 'viewEntered', view: 9, primary: r(1) }]);
  });

  test('prepares and commits its slots again, fetches missing batches by digest, and executes nothing twice', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.prePrepare(0, 1, batch(1));
    bench.prepare([1, 2], 0, 1, batch(1));
    expect(appliedIndices(bench.commit([0, 1], 0, 1, batch(1)))).toEqual([1]);
    const effects = bench.receive(messageWith(good));
    expect(sentOfType(effects, 'PREPARE').map(({ statement }) => statement.body.n)).toEqual([1, 2]);
    expect(sentOfType(effects, 'FETCH-BATCH')).toMatchObject([
      { n: 3, digest: digestOf(batch(3)) },
    ]);
    expect(bench.receive({ type: 'BATCH', n: 3, batch: batch(4) })).toEqual([]);
    const fetched = bench.receive({ type: 'BATCH', n: 3, batch: batch(3) });
    expect(sentOfType(fetched, 'PREPARE').map(({ statement }) => statement.body.n)).toEqual([3]);
    const rest = [1, 2, 3].flatMap((n) => {
      const of = n === 2 ? [] : batch(n);
      return [...bench.prepare([0, 2], 1, n, of), ...bench.commit([0, 1], 1, n, of)];
    });
    expect(sentOfType(rest, 'COMMIT')).toHaveLength(3);
    expect(appliedIndices(rest)).toEqual([2]);
    expect(bench.state.executed).toBe(3);
  });

  test('[P7] commits a batch that it knows only by its digest once the batch has arrived', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.receive(messageWith(good));
    expect(sentOfType(bench.prepare([0, 2], 1, 1, batch(1)), 'COMMIT')).toEqual([]);
    const fetched = bench.receive({ type: 'BATCH', n: 1, batch: batch(1) });
    expect(sentOfType(fetched, 'COMMIT')).toHaveLength(1);
  });

  test.each([
    ['a later view', 2],
    ['its own view, after another NEW-VIEW of the same primary,', 1],
  ])('[P31] does not stop this replica if %s has decided another batch', (_which, view) => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.receive(decided(view, 1, batch(2)));
    bench.receive(messageWith(good));
    expect(bench.state).toMatchObject({ view: 1, executed: 1, stopReason: null });
  });

  test('[PS21] a decision that arrives both with its proof and by the view change is executed once', () => {
    const bench = new PbftTestBench({ self: r(3) });
    expect(appliedIndices(bench.receive(decided(0, 1, batch(1))))).toEqual([1]);
    bench.receive(messageWith(good));
    bench.prepare([0, 2], 1, 1, batch(1));
    expect(appliedIndices(bench.commit([0, 1, 2], 1, 1, batch(1)))).toEqual([]);
    expect(appliedIndices(bench.receive(decided(0, 1, batch(1))))).toEqual([]);
    expect(bench.state.executedCount).toBe(1);
  });

  test('[P15] a certificate of an earlier view is shown again, even if the next view did not prepare the slot', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.prePrepare(0, 2, batch(2));
    bench.prepare([1, 2], 0, 2, batch(2));
    // V need not contain its own view change.
    bench.receive(messageWith(newView(1, emptyViewChanges(1, [0, 1, 2]))));
    bench.step({ type: 'request', requests: batch(5) });
    const [said] = sentOfType(bench.timeout('request'), 'VIEW-CHANGE');
    expect(said?.statement.body.prepared).toMatchObject([
      { prePrepare: { body: { n: 2, view: 0 } } },
    ]);
  });

  test('[P31] stops this replica for good if it contradicts an earlier decision: more than f replicas lie', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.prePrepare(0, 1, batch(1));
    bench.prepare([1, 2], 0, 1, batch(1));
    bench.commit([0, 1], 0, 1, batch(1));
    const other = viewChange(r(2), 1, { prepared: [certificate(0, 1, batch(2))] });
    const effects = bench.receive(messageWith(newView(1, [other, ...emptyViewChanges(1, [0, 1])])));
    expect(noteEffectsOf(effects).at(-1)?.note).toBe('assumptionBroken');
    expect(bench.receive(messageWith(viewChange(r(2), 5)))).toEqual([]);
    const again = new PbftTestBench({ self: r(3), disk: bench.disk });
    expect(again.state.stopReason).toBe(bench.state.stopReason);
  });

  test('[P31] gets the votes of a replica whose stored stop names no decision', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.receive(messageWith(good));
    const reason = 'another batch than the committed one is proposed for slot 1';
    const again = new PbftTestBench({
      self: r(3),
      disk: new Map(bench.disk).set('stopped', reason),
    });
    const fetched = again.receive({ type: 'BATCH', n: 1, batch: batch(1) });
    expect([again.state.stopReason, sentOfType(fetched, 'PREPARE').length]).toEqual([null, 1]);
  });
});

describe('[P17] at or below the checkpoint of a new view', () => {
  const began = (view: number) =>
    newView(view, [
      viewChange(r(1), view),
      viewChange(r(2), view, { stable: 16, checkpoints: stableCheckpointProof(16) }),
      viewChange(r(3), view),
    ]);

  test('a replica that lacks its state prepares nothing, even after a restart', () => {
    const bench = new PbftTestBench();
    bench.receive(messageWith(began(2)));
    expect(bench.state).toMatchObject({
      view: 2,
      isViewActive: true,
      stable: { n: 0 },
      newViewStableSlot: 16,
    });
    expect(noteReasonsOf(bench.prePrepare(2, 16, batch(1)))).toEqual(['outside-window']);
    const again = new PbftTestBench({ disk: bench.disk });
    expect(noteReasonsOf(again.prePrepare(2, 1, batch(1)))).toEqual(['outside-window']);
    expect(sentOfType(again.prePrepare(2, 17, batch(1)), 'PREPARE')).toHaveLength(1);
  });

  test('its primary proposes nothing, even after a restart', () => {
    const first = new PbftTestBench();
    first.receive(messageWith(began(1)));
    for (const bench of [first, new PbftTestBench({ disk: first.disk })]) {
      const effects = bench.step({ type: 'request', requests: batch(1) });
      expect(bench.state.proposalQueue.size).toBe(1);
      expect(sentOfType(effects, 'PRE-PREPARE')).toEqual([]);
    }
  });
});

describe('[P18] [PI11] a slot of a new view beyond the window of a lagging replica', () => {
  type Step = 'executes decisions' | 'installs a state' | 'holds another proposal' | 'restarts';
  // The window has four slots. The NEW-VIEW begins after checkpoint 2, and proposes batch 5 for slot 5.
  const options = { checkpointEvery: 2 };
  const catchUp = (bench: PbftTestBench) =>
    [1, 2].flatMap((n) => bench.receive(decided(0, n, batch(n))));
  const ahead = new PbftTestBench({ self: r(2), options });
  const { digest } = present(sentOfType(catchUp(ahead), 'CHECKPOINT')[0]).statement.body;
  const checkpoints = [0, 1, 2].map((i) => checkpoint(r(i), 2, digest));
  for (const one of checkpoints) ahead.receive(messageWith(one));
  const shown = { stable: 2, checkpoints, prepared: [certificate(0, 5, batch(5))] };
  const viewChanges = [1, 0, 2].map((i) => viewChange(r(i), 1, shown));

  function lagging(self = r(3)): PbftTestBench {
    const bench = new PbftTestBench({ self, options });
    bench.receive(messageWith(newView(1, viewChanges)));
    return bench;
  }

  /** Installs the state of the replica that is ahead. */
  function installState(bench: PbftTestBench): void {
    const { chunks, chunkDigests } = present(ahead.state.stableSnapshot);
    bench.receive({ type: 'STABLE', checkpoints }, r(2));
    bench.timeout('status');
    bench.receive({ type: 'STATE', checkpoints, pieces: chunkDigests }, r(2));
    for (const [piece, data] of chunks.entries())
      bench.receive({ type: 'DATA', n: 2, piece, data }, r(2));
  }

  test.each<{ steps: Step[] }>([
    { steps: ['executes decisions'] },
    { steps: ['installs a state'] },
    { steps: ['executes decisions', 'restarts'] },
    { steps: ['restarts', 'installs a state'] },
    { steps: ['holds another proposal', 'executes decisions'] },
  ])('gets only the batch of the NEW-VIEW, if the backup $steps', ({ steps }) => {
    let bench = lagging();
    for (const step of steps) {
      if (step === 'executes decisions') catchUp(bench);
      if (step === 'installs a state') installState(bench);
      if (step === 'holds another proposal') bench.prePrepare(1, 5, batch(9));
      if (step === 'restarts') bench = new PbftTestBench({ self: r(3), options, disk: bench.disk });
    }
    expect(noteReasonsOf(bench.prePrepare(1, 5, batch(9)))).toEqual(['second-digest']);
    const votes = sentOfType(bench.receive({ type: 'BATCH', n: 5, batch: batch(5) }), 'PREPARE');
    expect(votes).toMatchObject([{ statement: { body: { n: 5, digest: digestOf(batch(5)) } } }]);
  });

  test('binds the replica as soon as the window moves, also in the middle of a step', () => {
    const state = { ...lagging().state, stable: ahead.state.stable };
    const reason = reasonToRefusePrePrepare(prePrepare(1, 5, batch(9)), batch(9), state);
    expect(reason).toBe('second-digest');
  });

  test('is committed by its primary, which gives new requests later numbers', () => {
    const bench = lagging(r(1));
    expect(sentOfType(catchUp(bench), 'FETCH-BATCH')).toMatchObject([{ n: 5 }]);
    bench.receive({ type: 'BATCH', n: 5, batch: batch(5) });
    expect(sentOfType(bench.prepare([2, 3], 1, 5, batch(5)), 'COMMIT')).toHaveLength(1);
    const proposed = sentOfType(bench.request(9), 'PRE-PREPARE');
    expect(proposed).toMatchObject([{ statement: { body: { n: 6 } } }]);
  });
});
