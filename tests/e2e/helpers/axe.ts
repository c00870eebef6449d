/** Checks a screen with the default rules of axe. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import { expect } from './expect.ts';
import type Axe from 'axe-core';

declare const axe: typeof Axe;

const program = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** Runs in the page. Resolves to one line for each element that breaks a rule. */
async function findings(options: Axe.RunOptions): Promise<string[]> {
  const { violations } = await axe.run({ ...options, resultTypes: ['violations'] });
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, any, all, none }) => {
      const [check] = [...any, ...all, ...none];
      return `${id}: ${html.slice(0, 120)} ${check?.message}`;
    }),
  );
}

/** Checks what `page` shows now, in light and in dark. The test goes on after a finding, and fails at its end. */
export async function expectAccessible(page: Page): Promise<void> {
  await page.bringToFront();
  const isLoaded = await page.evaluate(() => 'axe' in globalThis);
  if (!isLoaded) await page.evaluate(readFileSync(program, 'utf8'));
  // The themes differ only in their colours.
  await page.emulateMedia({ colorScheme: 'dark' });
  const dark = await page.evaluate(findings, { runOnly: ['color-contrast', 'link-in-text-block'] });
  await page.emulateMedia({ colorScheme: 'light' });
  const light = await page.evaluate(findings, {});
  expect.soft({ dark, light }).toEqual({ dark: [], light: [] });
}
