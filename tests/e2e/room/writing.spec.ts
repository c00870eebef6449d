/** A real room writes by itself. Stories check its turns and its rest; this has the workers' clocks and the page's presses. */
import type { Page } from '@playwright/test';
import { startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { readRoomView } from '../helpers/screen.ts';

const storeKeysOf = async (page: Page): Promise<string[]> =>
  (await readRoomView(page, 'store')).entries.map(({ key }) => key).sort();

test('a room with bots writes with nothing typed, and any press counts against its rest', async ({
  page,
}) => {
  await startWithBots(page, 3, { keepWriting: true });
  await expect.poll(() => storeKeysOf(page)).toEqual(['lunch']);
  expect(await readRoomView(page, 'commands')).toEqual([]);

  const noted = await page.evaluateHandle(() => {
    const idle = synod.screen?.session.writer.idle;
    if (!idle) throw new Error('the page has no room');
    const counter = { count: 0 };
    idle.note = () => void counter.count++;
    return counter;
  });
  await page.keyboard.press('Shift');
  await page.mouse.click(1, 1);
  expect(await noted.evaluate(({ count }) => count)).toBe(2);
});
