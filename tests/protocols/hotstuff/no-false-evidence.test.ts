/**
 * No framing (V1): the statements of an honest replica are never evidence against it, in any order, even with crashes,
 * restarts, lost writes, timeouts and partitions.
 */
import { expect, test } from 'vitest';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { verificationContextOf } from '../pbft/forensic-statements.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

/** What a watch finds in all messages of a run, in their order and in reverse. */
function overheard(name: ProtocolName, seed: number, nodes: number) {
  const harness = harnessOf(name);
  const rules = harness.protocol.accountability;
  if (!rules) throw new Error(`${name} has no forensics`);
  const said: Signed[] = [];
  const onStatement = (_self: string, statement: Signed) => void said.push(statement);
  const { violation, faults } = runSeed(
    { harness, onStatement },
    { seed, nodes, mode: 'safety', eventsMax: 4_000 },
  );
  const found: Evidence[] = [];
  for (const order of [said, said.toReversed()]) {
    const watch = rules.createWatch(verificationContextOf(nodes));
    for (const statement of order) found.push(...watch.addVerified(statement));
  }
  return { violation, faults, statements: said.length, found };
}

const storms = bySuiteSize({ quick: 2, full: 6 });
const clusters = (['hotstuff', 'jolteon'] as const).flatMap((name) =>
  bySuiteSize({ quick: [4], full: [4, 7] }).map((nodes) => [name, nodes] as const),
);

test.each(clusters)(
  '[V1] %s, %i honest replicas, under random faults: nothing convicts anyone',
  (name, nodes) => {
    let crashes = 0;
    for (let seed = 1; seed <= storms; seed++) {
      const { violation, faults, statements, found } = overheard(name, seed, nodes);
      expect(violation, `seed ${seed}`).toBeNull();
      expect(found, `seed ${seed}`).toEqual([]);
      expect(statements).toBeGreaterThan(200);
      crashes += faults.F11;
    }
    expect(crashes).toBeGreaterThanOrEqual(bySuiteSize({ quick: 1, full: 11 }));
  },
);
