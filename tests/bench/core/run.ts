/** `npm run lab -- bench`: the benchmarks that need no real tabs. */
import { BadArguments, print, showProgress } from '#cli/command.ts';
import { oneOf } from '#cli/options.ts';
import { protocolNames } from '#protocols/registry.ts';
import { benchmarks, protocolBenchmarks, type BenchmarkName } from './benchmarks.ts';
import type { BenchOptions, Row } from './measure.ts';
import { StreamingTable } from './table.ts';

interface RunOptions extends Pick<BenchOptions, 'repeat' | 'commands'> {
  readonly protocol?: readonly string[];
  readonly json?: boolean;
}

/** @throws BadArguments if none of them measures a protocol that the options name */
export async function runBenchmarks(
  names: readonly BenchmarkName[],
  { protocol, repeat, commands, json }: RunOptions,
): Promise<void> {
  const chosen = protocol?.map((name) => oneOf('--protocol', name, protocolNames));
  const includes: BenchOptions['includes'] = (name) => chosen?.some((one) => one === name) ?? true;
  const results: Record<string, Row[]> = {};
  for (const name of names.filter((one) => !chosen || one in protocolBenchmarks)) {
    showProgress(name);
    const measure = await benchmarks[name].load();
    const progress = (step: string): void => showProgress(`${name}: ${step}`);
    const table = new StreamingTable();
    for await (const row of measure({ repeat, commands, includes, progress })) {
      const title = name in results ? [] : ['', name];
      (results[name] ??= []).push(row);
      if (!json) [...title, ...table.linesOf(row)].forEach(print);
    }
  }
  if (Object.keys(results).length === 0) {
    throw new BadArguments(`--protocol: none of these benchmarks measures ${chosen?.join(', ')}.`);
  }
  if (json) print(JSON.stringify(results));
}
