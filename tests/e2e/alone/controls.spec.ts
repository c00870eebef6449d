/** The buttons of a replica under each kind of protocol, on the smallest screens. */
import { protocolNames } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { expectAccessible } from '../helpers/axe.ts';
import {
  playFastest,
  controlButton,
  crashedReplicaButtonLabels,
  expectControlsVisible,
  openMenuItem,
  smallViewports,
} from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const [laptop, phone] = smallViewports;
test.use({ viewport: phone });

// The generals add a panel, and without consensus there is no leader.
for (const protocol of protocolRows(protocolNames, ['generals', 'noconsensus'])) {
  test(`${protocol}: the buttons are in sight, and two presses tell a lie`, async ({ page }) => {
    await page.goto(`/#/alone/${protocol}`);
    await expectControlsVisible(page);
    await press(controlButton(page, 'Lie…'));
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });
    await press(buttonNamed(page, 'Start lying'));
    await expect(controlButton(page, 'Stop lying')).toBeInViewport({ ratio: 1 });
    await page.setViewportSize(laptop);
    await playFastest(page);
    await openDetails(page, 'Lies');
    await expect(page.getByRole('list', { name: 'Lies told' })).toBeVisible();
  });
}

test('the captions of a scenario, and a violation, leave the buttons in sight', async ({
  page,
}) => {
  await page.goto('/#/scenarios/pbft/fork');
  await press(page.getByRole('radiogroup', { name: 'Stops' }).getByRole('radio').last());
  await expect(page.getByText('A checker found a violation')).toBeVisible();
  await expectControlsVisible(page, ['Crash', 'Cut off', 'Stop lying', 'Messages', 'More faults']);
});

test('each button becomes its opposite in its place', async ({ page }) => {
  await page.goto('/#/alone/raft');
  await expectControlsVisible(page);
  for (const [first, opposite] of [
    ['Crash', 'Restart'],
    ['Cut off', 'Reconnect'],
  ] as const) {
    const place = await controlButton(page, first).boundingBox();
    // The second click must not reach the opposite.
    await controlButton(page, first).dblclick();
    await expect.poll(() => controlButton(page, opposite).boundingBox()).toEqual(place);
    await press(controlButton(page, opposite));
    await expect(controlButton(page, first)).toBeVisible();
  }

  await press(controlButton(page, 'Lie…'));
  await press(buttonNamed(page, 'Other lies'));
  await expect(page.getByRole('group', { name: 'Lie', exact: true })).toContainText(
    'Raft tolerates no liar, and its messages are not signed',
  );
  await press(buttonNamed(page, 'More lies'));
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(controlButton(page, 'Lie…')).toBeFocused();

  await press(controlButton(page, 'Crash'));
  await expectControlsVisible(page, crashedReplicaButtonLabels);
  await press(controlButton(page, 'Lie…'));
  await expect(page.getByText('Your replica is not running.')).toBeInViewport();

  await press(await openMenuItem(page, 'Menu', 'Legend'));
  await press(buttonNamed(page, 'Close'));
  await expect(buttonNamed(page, 'Menu')).toBeFocused();
});
