/** Follows the steps of "Your first workshop". It fails if the guide and a screen differ in a label or a quotation. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { LanAddress } from '#signaling/rules/lan-address.ts';
import { expect } from '../../e2e/helpers/expect.ts';
import { buttonNamed, press } from '../../e2e/helpers/room.ts';
import { nextButton } from '../../e2e/helpers/slide-foot.ts';
import { inOneRow, shootAtSize, type ReadmeScene } from './scene.ts';

const guidePath = 'src/docs/first-workshop.md';

/** Returns `text`, which the guide must have in italics or in quotation marks. */
function fromGuide(text: string): string {
  const guide = readFileSync(guidePath, 'utf8');
  if (guide.includes(`*${text}*`) || guide.includes(`“${text}”`)) return text;
  throw new Error(`${guidePath} does not say "${text}"`);
}

const pressButton = (page: Page, label: string) => press(buttonNamed(page, fromGuide(label)));
const expectQuotation = (page: Page, text: string) =>
  expect(page.locator('body')).toContainText(fromGuide(text));
const shootWall = (page: Page) => shootAtSize(page, 1138, 640);
const shootPhone = (page: Page) => shootAtSize(page, 360, 640);

/** A wall ignores *Next* for a moment after each change of its page. */
const readingMs = 2_000;

async function readAndPressNext(wall: Page, tooltip: string): Promise<void> {
  await expect(nextButton(wall, tooltip)).toBeVisible();
  await wall.waitForTimeout(readingMs);
  await pressButton(wall, 'Next');
}

/** Keeps the address of this machine out of the pictures. */
async function showExampleAddress(wall: Page): Promise<void> {
  await wall.route('**/addresses', (route) => {
    const url = `http://192.168.1.20:${new URL(route.request().url()).port}/`;
    return route.fulfill({ json: [{ url, name: 'wlan0', kind: 'wifi' }] satisfies LanAddress[] });
  });
}

async function openPhone(wall: Page, invitation: URL, name: string): Promise<Page> {
  const phone = await wall.context().newPage();
  await phone.goto(`/${invitation.hash}`);
  await phone.getByLabel(fromGuide('Your name')).fill(name);
  return phone;
}

export const firstWorkshopScene: ReadmeScene = async (context) => {
  const wall = await context.newPage();
  await showExampleAddress(wall);
  await wall.goto('/');
  await press(wall.getByRole('link', { name: fromGuide('Rooms'), exact: true }));
  await wall.getByLabel(fromGuide('Your name')).fill('Mia');
  await pressButton(wall, 'Start a room');
  await press(wall.getByText(fromGuide('Seat or screen')));
  const room = [await shootAtSize(wall, 1280, 720)];
  const invitation = new URL(await wall.getByLabel('Invite link').inputValue());
  await press(wall.getByRole('radio', { name: fromGuide('Be a screen') }));

  const ana = await openPhone(wall, invitation, 'Ana');
  const ben = await openPhone(wall, invitation, 'Ben');
  await pressButton(ana, 'Join');
  await expect(wall.getByText('Ana', { exact: true })).toBeVisible();
  const join = [await shootWall(wall), await shootPhone(ben)];
  await pressButton(ben, 'Join');
  await expect(wall.getByText('Ben', { exact: true })).toBeVisible();

  await readAndPressNext(wall, 'Choose a lesson');
  await press(wall.getByRole('button', { name: fromGuide('Workshop of 45 minutes') }));
  await expectQuotation(wall, 'Which lunch will the replicas have?');
  await press(buttonNamed(ana, 'The last one in the log.'));
  await expect(wall.getByText('No news from')).toHaveCount(0);
  const question = [await shootWall(wall), await shootPhone(ben)];
  await press(buttonNamed(ben, 'Each keeps its own.'));

  await readAndPressNext(wall, 'Go on');
  await expectQuotation(ana, 'It is your turn');
  await pressButton(ana, 'Write lunch = pizza');
  await press(buttonNamed(ben, 'Write lunch = soup'));
  await expectQuotation(wall, 'every log has the same order');
  await readAndPressNext(wall, 'Next step');
  await expectQuotation(wall, 'woke up');
  await readAndPressNext(wall, 'See the verdict');
  for (const page of [wall, ana, ben])
    await expectQuotation(page, 'this is state machine replication');
  const verdict = [await shootWall(wall)];

  return {
    'first-workshop-room.png': await inOneRow(context, room),
    'first-workshop-join.png': await inOneRow(context, join),
    'first-workshop-question.png': await inOneRow(context, question),
    'first-workshop-verdict.png': await inOneRow(context, verdict),
  };
};
