/** A frozen room, which people may play by hand. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { lever, press } from './room.ts';
import { drawMs, view } from './screen.ts';

/** As the facilitator: freezes the room, and waits until every replica has stopped. Each hears the order in its own time. */
export async function freeze(page: Page): Promise<void> {
  await press(lever(page, 'Freeze'));
  const conditions = async () => new Set((await view(page, 'seats')).map((one) => one.condition));
  await expect.poll(conditions, { intervals: [drawMs] }).toEqual(new Set(['frozen']));
}

/** The button of the oldest waiting message whose title begins so. */
export const waiting = (page: Page, title = ''): Locator =>
  page.locator(`button[aria-label^="Deliver: ${title}"]`).first();
