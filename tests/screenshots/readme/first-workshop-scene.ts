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
const shootWall = (page: Page) => shootAtSize(page, 1280, 720);
const shootPhone = (page: Page) => shootAtSize(page, 360, 640);

/** A wall ignores *Next* for a moment after each change of its page. */
const readingMs = 2_000;
/** Time for the groups to start, to heal or to elect, and for the wall to hear of it. */
const electionMs = 15_000;

/** Keeps the address of this machine out of the pictures. */
async function showExampleAddress(wall: Page): Promise<void> {
  await wall.route('**/addresses', (route) => {
    const url = `http://192.168.1.20:${new URL(route.request().url()).port}/`;
    return route.fulfill({ json: [{ url, name: 'wlan0', kind: 'wifi' }] satisfies LanAddress[] });
  });
}

/** Opens the address that the wall shows, on this machine. */
async function openPhone(wall: Page, name: string): Promise<Page> {
  const address = await wall.getByText(/^[\d.:]+\/\w{6}$/).innerText();
  const phone = await wall.context().newPage();
  await phone.setViewportSize({ width: 360, height: 640 });
  await phone.goto(new URL(`http://${address}`).pathname);
  await phone.getByLabel(fromGuide('Your name')).fill(name);
  return phone;
}

interface Classroom {
  readonly wall: Page;
  readonly phones: Page[];
}

async function readAndPressNext({ wall }: Classroom, tooltip: string | RegExp): Promise<void> {
  await expect(nextButton(wall, tooltip)).toBeEnabled();
  await wall.waitForTimeout(readingMs);
  await pressButton(wall, 'Next');
}

/** Everybody answers and takes their turns, until the lesson's verdict. */
async function playLesson(room: Classroom): Promise<void> {
  const { wall, phones } = room;
  const stillPage = /^(Go on|Next step|See the verdict)$/;
  do {
    for (const [i, phone] of phones.entries()) {
      const answers = await phone.locator('.answers button:enabled').all();
      const turn = phone.getByRole('region', { name: 'Now' }).locator('button.primary');
      const button = answers[i % answers.length] ?? turn;
      // The step may end before the press.
      await button.click({ timeout: 500 }).catch(() => undefined);
    }
    await expect(buttonNamed(wall, 'Show a simulated run')).toHaveCount(0);
    if (await nextButton(wall, stillPage).isVisible()) await readAndPressNext(room, stillPage);
  } while (!(await nextButton(wall, /^(Next: |Finish)/).isVisible()));
}

/** The leader of each of the two groups presses these buttons. For a bot, a person does. */
async function pressAsLeaders({ wall, phones }: Classroom, labels: string[]): Promise<void> {
  await wall.waitForTimeout(electionMs);
  await expect(wall.getByText('2 of 2 clusters commit.')).toBeVisible();
  const leaders: Page[] = [];
  for (const phone of phones) {
    const control = phone.getByRole('status', { name: 'Your leader' }).getByRole('button');
    if (await control.isVisible()) await press(control);
    else if (
      !(await phone
        .getByText(/^You (lead|are the primary)/)
        .first()
        .isVisible())
    )
      continue;
    leaders.push(phone);
  }
  expect(leaders).toHaveLength(2);
  for (const phone of leaders) for (const label of labels) await pressButton(phone, label);
}

async function playGroups(room: Classroom): Promise<void> {
  const { wall } = room;
  await readAndPressNext(room, 'Split into groups');
  await readAndPressNext(room, 'Start the clusters');
  await pressAsLeaders(room, ['Crash']);
  await expectQuotation(wall, '2 of 2 clusters replaced a crashed leader');
  await readAndPressNext(room, 'Next instruction');
  await pressAsLeaders(room, ['Crash']);
  await pressAsLeaders(room, ['Crash']);
  await expectQuotation(wall, '2 of 2 clusters stopped after too many crashes');
  await readAndPressNext(room, 'Next instruction');
  await pressAsLeaders(room, ['Lie…', 'Start lying']);
  await expectQuotation(wall, 'a lie broke 2 of 2 clusters');
  await readAndPressNext(room, 'Next instruction');
  await pressAsLeaders(room, ['Lie…', 'Start lying']);
  await expectQuotation(wall, 'a lie broke none of 2 clusters');
  await expect(wall.getByText('2 liars are convicted.')).toBeVisible();
  await wall.waitForTimeout(electionMs);
}

export const firstWorkshopScene: ReadmeScene = async (context) => {
  const wall = await context.newPage();
  await showExampleAddress(wall);
  await wall.goto('/');
  await press(wall.getByRole('link', { name: fromGuide('Rooms'), exact: true }));
  await pressButton(wall, 'Prepare a workshop');
  await wall.locator('#workshops').getByLabel(fromGuide('Your name')).fill('Mia');
  await pressButton(wall, 'Start the workshop');

  const ana = await openPhone(wall, 'Ana');
  const ben = await openPhone(wall, 'Ben');
  const room = { wall, phones: [ana, ben] };
  await pressButton(ana, 'Join');
  await expect(wall.getByText('Ana', { exact: true })).toBeVisible();
  const join = [await shootWall(wall), await shootPhone(ben)];
  await pressButton(ben, 'Join');
  await readAndPressNext(room, 'Start the agenda');
  await expectQuotation(wall, 'Why keep copies?');
  for (const name of ['Cleo', 'Dan']) {
    const latecomer = await openPhone(wall, name);
    await pressButton(latecomer, 'Join');
    await expectQuotation(latecomer, 'Why keep copies?');
    room.phones.push(latecomer);
  }

  await readAndPressNext(room, `Next: ${fromGuide('One list, many copies')}`);
  await expect(wall.getByText('Which lunch will the replicas have?')).toBeVisible();
  await expect(wall.getByText('No news from')).toHaveCount(0);
  const question = [await shootWall(wall), await shootPhone(ben)];
  await playLesson(room);
  await readAndPressNext(room, `Next: ${fromGuide('Who takes over?')}`);
  await playLesson(room);
  await readAndPressNext(room, 'Next: Raft in groups');
  await playGroups(room);
  const groups = [await shootWall(wall), await shootPhone(ben)];
  await readAndPressNext(room, 'Bring everybody back');
  await expectQuotation(wall, 'Trust no leader');
  await playLesson(room);
  await readAndPressNext(room, 'Finish');
  await expectQuotation(wall, 'What we found out');
  const end = [await shootWall(wall), await shootPhone(ben)];

  return {
    'first-workshop-join.png': await inOneRow(context, join),
    'first-workshop-question.png': await inOneRow(context, question),
    'first-workshop-groups.png': await inOneRow(context, groups),
    'first-workshop-end.png': await inOneRow(context, end),
  };
};
