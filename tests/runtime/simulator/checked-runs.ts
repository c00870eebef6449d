/**
 * Simulated runs that prove that something happened. A cluster that decides nothing violates no invariant, and a lie
 * that is never told does no harm.
 */
import { expect } from 'vitest';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import {
  runScript,
  runSeed,
  type SimulationRunOptions,
  type RunOutcome,
  type SeedRunOptions,
} from '#runtime/simulator/run.ts';

/** From tick `at` on, `machine` tells the lie `what`. */
export function startLieStep(
  machine: number,
  what: string,
  more: Partial<Behaviour> = {},
  at = 0,
): ScriptStep {
  return {
    type: 'turn',
    at,
    machine,
    behaviour: { what, to: null, with: [], when: null, ...more },
  };
}

/** Plays a script, and fails unless each of its lies changed, added or withheld a message. */
export function runScriptExpectingLies(options: SimulationRunOptions, script: Script): RunOutcome {
  const outcome = runScript(options, script);
  const lies = script.steps.flatMap((step) =>
    step.type === 'turn' ? (step.behaviour?.what ?? []) : [],
  );
  expect(
    lies.filter((what) => !outcome.lies[what]),
    'lies that were never told',
  ).toEqual([]);
  return outcome;
}

export const sumOverOutcomes = (
  outcomes: readonly RunOutcome[],
  countOf: (outcome: RunOutcome) => number,
): number => outcomes.reduce((sum, outcome) => sum + countOf(outcome), 0);

const sumOf = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((sum, count) => sum + count, 0);

/**
 * Runs seeds with random faults. Fails if one violates an invariant. Also fails unless, in all of them together, faults
 * happened, something was decided, and lies were told if any plan asks for liars.
 */
export function expectSafeRuns(
  harness: AnyHarness,
  plans: readonly SeedRunOptions[],
): RunOutcome[] {
  const outcomes = plans.map((plan) => {
    const outcome = runSeed({ harness }, plan);
    expect(outcome.violation, JSON.stringify(plan)).toBeNull();
    return outcome;
  });
  expect({
    hasFaults: sumOverOutcomes(outcomes, ({ faults }) => sumOf(faults) - faults.turned) > 0,
    hasDecisions: sumOverOutcomes(outcomes, ({ commits }) => commits) > 0,
    hasLies: sumOverOutcomes(outcomes, ({ lies }) => sumOf(lies)) > 0,
  }).toEqual({ hasFaults: true, hasDecisions: true, hasLies: plans.some(({ liars }) => liars) });
  return outcomes;
}

/** The seeds 1 to `count`. */
export const seedsUpTo = (count: number): number[] =>
  Array.from({ length: count }, (_, i) => i + 1);

/** The smallest cluster that tolerates a liar; `null` if none does. Ben-Or needs a switch for that. */
export function smallestClusterForOneLiar({
  protocol,
  liarsTolerated,
}: AnyHarness): { nodes: number; switches: string[] } | null {
  for (const switches of [[], ...protocol.switches.map(({ name }) => [name])]) {
    const nodes = [4, 5, 6].find((n) => liarsTolerated(n, switches) > 0);
    if (nodes) return { nodes, switches };
  }
  return null;
}
