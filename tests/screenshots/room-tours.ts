/** The screens of rooms with real tabs. Their timing differs from run to run, so all their names begin with `live-`. */
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { startWithBots } from '../e2e/helpers/bots.ts';
import { expectGroupSummary, splitByKeys } from '../e2e/helpers/groups.ts';
import { showSampleBoard } from '../e2e/helpers/sample-board.ts';
import { openMenuItem, menuButton, pressInRoomMenu } from '../e2e/helpers/controls.ts';
import {
  nameOfTab,
  runDemo,
  tellFirstLie,
  waitForConviction,
  waitForFirstCommit,
} from '../e2e/helpers/demo.ts';
import { openDesk, reactionsOn, sendButtonOn, stopAt, wordFieldOn } from '../e2e/helpers/desk.ts';
import { closeDetails, openDetails } from '../e2e/helpers/details.ts';
import { startLying, waitForPrimary } from '../e2e/helpers/forensics.ts';
import {
  beScreen,
  tabAt,
  buttonNamed,
  openLobby,
  press,
  sendCommand,
  showWholeLobby,
  startEpoch,
  waitCommitted,
  waitForLeader,
  writeKey,
} from '../e2e/helpers/room.ts';
import { replayInPage, saveRun, watchRoom } from '../e2e/helpers/saved-run.ts';
import { answerTextOf } from '../features/workshop/lessons/lesson-text.ts';
import type { ScreenshotTour } from './screenshotter.ts';
import { pressInSlideMenu, pressNext, slideMenuButton } from '../e2e/helpers/slide-foot.ts';

const inspectorTabs = ['Log', 'Events', 'Steps', 'Replica', 'Lies', 'Measured'] as const;

const raftRoom: ScreenshotTour = async (context, screenshotter) => {
  const room = await openLobby(context, 2);
  const ana = tabAt(room.tabs, 0).page;
  const ben = tabAt(room.tabs, 1).page;
  await screenshotter.screen(ana, 'live-lobby');
  await screenshotter.sheet(buttonNamed(ana, 'Lessons'), 'live-lesson-list', /Keep a score/);
  await screenshotter.on('small-phone', ana, 'live-lobby');
  await screenshotter.sheet(ana.getByRole('button', { name: /^Settings / }), 'live-lobby-settings');
  await screenshotter.screen(ben, 'live-guest-lobby');
  await showWholeLobby(ben);
  await screenshotter.sheet(buttonNamed(ben, 'Details'), 'live-lobby-details');

  await startEpoch(room);
  // The election is random, and the leader's screen has other controls.
  const leader = await waitForLeader(room.tabs);
  for (const page of [ana, ben]) await openDetails(page, 'Replica');
  if (leader.page === ben) {
    await press(ben.getByRole('button', { name: /^Hand over to/ }));
    await ana.getByRole('button', { name: /^Hand over to/ }).waitFor();
  }
  await writeKey(ana, 'lunch', 'soup');
  await waitCommitted(room.tabs, 'lunch', 'soup');
  for (const page of [ana, ben]) await closeDetails(page);
  await press(buttonNamed(ana, 'Freeze'));
  await screenshotter.on('sideways', ana, 'live-room-raft');
  await screenshotter.screen(ana, 'live-room-raft');
  await screenshotter.inspector(ana, 'live-room-raft', inspectorTabs);
  await screenshotter.sheet(buttonNamed(ana, 'People'), 'live-people');
  const changeCluster = await openMenuItem(ana, 'Room', 'Change the cluster…');
  await screenshotter.sheet(changeCluster, 'live-change-cluster');
  await press(menuButton(ana, 'Room'));
  await screenshotter.screen(ana, 'live-room-menu');
  await ana.keyboard.press('Escape');
  await screenshotter.sheet(ana.getByRole('button', { name: /show code and QR/ }), 'live-invite');
  await pressInRoomMenu(ana, 'Hand time over');
  await screenshotter.screen(ben, 'live-room-by-hand');
  await pressInRoomMenu(ana, 'Wall screen');
  await screenshotter.screen(ana, 'live-wall');
  await ana.keyboard.press('p');
  await press(buttonNamed(ana, 'Blank the wall'));
  await press(buttonNamed(ana, 'Close'));
  await screenshotter.screen(ana, 'live-blank-wall');
};

const pbftRoom: ScreenshotTour = async (context, screenshotter) => {
  const room = await openLobby(context, 4, { protocol: 'pbft', profile: 'lecture' });
  const ana = tabAt(room.tabs, 0).page;
  const ben = tabAt(room.tabs, 1).page;
  await startEpoch(room);
  await waitForPrimary(room.tabs);
  await startLying(ben, 'G9');
  await writeKey(ana, 'lunch', 'soup');
  await waitCommitted(room.tabs, 'lunch', 'soup');
  for (const page of [ana, ben]) await closeDetails(page);
  await press(buttonNamed(ana, 'Freeze'));
  await screenshotter.screen(ana, 'live-room-pbft');
  await screenshotter.screen(ben, 'live-liar');
  await screenshotter.inspector(ben, 'live-liar', ['Lies']);

  const file = await saveRun(ana);
  for (const { page } of room.tabs) await page.close();
  const page = await context.newPage();
  await replayInPage(page, file);
  await watchRoom(page);
  await page.keyboard.press('End');
  await screenshotter.screen(page, 'live-saved-run');
};

