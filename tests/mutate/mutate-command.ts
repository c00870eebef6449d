import { randomInt } from 'node:crypto';
import { integerOption, jobsOption, listOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';
import { ignoredWordingNote } from './ignored-wording.ts';

const percentMin = 90;

const protocolHelp =
  'protocols, or folders of protocols/, such as vr,shared/log (default: all protocols and shared layers)';
const countHelp = 'changes for each folder, drawn from all possible ones with equal chances';
const filesHelp = 'draws only from these files or lines of the folder, such as a.ts,b.ts:10-40';
const secondsHelp =
  'processor time for each change in the own tests, and again in the other tests. The fastest tests run first, so more time can only raise the score';

export const mutateCommand = () =>
  defineSubcommand('mutate', {
    summary: 'Lists small changes of the protocols that no test notices',
    details: `It changes the honest code with Stryker's mutators, and only in memory. ${ignoredWordingNote.replace('\n', ' ')}`,
    example: 'npm run lab -- mutate --protocol vr --own',
    exitStatus: {
      0: `the tests kill at least ${percentMin} % in each folder`,
      1: 'they kill less in a folder',
      2: 'the command line is wrong, or a test fails on the unchanged code',
    },
  })
    .addOption(listOption('--protocol <names>', protocolHelp))
    .addOption(integerOption('--count <count>', countHelp, [1, 100_000]).default(100))
    .addOption(
      integerOption('--seed <number>', 'the seed of the draw', [0, 2 ** 32]).default(
        randomInt(1e6),
        'a new one',
      ),
    )
    .addOption(listOption('--files <places>', filesHelp))
    .option('--survivors', 'tries again the changes that survived the last run of the folder')
    .option('--own', "runs only the folder's own tests, which is faster but may lower the score")
    .addOption(integerOption('--seconds <count>', secondsHelp, [1, 100_000]).default(3))
    .addOption(jobsOption('processes that run tests').default(1))
    .action(async (options) => {
      const { runMutate } = await import('./run-mutate.ts');
      process.exitCode = await runMutate({ ...options, percentMin });
    });
