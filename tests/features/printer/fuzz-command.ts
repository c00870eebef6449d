import { integerOption, seedsUpToOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

const eventsHelp = 'events of one run, before it is healed';

export const fuzzPrinterCommand = () =>
  defineSubcommand('fuzz-printer', {
    summary: 'Simulates printing under a lock, with random faults',
    details: "It checks LKI1 to LKI8, and the protocol's own invariants.",
    example: 'npm run lab -- fuzz-printer --protocol pbft --seeds 1..80',
    exitStatus: {
      0: 'no invariant was violated; with --bugs, every bug was found',
      1: 'an invariant was violated; with --bugs, a bug survived',
    },
  })
    .option('--protocol <name>', 'any protocol with a log', 'raft')
    .addOption(integerOption('--nodes <count>', 'replicas', [1, 29]).default(4))
    .addOption(seedsUpToOption(100, 'one run for each'))
    .addOption(integerOption('--events <count>', eventsHelp, [1, 1e9]).default(10_000))
    .option('--bugs', 'plants each classic bug instead, and prints the first seed that finds it')
    .action(async (options) => {
      const { fuzzPrinter } = await import('./fuzz.ts');
      process.exitCode = await fuzzPrinter(options);
    });
