/** The agreement with a common coin in the simulator: counts, the law of its rounds, and lies. */
import { expect, test } from 'vitest';
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import type { CoinNote } from '#protocols/commoncoin/events.ts';
import type { CoinMessage } from '#protocols/commoncoin/messages.ts';
import { counts } from '#protocols/commoncoin/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const harness = harnessOf('commoncoin');
const proposing = (values: readonly Bit[]): ScriptAction[] =>
  values.map((value, machine) => ({ type: 'propose', machine, value }));

function play(steps: Script['steps'], until: number, world: Partial<ScriptWorld> = {}) {
  const sent: CoinMessage[] = [];
  const notes: CoinNote[] = [];
  const trace = (event: TraceEvent<unknown, unknown>): void => {
    for (const effect of (event as TraceEvent<CoinMessage, CoinNote>).effects) {
      if (effect.type === 'note') notes.push(effect.note);
      if (effect.type !== 'send') continue;
      for (const to of effect.to) if (to !== event.replica) sent.push(effect.message);
    }
  };
  const script = { title: '', protocol: 'commoncoin', bug: null, steps, until };
  const outcome = runScript(
    { harness, trace },
    { ...script, world: { ...quietWorld, nodes: 4, ...world } },
  );
  expect(outcome.violation).toBeNull();
  return { ...outcome, sent, notes };
}

test.each([4, 7, 10])(
  'a round takes 5n(n − 1) messages with both values, else 4n(n − 1): n = %i',
  (n) => {
    const inputs = Array.from({ length: n }, (_, i) => (i % 2) as Bit);
    const { sent, notes } = play(stepsAt(0, ...proposing(inputs)), 250, { nodes: n, seed: 17 });
    const rounds = Math.max(
      ...notes.map((note) => (note.note === 'instanceDecided' ? note.phase : 0)),
    );
    const [mixed, equal] = counts.formulas.map(({ perDecision }) => perDecision(n));
    const countOf = (round: number) => {
      const found: Record<string, number> = {};
      for (const message of sent) {
        if (message.type === 'AGAIN' || message.statement.body.round !== round) continue;
        found[message.type] = (found[message.type] ?? 0) + 1;
      }
      return found;
    };
    expect(rounds).toBeGreaterThan(1);
    expect(countOf(1)).toEqual(mixed);
    for (let round = 2; round < rounds; round++) expect(countOf(round)).toEqual(equal);
    expect(countOf(rounds)).toEqual({ ...equal, DECIDED: n * (n - 1) });
    expect(sent).toHaveLength((4 * rounds + 2) * n * (n - 1));
  },
);

test('[CCI7] with equal inputs, round r decides with a chance of 2^-r, whatever the order of messages', () => {
  const instances = bySuiteSize({ quick: 160, full: 400 });
  const ticks = 1_500;
  const steps = Array.from({ length: instances }, (_, i) =>
    stepsAt(i * ticks, ...proposing([1, 1, 1, 1])),
  ).flat();
  const network = { ...quietWorld.network, delayMin: 0, delayMean: 10 };
  const { notes } = play(steps, instances * ticks, { network });
  const rounds = new Map<number, number>();
  for (const note of notes) {
    if (note.note === 'instanceDecided' && !rounds.has(note.instance))
      rounds.set(note.instance, note.phase);
  }
  expect(rounds.size).toBe(instances);
  let chiSquare = 0;
  for (const round of [1, 2, 3, 4, 5, 6]) {
    // The last class has all later rounds too.
    const expected = instances / 2 ** Math.min(round, 5);
    const seen = [...rounds.values()].filter((one) => Math.min(one, 6) === round).length;
    chiSquare += (seen - expected) ** 2 / expected;
  }
  // With five degrees of freedom, chance exceeds this once in 10^6 runs.
  expect(chiSquare).toBeLessThan(35.9);
});

test.each([
  ['CL1', []],
  ['CL2', ['E2']],
  ['CL3', ['E17']],
  ['CL4', []],
  ['CL5', ['E2']],
  ['CL6', ['E2']],
])('[%s] one liar of four changes no decision, and leaves the evidence %j', (what, kinds) => {
  const makeByzantine: ScriptAction = {
    type: 'turn',
    machine: 0,
    behaviour: { what, to: null, with: [], when: null },
  };
  const steps = [0, 1, 2, 3].flatMap((i) => stepsAt(2_000 * i, ...proposing([0, 1, 0, 1])));
  const network = { ...quietWorld.network, delayMean: 5 };
  const { commits, lies, forensics } = play([...stepsAt(0, makeByzantine), ...steps], 8_000, {
    network,
  });
  expect(commits).toBe(4);
  expect(lies[what]).toBeGreaterThan(0);
  expect(Object.keys(present(forensics).evidence)).toEqual(kinds);
});
