/** The buttons that only the person of Raft's leader has. */
import { controlReplica } from '../helpers/alone.ts';
import { stopWriting, playFastest } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { leaderRequestStatus, eventList, leaderNode } from '../helpers/screen.ts';

test('the leader removes a member, admits it again, and hands over to it', async ({ page }) => {
  await page.goto('/#/alone/raft');
  await stopWriting(page);
  await playFastest(page);
  await expect.poll(() => leaderNode(page)).not.toBeNull();
  const name = (await leaderNode(page))?.name ?? '';
  const other = name === 'Ben' ? 'Eva' : 'Ben';
  await controlReplica(page, name);
  await openDetails(page, 'Replica');
  await press(buttonNamed(page, `Remove ${other}`));
  await press(buttonNamed(page, 'Really remove?'));
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText(`${other} can no longer vote`);
  await openDetails(page, 'Replica');
  await press(buttonNamed(page, `Admit ${other}`));
  await expect(leaderRequestStatus(page)).toContainText(`${other} can vote now`);
  await press(buttonNamed(page, `Hand over to ${other}`));
  await expect(leaderRequestStatus(page)).toContainText(`${other} leads term`);
});
