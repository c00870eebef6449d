/** Checkpoints in the slot layer: taken, collected, proven, kept for others, and read back from the disk. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import { tryRecover } from '#protocols/shared/kit/corruption.ts';
import {
  awaitsCheckpoint,
  acceptCheckpointProof,
  relevanceOfCheckpoint,
} from '#protocols/shared/slots/checkpoints.ts';
import { batchWrite, deleteBatchWrite, readStoredSlots } from '#protocols/shared/slots/durable.ts';
import { historyDigestOf, snapshotFromChunks } from '#protocols/shared/slots/execution.ts';
import { loadStableCheckpoint, resumeSigning } from '#protocols/shared/slots/replica.ts';
import * as rules from '#protocols/shared/slots/rules.ts';
import { sendMissingHistory } from '#protocols/shared/slots/serving.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import {
  diskKeysOf,
  noteLines,
  sendLines,
  keysWrittenBefore,
} from '../../fixtures/format-effects.ts';
import { r } from '../../fixtures/ids.ts';
import { batch, checkpoint, signedRequest } from '../../pbft/statements.ts';
import { SlotTestBench, unknownDigest, stableMessage } from './test-bench.ts';

/** Has executed `count` slots, and no checkpoint of others. */
function executed(count: number): SlotTestBench {
  const layer = new SlotTestBench();
  for (let i = 0; i < count; i++) layer.decide();
  return layer;
}

const digestAt = (n: number): string => executed(n).state.snapshots.get(n)?.digest ?? '';
const heldOf = ({ state }: SlotTestBench, i: number): number[] => [
  ...(state.checkpoints.get(r(i))?.keys() ?? []),
];

test.each([
  [2, false, false],
  [3, true, true],
  [6, true, true],
  [7, false, true],
  [38, false, true],
  [39, false, false],
])('[P4] [P9] with h = 2, slot %i is in the window: %s; near: %s', (n, isInWindow, isNear) => {
  const { state } = new SlotTestBench().goOn(2);
  expect([rules.isInWindow(n, state), rules.isNear(n, state)]).toEqual([isInWindow, isNear]);
});

