/** What a seed says about the script of a room: one guest with many keys. */
import { SeededRandom } from '#runtime/simulator/random.ts';
import { BadArgumentsError } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';

const removalWays = ['one by one', 'all who came after', 'roll call'] as const;
export type RemovalWay = (typeof removalWays)[number];

/** Where the last question stands when the lecturer removes the script. */
const removalMoments = ['open vote', 'result', 'summary', 'after the lessons'] as const;
export type RemovalMoment = (typeof removalMoments)[number];

export interface ScriptSetup {
  /** Keys that have only a socket. */
  readonly keys: number;
  /** Its first keys enter the lobby after so many people, from 1; `null`: none comes before the first epoch. */
  readonly comesAfter: number | null;
  /** Whether it also has a whole tab in the lobby, and so a seat in the first epoch. */
  readonly isSeated: boolean;
  readonly way: RemovalWay;
  readonly moment: RemovalMoment;
}

/** Around the limits of a room: 64 members, 256 removed keys, and 1,500 guests in the hall. */
const keyCounts = [3, 3, 12, 12, 12, 30, 30, 30, 70, 70, 70, 130, 270, 270, 300, 1_100];
/** No lecturer presses *Remove* more often. */
export const pressesMax = 12;

export const seedHasScript = (seed: number): boolean =>
  new SeededRandom(seed, 'has a script').chance(333);

/** @param people how many open the room */
export function scriptSetupOfSeed(seed: number, people: number, keysMax = Infinity): ScriptSetup {
  const random = new SeededRandom(seed, 'script');
  const keys = random.pick(keyCounts.filter((count) => count <= keysMax));
  return {
    keys,
    comesAfter: random.chance(350) ? random.between(1, people) : null,
    isSeated: random.chance(600),
    way: random.pick(removalWays.filter((way) => way !== 'one by one' || keys <= pressesMax)),
    moment: random.pick(removalMoments),
  };
}

/** `300 keys after 2 seated, one by one, open vote` */
export function formatScriptSetup(setup: ScriptSetup): string {
  const after = setup.comesAfter === null ? '' : ` after ${setup.comesAfter}`;
  const seated = setup.isSeated ? ' seated' : '';
  return `${setup.keys} keys${after}${seated}, ${setup.way}, ${setup.moment}`;
}

/** @throws BadArgumentsError if `text` is not what {@link formatScriptSetup} writes */
export function parseScriptSetup(text: string): ScriptSetup {
  const [, keys, after, seated, way = '', moment = ''] =
    /^(\d{1,4}) keys(?: after ([1-9]))?( seated)?, (.+), (.+)$/.exec(text) ?? [];
  if (keys === undefined) {
    throw new BadArgumentsError(
      `A script is like "30 keys after 2 seated, one by one, open vote", not "${text}".`,
    );
  }
  return {
    keys: Number(keys),
    comesAfter: after === undefined ? null : Number(after),
    isSeated: seated !== undefined,
    way: parseChoiceOption('A removal', way, removalWays),
    moment: parseChoiceOption("A removal's moment", moment, removalMoments),
  };
}
