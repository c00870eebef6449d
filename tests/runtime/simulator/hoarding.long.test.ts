/** Liars that keep certificates to themselves (G24), and the demand for answers after liars have fallen silent. */
import { expect, test } from 'vitest';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { isValidNewView } from '#protocols/pbft/rules.ts';
import type { PbftState } from '#protocols/pbft/state.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { quietWorld, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { expectSafeRuns, seedsUpTo, startLieStep } from './checked-runs.ts';
import { putRequestSteps } from './fixtures.ts';

const liar = 1;

function scriptOf(protocol: ProtocolName, steps: ScriptStep[], seed = 1, switches: string[] = []) {
  const world = { ...quietWorld, seed, nodes: 4, switches };
  return { title: 'a test', protocol, bug: null, world, steps, until: 6_000 };
}

/** What honest machines get from the liar while machine 3 is cut off and returns, each with the liar's state at that time. */
function* arrivalsOf<M, S>(protocol: ProtocolName, seed: number, switches: string[] = []) {
  const sides = { from: [3], to: [0, 1, 2] };
  const steps: ScriptStep[] = [
    startLieStep(liar, genericLie.hoard, { to: [3] }),
    { type: 'cut', at: 0, ...sides, bothWays: true },
    ...putRequestSteps(3),
    { type: 'mend', at: 4_000, ...sides },
  ];
  const script = scriptOf(protocol, steps, seed, switches);
  const arrived: { to: number; message: M }[] = [];
  const playback = playbackOf(script, harnessOf(protocol), {
    checkers: 'off',
    arrived({ from, to, packet }) {
      if (from !== liar || packet.type !== 'envelope') return;
      arrived.push(...packet.envelope.messages.map((message) => ({ to, message: message as M })));
    },
  });
  const { simulation } = playback;
  simulation.start();
  while (playback.next <= script.until) {
    playback.runNext();
    const state = simulation.machines[liar]?.state as S;
    for (const arrival of arrived.splice(0)) yield { ...arrival, state };
  }
  expect(simulation.counts.refused, 'malformed or forged messages').toBe(0);
}

/** Returns a function that records a value under a key, and tells whether that key has had another value. */
function createConflictFinder(): (key: string, value: unknown) => boolean {
  const first = new Map<string, string>();
  return (key, value) => {
    if (!first.has(key)) first.set(key, JSON.stringify(value));
    return first.get(key) !== JSON.stringify(value);
  };
}

test('a PBFT liar shows a certificate views later, and signs two proposals and two valid NEW-VIEWs', () => {
  const seen = new Set<string>();
  for (const seed of seedsUpTo(6)) {
    const conflicts = createConflictFinder();
    const emptyViews: number[] = [];
    for (const { message, state } of arrivalsOf<PbftMessage, PbftState>('pbft', seed)) {
      if (message.type === 'VIEW-CHANGE') {
        const { view, prepared } = message.statement.body;
        if (prepared.length === 0) emptyViews.push(view);
        const since = prepared[0]?.prePrepare.body.view ?? Infinity;
        if (emptyViews.some((empty) => since < empty && empty < view)) seen.add('late certificate');
      } else if (message.type === 'PRE-PREPARE') {
        const { view, n, digest } = message.statement.body;
        if (conflicts(`${view} ${n}`, digest)) seen.add('two proposals');
      } else if (message.type === 'NEW-VIEW') {
        if (!isValidNewView(message.statement, state.setting)) seen.add('an invalid new view');
        const { view, prePrepares } = message.statement.body;
        if (conflicts(`${view}`, prePrepares.length)) seen.add('two new views');
      }
    }
  }
  expect(seen).toEqual(new Set(['late certificate', 'two proposals', 'two new views']));
});

test.each([
  ['hotstuff', ['linear-view-change']],
  ['basichotstuff', ['linear-view-change']],
  ['jolteon', []],
] as const)('a liar of %s hides a QC and a TC, and shows them later', (protocol, switches) => {
  const seen = new Set<string>();
  for (const seed of seedsUpTo(6)) {
    const hidden = new Set<string>();
    const arrivals = arrivalsOf<HotStuffMessage, HotStuffState>(protocol, seed, [...switches]);
    for (const { to, message, state } of arrivals) {
      if (!('sync' in message)) continue;
      const views = (of: Pick<HotStuffState, 'highQC' | 'highTC'>) => ({
        QC: of.highQC.view,
        TC: of.highTC?.[0]?.body.view ?? 0,
      });
      for (const kind of ['QC', 'TC'] as const) {
        const shown = views(message.sync)[kind];
        const held = views(state)[kind];
        // An honest timeout carries the highest certificates of the views before its own.
        if (message.type === 'TIMEOUT' && shown < held && held < message.statement.body.view)
          hidden.add(`${to} ${kind} ${held}`);
        if (hidden.has(`${to} ${kind} ${shown}`)) seen.add(kind);
      }
    }
  }
  expect(seen).toEqual(new Set(['QC', 'TC']));
});

test.each(['pbft', 'hotstuff', 'basichotstuff', 'jolteon'] as const)(
  '%s answers beside a liar that hoards, and after it has fallen silent',
  (protocol) => {
    const plan = { nodes: 4, liars: 1, mode: 'liveness', eventsMax: 1_000 } as const;
    const seeds = seedsUpTo(bySuiteSize({ quick: 1, full: 3 }));
    const plans = seeds.map((seed) => ({ ...plan, seed, tactics: ['quiet', 'hoard'] as const }));
    for (const { lies } of nonEmpty(expectSafeRuns(harnessOf(protocol), plans)))
      expect(Object.keys(lies)).toContain(genericLie.silentToAll);
  },
);

test('[I17] a cluster that answers only with the votes of a liar fails once the liar is silent', () => {
  const violationOf = (silencesLiars: boolean) => {
    const steps: ScriptStep[] = [
      startLieStep(liar, genericLie.flood),
      { type: 'crash', at: 0, machine: 3, write: 'lost' },
      ...putRequestSteps(1),
      { type: 'heal', at: 1_001, core: [0, 2], silencesLiars },
    ];
    return runScript({ harness: harnessOf('pbft') }, scriptOf('pbft', steps)).violation;
  };
  expect(violationOf(false)).toBeNull();
  expect(violationOf(true)).toMatchObject({
    id: 'I17',
    text: expect.stringContaining('a client waits'),
  });
});
