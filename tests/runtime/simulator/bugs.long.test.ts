/** The descriptions of Raft's planted bugs, and the shrinking of scripts. */
import { expect, test } from 'vitest';
import { runScript, runSeed } from '#runtime/simulator/run.ts';
import { shrinkScript } from '#runtime/simulator/shrink.ts';
import { traceLinesOf } from '#runtime/simulator/campaign.ts';
import { raftBugNamed, raftHarness } from './fixtures.ts';
import { nonEmpty, present } from '../../setup/present.ts';

test('every bug has a unique name and a source', () => {
  const { bugs } = raftHarness;
  expect(new Set(bugs.map(({ name }) => name)).size).toBe(bugs.length);
  expect(bugs.length).toBeGreaterThanOrEqual(25);
  for (const { name, title, seenIn } of nonEmpty(bugs)) {
    expect(name).toMatch(/^[a-z-]+$/);
    expect(title.length).toBeGreaterThan(20);
    expect(seenIn).not.toBe('');
  }
});

test('a failing run is shrunk to a script that fails in the same way', () => {
  const options = { harness: raftHarness, bug: raftBugNamed('log-not-compared') };
  const { violation, world, steps, ticks } = runSeed(options, {
    seed: 15,
    nodes: 3,
    mode: 'safety',
    eventsMax: 20_000,
  });
  const script = { title: '', protocol: 'raft', bug: null, world, steps: [...steps], until: ticks };
  const shrunk = shrinkScript(options, script, { eventsMax: 1_000_000 });
  expect(shrunk.outcome.violation?.id).toBe(present(violation).id);
  expect(shrunk.script.steps.length).toBeLessThan(steps.length / 2);
  expect(runScript(options, shrunk.script).violation).toEqual(shrunk.outcome.violation);
  expect(traceLinesOf(options, shrunk.script).length).toBeGreaterThan(3);
});
