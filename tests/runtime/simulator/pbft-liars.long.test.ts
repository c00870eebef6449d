/** Liars in PBFT. Up to f do no lasting harm. More can cause a fork, and forensics names them. */
import { describe, expect, test } from 'vitest';
import {
  quietWorld,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { runSeed, type RunOutcome } from '#runtime/simulator/run.ts';
import { putRequestSteps } from './fixtures.ts';
import { runScriptExpectingLies, startLieStep } from './checked-runs.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const harness = harnessOf('pbft');

function play(
  steps: ScriptStep[],
  until: number,
  more: Partial<ScriptWorld> = {},
  checkers?: 'off',
): RunOutcome {
  const world = { ...quietWorld, nodes: 4, ...more };
  const ordered = [...steps].sort((a, b) => a.at - b.at);
  const script = { title: '', protocol: 'pbft', bug: null, world, steps: ordered, until };
  return runScriptExpectingLies({ harness, checkers: checkers ?? 'on' }, script);
}

const heal = (core: number[]): ScriptStep => ({ type: 'heal', at: 8_000, core });

describe('one liar of four', () => {
  test('[PS8] an equivocating primary: only one proposal can commit, the view changes, E1 names the liar', () => {
    const { violation, commits, forensics, leaders } = play(
      [startLieStep(0, 'PB1', { to: [2, 3] }), ...putRequestSteps(10), heal([1, 2, 3])],
      8_000,
    );
    expect(violation).toBeNull();
    expect(commits).toBeGreaterThanOrEqual(10);
    expect(leaders).toBeGreaterThan(0);
    expect(forensics).toMatchObject({ convicted: 1, framed: [], fork: null });
    expect(forensics?.evidence).toHaveProperty('E1');
  });

  test('[PB13] two silent primaries of seven in a row: timers double, then progress', () => {
    const steps = [0, 1].map((i) => startLieStep(i, 'G1'));
    const { violation, commits } = play(
      [...steps, ...putRequestSteps(10), heal([2, 3, 4, 5, 6])],
      8_000,
      {
        nodes: 7,
      },
    );
    expect(violation).toBeNull();
    expect(commits).toBeGreaterThanOrEqual(10);
  });

  test.each(['PB14', 'PB18', 'G13', 'PB1'])(
    '[%s] with all switches on: clients get no false answers, and all are answered',
    (what) => {
      const switches = harness.protocol.switches.map(({ name }) => name);
      const read = (at: number): ScriptStep => ({ type: 'query', at, client: 0, key: 'k' });
      const steps = [
        startLieStep(0, what),
        ...putRequestSteps(10),
        read(1_100),
        read(3_000),
        heal([1, 2, 3]),
      ];
      const { violation, commits, requests: asked } = play(steps, 8_000, { switches });
      expect(violation).toBeNull();
      expect(asked).toBe(12);
      expect(commits).toBeGreaterThanOrEqual(10);
    },
  );

  test('[G5] a statement in the name of another is refused by all, and accuses nobody', () => {
    const { violation, faults, forensics } = play(
      [startLieStep(1, 'G5'), ...putRequestSteps(5)],
      4_000,
    );
    expect(violation).toBeNull();
    expect(faults.refused).toBeGreaterThan(20);
    expect(forensics).toMatchObject({ convicted: 0 });
  });
});

describe('two liars of four', () => {
  const both = { with: [0, 3] };

  test('[PS36] equivocation and double votes: two honest replicas commit differently', () => {
    const plan = [
      startLieStep(0, 'PB1', { to: [2], ...both }),
      startLieStep(0, 'PB5'),
      startLieStep(3, 'PB5'),
      ...putRequestSteps(5),
    ];
    expect(play(plan, 4_000).violation?.id).toMatch(/^PI[12]$/);
    // The checker would stop at the first violation. Without it, the fork happens, and forensics can investigate.
    const { forensics } = play(plan, 4_000, {}, 'off');
    expect(forensics).toMatchObject({ fork: { verdict: 'liars' }, convicted: 2, framed: [] });
  });

  test('[PB8, E7] a fork across views: the replicas that hid the commit from the new view are named', () => {
    const toTwo = (at: number, message: string): ScriptStep => {
      return { type: 'filter', at, from: null, to: 2, message };
    };
    const { forensics } = play(
      [
        ...[0, 3].flatMap((i) => [startLieStep(i, 'PB8'), startLieStep(i, 'PB5')]),
        ...putRequestSteps(5),
        // Replica 1 commits slot 1 in view 0 with the liars, and is then cut off. Replica 2 does not learn of it.
        ...['PRE-PREPARE', 'PREPARE', 'COMMIT', 'DECIDED'].map((name) => toTwo(0, name)),
        { type: 'cut', at: 1_012, from: [1], to: [0, 2, 3], bothWays: true },
        // In view 2 it is the primary.
        { type: 'unfilter', at: 1_500 },
        toTwo(1_500, 'DECIDED'),
      ],
      12_000,
      {},
      'off',
    );
    expect(forensics).toMatchObject({ fork: { verdict: 'liars' }, convicted: 2, framed: [] });
    expect(Object.keys(forensics?.evidence ?? {})).toEqual(['E7']);
  });

  test('[G13] f + 1 equal lies deceive the client', () => {
    const slow: ScriptStep[] = [1, 2].map((machine) => ({
      type: 'slow',
      at: 0,
      machine,
      ticks: 20,
    }));
    const steps = [startLieStep(0, 'G13'), startLieStep(3, 'G13'), ...slow, ...putRequestSteps(10)];
    expect(play(steps, 4_000).violation?.id).toBe('I16');
  });
});

/** Steps that give all `liars` the lies `what`, with the victims `to`. */
function plot(
  liars: readonly number[],
  to: readonly number[],
  what: readonly string[],
): ScriptStep[] {
  return liars.flatMap((machine) => {
    const others = liars.filter((other) => other !== machine);
    return what.map((id) => startLieStep(machine, id, { to: [...to], with: others }));
  });
}

describe('f + 1 to 2f liars that control the network', () => {
  const sizes = [
    { nodes: 4, liars: [0, 3], half: [1], other: [2] },
    { nodes: 7, liars: [0, 5, 6], half: [1, 2], other: [3, 4] },
    { nodes: 7, liars: [0, 4, 5, 6], half: [1], other: [2, 3] },
  ];
  const apart = (from: number[], to: number[]): ScriptStep => {
    return { type: 'cut', at: 0, from, to, bothWays: true };
  };

  test.each(sizes)(
    '[PB1, PB5, V2] $nodes replicas, liars $liars: a fork in one view, and only they are named',
    ({ nodes, liars, half, other }) => {
      const steps = [
        ...plot(liars, half, ['PB1', 'PB5']),
        apart(half, other),
        ...putRequestSteps(3),
      ];
      const { violation, forensics } = play(steps, 4_000, { nodes }, 'off');
      expect(violation).toBeNull();
      expect(forensics?.fork).toMatchObject({ verdict: 'liars', isAcross: false });
      expect(forensics?.convicted).toBeGreaterThanOrEqual(Math.floor((nodes - 1) / 3) + 1);
      expect(forensics?.framed).toEqual([]);
    },
  );

  test.each(sizes)(
    '[PB21, E7, V2] $nodes replicas, liars $liars: a fork across views, and only they are named',
    ({ nodes, liars, half, other }) => {
      const what = ['PB2', 'PB5', 'PB21'];
      const asked = putRequestSteps(20).map((step) => ({
        ...step,
        client: step.at % 100 === 0 ? 0 : 1,
      }));
      const steps = [...plot(liars, other, what), apart(half, other), ...asked] as ScriptStep[];
      const { violation, forensics } = play(steps, 6_000, { nodes, clients: nodes }, 'off');
      expect(violation).toBeNull();
      expect(forensics?.fork).toMatchObject({ verdict: 'liars', isAcross: true });
      expect(forensics?.convicted).toBeGreaterThanOrEqual(Math.floor((nodes - 1) / 3) + 1);
      expect(forensics?.framed).toEqual([]);
      expect(Object.keys(forensics?.evidence ?? {})).toContain('E7');
    },
  );
});

describe('in seeds', () => {
  const rooms = [
    [2, 4],
    [3, 7],
    [4, 7],
  ] as const;
  test.each(bySuiteSize({ quick: rooms.slice(0, 1), full: [...rooms] }))(
    '[V2] %i liars of %i: no honest replica is convicted, and the liars behind a fork are named',
    (liars, nodes) => {
      let forks = 0;
      // About one run in fifteen has a fork.
      for (
        let seed = 1;
        seed <= bySuiteSize({ quick: 1, full: 10, release: 30 }) || (forks === 0 && seed <= 200);
        seed++
      ) {
        const options = { seed, nodes, liars, mode: 'safety', eventsMax: 400 } as const;
        const { violation, forensics } = runSeed({ harness }, options);
        expect(violation, `seed ${seed}`).toBeNull();
        if (forensics?.fork) forks++;
      }
      expect(forks).toBeGreaterThan(0);
    },
  );
});
