import { integerOption, seedsOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const playExperimentsCommand = () =>
  defineSubcommand('play-experiments', {
    summary: 'Plays the workshop’s experiments in a simulated class',
    details:
      'The students have cheap phones on one Wi-Fi. Each count of the wall must be that of the cores, and each group must have the outcome that the workshop teaches.',
    example: 'npm run lab -- play-experiments --students 60 --manner random --seeds 1',
    exitStatus: { 0: 'every class has found the right answers', 1: 'a class has not' },
  })
    .addOption(integerOption('--students <count>', 'the size of the class', [1, 200]).default(12))
    .option('--manner <name>', 'what the students press: obey, idle or random', 'random')
    .addOption(seedsOption('such as 7 or 1..5 (default: a fresh seed)'))
    .action(async (options) => {
      const { playExperiments } = await import('./play-experiments.ts');
      process.exitCode = await playExperiments(options);
    });
