/** `npm run lab -- mutate`: makes small changes to the honest code, one at a time and only in memory, and counts those that a test notices. */
import { BadArguments, print, printLines, showProgress, warn } from '#cli/command.ts';
import { type Change, changesIn, draw } from './changes.ts';
import { recall, remember } from './memory.ts';
import { allSubjects, type Subject } from './subjects.ts';
import { FailsUnchanged, isAlive, judge, type Verdict } from './trial.ts';
import { leftOut } from './wording.ts';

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

async function subjectsNamed(list: readonly string[] | undefined): Promise<Subject[]> {
  const all = await allSubjects();
  const named = list?.map((name) => {
    const subject =
      all.find((each) => each.name === name) ?? all.find((each) => each.protocols.includes(name));
    if (subject) return subject;
    const known = all.map((each) => each.name).join(', ');
    throw new BadArguments(`--protocol takes a protocol or one of ${known}, not "${name}".`);
  });
  return [...new Set(named ?? all)];
}

interface Place {
  readonly file: string;
  readonly first: number;
  readonly last: number;
}

function placesIn({ files }: Subject, list: readonly string[] | undefined): Place[] {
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

function isIn(places: readonly Place[], change: Change): boolean {
  const line = change.location.start.line + 1;
  return places.some(
    ({ file, first, last }) => file === change.file && first <= line && line <= last,
  );
}

function lineOf({ change, outcome }: Verdict): string {
  const short = (code: string) => code.replace(/\s+/g, ' ').replace(/^(.{100}).{2,}/, '$1…');
  const place = `${change.file}:${change.location.start.line + 1}`;
  return `  ${outcome.padEnd(9)} ${place}  ${short(change.before)} → ${short(change.after)}`;
}

function scoreOf(verdicts: readonly Verdict[]): {
  readonly percent: number;
  readonly text: string;
} {
  const killed = verdicts.filter((verdict) => !isAlive(verdict)).length;
  const endless = verdicts.filter(({ outcome }) => outcome === 'endless').length;
  const percent = Math.floor((100 * killed) / verdicts.length);
  const text = `${percent} %: ${killed} of ${verdicts.length} killed, ${endless} of them by never ending`;
  return { percent, text };
}

async function mutate(told: MutateOptions): Promise<number> {
  const { count, seed, jobs, seconds, percentMin } = told;
  const subjects = await subjectsNamed(told.protocol);
  for (const place of told.files ?? []) {
    if (subjects.some((subject) => placesIn(subject, [place]).length > 0)) continue;
    throw new BadArguments(`--files: "${place}" is not part of the honest code of these folders.`);
  }
  printLines(`${told.survivors ? 'The survivors of the last run' : `Seed ${seed}`}. ${leftOut}`);

  const rows: string[] = [];
  let status = 0;
  for (const subject of subjects) {
    const progress = (step: string): void => showProgress(`${subject.name}: ${step}`);
    progress('listing the possible changes');
    const places = placesIn(subject, told.files);
    const { changes, wording } = await changesIn([...new Set(places.map(({ file }) => file))]);
    const possible = changes.filter((change) => isIn(places, change));
    const survivors = recall<string[]>(`survivors/${subject.name}`) ?? [];
    const drawn = told.survivors
      ? possible.filter(({ key }) => survivors.includes(key))
      : draw(possible, count, seed);
    if (drawn.length === 0) continue;
    printLines(
      `\n${subject.name}: ${drawn.length} of ${possible.length} possible changes; ${wording} more are wording`,
    );
    const tested = told.own ? { ...subject, otherTests: [] } : subject;
    const options = { jobs, cpuMsPerChange: 1e3 * seconds, progress };
    const { verdicts, cpuMs } = await judge(tested, drawn, options);
    const keys = verdicts.filter(isAlive).map(({ change }) => change.key);
    remember(`survivors/${subject.name}`, keys);
    for (const verdict of verdicts) if (verdict.outcome !== 'killed') print(lineOf(verdict));
    const { percent, text } = scoreOf(verdicts);
    rows.push(`${subject.name.padEnd(20)} ${text}; ${Math.round(cpuMs / 1e3)} s of processor time`);
    if (subjects.length > 1) print(`  ${text}`);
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
    if (!(error instanceof FailsUnchanged)) throw error;
    warn('A test fails on the unchanged code, so there is no score.');
    error.message.split('\n').forEach(warn);
    return 2;
  }
}
