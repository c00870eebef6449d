/** `npm run banks`: transfers and audits between two clusters under random faults. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { bankBugs, type BankBug } from '#features/banks/program/testing/bugs.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { runBankStorm, type BankStormOptions } from '#features/banks/simulation/storm.ts';
import { integer, oneOf, parsed, range } from './command-line.ts';
import { runCommand } from './command.ts';

const usage = `Usage: npm run banks -- [options]

Lets people pay and audit between two clusters while all faults strike, and checks SHI1 to SHI6 and both protocols' own
invariants.

  --first raft     the first bank: any protocol with a log
  --second raft    the second bank
  --nodes 4        replicas of each bank
  --seeds 1..50    one run for each
  --events 20000   events of one run, before it is healed
  --bugs           plants each classic bug instead, and prints the first seed that finds it`;

type Plan = Omit<BankStormOptions, 'seed'> & { readonly seeds: readonly [number, number] };

function* runs({ seeds: [first, last], ...options }: Plan) {
  for (let seed = first; seed <= last; seed++)
    yield { seed, ...runBankStorm({ ...options, seed }) };
}

function check(plan: Plan): number {
  const sums: Record<string, number> = {};
  for (const { seed, violations, events, counts, isSettled, trustsClocks } of runs(plan)) {
    for (const { id, text } of violations) console.log(`seed ${seed}: ${id}: ${text}`);
    const facts = { runs: 1, violations: violations.length, events, isSettled, trustsClocks };
    for (const [name, count] of Object.entries({ ...facts, ...counts })) {
      sums[name] = (sums[name] ?? 0) + Number(count);
    }
  }
  console.log(`${sums['runs']} runs, ${sums['events']} events under faults, ${sums['violations']} violations
${sums['transfers']} transfers: ${sums['paid']} paid, ${sums['aborted']} aborted, and the others got no answer
${sums['audits']} audits; the clocks kept their promise in ${sums['trustsClocks']} runs
in ${sums['isSettled']} runs both banks recovered, so that all holds and balances could be judged`);
  return sums['violations'] ? 1 : 0;
}

/** Returns whether it was found. */
function hunt(plan: Plan, bug: BankBug): boolean {
  for (const { seed, violations } of runs({ ...plan, bug })) {
    const violation = violations.find(({ id }) => id === bug.breaks);
    if (!violation) continue;
    console.log(`${bug.name.padEnd(24)} seed ${seed}: ${violation.id}: ${violation.text}`);
    return true;
  }
  console.log(`${bug.name.padEnd(24)} SURVIVED`);
  return false;
}

await runCommand(usage, async (args) => {
  const given = parsed(args, ['first', 'second', 'nodes', 'seeds', 'events', 'bugs'], ['bugs']);
  const withLog = protocolNames.filter((name) => hasLog(protocolNamed(name)));
  const harnessOf = (bank: 'first' | 'second') =>
    protocolNamed(oneOf(`--${bank}`, given[bank] ?? 'raft', withLog)).harness();
  const plan: Plan = {
    harnesses: [await harnessOf('first'), await harnessOf('second')],
    nodes: integer('--nodes', given.nodes ?? '4', 1, 29),
    seeds: range('--seeds', given.seeds ?? '1..50'),
    eventsMax: integer('--events', given.events ?? '20000', 1, 1e9),
  };
  if (!given.bugs) return check(plan);
  return bankBugs.filter((bug) => !hunt(plan, bug)).length > 0 ? 1 : 0;
});
