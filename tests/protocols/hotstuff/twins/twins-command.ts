import { Option } from '@commander-js/extra-typings';
import { jobsOption, seedsUpToOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const twinsCommand = () =>
  defineSubcommand('hotstuff-twins', {
    summary: 'Searches for forks of HotStuff with the method Twins',
    details: 'A scenario has four replicas and a twin of one, over 8 to 12 views.',
    example: 'npm run lab -- hotstuff-twins --protocol jolteon --seeds 1..100000 --jobs 2',
    exitStatus: { 0: 'no fork was found', 1: 'honest replicas committed different blocks' },
  })
    .addOption(
      new Option('--protocol <name>', 'the rule set')
        .choices(['hotstuff', 'basichotstuff', 'jolteon'])
        .default('hotstuff'),
    )
    .addOption(seedsUpToOption(10_000, 'each seed is one scenario'))
    .addOption(jobsOption().default(1))
    .action(async (options) => {
      const { runTwins } = await import('./run-twins.ts');
      process.exitCode = await runTwins(options);
    });
