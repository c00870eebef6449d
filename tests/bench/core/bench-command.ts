import {
  integerOption,
  integersOption,
  listOption,
  parseChoiceOption,
  seedsOption,
} from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';
import { benchmarkNames, benchmarks } from './benchmarks.ts';

const list = benchmarkNames.map((name) => `  ${name.padEnd(14)}${benchmarks[name].summary}`);

const commandsHelp = 'commands per measurement';
const seatsHelp = 'venue: sizes of rooms (default: some of 7,13,25, by the situation)';
const situationsHelp =
  'venue and groups: only these; the READMEs in tests/bench/venue and tests/bench/groups list them';

export const benchCommand = () =>
  defineSubcommand('bench', {
    summary: 'Measures the cores and simulated rooms in Node',
    details: `Figures are medians of interleaved repetitions on one processor core. Ratios are computed within each repetition.\n\n${list.join('\n')}`,
    example: 'npm run lab -- bench commits --protocol raft,vr --repeat 3',
    exitStatus: { 0: 'all figures are printed' },
  })
    .argument('[benchmarks...]', 'some of those above (default: all)')
    .addOption(listOption('--protocol <names>', 'measures only these protocols'))
    .addOption(integerOption('--repeat <count>', 'repetitions', [1, 1_000]).default(5))
    .addOption(integerOption('--commands <count>', commandsHelp, [1, 1e9]).default(40_000))
    .addOption(integersOption('--seats <counts>', seatsHelp, [5, 31]))
    .addOption(integersOption('--people <counts>', 'groups: phones (default: 20,200)', [2, 448]))
    .addOption(seedsOption('one room for each seed (default: 1..3 for venue, 1 for groups)'))
    .addOption(listOption('--situations <names>', situationsHelp))
    .option('--json', 'one JSON object at the end instead of the tables')
    .action(async (names, options) => {
      const chosen = names.map((name) => parseChoiceOption('bench', name, benchmarkNames));
      const { runBenchmarks } = await import('./run-benchmarks.ts');
      await runBenchmarks(chosen.length > 0 ? chosen : benchmarkNames, options);
    });
