/** What a replica of PBFT reads back from its disk, and what it repeats. Replica 1 of four, K = 2. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { notes, sends } from '../fixtures/effects-in-words.ts';
import { Bench } from './bench.ts';
import { inView, leaving, narrow, stableAtTwo, stopped } from './situations.ts';
import { batch, certificate } from './statements.ts';

const toAll = (type: string): string => `${type} to 0 1 2 3`;

describe('[P22] after a crash a replica', () => {
  const again = ({ disk, state: { self } }: Bench): Bench => new Bench({ ...narrow, self, disk });
  const asking = 'STATUS to 0 2 3';

  test('reports what it has, repeats its votes of the current view, and asks around', () => {
    const bench = stableAtTwo(3);
    bench.prePrepare(0, 4, batch(4));
    const { born } = again(bench);
    expect(notes(born)).toContain('recovered slots=2 stable=2 view=0');
    expect(sends(born)).toEqual([...['PREPARE', 'COMMIT', 'PREPARE'].map(toAll), asking]);
  });

  test('refuses a second proposal for a slot that it had accepted', () => {
    const bench = new Bench();
    bench.prePrepare(0, 1, batch(1));
    expect(notes(again(bench).prePrepare(0, 1, batch(2)))).toEqual([
      'prePrepareRefused from=0 n=1 reason=second-digest view=0',
    ]);
  });

  test('repeats no vote of an earlier view and none for a missing batch, and keeps its certificates', () => {
    const bench = new Bench(narrow);
    bench.decide(2, batch(2));
    const restarted = again(inView(2, { prepared: [certificate(0, 1, batch(1))] }, bench));
    expect(sends(restarted.born)).toEqual([asking]);
    expect(restarted.state).toMatchObject({ view: 2, active: true, viewChange: null });
    expect(restarted.state.slots.get(2)).toMatchObject({
      prePrepare: null,
      prepared: { prePrepare: { body: { view: 0 } } },
    });
  });

  test('repeats as primary its NEW-VIEW and the pre-prepares of that view only', () => {
    const bench = inView(1, {}, new Bench(narrow));
    for (const seq of [1, 2]) bench.request(seq);
    inView(5, {}, bench);
    expect(sends(again(bench).born)).toEqual([toAll('NEW-VIEW'), toAll('PRE-PREPARE'), asking]);
  });

  test('is not active if it had left a later view than 0', () => {
    const { state } = again(leaving(inView(2, {}, new Bench(narrow))));
    expect(state).toMatchObject({ view: 3, active: false, viewChange: { view: 3 } });
  });

  test('stays stopped', () => {
    const { born, state } = again(stopped());
    expect([sends(born), state.stopped]).toEqual([[], expect.stringContaining('another state')]);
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
    const { born, state } = new Bench({
      ...narrow,
      disk: new Map(stableAtTwo().disk).set(key, value),
    });
    expect([sends(born), state.stopped]).toEqual([[], expect.stringContaining('the disk')]);
  });

  test('must be started first, and once', () => {
    expect(() => new Bench().step({ type: 'start', durable: new Map(), incarnation: 2 })).toThrow(
      'start',
    );
  });
});
