/** `npm run printer`: the lock, sessions, watches and the printer under random faults. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { printingBugs, type PrintingBug } from '#features/printer/simulation/bugs.ts';
import {
  runStorm,
  type StormOptions,
  type StormOutcome,
} from '#features/printer/simulation/storm.ts';
import { integer, oneOf, parsed, range } from './command-line.ts';
import { runCommand } from './command.ts';

const usage = `Usage: npm run printer -- [options]

Lets people print under a lock while all faults strike, and checks LKI1 to LKI6 and the protocol's own invariants.

  --protocol raft  any protocol with a log
  --nodes 4        replicas
  --seeds 1..100   one run for each
  --events 10000   events of one run, before it is healed
  --bugs           plants each classic bug instead, and prints the first seed that finds it`;

type Plan = Omit<StormOptions, 'seed'> & { readonly seeds: readonly [number, number] };

function* runs({ seeds: [first, last], ...options }: Plan): Generator<[number, StormOutcome]> {
  for (let seed = first; seed <= last; seed++) yield [seed, runStorm({ ...options, seed })];
}

function check(plan: Plan): number {
  const sums: Record<string, number> = {};
  const takeovers: number[] = [];
  let violations = 0;
  for (const [seed, { violation, events, counts, takeoverTtls }] of runs(plan)) {
    if (violation) console.log(`seed ${seed}: ${violation.id}: ${violation.text}`);
    if (violation) violations++;
    if (takeoverTtls !== null) takeovers.push(takeoverTtls);
    for (const [name, count] of Object.entries({ runs: 1, events, ...counts })) {
      sums[name] = (sums[name] ?? 0) + count;
    }
  }
  console.log(`${sums['runs']} runs, ${sums['events']} events under faults, ${violations} violations; ${sums['liars']} replicas lied or forgot
${sums['takes']} takes, of which ${sums['takeovers']} took the lock over
${sums['printed']} lines printed, ${sums['refused']} refused by the fence; ${sums['gaps']} gaps in watches
${sums['twoHolders']} moments with two holders, which only a bad clock may cause
${takeovers.length} runs recovered; there a waiter had the lock after at most ${Math.max(0, ...takeovers).toFixed(2)} T`);
  return violations > 0 ? 1 : 0;
}

/** Returns whether it was found. */
function hunt(plan: Plan, bug: PrintingBug): boolean {
  for (const [seed, { violation }] of runs({ ...plan, bug })) {
    if (violation?.id !== bug.breaks) continue;
    console.log(`${bug.name.padEnd(22)} seed ${seed}: ${violation.id}: ${violation.text}`);
    return true;
  }
  console.log(`${bug.name.padEnd(22)} SURVIVED`);
  return false;
}

await runCommand(usage, async (args) => {
  const given = parsed(args, ['protocol', 'nodes', 'seeds', 'events', 'bugs'], ['bugs']);
  const withLog = protocolNames.filter((name) => hasLog(protocolNamed(name)));
  const plan = {
    harness: await protocolNamed(oneOf('--protocol', given.protocol ?? 'raft', withLog)).harness(),
    nodes: integer('--nodes', given.nodes ?? '4', 1, 29),
    seeds: range('--seeds', given.seeds ?? '1..100'),
    eventsMax: integer('--events', given.events ?? '10000', 1, 1e9),
  };
  if (!given.bugs) return check(plan);
  return printingBugs.filter((bug) => !hunt(plan, bug)).length > 0 ? 1 : 0;
});
