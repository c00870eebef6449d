/** The normal case (OSDI '99 §4.2). Tests replica 1 of four alone, a backup in view 0. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { c, put, r } from '../fixtures/ids.ts';
import {
  appliedIndices,
  PbftTestBench,
  noteEffectsOf,
  noteReasonsOf,
  sentMessages,
  sentOfType,
} from './test-bench.ts';
import {
  batch,
  messageWith,
  checkpoint,
  commit,
  newView,
  prepare,
  prePrepare,
  signedRequest,
  viewChange,
} from './statements.ts';
import { present } from '../../setup/present.ts';

const types = (messages: readonly { readonly type: string }[]) => messages.map(({ type }) => type);

describe('a pre-prepare', () => {
  test('[P5] [P6] of the primary is accepted, stored and answered with a prepare to all', () => {
    const bench = new PbftTestBench();
    const effects = bench.prePrepare(0, 1, batch(1));
    expect(types(effects)).toEqual(expect.arrayContaining(['persist', 'send']));
    const written = effects.findIndex(({ type }) => type === 'persist');
    const said = effects.findIndex(({ type }) => type === 'send');
    expect(written).toBeLessThan(said);
    expect(types(sentMessages(effects))).toEqual(['PREPARE']);
    expect(bench.state.slots.get(1)?.prepares.has(r(1))).toBe(true);
  });

  test('[PS2] [PS25] [P5] with a digest that is not that of its batch is refused', () => {
    const bench = new PbftTestBench();
    const statement = prePrepare(0, 1, batch(1));
    const effects = bench.receive({ type: 'PRE-PREPARE', statement, batch: batch(2) });
    expect(noteReasonsOf(effects)).toEqual(['wrong-digest']);
    expect(sentMessages(effects)).toEqual([]);
  });

  test('[P5] [K9] is refused if the primary of its view did not sign it, whoever sends it', () => {
    const bench = new PbftTestBench();
    const statement = prePrepare(0, 1, batch(1), r(2));
    const message = { type: 'PRE-PREPARE', statement, batch: batch(1) } as const;
    expect(noteReasonsOf(bench.receive(message, r(0)))).toEqual(['not-primary']);
    const passedOn = { ...message, statement: prePrepare(0, 1, batch(1)) };
    expect(types(sentMessages(bench.receive(passedOn, r(2))))).toEqual(['PREPARE']);
  });

  test('[PS4] [P5] is refused if it is a second one for the slot with another digest; a repeated one changes nothing', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    expect(noteReasonsOf(bench.prePrepare(0, 1, batch(2)))).toEqual(['second-digest']);
    expect(sentMessages(bench.prePrepare(0, 1, batch(1)))).toEqual([]);
    expect(bench.state.slots.get(1)?.batches.size).toBe(1);
  });

  test('[PS6] [P5] with n <= h or far beyond H is refused', () => {
    const bench = new PbftTestBench({ options: { checkpointEvery: 1 } });
    bench.decide(1, batch(1));
    const digest = bench.state.snapshots.get(1)?.digest ?? '';
    for (const i of [2, 3]) bench.receive(messageWith(checkpoint(r(i), 1, digest)));
    expect(bench.state.stable.n).toBe(1);
    expect(noteReasonsOf(bench.prePrepare(0, 1, batch(1)))).toEqual(['outside-window']);
    expect(noteReasonsOf(bench.prePrepare(0, 36, batch(2)))).toEqual(['outside-window']);
    expect(types(sentMessages(bench.prePrepare(0, 3, batch(2))))).toEqual(['PREPARE']);
  });

  test('[P5] [P13] of an earlier view is refused', () => {
    const bench = new PbftTestBench();
    bench.receive(
      messageWith(
        newView(
          1,
          [0, 1, 2].map((i) => viewChange(r(i), 1)),
        ),
      ),
      r(1),
    );
    expect(noteReasonsOf(bench.prePrepare(0, 1, batch(1)))).toEqual(['other-view']);
  });
});

describe('prepared', () => {
  test('[P7] [P8] needs the pre-prepare and 2f prepares of distinct backups; then a commit is stored and sent', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    // Its own prepare is one of the two.
    expect(bench.state.slots.get(1)?.preparedCertificate).toBeNull();
    const effects = bench.prepare([2], 0, 1, batch(1));
    expect(types(effects).slice(0, 2)).toEqual(['persist', 'send']);
    expect(types(sentMessages(effects))).toEqual(['COMMIT']);
  });

  test('[PS3] [P6] a prepare of the primary is ignored', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    const effects = bench.receive(messageWith(prepare(r(0), 0, 1, batch(1))));
    expect(noteReasonsOf(effects)).toEqual(['of-primary']);
    expect(bench.state.slots.get(1)?.preparedCertificate).toBeNull();
  });

  test('[K10] a repeated prepare counts once, and one for another digest not at all', () => {
    const bench = new PbftTestBench({ n: 7 });
    bench.prePrepare(0, 1, batch(1));
    for (let i = 0; i < 5; i++) bench.prepare([2], 0, 1, batch(1));
    expect(noteReasonsOf(bench.prepare([2], 0, 1, batch(2)))).toEqual(['second-digest']);
    bench.prepare([3], 0, 1, batch(2));
    bench.prepare([4], 0, 1, batch(1));
    expect(bench.state.slots.get(1)?.preparedCertificate).toBeNull();
    bench.prepare([5], 0, 1, batch(1));
    expect(bench.state.slots.get(1)?.preparedCertificate?.prepares).toHaveLength(4);
  });

  test('[K9] a vote of a stranger is ignored', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    expect(noteReasonsOf(bench.prepare([9], 0, 1, batch(1)))).toEqual(['stranger']);
    expect(noteReasonsOf(bench.commit([9], 0, 1, batch(1)))).toEqual(['stranger']);
  });
});

describe('committed', () => {
  test('[P9] [P10] 2f + 1 commits execute the batch and answer the client', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, [signedRequest(1), signedRequest(2)]);
    bench.prepare([2], 0, 1, [signedRequest(1), signedRequest(2)]);
    expect(appliedIndices(bench.commit([2], 0, 1, [signedRequest(1), signedRequest(2)]))).toEqual(
      [],
    );
    const effects = bench.commit([3], 0, 1, [signedRequest(1), signedRequest(2)]);
    expect(appliedIndices(effects)).toEqual([1, 2]);
    const replies = effects.filter(({ type }) => type === 'reply');
    expect(replies).toHaveLength(2);
    expect(replies[0]).toMatchObject({ reply: { type: 'done', seq: 1, index: 1, leader: r(0) } });
  });

  test('[P9] commits alone are not enough: the slot must be prepared', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    expect(appliedIndices(bench.commit([0, 2, 3], 0, 1, batch(1)))).toEqual([]);
    expect(appliedIndices(bench.prepare([2], 0, 1, batch(1)))).toEqual([1]);
  });

  test('[PS5] [P9] commits and prepares before the pre-prepare are kept, and the slot is executed', () => {
    const bench = new PbftTestBench();
    bench.commit([0, 2, 3], 0, 1, batch(1));
    bench.prepare([2, 3], 0, 1, batch(1));
    expect(bench.state.slots.get(1)?.decision).toBeNull();
    expect(appliedIndices(bench.prePrepare(0, 1, batch(1)))).toEqual([1]);
  });

  test('[P10] a slot waits for all slots below it', () => {
    const bench = new PbftTestBench();
    expect(appliedIndices(bench.decide(2, batch(2)))).toEqual([]);
    expect(appliedIndices(bench.decide(3, []))).toEqual([]);
    expect(appliedIndices(bench.decide(1, batch(1)))).toEqual([1, 2]);
    expect(bench.state.executed).toBe(3);
  });

  test('[P2] a request in two batches executes once, and is answered with its first outcome', () => {
    const bench = new PbftTestBench();
    bench.decide(1, batch(1));
    const effects = bench.decide(2, batch(1));
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([
      { reply: { seq: 1, index: 1 } },
    ]);
    expect(bench.service.clients).toHaveLength(1);
  });
});

describe('the primary', () => {
  test('[P4] puts all requests of one step into one batch; its pre-prepare is stored first and counts once signed', () => {
    const bench = new PbftTestBench({ self: r(0) });
    const requests = [signedRequest(1), signedRequest(2)];
    const effects = bench.step({ type: 'request', requests });
    expect(sentOfType(effects, 'PRE-PREPARE')).toMatchObject([
      { statement: { body: { n: 1 } }, batch: [{ seq: 1 }, { seq: 2 }] },
    ]);
    expect(effects[0]?.type).toBe('persist');
    expect(present(bench.state.slots.get(1)?.prePrepare).signature).not.toBe('');
  });

  test('[PS7] [P4] [P11] stops at the end of its window and goes on when a checkpoint is stable', () => {
    const bench = new PbftTestBench({ self: r(0), options: { checkpointEvery: 2 } });
    for (let seq = 1; seq <= 6; seq++) bench.step({ type: 'request', requests: batch(seq) });
    expect(bench.state.lastProposedSlot).toBe(4);
    for (let n = 1; n <= 2; n++) {
      bench.prepare([1, 2], 0, n, batch(n));
      bench.commit([1, 2], 0, n, batch(n));
    }
    expect(bench.state.lastProposedSlot).toBe(4);
    const digest = bench.state.snapshots.get(2)?.digest ?? '';
    for (const by of [r(1), r(2)]) {
      const body = { kind: 'CHECKPOINT', n: 2, digest } as const;
      bench.receive(messageWith({ body, signer: by, signature: by.repeat(4) }));
    }
    expect(bench.state.stable.n).toBe(2);
    // The two waiting requests form one batch.
    expect(bench.state.lastProposedSlot).toBe(5);
    expect(bench.state.slots.get(5)?.batches.size).toBe(1);
  });

  test('[P2] [PS29] does not order a request that it has executed or ordered', () => {
    const bench = new PbftTestBench({ self: r(0) });
    bench.step({ type: 'request', requests: batch(1) });
    expect(sentMessages(bench.step({ type: 'request', requests: batch(1) }))).toEqual([]);
    bench.prepare([2, 3], 0, 1, batch(1));
    bench.commit([2, 3], 0, 1, batch(1));
    const effects = bench.step({ type: 'request', requests: batch(1) });
    expect(sentMessages(effects)).toEqual([]);
    expect(effects).toMatchObject([{ type: 'reply', reply: { seq: 1, index: 1 } }]);
  });
});

describe('a backup', () => {
  test('[P3] forwards a request to the primary, and waits for it', () => {
    const bench = new PbftTestBench();
    const effects = bench.step({ type: 'request', requests: batch(1) });
    expect(effects).toMatchObject([
      { type: 'send', to: [r(0)], message: { type: 'REQUEST' } },
      { type: 'setTimer', timer: 'request', ticksMin: 300, ticksMax: 600 },
      { type: 'setTimer', timer: 'status' },
    ]);
  });

  test('[P14] stops waiting when that request is executed, and waits for another', () => {
    const bench = new PbftTestBench();
    bench.step({ type: 'request', requests: [signedRequest(1), signedRequest(2)] });
    const effects = bench.decide(1, batch(1));
    const timers = effects.filter((e) => e.type === 'setTimer' || e.type === 'cancelTimer');
    expect(timers.filter(({ timer }) => timer === 'request')).toMatchObject([
      { type: 'cancelTimer' },
      { type: 'setTimer' },
    ]);
    expect(bench.state.awaitedRequest?.seq).toBe(2);
  });

  test('[P3] does not wait for a request that another replica sends it', () => {
    const bench = new PbftTestBench();
    expect(bench.receive({ type: 'REQUEST', requests: batch(1) })).toEqual([]);
    expect(bench.state.awaitedRequest).toBeNull();
  });

  test('[P14, T10] waits for a stranger until the primary has served any stranger, and for a member beyond that', () => {
    const ofStranger = (i: number) => signedRequest(1, put('x', 'y'), c(1_000 + i));
    const bench = new PbftTestBench();
    bench.step({ type: 'request', requests: [ofStranger(0), ofStranger(1), signedRequest(2)] });
    bench.decide(1, batch(1));
    expect(bench.state.awaitedRequest).toEqual(ofStranger(0));
    bench.decide(2, [ofStranger(2)]);
    expect(bench.state.awaitedRequest).toEqual(signedRequest(2));
    bench.decide(3, batch(2));
    expect(bench.state.awaitedRequest).toBeNull();
  });

  test('[PS31] a late copy of an executed request starts no timer; [K11] it is answered only if its client sent it', () => {
    const bench = new PbftTestBench();
    bench.decide(1, batch(1));
    expect(types(bench.step({ type: 'request', requests: batch(1) }))).toEqual(['reply']);
    expect(bench.receive({ type: 'REQUEST', requests: batch(1) })).toEqual([]);
    expect(bench.state.awaitedRequest).toBeNull();
  });

  test('[K11] accepts only a limited number of requests of one member', () => {
    const bench = new PbftTestBench();
    const requests = Array.from(
      { length: limits.requestsWaitingMax * limits.poolFractionMax + 1 },
      (_, i) => signedRequest(i + 1),
    );
    const effects = bench.step({ type: 'request', requests });
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([
      { reply: { type: 'refused', reason: 'overloaded' } },
    ]);
  });
});

test('[PS32] [K11] after invalid messages of a faulty replica, its valid ones still count', () => {
  const bench = new PbftTestBench();
  bench.prepare([2], 0, 40, batch(1));
  bench.prepare([2], 7, 1, batch(3));
  bench.receive({ type: 'DECIDED', batch: batch(1), commits: [commit(r(2), 0, 1, batch(1))] });
  bench.receive({ type: 'STABLE', checkpoints: [] });
  bench.receive({ type: 'DATA', n: 16, piece: 4_000_000, data: '' });
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([3], 0, 1, batch(1));
  expect(appliedIndices(bench.commit([2, 3], 0, 1, batch(1)))).toEqual([1]);
});

test('operations of Raft are refused with a note', () => {
  const operation = { type: 'transferLeadership', to: r(2) } as const;
  expect(noteEffectsOf(new PbftTestBench().step({ type: 'operate', operation }))).toEqual([
    { note: 'operationRefused', operation: 'transferLeadership' },
  ]);
});
