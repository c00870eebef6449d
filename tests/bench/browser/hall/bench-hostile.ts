/**
 * The same lecture with a script that has many keys: what they cost the wall's main thread, and whether the honest
 * guests still count. The sheet *People* is open, because it draws the most for each guest.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { CDPSession } from '@playwright/test';
import { pressInSlideMenu } from '../../../e2e/helpers/slide-foot.ts';
import type { ResultRow } from '../rounds.ts';
import { HostileScript, type AttackName } from './attacks.ts';
import { openLectureTabs, type LectureTabs } from './lecture-tabs.ts';
import { agendaOf, ask, pollUntil, textOf } from './questions.ts';
import { ScriptedGuest } from './scripted-guest.ts';

export interface HostileBenchOptions {
  readonly keys: number;
  readonly attacks: readonly AttackName[];
  /** Whether the keys enter before the honest guests. */
  readonly areKeysFirst: boolean;
  readonly onProgress: (line: string) => void;
}

/** In ms: how long each attack is measured at least, and how long it runs before the honest guests act. */
const measuredMs = 10_000;
const leadMs = 3_000;
/** The most of the wall's main thread that the keys may take, in percent. */
const keysPercentMax = 25;

/** The aims that `row` misses, as sentences. */
export function missedHostileTargets(row: ResultRow): string[] {
  return Object.entries(row).flatMap(([name, value]) => {
    if (name.endsWith('.keysPercent') && value > keysPercentMax)
      return `${name} is ${value}, and the aim is at most ${keysPercentMax}.`;
    return name.endsWith('.votesLost') && value > 0 ? `${name} is ${value}.` : [];
  });
}

/** Runs `act`, for `measuredMs` at least. Adds the processor time of the wall's main thread, in percent of that time. */
async function withWallPercent(devTools: CDPSession, act: () => Promise<ResultRow>) {
  const usedMs = async (): Promise<number> => {
    const { metrics } = await devTools.send('Performance.getMetrics');
    return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  };
  const before = await usedMs();
  const startedAt = performance.now();
  const [figures] = await Promise.all([pause(leadMs).then(act), pause(measuredMs)]);
  const wallPercent = (100 * ((await usedMs()) - before)) / (performance.now() - startedAt);
  return { ...figures, wallPercent };
}

/** The honest guests of one lecture. */
class Students {
  #asked = 0;
  private readonly lecture: LectureTabs;
  private readonly scripts: readonly ScriptedGuest[];

  constructor(lecture: LectureTabs, scripts: readonly ScriptedGuest[]) {
    this.lecture = lecture;
    this.scripts = scripts;
  }

  /** That of the open question; 0 without one. */
  get turn(): number {
    return this.scripts[0]?.state?.view.lesson?.question?.turn ?? 0;
  }

  async enter(): Promise<ResultRow> {
    const startedAt = performance.now();
    for (const script of this.scripts) script.enter();
    if (!(await pollUntil(() => this.scripts.every(({ inAt }) => inAt !== null))))
      throw new Error('The host has not answered all honest guests.');
    return { allInSeconds: (performance.now() - startedAt) / 1_000 };
  }

  /** All get a new question, and vote at once. The presenter's ballots say which votes count. */
  async vote(): Promise<ResultRow> {
    const { lecture, scripts } = this;
    const index = this.#asked++;
    const arrivals = await ask(lecture, { scripts, phones: [] }, agendaOf(index + 1), index);
    const startedAt = performance.now();
    for (const script of scripts) script.vote(textOf(index), 2);
    await pollUntil(() => scripts.every(({ isVoteConfirmed }) => isVoteConfirmed));
    const allConfirmedMs = performance.now() - startedAt;
    const ballots = await lecture.wall.evaluate(
      (turn) => [...(synod.screen?.lessons?.controller?.ballots.answersIn(turn) ?? [])],
      this.turn,
    );
    const answers = new Map(ballots);
    const votesCounted = scripts.filter(({ id }) => answers.get(id) === 2).length;
    return {
      votesCounted,
      votesLost: scripts.length - votesCounted,
      reachesAllMs: Math.max(...arrivals),
      allConfirmedMs,
    };
  }
}

async function measure(
  lecture: LectureTabs,
  students: Students,
  script: HostileScript,
  { keys, attacks, areKeysFirst, onProgress }: HostileBenchOptions,
): Promise<ResultRow> {
  const { wall, pages } = lecture;
  const row: Record<string, number> = {};
  const note = (title: string, figures: ResultRow): void => {
    for (const [name, value] of Object.entries(figures)) row[`${title}.${name}`] = value;
    const texts = Object.entries(figures).map(([name, value]) => `${name} ${value.toFixed(1)}`);
    onProgress(`hall: ${title}: ${texts.join(', ')}`);
  };
  const devTools = await wall.context().newCDPSession(wall);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  for (const page of pages) await page.evaluate(() => synod.screen?.show(false));
  await wall.evaluate(() => synod.screen?.facilitatorActions.setHall(true));
  await pressInSlideMenu(wall, /^People/);

  if (areKeysFirst) await script.enter(keys);
  note('entry', await students.enter());
  const vote = () => students.vote();
  const quiet = await withWallPercent(devTools, vote);
  note('withoutAttack', quiet);
  if (!areKeysFirst) await script.enter(keys);

  for (const name of attacks) {
    const stop = script.attack(name, () => students.turn);
    const figures = await withWallPercent(devTools, vote).finally(stop);
    note(name, { ...figures, keysPercent: figures.wallPercent - quiet.wallPercent });
  }
  return row;
}

/** @param people the honest guests of the hall */
export async function benchHostileKeys(
  url: string,
  people: number,
  options: HostileBenchOptions,
): Promise<ResultRow> {
  const lecture = await openLectureTabs(url);
  const names = Array.from({ length: people }, (_, i) => `Guest ${i + 1}`);
  const scripts = await Promise.all(names.map((name) => ScriptedGuest.create(lecture.room, name)));
  const script = new HostileScript(lecture.room);
  try {
    return await measure(lecture, new Students(lecture, scripts), script, options);
  } finally {
    script.leave();
    for (const one of scripts) one.leave();
    await lecture.close();
  }
}
