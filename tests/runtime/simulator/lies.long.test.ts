/** The lies of every protocol are really told. Where the protocol tolerates a liar, the others decide all the same. */
import { describe, expect, test } from 'vitest';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { runScript, runSeed, type RunOutcome } from '#runtime/simulator/run.ts';
import { protocolsWithLies, harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { smallestClusterForOneLiar, seedsUpTo, startLieStep } from './checked-runs.ts';
import { harnessWithOnlyLie } from './every-lie.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

/** Who lies, and who is cut off for a while, so that leaders change and a replica must catch up. */
interface Situation {
  readonly liar: number;
  readonly away: number;
  /** All requests come at once, so that a liar has something to reorder, and the cut ends before any timeout. */
  readonly isBurst?: true;
  /** The others restart before the cut ends. They then lack old decisions, and can give only a state. */
  readonly needsState?: true;
}

const usualSituations: readonly Situation[] = [
  { liar: 0, away: 3 },
  { liar: 1, away: 0 },
];

/** Tried only for a lie that the usual situations give no occasion for. */
const furtherSituations: readonly Situation[] = [
  { liar: 0, away: 3, isBurst: true },
  { liar: 1, away: 3, isBurst: true },
  { liar: 0, away: 1 },
  { liar: 2, away: 0 },
  { liar: 1, away: 3 },
  { liar: 2, away: 3 },
  { liar: 3, away: 0 },
  { liar: 2, away: 1, needsState: true },
];

const writes = 12;
const instances = 3;
const healedAt = 4_000;

function workOf(name: ProtocolName, machines: readonly number[], gap: number): ScriptStep[] {
  if (harnessOf(name).protocol.instances) {
    return Array.from({ length: instances }, (_, i) =>
      machines.flatMap((machine) =>
        stepsAt(10 + 1_295 * i, { type: 'propose', machine, value: machine % 2 ? 1 : 0 }),
      ),
    ).flat();
  }
  return Array.from({ length: writes }, (_, i) => ({
    type: 'request',
    at: 1_000 + gap * i,
    client: i % 4,
    command: { op: 'put', key: 'k', value: String(i) },
  }));
}

function scriptOf(name: ProtocolName, what: string, situation: Situation): Script {
  const { liar, away, isBurst, needsState } = situation;
  const harness = harnessOf(name);
  const { nodes, switches } = smallestClusterForOneLiar(harness) ?? { nodes: 4, switches: [] };
  const machines = Array.from({ length: nodes }, (_, i) => i);
  const without = (one: number) => machines.filter((i) => i !== one);
  const steps = [startLieStep(liar, what), ...workOf(name, machines, isBurst ? 0 : 75)];
  // In the synchronous model, a replica that is cut off would be a second faulty one.
  const hasFaults = harness.timing !== 'synchronous';
  if (hasFaults) {
    const [cutAt, mendAt] = isBurst ? [990, 1_090] : [1_300, 2_600];
    const ends = { from: [away], to: without(away) };
    steps.push(
      { type: 'cut', at: cutAt, ...ends, bothWays: true },
      { type: 'mend', at: mendAt, ...ends },
    );
  }
  for (const machine of needsState ? without(away) : []) {
    steps.push(
      { type: 'crash', at: 2_400, machine, write: 'kept' },
      { type: 'restart', at: 2_450, machine },
    );
  }
  if (smallestClusterForOneLiar(harness))
    steps.push({ type: 'heal', at: healedAt, core: without(liar) });
  const network = {
    ...quietWorld.network,
    ...(hasFaults && !isBurst && { delayMean: 3, lossPerMille: 20 }),
  };
  const snapshots = { every: 4, kept: 0 };
  const world = { ...quietWorld, nodes, clients: 4, network, snapshots, switches };
  steps.sort((a, b) => a.at - b.at);
  return { title: what, protocol: name, bug: null, world, steps, until: healedAt };
}

/** The exceptions: lies that change no message in these runs. The test fails if one of them does after all. */
function changesNoMessage(name: ProtocolName, what: string): boolean {
  // Without signatures there is no name to forge.
  if (what === 'G5') return !harnessOf(name).protocol.signed;
  // In these runs, a liar under VR or Tendermint never serves a snapshot that it could corrupt.
  if (what === 'G14') return name === 'vr' || name === 'tendermint';
  // These change the liar's disk, its coin, or the batch that it encrypts.
  return ['RB3', 'OL4', 'AL6', 'AL7'].includes(what);
}

/** Whether random faults give the lie an occasion. A few lies wait for a state that no situation above brings. */
function isToldInRandomRuns(name: ProtocolName, what: string): boolean {
  const harness = harnessWithOnlyLie(what, harnessOf(name));
  const room = smallestClusterForOneLiar(harness) ?? { nodes: 3 };
  return seedsUpTo(100).some((seed) => {
    const { lies } = runSeed(
      { harness },
      { ...room, seed, mode: 'safety', eventsMax: 1_500, liars: 1 },
    );
    return what in lies;
  });
}

/** Plays the usual situations, and more until the lie is told. Fails if it never is. */
function runsWith(name: ProtocolName, what: string): RunOutcome[] {
  const play = (situation: Situation) =>
    runScript({ harness: harnessOf(name) }, scriptOf(name, what, situation));
  const isTold = ({ lies }: RunOutcome): boolean => what in lies;
  const outcomes = usualSituations.map(play);
  if (changesNoMessage(name, what)) {
    expect(outcomes.some(isTold), 'the lie was counted').toBe(false);
    return outcomes;
  }
  for (const situation of furtherSituations) {
    if (!outcomes.some(isTold)) outcomes.push(play(situation));
  }
  expect(outcomes.some(isTold) || isToldInRandomRuns(name, what), 'the lie was told').toBe(true);
  return outcomes;
}

describe.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: protocolsWithLies }))(
  '%s',
  (name) => {
    const harness = harnessOf(name);
    const isTolerant = smallestClusterForOneLiar(harness) !== null;
    // The lies that all protocols share begin with G and a digit.
    const own = harness.behaviours.filter(({ id }) => name === 'pbft' || !/^G\d/.test(id));
    const menu = bySuiteSize({ quick: own, full: [...harness.behaviours] });

    test.each(isTolerant ? [] : menu)('$id, $title: is told', ({ id }) => {
      runsWith(name, id);
    });

    test.each(isTolerant ? menu : [])(
      '[V1] $id, $title: is told, does no harm, and leaves only the evidence that its card names',
      ({ id, convictedBy }) => {
        const outcomes = runsWith(name, id);
        for (const { violation, forensics } of nonEmpty(outcomes)) {
          expect(violation).toBeNull();
          expect(convictedBy).toEqual(
            expect.arrayContaining(Object.keys(present(forensics).evidence)),
          );
        }
        const commits = outcomes.map((outcome) => outcome.commits);
        // A commander that lies may give no order at all.
        if (harness.protocol.instances) expect(Math.max(...commits)).toBeGreaterThan(0);
        else expect(Math.min(...commits)).toBeGreaterThanOrEqual(writes);
      },
    );

    // A commander that lies may give no order at all.
    const liar = harness.protocol.instances ? 1 : 0;
    const passesOn = isTolerant && menu.some(({ id }) => id === 'G20');
    test.each(passesOn ? menu : [])('$id copes with the messages that G20 passes on', ({ id }) => {
      const script = scriptOf(name, id, { liar, away: 3 });
      const steps = [startLieStep(liar, 'G20'), ...script.steps];
      const { violation, commits } = runScript({ harness }, { ...script, steps });
      expect(violation).toBeNull();
      expect(commits).toBeGreaterThan(0);
    });
  },
);

const withMalformed = protocolsWithLies.filter((name) =>
  harnessOf(name).behaviours.some(({ id }) => id === 'G6'),
);

test.each(sampleProtocols(withMalformed))(
  '[G6] %s: a malformed message passes through every other lie',
  (protocol) => {
    const harness = harnessOf(protocol);
    const world = { ...quietWorld, nodes: 4, clients: 4 };
    const exceptions = nonEmpty(harness.behaviours).flatMap(({ id }) => {
      const lies = [startLieStep(1, 'G6', { to: [2] }, 990), startLieStep(1, id, {}, 990)];
      const steps = [...lies, ...workOf(protocol, [0, 1, 2, 3], 10).slice(0, 4)];
      const script = { title: id, protocol, bug: null, world, steps, until: 1_500 };
      const { violation } = runScript({ harness }, script);
      return violation?.id === 'K12' ? `${id}: ${violation.text}` : [];
    });
    expect(exceptions).toEqual([]);
  },
);
