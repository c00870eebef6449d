import { integerOption, jobsOption, listOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';
import { searchChoices } from './schedule.ts';

const minutesHelp = 'no run begins after this time';
const seedHelp = 'the first seed of each search (default: a fresh one)';

export const searchCommand = () =>
  defineSubcommand('search', {
    summary: 'Looks for new faults with fresh seeds, for some minutes',
    details:
      'Shares its time among the searches in cores, rooms, lessons, the printer, the banks and the judge, and prints how much each did. Raft, PBFT and HotStuff get as much time as the other cores; the report names their switches and deep states that no run reached. In pbft-hoard and hotstuff-hoard, liars keep certificates to themselves; --only pbft and --only hotstuff include these. A failure is printed at once, with the command that repeats it. Ctrl-C ends it early, with the same report and the status 130.',
    example: 'npm run lab -- search --minutes 15',
    exitStatus: {
      0: 'nothing was found',
      1: 'a run failed, or did not finish',
    },
  })
    .addOption(integerOption('--minutes <count>', minutesHelp, [1, 10_000]).default(15))
    .addOption(listOption('--only <names>', `some of ${searchChoices.join(',')}`))
    .addOption(integerOption('--seed <seed>', seedHelp, [0, 1e9]))
    .addOption(jobsOption())
    .action(async (options) => {
      const { search } = await import('./search.ts');
      process.exitCode = await search(options);
    });
