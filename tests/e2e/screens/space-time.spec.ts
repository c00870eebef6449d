/** The diagram of all steps and messages, with the recordings behind it. */
import { startWithBots } from '../helpers/bots.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { eventList } from '../helpers/screen.ts';

test('steps and messages: an election is found, explained by its recording, and shown again', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText('leads term');
  await page.keyboard.press('w');
  await press(buttonNamed(page, 'Fill the screen'));
  const diagram = page.getByRole('dialog', { name: 'Steps and messages' });
  const elected = diagram.getByRole('button', { name: /leads term \d+, elected by/ });
  await press(elected.first());
  const step = diagram.getByRole('complementary', { name: 'The chosen step' });
  await expect(step).toContainText(/Caused by\s*RequestVoteResponse, term \d+ from/);
  await expect(step).toContainText('R8: distinct voters are counted');
  await press(step.getByRole('button', { name: 'State before and after' }));
  const role = step.getByRole('row', { name: /^Role/ });
  await expect(role).toHaveText(/Role\s*candidate\s*leader/);
  await press(step.getByRole('button', { name: 'Whole messages' }));
  await expect(step.getByRole('list', { name: 'Fields' })).toContainText(/voteGranted\s*true/);
  // The vote that caused it, on another replica.
  await diagram.getByRole('region', { name: /^Steps/ }).focus();
  await page.keyboard.press('b');
  await expect(step.getByRole('heading', { level: 3 })).toHaveText(/ votes for .* in term \d+/);
  await press(step.getByRole('button', { name: 'See the room at this moment' }));
  await expect(diagram).toBeHidden();
  await expect(page.getByText('the room goes on', { exact: true })).toBeVisible();
  // The same diagram in the inspector, beside the stage.
  await expect(page.getByRole('region', { name: /^Steps/ })).toContainText(/leads term \d+/);
});
