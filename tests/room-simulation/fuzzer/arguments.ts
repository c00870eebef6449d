/** The command line of `npm run rooms`. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { roomProtocolNames } from '#protocols/registry.ts';
import { BadArguments } from '#cli/command.ts';
import { integer, oneOf, parsed, range } from '#cli/command-line.ts';
import { planOfText, type Plan } from './plan.ts';
import type { SeedOptions } from './play.ts';

export const usage = `Usage: npm run rooms -- [options]

Simulates whole rooms under a virtual clock: a class acts carelessly, the faults end, and the room must come back by itself.
Odd seeds run Raft, PBFT and HotStuff, and even seeds the other protocols. A failure is shrunk, and printed as a command.

  --seeds 1..300    each seed is one room; by default, --count seeds from a fresh one on
  --count 20        the number of fresh seeds. From 300 on, every act and every rare state must be reached
  --acts 16         how many acts happen in each room
  --protocol raft   one protocol for all seeds
  --jobs 2          number of processes; by default, one for each processor
  --no-shrink       prints failures as they were found
  --plan TEXT       plays one plan, as a failure prints it
  --verbose         with --plan or one seed: prints each act, and all screens at the end`;

export interface RoomsArguments extends SeedOptions {
  readonly seeds: readonly [first: number, last: number];
  readonly jobs: number;
  readonly shrinks: boolean;
  readonly plan: Plan | null;
  readonly isVerbose: boolean;
}

export function roomsArguments(args: readonly string[]): RoomsArguments {
  const flags = ['no-shrink', 'verbose'] as const;
  const given = parsed(
    args,
    ['seeds', 'count', 'acts', 'protocol', 'jobs', 'plan', ...flags],
    flags,
  );
  if (given.seeds && given.count) throw new BadArguments('Give --seeds or --count, not both.');
  const fresh = randomInt(1_000_000, 1_000_000_000);
  const count = integer('--count', given.count ?? '20', 1, 1_000_000);
  const seeds = given.seeds ? range('--seeds', given.seeds) : ([fresh, fresh + count - 1] as const);
  const isVerbose = given.verbose !== undefined;
  if (isVerbose && !given.plan && seeds[0] !== seeds[1]) {
    throw new BadArguments('--verbose needs --plan, or one seed such as --seeds 7.');
  }
  return {
    seeds,
    acts: integer('--acts', given.acts ?? '16', 0, 500),
    protocol:
      given.protocol === undefined
        ? undefined
        : oneOf('--protocol', given.protocol, roomProtocolNames),
    jobs: integer('--jobs', given.jobs ?? String(availableParallelism()), 1, 256),
    shrinks: given['no-shrink'] === undefined,
    plan: given.plan === undefined ? null : planOfText(given.plan),
    isVerbose,
  };
}
