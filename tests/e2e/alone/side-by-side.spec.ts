/** The comparison of protocols: reached from the list of protocols, with its own link, and each figure opens its run. */
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { press } from '../helpers/room.ts';

test('four protocols play one script, and a figure opens its run', async ({ page }) => {
  test.slow();
  const row = (name: RegExp) => page.getByRole('row', { name });
  await page.goto('/#/protocols');
  await press(page.getByRole('link', { name: /^Compare side by side/ }));
  await press(page.getByRole('radio', { name: 'n = 3' }));
  await expect(page).toHaveURL(/#\/compare\/leader-crashes\/3\/raft,multipaxos,vr,zab$/);
  await expect(page.getByRole('status')).toContainText('were measured', { timeout: 120_000 });
  await expect(row(/^What held/).getByRole('link')).toHaveText(Array(4).fill('All, in every run'));
  const streamed = row(/^Messages for a command in a stream/).getByRole('link');
  await expect(streamed).toHaveText(['4', '4', '4', '6']);
  await expectAccessible(page);
  await press(
    row(/^Leader/)
      .getByRole('link', { name: 'Eva, then Ben' })
      .last(),
  );
  await expect(page.getByText('Zab: the leader crashes')).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole('log', { name: 'Events' })).toContainText('Ben leads epoch 2');

  await page.goto('/#/compare/last-car/3/noconsensus');
  await press(page.getByRole('link', { name: 'Not all' }));
  const witness = page.getByRole('list', { name: 'Operations that no order explains' });
  await expect(witness).toContainText(/sold to Ana.*swapped.*sold to Eva.*swapped/s, {
    timeout: 60_000,
  });
  await expect(page.getByRole('alert', { name: 'A problem' })).toBeHidden();
});

test('one link compares PBFT, Tendermint and HotStuff', async ({ page }) => {
  test.slow();
  await page.goto('/#/compare/leader-crashes/4/pbft,tendermint,hotstuff');
  await expect(page.getByRole('radio', { name: 'Against liars' })).toBeChecked();
  await expect(page.getByRole('status')).toContainText('were measured', { timeout: 180_000 });
  const single = page.getByRole('row', { name: /^Messages for a single command/ });
  await expect(single.getByRole('link')).toHaveText(['24', '27', /\d+/]);
  await expectAccessible(page);
});
