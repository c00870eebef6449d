/** `npm run lab -- bench`: the benchmarks that need no real tabs. */
import { BadArgumentsError, printLine, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { protocolNames } from '#protocols/registry.ts';
import { benchmarks, type BenchmarkName } from './benchmarks.ts';
import type { BenchOptions, ResultRow } from './measure.ts';
import { StreamingTable } from './streaming-table.ts';

interface RunOptions extends Omit<BenchOptions, 'protocol' | 'includes' | 'progress'> {
  readonly protocol?: readonly string[];
  readonly json?: boolean;
}

/** @throws BadArgumentsError if none of them measures a protocol that the options name */
export async function runBenchmarks(
  names: readonly BenchmarkName[],
  { protocol, json, ...sizes }: RunOptions,
): Promise<void> {
  const chosen = protocol?.map((name) => parseChoiceOption('--protocol', name, protocolNames));
  const includes: BenchOptions['includes'] = (name) => chosen?.some((one) => one === name) ?? true;
  const results: Record<string, ResultRow[]> = {};
  for (const name of names) {
    showProgress(name);
    const measure = await benchmarks[name].load();
    const progress = (step: string): void => showProgress(`${name}: ${step}`);
    const table = new StreamingTable();
    for await (const row of measure({ ...sizes, protocol: chosen, includes, progress })) {
      const title = name in results ? [] : ['', name];
      (results[name] ??= []).push(row);
      if (!json) [...title, ...table.linesOf(row)].forEach(printLine);
    }
  }
  if (Object.keys(results).length === 0) {
    throw new BadArgumentsError(
      `--protocol: none of these benchmarks measures ${chosen?.join(', ')}.`,
    );
  }
  if (json) printLine(JSON.stringify(results));
}
