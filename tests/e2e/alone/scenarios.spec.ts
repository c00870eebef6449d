/** Scenarios stop where there is something to see. People play them by hand, go back, branch, and share links. */
import { spawnSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { playFastest } from '../helpers/controls.ts';
import { readSharedLink } from '../helpers/navigation.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press, sendCommand } from '../helpers/room.ts';
import { expectNodeStatus } from '../helpers/screen.ts';

const caption = (page: Page) => page.locator('[role=status][data-headline=caption]');
const expectLeader = (page: Page, name: string) => expectNodeStatus(page, name, /^leader/);

/** Waits until the choice has taken effect: another stop or other rules may have to be simulated first. */
async function choose(page: Page, name: string): Promise<void> {
  await press(page.getByRole('radio', { name, exact: true }));
  await expect(page.getByRole('radio', { name, exact: true, checked: true })).toBeVisible();
}

/** Presses buttons of the desk and the dock: `S1 Crash` for one replica, or `Drop all`. */
async function byHand(page: Page, ...moves: readonly string[]): Promise<void> {
  for (const move of moves) {
    const [, name, text = move] = /^(S\d) (.*)/.exec(move) ?? [];
    if (name) await press(page.getByRole('radio', { name: new RegExp(`^${name}\\b`) }));
    if (text.startsWith('put')) await sendCommand(page, text);
    else await press(page.getByRole('button', { name: new RegExp(`^(Let it expire: )?${text}`) }));
  }
}

/** The link to the moment on the stage, and the sentence with the number of its event and its digest. */
async function stateOf(page: Page): Promise<{ link: string; digest: string }> {
  await press(buttonNamed(page, 'Share'));
  await expect(page.getByRole('dialog', { name: 'Share' })).toBeVisible();
  // The choice is there until a changed run has got its own address.
  for (const moment of await page.getByRole('radio', { name: 'This moment' }).all())
    await press(moment);
  const link = await readSharedLink(page, 'This link plays');
  const digest = await page.getByText(/has the digest\s+[0-9a-f]{16}/).innerText();
  await page.keyboard.press('Escape');
  return { link, digest };
}

/** The cell of a replica in the log table, by the words of its title after “entry”. */
const logCell = (page: Page, name: string, rest: RegExp) =>
  page.getByTitle(new RegExp(`^${name}, entry ${rest.source}`));

test('Figure 8 stops at its letters, and its two endings are compared', async ({ page }) => {
  await page.goto('/#/scenarios');
  await press(page.getByRole('link', { name: /Figure 8: on a majority/ }));
  await playFastest(page);
  for (const letter of ['(a)', '(b)', '(c)', '(d)']) {
    await press(buttonNamed(page, 'Play'));
    await expect(caption(page)).toContainText(letter);
  }
  // The caption of a stop comes a moment before time stands still.
  await expect(buttonNamed(page, 'Play')).toBeVisible();
  await choose(page, 'With the rule');
  await expect(caption(page)).toContainText('Nothing is lost');
  await press(buttonNamed(page, 'Branches'));
  await press(buttonNamed(page, 'Compare two branches'));
  await press(buttonNamed(page, 'What decided it?'));
  const ending = page.getByRole('region', { name: 'Branch 2' });
  await expect(ending).toContainText('“put x = pizza” is command 2 in all');
  await expectAccessible(page);
  await press(ending.getByText('Show that event'));
  await expect(logCell(page, 'S3', /2, .*pizza$/)).toBeVisible();
  await expect(logCell(page, 'S3', /3, .*rice$/)).toBeVisible();
});

test('Figure 8 (d) by hand: the checker objects only without the rule, and a link and a script play it again', async ({
  page,
  browser,
}) => {
  await page.goto('/#/scenarios/raft/figure-8-by-hand');
  const stands = (name: string) => [`${name} Stand for election`, 'Deliver all'];
  const comesBack = (name: string) => [
    `${name} Restart`,
    ...stands(name),
    ...stands(name),
    `${name} Send a heartbeat`,
    'Deliver all',
  ];
  await byHand(page, ...stands('S1'), 'S1 put x = pizza', 'S2 Deliver:', 'S1 Crash', 'Drop all');
  await byHand(
    page,
    ...stands('S5'),
    'S5 put x = soup',
    'S5 Crash',
    'Drop all',
    ...comesBack('S1'),
  );
  const alert = page.getByRole('alert');
  await expect(logCell(page, 'S1', /2, .*, committed: .*pizza$/)).toContainText('pizza');
  await expect(page.getByRole('region', { name: 'Logs' }).getByText('put x = pizza')).toHaveCount(
    1,
  );
  await expect(caption(page)).toContainText('(d) Crash S1');
  await expect(alert).toBeHidden();
  await byHand(page, 'S1 Crash', ...comesBack('S5'));
  await expect(alert).toContainText('leader of term 5 lacks committed entry 2');

  await expectAccessible(page);
  await press(buttonNamed(page, 'Share'));
  await expectAccessible(page);
  const saved = page.waitForEvent('download');
  await press(buttonNamed(page, 'Save as a script'));
  const args = [
    'run',
    '--silent',
    'synod',
    '--',
    'simulate',
    '--script',
    await (await saved).path(),
  ];
  expect(spawnSync('npm', args, { encoding: 'utf8' }).stdout).toContain('lacks committed entry 2');
  await page.keyboard.press('Escape');

  await choose(page, 'With the rule');
  await expect(alert).toBeHidden();
  await expect(logCell(page, 'S2', /.*soup$/)).toBeVisible();
  const state = await stateOf(page);
  await page.close();
  const stranger = await browser.newContext();
  const other = await stranger.newPage();
  await other.goto(state.link);
  expect((await stateOf(other)).digest).toBe(state.digest);
  await choose(other, 'Without the rule');
  await expect(other.getByRole('alert')).toContainText('lacks committed entry 2');
  await stranger.close();
});

test('ten events back and forward give the same state; a step in the past begins a branch, and both stay', async ({
  page,
}) => {
  await page.goto('/#/scenarios/raft/lost-write');
  await choose(page, 'Healed');
  const ten = async (key: string) => {
    for (let i = 0; i < 10; i++) await page.keyboard.press(key);
    return (await stateOf(page)).digest;
  };
  const { digest } = await stateOf(page);
  expect(await ten('ArrowLeft')).not.toBe(digest);
  expect(await ten('ArrowRight')).toBe(digest);

  await choose(page, 'Cut off');
  await press(buttonNamed(page, 'By hand'));
  await byHand(page, 'S3 Stand for election', 'Deliver all');
  await expectLeader(page, 'S3');
  await press(buttonNamed(page, 'Branches'));
  const branches = page.getByRole('list', { name: 'Branches' }).getByRole('button');
  await expect(branches).toHaveText([/S2’s timer expires/, /S3’s timer expires.*you are here/s]);
  const second = await stateOf(page);
  await press(branches.first());
  await expectLeader(page, 'S2');
  expect((await stateOf(page)).digest).toBe(digest);
  await press(branches.last());
  await expectLeader(page, 'S3');
  expect(await stateOf(page)).toEqual(second);
  await expect(page).toHaveURL(second.link);
  await page.reload();
  expect((await stateOf(page)).digest).toBe(second.digest);
  await press(buttonNamed(page, 'Branches'));
  await press(branches.first());
  await expectLeader(page, 'S2');
  await expect(page).not.toHaveURL(second.link);
  await page.goto('/#/about');
  await expect(page.getByRole('heading', { name: 'About Synod' })).toBeVisible();
  await page.goBack();
  await press(buttonNamed(page, 'Branches'));
  await expect(branches).toHaveText([/S2’s timer expires.*you are here/s, /S3’s timer expires/]);
  await press(branches.last());
  await expectLeader(page, 'S3');

  await page.keyboard.press('w');
  await press(buttonNamed(page, 'Fill the screen'));
  await press(page.getByRole('dialog').getByRole('button', { name: /S3 leads term 2/ }));
  await press(buttonNamed(page, 'State before and after'));
  await expect(page.getByRole('row', { name: /^Role/ })).toHaveText(/candidate\s*leader/);

  await page.goto('/#/about');
  await press(buttonNamed(page, 'Forget me'));
  await press(buttonNamed(page, 'Delete all of it?'));
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem('synod-runs'))).toBeNull();
});
