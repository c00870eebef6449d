/** `npm run synod -- bugs`: searches for each planted bug. */
import { bugsToPlant, type BugsOptions } from './simulation/arguments.ts';
import type { Finder } from '#runtime/simulator/bug-lab.ts';
import type { Hunted } from './simulation/bugs-job.ts';
import { printLines, showProgress } from './command.ts';
import { workOver } from './simulation/jobs.ts';
import { shortIds } from '#runtime/simulator/story.ts';

const worker = new URL('./simulation/bugs-job.ts', import.meta.url);

/** Resolves to the exit status. */
export async function runBugs(options: BugsOptions): Promise<number> {
  const { events, jobs, json } = options;
  const places = (await bugsToPlant(options)).map((_, place) => ({ place }));
  const hunts: Hunted[] = [];
  const showCount = (): void => showProgress(`${hunts.length} of ${places.length} bugs`);
  showCount();
  await workOver({ jobs, worker, config: options }, places.values(), (hunted: Hunted) => {
    hunts.push(hunted);
    showCount();
    if (!json) printLines(lineOf(hunted));
  });
  hunts.sort((a, b) => a.place - b.place);
  printLines(json ? JSON.stringify(hunts) : summaryOf(hunts, events));
  return hunts.some(({ found }) => found === null) ? 1 : 0;
}

function lineOf({ protocol, bug, found, events }: Hunted): string {
  const name = `${protocol} ${bug}`.padEnd(46);
  if (found === null) return `${name} SURVIVED ${events} events`;
  const { by, where, violation } = found;
  const how = by === 'random faults' ? `${by}, after ${events} events` : `ONLY ${by}`;
  return `${name} ${how} (${where}): ${violation.id}: ${shortIds(violation.text)}`;
}

function summaryOf(hunts: readonly Hunted[], eventsMax: number): string {
  const foundBy = (by: Finder | undefined) => hunts.filter(({ found }) => found?.by === by);
  const listed = (what: string, some: readonly Hunted[]): string => {
    const names = some.map(({ protocol, bug }) => `${protocol} ${bug}`).join(', ');
    return `${some.length} ${what}${names && `: ${names}`}`;
  };
  const byChance = foundBy('random faults').length;
  const share = Math.floor((100 * byChance) / hunts.length);
  return [
    '',
    `${byChance} of ${hunts.length} (${share} %) found by random faults, within ${eventsMax} events each`,
    listed('found only by a written schedule', foundBy('a written schedule')),
    listed('found only by the search for livelocks', foundBy('the search for livelocks')),
    listed('survived', foundBy(undefined)),
  ].join('\n');
}
