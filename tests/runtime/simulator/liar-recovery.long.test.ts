/** A person can crash a lying replica, restart it, and stop lying: every lie must leave a replica that still runs. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { protocolsWithLies, harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';
import { startLieStep } from './checked-runs.ts';
import { putRequestSteps } from './fixtures.ts';

test.each(protocolsWithLies)('[K12] %s: each lie can end after a restart', (protocol) => {
  const harness = harnessOf(protocol);
  const work: ScriptAction = harness.protocol.instances
    ? { type: 'propose', machine: 0, value: 1 }
    : { type: 'request', client: 0, command: { op: 'put', key: 'k', value: 'v' } };
  for (const { id: what } of nonEmpty(harness.behaviours)) {
    const behaviour = { what, to: null, with: [], when: null };
    const steps = [
      ...stepsAt(1, { type: 'turn', machine: 0, behaviour }),
      ...stepsAt(2, { type: 'crash', machine: 0, write: 'lost' }, { type: 'restart', machine: 0 }),
      ...stepsAt(3, { type: 'turn', machine: 0, behaviour: null }, work),
    ];
    const world = { ...quietWorld, nodes: 4 };
    const script = { title: what, protocol, bug: null, world, steps, until: 10 };
    const { violation, faults } = runScript({ harness }, script);
    expect([violation, faults.F11], what).toEqual([null, 1]);
  }
});

if (isFullSize) {
  test('[G19] a message whose type was exchanged passes through all other lies', () => {
    const harness = harnessOf('pbft');
    let liesTold = 0;
    const command = { op: 'put', key: 'k', value: 'v' } as const;
    const writes = Array.from({ length: 30 }, (_, i) =>
      stepsAt(10 + 20 * i, { type: 'request', client: 0, command }),
    );
    for (const { id } of nonEmpty(harness.behaviours)) {
      const cut: ScriptAction = { type: 'cut', from: [0], to: [1, 2, 3], bothWays: true };
      const steps = [
        startLieStep(1, 'G19'),
        startLieStep(1, id),
        ...writes.flat(),
        ...stepsAt(600, cut),
      ];
      const world = { ...quietWorld, nodes: 4 };
      const script = { title: id, protocol: 'pbft', bug: null, world, steps, until: 1_500 };
      const { violation, lies } = runScript({ harness }, script);
      expect(violation, id).toBeNull();
      liesTold += lies['G19'] ?? 0;
    }
    expect(liesTold).toBeGreaterThan(harness.behaviours.length);
  });
}

test.each(['pbft', 'hotstuff'] as const)(
  '[G6] %s: a malformed message passes through all other lies',
  (protocol) => {
    const harness = harnessOf(protocol);
    const steps = [
      startLieStep(1, 'G6'),
      ...harness.behaviours.map(({ id }) => startLieStep(1, id)),
      ...putRequestSteps(5),
    ];
    const world = { ...quietWorld, nodes: 4 };
    const { violation, commits, lies } = runScript(
      { harness },
      { title: '', protocol, bug: null, world, steps, until: 4_000 },
    );
    expect(violation).toBeNull();
    expect(commits).toBeGreaterThanOrEqual(5);
    expect(Object.keys(lies)).not.toEqual([]);
  },
);
