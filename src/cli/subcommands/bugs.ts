import { synodCommand } from '#signaling/invocation.ts';
import { integerOption, jobsOption, listOption } from '../options.ts';
import { defineSubcommand } from '../program.ts';

const eventsHelp = 'how many events the random faults get for each bug';

export const bugsCommand = () =>
  defineSubcommand('bugs', {
    summary: 'Plants each classic bug, and searches for it',
    details: 'It prints whether random faults found the bug, or only what was written for it.',
    example: `${synodCommand} bugs --protocol raft,vr`,
    exitStatus: { 0: 'every bug was found', 1: 'a bug survived' },
  })
    .addOption(listOption('--protocol <names>', 'only the bugs of these protocols (default: all)'))
    .addOption(listOption('--only <bugs>', 'only these bugs, of one protocol or else of raft'))
    .addOption(integerOption('--events <count>', eventsHelp, [0, 1e9]).default(1_000_000))
    .addOption(integerOption('--seed <number>', 'the first seed', [0, 1e9]).default(1))
    .addOption(jobsOption())
    .option('--json', 'one JSON list instead of a table')
    .action(async (options) => {
      const { runBugsCommand } = await import('../bugs.ts');
      process.exitCode = await runBugsCommand(options);
    });
