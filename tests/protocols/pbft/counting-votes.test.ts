/** Which votes make a quorum in PBFT, and which are still worth verifying. Replica 1 of four. */
import { describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import * as rules from '#protocols/pbft/rules.ts';
import { type PbftState, type Slot, ensureSlot } from '#protocols/pbft/state.ts';
import { counts, messagesPer } from '#protocols/pbft/summary.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { noteLines, replyLines, sendLines } from '../fixtures/format-effects.ts';
import { c, r, roster } from '../fixtures/ids.ts';
import { appliedIndices, PbftTestBench, sentOfType } from './test-bench.ts';
import {
  benchInView,
  benchInViewChange,
  narrowWindowOptions,
  checkpointProof,
  benchStableAtTwo,
  statusMessage,
} from './fixtures.ts';
import {
  batch,
  messageWith,
  certificate,
  checkpoint,
  commit,
  prepare,
  viewChange,
} from './statements.ts';

test.each([
  ['another digest', 0, 2],
  ['a later view', 4, 1],
])('[P7] [P9] votes with %s complete no quorum', (_what, view, seq) => {
  const accepted = new PbftTestBench();
  const prepared = new PbftTestBench();
  for (const bench of [accepted, prepared]) bench.prePrepare(0, 1, batch(1));
  expect(sentOfType(accepted.prepare([2, 3], view, 1, batch(seq)), 'COMMIT')).toEqual([]);
  prepared.prepare([2], 0, 1, batch(1));
  prepared.commit([0], 0, 1, batch(1));
  expect(appliedIndices(prepared.commit([2, 3], view, 1, batch(seq)))).toEqual([]);
});

test('[P9] a proof with a quorum and one of its commits again is refused', () => {
  const commits = [0, 2, 3, 3].map((i) => commit(r(i), 0, 1, batch(1)));
  expect(
    noteLines(new PbftTestBench().receive({ type: 'DECIDED', batch: batch(1), commits })),
  ).toEqual(['proofRefused from=3']);
});

describe('[P13] a replica that changes the view', () => {
  test('counts no commits of two earlier views together, and learns from a quorum of one', () => {
    const bench = benchInViewChange(benchInView(2));
    bench.prePrepare(2, 1, batch(1));
    bench.commit([1], 0, 1, batch(1));
    expect(noteLines(bench.commit([0, 2], 2, 1, batch(1)))).toEqual([]);
    expect(appliedIndices(bench.commit([3], 2, 1, batch(1)))).toEqual([1]);
  });

  test('decides nothing by the votes of the next view before its NEW-VIEW', () => {
    const bench = benchInViewChange(benchInView(2));
    bench.prePrepare(2, 1, batch(1));
    expect(appliedIndices(bench.commit([0, 2, 3], 3, 1, batch(1)))).toEqual([]);
  });

  test('refuses a proposal of the next view that is far away', () => {
    expect(noteLines(benchInViewChange(benchInView(2)).prePrepare(3, 99, batch(1)))).toEqual([
      'prePrepareRefused from=3 n=99 reason=view-changing view=3',
    ]);
  });

  test('[K13] forwards no request after a sleep', () => {
    expect(sendLines(benchInViewChange().step({ type: 'wake', elapsedTicks: 1 }))).toEqual([
      'STATUS to 0 2 3',
    ]);
  });
});

test('[P5] an early pre-prepare is dropped without a note once its slot is below h', () => {
  const bench = new PbftTestBench(narrowWindowOptions);
  bench.prePrepare(2, 1, batch(7));
  for (const n of [1, 2]) bench.decide(n, batch(n));
  const digest = bench.state.snapshots.get(2)?.digest ?? '';
  const effects = [0, 2].flatMap((i) => bench.receive(messageWith(checkpoint(r(i), 2, digest))));
  expect([noteLines(effects), bench.state.earlyPrePrepares.size]).toEqual([
    ['checkpointStable n=2'],
    0,
  ]);
});

test.each([
  ['view', prepare(r(3), 4, 1, batch(1))],
  ['slot', prepare(r(3), 0, 2, batch(1))],
  ['digest', prepare(r(3), 0, 1, batch(2))],
])('[P16] a PREPARE of another %s completes no certificate', (_what, other) => {
  const { prePrepare, prepares } = certificate(0, 1, batch(1));
  const mixed = { prePrepare, prepares: prepares.with(1, other) };
  expect(rules.isPreparedCertificate(mixed, 9, { voters: roster(4) })).toBe(false);
});

test('[P9] [P10] the rules need more than votes: a prepared slot, a decision, and all slots below executed', () => {
  const bench = new PbftTestBench({ switches: ['tentative-execution'] });
  for (const n of [2, 3]) bench.prePrepare(0, n, batch(n));
  bench.prepare([2], 0, 2, batch(2));
  bench.commit([0, 2, 3], 0, 3, batch(3));
  bench.commit([0], 0, 1, batch(1));
  bench.decide(4, batch(4));
  const state = bench.state as PbftState;
  const [empty, prepared, accepted, decided] = [1, 2, 3, 4].map((n) => ensureSlot(state, n)) as [
    Slot,
    Slot,
    Slot,
    Slot,
  ];
  expect([rules.matchingPrepares(empty, state), rules.matchingCommits(empty, state)]).toEqual([
    [],
    [],
  ]);
  expect([empty, accepted, decided].map((slot) => rules.isCommittedLocal(slot, state))).toEqual([
    false,
    false,
    true,
  ]);
  expect([empty, decided].map((slot) => rules.mayExecute(slot, state))).toEqual([false, false]);
  const upTo = (executed: number) => ({ ...state, executed });
  expect([0, 1].map((n) => rules.mayExecuteTentatively(prepared, [], upTo(n)))).toEqual([
    false,
    true,
  ]);
  expect(rules.mayExecuteTentatively(decided, [], upTo(3))).toBe(false);
});

test('[P20] its own view change is none of the f + 1', () => {
  const V = [1, 2].map((i) => viewChange(r(i), 3));
  expect(rules.viewToJoin(V, new PbftTestBench().state)).toBeNull();
});

test('[P17] the highest checkpoint of the view changes counts, in any order', () => {
  const V = [32, 16].map((stable, i) =>
    viewChange(r(i), 1, { stable, checkpoints: checkpointProof(stable) }),
  );
  expect(
    [V, V.toReversed()].map((all) => rules.newViewPrePrepares(all).stableCheckpoint?.n),
  ).toEqual([32, 32]);
});

test('[P22] a primary that crashed before its NEW-VIEW came back makes no second one', () => {
  const bench = benchInViewChange();
  const V = [1, 2, 3].map((i) => viewChange(r(i), 1));
  const disk = new Map(bench.disk).set(
    'newViewSaid',
    JSON.parse(JSON.stringify({ view: 1, viewChanges: V })),
  );
  const again = new PbftTestBench({ disk });
  expect([again.state.newViewSentFor, sentOfType(again.startEffects, 'NEW-VIEW').length]).toEqual([
    1, 1,
  ]);
});

test('[P22] [K4] after a restart the own pre-prepare counts only with its signature, and an old view change not at all', () => {
  const bench = benchInView(1, {}, benchInViewChange());
  const { state } = new PbftTestBench({ disk: bench.disk });
  expect([state.slots.get(1)?.prePrepare?.signature.length, state.ownViewChange]).toEqual([
    128,
    null,
  ]);
});

test('[P3] a backup queues nothing', () => {
  const bench = new PbftTestBench();
  bench.request(1);
  expect(bench.state.proposalQueue.size).toBe(0);
});

test('a STATUS that asks all wants a STATUS back, and only a CHECKPOINT tells a checkpoint', () => {
  const bench = new PbftTestBench();
  bench.request(1);
  expect(sentOfType(bench.timeout('status'), 'STATUS')).toEqual([statusMessage({ reply: false })]);
  bench.step({ type: 'unverified', from: r(3), message: messageWith(commit(r(3), 0, 16, [])) });
  expect(bench.state.peerCheckpoints.size).toBe(0);
});

describe('[P7] the PREPAREs that are still wanted', () => {
  const relevance = (bench: PbftTestBench, view: number) =>
    pbft.relevanceOf?.(bench.state, messageWith(prepare(r(3), view, 1, batch(1))));

  test('are those with the same view, slot and digest', () => {
    const bench = new PbftTestBench({ self: r(0) });
    bench.prepare([2], 0, 1, batch(2));
    expect(relevance(bench, 0)).toEqual({
      tallyKey: `PREPARE 0 1 ${digestOf(batch(1))}`,
      votesNeeded: 2,
    });
  });

  test('do not include its own while the batch is missing', () => {
    expect(relevance(benchInView(2, { prepared: [certificate(0, 1, batch(1))] }), 2)).toMatchObject(
      {
        votesNeeded: 2,
      },
    );
  });

  test('every message that is no vote is needed', () => {
    expect(pbft.relevanceOf?.(new PbftTestBench().state, statusMessage())).toBe('needed');
  });
});

describe('with tentative execution', () => {
  const switches = ['tentative-execution', 'read-only'];

  test.each([3, 7])(
    '[PS34] a rollback after slot %i returns to that slot, from the newest checkpoint',
    (last) => {
      const bench = benchStableAtTwo(3, { switches });
      for (let n = 4; n <= last; n++) {
        bench.decide(n, batch(n));
        const digest = bench.state.snapshots.get(4)?.digest ?? '';
        if (n === 6)
          for (const i of [0, 2]) bench.receive(messageWith(checkpoint(r(i), 4, digest)));
      }
      const before = bench.service.digest();
      bench.prePrepare(0, last + 1, batch(50));
      bench.prepare([2], 0, last + 1, batch(50));
      expect(bench.service.digest()).not.toBe(before);
      expect(benchInViewChange(bench).service.digest()).toBe(before);
    },
  );

  test('a read does not wait for a slot that has not prepared', () => {
    const bench = new PbftTestBench({ switches });
    bench.prePrepare(0, 1, batch(1));
    const query = { client: c(0), query: 1, key: 'x', read: 'quorum', minIndex: 0 } as const;
    expect(replyLines(bench.step({ type: 'request', requests: [query] }))).toEqual(['read 1']);
  });
});

test('[PS1] the formulas for seven replicas', () => {
  expect(
    (['decision', 'checkpoint', 'view change'] as const).map((occasion) =>
      messagesPer(occasion, 7),
    ),
  ).toEqual([
    { 'PRE-PREPARE': 6, PREPARE: 36, COMMIT: 42 },
    { CHECKPOINT: 42 },
    { 'VIEW-CHANGE': 36, 'NEW-VIEW': 6 },
  ]);
  expect(counts.decisionCount(pbft.summarize(benchStableAtTwo(3).state))).toBe(3);
});

test('[P19] the forecast is one timeout for each absent primary in a row', () => {
  const outage = {
    voters: roster(7),
    failedVoters: new Set([r(0), r(1)]),
    leader: r(0),
    timing: profiles.fast,
    switches: [],
  };
  expect(pbft.outageDelayTicks?.(outage)).toBe(2 * profiles.fast.electionTicksMax);
});

test.each([
  [
    { note: 'prepared', view: 2, n: 5, agreeing: 3 },
    { dedupeKey: 'prepared 2 5', decisionKey: '2 5' },
  ],
  [
    { note: 'proposed', view: 2, n: 5, content: 'none', batch: {} },
    { dedupeKey: null, decisionKey: '2 5' },
  ],
] as const)(
  'screens tell %j with its decision, and once if all replicas report it',
  (note, told) => {
    expect(
      pbft.events.describe(note, { who: r(1), nameOf: () => 'Ana', waited: '' }),
    ).toMatchObject(told);
  },
);
