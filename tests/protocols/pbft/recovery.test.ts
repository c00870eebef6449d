/** What a replica of PBFT reads back from its disk, and what it repeats. Replica 1 of four, K = 2. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { noteLines, sendLines } from '../fixtures/format-effects.ts';
import { PbftTestBench } from './test-bench.ts';
import {
  benchInView,
  benchInViewChange,
  narrowWindowOptions,
  benchStableAtTwo,
  stoppedBench,
} from './fixtures.ts';
import { batch, certificate } from './statements.ts';

const toAll = (type: string): string => `${type} to 0 1 2 3`;

describe('[P22] after a crash a replica', () => {
  const again = ({ disk, state: { self } }: PbftTestBench): PbftTestBench =>
    new PbftTestBench({ ...narrowWindowOptions, self, disk });
  const asking = 'STATUS to 0 2 3';

  test('reports what it has, repeats its votes of the current view, and asks around', () => {
    const bench = benchStableAtTwo(3);
    bench.prePrepare(0, 4, batch(4));
    const { startEffects } = again(bench);
    expect(noteLines(startEffects)).toContain('recovered slots=2 stable=2 view=0');
    expect(sendLines(startEffects)).toEqual([
      ...['PREPARE', 'COMMIT', 'PREPARE'].map(toAll),
      asking,
    ]);
  });

  test('refuses a second proposal for a slot that it had accepted', () => {
    const bench = new PbftTestBench();
    bench.prePrepare(0, 1, batch(1));
    expect(noteLines(again(bench).prePrepare(0, 1, batch(2)))).toEqual([
      'prePrepareRefused from=0 n=1 reason=second-digest view=0',
    ]);
  });

  test('repeats no vote of an earlier view and none for a missing batch, and keeps its certificates', () => {
    const bench = new PbftTestBench(narrowWindowOptions);
    bench.decide(2, batch(2));
    const restarted = again(benchInView(2, { prepared: [certificate(0, 1, batch(1))] }, bench));
    expect(sendLines(restarted.startEffects)).toEqual([asking]);
    expect(restarted.state).toMatchObject({ view: 2, isViewActive: true, ownViewChange: null });
    expect(restarted.state.slots.get(2)).toMatchObject({
      prePrepare: null,
      preparedCertificate: { prePrepare: { body: { view: 0 } } },
    });
  });

  test('repeats as primary its NEW-VIEW and the pre-prepares of that view only', () => {
    const bench = benchInView(1, {}, new PbftTestBench(narrowWindowOptions));
    for (const seq of [1, 2]) bench.request(seq);
    benchInView(5, {}, bench);
    expect(sendLines(again(bench).startEffects)).toEqual([
      toAll('NEW-VIEW'),
      toAll('PRE-PREPARE'),
      asking,
    ]);
  });

  test('is not active if it had left a later view than 0', () => {
    const { state } = again(
      benchInViewChange(benchInView(2, {}, new PbftTestBench(narrowWindowOptions))),
    );
    expect(state).toMatchObject({ view: 3, isViewActive: false, ownViewChange: { view: 3 } });
  });

  test('stays stopped', () => {
    const { startEffects, state } = again(stoppedBench());
    expect([sendLines(startEffects), state.stopReason]).toEqual([
      [],
      expect.stringContaining('another state'),
    ]);
  });

  test.each<[string, string, Json]>([
    ['a view without its VIEW-CHANGE or NEW-VIEW', 'view', 2],
    ['a slot outside the window', 'batch/0000000000000009/a', []],
    ['another state than its checkpoint names', 'stable/0000000000000000', '{}'],
    ...[
      'view',
      'viewChange',
      'newView',
      'newViewSaid',
      'executed',
      'pre/3',
      'prepared/3',
      'batch/3/a',
    ].map((key): [string, string, Json] => [`a damaged ${key}`, key, 'damaged']),
  ])('signs nothing if its disk has %s', (_what, key, value) => {
    const { startEffects, state } = new PbftTestBench({
      ...narrowWindowOptions,
      disk: new Map(benchStableAtTwo().disk).set(key, value),
    });
    expect([sendLines(startEffects), state.stopReason]).toEqual([
      [],
      expect.stringContaining('the disk'),
    ]);
  });

  test('signs again if the state that it took for damaged loads after all', () => {
    const stoppedOn = (disk: ReadonlyMap<string, Json>) =>
      new PbftTestBench({
        ...narrowWindowOptions,
        disk: new Map(disk).set('stopped', corruptionError('stable')),
      }).state.stopReason;
    expect(stoppedOn(benchStableAtTwo().disk)).toBeNull();
    expect(stoppedOn(new Map())).toContain('the disk');
  });

  test('must be started first, and once', () => {
    expect(() =>
      new PbftTestBench().step({ type: 'start', durable: new Map(), incarnation: 2 }),
    ).toThrow('start');
  });
});
