/** What screens show of a PBFT replica. Tests replica 1 of four alone, a backup in view 0. */
import { expect, test } from 'vitest';
import { r } from '../fixtures/ids.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { digestOf } from '#protocols/slots/messages.ts';
import { detailOf } from '#protocols/pbft/summary.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import { Bench } from './bench.ts';
import { batch, carrying, certificate, commit, prepare, viewChange } from './statements.ts';

const slot = (bench: Bench) => detailOf(pbft.summarize(bench.state))?.slots[0];
const none = { counted: [], early: [], late: [], conflicting: [] };

test('[P9] votes that arrive before the proposal are shown as early, by the voter’s place', () => {
  const bench = new Bench();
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
  const bench = new Bench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(1));
  expect(slot(bench)).toMatchObject({
    prePrepared: true,
    text: 'put x=1',
    prepares: { ...none, counted: [1, 2] },
    commits: { ...none, counted: [1] },
    executed: false,
  });
  bench.commit([0, 3], 0, 1, batch(1));
  expect(slot(bench)).toMatchObject({ commits: { ...none, counted: [0, 1, 3] }, executed: true });
});

test('[P17] a batch that a new primary proposes again without having it is not shown as a null request', () => {
  const bench = new Bench();
  bench.step({ type: 'request', requests: batch(1) });
  bench.timeout('request');
  const prepared = [certificate(0, 2, batch(7))];
  bench.receive(carrying(viewChange(r(2), 1, { prepared })));
  bench.receive(carrying(viewChange(r(3), 1)));
  const summary = pbft.summarize(bench.state);
  const slots = detailOf(summary)?.slots ?? [];
  const digest = `#${digestOf(batch(7)).slice(0, 8)}`;
  expect(slots.slice(0, 2)).toMatchObject([
    { n: 1, view: 1, text: '' },
    { n: 2, view: 1, text: digest, missing: true },
  ]);
  expect(slots[0]).not.toHaveProperty('missing');
  expect(summary.log.slice(0, 2)).toMatchObject([
    { kind: 'noop' },
    { kind: 'command', text: digest },
  ]);
});

test('[PS8] a vote for another digest in the same view conflicts; one of a later view is only early', () => {
  const bench = new Bench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(2));
  bench.receive(carrying(prepare(r(3), 5, 1, batch(2))));
  bench.receive(carrying(commit(r(3), 0, 1, batch(2))));
  expect(slot(bench)).toMatchObject({
    prepares: { counted: [1], early: [3], late: [], conflicting: [2] },
    commits: { ...none, conflicting: [3] },
  });
});

test('[P7, P9] votes that were not needed are shown as late, and do not count', () => {
  const bench = new Bench();
  bench.prePrepare(0, 1, batch(1));
  bench.prepare([2], 0, 1, batch(1));
  bench.commit([0, 2], 0, 1, batch(1));
  const unverified = (by: number, message: PbftMessage) =>
    bench.step({ type: 'unverified', from: r(by), message });
  unverified(3, carrying(prepare(r(3), 0, 1, batch(1))));
  for (let i = 0; i < 2; i++) unverified(3, carrying(commit(r(3), 0, 1, batch(1))));
  expect(slot(bench)).toMatchObject({
    prepares: { ...none, counted: [1, 2], late: [3] },
    commits: { ...none, counted: [0, 1, 2], late: [3] },
  });
  expect(bench.state.slots.get(1)?.late).toHaveLength(2);
});
