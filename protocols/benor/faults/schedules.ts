/** Schedules that freeze the clocks and deliver one vote at a time, selected by its content. */
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
} from '#protocols/shared/checking/schedule.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { Vote } from '../messages.ts';
import { byzantineSwitch } from '../setting.ts';
import { benOrLie } from './lie-ids.ts';

/** The script actions of one tick. */
export type TickActions = ScriptAction | readonly ScriptAction[];

/** Builds a script that freezes the clocks, and then runs one item of `moves` every 100 ticks, from tick 100 on. */
export function manualScript(
  title: string,
  { nodes, switches = [] }: { readonly nodes: number; readonly switches?: string[] },
  moves: readonly TickActions[],
): Script {
  const all = [{ type: 'freeze' } as const, ...moves];
  const steps = all.flatMap((move, i) => stepsAt(100 * i, ...[move].flat()));
  const world = { ...quietWorld, nodes, clients: nodes, switches };
  return { title, protocol: 'benor', bug: null, world, steps, until: 100 * all.length };
}

export const deliverAll: ScriptAction = { type: 'deliverAll' };

/** Gives machine i the input `values[i]`, or no input if that is `null`. */
export const presetInputs = (...values: readonly (Bit | null)[]): ScriptAction[] =>
  values.flatMap((value, machine) => (value === null ? [] : { type: 'propose', machine, value }));

/** Fixes the next coin flips of machine i to `all[i]`. */
export const presetFlips = (...all: readonly Bit[][]): ScriptAction[] =>
  all.map((values, machine) => ({ type: 'flips', machine, values }));

/** Delivers to machine i the vote of `senders[i]`, or nothing if that is `null`. */
export const deliverVotes = (
  type: Vote['kind'],
  phase: number,
  senders: (number | null)[],
): ScriptAction[] =>
  senders.flatMap((from, to) =>
    from === null ? [] : { type: 'pick', from, to, where: { type, phase }, fate: 'deliver' },
  );

/** One phase among three replicas: the first two get the third's votes, and the third gets the first's. */
export const splitVotePhase = (phase: number): TickActions[] => [
  deliverVotes('REPORT', phase, [2, 2, 0]),
  deliverVotes('PROPOSAL', phase, [2, 2, 0]),
];

const startLie = (id: string): ScriptAction => ({
  type: 'turn',
  machine: 5,
  behaviour: { what: id, to: [1, 2, 3, 4], with: [], when: null },
});

/** S6 equivocates: tea to S1, soup to the others. All links from S1 are cut, and so is the link from S5 to S1. */
export const oneLiarOfSixScript = manualScript(
  'One liar of six, and the thresholds for crashes',
  { nodes: 6, switches: [byzantineSwitch] },
  [
    [
      startLie(benOrLie.equivocateReport),
      startLie(benOrLie.equivocateProposal),
      ...presetFlips([1], [1], [1], [1], [1], [1]),
      { type: 'cut', from: [0], to: [1, 2, 3, 4, 5], bothWays: false },
      { type: 'cut', from: [4], to: [0], bothWays: false },
      ...presetInputs(0, 0, 0, 1, 1, 1),
    ],
    deliverAll,
  ],
);
