/** The parts of the printer's screen in a room. */
import type { Locator, Page } from '@playwright/test';
import { buttonNamed, press } from './room.ts';

export const tapButton = (page: Page, name: string): Promise<void> =>
  press(buttonNamed(page, name));
export const statusRegion = (page: Page): Locator => page.getByRole('region', { name: 'Now' });
export const yourPageRegion = (page: Page): Locator =>
  page.getByRole('region', { name: 'Your page' });
export const lastPrintedPage = (page: Page): Locator =>
  page.getByRole('group', { name: 'The paper' }).locator('.sheet').last();
