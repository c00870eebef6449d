/** Plays lessons through the screen. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { expect } from './expect.ts';

/** Nothing of the cluster is in the page, and no key opens it. */
export async function expectClusterHidden(page: Page): Promise<void> {
  await page.keyboard.press('w');
  await expect(
    page.locator('[aria-label=Cluster], [aria-label="Time bar"], table, dialog'),
  ).toHaveCount(0);
  await expect(page.locator('body')).not.toContainText(/Controls|declared|convict|caught|PB1/i);
}

export async function expectLessonStep(page: Page, { steps }: Lesson, step: number): Promise<void> {
  await expect(page.getByText(`step ${step + 1} of ${steps.length}`)).toBeVisible();
}

/**
 * Alone: jumps forward in time until the step has answered its question. The seed is random, and at the pace of a
 * lecture each split vote would take eight seconds.
 */
export async function jumpToResult(page: Page): Promise<void> {
  const jump = async (): Promise<boolean> => {
    await page.keyboard.press('Shift+ArrowRight');
    return page.locator('[aria-label=Predictions]').isVisible();
  };
  await expect.poll(jump, { intervals: [0] }).toBe(true);
}
