/** The command line of `npm run judge`. */
import { availableParallelism } from 'node:os';
import type { StageNumber } from '#features/own-code/judge/run.ts';
import { integer, parsedWithFiles } from '../command-line.ts';
import { BadArguments } from '../command.ts';

export interface JudgeArguments {
  /** As they were written. */
  readonly files: readonly string[];
  readonly upTo: StageNumber;
  readonly jobs: number;
  /** For one file. */
  readonly seconds: number;
  /** The address of the page, without a `#`. */
  readonly site: string;
  readonly json: boolean;
}

function siteOf(address: string): string {
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    throw new BadArguments(
      `--site takes an address like https://example.org/synod/, not "${address}".`,
    );
  }
  url.hash = '';
  return url.href;
}

/** @throws BadArguments */
export function judgeArguments(args: readonly string[]): JudgeArguments {
  const { told, files } = parsedWithFiles(
    args,
    ['stage', 'jobs', 'seconds', 'site', 'json'],
    ['json'],
  );
  if (files.length === 0)
    throw new BadArguments('Name at least one file: npm run judge -- raft.ts');
  return {
    files,
    upTo: integer('--stage', told.stage ?? '5', 1, 5) as StageNumber,
    jobs: integer('--jobs', told.jobs ?? `${Math.min(availableParallelism(), 8)}`, 1, 64),
    seconds: integer('--seconds', told.seconds ?? '300', 1, 86_400),
    site: siteOf(told.site ?? 'http://localhost:3000/'),
    json: told.json !== undefined,
  };
}
