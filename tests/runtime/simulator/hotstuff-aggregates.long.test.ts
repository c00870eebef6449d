/** HotStuff with aggregate certificates in the simulator: the same protocol, and the same forensics. */
import { describe, expect, test } from 'vitest';
import { quietWorld, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { RunOutcome } from '#runtime/simulator/run.ts';
import { putRequestSteps } from './fixtures.ts';
import { present } from '../../setup/present.ts';
import { runScriptExpectingLies, startLieStep } from './checked-runs.ts';

const switches = ['aggregate-certificates'];

function play(
  protocol: ProtocolName,
  steps: ScriptStep[],
  checkers: 'on' | 'off' = 'on',
): RunOutcome {
  const network = { ...quietWorld.network, delayMean: 3, lossPerMille: 20 };
  const world = { ...quietWorld, nodes: 4, network, switches };
  const ordered = [...steps].sort((a, b) => a.at - b.at);
  const script = { title: '', protocol, bug: null, world, steps: ordered, until: 8_000 };
  return runScriptExpectingLies({ harness: harnessOf(protocol), checkers }, script);
}

const healed = (core: number[]): ScriptStep => ({ type: 'heal', at: 6_000, core });

describe.each(sampleProtocols(['hotstuff', 'jolteon', 'basichotstuff']))('%s', (protocol) => {
  test('commits without a violation', () => {
    const outcome = play(protocol, [...putRequestSteps(20), healed([0, 1, 2, 3])]);
    expect(outcome.violation).toBeNull();
    expect(outcome.commits).toBeGreaterThanOrEqual(20);
  });

  test.each(['HB19', 'HB10', 'HB2'])('[%s] one of four lies, and the others commit', (what) => {
    const outcome = play(protocol, [
      startLieStep(1, what),
      ...putRequestSteps(20),
      healed([0, 2, 3]),
    ]);
    expect(outcome.violation).toBeNull();
    expect(outcome.commits).toBeGreaterThanOrEqual(20);

    expect(present(outcome.forensics).framed).toEqual([]);
    expect('E17' in present(outcome.forensics).evidence).toBe(what === 'HB19');
  });
});
