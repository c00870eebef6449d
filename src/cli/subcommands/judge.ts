import { availableParallelism } from 'node:os';
import { BadArgumentsError } from '../command-support.ts';
import { integerOption, jobsOption } from '../options.ts';
import { defineSubcommand } from '../program.ts';

/** The address of the page, without a `#`. */
function siteOf(address: string): string {
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    throw new BadArgumentsError(
      `--site takes an address like https://example.org/synod/, not "${address}".`,
    );
  }
  url.hash = '';
  return url.href;
}

export const judgeCommand = () =>
  defineSubcommand('judge', {
    summary: "Judges students' Raft files",
    details:
      'The verdict is that of the page "Write code". Each failure gets a link that plays its run. src/docs/judging-a-course.md is a guide for a course.',
    example: 'npm run synod -- judge ana.ts ben.ts --stage 2',
    exitStatus: { 0: 'nothing was found in any file', 1: 'a file failed, or could not be judged' },
  })
    .argument('<files...>', 'one TypeScript file for each student')
    .addOption(integerOption('--stage <number>', 'the last stage to judge', [1, 5]).default(5))
    .option('--site <url>', 'where Synod is served, for links', siteOf, 'http://localhost:3000/')
    .addOption(
      jobsOption('files at a time').default(
        Math.min(availableParallelism(), 8),
        'one for each core, up to 8',
      ),
    )
    .addOption(
      integerOption('--seconds <count>', 'the longest time for one file', [1, 86_400]).default(300),
    )
    .option('--json', 'one JSON list instead of a table')
    .action(async (files, options) => {
      const { runJudgeCommand } = await import('../judge.ts');
      process.exitCode = await runJudgeCommand(files, options);
    });
