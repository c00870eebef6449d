/** Draws the wall at each slide that reveals an answer, for all lessons. It needs no room. */
import type { Page } from '@playwright/test';
import { lessonFromItem } from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import { agendaLimits, type SlideItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { ensureSlidePage } from '../../screenshots/lessons/build-page.ts';
import type * as SlidePage from '../../screenshots/lessons/page.ts';
import { playedSlidesOf, type PlayedSlide } from '../../screenshots/lessons/played-slides.ts';
import { present } from '../../setup/present.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { illegibleTextsOn, projectorViewport } from '../helpers/wall.ts';

declare const slidePage: typeof SlidePage;

const reasonPxMin = 34;

test.use({ viewport: projectorViewport });
test.beforeEach(async ({ page }) => void (await page.goto(await ensureSlidePage())));

async function expectReadableReason(page: Page, slide: PlayedSlide): Promise<void> {
  await page.evaluate((json) => slidePage.show(JSON.parse(json)), JSON.stringify(slide));
  // A part of the picture may still be moving to its place.
  await expect.poll(() => illegibleTextsOn(page), slide.name).toEqual([]);
  const { text, px } = await page.locator('.reason').evaluate((reason) => ({
    text: reason.textContent,
    px: parseFloat(getComputedStyle(reason).fontSize),
  }));
  expect.soft(text, slide.name).toBe(present(slide.view.poll).why);
  expect.soft(px, slide.name).toBeGreaterThanOrEqual(reasonPxMin);
}

/** The bars of two votes need the most space. */
function askedTwice({ view, ...slide }: PlayedSlide): PlayedSlide {
  const poll = present(view.poll);
  const answers = poll.answers.map((answer) => ({ ...answer, before: 12 }));
  return { ...slide, view: { ...view, poll: { ...poll, answers } } };
}

test('the wall has the reason for each answer of each lesson, beside a readable picture', async ({
  page,
}) => {
  for (const lesson of lessons) {
    const slides = await playedSlidesOf(lesson, { seed: 1, people: 3 });
    const reveals = slides.filter(({ view }) => view.poll);
    expect(reveals, lesson.id).toHaveLength(lesson.steps.filter(({ ask }) => ask).length);
    for (const slide of reveals) await expectReadableReason(page, askedTwice(slide));
  }
});

test('the wall has the longest reason of a custom question', async ({ page }) => {
  const why = 'Any two majorities overlap. '.repeat(20).slice(0, agendaLimits.textMax);
  const item: SlideItem = {
    type: 'question',
    title: 'Week 3',
    text: 'How many?',
    answers: ['2', '3'],
    right: 1,
    why,
  };
  const lesson = lessonFromItem('item', item);
  const votes = [
    { step: 0, turns: [1], phase: 'over', isByName: false, counts: [[4, 8]] },
  ] as const;
  const run = { ...initialLessonRun(lesson, [], 0), item, phase: 'verdict', votes } as const;
  const view = { ...publicLessonView(lesson, run, emptyLessonProgress, null), own: null };
  await expectReadableReason(page, { name: item.title, view, self: null });
});
