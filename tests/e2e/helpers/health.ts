/** What a running room says about its own tab, under *Details: Measured*. */
import type { Page } from '@playwright/test';
import { openDetails } from './details.ts';
import { expect } from './expect.ts';

/** The inspector stays open. */
export async function expectServerConnected(page: Page): Promise<void> {
  const measured = await openDetails(page, 'Measured');
  await expect(measured.locator('dt:text-is("Server") + dd')).toHaveText('connected');
}
