/** The order of phases, the size of what a replica hands on, and the silence of one that has stopped. */
import { expect, test } from 'vitest';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import { executedAbove } from '#protocols/hotstuff/execution.ts';
import * as rules from '#protocols/hotstuff/rules.ts';
import { r } from '../fixtures/ids.ts';
import { Bench, notesOf, sentOf } from './bench.ts';
import { five, four, grow, having, one, stopped, three, two } from './situations.ts';
import { timeout, timeoutMessage } from './statements.ts';

test('[HI5] each phase is later than exactly those before it', () => {
  const phases = ['generic', 'prepare', 'pre-commit', 'commit'] as const;
  for (const [i, phase] of phases.entries()) {
    const earlier = phases.filter((other) => rules.isLaterPhase(phase, other));
    expect(earlier, phase).toEqual(phases.slice(0, i));
  }
});

test('[C20] a certificate of timeouts has a quorum of them, however many have come', () => {
  const { state } = new Bench();
  for (const by of [0, 1, 2, 3]) state.timeouts.set(r(by), timeout(by, 1));
  expect(rules.timeoutsWith(1, state)).toHaveLength(3);
});

test('with phases, a proposal proves everything that its leader has committed', () => {
  const { state } = having(one, two, three, four, five);
  expect(basicRules.provenCommittedHeight(state.committed, state)).toBe(2);
});

test('[A1] a replica that has stopped signing joins no timeout, and enters no view by them', () => {
  const bench = stopped();
  const { view } = bench.state;
  for (const by of [0, 1, 3]) bench.state.timeouts.set(r(by), timeout(by, view));
  const effects = bench.receive(timeoutMessage(0, view), r(0));
  expect([sentOf(effects, 'TIMEOUT'), notesOf(effects), bench.state.view]).toEqual([[], [], view]);
});

test('[K11] a replica reports only its newest 1,024 executed blocks', () => {
  const bench = new Bench({ options: { checkpointEvery: 2_000 } });
  grow(bench, 1_030);
  const told = executedAbove(bench.state, 0);
  expect([told.length, told.at(-1)?.n]).toEqual([1_024, 1_027]);
});
