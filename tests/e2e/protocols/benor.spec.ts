/** Ben-Or's coin, and the game "You are the network". */
import { changeCluster } from '../helpers/alone.ts';
import { myPartPanel, playFastest } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press, turnOnOption } from '../helpers/room.ts';
import { eventList } from '../helpers/screen.ts';

test('a person flips the coin by hand', async ({ page }) => {
  await page.goto('/#/alone/benor');
  await changeCluster(page, () => turnOnOption(page, 'Flip by hand'));
  await playFastest(page);
  await openDetails(page, 'Log');
  await press(buttonNamed(page, 'My coin'));
  await expect(page.getByText('so chance decides what you want')).toBeVisible();
  await expect(page.getByRole('table', { name: 'Votes' })).toContainText(/\d of \d: (tea|soup)/);
  await expectAccessible(page);
  await press(buttonNamed(page, 'Flip my coin'));
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText('Ana flips a coin in phase');
  // The others have not flipped theirs.
  await expect(myPartPanel(page)).toContainText('It waits for Ben');
});

test('on a phone and by keyboard, the network wins without the coin and loses with it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 740 });
  await page.goto('/#/network');
  const stands = page.getByRole('region', { name: 'How it stands' });
  const choice = (name: RegExp) => page.getByRole('button', { name });

  await press(choice(/^Ben: tea/));
  await expect(choice(/^Ana: tea/)).toContainText(/cannot end in\s+soup/);
  await press(choice(/^Ana: tea/));
  await expect(stands).toContainText('it can only end in tea');

  // Eva is the other side for Ana and Ben, and her choice is the second one in every move.
  await press(choice(/^New game/));
  await choice(/^Eva: soup/).focus();
  for (let move = 0; move < 4; move++) await page.keyboard.press('Enter');
  await expect(stands).toContainText('Phase 3 began exactly like phase 1');
  await expectAccessible(page);

  await press(choice(/^Turn the coin on/));
  await choice(/^Play this phase/).focus();
  // Three flips agree in one phase of four.
  for (let phase = 0; phase < 200 && !/decides/.test(await stands.innerText()); phase++) {
    await page.keyboard.press('Enter');
  }
  await expect(stands).toContainText('All three coins showed the same side');
  await expect(choice(/^New game/)).toBeFocused();
  await press(choice(/^Play 100 games/));
  await expect(page.getByRole('region', { name: 'Score' })).toContainText('Your 101 games');
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  await expectAccessible(page);
});
