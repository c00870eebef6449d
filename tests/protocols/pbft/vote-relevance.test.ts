/** Whether a vote can still affect a replica. Tests replica 1 of four alone, a backup in view 0. */
import { describe, expect, test } from 'vitest';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { relevanceOf } from '#protocols/pbft/ordering.ts';
import { r } from '../fixtures/ids.ts';
import { PbftTestBench, sentMessages } from './test-bench.ts';
import { batch, messageWith, checkpoint, commit, prepare } from './statements.ts';
import { present } from '../../setup/present.ts';

/** `settled`, `needed`, or how many more votes are wanted. */
function use(
  bench: PbftTestBench,
  message: PbftMessage,
): Exclude<MessageRelevance, object> | number {
  const found = relevanceOf(bench.state, message);
  return typeof found === 'object' ? found.votesNeeded : found;
}
/** By default in slot 1 of view 0, for batch 1. */
interface Said {
  readonly n?: number;
  readonly view?: number;
  readonly of?: Batch;
}
const ofPrepare = (
  bench: PbftTestBench,
  by: number,
  { n = 1, view = 0, of = batch(1) }: Said = {},
) => use(bench, messageWith(prepare(r(by), view, n, of)));
const ofCommit = (
  bench: PbftTestBench,
  by: number,
  { n = 1, view = 0, of = batch(1) }: Said = {},
) => use(bench, messageWith(commit(r(by), view, n, of)));

describe('[P7] a prepare', () => {
  test('is wanted once by a backup, which sends one itself, and then no more', () => {
    const bench = new PbftTestBench();
    // This holds before the proposal, too.
    expect(ofPrepare(bench, 2)).toBe(1);
    bench.prePrepare(0, 1, batch(1));
    expect(ofPrepare(bench, 2)).toBe(1);
    bench.prepare([2], 0, 1, batch(1));
    expect(present(bench.state.slots.get(1)).preparedCertificate).not.toBeNull();
    expect(ofPrepare(bench, 3)).toBe('settled');
  });

  test('is wanted twice by the primary', () => {
    const bench = new PbftTestBench({ self: r(0) });
    bench.step({ type: 'request', requests: batch(1) });
    expect(ofPrepare(bench, 1)).toBe(2);
    bench.prepare([1], 0, 1, batch(1));
    expect(ofPrepare(bench, 2)).toBe(1);
  });

  test('for another batch than the prepared one is verified: it may convict', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    // Its own prepare is for the first batch.
    expect(ofPrepare(bench, 2, { of: batch(2) })).toBe(2);
    bench.prepare([2], 0, 1, batch(1));
    expect(ofPrepare(bench, 3, { of: batch(2) })).toBe('needed');
  });

  test('of a primary, a stranger, a later view, or far beyond the window is verified', () => {
    const bench = new PbftTestBench();
    expect(ofPrepare(bench, 0)).toBe('needed');
    expect(ofPrepare(bench, 7)).toBe('needed');
    expect(ofPrepare(bench, 2, { view: 1 })).toBe('needed');
    expect(ofPrepare(bench, 2, { n: 65 })).toBe('needed');
    expect(ofPrepare(bench, 2, { n: 64 })).toBe(1);
  });
});

describe('[P9] a commit', () => {
  test('is wanted twice beside its own, and then no more', () => {
    const bench = new PbftTestBench();
    expect(ofCommit(bench, 2)).toBe(2);
    bench.prePrepare(0, 1, batch(1));
    bench.commit([2], 0, 1, batch(1));
    expect(ofCommit(bench, 3)).toBe(1);
    bench.commit([3], 0, 1, batch(1));
    // The slot is not decided yet, so further commits wait.
    expect(ofCommit(bench, 0)).toBe(0);
    bench.prepare([2], 0, 1, batch(1));
    expect(present(bench.state.slots.get(1)).decision).not.toBeNull();
    expect(ofCommit(bench, 0)).toBe('settled');
    expect(ofCommit(bench, 0, { of: batch(2) })).toBe('needed');
  });

  test('[P13] is verified during a view change, even if it is of the earlier view', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    bench.timeout('request');
    expect([bench.state.view, bench.state.isViewActive]).toEqual([1, false]);
    expect(ofCommit(bench, 2)).toBe('needed');
    expect(ofCommit(bench, 2, { view: 1 })).toBe('needed');
  });
});

test('[P11] a checkpoint is wanted until there is a quorum, and settled once it is stable', () => {
  const bench = new PbftTestBench({ options: { checkpointEvery: 2 } });
  bench.decide(1, batch(1));
  const digest = () => bench.state.snapshots.get(2)?.digest ?? '0'.repeat(64);
  const ofCheckpoint = (by: number) => use(bench, messageWith(checkpoint(r(by), 2, digest())));
  expect(ofCheckpoint(2)).toBe(3);
  bench.decide(2, batch(2));
  expect(ofCheckpoint(2)).toBe(2);
  bench.receive(messageWith(checkpoint(r(2), 2, digest())));
  expect(ofCheckpoint(3)).toBe(1);
  bench.receive(messageWith(checkpoint(r(3), 2, digest())));
  expect(bench.state.stable.n).toBe(2);
  expect(ofCheckpoint(0)).toBe('settled');
});

test('an unverified vote does not count, but shows how far its sender is', () => {
  const bench = new PbftTestBench();
  bench.decide(1, batch(1));
  expect(bench.state.peerProgress.get(r(0))).toBeUndefined();
  const effects = bench.step({
    type: 'unverified',
    from: r(0),
    message: messageWith(commit(r(0), 0, 1, batch(1))),
  });
  expect(sentMessages(effects)).toEqual([]);
  expect(bench.state.slots.get(1)?.commits.has(r(0))).toBe(false);
  expect(bench.state.peerProgress.get(r(0))).toEqual({ view: 0, slot: 1 });
});
