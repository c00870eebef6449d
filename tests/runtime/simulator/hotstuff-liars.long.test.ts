/** Liars in HotStuff. Up to f do no lasting harm. More can cause a fork, and forensics names them. */
import { describe, expect, test } from 'vitest';
import {
  quietWorld,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { runSeed, type RunOutcome } from '#runtime/simulator/run.ts';
import { putRequestSteps } from './fixtures.ts';
import { runScriptExpectingLies, startLieStep } from './checked-runs.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

interface Played extends Partial<ScriptWorld> {
  readonly protocol?: ProtocolName;
  readonly checkers?: 'on' | 'off';
}

function play(steps: ScriptStep[], until: number, more: Played = {}): RunOutcome {
  const { protocol = 'hotstuff', checkers = 'on', ...drawn } = more;
  const world = { ...quietWorld, nodes: 4, ...drawn };
  const ordered = [...steps].sort((a, b) => a.at - b.at);
  const script = { title: '', protocol, bug: null, world, steps: ordered, until };
  return runScriptExpectingLies({ harness: harnessOf(protocol), checkers }, script);
}

const rooms: readonly ProtocolName[] = ['hotstuff', 'jolteon', 'basichotstuff'];

test.each(rooms)('%s: every listed lie is on the menu; HB14 is G10', (protocol) => {
  const listed = Array.from({ length: 21 }, (_, i) => (i + 1 === 14 ? 'G10' : `HB${i + 1}`));
  expect(harnessOf(protocol).behaviours.map(({ id }) => id)).toEqual(
    expect.arrayContaining(listed),
  );
});

describe.each(sampleProtocols(rooms))('%s: two liars of four', (protocol) => {
  const both = { with: [0, 3] };
  const apart: ScriptStep = { type: 'cut', at: 0, from: [1], to: [2], bothWays: true };

  test('[BH13, HB15] twins between two separated replicas: the commits fork', () => {
    const twins = [0, 3].map((i) => startLieStep(i, 'HB15', { to: [2], ...both }));
    const plan = [...twins, apart, ...putRequestSteps(8)];
    // Without forensics, which ends a run at the first certificates that conflict.
    const world = { ...quietWorld, nodes: 4, clients: 4 };
    const script = { title: '', protocol, bug: null, world, steps: plan, until: 12_000 };
    const playback = playbackOf(script, harnessOf(protocol));
    const { simulation } = playback;
    simulation.start();
    while (playback.next <= script.until && !simulation.monitor.violation) playback.runNext();
    expect(simulation.monitor.violation?.id).toMatch(/^CI[1278]$/);
    const { forensics } = play(plan, 12_000, { protocol, clients: 4, checkers: 'off' });
    expect(forensics).toMatchObject({ fork: { verdict: 'liars' }, convicted: 2, framed: [] });
  });
});

describe.each(sampleProtocols(rooms))('%s: in seeds', (protocol) => {
  const harness = harnessOf(protocol);

  test('[V2] two liars of four: no honest replica is convicted, and the liars behind a fork are named', () => {
    let convicted = 0;
    for (let seed = 1; seed <= bySuiteSize({ quick: 8, full: 20 }); seed++) {
      const options = { seed, nodes: 4, liars: 2, mode: 'safety', eventsMax: 500 } as const;
      const { violation, forensics } = runSeed({ harness }, options);
      expect(violation, `seed ${seed}`).toBeNull();
      convicted += forensics?.convicted ?? 0;
    }
    expect(convicted).toBeGreaterThan(0);
  });
});
