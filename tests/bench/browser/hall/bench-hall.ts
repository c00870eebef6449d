/**
 * A lecture of `people`: a real wall, five real seats, two real guests in the hall, and scripted guests for the rest.
 * All come from one address. The seats commit before the hall comes, while it writes, and after it has left.
 */
import { leaderOf, runLoad } from '../bench-tabs.ts';
import { median, type BenchRoundOptions, type ResultRow } from '../commit-benchmark.ts';
import { guestNames, openLectureTabs, realTabCount, type LectureTabs } from './lecture-tabs.ts';
import { benchQuestions, pollUntil, type Audience } from './questions.ts';
import { ScriptedGuest } from './scripted-guest.ts';
import { withResourceUsage } from './resource-usage.ts';

export interface HallBenchOptions extends Pick<BenchRoundOptions, 'ms' | 'repeat'> {
  /** Whether the seats draw their screens. In a real hall, each has a processor of its own for that. */
  readonly screens: boolean;
  readonly onProgress: (line: string) => void;
}

export const hallPeopleMin = realTabCount + 1;

/** The most that each figure may be. They are meant for 300 people, so a larger hall only reports them. */
const aims = {
  'entry.allInSeconds': 30,
  'questions.slowestReaches99PercentMs': 1_000,
  'questions.votesLost': 0,
  commitsWithToWithout: 1.5,
} as const;
const aimedPeople = 300;
const writeEveryMs = 100;

/** The aims that `row` misses, as sentences. No vote may be lost in a hall of any size. */
export function missedTargets(people: number, row: ResultRow): string[] {
  const missed = Object.entries(aims)
    .filter(([, most]) => people <= aimedPeople || most === 0)
    .filter(([name, most]) => !((row[name] ?? NaN) <= most))
    .map(([name, most]) => `${name} is ${row[name]}, and the aim is at most ${most}.`);
  const isIdle = row['withHall.writesAnswered'] === 0;
  return isIdle ? [...missed, 'The cluster answered no write of the hall.'] : missed;
}

/** The median commit time of each repetition, in ms, with one command in flight at the leader. */
async function commitTimes(
  lecture: LectureTabs,
  { ms, repeat, screens }: HallBenchOptions,
): Promise<number[]> {
  const show = (isShown: boolean) =>
    Promise.all(
      lecture.pages.map((page) => page.evaluate((on) => synod.screen?.show(on), isShown)),
    );
  // A hidden screen does not say who leads.
  await show(true);
  const leader = await leaderOf(lecture);
  await show(screens);
  await runLoad(leader, { inFlight: 1, durationMs: ms, prefix: 'warm' });
  const times: number[] = [];
  while (times.length < repeat) {
    times.push((await runLoad(leader, { inFlight: 1, durationMs: ms, prefix: 'one' })).p50);
  }
  return times;
}

/** All begin in the same moment. A guest is in when the host has answered it. */
async function enter(lecture: LectureTabs, scripts: readonly ScriptedGuest[]) {
  const startedAt = Date.now();
  for (const script of scripts) script.enter();
  const phones = await Promise.all(guestNames.map((name) => lecture.enterHall(name)));
  const phonesAt = Date.now();
  await pollUntil(() => scripts.every(({ inAt }) => inAt !== null));
  const scriptsAt = Math.max(...scripts.map(({ inAt }) => inAt ?? Infinity));
  const figures = {
    scriptsInSeconds: (scriptsAt - startedAt) / 1_000,
    allInSeconds: (Math.max(scriptsAt, phonesAt) - startedAt) / 1_000,
  };
  return { phones, figures };
}

/** Every scripted guest writes as often as its quota allows, while the seats commit. */
async function commitBesideWrites(
  lecture: LectureTabs,
  { scripts }: Audience,
  options: HallBenchOptions,
): Promise<ResultRow> {
  const writing = setInterval(() => {
    for (const script of scripts) script.write();
  }, writeEveryMs);
  const times = await commitTimes(lecture, options).finally(() => clearInterval(writing));
  const writesAnswered = scripts.reduce((all, { answered }) => all + answered.size, 0);
  return { commitMs: median(times), writesAnswered };
}

async function measure(
  lecture: LectureTabs,
  scripts: readonly ScriptedGuest[],
  options: HallBenchOptions,
): Promise<ResultRow> {
  const row: Record<string, number> = {};
  const phase = async (title: string, run: () => Promise<ResultRow>): Promise<void> => {
    const figures = await withResourceUsage(lecture, title, run);
    Object.assign(row, figures);
    const [name, value] = Object.entries(figures)[0] ?? [];
    options.onProgress(`hall: ${title} done, ${name} is ${value?.toFixed(1)}`);
  };
  const without: number[] = [];
  const commitAlone = async (): Promise<ResultRow> => {
    const times = await commitTimes(lecture, options);
    without.push(...times);
    return { commitMs: median(times) };
  };
  let audience: Audience = { scripts, phones: [] };

  await phase('beforeHall', commitAlone);
  await lecture.wall.evaluate(() => synod.screen?.facilitatorActions.setHall(true));
  await phase('entry', async () => {
    const { phones, figures } = await enter(lecture, scripts);
    audience = { scripts, phones };
    return figures;
  });
  await phase('withHall', () => commitBesideWrites(lecture, audience, options));
  await phase('questions', () => benchQuestions(lecture, audience, options.repeat));
  for (const script of scripts) script.leave();
  for (const page of audience.phones) await page.close();
  // The next epoch would give seats to guests who still seem to be there.
  await lecture.wall.waitForFunction(() => synod.screen?.view?.hall.count === 0);
  await lecture.wall.evaluate(() => synod.screen?.lessons.controller?.leave());
  await lecture.wall.waitForFunction(() => synod.screen?.session.presenter === null);
  await phase('afterHall', commitAlone);
  return { ...row, commitsWithToWithout: (row['withHall.commitMs'] ?? NaN) / median(without) };
}

export async function benchHall(
  url: string,
  people: number,
  options: HallBenchOptions,
): Promise<ResultRow> {
  const lecture = await openLectureTabs(url);
  const names = Array.from({ length: people - realTabCount }, (_, i) => `Guest ${i + 1}`);
  const scripts = await Promise.all(names.map((name) => ScriptedGuest.create(lecture.room, name)));
  try {
    return await measure(lecture, scripts, options);
  } finally {
    for (const script of scripts) script.leave();
    await lecture.close();
  }
}
