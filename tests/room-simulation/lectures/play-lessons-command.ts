import {
  integerOption,
  integersOption,
  jobsOption,
  listOption,
  seedsOption,
} from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const playLessonsCommand = () =>
  defineSubcommand('play-lessons', {
    summary: 'Plays lessons in simulated rooms of several sizes',
    details:
      'Each lesson is played once for each seed and each number of people, with a hall, a leaver and a reload. It must reach its own verdict on all screens, with true pictures and all votes. A failure is printed as a command.',
    example: 'npm run lab -- play-lessons --lessons both-sides --seeds 7 --people 12 --verbose',
    exitStatus: { 0: 'every lesson has reached its verdict', 1: 'a lesson failed' },
  })
    .addOption(listOption('--lessons <ids>', 'such as both-sides,sydney (default: all)'))
    .addOption(seedsOption('such as 7 or 1..5 (default: fresh seeds)').conflicts('count'))
    .addOption(integerOption('--count <count>', 'the number of fresh seeds', [1, 1e4]).default(1))
    .addOption(
      integersOption('--people <counts>', 'such as 1,3,12 (default: the seed chooses)', [1, 12]),
    )
    .option('--venue <name>', 'such as classroom: cheap phones on one Wi-Fi', 'ideal')
    .addOption(jobsOption())
    .option('--verbose', 'prints each change on the lecturer’s screen, and uses one process')
    .action(async (options) => {
      const { playLessons } = await import('./play-lessons.ts');
      process.exitCode = await playLessons(options);
    });
