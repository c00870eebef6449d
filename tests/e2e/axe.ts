/** Checks a screen with all default rules of axe. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

/** Checks what `page` shows now, in light and in dark. The test goes on after a finding, and fails at its end. */
export async function expectAccessible(page: Page): Promise<void> {
  await page.bringToFront();
  const found: string[] = [];
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    // The legacy mode opens no second tab. It lacks only frames, which Synod does not have.
    const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
    // The themes differ only in their colours.
    if (colorScheme === 'dark') axe.withRules(['color-contrast', 'link-in-text-block']);
    for (const { id, nodes } of (await axe.analyze()).violations) {
      for (const { html, any, all, none } of nodes) {
        const [check] = [...any, ...all, ...none];
        found.push(`${colorScheme} ${id}: ${html.slice(0, 120)} ${check?.message}`);
      }
    }
  }
  expect.soft(found).toEqual([]);
}
