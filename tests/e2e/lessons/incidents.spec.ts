/** The real case of an incident, on a phone and on paper. */
import { theDiskThatLiedLesson } from '#features/workshop/lessons/content/incidents/the-disk-that-lied.ts';
import { present } from '../../setup/present.ts';
import { makeAgenda } from '../helpers/agenda.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { skipIfRunning } from '../helpers/lessons.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { tabAt, buttonNamed, press } from '../helpers/room.ts';

const { text, systems, model, sources } = present(theDiskThatLiedLesson.realCase);

test('a phone shows the verdict, and the real case with links to its sources', async ({ page }) => {
  const realCase = page.getByRole('group', { name: 'The real case' });
  const now = page.getByRole('region', { name: 'Now' });
  const onward = page.getByRole('button', { name: /^(Next step|See the verdict)$/ });
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`/#/lessons/${theDiskThatLiedLesson.id}`);
  await press(buttonNamed(page, answerTextOf(theDiskThatLiedLesson, 0, 'right')));
  // While time jumps forward, bots play all roles.
  const goOn = async (): Promise<boolean> => {
    if (await onward.isVisible()) await press(onward);
    else await skipIfRunning(page);
    return realCase.isVisible();
  };
  await expect.poll(goOn, { intervals: [0] }).toBe(true);
  await expect(now.getByText(theDiskThatLiedLesson.verdict).last()).toBeInViewport({ ratio: 1 });
  for (const words of [text, model]) await expect(realCase.getByText(words)).toBeVisible();
  await expect(realCase.getByRole('term')).toHaveText(
    systems.map(({ product, version }) => `${product} (${version})`),
  );
  await expect(realCase.getByRole('definition')).toHaveText(systems.map(({ setting }) => setting));
  await expect(realCase.getByRole('link')).toHaveText([
    ...sources.map(({ title }) => title),
    /^Guide: Real incidents/,
  ]);
  await expectAccessible(page);
});

test('the handout for the lecturer has the real case, and that for students does not', async ({
  page,
}) => {
  await makeAgenda(page, 'Incidents', [{ lesson: theDiskThatLiedLesson.title }]);
  await press(buttonNamed(page, 'Handout'));
  await expect(page.getByText('Guess first, and mark your answer.')).toBeVisible();
  await expect(page.getByText(text)).toHaveCount(0);
  await press(page.getByRole('radio', { name: 'For the lecturer' }));
  await expect(page.getByText(text)).toBeVisible();
  await expect(page.getByText(tabAt(systems, 0).setting)).toBeVisible();
  await expect(page.getByRole('link', { name: tabAt(sources, 0).href })).toBeVisible();
});
