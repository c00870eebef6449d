/** What the simulator cannot show of the incidents: a tab that stalls or retries by itself, and the real case on a wall and a phone. */
import type { Page } from '@playwright/test';
import { musicalChairs } from '#lib/lessons/content/incidents/musical-chairs.ts';
import { theDiskThatLied } from '#lib/lessons/content/incidents/the-disk-that-lied.ts';
import { theStorm } from '#lib/lessons/content/incidents/the-storm.ts';
import type { Lesson } from '#lib/lessons/lesson.ts';
import { present } from '../../setup/present.ts';
import { makeAgenda } from '../helpers/agenda.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { actLabel, expectStep } from '../helpers/lessons.ts';
import { at, lever, openLobby, press } from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';

const now = (page: Page) => page.getByRole('region', { name: 'Now' });
const realCaseOn = (page: Page) => page.getByRole('group', { name: 'The real case' });

async function start(wall: Page, { title }: Lesson): Promise<void> {
  await press(lever(wall, 'Lessons'));
  await press(wall.getByRole('button', { name: title }));
  await press(lever(wall, 'Close the vote'));
  await press(lever(wall, 'Go on'));
}

test('a room loses a write to a lying disk, reads the real case, and lets its leaders stall', async ({
  context,
}) => {
  test.slow();
  const { tabs } = await openLobby(context, 2);
  const wall = at(tabs, 0).page;
  const phone = at(tabs, 1).page;
  await phone.setViewportSize({ width: 360, height: 640 });
  await press(wall.getByRole('radio', { name: /Be a screen/ }));

  // The one person gets the role that acts first. Its disk lies, and it has an act in all steps but the last.
  await start(wall, theDiskThatLied);
  for (const [step, { result }] of theDiskThatLied.steps.slice(0, -1).entries()) {
    await expectStep(phone, theDiskThatLied, step);
    await press(lever(phone, actLabel(theDiskThatLied, step)));
    if (result) await press(lever(wall, 'Next step'));
  }
  await press(lever(wall, 'See the verdict'));
  await expect(now(wall)).toContainText(theDiskThatLied.verdict);
  await expect(now(phone).getByText(theDiskThatLied.verdict).last()).toBeInViewport({ ratio: 1 });
  const { text, model, sources } = present(theDiskThatLied.realCase);
  for (const page of [wall, phone]) {
    await expect(realCaseOn(page).getByText(text)).toBeVisible();
    await expect(realCaseOn(page).getByText(model)).toBeVisible();
  }
  await expect(realCaseOn(phone).getByRole('link')).toHaveText(sources.map(({ title }) => title));
  await expectReadableWall(wall);
  await expectAccessible(phone);

  await start(wall, musicalChairs);
  await press(lever(phone, actLabel(musicalChairs, 0)));
  await expect(now(wall)).toContainText(/Leaders stalled \d+ times/, { timeout: 120_000 });
  await expectReadableWall(wall);
});

test('[DKS4] tabs that retry with new requests multiply the entries of slow disks', async ({
  context,
}) => {
  test.slow();
  const { tabs } = await openLobby(context, 2);
  const wall = at(tabs, 0).page;
  const phone = at(tabs, 1).page;
  await press(wall.getByRole('radio', { name: /Be a screen/ }));
  await press(lever(wall, 'Lessons'));
  await press(wall.getByRole('button', { name: theStorm.title }));
  await press(lever(phone, actLabel(theStorm, 0)));
  await press(lever(wall, 'Next step'));
  await press(lever(wall, 'Next step'));
  await press(lever(wall, 'Close the vote'));
  await press(lever(wall, 'Go on'));

  // The step waits for the one person, so the wall shows the live ring.
  await expect(wall.getByText('leads, slow disk')).toBeVisible();
  await expectReadableWall(wall);
  await press(lever(phone, actLabel(theStorm, 2)));
  // About one entry for each of the 30 attempts, unless a stall causes an election while they wait.
  await expect(now(wall)).toContainText(
    /3 writes became ([1-3]\d entries\. The cluster|\d{2,} entries\. There was also an election)/,
  );
  await expectReadableWall(wall);
});

test('the handout for the lecturer has the real case, and that for students does not', async ({
  page,
}) => {
  const { text, sources } = present(theDiskThatLied.realCase);
  await makeAgenda(page, 'Incidents', [{ lesson: theDiskThatLied.title }]);
  await press(lever(page, 'Handout'));
  await expect(page.getByText('Guess first, and mark your answer.')).toBeVisible();
  await expect(page.getByText(text)).toHaveCount(0);
  await press(page.getByRole('radio', { name: 'For the lecturer' }));
  await expect(page.getByText(text)).toBeVisible();
  await expect(page.getByRole('link', { name: at(sources, 0).href })).toBeVisible();
});
