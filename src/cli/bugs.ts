/** `npm run bugs`: searches for each planted bug. */
import { bugsArguments } from './simulation/arguments.ts';
import type { Finder } from '#runtime/simulator/bug-lab.ts';
import type { Hunted } from './simulation/bugs-job.ts';
import { runCommand } from './command.ts';
import { workOver } from './simulation/jobs.ts';
import { shortIds } from '#runtime/simulator/story.ts';

const usage = `Usage: npm run bugs -- [options]

Plants each classic bug, and prints whether random faults found it, or only what was written for it.

  --protocol raft,vr  only the bugs of these protocols; by default, those of all
  --only A,B          only these bugs, of one protocol
  --events 1000000    how many events the random faults get for each bug
  --seed 1            the first seed
  --jobs 2            number of processes
  --json              one JSON list instead of a table`;

const worker = new URL('./simulation/bugs-job.ts', import.meta.url);

async function main(args: readonly string[]): Promise<number> {
  const { planted, eventsMax, jobs, json } = await bugsArguments(args);
  const hunts: Hunted[] = [];
  const places = planted.map((_, place) => ({ place }));
  await workOver({ jobs, worker, args }, places.values(), (hunted: Hunted) => {
    hunts.push(hunted);
    if (!json) console.log(lineOf(hunted));
  });
  hunts.sort((a, b) => a.place - b.place);
  console.log(json ? JSON.stringify(hunts) : summaryOf(hunts, eventsMax));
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

await runCommand(usage, main);
