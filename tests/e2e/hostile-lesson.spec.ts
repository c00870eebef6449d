/** A guest with a console during a lesson with secret cards, in real tabs. */
import type { Page } from '@playwright/test';
import { deadOrSlow } from '#lessons/dead-or-slow.ts';
import { expect, test } from './fixtures.ts';
import { at, lever, openLobby, patienceMs, press } from './room.ts';

const patiently = { timeout: patienceMs };

async function tap(page: Page, name: string): Promise<void> {
  await lever(page, name).waitFor(patiently);
  await press(lever(page, name));
}

/** From now on, keeps what other tabs tell this one about their faults, in `globalThis.told`. */
const listen = (page: Page) =>
  page.evaluate(() => {
    const told: string[] = [];
    const { session } = globalThis.synod.screen ?? {};
    session?.listen((news) => {
      const isFault =
        (news.type === 'machine' && ['crashed', 'paused'].includes(news.report.condition)) ||
        (news.type === 'machine' && news.report.faults.length > 0) ||
        (news.type === 'faults' && news.faults.length > 0);
      if (isFault && news.from !== session.id) told.push(news.from);
    });
    Object.assign(globalThis, { told });
  });
const told = (page: Page) => page.evaluate(() => Reflect.get(globalThis, 'told') as string[]);

/** A lesson order of its own, and a report with votes that match no seal. */
const forge = (page: Page) =>
  page.evaluate(() => {
    const { session, lessons } = globalThis.synod.screen ?? {};
    if (!session?.conductor || !lessons?.workshop || !lessons.view) throw new Error('no lesson');
    const { turn, progress } = lessons.view;
    const workshop = { ...lessons.workshop, run: null };
    session.gossip.tellAll({ type: 'lesson', version: 2 ** 50, workshop, progress });
    const opened = Array.from({ length: 8 }, () => ({ answer: 1, salt: '' }));
    const report = { turn, replica: null, actedBy: null, seal: 'a'.repeat(64), opened };
    session.gossip.say(session.conductor, { type: 'lessonReport', version: 0, report });
  });

const cardOf = (page: Page) =>
  page.evaluate(() => globalThis.synod.screen?.lessons.view?.own?.secrets[0]);

test('[T6] a console learns no secret role, and its forged orders and votes count for nothing', async ({
  context,
}) => {
  const { tabs } = await openLobby(context, 3);
  const [ana, ben, cleo] = [at(tabs, 0).page, at(tabs, 1).page, at(tabs, 2).page];
  await listen(cleo);
  await tap(ana, 'Lessons');
  await press(ana.getByRole('button', { name: deadOrSlow.title }));
  await tap(ana, 'Draw at random');
  await lever(ben, 'Show my card').waitFor(patiently);
  const card = await cardOf(ben);
  const { cast, seats } = await cleo.evaluate(() => ({
    cast: globalThis.synod.screen?.lessons.workshop?.run?.cast.map(({ id }) => id) ?? [],
    seats: globalThis.synod.screen?.session.run?.setting.voters,
  }));
  expect([cast, seats]).toEqual([cast.toSorted(), cast.toSorted()]);

  await tap(ana, 'Let a bot do it');
  await expect(cleo.getByRole('heading', { name: 'Which one has crashed?' })).toBeVisible(
    patiently,
  );
  await forge(cleo);
  await Promise.all([ana.reload(), ben.reload()]);
  await ben.getByText('Your secret card').waitFor(patiently);
  expect(await cardOf(ben)).toBe(card);
  await tap(ben, 'Cleo');
  await expect(ana.getByText('1 of 3 have answered.')).toBeVisible(patiently);
  expect(await told(cleo)).toEqual([]);

  await tap(ana, 'Close the vote');
  await expect(ben.getByRole('region', { name: 'Now' })).toContainText(
    /has crashed\..*Reported by.*1 ×\s+Cleo.*chosen by Ben\b(?!,)/s,
    patiently,
  );
  await expect.poll(async () => new Set(await told(cleo)).size, patiently).toBe(2);
});
