import { synodCommand } from '#signaling/invocation.ts';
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

/** The time limit for one file: about 15 times what a correct file needs. By default, a stage has up to about 100 runs. */
const defaultSeconds = (runs = 0): number => Math.max(300, 3 * runs);

export const judgeCommand = () =>
  defineSubcommand('judge', {
    summary: "Judges students' Raft files",
    details:
      'Without --seed and --runs, the verdict is that of the page "Write code". Each failure gets a link that plays its run. Stages that a skeleton or the sample has solved are given, not passed. Solutions are public, so a pass alone is no grade: let students explain their file, or a run that fails. src/docs/judging-a-course.md is a guide for a course.',
    example: `${synodCommand} judge ana.ts ben.ts --stage 2`,
    exitStatus: { 0: 'nothing was found in any file', 1: 'a file failed, or could not be judged' },
  })
    .argument('<files...>', 'one TypeScript file for each student')
    .addOption(integerOption('--stage <number>', 'the last stage to judge', [1, 5]).default(5))
    .addOption(
      integerOption('--seed <number>', 'each seed has other runs; the page plays 0', [
        0,
        2 ** 31 - 1,
      ]).default(0),
    )
    .addOption(
      integerOption(
        '--runs <count>',
        'random runs in each stage, after its prepared ones (default: as on the page, up to about 100)',
        [1, 10_000],
      ),
    )
    .option('--site <url>', 'where Synod is served, for links', siteOf, 'http://localhost:3000/')
    .addOption(jobsOption('files at a time'))
    .addOption(
      integerOption(
        '--seconds <count>',
        'the longest time for one file (default: 300, or 3 times --runs if that is more)',
        [1, 86_400],
      ),
    )
    .option('--json', 'one JSON list instead of a table')
    .action(async (files, options) => {
      const { runJudgeCommand } = await import('../judge.ts');
      const seconds = options.seconds ?? defaultSeconds(options.runs);
      process.exitCode = await runJudgeCommand(files, { ...options, seconds });
    });
