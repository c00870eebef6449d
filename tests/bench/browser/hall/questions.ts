/** Asks the hall the questions of an agenda: how soon each arrives, and whether every vote counts. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { median, type ResultRow } from '../rounds.ts';
import { setupTimeoutMs, type LectureTabs } from './lecture-tabs.ts';
import type { ScriptedGuest } from './scripted-guest.ts';

declare global {
  /** In the page of a real guest: when it showed the question, in ms since 1970. */
  var shownAt: number | null;
}

export interface Audience {
  readonly scripts: readonly ScriptedGuest[];
  /** The real guests. */
  readonly phones: readonly Page[];
}

const answers = ['One of them', 'Two of them', 'Three of them', 'All five'];
export const textOf = (index: number): string =>
  `Question ${index + 1}: how many of five replicas must have a write before it is committed?`;
const leaversMax = 30;
const awayMs = 2_000;
const lookMs = 50;

/** Resolves to whether `isSo` came true in time. */
export async function pollUntil(isSo: () => boolean): Promise<boolean> {
  const deadline = Date.now() + setupTimeoutMs;
  while (!isSo() && Date.now() < deadline) await pause(lookMs);
  return isSo();
}

export function agendaOf(length: number): Agenda {
  const question = {
    type: 'question',
    answers,
    right: 2,
    why: 'Any two majorities meet.',
  } as const;
  const items = Array.from({ length }, (_, index) => ({ ...question, text: textOf(index) }));
  return { version: 1, title: 'A benchmark', items };
}

/** Runs in the page of a real guest. */
function watchFor(text: string): void {
  globalThis.shownAt = null;
  const observer = new MutationObserver(() => {
    if (!document.body.textContent.includes(text)) return;
    globalThis.shownAt = Date.now();
    observer.disconnect();
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
}

/** The ms from the lecturer's command until each guest has the question, shortest first. */
export async function ask(
  { wall }: LectureTabs,
  { scripts, phones }: Audience,
  agenda: Agenda,
  index: number,
) {
  const text = textOf(index);
  for (const page of phones) await page.evaluate(watchFor, text);
  const askedAt = await wall.evaluate(
    async (choice) => {
      const at = Date.now();
      synod.screen?.lessons?.controller?.setOptions({ isScored: true, isByName: false });
      await synod.screen?.lessons?.controller?.start(choice);
      return at;
    },
    { agenda, index },
  );
  await pollUntil(() => scripts.every((script) => script.askedAt.has(text)));
  const times = scripts.map((script) => script.askedAt.get(text) ?? Infinity);
  for (const page of phones) {
    times.push(Number(await (await page.waitForFunction(() => shownAt)).jsonValue()));
  }
  return times.map((at) => at - askedAt).sort((a, b) => a - b);
}

/** Every second leaver votes, and goes before it is confirmed. The others vote when they are back. */
async function voteByScripts(scripts: readonly ScriptedGuest[], text: string): Promise<void> {
  await Promise.all(
    scripts.map(async (script, i) => {
      const vote = (): boolean => script.vote(text, i % answers.length);
      if (i >= leaversMax) return vote();
      const hasVoted = i % 2 === 0 && vote();
      script.leave();
      await pause(awayMs);
      script.enter();
      return hasVoted || pollUntil(vote);
    }),
  );
}

/** Everybody votes at once. Compares the presenter's tally with what was cast, answer by answer. */
async function vote({ wall, pages }: LectureTabs, { scripts, phones }: Audience, text: string) {
  const startedAt = performance.now();
  const [first = ''] = answers;
  await Promise.all([
    voteByScripts(scripts, text),
    ...phones.map((page) => page.getByText(first).click()),
  ]);
  await pollUntil(() => scripts.every(({ isVoteConfirmed }) => isVoteConfirmed));
  const confirmedMs = performance.now() - startedAt;
  for (const page of pages) {
    await page.waitForFunction(
      (text) => synod.screen?.lessons?.view?.question?.text === text,
      text,
    );
    await page.evaluate(() => synod.screen?.lessons?.answer(0));
  }
  const chosen = [
    ...scripts.map((_, i) => i % answers.length),
    ...[...phones, ...pages].map(() => 0),
  ];
  const tallied = () => wall.evaluate(() => synod.screen?.lessons?.controller?.tally[0] ?? []);
  let tally = await tallied();
  const deadline = Date.now() + setupTimeoutMs;
  while (sum(tally) < chosen.length && Date.now() < deadline)
    tally = await pause(lookMs).then(tallied);
  const missing = answers.map((_, answer) =>
    Math.max(0, chosen.filter((one) => one === answer).length - (tally[answer] ?? 0)),
  );
  return { cast: chosen.length, counted: sum(tally), lost: sum(missing), confirmedMs };
}

const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);

/** Times are medians over `count` questions, unless they say `slowest`. Votes are sums. */
export async function benchQuestions(
  lecture: LectureTabs,
  audience: Audience,
  count: number,
): Promise<ResultRow> {
  const agenda = agendaOf(count);
  const arrivals: number[][] = [];
  const votes: Awaited<ReturnType<typeof vote>>[] = [];
  for (let index = 0; index < count; index++) {
    arrivals.push(await ask(lecture, audience, agenda, index));
    votes.push(await vote(lecture, audience, textOf(index)));
  }
  const reaching = (share: number): number[] =>
    arrivals.map((times) => times[Math.ceil(share * times.length) - 1] ?? Infinity);
  return {
    reaches50PercentMs: median(reaching(0.5)),
    reaches99PercentMs: median(reaching(0.99)),
    reachesAllMs: median(reaching(1)),
    slowestReaches99PercentMs: Math.max(...reaching(0.99)),
    leaveAndReturnEachTime: Math.min(leaversMax, audience.scripts.length),
    allConfirmedMs: median(votes.map(({ confirmedMs }) => confirmedMs)),
    votesCast: sum(votes.map(({ cast }) => cast)),
    votesCounted: sum(votes.map(({ counted }) => counted)),
    votesLost: sum(votes.map(({ lost }) => lost)),
  };
}
