/** Synod in the frames of a foreign page. A link in a frame's sandbox opens a second real tab. */
import { present } from '../../setup/present.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { foreignPage, sharedIframe } from '../helpers/embedding.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { startStaticHost } from '../helpers/static-host.ts';

// Playwright's script against service workers throws in a sandbox.
test.use({ serviceWorkers: 'allow' });

test(
  'the iframe of Share plays a scenario in a sandbox, and can reach no room and no seat',
  { tag: '@tabs' },
  async ({ context, page, consoleErrors }) => {
    const html = await sharedIframe(page, '/#/scenarios/raft/lost-write');
    await expectAccessible(page);
    const sandbox = 'sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"';
    const frame = present((await foreignPage(page, html.replace('<iframe', `$& ${sandbox}`)))[0]);
    await frame.getByRole('radio', { name: 'Healed' }).click();
    await expect(frame.getByRole('radio', { name: 'Healed' })).toBeChecked();

    // This check runs in a worker.
    await frame.getByRole('button', { name: 'What happened' }).click();
    await expect(frame.getByRole('dialog')).toContainText('One order explains');
    await frame.getByRole('dialog').getByRole('button', { name: 'Close' }).click();

    const opened = context.waitForEvent('page');
    await frame.getByRole('link', { name: 'Open in Synod' }).click();
    await expect((await opened).getByRole('radio', { name: 'Healed' })).toBeVisible();
    await expect(await opened).toHaveURL(/\/#\/scenarios\/raft\/lost-write$/);

    await frame.evaluate(() => (location.hash = '#/r/K7PQ2X'));
    await expect(frame.getByText('Only a scenario, a lesson or a run')).toBeVisible();
    consoleErrors.expect(/Content Security Policy/);
    const blocked = await frame.evaluate(
      () =>
        new Promise((resolve) => {
          document.addEventListener('securitypolicyviolation', (event) =>
            resolve(event.effectiveDirective),
          );
          void new WebSocket(`ws://${location.host}/signal`);
        }),
    );
    expect(blocked).toBe('connect-src');
  },
);

test('on a static host, a lesson plays in a frame without taking the focus, and the main page refuses frames', async ({
  page,
  atEnd,
  baseURL,
  consoleErrors,
}) => {
  consoleErrors.expect(/404.*\/addresses|frame-ancestors/);
  const host = await startStaticHost('/synod/');
  atEnd(host.close);
  const html = await sharedIframe(page, `${host.url}/#/lessons/who-takes-over`);
  const mainPages = `<iframe src="${host.url}/#/rooms"></iframe><iframe src="${baseURL}/"></iframe>`;
  const below = '<div style="height: 200vh"></div>';
  const [ofHost, ofServer, lesson] = await foreignPage(
    page,
    mainPages + below + html.replace('lazy', 'eager'),
  );
  await expect(present(ofHost).locator('body')).toHaveText(
    'This page does not run inside another page. Open Synod',
  );
  await expect.poll(() => present(ofServer).url()).toBe('chrome-error://chromewebdata/');

  const skip = present(lesson).getByRole('button', { name: 'Skip', exact: true });
  await expect(skip).toBeVisible();
  await expect(page.locator('input')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  const before = await present(lesson).getByRole('region', { name: 'Now' }).innerText();
  await skip.click();
  await expect(present(lesson).getByRole('region', { name: 'Now' })).not.toHaveText(before, {
    useInnerText: true,
  });
});
