/** A trace has the variables of each replica, and reading them never changes the run. */
import { describe, expect, test } from 'vitest';
import { traceFileRun } from '#features/own-code/judge/judge.ts';
import type { JudgedRun } from '#features/own-code/judge/run-schema.ts';
import type { RunTraceStep } from '#features/own-code/judge/run-trace.ts';
import { formatValue } from '#features/own-code/ui/code/run/format-values.ts';
import { sandbox } from '../../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../../../setup/suite-size.ts';
import { correctRaftFiles } from '../files/index.ts';

const run: JudgedRun = { stage: 1, replicas: 3, seed: 0, steps: [{ type: 'wait', replica: 1 }] };

/** `top` is line 1, and `onTimer` is line 2. The timer ends the step with a new term. */
const play = (top: string, onTimer = '') =>
  traceFileRun(
    sandbox,
    `${top}
    function onTimer() { ${onTimer}
      term = 1; }
    let term = 0;
    const status = () => ({ role: 'follower', term, leader: null });
    setTimer('t', 300, 600);`,
    run,
  );

const valuesOf = (step: RunTraceStep | undefined): Record<string, string> =>
  Object.fromEntries(
    present(present(step).variableChanges)
      .filter(({ name }) => name !== 'term')
      .map(({ name, value }) => [name, formatValue(value)]),
  );

test('every kind of declaration and of value is shown, and no function', () => {
  const { start } = play(
    `export const { a, b: [c] } = { a: 'x', b: [null] }; for (var i = 0; i < 2; i++); let f = () => 1;
    const set = new Set([1, 2]), map = new Map([[2, { next: 1 }]]), sparse = [], byId = { 2: true };
    sparse[2] = 5; const deep = { inner: { n: 1 } }; deep.self = deep;
    const saved = disk({ log: [{ term: 3, command: null }] }); const { log } = saved;
    class Node { #secret = 7; static count = 1; open = [1]; run() {} } const node = new Node();`,
  );
  expect(valuesOf(start[0])).toEqual({
    a: "'x'",
    c: 'null',
    i: '2',
    set: '{1, 2}',
    map: '{2: {next: 1}}',
    sparse: '[2: 5]',
    byId: '{2: true}',
    'deep.inner.n': '1',
    'deep.self': 'same as deep',
    'saved.log': '[t3]',
    log: 'same as saved.log',
    'Node.count': '1',
    'node.open': '[1]',
    'node.#secret': '7',
  });
});

test('a step has only what changed, with the line that wrote it, also through another name', () => {
  const { steps } = play(
    'const peers = new Map([[2, { match: 0 }]]); let same = 1, state: object = { old: 1 };',
    'same = 1; const peer = peers.get(2);\npeer.match++;\nstate = { fresh: 1 };',
  );
  expect(present(steps[0]).variableChanges).toMatchObject([
    { name: 'peers', value: { items: ['2: {match: 1}'] }, line: 3 },
    { name: 'state.fresh', line: 4 },
    { name: 'term', line: 5 },
    { name: 'state.old', value: null, line: 4 },
  ]);
});

test('an error has the variables as they were, without those that are not declared yet', () => {
  const { start, decision } = play('let index = 0; index -= 1;\ncommit(index, null);');
  expect(present(start[0]).variableChanges).toMatchObject([
    { name: 'index', value: { items: ['-1'] } },
  ]);
  expect(decision).toEqual({ replica: 1, step: -1, line: 2, variables: ['index'] });
});

test('reading calls no getter, no toJSON and no trap of a Proxy', () => {
  const { steps, failure } = play(
    `let calls = 0; const count = () => ++calls, trap = (t, k) => (count(), t[k]);
    const a = { get b() { return count(); }, toJSON: count, toString: count, n: 1 };
    const p = new Proxy({ n: 2 }, { get: trap, ownKeys: trap, getPrototypeOf: trap });`,
    'calls += 10;',
  );
  expect(failure).toBeNull();
  expect(valuesOf(steps[0])).toEqual({ calls: '10' });
});

describe('a file that attacks the reading loses its variables, and its run stays the same', () => {
  const attacks = [
    `if (typeof $synodLog === 'function') throw 1;`,
    `Object.prototype.toJSON = function () { return 'variables' in this ? { variables: [{ name: 1 }], events: [] } : this; };`,
    `const s = new Set(); Object.getPrototypeOf(s.values()).next = () => { for (;;); };`,
  ];
  test.each(bySuiteSize({ quick: attacks.slice(0, 2), full: attacks }))('%s', (attack) => {
    const { steps, failure } = play(attack);
    expect(failure).toBeNull();
    expect(steps).toMatchObject([{ variableChanges: null, replicas: [{ term: 1 }, {}, {}] }]);
  });
});

test('large and deep values are cut', () => {
  const { start } = play(
    `const list = Array(1000).fill(0), far = [], text = 'x'.repeat(1000), ring = []; far[1e9] = 1; ring.push(ring, [[[[1]]]]);`,
  );
  expect(valuesOf(start[0])).toEqual({
    list: '[992 more, 0, 0, 0, 0, 0, 0, 0, 0]',
    far: '[999999993 more, 1000000000: 1]',
    text: `'${'x'.repeat(39)}…'`,
    ring: '[…, [[…]]]',
  });
});

test('logging leaves the meaning of unusual code as it is', () => {
  const { start } = play(
    `class A { constructor(public n: number) {} f() { return this.n } }
    class B extends A { constructor() { super(2) } f() { return super.f() + 1 } }
    const kinds = { B }, none = null; enum E { X, Y } let x = 1, y = 2;
    function* g({ k = x }, ...rest) { yield k; yield* rest }
    const results = (() => { const o = { x, [y]: 3, z: 1 }; [x, o.x] = [y, 5]; ({ y } = { y: 9 }); delete o?.z
      out: for (const k in o) { switch (k) { case'2': continue out; default: x++ } }
      try { none.a } catch (y) { x += 10 }
      return[new kinds.B().f(), none?.a.b, (x, o).x, typeof missing, [...g({}, E.Y)], String.raw\`\${y}\`, 'z' in o] })();`,
  );
  expect(valuesOf(start[0])).toMatchObject({
    results: "[3, undefined, 5, 'undefined', [13, 1], '9', false]",
  });
});

if (isFullSize) {
  test.each(correctRaftFiles)('$name has its variables in all steps of a healing', ({ source }) => {
    const { steps, failure } = traceFileRun(sandbox, source, {
      stage: 5,
      replicas: 3,
      seed: 0,
      steps: [{ type: 'heal', among: [1, 2, 3] }],
    });
    expect(failure).toBeNull();
    expect(present(steps.at(-1)).variableChanges).toBeInstanceOf(Array);
  });
}
