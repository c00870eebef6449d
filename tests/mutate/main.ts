/** `npm run mutate`: makes small changes to the honest code, one at a time and only in memory, and counts those that a test notices. */
import { randomInt } from 'node:crypto';
import { BadArguments, runCommand } from '#cli/command.ts';
import { integer, parsed } from '#cli/command-line.ts';
import { type Change, changesIn, draw } from './changes.ts';
import { recall, remember } from './memory.ts';
import { allSubjects, type Subject } from './subjects.ts';
import { FailsUnchanged, isAlive, judge, type Verdict } from './trial.ts';
import { leftOut } from './wording.ts';

const percentMin = 90;

const usage = `Usage: npm run mutate -- [options]

Changes the honest code with Stryker's mutators, and prints the changes that no test notices.
Ends with status 1 if the tests kill less than ${percentMin} % in one of the folders.

  --protocol vr,shared/log
                      protocols, or folders of protocols/ (default: all protocols and shared layers)
  --count 100         changes for each folder, drawn from all possible ones with equal chances
  --seed N            the seed of the draw (default: a new one)
  --files a.ts,b.ts:10-40
                      draws only from these files or lines of the folder
  --survivors         tries again the changes that survived the last run of the folder
  --own               runs only the folder's own tests, which is faster and can only lower the score
  --seconds 3         processor time for each change in the own tests, and again in the other tests; the
                      fastest tests run first, so more time can only raise the score
  --jobs 1            processes that run tests

${leftOut}`;

const flags = ['survivors', 'own'] as const;
const names = ['protocol', 'count', 'seed', 'files', 'seconds', 'jobs', ...flags] as const;

async function subjectsNamed(list: string | undefined): Promise<Subject[]> {
  const all = await allSubjects();
  const named = list?.split(',').map((name) => {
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

function placesIn({ files }: Subject, list: string | undefined): Place[] {
  return (list?.split(',') ?? files).flatMap((place) => {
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

async function main(args: readonly string[]): Promise<number> {
  const told = parsed(args, names, flags);
  const count = integer('--count', told.count ?? '100', 1, 100_000);
  const seed = integer('--seed', told.seed ?? String(randomInt(1e6)), 0, 2 ** 32);
  const options = {
    jobs: integer('--jobs', told.jobs ?? '1', 1, 64),
    cpuMsPerChange: 1e3 * integer('--seconds', told.seconds ?? '3', 1, 100_000),
    progress: (line: string) => console.error(`  … ${line}`),
  };
  const subjects = await subjectsNamed(told.protocol);
  for (const place of told.files?.split(',') ?? []) {
    if (subjects.some((subject) => placesIn(subject, place).length > 0)) continue;
    throw new BadArguments(`--files: "${place}" is not part of the honest code of these folders.`);
  }
  console.log(`${told.survivors ? 'The survivors of the last run' : `Seed ${seed}`}. ${leftOut}`);

  const rows: string[] = [];
  let status = 0;
  for (const subject of subjects) {
    const places = placesIn(subject, told.files);
    const { changes, wording } = await changesIn([...new Set(places.map(({ file }) => file))]);
    const possible = changes.filter((change) => isIn(places, change));
    const survivors = recall<string[]>(`survivors/${subject.name}`) ?? [];
    const drawn = told.survivors
      ? possible.filter(({ key }) => survivors.includes(key))
      : draw(possible, count, seed);
    if (drawn.length === 0) continue;
    console.log(
      `\n${subject.name}: ${drawn.length} of ${possible.length} possible changes; ${wording} more are wording`,
    );
    const tested = told.own ? { ...subject, otherTests: [] } : subject;
    const { verdicts, cpuMs } = await judge(tested, drawn, options);
    const keys = verdicts.filter(isAlive).map(({ change }) => change.key);
    remember(`survivors/${subject.name}`, keys);
    for (const verdict of verdicts) if (verdict.outcome !== 'killed') console.log(lineOf(verdict));
    const { percent, text } = scoreOf(verdicts);
    rows.push(`${subject.name.padEnd(20)} ${text}; ${Math.round(cpuMs / 1e3)} s of processor time`);
    if (subjects.length > 1) console.log(`  ${text}`);
    if (percent < percentMin) status = 1;
  }
  console.log(`\n${rows.length > 0 ? rows.join('\n') : 'There is no change to try.'}`);
  return status;
}

await runCommand(usage, (args) =>
  main(args).catch((error: unknown) => {
    if (!(error instanceof FailsUnchanged)) throw error;
    console.error(`\nA test fails on the unchanged code, so there is no score.\n${error.message}`);
    return 2;
  }),
);
