/** The buttons that only the person of Raft's leader has. */
import { expect, test } from '../helpers/fixtures.ts';
import { lever, press } from '../helpers/room.ts';
import { asked, events, leader } from '../helpers/screen.ts';

test('the leader removes a member, admits it again, and hands over to it', async ({ page }) => {
  await page.goto('/#/alone/raft');
  await press(lever(page, 'Stop writing'));
  await page.getByLabel(/^Speed/).press('End');
  await expect.poll(() => leader(page)).not.toBeNull();
  const name = (await leader(page))?.name ?? '';
  const other = name === 'Ben' ? 'Eva' : 'Ben';
  await press(page.getByRole('radio', { name, exact: true }));
  await press(lever(page, `Remove ${other}`));
  await press(lever(page, 'Really remove?'));
  await expect(events(page)).toContainText(`${other} can no longer vote`);
  await press(lever(page, `Admit ${other}`));
  await expect(asked(page)).toContainText(`${other} can vote now`);
  await press(lever(page, `Hand over to ${other}`));
  await expect(asked(page)).toContainText(`${other} leads term`);
});
