/**
 * The pages of the hall. They need a lecturer's tab beside them, and only a real tab shows that a guest makes no link and
 * no worker. The rules are in room-simulation/stories/basics/hall.test.ts.
 */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  isSodiumFile,
  memberFilesPathOf,
  type MemberFiles,
} from '#runtime/version/member-files.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { enterHall, startHall } from '../helpers/hall.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { expectEpoch, buttonNamed, press } from '../helpers/room.ts';
import { builtVersion } from '../helpers/upgrade.ts';
import { projectorViewport } from '../helpers/wall.ts';
import { pressInSlideMenu, pressNext } from '../helpers/slide-foot.ts';

const phone = { width: 360, height: 720 };
const tap = (page: Page, name: string) => press(buttonNamed(page, name));
const openPeople = (wall: Page) => pressInSlideMenu(wall, /^People/);

/** A phone that counts its attempts to make a link or a worker. */
async function phoneOf(wall: Page): Promise<Page> {
  const page = await wall.context().newPage();
  await page.setViewportSize(phone);
  await page.addInitScript(() => {
    for (const name of ['RTCPeerConnection', 'Worker'] as const) {
      const counted = new Proxy(globalThis[name], {
        // The mesh extends RTCPeerConnection, and loses its channel without the subclass.
        construct(made, parameters, subclass) {
          sessionStorage.setItem(`made ${name}`, '');
          return Reflect.construct(made, parameters, subclass) as object;
        },
      });
      Object.assign(globalThis, { [name]: counted });
    }
  });
  return page;
}

const costOf = (page: Page) =>
  page.evaluate(() => ({
    made: Object.keys(sessionStorage)
      .filter((key) => key.startsWith('made '))
      .sort(),
    runsMemberCode: globalThis.synod.memberCode !== null,
  }));
const nothing = { made: [], runsMemberCode: false };

/** The files of the build that `page` has asked for. */
const filesOf = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .flatMap(({ name }) => /_app\/immutable\/.*/.exec(name)?.[0] ?? []),
  );

/** Waits until a guest has fetched the code of members. Resolves to a check that it has needed no other file since. */
async function expectPrefetch(guest: Page): Promise<() => Promise<void>> {
  const list = readFileSync(`build/${memberFilesPathOf(builtVersion())}`, 'utf8');
  const needed = (JSON.parse(list) as MemberFiles).all.filter((path) => !isSodiumFile(path));
  // The page and the workers come first, and the rest after one more pause.
  await expect
    .poll(() => filesOf(guest), { timeout: 30_000 })
    .toEqual(expect.arrayContaining(needed));
  const fetched = new Set(await filesOf(guest));
  return async () => expect(new Set(await filesOf(guest))).toEqual(fetched);
}

async function writeAndRaiseHand(guest: Page): Promise<void> {
  await guest.getByLabel('Key').fill('lunch');
  await guest.getByLabel('Value').fill('soup');
  await tap(guest, 'Write');
  const writes = guest.getByRole('list', { name: 'Your writes' });
  await expect(writes).toContainText(/lunch = soup\s+Acknowledged\./);
  await expect(guest.getByRole('region', { name: /has agreed on/ })).toContainText('lunch = soup');
  await tap(guest, 'Raise my hand');
}

