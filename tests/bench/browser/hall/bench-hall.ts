/**
 * A lecture of `people`: a real wall, five real seats, two real guests in the hall, and scripted guests for the rest.
 * All come from one address. The seats do not draw, because in a real hall each has a processor of its own.
 */
import { leaderOf } from '../bench-tabs.ts';
import type { ResultRow } from '../rounds.ts';
import { guestNames, openLectureTabs, realTabCount, type LectureTabs } from './lecture-tabs.ts';
import { benchQuestions, pollUntil } from './questions.ts';
import { ScriptedGuest } from './scripted-guest.ts';

export const hallPeopleMin = realTabCount + 1;

/** The most that each figure may be. They are meant for 300 people, so a larger hall only reports them. */
const aims = {
  'entry.allInSeconds': 30,
  'questions.slowestReaches99PercentMs': 1_000,
  'questions.votesLost': 0,
} as const;
const aimedPeople = 300;

/** The aims that `row` misses, as sentences. No vote may be lost in a hall of any size. */
export function missedTargets(people: number, row: ResultRow): string[] {
  return Object.entries(aims)
    .filter(([, most]) => people <= aimedPeople || most === 0)
    .filter(([name, most]) => !((row[name] ?? NaN) <= most))
    .map(([name, most]) => `${name} is ${row[name]}, and the aim is at most ${most}.`);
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

const withTitle = (title: string, figures: ResultRow): ResultRow =>
  Object.fromEntries(Object.entries(figures).map(([name, value]) => [`${title}.${name}`, value]));

async function measure(
  lecture: LectureTabs,
  scripts: readonly ScriptedGuest[],
  questions: number,
): Promise<ResultRow> {
  // A hidden screen does not say who leads.
  await leaderOf(lecture);
  for (const page of lecture.pages) await page.evaluate(() => synod.screen?.show(false));
  await lecture.wall.evaluate(() => synod.screen?.facilitatorActions.setHall(true));
  const { phones, figures } = await enter(lecture, scripts);
  const asked = await benchQuestions(lecture, { scripts, phones }, questions);
  return { ...withTitle('entry', figures), ...withTitle('questions', asked) };
}

export async function benchHall(
  url: string,
  people: number,
  questions: number,
): Promise<ResultRow> {
  const lecture = await openLectureTabs(url);
  const names = Array.from({ length: people - realTabCount }, (_, i) => `Guest ${i + 1}`);
  const scripts = await Promise.all(names.map((name) => ScriptedGuest.create(lecture.room, name)));
  try {
    return await measure(lecture, scripts, questions);
  } finally {
    for (const script of scripts) script.leave();
    await lecture.close();
  }
}
