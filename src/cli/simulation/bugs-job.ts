/** One process of the bug lab: receives the place of a bug in the list, hunts it, and returns the result. */
import { hunt, type Hunt } from '#runtime/simulator/bug-lab.ts';
import { bugsArguments } from './arguments.ts';

export interface Hunted extends Hunt {
  readonly place: number;
  readonly protocol: string;
}

const { planted, eventsMax, firstSeed } = await bugsArguments(process.argv.slice(2));

process.on('message', ({ place }: { readonly place: number }) => {
  const { harness, bug } = planted[place] as (typeof planted)[number];
  const hunted = hunt({ harness, bug, eventsMax, firstSeed });
  process.send?.({ ...hunted, place, protocol: harness.protocol.name } satisfies Hunted);
});
