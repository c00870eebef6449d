/** Using a page without a pointer. */
import type { Locator } from '@playwright/test';
import { expect } from './expect.ts';

/** Presses Tab until `target` has the focus. Throws if `tabsMax` presses do not reach it. */
export async function reachByKeyboard(target: Locator, tabsMax = 20): Promise<void> {
  const { keyboard } = target.page();
  await expect(target).toBeVisible();
  for (let tabs = 0; !(await target.evaluate((node) => node === document.activeElement)); tabs++) {
    expect(tabs, `presses of Tab to ${String(target)}`).toBeLessThan(tabsMax);
    await keyboard.press('Tab');
  }
}

/** Reaches `target`, and presses Enter. */
export async function pressByKeyboard(target: Locator, tabsMax?: number): Promise<void> {
  await reachByKeyboard(target, tabsMax);
  await target.page().keyboard.press('Enter');
}