describe('[P11] a checkpoint', () => {
  test('[K2] is taken after every K-th slot, and written before it goes to all', () => {
    const layer = new SlotTestBench();
    expect(sendLines(layer.decide())).toEqual([]);
    const effects = layer.decide();
    expect(sendLines(effects)).toEqual(['CHECKPOINT to 0 1 2 3']);
    expect(keysWrittenBefore('CHECKPOINT', effects)).toContain('checkpoint/2');
  });

  test('is stable with a quorum; everything up to it is deleted, and nothing above', () => {
    const layer = executed(4);
    layer.signed([0], 4);
    expect(layer.signed([0], 2)).toEqual([]);
    expect(noteLines(layer.signed([2], 2))).toEqual(['checkpointStable n=2']);
    expect(diskKeysOf(layer.disk)).toEqual([
      'batch/3',
      'batch/4',
      'checkpoint/4',
      'stable',
      'stable/0',
    ]);
    expect([[...layer.state.snapshots.keys()], heldOf(layer, 0)]).toEqual([[4], [4]]);
    expect(layer.state.stableSnapshot?.digest).toBe(digestAt(2));
  });

  test('is stable with a quorum of equal digests, whatever a liar signed', () => {
    const layer = executed(2);
    layer.signed([0], 2, unknownDigest);
    layer.signed([2, 3], 2);
    expect(layer.state.stable.n).toBe(2);
  });

  test('that was proven before is stable as soon as its slot has executed', () => {
    const layer = executed(1);
    layer.signed([0, 2, 3], 2, digestAt(2));
    expect([layer.state.provenCheckpoint?.n, layer.state.stable.n]).toEqual([2, 0]);
    layer.decide();
    expect([layer.state.provenCheckpoint, layer.state.stable.n]).toEqual([null, 2]);
  });

  test('is stable with its own signatures although a later one is proven, and that proof stays', () => {
    const layer = new SlotTestBench();
    layer.signed([0, 2, 3], 6);
    layer.signed([0, 2, 3], 2, digestAt(2));
    layer.decide();
    expect(layer.state.provenCheckpoint?.n).toBe(6);
    layer.decide();
    expect([layer.state.provenCheckpoint?.n, layer.state.stable.n]).toEqual([6, 2]);
  });

  test('that a view change has proven is stable as soon as its slot has executed', () => {
    const layer = executed(1);
    const { checkpoints } = stableMessage(2, digestAt(2));
    layer.step((core) => acceptCheckpointProof(core, { n: 2, digest: digestAt(2), checkpoints }));
    layer.decide();
    expect(layer.state.stable.n).toBe(2);
    expect(layer.step((core) => acceptCheckpointProof(core, layer.state.stable))).toEqual([]);
  });

  test('of a quorum with another state stops the replica, also on its disk', () => {
    const layer = executed(2);
    const why = 'a quorum has another state after slot 2';
    expect(noteLines(layer.signed([0, 2, 3], 2, unknownDigest))).toEqual([
      `assumptionBroken text=${why}`,
    ]);
    expect([layer.state.stopReason, layer.disk.get('stopped'), layer.calls]).toEqual([
      why,
      why,
      ['stopped'],
    ]);
  });

  test.each<[string, number, number[], number[]]>([
    ['[K9] of a stranger is not kept', 9, [4], []],
    ['at or below h is not kept', 3, [2], []],
    ['between two multiples of K is not kept', 3, [5], []],
    ['[K11] is kept if it is near, and the highest beyond', 3, [4, 40, 44, 42, 38], [4, 44, 38]],
  ])('%s', (_what, by, numbers, kept) => {
    const layer = new SlotTestBench().goOn(2);
    for (const n of numbers) layer.signed([by], n);
    expect(heldOf(layer, by)).toEqual(kept);
  });

  test('[K10] counts with the first digest of its signer, until a proof shows another', () => {
    const layer = new SlotTestBench();
    for (const digest of [unknownDigest, digestAt(2)]) layer.signed([3], 2, digest);
    const held = () => layer.state.checkpoints.get(r(3))?.get(2)?.body.digest;
    expect(held()).toBe(unknownDigest);
    layer.receive(0, stableMessage(2, digestAt(2)));
    expect(held()).toBe(digestAt(2));
  });
});

test.each([
  ['nobody', []],
  ['2f signers', stableMessage(2, unknownDigest, [0, 2]).checkpoints],
  ['a quorum and one of them again', stableMessage(2, unknownDigest, [0, 2, 3, 3]).checkpoints],
  ['a stranger', stableMessage(2, unknownDigest, [0, 2, 9]).checkpoints],
  [
    'two slots',
    [...stableMessage(2, unknownDigest, [0, 2]).checkpoints, checkpoint(r(3), 4, unknownDigest)],
  ],
  [
    'two digests',
    [...stableMessage(2, unknownDigest, [0, 2]).checkpoints, checkpoint(r(3), 2, 'e'.repeat(64))],
  ],
])('[P11] [PS28] a proof with %s is refused', (_what, checkpoints) => {
  const layer = new SlotTestBench();
  expect(noteLines(layer.receive(2, { type: 'STABLE', checkpoints }))).toEqual([
    'proofRefused from=2',
  ]);
  expect(layer.state.provenCheckpoint).toBeNull();
});

test('[PS22] the proof of the stable checkpoint changes nothing, and starts no transfer', () => {
  const layer = new SlotTestBench().goOn(2);
  layer.signed([0, 2, 3], 4);
  expect(layer.receive(2, stableMessage(2))).toEqual([]);
});

