/** The agreement with a common coin in real tabs, with real threshold signatures. */
import type { Page } from '@playwright/test';
import { expectAccessible } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { expectConvicted, lie, verifyTranscript } from './forensics.ts';
import { at, openLobby, patienceMs, press, startEpoch, unfoldDetails, type Tab } from './room.ts';
import { replayed, saveRun } from './saved.ts';
import { events, seat } from './screen.ts';

const share = (page: Page) => page.getByRole('button', { name: 'Give my share' });
const myCoin = (page: Page) => page.getByRole('region', { name: 'My coin' });
const ownOf = async ({ name, page }: Tab) => (await seat(page, name)).summary?.instances;

async function give({ page }: Tab): Promise<void> {
  await expect(share(page)).toHaveAttribute('aria-disabled', 'false', { timeout: patienceMs });
  await press(share(page));
}

test('[CC7] [CL3] two true shares open the coin, also after a reload; a false one convicts; the run plays again', async ({
  context,
}) => {
  const room = await openLobby(context, 4, { protocol: 'commoncoin' });
  const [ana, ben, cleo, dan] = [0, 1, 2, 3].map((i) => at(room.tabs, i)) as [Tab, Tab, Tab, Tab];
  await expect(ana.page.getByText('could know all coins')).toBeVisible();
  await unfoldDetails(ana.page);
  await press(ana.page.getByRole('checkbox', { name: /^People give their shares by hand/ }));
  await startEpoch(room);
  await lie(dan.page, 'CL3');
  for (const { page } of room.tabs) {
    const soup = page
      .getByRole('group', { name: 'My input' })
      .getByRole('button', { name: 'soup' });
    await expect(soup).toHaveAttribute('aria-disabled', 'false', { timeout: patienceMs });
    await press(soup);
  }

  await give(ana);
  await give(dan);
  await expectConvicted([ana, cleo], ['Dan']);
  await expect(myCoin(cleo.page)).toContainText('Dan: false share');
  await expect(myCoin(cleo.page)).toContainText('Round 1: One more share opens the coin.');
  await expect(cleo.page.getByRole('region', { name: 'The coin', exact: true })).toContainText(
    'Bound: only soup can still be decided',
  );
  await expectAccessible(cleo.page);

  // Ben opens his part of the key again, and hears the lost votes again.
  await ben.page.reload();
  await give(ben);
  for (let round = 2; ; round++) {
    const hasEnded = async (tab: Tab) => {
      const own = await ownOf(tab);
      return own?.past.length === 1 || own?.open.phase === round;
    };
    for (const tab of [ana, ben, cleo])
      await expect.poll(() => hasEnded(tab), { timeout: patienceMs }).toBe(true);
    const coin = await events(cleo.page)
      .getByText(`The coin of round ${round - 1} is open`)
      .innerText();
    if (coin.includes('soup')) break;
    await give(ben);
    await give(cleo);
  }
  for (const tab of [ana, ben, cleo]) {
    await expect
      .poll(async () => (await ownOf(tab))?.past[0]?.decision, { timeout: patienceMs })
      .toBe(1);
  }

  const { status, report } = await verifyTranscript(ana.page);
  expect([status, report]).toEqual([0, expect.stringContaining('Dan')]);
  const { lives } = await replayed(await saveRun(ana.page));
  expect(lives.map(({ difference }) => difference)).toEqual([null, null, null, null]);
});
