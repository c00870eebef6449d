/** A frozen room, which people may play by hand. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { buttonNamed, press } from './room.ts';
import { drawIntervalMs, readRoomView } from './screen.ts';

/** As the facilitator: freezes the room, and waits until every replica has stopped. Each hears the order in its own time. */
export async function freezeRoom(page: Page): Promise<void> {
  await press(buttonNamed(page, 'Freeze'));
  const conditions = async () =>
    new Set((await readRoomView(page, 'seats')).map((one) => one.condition));
  await expect.poll(conditions, { intervals: [drawIntervalMs] }).toEqual(new Set(['frozen']));
}

/** The button of the oldest waiting message whose title begins so. */
export const pendingMessageButton = (page: Page, title = ''): Locator =>
  page.locator(`button[aria-label^="Deliver: ${title}"]`).first();
