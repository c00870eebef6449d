/** A browser that lacks something that Synod needs. */
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';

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