const demo: ScreenshotTour = async (context, screenshotter) => {
  const first = await context.newPage();
  await first.goto('/');
  const tabs = await runDemo(first, 'pbft');
  const other = tabAt(tabs, 1);
  await Promise.all(tabs.map(waitForFirstCommit));
  await screenshotter.on('window', first, 'live-demo');
  await screenshotter.screen(first, 'live-demo');
  await tellFirstLie(first);
  await waitForConviction(tabs, await nameOfTab(first));
  await pressInRoomMenu(first, 'Freeze');
  await screenshotter.screen(first, 'live-conviction-liar');
  await screenshotter.on('window', other, 'live-conviction');
  await screenshotter.screen(other, 'live-conviction');
  await screenshotter.inspector(other, 'live-conviction', ['Lies']);
};

const deskWith =
  (seats: number): ScreenshotTour =>
  async (context, screenshotter) => {
    const page = await context.newPage();
    const photograph = async (name: string) => {
      await screenshotter.on('small-phone', page, `live-desk-${seats}-${name}`);
      await screenshotter.on('laptop', page, `live-desk-${seats}-${name}`);
    };
    await startWithBots(page, seats, { protocol: 'pbft', profile: 'lecture' });
    await pressInRoomMenu(page, 'Allow stopping the clocks');
    await openDesk(page);
    await photograph('empty');
    await writeKey(page, 'lunch', 'pizza');
    await press(page.getByRole('button', { name: /^Stop at/ }));
    await photograph('stop-at');
    await press(buttonNamed(page, 'Done'));
    await stopAt(page, 'outgoing PRE-PREPARE');
    await sendCommand(page, 'put lunch = soup');
    await press(buttonNamed(page, 'Back to the list'));
    await photograph('list');
    await press(page.getByRole('list', { name: 'Held' }).getByRole('button').first());
    await wordFieldOn(page).fill('sushi');
    await photograph('edit');
    await press(sendButtonOn(page));
    await reactionsOn(page).getByText('you were convicted').waitFor();
    await photograph('reactions');
    await screenshotter.on('sideways', page, `live-desk-${seats}-reactions`);
    await screenshotter.on('window', page, `live-desk-${seats}-reactions`);
  };

/** The unchanged first skeleton does nothing, so the room names it. */
const unfinishedFile: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await page.goto('/#/code');
  await press(buttonNamed(page, 'Take it to a room'));
  await page.getByText('does not answer the leader').waitFor();
  await screenshotter.screen(page, 'live-unfinished-file');
};

const partition: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await startWithBots(page, 5);
  await writeKey(page, 'lunch', 'soup');
  await press(buttonNamed(page, 'Partition'));
  await buttonNamed(page, 'Heal').waitFor();
  await screenshotter.screen(page, 'live-partition');
  await press(buttonNamed(page, 'Heal'));
  await press(buttonNamed(page, 'Look back'));
  await screenshotter.screen(page, 'live-look-back');
};

const lessonRoom: ScreenshotTour = async (context, screenshotter) => {
  const room = await openLobby(context, 2);
  const wall = tabAt(room.tabs, 0).page;
  const ben = tabAt(room.tabs, 1).page;
  await beScreen(wall);
  await screenshotter.on('projector', wall, 'live-wall-lobby');
  await pressInSlideMenu(wall, 'Lessons');
  await press(wall.getByRole('button', { name: twoAreLeftLesson.title }));
  const answer = buttonNamed(ben, answerTextOf(twoAreLeftLesson, 0, 'right'));
  await answer.waitFor();
  await screenshotter.screen(ben, 'live-lesson-guest');
  await press(answer);
  await pressNext(wall, 'Go on');
  await buttonNamed(ben, 'Crash').waitFor();
  await screenshotter.screen(wall, 'live-lesson-wall');
  await press(slideMenuButton(wall));
  await screenshotter.on('projector', wall, 'live-lesson-wall-menu');
};

const groups: ScreenshotTour = async (context, screenshotter) => {
  const { tabs } = await openLobby(context, 4);
  const host = tabAt(tabs, 0).page;
  await host.keyboard.press('g');
  await press(buttonNamed(host, 'Crash your leader'));
  await screenshotter.screen(host, 'live-split');
  await press(buttonNamed(host, 'Form the groups'));
  await press(buttonNamed(tabAt(tabs, 1).page, 'New group'));
  await expectGroupSummary(host, '1 person is in 1 group. 2 people are still choosing.');
  await screenshotter.screen(host, 'live-gathering');
  await screenshotter.screen(tabAt(tabs, 1).page, 'live-gathered-guest');
  await screenshotter.screen(tabAt(tabs, 2).page, 'live-gathering-guest');
  await press(buttonNamed(host, 'Start the clusters'));
  await expectGroupSummary(host, '1 of 1 cluster commits.');
  await screenshotter.screen(host, 'live-groups');
  await screenshotter.screen(tabAt(tabs, 1).page, 'live-group-guest');
};

const groupWalls: ScreenshotTour = async (context, screenshotter) => {
  const wall = tabAt((await openLobby(context, 1)).tabs, 0).page;
  await splitByKeys(wall);
  await expectGroupSummary(wall, 'Nobody is in a group yet.');
  for (const count of [2, 20, 50, 64]) {
    await showSampleBoard(wall, count);
    await screenshotter.on('projector', wall, `live-wall-${count}-groups`);
  }
};

export const roomTours = {
  'raft-room': raftRoom,
  'pbft-room': pbftRoom,
  demo,
  'desk-4': deskWith(4),
  'desk-13': deskWith(13),
  'unfinished-file': unfinishedFile,
  partition,
  'lesson-room': lessonRoom,
  groups,
  'group-walls': groupWalls,
};
