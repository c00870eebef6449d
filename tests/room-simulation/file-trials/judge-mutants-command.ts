import { integerOption, jobsOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

const seedHelp = 'draws the changes and their rooms (default: a fresh seed)';

export const judgeMutantsCommand = () =>
  defineSubcommand('judge-mutants', {
    summary: 'Tries changed Rafts that pass the judge in rooms',
    details:
      "Makes small mechanical changes to the right students' files, and judges each. One that passes runs in three simulated rooms with tolerated faults, one at each pace. If it does not survive, the judge has a hole or the room has a fault.",
    example: 'npm run lab -- judge-mutants --seed 1 --count 20',
    exitStatus: {
      0: 'every change that passed the judge has survived',
      1: 'a change passed the judge, and did not survive a room',
    },
  })
    .addOption(integerOption('--seed <seed>', seedHelp, [0, 1e9]))
    .addOption(integerOption('--count <count>', 'the number of changes', [1, 1e6]).default(100))
    .addOption(jobsOption())
    .option('--only <name>', 'plays one change, as a failure names it, and prints each fault')
    .action(async (options) => {
      const { judgeMutants } = await import('./judge-mutants.ts');
      process.exitCode = await judgeMutants(options);
    });