test(
  'a guest enters the hall, gets a seat, goes back and writes; a latecomer votes and sees the result',
  { tag: '@tabs' },
  async ({ page: wall, server, consoleErrors }) => {
    const link = `${server.url}/${await startHall(wall, server.url)}`;
    const ben = await phoneOf(wall);
    await enterHall(ben, link, 'Ben');
    await expect(ben.getByRole('heading', { name: 'Ben, you are in.' })).toBeVisible();
    await expect(ben.locator('main').locator('a, button, input, [role=img]')).toHaveCount(0);
    await expect(wall.getByRole('list', { name: /^Who has come/ })).toHaveText('Ben');
    await expectAccessible(ben);
    const screen = await wall.context().newPage();
    await screen.goto(link.replace('/r/', '/watch/'));
    await expect(screen.getByRole('heading', { name: '1 person has come' })).toBeVisible();
    await expect(screen.getByRole('button')).toHaveCount(0);
    const expectNoOtherFile = await expectPrefetch(ben);
    expect(await costOf(ben)).toEqual(nothing);

    await wall.evaluate(() => globalThis.synod.screen?.facilitatorActions.addBots(3));
    await wall.evaluate(() => globalThis.synod.screen?.facilitatorActions.start());
    await expectEpoch(ben, 1);
    const made = async () => (await costOf(ben)).made;
    await expect.poll(made).toEqual(['made RTCPeerConnection', 'made Worker']);
    await expectNoOtherFile();
    await openPeople(wall);
    await tap(wall, 'To the hall: Ben');
    await expect(ben.getByText('What the cluster has agreed on')).toBeVisible();
    await expect.poll(() => ben.workers()).toEqual([]);
    await writeAndRaiseHand(ben);
    await expect(wall.getByText('1 here, 1 hand raised')).toBeVisible();
    await expectAccessible(ben);
    await expectAccessible(wall);
    await tap(wall, 'Give a seat to the raised hand');
    await expectEpoch(ben, 3);
    await tap(wall, 'Close');

    await wall.evaluate((lesson) => {
      globalThis.synod.screen?.lessons?.controller?.setOptions({ isScored: true, isByName: false });
      return globalThis.synod.screen?.lessons?.controller?.start({ lesson });
    }, twoAreLeftLesson.id);
    const cleo = await phoneOf(wall);
    await enterHall(cleo, link, 'Cleo');
    const right = answerTextOf(twoAreLeftLesson, 0, 'right');
    await tap(cleo, right);
    await expect(cleo.getByText('Your answer is counted.')).toBeVisible();
    await expect(buttonNamed(cleo, right)).toHaveAttribute('aria-pressed', 'true');
    await tap(ben, right);
    await pressNext(wall, 'Go on');
    await expect(cleo.getByRole('img', { name: /Ben: / })).toBeVisible();
    await tap(ben, 'Crash');
    await expect(cleo.getByRole('region', { name: 'Picture of the result' })).toContainText('Ben');
    await expect(cleo.getByText(/✓ right\s+your answer/)).toBeVisible();
    await expect(cleo.getByRole('heading', { name: 'You were right.' })).toBeInViewport();
    await expectAccessible(cleo);
    expect(await costOf(cleo)).toEqual(nothing);

    consoleErrors.expect(/WebSocket|net::ERR_/);
    await server.kill();
    await expect(cleo.getByText('This device is not connected to the room.')).toBeVisible();
  },
);

test(
  '[T7] three presses keep only those who type the code from the wall',
  { tag: '@tabs' },
  async ({ page: wall, server }) => {
    await wall.setViewportSize(projectorViewport);
    const link = `${server.url}/${await startHall(wall, server.url)}`;
    const ben = await phoneOf(wall);
    await enterHall(ben, link, 'Ben');
    await openPeople(wall);
    await tap(wall, 'Start a roll call');
    const code = await wall.locator('[data-roll-call-code]').innerText();
    const field = ben.getByLabel('type the eight digits');
    await field.fill('12');
    await field.press('Enter');
    await expect(ben.getByText('The code has eight digits.')).toBeVisible();
    await expectAccessible(ben);
    await expectAccessible(wall);
    await wall.keyboard.press('Escape');
    await tap(wall, 'Show the roll call');
    await tap(wall, 'Keep these 0, remove all others');

    const number = await ben.locator('[data-guest-number]').innerText();
    await openPeople(wall);
    await wall.getByLabel('Find a removed guest').fill(number);
    await expectAccessible(wall);
    await press(wall.getByRole('button', { name: `Let back in: number ${number}` }));
    // Ben shows the first roll call until the host's next broadcast. An answer to that one would count for nothing.
    await expect(buttonNamed(ben, 'Raise my hand')).toBeVisible();
    await expect(field).toBeHidden();
    await tap(wall, 'Start a roll call');
    await expect(wall.locator('[data-roll-call-code]')).not.toHaveText(code);
    await field.fill(await wall.locator('[data-roll-call-code]').innerText());
    await tap(ben, 'Send');
    await expect(ben.getByText('You stay in the room.')).toBeVisible();
    await tap(wall, 'Keep these 1, remove all others');
    await expect(ben.getByRole('dialog')).toBeHidden();
    await expect(buttonNamed(ben, 'Raise my hand')).toBeVisible();
  },
);
