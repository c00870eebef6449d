/** `simulate --history`: chooses one run, and writes its clients' history. */
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { formatJepsenHistory, type StoreCall } from '#runtime/cluster/jepsen-history.ts';
import { modeOfSeed } from '#runtime/simulator/campaign.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import { runScript, runSeed } from '#runtime/simulator/run.ts';
import type { SeedFailure } from '#runtime/simulator/summary.ts';
import { writeOutputFile } from '../command-support.ts';
import { runOptionsOf, type SimulateArguments } from './arguments.ts';

/** The field `history` in the output of `--json`. */
export interface WrittenHistory {
  readonly file: string;
  readonly seed: number;
  readonly nodes: number;
  readonly operations: number;
}

/**
 * Writes the history of the script, or of the run of `failure`, or else of the first run. Runs are deterministic, so this
 * function repeats the chosen one, and no process of a campaign has to keep histories.
 */
export async function writeHistoryFile(
  file: string,
  args: SimulateArguments,
  failure: SeedFailure | undefined,
): Promise<WrittenHistory> {
  const { harness, plan, played } = args;
  const events: ClientCall[] = [];
  const options = { ...runOptionsOf(args), onClientCall: (call: ClientCall) => events.push(call) };
  const { seed, nodes } = failure ?? { seed: plan.seeds[0], nodes: plan.nodes[0] as number };
  const { world, ticks } = played
    ? runScript(options, played.script)
    : runSeed(options, { ...plan, mode: modeOfSeed(plan, seed), seed, nodes });
  // Export the calls that our own checker gets. With a log, local reads may be stale, so they are left out.
  const checked = events.filter(
    (call): call is ClientCall & StoreCall =>
      !isAdminCommand(call.command) && (harness.protocol.isUnordered || call.served !== 'local'),
  );
  await writeOutputFile(file, formatJepsenHistory(checked, ticks));
  return { file, seed: world.seed, nodes: world.nodes, operations: new Set(checked).size };
}

export const describeWrittenHistory = ({ file, seed, nodes, operations }: WrittenHistory): string =>
  `The history of one run (seed ${seed}, ${nodes} nodes, ${operations} operations) is in ${file}`;
