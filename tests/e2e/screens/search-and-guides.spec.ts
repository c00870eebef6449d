/** Finding things: the search, and the guides in the page. */
import type { Page } from '@playwright/test';
import { expect, test } from '../helpers/fixtures.ts';
import { followLink } from '../helpers/navigation.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const hitsOn = (page: Page) => page.getByRole('list', { name: 'Results' }).getByRole('link');

test(
  'a lecturer types a term on Learn, opens its scenario, and comes back to the results',
  { tag: '@ci' },
  async ({ page }) => {
    let indexLoads = 0;
    await page.route('**/*.js', async (route) => {
      const response = await route.fetch();
      if ((await response.text()).includes('Log Matching Property')) indexLoads++;
      await route.fulfill({ response });
    });
    await page.goto('/#/learn');
    await expect(page.getByRole('heading', { name: 'All lessons' })).toBeVisible();
    expect(indexLoads).toBe(0);

    await page.getByRole('searchbox').fill('three-chain');
    await press(hitsOn(page).first());
    await expect(page).toHaveTitle(/^A three-chain commits a block/);
    expect(indexLoads).toBe(1);
    await page.goBack();
    await expect(page.getByRole('searchbox')).toHaveValue('three-chain');
    await expect(hitsOn(page).first()).toContainText('Scenario · HotStuff');
    await page.getByRole('searchbox').clear();
    await expect(page.getByRole('heading', { name: 'All lessons' })).toBeVisible();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  },
);

test('by keyboard, the header’s search gives a definition, and leads to a rule in a folded list', async ({
  page,
}) => {
  await page.goto('/#/about');
  await page.getByRole('link', { name: 'Search' }).press('Enter');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await page.keyboard.type('joint consensus\n');
  await expect(page.locator(':focus')).toContainText('In joint consensus, Raft passes');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Changing one voter takes one entry/)).toBeInViewport();
});

test('a query stays text, and a reload keeps its words', async ({ page }) => {
  await page.goto('/#/search');
  await page.getByRole('searchbox').fill('<img src=x> 100% #a?b&q=c');
  await page.getByRole('searchbox').blur();
  await expect(page).toHaveURL(/q=/);
  await page.reload();
  await expect(page.getByRole('searchbox')).toHaveValue('<img src=x> 100   a b q=c');
  await page.getByRole('searchbox').fill('zzzzqqqq');
  await expect(page.getByText('Nothing was found.')).toBeVisible();
});

test('the foot leads to the guides, with their pictures and links to headings', async ({
  page,
}) => {
  await page.goto('/');
  await press(page.getByRole('link', { name: 'Guides' }));
  await press(page.getByRole('link', { name: 'Your first workshop' }));
  const picture = page.getByRole('img', { name: /^The first slide/ });
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveJSProperty('complete', true);
  await expect(picture).not.toHaveJSProperty('naturalWidth', 0);

  const failures = { name: 'When something fails' };
  await press(page.getByRole('link', failures));
  await expect(page.getByRole('heading', failures)).toBeInViewport();
  const tunnel = page.getByRole('link', { name: 'use a tunnel' });
  await press(tunnel);
  await expect(page.getByRole('heading', { name: 'Guests from elsewhere' })).toBeInViewport();
  await page.goBack();
  await expect(tunnel).toBeInViewport();
});

test('a screen without a foot has its guide in the menu, for a new tab', async ({ page }) => {
  await page.goto('/#/alone/raft');
  await press(buttonNamed(page, 'Menu'));
  const link = page.getByRole('link', { name: /^Guide/ });
  await expect(link).toHaveAttribute('target', '_blank');
  await followLink(page, await link.getAttribute('href'));
  await expect(page).toHaveTitle(/^Using the simulated cluster/);
});
