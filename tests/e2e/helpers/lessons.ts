/** Plays lessons through the screen. */
import type { Locator, Page } from '@playwright/test';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { expect } from './expect.ts';

/** Nothing of the running cluster is in the page, and no key opens it. */
export async function expectClusterHidden(page: Page): Promise<void> {
  await page.keyboard.press('w');
  await expect(
    page.locator('[aria-label=Cluster], [aria-label="Live picture"], table, dialog'),
  ).toHaveCount(0);
  await expect(page.locator('body')).not.toContainText(/Controls|declared|convict|caught|PB1/i);
}

export async function expectLessonStep(page: Page, { steps }: Lesson, step: number): Promise<void> {
  await expect(page.getByText(`step ${step + 1} of ${steps.length}`)).toBeVisible();
}

const livePicture = (page: Page): Locator => page.getByRole('region', { name: 'Live picture' });

/** `words` are among those that a screen reader gets of the running step. */
export const expectLivePicture = (page: Page, words: RegExp): Promise<void> =>
  expect(livePicture(page).getByRole('img')).toHaveAccessibleName(words);

/** Alone: presses *Skip*, unless the step has just ended by itself. */
export const skipIfRunning = (page: Page): Promise<void> =>
  page
    .getByRole('button', { name: 'Skip', exact: true })
    .evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click());

/**
 * Alone: skips the wait until the step has answered its question. The seed is random, and at the pace of a lecture
 * each split vote would take eight seconds.
 */
export async function jumpToResult(page: Page): Promise<void> {
  const jump = async (): Promise<boolean> => {
    await skipIfRunning(page);
    return page.locator('[aria-label=Predictions]').isVisible();
  };
  await expect.poll(jump, { intervals: [0] }).toBe(true);
}
