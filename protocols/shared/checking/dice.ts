/**
 * A nondeterministic command: `put key = random()`. Honest replicas store this value like any other text.
 * A planted bug makes each replica draw its own number. In a lesson, the client draws it before sending the command.
 */
import type { Command } from '#protocols/shared/contract/service/commands.ts';

export const randomCallText = 'random()';

/** The highest result of a die roll; the lowest is 1. Three replicas roll the same number once in a million cases. */
export const dieFaceCount = 1_000;

export const callsRandom = (command: Command): boolean =>
  command.op === 'put' && command.value === randomCallText;

/**
 * `command` with a roll in the place of its `random()`. Any other command stays as it is.
 *
 * @param random a whole number from 0; the roll is fair if it is uniform over a range much larger than {@link dieFaceCount}
 */
export function withDieRoll<C extends Command>(command: C, random: number): C {
  return callsRandom(command)
    ? { ...command, value: String(1 + (random % dieFaceCount)) }
    : command;
}
