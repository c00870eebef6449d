/** The invariants under random faults, and the planted bugs. `npm run lab -- fuzz-printer` runs more of the same. */
import { expect, test } from 'vitest';
import { printingBugs } from '#features/printer/simulation/bugs.ts';
import { runPrinterFuzz } from '#features/printer/simulation/fuzz-run.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

test.each(bySuiteSize({ quick: ['raft'] as const, full: protocolRows(logProtocols) }))(
  '[LKI1 to LKI8] hold under %s with all faults',
  (protocol) => {
    const harness = harnessOf(protocol);
    const outcomes = bySuiteSize({ quick: [1], full: [1, 2, 3] }).map((seed) =>
      runPrinterFuzz({
        harness,
        nodes: 4,
        seed,
        eventsMax: bySuiteSize({ quick: 2_000, full: 6_000 }),
      }),
    );
    expect(outcomes.flatMap(({ violation }) => violation ?? [])).toEqual([]);
    expect(Math.max(...outcomes.map(({ takeoverTtls }) => takeoverTtls ?? 0))).toBeGreaterThan(0);
    expect(Math.max(...outcomes.map(({ counts }) => counts.takes))).toBeGreaterThan(0);
  },
);

/** Where the search for a bug begins, if not at seed 1. */
const firstSeeds: Readonly<Record<string, number>> = {
  'lease-from-answer': 9,
  'lease-without-margin': 30,
  'same-beat': 13,
  'printer-asks': 8,
};

if (isFullSize) {
  test('[LKI5] the watch of a removed replica may be ahead after a restart', () => {
    const options = { harness: harnessOf('raft'), nodes: 4, seed: 191_523_444, eventsMax: 10_000 };
    const { violation, takeoverTtls } = runPrinterFuzz(options);
    expect(violation).toBeNull();
    expect(takeoverTtls).toBeGreaterThan(0);
  });

  test.each(printingBugs)('random faults find $name by $breaks', (bug) => {
    const { protocol, nodes } = bug.cluster ?? ({ protocol: 'raft', nodes: 4 } as const);
    const options = { harness: harnessOf(protocol), nodes, eventsMax: 10_000, bug };
    let seed = firstSeeds[bug.name] ?? 1;
    while (seed < 100 && runPrinterFuzz({ ...options, seed }).violation?.id !== bug.breaks) seed++;
    expect(seed).toBeLessThan(100);
  });
}
