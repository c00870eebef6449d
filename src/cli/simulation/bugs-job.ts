/** One process of the bug lab: receives the index of a bug in the list, searches for it, and returns the result. */
import { hunt, type Hunt } from '#runtime/simulator/bug-lab.ts';
import { bugsToPlant, type BugsOptions } from './arguments.ts';
import { jobConfig } from './jobs.ts';

export interface Hunted extends Hunt {
  readonly place: number;
  readonly protocol: string;
}

const options = jobConfig<BugsOptions>();
const planted = await bugsToPlant(options);

process.on('message', ({ place }: { readonly place: number }) => {
  const { harness, bug } = planted[place] as (typeof planted)[number];
  const hunted = hunt({ harness, bug, eventsMax: options.events, firstSeed: options.seed });
  process.send?.({ ...hunted, place, protocol: harness.protocol.name } satisfies Hunted);
});
