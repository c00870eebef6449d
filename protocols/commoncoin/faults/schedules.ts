/** Scripts in which the network delivers single messages while time stands still. */
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import {
  movesAfterCoin,
  movesBeforeCoin,
  inputs,
  movesIn,
  attackBehaviour,
  remainingMoves,
} from './attack.ts';
import type { Move } from './cluster.ts';
import { coinLie } from './lie-ids.ts';

const world: ScriptWorld = {
  ...quietWorld,
  pace: 'fast',
  seed: 17,
  nodes: 4,
  clients: 4,
  names: ['Ana', 'Ben', 'Eva', 'Ida'],
};
/** The coins of the first four rounds with the seed above. */
const coins: readonly Bit[] = [1, 0, 1, 0];
const ana = 0;
const ben = 1;
const eva = 2;
const ida = 3;

/** Each part of a script takes this long. A caption is shown at the end of a part. */
export const partTicks = 4_000;
const pick = (move: Move): ScriptAction => ({ type: 'pick', ...move, fate: 'deliver' });
const oneByOne = (moves: readonly Move[]) => moves.map((move) => [pick(move)]);
const inWaves = (round: number) => remainingMoves(round).map((wave) => wave.map(pick));
const proposeAll = (values: readonly Bit[]): ScriptAction[] =>
  values.map((value, machine) => ({ type: 'propose', machine, value }));

/**
 * Builds a script that freezes the network, runs `first`, and then gives each part `partTicks`.
 * @param parts each is a list of moments, each moment a list of actions
 */
function scriptOf(
  title: string,
  first: readonly ScriptAction[],
  parts: readonly ScriptAction[][][],
): Script {
  const steps = parts.flatMap((moveGroups, part) => {
    const spacing = Math.floor(partTicks / (moveGroups.length + 1));
    return moveGroups.flatMap((actions, i) =>
      stepsAt(part * partTicks + (i + 1) * spacing, ...actions),
    );
  });
  const start = stepsAt(0, { type: 'freeze' }, ...first);
  const until = parts.length * partTicks;
  return { title, protocol: 'commoncoin', bug: null, world, steps: [...start, ...steps], until };
}

/** The attack on the coin as a script, with the same deliveries as the adversary of `attack.ts` makes (CCS1). */
export const attack = scriptOf(
  'The attack on the coin: look first, then push the other value',
  [{ type: 'turn', machine: ida, behaviour: attackBehaviour }, ...proposeAll(inputs)],
  coins.flatMap((coin, i) => [
    oneByOne(movesBeforeCoin(i + 1, coins[i - 1] ?? 0)),
    oneByOne(movesAfterCoin(i + 1, coin)),
    inWaves(i + 1),
  ]),
);

const move = movesIn(1);
const deliverTo = (
  receiver: number,
  kind: string,
  senders: readonly number[],
  value?: Bit,
): Move[] => senders.map((sender) => move(sender, receiver, kind, value));
const exchange = (all: readonly number[], kind: string, value?: Bit): Move[] =>
  all.flatMap((receiver) =>
    deliverTo(
      receiver,
      kind,
      all.filter((sender) => sender !== receiver),
      value,
    ),
  );

/** Ana and Ben want tea, Eva and Ida soup. Ana ends the round with tea alone, the others with both values. */
export const leaveSoleValue: readonly Move[][] = [
  [
    ...exchange([eva, ben, ana], 'BVAL', 0),
    ...exchange([ana, ben, eva], 'AUX'),
    ...deliverTo(ana, 'CONF', [ben, eva]),
  ],
  [
    ...exchange([ben, eva, ida], 'BVAL', 1),
    ...deliverTo(ida, 'BVAL', [ben, eva], 0),
    ...deliverTo(ida, 'AUX', [ben, eva]),
    ...exchange([ben, eva, ida], 'CONF'),
    ...deliverTo(ana, 'COIN', [ben]),
    ...exchange([ben, eva, ida], 'COIN'),
  ],
];

/** A run without lies in which only Ana is left with tea alone, and the coin shows soup. */
export const soleValueScript = scriptOf(
  'Only tea is left: why not decide it?',
  proposeAll([0, 0, 1, 1]),
  [
    ...leaveSoleValue.map(oneByOne),
    [[{ type: 'cut', from: [ana], to: [ben, eva, ida], bothWays: true }, { type: 'unfreeze' }]],
  ],
);

/** All want soup, and the first coin share that Ana gets is Ida's invalid one. */
export const falseShare = scriptOf(
  'A false share of the coin',
  [
    {
      type: 'turn',
      machine: ida,
      behaviour: { what: coinLie.falseShare, to: null, with: [], when: null },
    },
    ...proposeAll([1, 1, 1, 1]),
  ],
  [
    ['BVAL', 'AUX', 'CONF'].map((kind) => exchange([ana, ben, eva, ida], kind).map(pick)),
    oneByOne(deliverTo(ana, 'COIN', [ida])),
    [deliverTo(ana, 'COIN', [ben]).map(pick), [{ type: 'unfreeze' }]],
  ],
);
