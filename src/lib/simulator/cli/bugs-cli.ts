/**
 * `npm run bugs`: plants each classic bug of a protocol and prints which checker found it.
 *
 *   --protocol raft     the protocol
 *   --only NAME         only this bug
 *   --seconds 60        time limit for each bug
 *   --json              one JSON list instead of a table
 */
import { bugsArguments } from './arguments.ts';
import { hunt, type Hunt } from '../bug-lab.ts';
import { runCommand } from './command-line.ts';
import { shortIds } from '../story.ts';

async function main(): Promise<number> {
  const { harness, bugs, secondsMax, json } = await bugsArguments(process.argv.slice(2));
  const hunts: Hunt[] = [];
  for (const bug of bugs) {
    const clock = () => performance.now() / 1e3;
    const found = hunt({ harness, bug, secondsMax, seedsMax: Infinity, clock });
    hunts.push(found);
    if (!json) console.log(lineOf(found));
  }
  const survivors = hunts.filter(({ killedBy }) => killedBy === null);
  if (json) console.log(JSON.stringify(hunts));
  else console.log(summaryOf(hunts.length, survivors));
  return survivors.length > 0 ? 1 : 0;
}

function lineOf({ bug, killedBy, by, seeds, events, seconds }: Hunt): string {
  const spent = `${seeds} seeds, ${events} events, ${seconds.toFixed(2)} s`;
  const name = bug.padEnd(32);
  if (killedBy === null) return `${name} SURVIVED ${spent}`;
  return `${name} ${killedBy.id.padEnd(4)} ${spent}; ${by}: ${shortIds(killedBy.text)}`;
}

function summaryOf(count: number, survivors: readonly Hunt[]): string {
  const names = survivors.map(({ bug }) => bug).join(', ');
  const killed = `${count - survivors.length} of ${count} killed`;
  return survivors.length === 0 ? killed : `${killed}; survived: ${names}`;
}

await runCommand(main);
