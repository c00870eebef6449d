/** Decides who writes, and which command, in each turn of a room's automatic writing. Turns are numbered from 0. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { sampleMenu, type SampleItem } from '#runtime/controls/sample-commands.ts';

/** The length of a turn in ms: a pause, and time for the messages of one commit if those are slowed down. */
export const turnMsOf = ({ flightTicks }: Timing): number => 2_500 + 6 * flightTicks;

/** The `count` replicas that write in `turn`, or all of them if there are fewer. */
export function writersOfTurn(
  replicas: readonly ReplicaId[],
  turn: number,
  count: 1 | 2,
): readonly ReplicaId[] {
  const first = (turn * count) % replicas.length;
  return [...replicas.slice(first), ...replicas.slice(0, first)].slice(0, count);
}

export interface StoreUse {
  /** The value of a key, as far as the writer's replica knows. */
  readonly valueOf: (key: SampleItem['key']) => string | undefined;
  /** Whether a person has recently read or written a key. */
  readonly isUsed: (key: SampleItem['key']) => boolean;
}

/**
 * The command of a turn: the next key of the menu gets its next value. Keys that people use, or that hold a value of
 * theirs, are left out. If people have taken all keys, the room still writes the last one.
 *
 * @param place 0 or 1: the two writers of one turn give the same key different values
 */
export function commandOfTurn(turn: number, place: number, { valueOf, isUsed }: StoreUse): Command {
  const indexOfValue = ({ key, values }: SampleItem): number =>
    values.findIndex((value) => value === valueOf(key));
  const free = sampleMenu.filter(
    (item) => !isUsed(item.key) && (valueOf(item.key) === undefined || indexOfValue(item) >= 0),
  );
  const item = free[turn % free.length] ?? (sampleMenu.at(-1) as SampleItem);
  const { key, values } = item;
  const next = indexOfValue(item) + 1 + (place * values.length) / 2;
  return { op: 'put', key, value: values[next % values.length] as string };
}
