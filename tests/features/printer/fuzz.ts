/** `npm run lab -- fuzz-printer`: the lock, sessions, watches and the printer under random faults. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { printingBugs, type PrintingBug } from '#features/printer/simulation/bugs.ts';
import {
  runPrinterFuzz,
  type PrinterFuzzOptions,
  type PrinterFuzzOutcome,
} from '#features/printer/simulation/fuzz-run.ts';
import { printLines, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';

type Plan = Omit<PrinterFuzzOptions, 'seed'> & { readonly seeds: SeedRange };

interface FuzzOptions {
  readonly protocol: string;
  readonly nodes: number;
  readonly seeds: SeedRange;
  readonly events: number;
  readonly bugs?: boolean;
}

function* runs({
  seeds: [first, last],
  ...options
}: Plan): Generator<[number, PrinterFuzzOutcome]> {
  for (let seed = first; seed <= last; seed++) {
    showProgress(`${options.bug?.name ?? 'run'}: seed ${seed} of ${first}..${last}`);
    yield [seed, runPrinterFuzz({ ...options, seed })];
  }
}

function check(plan: Plan): number {
  const sums: Record<string, number> = {};
  const takeovers: number[] = [];
  let violations = 0;
  for (const [seed, { violation, events, counts, takeoverTtls }] of runs(plan)) {
    if (violation) printLines(`seed ${seed}: ${violation.id}: ${violation.text}`);
    if (violation) violations++;
    if (takeoverTtls !== null) takeovers.push(takeoverTtls);
    for (const [name, count] of Object.entries({ runs: 1, events, ...counts })) {
      sums[name] = (sums[name] ?? 0) + count;
    }
  }
  printLines(`${sums['runs']} runs, ${sums['events']} events under faults, ${violations} violations; ${sums['liars']} replicas lied or forgot
${sums['takes']} takes, of which ${sums['takeovers']} took the lock over
${sums['printed']} lines printed, ${sums['refused']} refused by the fence; ${sums['gaps']} gaps in watches
${sums['twoHolders']} moments with two holders, which only a bad clock may cause
${takeovers.length} runs recovered; there a waiter had the lock after at most ${Math.max(0, ...takeovers).toFixed(2)} T`);
  return violations > 0 ? 1 : 0;
}

/** Returns whether it was found. */
async function findBug(plan: Plan, bug: PrintingBug): Promise<boolean> {
  const { cluster } = bug;
  const harness = cluster ? await protocolNamed(cluster.protocol).harness() : plan.harness;
  const nodes = cluster?.nodes ?? plan.nodes;
  for (const [seed, { violation }] of runs({ ...plan, harness, nodes, bug })) {
    if (violation?.id !== bug.breaks) continue;
    printLines(`${bug.name.padEnd(22)} seed ${seed}: ${violation.id}: ${violation.text}`);
    return true;
  }
  printLines(`${bug.name.padEnd(22)} SURVIVED`);
  return false;
}

/** Resolves to the exit status. */
export async function fuzzPrinter(options: FuzzOptions): Promise<number> {
  const withLog = protocolNames.filter((name) => hasLog(protocolNamed(name)));
  const plan = {
    harness: await protocolNamed(
      parseChoiceOption('--protocol', options.protocol, withLog),
    ).harness(),
    nodes: options.nodes,
    seeds: options.seeds,
    eventsMax: options.events,
  };
  if (!options.bugs) return check(plan);
  const found: boolean[] = [];
  for (const bug of printingBugs) found.push(await findBug(plan, bug));
  return found.includes(false) ? 1 : 0;
}
