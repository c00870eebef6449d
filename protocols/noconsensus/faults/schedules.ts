/** The scripts of the scenarios, and one for two writes with equal timestamps. Client i sends its requests to machine i. */
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptAction,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { majoritiesSwitch } from '../rules.ts';

const request = (client: number, command: Command): ScriptAction => ({
  type: 'request',
  client,
  command,
});
const put = (client: number, key: string, value: string) =>
  request(client, { op: 'put', key, value });
const getLunch = (client: number) => request(client, { op: 'get', key: 'lunch' });
const buyCar = (client: number, value: string) =>
  request(client, { op: 'cas', key: 'car', expected: 'for sale', value });

const partitionSides = { from: [0, 1], to: [2, 3, 4] };
const splitNetwork: ScriptAction = { type: 'cut', ...partitionSides, bothWays: true };
const reconnect: ScriptAction = { type: 'mend', ...partitionSides };
const majoritiesWorld = { switches: [majoritiesSwitch.name] };

function scriptOf(
  title: string,
  actions: Readonly<Record<number, readonly ScriptAction[]>>,
  world: Partial<ScriptWorld> = {},
): Script {
  const steps = Object.entries(actions).flatMap(([at, batch]) => stepsAt(Number(at), ...batch));
  const { nodes = 5 } = world;
  return {
    title,
    protocol: 'noconsensus',
    bug: null,
    world: { ...quietWorld, nodes, clients: nodes, ...world },
    steps,
    until: (steps.at(-1)?.at ?? 0) + 400,
  };
}

const writesOnBothSides = {
  10: [splitNetwork],
  20: [put(2, 'lunch', 'soup')],
  40: [put(0, 'lunch', 'pizza')],
};

/** Both sides of a partition write the same key, and the minority side writes last (NCS1). */
export const conflictingWrites = scriptOf('Both sides of a partition write the lunch', {
  ...writesOnBothSides,
  100: [reconnect],
  500: [getLunch(2)],
});

/** One car is put up for sale. Then the network splits, and each side buys it by compare-and-swap (NCS2). */
export const conflictingCas = scriptOf('Both sides of a partition buy the one car', {
  10: [put(0, 'car', 'for sale')],
  30: [splitNetwork],
  40: [buyCar(0, 'sold to S1')],
  60: [buyCar(2, 'sold to S3')],
  100: [reconnect],
});

/** Nothing fails, but the clock of the first writer is ahead (NC2). */
export const clockAhead = scriptOf('A clock that is ahead beats a later write', {
  10: [{ type: 'clock', machine: 0, clock: { rate: 1, offsetMs: 10_000 } }],
  20: [put(0, 'lunch', 'soup')],
  100: [put(2, 'lunch', 'pizza')],
  200: [getLunch(2)],
});

/** The minority side of a partition waits (NCS3). A `link` action also keeps the clients on their sides. */
export const smallerSideWaits = scriptOf(
  'With majorities, the smaller side of a partition waits',
  {
    ...writesOnBothSides,
    10: partitionSides.from.map((machine) => ({
      type: 'link',
      machine,
      peers: partitionSides.to,
      cut: 'both',
      faults: null,
    })),
    1_000: partitionSides.from.map((machine) => ({
      type: 'link',
      machine,
      peers: partitionSides.to,
      cut: null,
      faults: null,
    })),
    2_000: [getLunch(2)],
  },
  majoritiesWorld,
);

/** A later read returns an older value (NCS4). Everything happens before the first repair. */
export const nonMonotonicRead = scriptOf(
  'With majorities, one read finds the new value, and a later read the old one',
  {
    1: [put(0, 'lunch', 'soup')],
    12: [{ type: 'filter', from: 0, to: null, message: 'Write' }, put(0, 'lunch', 'pizza')],
    18: [getLunch(0)],
    30: [{ type: 'cut', from: [0], to: [2], bothWays: true }, getLunch(2)],
  },
  { nodes: 3, ...majoritiesWorld },
);

/** Each chat line's key is its writer and line number, so no writes conflict (NCS5). */
export const conflictFreeChat = scriptOf('Each line of a chat has its own key', {
  10: [splitNetwork],
  20: [put(0, 'S1/1', 'hello'), put(2, 'S3/1', 'anybody?')],
  40: [put(1, 'S2/1', 'lunch?'), put(2, 'S3/2', 'I am here')],
  100: [reconnect],
});

export const sameMillisecondWrites = scriptOf('Two clients write one key in the same millisecond', {
  10: [splitNetwork],
  20: [put(0, 'lunch', 'pizza'), put(2, 'lunch', 'soup')],
  100: [{ type: 'heal', core: [0, 1, 2, 3, 4] }],
});