test.each([
  [0, ['STABLE', 'CHECKPOINT']],
  [2, ['CHECKPOINT']],
  [4, []],
])('with h = 2 and its own checkpoint 4, a replica sends one with h = %i: %j', (theirs, types) => {
  const layer = new SlotTestBench().goOn(3);
  layer.decide();
  const sentBy = (one: SlotTestBench) =>
    sendLines(one.step((core) => sendMissingHistory(core, r(3), { stable: theirs, executed: 4 })));
  expect(sentBy(layer)).toEqual(types.map((type) => `${type} to 3`));
  expect(sentBy(new SlotTestBench())).toEqual([]);
});

test.each<[string, boolean, (layer: SlotTestBench) => unknown]>([
  ['nothing is open', false, () => null],
  ['its own is not stable', true, (layer) => layer.goOn(3).decide()],
  ['a later one is proven', true, (layer) => layer.signed([0, 2, 3], 4)],
  [
    'f + 1 signed one beyond its window',
    true,
    (layer) => [4, 8].map((n) => layer.signed([0, 2], n)),
  ],
  ['f signed one beyond its window', false, (layer) => layer.signed([0], 8)],
  ['f + 1 signed one at the end of its window', false, (layer) => layer.signed([0, 2], 6)],
])('[P12] if %s, a replica waits for checkpoints: %s', (_what, waits, act) => {
  const layer = new SlotTestBench().goOn(2);
  act(layer);
  expect(awaitsCheckpoint(layer.state)).toBe(waits);
});

test('[P11] a CHECKPOINT is verified only while it can count', () => {
  const layer = new SlotTestBench().goOn(3);
  layer.decide();
  const digest = layer.state.snapshots.get(4)?.digest ?? '';
  const relevance = (by: number, n: number) =>
    relevanceOfCheckpoint(layer.state, checkpoint(r(by), n, digest));
  expect([relevance(9, 2), relevance(3, 2), relevance(3, 40)]).toEqual([
    'needed',
    'settled',
    'needed',
  ]);
  expect([relevance(3, 4), relevance(3, 6)]).toMatchObject([
    { votesNeeded: 2 },
    { votesNeeded: 3 },
  ]);
  layer.signed([0], 4);
  layer.signed([2], 4, unknownDigest);
  expect(relevance(3, 4)).toEqual({ tallyKey: `CHECKPOINT 4 ${digest}`, votesNeeded: 1 });
});

describe('[P12] the past, for a replica that is away', () => {
  const pastOf = ({ state }: SlotTestBench) =>
    state.historySegments.map(({ baseCheckpoint, decisions }) => [
      baseCheckpoint.n,
      decisions.size,
    ]);

  function withDecisionsOf(bytes: number): SlotTestBench {
    const layer = new SlotTestBench();
    layer.decisionBytes = bytes;
    return layer;
  }

  test('keeps small decisions without a new state', () => {
    expect(pastOf(new SlotTestBench().goOn(6))).toEqual([[0, 6]]);
  });

  test('[K11] begins a stretch when the decisions fill a message, and keeps two', () => {
    expect(pastOf(withDecisionsOf(listBytesMax / 4).goOn(10))).toEqual([
      [4, 4],
      [8, 2],
    ]);
  });

  test('keeps more decisions if the state is larger than a message', () => {
    expect(pastOf(withDecisionsOf(listBytesMax / 16).goOn(16, 16_000))).toEqual([[0, 16]]);
  });

  test('is deleted once that replica has reached h; an older claim does not take that back', () => {
    const layer = new SlotTestBench().goOn(4);
    layer.signed([3], 2);
    expect(pastOf(layer)).toEqual([[0, 4]]);
    layer.signed([3], 4);
    expect(pastOf(layer)).toEqual([[4, 0]]);
    for (const n of [6, 2]) layer.signed([3], n);
    expect(pastOf(layer.goOn(6))).toEqual([[6, 0]]);
  });
});

