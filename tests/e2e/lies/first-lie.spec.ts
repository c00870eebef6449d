/** The popover *Lie…* and the inspector's tab *Lies*, in a room of one tab that writes by itself. */
import { controlReplica } from '../helpers/alone.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, playFastest } from '../helpers/controls.ts';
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

  const ring = page.getByRole('region', { name: 'Cluster' });
  await expect(page.getByText(/^What each copy executed in slot \d+$/)).toBeVisible();
  await press(buttonNamed(page, 'Close the picture of the lie'));
  await expect(ring).not.toContainText('Ana signed and sent');
  await press(proof.getByRole('button', { name: 'See that moment' }));
  await expect(ring).toContainText('Ana signed and sent');
});

test('alone, the liar chooses who is told which word, and tells the same lie under PBFT', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/#/alone/raft');
  await playFastest(page);
  await controlReplica(page, 'Eva');
  await press(controlButton(page, 'Lie…'));
  await press(buttonNamed(page, 'Own words'));
  await page.getByLabel('First word').fill('gnocchi');
  await page.getByLabel('Second word').fill('falafel');
  const tell = (name: string, word: string) =>
    page
      .getByRole('radiogroup', { name: `Tell ${name}` })
      .getByLabel(word)
      .check();
  for (const name of ['Ana', 'Ben', 'Ida', 'Leo']) await tell(name, 'gnocchi');
  await expect(buttonNamed(page, 'Start lying')).toHaveAccessibleDescription(
    /^Tell somebody “falafel”/,
  );
  await expect(buttonNamed(page, 'Start lying')).toBeDisabled();
  await tell('Ida', 'falafel');
  await press(buttonNamed(page, 'Start lying'));

  const ring = page.getByRole('region', { name: 'Cluster' });
  await expect(page.getByText('Ana has gnocchi, and Ida has falafel.')).toBeVisible();
  // The liar takes the word of the next leader, and that depends on the moment of the press.
  await expect(ring).toContainText(/Executed there by (Eva and )?Ida: falafel\./);
  await press(buttonNamed(page, 'Try it under PBFT'));
  await expect(ring).toContainText(/Eva signed and sent .*“falafel” to Ida\b/);
  await expect(ring).toContainText('Executed there by Eva, Ida, Leo and 2 more: gnocchi.');
  await press(buttonNamed(page, 'Close the picture of the lie'));
  await expect(ring).not.toContainText('signed and sent');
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
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });
    await press(buttonNamed(page, 'Other lies'));
    const lies = page.getByRole('group', { name: 'The lie', exact: true });
    await expect(lies.getByRole('radio')).toHaveCount(3);
    await expect(lies.getByRole('radio').first()).toBeChecked();
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });
    await press(buttonNamed(page, 'More lies'));
    await expect(lies.getByRole('radio')).toHaveCount(3);
    await lies.getByRole('button', { name: /^Votes and promises/ }).press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await expect(lies.getByRole('radio', { checked: true })).toBeFocused();
    await expect(lies.getByRole('radio', { name: 'Vote with a false share' })).toBeVisible();
    await expect(lies).not.toContainText(/\b(G|HB|MU)\d+\b/);
    await expect(buttonNamed(page, 'Start lying')).toBeInViewport({ ratio: 1 });

    // The choice outlasts the sheet.
    const chosen = lies.getByRole('radio', { checked: true });
    const id = await chosen.inputValue();
    await page.keyboard.press('Escape');
    await press(controlButton(page, 'Lie…'));
    await press(buttonNamed(page, 'Other lies'));
    await expect(chosen).toHaveValue(id);
    await lies.getByRole('radio').first().press('Space');
    await press(buttonNamed(page, 'Fewer lies'));
    await page.keyboard.press('Escape');
  }
});
