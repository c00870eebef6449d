/** One draw splits a big room into groups. Each is a cluster, and all can be called back. */
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  at,
  expectEpoch,
  expectLinked,
  openLink,
  openLobby,
  press,
  waitCommitted,
  write,
  type Tab,
} from '../helpers/room.ts';
import { memberId, view } from '../helpers/screen.ts';

test('one draw makes two clusters, and one press calls everybody back', async ({ context }) => {
  const room = await openLobby(context, 6);
  const host = at(room.tabs, 0).page;
  const guests = room.tabs.slice(1);
  const away = at(guests, 4);
  const ids = await Promise.all(guests.map(({ page }) => memberId(page)));
  await press(host.getByRole('button', { name: 'Split into groups' }));
  const sheet = host.getByRole('dialog', { name: 'Split into groups' });
  await press(sheet.getByRole('radio', { name: '2', exact: true }));
  await expect(sheet.getByRole('status')).toContainText('2 groups: 1 of 3 and 1 of 2.');
  await press(sheet.getByRole('button', { name: 'Draw again' }));
  await expectAccessible(host);
  // One member is away during the draw.
  await away.page.goto('about:blank');
  await expect(sheet.getByText(`${away.name} left after this draw`)).toBeVisible();
  await press(sheet.getByRole('button', { name: 'Send everybody to their groups' }));
  await expect(host.getByRole('heading', { name: 'Split into 2 groups' })).toBeVisible();
  await expectAccessible(host);
  await openLink(away.page, room);

  const groups = (await view(host, 'split')).groups ?? [];
  const clusters = groups.map(({ members }) =>
    members.map(({ name }) => guests.find((tab) => tab.name === name) as Tab),
  );
  expect(
    clusters
      .flat()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(guests.map(({ name }) => name));
  for (const [i, tabs] of clusters.entries()) {
    for (const { page } of tabs) await expectLinked(page, tabs.length);
    // The address stays that of the big room, which outlives the group.
    for (const { page } of tabs) await expect(page).toHaveURL(new RegExp(`#/r/${room.code}`));
    // The first drawn runs its room.
    const { page } = at(tabs, 0);
    await expect(page.getByText(`Group ${i + 1} of 2.`)).toBeVisible();
    if (i === 0) {
      // Bots belong to the group only: they do not come to the big room.
      await press(page.getByRole('button', { name: 'One bot more' }));
      await expect(
        page.getByText(`${tabs.length} here and 1 bot, ${tabs.length + 1} seats`),
      ).toBeVisible();
    }
    await press(page.getByRole('button', { name: /^Start (?!without)/ }));
    for (const tab of tabs) await expectEpoch(tab.page, 1);
  }
  expect(await Promise.all(guests.map(({ page }) => memberId(page)))).toEqual(ids);
  for (const [i, tabs] of clusters.entries()) {
    await write(at(tabs, 1).page, 'group', `${i}`);
    await waitCommitted(tabs, 'group', `${i}`);
  }
  const back = at(at(clusters, 0), 1);
  await back.page.reload();
  await expectEpoch(back.page, 1);
  await waitCommitted([back], 'group', '0');

  await press(host.getByRole('button', { name: 'Back to the big room' }));
  await press(host.getByRole('button', { name: 'Call everybody back?' }));
  for (const { page } of room.tabs) {
    await expect(page).toHaveURL(new RegExp(`#/r/${room.code}$`));
    await expectLinked(page, 6);
    await expect(page.getByRole('heading', { name: '6 here, 6 seats' })).toBeVisible();
  }
  expect(await Promise.all(guests.map(({ page }) => memberId(page)))).toEqual(ids);
});
