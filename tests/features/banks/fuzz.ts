/** `npm run lab -- fuzz-banks`: transfers and audits between two clusters under random faults. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { bankBugs, type BankBug } from '#features/banks/program/faults/bugs.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { runBanksFuzz, type BanksFuzzOptions } from '#features/banks/simulation/fuzz-run.ts';
import { printLines, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';

type Plan = Omit<BanksFuzzOptions, 'seed'> & { readonly seeds: SeedRange };

interface FuzzOptions {
  readonly first: string;
  readonly second: string;
  readonly nodes: number;
  readonly seeds: SeedRange;
  readonly events: number;
  readonly bugs?: boolean;
}

function* runs({ seeds: [first, last], ...options }: Plan) {
  for (let seed = first; seed <= last; seed++) {
    showProgress(`${options.bug?.name ?? 'run'}: seed ${seed} of ${first}..${last}`);
    yield { seed, ...runBanksFuzz({ ...options, seed }) };
  }
}

function check(plan: Plan): number {
  const sums: Record<string, number> = {};
  for (const { seed, violations, events, counts, isSettled, trustsClocks } of runs(plan)) {
    for (const { id, text } of violations) printLines(`seed ${seed}: ${id}: ${text}`);
    const conditions = { runs: 1, violations: violations.length, events, isSettled, trustsClocks };
    for (const [name, count] of Object.entries({ ...conditions, ...counts })) {
      sums[name] = (sums[name] ?? 0) + Number(count);
    }
  }
  printLines(`${sums['runs']} runs, ${sums['events']} events under faults, ${sums['violations']} violations
${sums['transfers']} transfers: ${sums['paid']} paid, ${sums['aborted']} aborted, and the others got no answer
${sums['audits']} audits; the clocks kept their promise in ${sums['trustsClocks']} runs
in ${sums['isSettled']} runs both banks recovered, so that all holds and balances could be judged`);
  return sums['violations'] ? 1 : 0;
}

/** Returns whether it was found. */
function findBug(plan: Plan, bug: BankBug): boolean {
  for (const { seed, violations } of runs({ ...plan, bug })) {
    const violation = violations.find(({ id }) => id === bug.breaks);
    if (!violation) continue;
    printLines(`${bug.name.padEnd(24)} seed ${seed}: ${violation.id}: ${violation.text}`);
    return true;
  }
  printLines(`${bug.name.padEnd(24)} SURVIVED`);
  return false;
}

/** Resolves to the exit status. */
export async function fuzzBanks(options: FuzzOptions): Promise<number> {
  const withLog = protocolNames.filter((name) => hasLog(protocolNamed(name)));
  const harnessOf = (bank: 'first' | 'second') =>
    protocolNamed(parseChoiceOption(`--${bank}`, options[bank], withLog)).harness();
  const plan: Plan = {
    harnesses: [await harnessOf('first'), await harnessOf('second')],
    nodes: options.nodes,
    seeds: options.seeds,
    eventsMax: options.events,
  };
  if (!options.bugs) return check(plan);
  return bankBugs.filter((bug) => !findBug(plan, bug)).length > 0 ? 1 : 0;
}
