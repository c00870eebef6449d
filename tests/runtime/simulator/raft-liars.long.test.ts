/** A single liar breaks Raft. Each lie violates another invariant, which the checkers name. */
import { describe, expect, test } from 'vitest';
import type { ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { RunOutcome } from '#runtime/simulator/run.ts';
import { raftHarness, runRaftScript, putRequestSteps } from './fixtures.ts';
import { nonEmpty } from '../../setup/present.ts';
import { startLieStep } from './checked-runs.ts';

const cut = (at: number, from: number[], to: number[]): ScriptStep => ({
  type: 'cut',
  at,
  from,
  to,
  bothWays: true,
});
const mend = (at: number, from: number[], to: number[]): ScriptStep => ({
  type: 'mend',
  at,
  from,
  to,
});
const crash = (at: number, machine: number): ScriptStep => ({
  type: 'crash',
  at,
  machine,
  write: 'kept',
});
const heal = (at: number, core: number[]): ScriptStep => ({ type: 'heal', at, core });
/** Makes `machine` the leader: its clock runs fast, so it becomes a candidate first. */
const leads = (machine: number): ScriptStep => ({
  type: 'drift',
  at: 0,
  machine,
  millionths: 900_000,
});
const inTime = (steps: ScriptStep[]): ScriptStep[] => [...steps].sort((a, b) => a.at - b.at);

interface Attack {
  readonly id: string;
  readonly title: string;
  readonly breaks: readonly string[];
  readonly steps: ScriptStep[];
  readonly until?: number;
  readonly world?: Partial<ScriptWorld>;
}

const five = { nodes: 5 };

const attacks: readonly Attack[] = [
  {
    id: 'RB1',
    title: 'a false leader overwrites committed entries',
    breaks: ['I4', 'I5', 'I6', 'I7', 'A1'],
    steps: [leads(1), startLieStep(0, 'RB1'), ...putRequestSteps(10)],
  },
  {
    id: 'RB11',
    title: 'a false leader makes a follower execute another command',
    breaks: ['I4', 'I5', 'I6', 'I7', 'A1'],
    steps: [leads(1), startLieStep(0, 'RB11'), ...putRequestSteps(10)],
  },
  {
    id: 'RB2',
    title: 'two votes in one term elect two leaders',
    breaks: ['I1'],
    steps: [startLieStep(0, 'RB2'), cut(0, [1], [2]), ...putRequestSteps(5)],
  },
  {
    id: 'RB3',
    title: 'an acknowledged but unstored entry is committed on too few disks',
    breaks: ['I6'],
    steps: [leads(1), startLieStep(0, 'RB3'), cut(900, [1], [2]), ...putRequestSteps(10)],
  },
  {
    id: 'RB4',
    title: 'a stale candidate wins, and committed entries are lost',
    breaks: ['I4', 'I5', 'I6', 'I7', 'A1'],
    steps: inTime([
      leads(1),
      cut(1_000, [0], [1, 2]),
      startLieStep(0, 'RB4', {}, 1_000),
      ...putRequestSteps(10),
      crash(1_600, 1),
      mend(1_601, [0], [2]),
      { type: 'drift', at: 1_602, machine: 0, millionths: 900_000 },
    ]),
  },
  {
    id: 'RB5',
    title: 'a leader gives different entries for one index and term',
    breaks: ['I3', 'I5'],
    steps: [leads(0), startLieStep(0, 'RB5', { to: [1] }), ...putRequestSteps(10)],
  },
  {
    id: 'RB6',
    title: 'a leader commits entries without a majority',
    breaks: ['I6'],
    steps: [
      leads(0),
      startLieStep(0, 'RB6', { to: [1] }),
      cut(1_020, [0], [2, 3, 4]),
      ...putRequestSteps(10),
    ],
    world: five,
  },
  {
    id: 'RB7',
    title: 'a forged snapshot is installed',
    breaks: ['I5'],
    steps: [leads(1), startLieStep(0, 'RB7', { to: [2] }), ...putRequestSteps(10)],
  },
  {
    id: 'RB8',
    title: 'endless new terms: no leader lasts',
    breaks: ['I17'],
    steps: [startLieStep(0, 'RB8', {}, 900), ...putRequestSteps(10), heal(2_000, [1, 2])],
  },
  {
    id: 'RB9',
    title: 'a client gets a result that nobody executed',
    breaks: ['I14', 'I16'],
    steps: [leads(0), startLieStep(0, 'RB9'), ...putRequestSteps(10)],
  },
  {
    id: 'RB10',
    title: 'elections with a forged permission',
    breaks: ['I17'],
    steps: [startLieStep(0, 'RB10', {}, 900), ...putRequestSteps(10), heal(2_000, [1, 2])],
  },
  {
    id: 'G9',
    title: 'a twin that votes and leads twice',
    breaks: ['I1', 'I3', 'I5', 'A1'],
    steps: [startLieStep(0, 'G9', { to: [2] }), cut(0, [1], [2]), ...putRequestSteps(10)],
  },
  {
    id: 'G10',
    title: 'a voter that forgets its vote and its log elects a leader without committed entries',
    breaks: ['I4', 'I5', 'I7', 'A1'],
    steps: inTime([
      leads(1),
      cut(1_000, [2], [0, 1]),
      ...putRequestSteps(10),
      crash(1_600, 1),
      startLieStep(0, 'G10', {}, 1_600),
      mend(1_601, [2], [0]),
    ]),
  },
  {
    id: 'G13',
    title: 'a leader answers its clients wrongly',
    breaks: ['I16'],
    steps: [leads(0), startLieStep(0, 'G13'), ...putRequestSteps(10)],
  },
  {
    id: 'G16',
    title: 'a huge term: a replica that accepts it can never become a candidate again',
    breaks: ['I17', 'A1'],
    steps: [startLieStep(0, 'G16', {}, 900), ...putRequestSteps(10), heal(2_000, [1, 2])],
  },
];

function run({ steps, until = 6_000, world }: Attack): RunOutcome {
  return runRaftScript(steps, until, world);
}

describe('one liar is enough', () => {
  test.each(attacks)('[$id] $title', (attack) => {
    const { violation } = run(attack);
    expect(attack.breaks).toContain(violation?.id);
    // Without the lie, the same schedule violates nothing.
    const honest = attack.steps.filter(({ type }) => type !== 'turn');
    expect(run({ ...attack, steps: honest }).violation).toBeNull();
  });
});

test('[R42, I10] the match index of a liar that has lost entries may fall', () => {
  const lost = [crash(2_000, 0), { type: 'restart', at: 2_010, machine: 0 } as const];
  const steps = inTime([leads(1), startLieStep(0, 'RB3', {}, 900), ...putRequestSteps(5), ...lost]);
  // With five, the honest followers are a majority of disks.
  const slow = { type: 'slow', at: 0, machine: 0, ticks: 10 } as const;
  const { violation, commits, faults } = runRaftScript([slow, ...steps], 3_000, five);
  expect(violation).toBeNull();
  expect(faults).toMatchObject({ turned: 1, F11: 1 });
  expect(commits).toBeGreaterThan(5);
});

describe('harmless lies', () => {
  test.each(['G1', 'G2', 'G3', 'G4', 'G6', 'G11', 'G12', 'G15', 'G18'])(
    '[%s] no violation, and the others converge',
    (what) => {
      let liesTold = 0;
      for (const liar of [0, 1, 2]) {
        // Requests that arrive together give a liar something to reorder.
        const together = putRequestSteps(4).map((step) => ({ ...step, at: 1_500 }));
        const steps = [
          leads(0),
          startLieStep(liar, what, {}, 900),
          ...putRequestSteps(10),
          ...together,
        ];
        const core = [0, 1, 2, 3, 4].filter((i) => i !== liar);
        // A slow or deaf leader stays leader, so it must crash before the others can converge.
        const end = [crash(2_500, liar), heal(2_600, core)];
        const { violation, commits, lies } = runRaftScript([...steps, ...end], 2_600, five);
        expect(violation, `machine ${liar}`).toBeNull();
        expect(commits).toBeGreaterThan(10);
        liesTold += lies[what] ?? 0;
      }
      expect(liesTold).toBeGreaterThan(0);
    },
  );

  test('a lie that is not on the menu has no effect, and lies can be ended', () => {
    const end: ScriptStep = { type: 'turn', at: 901, machine: 0, behaviour: null };
    const steps = [
      leads(0),
      startLieStep(0, 'RB9', {}, 900),
      end,
      startLieStep(1, 'ZZ1', {}, 902),
      ...putRequestSteps(5),
    ];
    const { violation, commits } = runRaftScript(steps, 3_000);
    expect(violation).toBeNull();
    expect(commits).toBeGreaterThan(5);
  });

  test('[when] a lie starts only in its chosen terms', () => {
    const liesFrom = (from: number) => {
      const steps = [
        leads(0),
        startLieStep(0, 'RB9', { when: { from, until: 9 } }),
        ...putRequestSteps(5),
      ];
      return Object.keys(runRaftScript(steps, 3_000).lies);
    };
    expect(liesFrom(1)).toEqual(['RB9']);
    expect(liesFrom(5)).toEqual([]);
  });
});

test('every lie on the menu has a forecast', () => {
  const { behaviours } = raftHarness;
  expect(new Set(behaviours.map(({ id }) => id)).size).toBe(behaviours.length);
  for (const { title, forecast } of nonEmpty(behaviours)) {
    expect(title.length).toBeGreaterThan(4);
    expect(forecast({ n: 5, f: 0, liarCount: 1 })).toMatch(/\.$/);
  }
});
