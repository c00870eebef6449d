/** Requests in the slot layer: kept, forwarded, executed and answered. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { replyToClient, acceptClientRequests } from '#protocols/shared/slots/clients.ts';
import { doubleCheckpoint } from '#protocols/shared/slots/evidence.ts';
import {
  emptyHistoryDigest,
  executedAbove,
  executeSlot,
  historyDigestOf,
} from '#protocols/shared/slots/execution.ts';
import {
  digestOf,
  type SlotMessage,
  slotMessageSchemas,
} from '#protocols/shared/slots/messages.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import { committedOutcome, stopSigning } from '#protocols/shared/slots/state.ts';
import { summarizeSlotMessage } from '#protocols/shared/slots/summary.ts';
import { noteLines, replyLines, sendLines } from '../../fixtures/format-effects.ts';
import { c, put, r, request } from '../../fixtures/ids.ts';
import { batch, checkpoint, prepare, signedRequest } from '../../pbft/statements.ts';
import { verificationContextOf } from '../../pbft/forensic-statements.ts';
import { toySlotEvents, SlotTestBench, messagesIn, unknownDigest } from './test-bench.ts';
import { forwardRequests } from '#protocols/shared/kit/requests/signed-requests.ts';

function take(layer: SlotTestBench, messages: readonly ClientMessage[]) {
  let waiting: number[] = [];
  const effects = layer.step((core) => {
    waiting = acceptClientRequests(core, messages).map(({ seq }) => seq);
  });
  return { effects, waiting };
}

describe('[P3] a request of a client', () => {
  test('waits once, and is returned each time, so that a retry is forwarded again', () => {
    const layer = new SlotTestBench();
    take(layer, batch(1));
    expect(take(layer, batch(1))).toEqual({ effects: [], waiting: [1] });
    expect([layer.calls, layer.state.requests.size]).toEqual([['waiting 1'], 1]);
  });

  test('is ignored without a signature, and so is a query', () => {
    const query = { client: c(0), query: 1, key: 'x', read: 'quorum', minIndex: 0 } as const;
    expect(take(new SlotTestBench(), [request(1), query])).toEqual({ effects: [], waiting: [] });
  });

  test('[P2] that has executed is answered again, and does not wait', () => {
    const layer = new SlotTestBench();
    layer.decide(batch(1));
    const { effects, waiting } = take(layer, batch(1));
    expect([replyLines(effects), waiting, layer.state.requests.size]).toEqual([['done 1'], [], 0]);
  });

  test('[K11] is refused beyond the quota of its member, and that of another member is not', () => {
    const layer = new SlotTestBench();
    const quota = limits.requestsWaitingMax * limits.poolFractionMax;
    take(
      layer,
      Array.from({ length: quota }, (_, i) => signedRequest(i + 1)),
    );
    const { effects, waiting } = take(layer, [
      signedRequest(9_000),
      signedRequest(7, put('x', ''), c(1)),
      signedRequest(1),
    ]);
    expect(waiting).toEqual([7, 1]);
    expect(noteLines(effects)).toEqual(['requestsRefused count=1 reason=overloaded']);
    const reply = { type: 'refused', seq: 9_000, reason: 'overloaded', leader: r(0) };
    expect(effects).toContainEqual({ type: 'reply', to: c(0), reply });
  });

  test('is refused by a replica that stopped signing', () => {
    const layer = new SlotTestBench();
    layer.step((core) => stopSigning(core, 'why'));
    const { effects, waiting } = take(layer, batch(1));
    expect([replyLines(effects), waiting]).toEqual([['stopped-voting 1'], []]);
  });
});

test('[P3] [K11] a forwarded request waits unless it has executed, and brings no answer', () => {
  const layer = new SlotTestBench();
  layer.decide(batch(1));
  expect(layer.receive(2, { type: 'REQUEST', requests: [...batch(1), ...batch(2)] })).toEqual([]);
  expect(layer.calls).toEqual(['waiting 2']);
});

test('[K7] requests are forwarded in as many messages as they need, and none in none', () => {
  const texts = Array.from({ length: 12 }, (_, i) =>
    signedRequest(i + 1, put('k', 'x'.repeat(16_000))),
  );
  const effects = new SlotTestBench().step((core) => forwardRequests(core, [r(0)], texts));
  expect(sendLines(effects)).toEqual(['REQUEST to 0', 'REQUEST to 0']);
  expect(messagesIn(effects).flatMap((m) => ('requests' in m ? m.requests : []))).toEqual(texts);
  expect(new SlotTestBench().step((core) => forwardRequests(core, [r(0)], []))).toEqual([]);
});

describe('[P10] a decided slot', () => {
  const result = { ok: true, value: null } as const;

  test('executes its requests in order, answers their clients, and ends their wait', () => {
    const layer = new SlotTestBench();
    take(layer, batch(1));
    const effects = layer.decide([...batch(1), ...batch(2)]);
    expect(effects.filter(({ type }) => type === 'apply')).toMatchObject([
      { index: 1, command: put('x', '1') },
      { index: 2, command: put('x', '2') },
    ]);
    const reply = { type: 'done', seq: 1, index: 1, result: expect.anything(), leader: r(0) };
    expect(effects).toContainEqual({ type: 'reply', to: c(0), reply });
    expect([noteLines(effects), layer.state.requests.size]).toEqual([[], 0]);
  });

  test('[P2] reports a request that executed before', () => {
    const effects = new SlotTestBench().decide([...batch(1), ...batch(1)]);
    expect(noteLines(effects)).toEqual(['repeated first=1 index=2']);
  });

  test('reports the end of the epoch once', () => {
    const layer = new SlotTestBench();
    const effects = layer.decide([signedRequest(1, { op: 'stop', successor: 's' }), ...batch(2)]);
    expect(noteLines(effects)).toEqual([`epochEnded digest=${layer.service.digest()} index=1`]);
  });

  test('that was executed tentatively is neither executed nor answered again', () => {
    const layer = new SlotTestBench();
    const effects = layer.step((core) =>
      executeSlot(core, { digest: unknownDigest, batch: batch(1) }, [{ index: 1, result }]),
    );
    expect(effects.map(({ type }) => type)).toEqual(['apply']);
    expect(layer.service.outcomeOf(signedRequest(1))).toBeNull();
  });

  test('[P1] an outcome beyond the committed commands is not committed, and its answer names the view', () => {
    const layer = new SlotTestBench();
    const outcome = layer.service.execute(signedRequest(1), 1);
    const effects = layer.step((core) => {
      expect(committedOutcome(core, signedRequest(1))).toBeNull();
      replyToClient(
        { ...core, ordering: { ...core.ordering, tentativeViewOf: () => 3 } },
        signedRequest(1),
        outcome,
      );
    });
    expect(effects).toMatchObject([{ reply: { tentative: 3 } }]);
  });
});

describe('[PI8] the history', () => {
  function after(...seqs: number[]): SlotTestBench {
    const layer = new SlotTestBench();
    for (const seq of seqs) layer.decide(batch(seq));
    return layer;
  }

  test('is empty before slot 1, and differs after any one slot that differs', () => {
    expect(historyDigestOf(after().state)).toBe(emptyHistoryDigest);
    const orders = [
      [1],
      [9],
      [1, 2, 3, 4, 5],
      [9, 2, 3, 4, 5],
      [1, 9, 3, 4, 5],
      [1, 2, 9, 4, 5],
      [1, 2, 3, 9, 5],
      [1, 2, 3, 4, 9],
    ];
    expect(new Set(orders.map((seqs) => historyDigestOf(after(...seqs).state))).size).toBe(
      orders.length,
    );
  });

  test('is a digest of the history at the last checkpoint and the digests of the slots since', () => {
    const extended = (history: string, ...seqs: number[]): string =>
      sha256Hex(
        ['synod/pbft/history/2', history, ...seqs.map((seq) => digestOf(batch(seq)))].join(' '),
      );
    expect(historyDigestOf(after(1, 2, 3).state)).toBe(extended(extended('0'.repeat(64), 1, 2), 3));
  });

  test('of an earlier slot is what it was then', () => {
    const slots = [2, 3].map((n) => ({
      n,
      digest: digestOf(batch(n)),
      history: historyDigestOf(after(...[1, 2, 3].slice(0, n)).state),
    }));
    expect(executedAbove(after(1, 2, 3).state, 1)).toEqual(slots);
    expect(executedAbove(after(1, 2, 3).state, 3)).toEqual([]);
  });

  test('[PI6] keeps two windows of slots', () => {
    const kept = executedAbove(new SlotTestBench().goOn(12).state, 0);
    expect(kept.map(({ n }) => n)).toEqual([5, 6, 7, 8, 9, 10, 11, 12]);
  });
});

describe('[E3] two checkpoints', () => {
  const a = 'a'.repeat(64);
  const b = 'b'.repeat(64);
  const first = checkpoint(r(2), 4, a);
  const verification = verificationContextOf(4);

  test('of one signer and slot with different digests convict', () => {
    expect(doubleCheckpoint.id).toBe('E3');
    expect(doubleCheckpoint.provenClaim([first, checkpoint(r(2), 4, b)], verification)).toContain(
      'slot 4',
    );
  });

  test.each([
    ['that are equal', [first, first]],
    ['of two signers', [first, checkpoint(r(3), 4, b)]],
    ['of two slots', [first, checkpoint(r(2), 6, b)]],
    ['of which the second is a vote', [first, prepare(r(2), 0, 4, [])]],
    ['of which the first is a vote', [prepare(r(2), 0, 4, []), first]],
    ['of which one is missing', [first]],
    ['that are both missing', []],
    ['with a third', [first, checkpoint(r(2), 4, b), first]],
  ])('%s do not', (_what, parts) => {
    expect(doubleCheckpoint.provenClaim(parts, verification)).toBeNull();
  });
});

test.each<[string, object]>([
  ['slot 0', { type: 'FETCH', n: 0, pieces: [] }],
  ['too many pieces at once', { type: 'FETCH', n: 1, pieces: new Array(9).fill(0) }],
  ['too long a piece', { type: 'DATA', n: 1, piece: 0, data: 'x'.repeat(4_097) }],
  [
    'too long a list',
    { type: 'STATE', checkpoints: [], pieces: new Array(4_225).fill(unknownDigest) },
  ],
  [
    'too many signers',
    { type: 'STABLE', checkpoints: new Array(32).fill(checkpoint(r(0), 1, unknownDigest)) },
  ],
])('[K7] a message with %s is refused', (_what, message) => {
  expect(v.is(v.variant('type', slotMessageSchemas), message)).toBe(false);
});

test.each<[SlotMessage['type'], string, boolean]>([
  ['CHECKPOINT', 'granted', false],
  ['FETCH', 'request', false],
  ['FETCH-DECIDED', 'request', false],
  ['DATA', 'request', true],
])('screens draw %s as %s; heavy: %s', (name, shape, heavy) => {
  expect(summarizeSlotMessage({ type: name } as SlotMessage)).toEqual({
    name,
    term: null,
    shape,
    heavy,
  });
});

test.each([
  [{ note: 'proofRefused', from: r(2) }, 'warning'],
  [{ note: 'stateRefused', n: 2, from: r(2) }, 'warning'],
  [{ note: 'assumptionBroken', text: 'why' }, 'warning'],
  [{ note: 'checkpointStable', n: 2 }, 'plain'],
  [{ note: 'stateFetched', n: 2, from: r(2) }, 'plain'],
  [{ note: 'stateInstalled', n: 2, from: r(2) }, 'plain'],
  [{ note: 'requestsRefused', reason: 'overloaded', count: 2 }, 'plain'],
  [{ note: 'operationRefused', operation: 'toss' }, 'plain'],
] as const)('screens warn only of lies: %j is %s', (note, tone) => {
  const told = toySlotEvents.describe(note, { who: r(1), nameOf: () => 'Ana', waited: '' });
  expect(told).toMatchObject({ tone, text: expect.not.stringContaining('{') });
});

test('a simulated world sets K, or leaves the default', () => {
  const worlds = [0, 4].map((every) => ({ ...quietWorld.snapshots, every }));
  expect(worlds.map(checkpointSetting)).toEqual([{}, { checkpointEvery: 4 }]);
});
