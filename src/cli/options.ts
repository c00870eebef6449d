/** Checks the values on a command line, and defines the kinds of options that subcommands share. */
import { availableParallelism } from 'node:os';
import { Option } from '@commander-js/extra-typings';
import { BadArgumentsError } from './command-support.ts';

/** A range of simulation seeds, including both ends. */
export type SeedRange = readonly [first: number, last: number];

/**
 * Parses an option's value as an integer from `min` to `max`.
 * @throws BadArgumentsError, which names `option`
 */
export function parseIntegerOption(
  option: string,
  value: string,
  min: number,
  max: number,
): number {
  const number = Number(value);
  if (/^\d+$/.test(value) && number >= min && number <= max) return number;
  throw new BadArgumentsError(`${option} takes integers from ${min} to ${max}, not "${value}".`);
}

/**
 * Validates a choice whose values are known only after the subcommand has loaded, such as a protocol's name.
 *
 * @throws BadArgumentsError, which names `option` and all of `known`
 */
export function parseChoiceOption<T extends string>(
  option: string,
  value: string,
  known: readonly T[],
): T {
  const found = known.find((name) => name === value);
  if (found !== undefined) return found;
  throw new BadArgumentsError(`${option} takes ${known.join(' or ')}, not "${value}".`);
}

type Bounds = readonly [min: number, max: number];

/** @param flags such as `--nodes <count>` */
export function integerOption<Flags extends string>(flags: Flags, help: string, bounds: Bounds) {
  const option = new Option(flags, help);
  return option.argParser((value) => parseIntegerOption(`--${option.name()}`, value, ...bounds));
}

/** The items of a list. PowerShell hands `4,7` on as "4 7", so spaces separate them as commas do. */
const itemsOf = (list: string): string[] => list.trim().split(/[\s,]+/);

/** An option that takes a comma-separated list of integers. */
export function integersOption<Flags extends string>(flags: Flags, help: string, bounds: Bounds) {
  const option = new Option(flags, help);
  return option.argParser((list) =>
    itemsOf(list).map((value) => parseIntegerOption(`--${option.name()}`, value, ...bounds)),
  );
}

/** An option that takes a comma-separated list of names. */
export const listOption = <Flags extends string>(flags: Flags, help: string) =>
  new Option(flags, help).argParser(itemsOf);

function seedRange(value: string): SeedRange {
  const [, first = '', last = first] = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(value) ?? [];
  if (first === '' || Number(first) > Number(last)) {
    throw new BadArgumentsError(`--seeds takes a number or a range like 1..500, not "${value}".`);
  }
  return [Number(first), Number(last)];
}

/** Defines the `--seeds` option, which takes one seed (`7`) or a range (`1..500`). */
export const seedsOption = (help: string) =>
  new Option('--seeds <range>', help).argParser(seedRange);

/** Like {@link seedsOption}, with the default `1..last`. */
export const seedsUpToOption = (last: number, help: string) =>
  seedsOption(help).default([1, last], `1..${last}`);

/** The value of `--jobs` is a number of processes or threads. Each takes some hundred MB, so the default has a limit. */
export const jobsOption = (help = 'number of processes') =>
  integerOption('--jobs <count>', help, [1, 256]).default(
    Math.min(availableParallelism(), 8),
    'one for each core, up to 8',
  );
