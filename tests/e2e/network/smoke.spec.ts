/** Runs against the built page and against the dev server. */
import { readFileSync } from 'node:fs';
import { collectErrors, expect, test } from '../helpers/fixtures.ts';

test('the home page loads without errors, and shows the newest version of the changelog', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const response = await page.goto('/', { waitUntil: 'networkidle' });
  expect(response?.status()).toBe(200);
  const newest = /^## (\d\S*)/m.exec(readFileSync('CHANGELOG.md', 'utf8'))?.[1];
  await expect(page.locator('footer')).toContainText(`Version ${newest}`);
  expect(errors).toEqual([]);
});

test('the signaling server is at /signal of the page’s own server', async ({ page }) => {
  await page.goto('/');
  const first = await page.evaluate(
    () =>
      new Promise<string>((resolve, reject) => {
        const socket = new WebSocket(`ws://${location.host}/signal`);
        socket.onmessage = ({ data }) => resolve(String(data));
        socket.onerror = () => reject(new Error('no connection'));
      }),
  );
  expect(JSON.parse(first)).toMatchObject({ type: 'welcome' });
});