describe('[P22] after a crash', () => {
  function restarted(disk: ReadonlyMap<string, Json>) {
    const layer = new SlotTestBench();
    let results: boolean[] = [];
    const effects = layer.step((core) => {
      const stored = readStoredSlots(disk);
      results = [loadStableCheckpoint(core, stored), resumeSigning(core, stored)];
    });
    return { layer, effects, results };
  }

  test('a replica has the state, history and h of its stable checkpoint, and repeats its later ones', () => {
    const before = new SlotTestBench().goOn(2, 5_000);
    const digest = before.service.digest();
    const history = historyDigestOf(before.state);
    before.goOn(3).decide();
    const { layer, effects, results } = restarted(before.disk);
    const { stable, stableSnapshot } = before.state;
    expect(layer.state).toMatchObject({
      executed: 2,
      executedCount: 2,
      stable,
      stableSnapshot,
      historySegments: [{ baseCheckpoint: stable }],
    });
    expect([layer.service.digest(), historyDigestOf(layer.state)]).toEqual([digest, history]);
    expect(effects).toContainEqual({ type: 'restore', index: 2 });
    expect([results, layer.calls]).toEqual([[true, true], ['restored']]);
    expect(noteLines(effects)).toEqual(['stateInstalled from=null n=2']);
    expect(sendLines(effects)).toEqual(['CHECKPOINT to 0 1 2 3']);
  });

  test('the disk has no pieces of an earlier, larger state', () => {
    const layer = new SlotTestBench().goOn(2, 5_000);
    for (const n of [1, 2]) layer.decide([signedRequest(2 + n, { op: 'delete', key: `k${n}` })]);
    layer.decide([{ ...signedRequest(5), ackedBelow: 5 }]);
    layer.decide([]);
    layer.signed([0, 2], 6);
    expect(diskKeysOf(layer.disk)).toEqual(['stable', 'stable/0']);
  });

  test('a replica without a checkpoint begins at slot 1', () => {
    expect(restarted(executed(1).disk)).toMatchObject({ effects: [], results: [true, true] });
  });

  test('a replica that had stopped signs nothing', () => {
    const { layer, effects, results } = restarted(
      new Map([...executed(2).disk, ['stopped', 'why']]),
    );
    expect([results[1], layer.state.stopReason, sendLines(effects)]).toEqual([false, 'why', []]);
    expect(noteLines(effects)).toEqual(['assumptionBroken text=why']);
  });

  test('the end of the epoch is reported if the state includes it', () => {
    const before = executed(1);
    before.decide([signedRequest(2, { op: 'stop', successor: 's' })]);
    before.signed([0, 2], 2);
    expect(noteLines(restarted(before.disk).effects)).toContain(
      `epochEnded digest=${before.service.digest()} index=2`,
    );
  });

  test('a state with another digest is not loaded, nor one that is no state', () => {
    const { disk } = new SlotTestBench().goOn(2);
    const key = `stable/${'0'.repeat(16)}`;
    expect(restarted(new Map(disk).set(key, `${disk.get(key) as string} `)).results[0]).toBe(false);
    const { digest } = snapshotFromChunks(2, ['{}'], rules);
    const header = { ...(disk.get('stable') as object), digest };
    expect(restarted(new Map(disk).set(key, '{}').set('stable', header)).results[0]).toBe(false);
  });

  test.each(['stable', `stable/${'0'.repeat(16)}`, 'checkpoint/4', 'stopped'])(
    'a damaged record %s is an error',
    (key) => {
      const disk = new Map(new SlotTestBench().goOn(2).disk).set(key, 7);
      const error = expect.stringContaining(key.startsWith('stable') ? 'stable' : key);
      expect(tryRecover(() => readStoredSlots(disk))).toEqual({ ok: false, error });
    },
  );
});

test('a batch is deleted from the disk alone', () => {
  const disk = new Map<string, Json>();
  applyWrites(disk, [
    batchWrite(1, 'a', batch(1)),
    batchWrite(1, 'b', batch(2)),
    deleteBatchWrite(1, 'a'),
  ]);
  expect([...disk]).toEqual([['batch/0000000000000001/b', batch(2)]]);
});
