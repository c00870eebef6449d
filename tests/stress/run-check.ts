/** `npm run lab -- stress`: runs one of the stress checks. */
import { BadArgumentsError, endProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { protocolNames } from '#protocols/registry.ts';
import { ensureBuildAndChromium } from '../lab/browser-setup.ts';
import { StressReport } from './stress-report.ts';

export type StressCheckLoader<Options> = () => Promise<
  (options: Options, report: StressReport) => Promise<void>
>;

/** Ends the process, because a check that failed may have left browsers and servers open. */
export async function runStressCheck<Options extends object>(
  name: string,
  load: StressCheckLoader<Options>,
  options: Options,
): Promise<never> {
  if ('protocol' in options)
    parseChoiceOption('--protocol', String(options.protocol), protocolNames);
  await ensureBuildAndChromium();
  const check = await load();
  const report = new StressReport();
  report.figure('check', 'seed' in options ? `${name}, seed ${options.seed}` : name);
  report.progress(`${name} has begun`);
  try {
    await check(options, report);
  } catch (error) {
    if (error instanceof BadArgumentsError) throw error;
    const problems = [error instanceof Error ? (error.stack ?? error.message) : String(error)];
    report.verdict({ title: 'the check finished', checked: 1, problems });
  }
  endProgress();
  process.exit(report.end() ? 0 : 1);
}
