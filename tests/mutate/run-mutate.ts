/** `npm run lab -- mutate`: makes small changes to the honest code, one at a time and only in memory, and counts those that a test notices. */
import {
  BadArgumentsError,
  printLine,
  printLines,
  showProgress,
  printWarning,
} from '#cli/command-support.ts';
import { type Mutant, mutantsIn, sampleMutants } from './mutants.ts';
import { readCache, writeCache } from './cache.ts';
import { allMutationSubjects, type MutationSubject } from './subjects.ts';
import { BaselineFailure, hasSurvived, testMutants, type MutantResult } from './test-mutants.ts';
import { ignoredWordingNote } from './ignored-wording.ts';

interface MutateOptions {
  readonly protocol?: readonly string[];
  readonly count: number;
  readonly seed: number;
  readonly files?: readonly string[];
  readonly survivors?: boolean;
  readonly own?: boolean;
  readonly seconds: number;
  readonly jobs: number;
  /** The lowest score that passes. */
  readonly percentMin: number;
}

async function subjectsNamed(list: readonly string[] | undefined): Promise<MutationSubject[]> {
  const all = await allMutationSubjects();
  const named = list?.map((name) => {
    const subject =
      all.find((each) => each.name === name) ?? all.find((each) => each.protocols.includes(name));
    if (subject) return subject;
    const known = all.map((each) => each.name).join(', ');
    throw new BadArgumentsError(`--protocol takes a protocol or one of ${known}, not "${name}".`);
  });
  return [...new Set(named ?? all)];
}

interface Place {
  readonly file: string;
  readonly first: number;
  readonly last: number;
}

function placesIn({ files }: MutationSubject, list: readonly string[] | undefined): Place[] {
  return (list ?? files).flatMap((place) => {
    const [, name, first, last] = /^(.*?)(?::(\d+)(?:-(\d+))?)?$/.exec(place) ?? [];
    return files
      .filter((file) => `/${file}`.endsWith(`/${name}`))
      .map((file) => ({
        file,
        first: Number(first ?? 1),
        last: Number(last ?? first ?? Infinity),
      }));
  });
}

function isIn(places: readonly Place[], mutant: Mutant): boolean {
  const line = mutant.location.start.line + 1;
  return places.some(
    ({ file, first, last }) => file === mutant.file && first <= line && line <= last,
  );
}

function lineOf({ mutant, outcome }: MutantResult): string {
  const short = (code: string) => code.replace(/\s+/g, ' ').replace(/^(.{100}).{2,}/, '$1…');
  const place = `${mutant.file}:${mutant.location.start.line + 1}`;
  return `  ${outcome.padEnd(9)} ${place}  ${short(mutant.before)} → ${short(mutant.after)}`;
}

function scoreOf(verdicts: readonly MutantResult[]): {
  readonly percent: number;
  readonly text: string;
} {
  const killed = verdicts.filter((verdict) => !hasSurvived(verdict)).length;
  const endless = verdicts.filter(({ outcome }) => outcome === 'endless').length;
  const percent = Math.floor((100 * killed) / verdicts.length);
  const text = `${percent} %: ${killed} of ${verdicts.length} killed, ${endless} of them by never ending`;
  return { percent, text };
}

async function mutate(args: MutateOptions): Promise<number> {
  const { count, seed, jobs, seconds, percentMin } = args;
  const subjects = await subjectsNamed(args.protocol);
  for (const place of args.files ?? []) {
    if (subjects.some((subject) => placesIn(subject, [place]).length > 0)) continue;
    throw new BadArgumentsError(
      `--files: "${place}" is not part of the honest code of these folders.`,
    );
  }
  printLines(
    `${args.survivors ? 'The survivors of the last run' : `Seed ${seed}`}. ${ignoredWordingNote}`,
  );

  const rows: string[] = [];
  let status = 0;
  for (const subject of subjects) {
    const progress = (step: string): void => showProgress(`${subject.name}: ${step}`);
    progress('listing the possible changes');
    const places = placesIn(subject, args.files);
    const { mutants, wording } = await mutantsIn([...new Set(places.map(({ file }) => file))]);
    const possible = mutants.filter((mutant) => isIn(places, mutant));
    const survivors = readCache<string[]>(`survivors/${subject.name}`) ?? [];
    const drawn = args.survivors
      ? possible.filter(({ key }) => survivors.includes(key))
      : sampleMutants(possible, count, seed);
    if (drawn.length === 0) continue;
    printLines(
      `\n${subject.name}: ${drawn.length} of ${possible.length} possible changes; ${wording} more are wording`,
    );
    const tested = args.own ? { ...subject, otherTests: [] } : subject;
    const options = { jobs, cpuMsPerMutant: 1e3 * seconds, progress };
    const { verdicts, cpuMs } = await testMutants(tested, drawn, options);
    const keys = verdicts.filter(hasSurvived).map(({ mutant }) => mutant.key);
    writeCache(`survivors/${subject.name}`, keys);
    for (const verdict of verdicts) if (verdict.outcome !== 'killed') printLine(lineOf(verdict));
    const { percent, text } = scoreOf(verdicts);
    rows.push(`${subject.name.padEnd(20)} ${text}; ${Math.round(cpuMs / 1e3)} s of processor time`);
    if (subjects.length > 1) printLine(`  ${text}`);
    if (percent < percentMin) status = 1;
  }
  printLines(`\n${rows.length > 0 ? rows.join('\n') : 'There is no change to try.'}`);
  return status;
}

/** Resolves to the exit status. */
export async function runMutate(options: MutateOptions): Promise<number> {
  try {
    return await mutate(options);
  } catch (error) {
    if (!(error instanceof BaselineFailure)) throw error;
    printWarning('A test fails on the unchanged code, so there is no score.');
    error.message.split('\n').forEach(printWarning);
    return 2;
  }
}
