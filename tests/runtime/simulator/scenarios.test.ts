/** Listed scenarios that need a network. Every step and all histories are checked, and the cluster must converge. */
import { expect, test } from 'vitest';
import { quietWorld, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { runRaftScript, putRequestSteps } from './fixtures.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const heal: ScriptStep = { type: 'heal', at: 8_000, core: [0, 1, 2] };

test.each([1, 2, 3, 4, 5])(
  '[RS38] links are clogged one by one and freed in another order: %i',
  (turn) => {
    const links = [0, 1, 2].flatMap((from) => [0, 1, 2].map((to) => ({ from, to })));
    const between = links.filter(({ from, to }) => from !== to);
    const clogs = between.map((link, i): ScriptStep => {
      const at = 2_000 + 200 * i;
      const freeAt = 4_000 + 300 * ((i * 5 + turn) % between.length);
      return { type: 'clog', at, ...link, ticks: freeAt - at };
    });
    const steps = [...putRequestSteps(100), ...clogs].sort((a, b) => a.at - b.at);
    const { violation, commits, faults } = runRaftScript([...steps, heal], heal.at, { seed: turn });
    expect(violation).toBeNull();
    expect(faults.F5).toBe(between.length);
    expect(commits).toBeGreaterThanOrEqual(100);
  },
);

test.each(Array.from({ length: bySuiteSize({ quick: 3, full: 12 }) }, (_, i) => i + 1))(
  '[RS39] three nodes, 3 of 10 packets lost, 5 duplicated, reordered: linearizable, exactly once: seed %i',
  (seed) => {
    const steps = Array.from({ length: 120 }, (_, i): ScriptStep => {
      const at = 1_000 + 40 * i;
      const client = i % 3;
      const key = `k${i % 2}`;
      if (i % 4 === 3) return { type: 'query', at, client, key };
      return { type: 'request', at, client, command: { op: 'put', key, value: String(i) } };
    });
    const network = {
      ...quietWorld.network,
      delayMean: 30,
      lossPerMille: 300,
      repeatPerMille: 500,
    };
    const { violation, faults } = runRaftScript([...steps, heal], heal.at, {
      seed,
      clients: 3,
      network,
    });
    expect(violation).toBeNull();
    expect(faults.F2).toBeGreaterThan(300);
    expect(faults.F3).toBeGreaterThan(300);
    expect(faults.F4).toBeGreaterThan(100);
  },
);
