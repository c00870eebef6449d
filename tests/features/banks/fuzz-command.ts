import { integerOption, seedsUpToOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

const eventsHelp = 'events of one run, before it is healed';

export const fuzzBanksCommand = () =>
  defineSubcommand('fuzz-banks', {
    summary: 'Simulates transfers between two banks, with random faults',
    details: "It checks SHI1 to SHI6, and both protocols' own invariants.",
    example: 'npm run lab -- fuzz-banks --second pbft --seeds 1..10',
    exitStatus: {
      0: 'no invariant was violated; with --bugs, every bug was found',
      1: 'an invariant was violated; with --bugs, a bug survived',
    },
  })
    .option('--first <protocol>', 'the first bank: any protocol with a log', 'raft')
    .option('--second <protocol>', 'the second bank', 'raft')
    .addOption(integerOption('--nodes <count>', 'replicas of each bank', [1, 29]).default(4))
    .addOption(seedsUpToOption(50, 'one run for each'))
    .addOption(integerOption('--events <count>', eventsHelp, [1, 1e9]).default(20_000))
    .option('--bugs', 'plants each classic bug instead, and prints the first seed that finds it')
    .action(async (options) => {
      const { fuzzBanks } = await import('./fuzz.ts');
      process.exitCode = await fuzzBanks(options);
    });
