/** Follows the steps of "Your first workshop". It fails if the guide and a screen differ in a label or a quotation. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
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

/** A step may end, or a role may move on, before the press. Like {@link press}, it needs the tab in front. */
async function pressIfStillThere(button: Locator): Promise<void> {
  await button.page().bringToFront();
  await button.click({ timeout: 500 }).catch(() => undefined);
}

/** A wall ignores *Next* for a moment after each change of its page. */
const readingMs = 2_000;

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
      await pressIfStillThere(answers[i % answers.length] ?? turn);
    }
    await expect(buttonNamed(wall, 'Show a simulated run')).toHaveCount(0);
    if (await nextButton(wall, stillPage).isVisible()) await readAndPressNext(room, stillPage);
  } while (!(await nextButton(wall, /^(Next: |Finish)/).isVisible()));
}

/** Four neighbours form a group. The other three only wait, and are drawn into a second one. */
async function formGroups(room: Classroom): Promise<void> {
  const [first, ...neighbours] = room.phones.slice(0, 4) as [Page, ...Page[]];
  await readAndPressNext(room, 'Split into groups');
  await pressButton(first, 'New group');
  await expect(first.getByText('You are in group 1')).toBeVisible();
  for (const phone of neighbours) {
    await phone.getByRole('spinbutton').fill('1');
    await phone.keyboard.press('Enter');
    await expect(phone.getByText('You are in group 1')).toBeVisible();
  }
  await readAndPressNext(room, 'Start the clusters');
}

const roleButtonOn = (phone: Page) =>
  phone.getByRole('region', { name: 'Your part' }).locator('button.primary');

/** Whoever has the large button presses it, until the wall says that both groups are done. */
async function playExperiment({ wall, phones }: Classroom, instruction: string): Promise<void> {
  await expect(wall.getByText(instruction)).toBeVisible();
  await expect(wall.getByText('0 of 2 done')).toBeVisible();
  while (!(await wall.getByText(fromGuide('2 of 2 done')).isVisible())) {
    for (const phone of phones) await pressIfStillThere(roleButtonOn(phone));
  }
}

/** Everybody predicts, and the groups begin. */
async function predict(room: Classroom, title: string): Promise<void> {
  await expect(room.wall.getByRole('heading', { name: title })).toBeVisible();
  for (const [i, phone] of room.phones.entries())
    await press(phone.locator('.answers button').nth(i % 3));
  await readAndPressNext(room, 'Split into groups');
}

/** Plays the five experiments. Returns the screenshots for two pictures of the guide. */
async function playGroups(room: Classroom) {
  const { wall, phones } = room;
  await formGroups(room);
  await playExperiment(room, 'Does anybody take over?');
  await readAndPressNext(room, 'Next instruction');
  await playExperiment(room, 'When does your cluster stop?');
  await readAndPressNext(room, 'Bring everybody back');

  await predict(room, 'Raft, one liar');
  await playExperiment(room, 'Raft: the leader of each group lies.');
  await readAndPressNext(room, 'Bring everybody back');
  await expect(wall.getByText('The honest copies differ: a fork.')).toBeVisible();
  const fork = await shootWall(wall);
  await readAndPressNext(room, 'Next step');
  await readAndPressNext(room, 'Next: PBFT, one liar');

  await predict(room, 'PBFT, one liar');
  const liar = await Promise.any(
    phones.map((phone) =>
      buttonNamed(phone, fromGuide('Tell the lie'))
        .waitFor()
        .then(() => phone),
    ),
  );
  const groups = [await shootWall(wall), await shootPhone(liar)];
  await playExperiment(room, 'PBFT: the leader of each group lies.');
  await readAndPressNext(room, 'Bring everybody back');
  await readAndPressNext(room, 'Next step');
  await expect(wall.getByText('A word needs a quorum')).toBeVisible();
  const votes = await shootWall(wall);
  await readAndPressNext(room, 'Next step');
  await readAndPressNext(room, 'Next: PBFT, several liars');

  await predict(room, 'PBFT, several liars');
  await playExperiment(room, 'and has help');
  for (const next of ['Bring everybody back', 'Next step', 'Next step'])
    await readAndPressNext(room, next);
  return { groups, lie: [fork, votes] };
}

export const firstWorkshopScene: ReadmeScene = async (context) => {
  const wall = await context.newPage();
  await wall.setViewportSize({ width: 1280, height: 720 });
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
  for (const name of ['Cleo', 'Dan', 'Eva', 'Finn', 'Gus']) {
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
  await readAndPressNext(room, 'Next: The leader crashes');
  const { groups, lie } = await playGroups(room);
  await readAndPressNext(room, 'Finish');
  await expectQuotation(wall, 'What we found out');
  for (const lesson of [
    'One liar breaks Raft.',
    'One liar does not break PBFT.',
    'Too many liars break PBFT too.',
  ])
    await expectQuotation(wall, lesson);
  const end = [await shootWall(wall), await shootPhone(ben)];

  return {
    'first-workshop-join.png': await inOneRow(context, join),
    'first-workshop-question.png': await inOneRow(context, question),
    'first-workshop-groups.png': await inOneRow(context, groups),
    'first-workshop-lie.png': await inOneRow(context, lie),
    'first-workshop-end.png': await inOneRow(context, end),
  };
};
