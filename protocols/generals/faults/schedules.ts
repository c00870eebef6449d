/** The scenarios of the README as simulator scripts. Each message takes 0.1 s. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
} from '#protocols/shared/checking/schedule.ts';
import { attack } from '../rules.ts';
import { generalsLie } from './lie-ids.ts';

const generalNames = ['Ana', 'Ben', 'Eva', 'Ida', 'Leo', 'Max', 'Noa'];
export const ana = 0;
export const ben = 1;
export const eva = 2;
export const ida = 3;
export const leo = 4;

export const lie = (
  machine: number,
  lieId: string,
  overrides: Partial<Behaviour> = {},
): ScriptAction => ({
  type: 'turn',
  machine,
  behaviour: { what: lieId, to: null, with: [], when: null, ...overrides },
});

/** Builds a script that injects `faults`, and then lets the commander order an attack at tick 100. */
export function attackWith(
  title: string,
  nodes: number,
  switches: string[],
  faults: readonly ScriptAction[],
): Script {
  const network = { ...quietWorld.network, delayMin: 100 };
  const world = { ...quietWorld, nodes, clients: nodes, switches, network, pace: 'wifi' as const };
  const order = stepsAt(100, { type: 'propose', machine: ana, value: attack });
  return {
    title,
    protocol: 'generals',
    bug: null,
    until: 6_000,
    world: { ...world, names: generalNames.slice(0, nodes) },
    steps: [...stepsAt(0, ...faults), ...order],
  };
}

const collusionLies = [
  lie(ana, generalsLie.collude, { to: [eva], with: [ben] }),
  lie(ben, generalsLie.collude, { to: [eva], with: [ana] }),
];
export const delayLink = (from: number, to: number, ticks = 4_000): ScriptAction => ({
  type: 'clog',
  from,
  to,
  ticks,
});

export const threeGenerals = attackWith(
  'Three generals, and one lies',
  3,
  [],
  [lie(ben, generalsLie.relayOpposite)],
);
export const fourGenerals = attackWith(
  'A fourth general',
  4,
  [],
  [lie(ben, generalsLie.relayOpposite)],
);
export const twoOrders = attackWith(
  'Two signed orders',
  3,
  ['signed'],
  [lie(ana, generalsLie.equivocate)],
);
export const lastRound = attackWith('A lie in the last round', 4, ['signed'], collusionLies);
export const oneMoreRound = attackWith('One more round', 4, ['signed', 'two-liars'], collusionLies);
export const slowNetwork = attackWith(
  'Nobody lies, but the network is slow',
  4,
  [],
  [delayLink(ana, ben), delayLink(eva, ida)],
);
