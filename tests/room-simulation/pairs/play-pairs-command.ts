import { integerOption, jobsOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const playPairsCommand = () =>
  defineSubcommand('play-pairs', {
    summary: 'Plays every pair of faults in a simulated demo',
    details:
      'Each tab of the demos of Raft, PBFT and HotStuff crashes, is cut off, closes or lies, or the network is partitioned. Then a second such fault follows. The screens must agree with the cores, and their buttons must bring the cluster back.',
    example: 'npm run lab -- play-pairs --protocol raft --part 1/25',
    exitStatus: { 0: 'every plan has passed', 1: 'a plan failed' },
  })
    .option(
      '--former-liars',
      'instead: each lie of PBFT, HotStuff and Tendermint ends, and another replica crashes',
    )
    .option('--protocol <name>', 'only this protocol')
    .option('--part <i/n>', 'only every n-th plan, from the i-th on', '1/1')
    .addOption(integerOption('--seats <count>', 'tabs (default: as in the demo)', [3, 7]))
    .addOption(integerOption('--seed <number>', 'the seed of all plans', [0, 1e9]).default(1))
    .addOption(
      integerOption('--pause <ms>', 'how long the first fault is alone', [0, 600_000]).default(
        8_000,
      ),
    )
    .addOption(jobsOption())
    .action(async (options) => {
      const { playPairs } = await import('./play-pairs.ts');
      process.exitCode = await playPairs(options);
    });
