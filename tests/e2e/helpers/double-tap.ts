/** A finger that taps twice by accident. */
import type { Locator } from '@playwright/test';
import { present } from '../../setup/present.ts';

/** Taps near the right end of `what`, twice. The events state their times, so a slow machine does not pull them apart. */
export async function doubleTap(what: Locator): Promise<void> {
  const { x, y, width, height } = present(await what.boundingBox());
  const finger = { x: x + width - 20, y: y + height / 2 };
  const browser = await what.page().context().newCDPSession(what.page());
  // This pause is too long for Chromium's own count of taps. So each tap is the first, as on an iPhone.
  const now = Date.now() / 1_000;
  for (const timestamp of [now, now + 0.45]) {
    const touch = (type: 'touchStart' | 'touchEnd', touchPoints: (typeof finger)[]) =>
      browser.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
    await touch('touchStart', [finger]);
    await touch('touchEnd', []);
    await what.page().evaluate(() => new Promise(requestAnimationFrame));
  }
  await browser.detach();
}
