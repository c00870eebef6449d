/** The pictures of the README, and the list of all scenes. */
import { controlButton } from '../../e2e/helpers/controls.ts';
import { nameOfTab, runDemo, tellFirstLie, waitForFirstCommit } from '../../e2e/helpers/demo.ts';
import { expect } from '../../e2e/helpers/expect.ts';
import { expectConvicted, waitForPrimary } from '../../e2e/helpers/forensics.ts';
import { waitTimeoutMs } from '../../e2e/helpers/timeout.ts';
import {
  buttonNamed,
  openLobby,
  press,
  startEpoch,
  waitForLeader,
  tabsExcept,
  writeKey,
} from '../../e2e/helpers/room.ts';
import { expectNodeStatus, readRoomView } from '../../e2e/helpers/screen.ts';
import { chaptersOn, openTimeline, operationOn } from '../../e2e/helpers/timeline.ts';
import { firstWorkshopScene } from './first-workshop-scene.ts';
import { inOneRow, shootAtSize, type ReadmeScene } from './scene.ts';
import { tabsScene } from './tabs-scene.ts';

const patiently = { timeout: waitTimeoutMs };

/** What chats show beside a link to Synod. */
const preview: ReadmeScene = async (context) => {
  const page = await context.newPage();
  await page.goto('/');
  const cluster = page.getByRole('region', { name: 'A running cluster' });
  await expect(cluster.getByRole('status')).toContainText('leads term 1', patiently);
  // The picture's edge would cut through the headings of the cards.
  await page.addStyleTag({ content: '.ways { visibility: hidden }' });
  return { 'preview.png': await shootAtSize(page, 1200, 630) };
};

/** The screen of a PBFT primary that sent two proposals for one slot, and is convicted. Its ring shows who was told what. */
const liar: ReadmeScene = async (context) => {
  const room = await openLobby(context, 4, { protocol: 'pbft', keepWriting: true });
  await startEpoch(room);
  const primary = await waitForPrimary(room.tabs);
  await waitForFirstCommit(primary.page);
  await tellFirstLie(primary.page);
  await expectConvicted(room.tabs, [primary.name]);
  await expectNodeStatus(primary.page, primary.name, /convicted/);
  await expect.poll(async () => (await readRoomView(primary.page, 'lie'))?.isProven).toBe(true);
  await expect(buttonNamed(primary.page, 'See the proof')).toBeVisible();
  return { 'liar.png': await shootAtSize(primary.page, 1366, 768) };
};

/** Three tabs. The leader has crashed, and the two others have elected another. */
const threeTabs: ReadmeScene = async (context) => {
  const first = await context.newPage();
  await first.goto('/#/rooms');
  const tabs = [];
  for (const page of await runDemo(first, 'raft')) tabs.push({ name: await nameOfTab(page), page });
  const old = await waitForLeader(tabs);
  await writeKey(old.page, 'lunch', 'soup');
  await press(controlButton(old.page, 'Crash'));
  const next = await waitForLeader(tabsExcept(tabs, old));
  const shots = [];
  for (const { page } of tabs) {
    await expectNodeStatus(page, old.name, /^crashed/);
    await expectNodeStatus(page, next.name, /^leader/);
    await expect(page.locator('[data-headline]')).not.toContainText('need a new leader');
    shots.push(await shootAtSize(page, 440, 680));
  }
  return { 'three-tabs.png': await inOneRow(context, shots) };
};

/** The timeline of a Raft room whose leader has crashed, with the write that waited for the election. */
const whatHappened: ReadmeScene = async (context) => {
  const room = await openLobby(context, 4);
  await startEpoch(room);
  const old = await waitForLeader(room.tabs);
  const others = tabsExcept(room.tabs, old);
  const { page } = others[0];
  for (const tab of room.tabs) await writeKey(tab.page, 'lunch', 'soup');
  await press(controlButton(old.page, 'Crash'));
  await writeKey(page, 'lunch', 'pizza');
  for (const tab of others) await writeKey(tab.page, 'tea', 'green');
  await openTimeline(page);
  await expect(chaptersOn(page)).toContainText(/Outage.*has crashed/s);
  await press(page.getByRole('button', { name: /put lunch = pizza/ }).first());
  await expect(operationOn(page)).toContainText('election');
  return { 'what-happened.png': await shootAtSize(page, 1366, 920) };
};

export const readmeScenes: Readonly<Record<string, ReadmeScene>> = {
  tabs: tabsScene,
  preview,
  liar,
  'three-tabs': threeTabs,
  'what-happened': whatHappened,
  'first-workshop': firstWorkshopScene,
};
