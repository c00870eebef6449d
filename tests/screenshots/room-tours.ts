/** The screens of rooms with real tabs. Their timing differs from run to run, so all their names begin with `live-`. */
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { openMenuItem, menuButton, pressInRoomMenu } from '../e2e/helpers/controls.ts';
import { startLying, waitForPrimary } from '../e2e/helpers/forensics.ts';
import {
  beScreen,
  tabAt,
  buttonNamed,
  openLobby,
  press,
  startEpoch,
  openLobbyDetails,
  waitCommitted,
  waitForLeader,
  writeKey,
} from '../e2e/helpers/room.ts';
import { replayInPage, saveRun, watchRoom } from '../e2e/helpers/saved-run.ts';
import type { ScreenshotTour } from './screenshotter.ts';

const raftRoom: ScreenshotTour = async (context, screenshotter) => {
  const room = await openLobby(context, 2);
  const ana = tabAt(room.tabs, 0).page;
  const ben = tabAt(room.tabs, 1).page;
  await screenshotter.screen(ana, 'live-lobby');
  await screenshotter.sheet(buttonNamed(ana, 'Lessons'), 'live-lesson-list', /Keep a score/);
  await openLobbyDetails(ben);
  await screenshotter.screen(ben, 'live-guest-lobby');

  await startEpoch(room);
  // The election is random, and the leader's screen has other controls.
  if ((await waitForLeader(room.tabs)).page === ben) {
    await press(ben.getByRole('button', { name: /^Hand over to/ }));
    await ana.getByRole('button', { name: /^Hand over to/ }).waitFor();
  }
  await writeKey(ana, 'lunch', 'soup');
  await waitCommitted(room.tabs, 'lunch', 'soup');
  await press(buttonNamed(ana, 'Freeze'));
  await screenshotter.screen(ana, 'live-room-raft');
  await screenshotter.panels(ana, 'live-room-raft');
  await screenshotter.sheet(buttonNamed(ana, 'People'), 'live-people');
  await screenshotter.sheet(buttonNamed(ana, 'Health'), 'live-health');
  await screenshotter.sheet(await openMenuItem(ana, 'Room', 'New epoch'), 'live-new-epoch');
  await press(menuButton(ana, 'Room'));
  await screenshotter.screen(ana, 'live-room-menu');
  await screenshotter.sheet(ana.getByRole('button', { name: /show code and QR/ }), 'live-invite');
  await pressInRoomMenu(ana, 'Hand time to the people');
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
  await press(buttonNamed(ana, 'Freeze'));
  await screenshotter.screen(ana, 'live-room-pbft');
  await screenshotter.screen(ben, 'live-liar');
  await screenshotter.panels(ben, 'live-liar', /Mine/);

  const file = await saveRun(ana);
  for (const { page } of room.tabs) await page.close();
  const page = await context.newPage();
  await replayInPage(page, file);
  await watchRoom(page);
  await page.keyboard.press('End');
  await screenshotter.screen(page, 'live-saved-run');
};

const lessonRoom: ScreenshotTour = async (context, screenshotter) => {
  const room = await openLobby(context, 2);
  const wall = tabAt(room.tabs, 0).page;
  const ben = tabAt(room.tabs, 1).page;
  await beScreen(wall);
  await press(buttonNamed(wall, 'Lessons'));
  await press(wall.getByRole('button', { name: twoAreLeftLesson.title }));
  await buttonNamed(ben, 'No. Pizza has to wait.').waitFor();
  await screenshotter.screen(ben, 'live-lesson-guest');
  await press(buttonNamed(ben, 'No. Pizza has to wait.'));
  await press(buttonNamed(wall, 'Go on'));
  await buttonNamed(ben, 'Crash').waitFor();
  await screenshotter.screen(wall, 'live-lesson-wall');
};

const groups: ScreenshotTour = async (context, screenshotter) => {
  const host = tabAt((await openLobby(context, 7)).tabs, 0).page;
  await press(buttonNamed(host, 'Room'));
  await press(buttonNamed(host, 'Split into groups'));
  await screenshotter.screen(host, 'live-split');
  await press(buttonNamed(host, 'Send everybody to their groups'));
  await host.getByRole('heading', { name: /^Split into \d groups/ }).waitFor();
  await screenshotter.screen(host, 'live-groups');
};

export const roomTours = {
  'raft-room': raftRoom,
  'pbft-room': pbftRoom,
  'lesson-room': lessonRoom,
  groups,
};
