/** Building blocks for scripts, and the schedules that provoke planted bugs. */
import { quietWorld, type Script, type Step, type World } from '../../checking/schedule.ts';

export const write = (at: number, client: number, value: string, key = 'lunch'): Step => ({
  ...{ type: 'request', at, client },
  command: { op: 'put', key, value },
});

export const lie = (machine: number, what: string, to: number[] | null = null): Step => ({
  ...{ type: 'turn', at: 0, machine },
  behaviour: { what, to, with: [], when: null },
});

/** Messages from one machine to others wait until tick `ticks`. */
export const slow = (from: number, to: readonly number[], ticks: number): Step[] =>
  to.map((one) => ({ type: 'clog', at: 0, from, to: one, ticks }));

/** Four replicas with a client each. */
export const scriptOf = (
  title: string,
  steps: Step[],
  until: number,
  world: Partial<World> = {},
): Script => ({
  ...{ title, protocol: 'honeybadger', bug: null, steps, until },
  world: { ...quietWorld, nodes: 4, clients: 4, ...world },
});

const healed = (title: string, ...steps: Step[]): Script =>
  scriptOf(title, [...steps, { type: 'heal', at: 500, core: [1, 2, 3] }], 500);

/** HBS3 */
export const twoBatches = healed(
  'a proposer sends two halves two batches',
  lie(0, 'AL1'),
  write(10, 0, 'soup'),
);

/** HBS4 */
export const batchForTwo = healed(
  'a proposer sends its batch and its votes to two of the three others',
  lie(0, 'G2', [3]),
  write(10, 0, 'soup'),
);
