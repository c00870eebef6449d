import { integerOption, listOption, seedsOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const everyLieCommand = () =>
  defineSubcommand('every-lie', {
    summary: 'Checks safety and progress under each lie of a protocol',
    details:
      'Each seed runs once for each lie, with random faults and as many liars as the protocol tolerates. Then the network heals, and the cluster must answer while the liars go on.',
    example: 'npm run lab -- every-lie --protocol pbft --switches complaints --count 200',
    exitStatus: { 0: 'no run violated a check', 1: 'a run did' },
  })
    .option('--protocol <name>', 'a protocol that tolerates liars', 'pbft')
    .addOption(listOption('--switches <names>', 'turns on optional features of the protocol'))
    .addOption(listOption('--lies <ids>', 'only these lies (default: the whole menu)'))
    .addOption(integerOption('--nodes <count>', 'the size of the cluster', [1, 31]).default(4))
    .addOption(seedsOption('the seeds of each lie (default: fresh seeds)').conflicts('count'))
    .addOption(integerOption('--count <count>', 'the number of fresh seeds', [1, 1e6]).default(10))
    .addOption(
      integerOption('--events <count>', 'events before the healing', [1, 1e9]).default(1_500),
    )
    .action(async (options) => {
      const { runEveryLie } = await import('./every-lie.ts');
      process.exitCode = runEveryLie(options);
    });
