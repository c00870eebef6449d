/** [I16] How a violation is shown if few values are written again and again: few rows, with counts. */
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import {
  checkLinearizability,
  type HistoryOperation,
} from '#protocols/shared/checking/linearizability/index.ts';
import { formatWitness } from '#protocols/shared/checking/linearizability/text.ts';
import {
  cas,
  del,
  answeredOp,
  get,
  isLinearizableByBruteForce,
  generateHistory,
  ok,
  put,
  pendingOp,
} from '../../../fixtures/histories.ts';
import { bySuiteSize } from '../../../../setup/suite-size.ts';

const colours = ['red', 'blue', 'teal'];

/** Three people write three colours in turn, one every 10 ms from 0; `more` operations are added. */
function workshop(writes: number, ...more: HistoryOperation[]): HistoryOperation[] {
  const turns = Array.from({ length: writes }, (_, i) => {
    const colour = colours[i % 3] as string;
    return answeredOp(`client ${i % 3}`, [10 * i, 10 * i + 5], put(colour), ok(colour));
  });
  return [...turns, ...more];
}

/** Between the writes `i` and `i + 1`. */
const after = (i: number): [number, number] => [10 * i + 7, 10 * i + 8];

function violationOf(history: readonly HistoryOperation[]) {
  const verdict = checkLinearizability(history);
  if (verdict.verdict !== 'violation') throw new Error(`the verdict is ${verdict.verdict}`);
  return verdict;
}

describe('one answer that cannot be explained', () => {
  const blue = answeredOp('late', after(2_999), get, ok('blue'));
  test.each<[string, HistoryOperation[], HistoryOperation]>([
    ['a stale read at the end of 3,000 writes', workshop(3_000), blue],
    ['of 8,000', workshop(8_000), answeredOp('late', after(7_999), get, ok('red'))],
    ['at the beginning', workshop(3_000), answeredOp('late', after(2), get, ok('red'))],
    ['in the middle', workshop(3_000), answeredOp('late', after(1_500), get, ok('teal'))],
    [
      'a compare-and-swap from an overwritten value',
      workshop(3_000),
      answeredOp('b', after(2_999), cas('red', 'x'), ok('x')),
    ],
    [
      'a deletion that found an old value',
      workshop(3_000),
      answeredOp('b', after(2_999), del, ok('red')),
    ],
    ['a key that is suddenly empty', workshop(3_000), answeredOp('b', after(2_999), get, ok(null))],
    ['a value that nobody wrote', workshop(3_000), answeredOp('b', after(1_000), get, ok('plum'))],
    [
      'one value for everything, and one deletion that nobody noticed',
      Array.from({ length: 3_000 }, (_, i) =>
        i === 1_500
          ? answeredOp('b', [10 * i, 10 * i + 5], del, ok('red'))
          : answeredOp('a', [10 * i, 10 * i + 5], i % 2 ? get : put('red'), ok('red')),
      ),
      answeredOp('b', [-5, -4], get, ok('red')),
    ],
  ])('%s', (_title, history, wrong) => {
    const { witness, others, unexplained } = violationOf([...history, wrong]);
    expect(unexplained).toBe(wrong);
    expect(witness.length).toBeLessThanOrEqual(3);
    expect(others).toBe(0);
    expect(isLinearizableByBruteForce(witness)).toBe(false);
  });

  test('the text says how often the value was written, and that it was overwritten since', () => {
    expect(formatWitness(violationOf(workshop(3_000, blue)))).toBe(
      [
        'No order of these operations explains every answer for the key "x":',
        '  client 1  29980–29985  put "blue"  → done    (the last of 1000 that wrote "blue")',
        '  client 2  29990–29995  put "teal"  → done',
        '  late      29997–29998  get         → "blue"  ← cannot be explained',
      ].join('\n'),
    );
  });

  test('on one of several keys', () => {
    const elsewhere = workshop(1_000).map((operation) => {
      return { ...operation, command: { ...operation.command, key: 'y' } as Command };
    });
    const { key, unexplained } = violationOf([...elsewhere, ...workshop(3_000, blue)]);
    expect([key, unexplained]).toEqual(['x', blue]);
  });

  test('among many concurrent operations, some without an answer', () => {
    const history = generateHistory({
      seed: 4,
      count: 3_000,
      atOnce: 8,
      lostPercent: 0.2,
      values: 3,
    });
    const end = Math.max(...history.map(({ answeredAt }) => answeredAt ?? 0));
    const last = [
      answeredOp('a', [end + 1, end + 2], put('plum'), ok('plum')),
      answeredOp('a', [end + 3, end + 4], put('lime'), ok('lime')),
      answeredOp('b', [end + 5, end + 6], get, ok('plum')),
    ];
    expect(violationOf([...history, ...last]).witness).toEqual(last);
  });
});

describe('writes without an answer can each explain one read', () => {
  /** `lost` writes of blue are never answered, and `stale` reads find blue although red was written since. */
  const withStale = (lost: number, stale: number) => [
    ...Array.from({ length: lost }, (_, i) => pendingOp(`lost ${i}`, 10 * i, put('blue'))),
    ...Array.from({ length: stale }, (_, i) =>
      answeredOp('late', after(300 * (i + 1)), get, ok('blue')),
    ),
  ];

  test.each([0, 1, 2, 10])('%i of them explain as many reads', (lost) => {
    expect(checkLinearizability(workshop(3_600, ...withStale(lost, lost)))).toEqual({
      verdict: 'ok',
    });
  });

  test.each(bySuiteSize({ quick: [0, 2], full: [0, 1, 2, 5, 10] }))(
    '%i of them do not explain one more read',
    (lost) => {
      const history = workshop(3_600, ...withStale(lost, lost + 1));
      const { witness, times, others, unexplained } = violationOf(history);
      expect(unexplained).toBe(history.at(-1));
      expect(witness.length).toBeLessThanOrEqual(20);
      expect(others).toBe(0);
      const count = (of: (operation: HistoryOperation) => boolean) =>
        witness.reduce((sum, operation, i) => (of(operation) ? sum + (times[i] ?? 0) : sum), 0);
      expect(count(({ result }) => result === null)).toBe(lost);
      expect(count(({ command }) => command.op === 'get')).toBe(lost + 1);
    },
  );
});

test('a search that ends early never reports a false violation', () => {
  const seeds = bySuiteSize({ quick: 400, full: 1_500 });
  const seen = new Set<string>();
  for (let seed = 0; seed < seeds; seed++) {
    const history = generateHistory({ seed, count: 6, atOnce: 3, lostPercent: 20, values: 2 });
    const changed = history.map((operation) =>
      operation.command.op === 'get' && operation.result
        ? { ...operation, result: ok('1') }
        : operation,
    );
    const { verdict } = checkLinearizability(changed, { stepsMax: 20 });
    seen.add(verdict);
    expect(['unknown', isLinearizableByBruteForce(changed) ? 'ok' : 'violation']).toContain(
      verdict,
    );
  }
  expect([...seen].sort()).toEqual(['ok', 'unknown', 'violation']);
});
