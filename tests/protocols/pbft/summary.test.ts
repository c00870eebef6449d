/** What screens show of a PBFT replica. Tests replica 1 of four alone, a backup in view 0. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import { emptyHistoryDigest } from '#protocols/shared/slots/execution.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { counts, detailOf, detailSchema } from '#protocols/pbft/summary.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { r, roster, putSummary } from '../fixtures/ids.ts';
import { PbftTestBench } from './test-bench.ts';
import {
  newViewMessage,
  benchInView,
  benchInViewChange,
  unknownDigest,
  statusMessage,
  stoppedBench,
} from './fixtures.ts';
import {
  batch,
  messageWith,
  certificate,
  checkpoint,
  commit,
  prepare,
  prePrepare,
  viewChange,
} from './statements.ts';

const slot = (bench: PbftTestBench) => detailOf(pbft.summarize(bench.state))?.slots[0];
const none = { counted: [], early: [], late: [], conflicting: [] };

test('[P9] votes that arrive before the proposal are shown as early, by the voter’s place', () => {
  const bench = new PbftTestBench();
  bench.commit([3], 0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(1));
  expect(slot(bench)).toMatchObject({
    n: 1,
    prePrepared: false,
    prepares: { ...none, early: [2] },
    commits: { ...none, early: [3] },
  });
});

test('[P7] votes that match the proposal count, its own prepare included; the primary has none', () => {
  const bench = new PbftTestBench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(1));
  expect(slot(bench)).toMatchObject({
    prePrepared: true,
    batch: putSummary('x', '1'),
    prepares: { ...none, counted: [1, 2] },
    commits: { ...none, counted: [1] },
    executed: false,
  });
  bench.commit([0, 3], 0, 1, batch(1));
  expect(slot(bench)).toMatchObject({ commits: { ...none, counted: [0, 1, 3] }, executed: true });
});

test('[P17] a batch that a new primary proposes again without having it is not shown as a null request', () => {
  const bench = new PbftTestBench();
  bench.step({ type: 'request', requests: batch(1) });
  bench.timeout('request');
  const prepared = [certificate(0, 2, batch(7))];
  bench.receive(messageWith(viewChange(r(2), 1, { prepared })));
  bench.receive(messageWith(viewChange(r(3), 1)));
  const summary = pbft.summarize(bench.state);
  const slots = detailOf(summary)?.slots ?? [];
  const digest = `#${digestOf(batch(7)).slice(0, 8)}`;
  expect(slots.slice(0, 2)).toMatchObject([
    { n: 1, view: 1, batch: {} },
    { n: 2, view: 1, batch: { label: digest }, missing: true },
  ]);
  expect(slots[0]).not.toHaveProperty('missing');
  expect(summary.log.slice(0, 2)).toMatchObject([
    { kind: 'noop' },
    { kind: 'command', batch: { label: digest } },
  ]);
});

test('[PS8] a vote for another digest in the same view conflicts; one of a later view is only early', () => {
  const bench = new PbftTestBench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(2));
  bench.receive(messageWith(prepare(r(3), 5, 1, batch(2))));
  bench.receive(messageWith(commit(r(3), 0, 1, batch(2))));
  expect(slot(bench)).toMatchObject({
    prepares: { counted: [1], early: [3], late: [], conflicting: [2] },
    commits: { ...none, conflicting: [3] },
  });
});

test('[P7, P9] votes that were not needed are shown as late, and do not count', () => {
  const bench = new PbftTestBench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(1));
  bench.commit([0, 2], 0, 1, batch(1));
  const unverified = (by: number, message: PbftMessage) =>
    bench.step({ type: 'unverified', from: r(by), message });
  unverified(3, messageWith(prepare(r(3), 0, 1, batch(1))));
  for (let i = 0; i < 2; i++) unverified(3, messageWith(commit(r(3), 0, 1, batch(1))));
  expect(slot(bench)).toMatchObject({
    prepares: { ...none, counted: [1, 2], late: [3] },
    commits: { ...none, counted: [0, 1, 2], late: [3] },
  });
  expect(bench.state.slots.get(1)?.lateVotes).toHaveLength(2);
});

describe('the summary of', () => {
  test('a new backup', () => {
    expect(pbft.summarize(new PbftTestBench().state)).toEqual({
      role: 'follower',
      term: 0,
      leader: r(0),
      votedFor: null,
      votes: [],
      commitIndex: 0,
      lastIndex: 0,
      log: [],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(4), votersOld: [], learners: [] },
      assumptionBroken: null,
      executed: { n: 0, history: emptyHistoryDigest },
      detail: { quorum: 3, slots: [] },
    });
  });

  test('a primary has the slot of each backup', () => {
    const bench = new PbftTestBench({ self: r(0) });
    bench.prepare([2], 0, 5, []);
    const { role, match } = pbft.summarize(bench.state);
    expect([role, match]).toEqual(['leader', { [r(1)]: 0, [r(2)]: 5, [r(3)]: 0 }]);
  });

  test('a replica that changes the view has no leader, and names those that ask for the same view', () => {
    const bench = benchInViewChange();
    bench.receive(messageWith(viewChange(r(2), 1)));
    bench.receive(messageWith(viewChange(r(3), 2)));
    const { role, leader, votes, match } = pbft.summarize(bench.state);
    expect([role, leader, votes, match]).toEqual(['candidate', null, [r(1), r(2)], {}]);
  });

  test('a replica that stopped says why', () => {
    expect(pbft.summarize(stoppedBench().state)).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.any(String),
    });
  });

  test('a log has the accepted and the decided slots, each with its view; a slot with only votes has no entry', () => {
    const bench = benchInView(2);
    const commits = [0, 2, 3].map((i) => commit(r(i), 1, 1, batch(1)));
    bench.receive({ type: 'DECIDED', batch: batch(1), commits });
    for (const n of [2, 3]) bench.prePrepare(2, n, batch(n));
    bench.commit([3], 2, 4, batch(4));
    const summary = pbft.summarize(benchInViewChange(bench).state);
    expect(summary).toMatchObject({ commitIndex: 1, lastIndex: 3 });
    expect(summary.log.map((entry) => [entry.index, entry.term, entry.batch])).toEqual([
      [1, 1, putSummary('x', '1')],
      [2, 2, putSummary('x', '2')],
      [3, 2, putSummary('x', '3')],
    ]);
    const rows = detailOf(summary)?.slots ?? [];
    expect(rows[0]).toMatchObject({
      digest: digestOf(batch(1)).slice(0, 8),
      commits: { counted: [0, 2, 3] },
    });
    expect(rows[1]).toMatchObject({ view: 2, executed: false });
    expect(rows[3]).toEqual({
      n: 4,
      view: 3,
      digest: '',
      batch: {},
      prePrepared: false,
      prepares: none,
      commits: { ...none, early: [3] },
      executed: false,
    });
  });

  test('a slot that prepared in an earlier view keeps that view and batch', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    bench.prepare([2], 0, 1, batch(1));
    expect(slot(benchInView(2, {}, bench))).toMatchObject({
      view: 0,
      batch: putSummary('x', '1'),
      prePrepared: false,
    });
  });

  test('a long log has its newest slots, marks the tentative one, and passes the schema', () => {
    const bench = new PbftTestBench({ switches: ['tentative-execution'] });
    for (let n = 1; n <= 32; n++) bench.prePrepare(0, n, batch(n));
    bench.prepare([2], 0, 1, batch(1));
    const { log, detail } = pbft.summarize(bench.state);
    expect([log.length, log.at(-1)?.index]).toEqual([Math.min(32, logTailMax), 32]);
    expect(v.parse(detailSchema, detail).slots.at(-1)).not.toHaveProperty('tentative');
    const short = new PbftTestBench({ switches: ['tentative-execution'] });
    short.prePrepare(0, 1, batch(1));
    short.prepare([2], 0, 1, batch(1));
    expect(v.parse(detailSchema, pbft.summarize(short.state).detail).slots).toMatchObject([
      { tentative: true },
    ]);
  });

  test('a late vote shows only under its own kind and view', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    const late = [
      prepare(r(3), 0, 1, batch(1)),
      prepare(r(2), 0, 1, batch(1)),
      commit(r(2), 4, 1, batch(1)),
    ];
    for (const one of late)
      bench.step({ type: 'unverified', from: one.signer, message: messageWith(one) });
    expect(slot(bench)).toMatchObject({ prepares: { late: [2, 3] }, commits: none });
  });
});

test.each<[PbftMessage, number | null, string, boolean, string]>([
  [
    { type: 'PRE-PREPARE', statement: prePrepare(2, 1, []), batch: [] },
    2,
    'request',
    true,
    'PRE-PREPARE',
  ],
  [messageWith(prepare(r(0), 2, 1, [])), 2, 'granted', true, 'PREPARE'],
  [messageWith(commit(r(0), 2, 1, [])), 2, 'granted', true, 'COMMIT'],
  [messageWith(viewChange(r(0), 2)), 2, 'request', true, 'view change'],
  [newViewMessage(2), 2, 'request', true, 'view change'],
  [messageWith(checkpoint(r(0), 2, unknownDigest)), null, 'granted', false, 'checkpoint'],
  [{ type: 'REQUEST', requests: [] }, null, 'request', true, 'client'],
  [statusMessage({ view: 2 }), 2, 'request', false, 'help'],
  [{ type: 'DECIDED', batch: [], commits: [] }, null, 'request', true, 'help'],
  [{ type: 'BATCH', n: 1, batch: [] }, null, 'request', true, 'help'],
  [{ type: 'FETCH-BATCH', n: 1, digest: unknownDigest }, null, 'request', false, 'help'],
  [{ type: 'STABLE', checkpoints: [] }, null, 'request', true, 'help'],
  [
    { type: 'FETCH-DECIDED', stable: 0, executed: 0, size: anySize, takesState: false },
    null,
    'request',
    false,
    'help',
  ],
  [{ type: 'FETCH', n: 1, pieces: [] }, null, 'request', false, 'help'],
  [{ type: 'STATE', checkpoints: [], pieces: [] }, null, 'request', true, 'help'],
  [{ type: 'DATA', n: 1, piece: 0, data: '' }, null, 'request', true, 'help'],
])('screens draw and count $type', (message, ...expected) => {
  const [term, shape, heavy, counted] = expected;
  expect(pbft.summarizeMessage(message)).toEqual({ name: message.type, term, shape, heavy });
  expect(counts.createClassifier().classify(r(1), message)).toBe(counted);
  expect([...counts.kinds, ...counts.overheadKinds]).toContainEqual({
    id: counted,
    title: expect.stringMatching(/./),
  });
});

test('a vote counts once for each kind, receiver and slot, and then as repeated', () => {
  const sorter = counts.createClassifier();
  const votes = [
    [1, prepare, 40],
    [2, prepare, 40],
    [1, commit, 40],
    [1, prepare, 1],
    [1, prepare, 40],
  ] as const;
  const sorted = votes.map(([to, vote, n]) =>
    sorter.classify(r(to), messageWith(vote(r(0), 0, n, []))),
  );
  expect(sorted).toEqual(['PREPARE', 'PREPARE', 'COMMIT', 'PREPARE', 'again']);
  expect(counts.overheadKinds.map(({ id }) => id)).toContain('again');
});

test('a proposal that is passed on in answer to a STATUS counts as repeated', () => {
  const sorter = counts.createClassifier();
  const proposal = { type: 'PRE-PREPARE', statement: prePrepare(0, 1, []), batch: [] } as const;
  sorter.beginStep({ from: r(1), message: statusMessage({ view: 0 }) });
  expect(sorter.classify(r(1), proposal)).toBe('again');
  sorter.beginStep(null);
  expect(sorter.classify(r(2), proposal)).toBe('PRE-PREPARE');
});
