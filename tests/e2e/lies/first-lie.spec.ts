/** The popover *Lie…* and the inspector's tab *Lies*, in a room of one tab that writes by itself. */
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { expectConvicted } from '../helpers/forensics.ts';
import { buttonNamed, press } from '../helpers/room.ts';

test('two presses convict the liar, and the inspector shows the proof and its moment', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft', keepWriting: true });
  const lies = await openDetails(page, 'Lies');
  await expect(lies).toContainText('Nobody is convicted');
  await press(controlButton(page, 'Lie…'));
  await press(buttonNamed(page, 'Start lying'));
  await expectConvicted([{ name: 'Ana', page }], ['Ana']);
  const proof = lies.getByRole('list', { name: 'Convictions' }).getByRole('listitem').first();
  await expect(proof).toContainText(/Ana \(you\) signed two (proposals|votes) for one slot/);
  await expect(proof.getByText('signed by Ana', { exact: true })).toHaveCount(2);
  await expect(lies.getByRole('region', { name: 'My lies' })).toContainText('Your replica lies');
  await expectAccessible(page);

  const cards = page.getByRole('region', { name: 'Cluster' }).getByText('signed by Ana');
  await expect(cards).toHaveCount(0);
  await press(proof.getByRole('button', { name: 'See that moment' }));
  await expect(cards.first()).toBeVisible();
});

test('Start lying is in sight in small windows, also among all lies, which have no ids', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'hotstuff' });
  for (const size of [
    { width: 360, height: 640 },
    { width: 683, height: 300 },
  ]) {
    await page.setViewportSize(size);
    await press(controlButton(page, 'Lie…'));
    const lies = page.getByRole('group', { name: 'The lie', exact: true });
    await expect(lies.getByRole('radio')).toHaveCount(3);
    await expect(lies.getByRole('radio').first()).toBeChecked();
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });
    await press(buttonNamed(page, 'More lies'));
    await expect(lies.getByRole('radio')).toHaveCount(3);
    await lies.locator('summary', { hasText: 'Votes and promises' }).press('Enter');
    await expect(lies.getByRole('radio', { name: 'Vote with a false share' })).toBeVisible();
    await expect(lies).not.toContainText(/\b(G|HB|MU)\d+\b/);
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
  }
});
