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
  picksAfterCoin,
  picksBeforeCoin,
  attackInputs,
  pickBuilderFor,
  attackBehaviour,
  remainingPicks,
} from './attack.ts';
import type { PacketPick } from './cluster.ts';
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
const seededCoins: readonly Bit[] = [1, 0, 1, 0];
const ana = 0;
const ben = 1;
const eva = 2;
const ida = 3;

/** Each part of a script takes this long. A caption is shown at the end of a part. */
export const ticksPerPart = 4_000;
const deliveryOf = (move: PacketPick): ScriptAction => ({ type: 'pick', ...move, fate: 'deliver' });
const deliverOneByOne = (moves: readonly PacketPick[]) => moves.map((move) => [deliveryOf(move)]);
const deliverRestOfRound = (round: number) =>
  remainingPicks(round).map((wave) => wave.map(deliveryOf));
const proposeAll = (values: readonly Bit[]): ScriptAction[] =>
  values.map((value, machine) => ({ type: 'propose', machine, value }));

/**
 * Builds a script that freezes the network, runs `first`, and then gives each part `ticksPerPart`.
 * @param parts each part is a list of action groups; the actions of a group run at the same tick
 */
function scriptOf(
  title: string,
  first: readonly ScriptAction[],
  parts: readonly ScriptAction[][][],
): Script {
  const steps = parts.flatMap((moveGroups, part) => {
    const spacing = Math.floor(ticksPerPart / (moveGroups.length + 1));
    return moveGroups.flatMap((actions, i) =>
      stepsAt(part * ticksPerPart + (i + 1) * spacing, ...actions),
    );
  });
  const start = stepsAt(0, { type: 'freeze' }, ...first);
  const until = parts.length * ticksPerPart;
  return { title, protocol: 'commoncoin', bug: null, world, steps: [...start, ...steps], until };
}

/** The attack on the coin as a script, with the same deliveries as the adversary of `attack.ts` makes (CCS1). */
export const coinAttackScript = scriptOf(
  'The attack on the coin: look first, then push the other value',
  [{ type: 'turn', machine: ida, behaviour: attackBehaviour }, ...proposeAll(attackInputs)],
  seededCoins.flatMap((coin, i) => [
    deliverOneByOne(picksBeforeCoin(i + 1, seededCoins[i - 1] ?? 0)),
    deliverOneByOne(picksAfterCoin(i + 1, coin)),
    deliverRestOfRound(i + 1),
  ]),
);

const move = pickBuilderFor(1);
const deliverTo = (
  receiver: number,
  kind: string,
  senders: readonly number[],
  value?: Bit,
): PacketPick[] => senders.map((sender) => move(sender, receiver, kind, value));
const deliverAmong = (all: readonly number[], kind: string, value?: Bit): PacketPick[] =>
  all.flatMap((receiver) =>
    deliverTo(
      receiver,
      kind,
      all.filter((sender) => sender !== receiver),
      value,
    ),
  );

/** Ana and Ben want tea, Eva and Ida soup. Ana ends the round with tea alone, the others with both values. */
export const soleValuePicks: readonly PacketPick[][] = [
  [
    ...deliverAmong([eva, ben, ana], 'BVAL', 0),
    ...deliverAmong([ana, ben, eva], 'AUX'),
    ...deliverTo(ana, 'CONF', [ben, eva]),
  ],
  [
    ...deliverAmong([ben, eva, ida], 'BVAL', 1),
    ...deliverTo(ida, 'BVAL', [ben, eva], 0),
    ...deliverTo(ida, 'AUX', [ben, eva]),
    ...deliverAmong([ben, eva, ida], 'CONF'),
    ...deliverTo(ana, 'COIN', [ben]),
    ...deliverAmong([ben, eva, ida], 'COIN'),
  ],
];

/** A run without lies in which only Ana is left with tea alone, and the coin shows soup. */
export const soleValueScript = scriptOf(
  'Only tea is left: why not decide it?',
  proposeAll([0, 0, 1, 1]),
  [
    ...soleValuePicks.map(deliverOneByOne),
    [[{ type: 'cut', from: [ana], to: [ben, eva, ida], bothWays: true }, { type: 'unfreeze' }]],
  ],
);

/** All want soup, and the first coin share that Ana gets is Ida's invalid one. */
export const falseShareScript = scriptOf(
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
    ['BVAL', 'AUX', 'CONF'].map((kind) => deliverAmong([ana, ben, eva, ida], kind).map(deliveryOf)),
    deliverOneByOne(deliverTo(ana, 'COIN', [ida])),
    [deliverTo(ana, 'COIN', [ben]).map(deliveryOf), [{ type: 'unfreeze' }]],
  ],
);
