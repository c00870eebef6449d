/** A browser that lacks something that Synod needs, or something that it can do without. */
import { optionalBuiltIns } from '../../setup/optional-built-ins.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { putAtSeat, startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { waitCommitted } from '../helpers/room.ts';

// Playwright's script against service workers throws in a sandbox.
test.use({ serviceWorkers: 'allow' });

for (const address of ['/#/r/K7PQ2X', '/embed.html#/lessons/who-takes-over']) {
  test(`an old browser gets a sentence at ${address}, and runs none of our modules`, async ({
    page,
  }) => {
    await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'toSorted'));
    // A module that ran would fail the test with this error.
    await page.route('**/*.js', (route) =>
      route.fulfill({
        contentType: 'text/javascript',
        headers: { 'Access-Control-Allow-Origin': '*' },
        body: `throw new Error('A module ran.');`,
      }),
    );
    await page.goto(address, { waitUntil: 'networkidle' });
    await expect(page.locator('body')).toHaveText(
      /^This browser is too old for Synod\.\s*Synod needs at least Chrome \d+.* another device\.$/,
    );
    await expectAccessible(page);
  });
}

/** Runs in the page. Removes members, and classes together with their instances in `navigator`. */
function removeBuiltIns(paths: readonly string[]): void {
  for (const path of paths) {
    const names = path.split('.');
    const name = names.pop() as string;
    const owner = names.reduce<object>((outer, key) => Reflect.get(outer, key) ?? {}, globalThis);
    for (const key in navigator) {
      const isInstance = Reflect.get(navigator, key)?.constructor.name === path;
      if (isInstance) Reflect.deleteProperty(Navigator.prototype, key);
    }
    Reflect.deleteProperty(owner, name);
  }
}

test('a room commits in a page that lacks the optional built-ins', async ({ page }) => {
  // Without Web Locks, a tab needs the channel to claim its seat.
  const paths = Object.keys(optionalBuiltIns).filter((path) => path !== 'BroadcastChannel');
  // No file of ours uses `Intl.Segmenter`, but some of our packages can.
  await page.addInitScript(removeBuiltIns, [...paths, 'Intl.Segmenter']);
  await startWithBots(page, 3);
  expect(await page.evaluate(() => ['locks' in navigator, 'Segmenter' in Intl])).not.toContain(
    true,
  );
  await putAtSeat(page, 1, 'lunch', 'soup');
  await waitCommitted([{ name: 'Ana', page }], 'lunch', 'soup');
});
