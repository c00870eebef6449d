/** The screens of rooms with real tabs. Their timing differs from run to run, so all their names begin with `live-`. */
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { inMenu, menu, order } from '../e2e/helpers/controls.ts';
import { lie, waitForPrimary } from '../e2e/helpers/forensics.ts';
import {
  at,
  lever,
  openLobby,
  press,
  startEpoch,
  unfold,
  waitCommitted,
  waitForLeader,
  write,
} from '../e2e/helpers/room.ts';
import { playInPage, saveRun, watchRoom } from '../e2e/helpers/saved.ts';
import type { Tour } from './camera.ts';

const raftRoom: Tour = async (context, camera) => {
  const room = await openLobby(context, 2);
  const ana = at(room.tabs, 0).page;
  const ben = at(room.tabs, 1).page;
  await camera.screen(ana, 'live-lobby');
  await camera.sheet(lever(ana, 'Lessons'), 'live-lesson-list', /Keep a score/);
  await unfold(ben, 'Connection');
  await unfold(ben, 'More');
  await camera.screen(ben, 'live-guest-lobby');

  await startEpoch(room);
  // The election is random, and the leader's screen has other controls.
  if ((await waitForLeader(room.tabs)).page === ben) {
    await press(ben.getByRole('button', { name: /^Hand over to/ }));
    await ana.getByRole('button', { name: /^Hand over to/ }).waitFor();
  }
  await write(ana, 'lunch', 'soup');
  await waitCommitted(room.tabs, 'lunch', 'soup');
  await press(lever(ana, 'Freeze'));
  await camera.screen(ana, 'live-room-raft');
  await camera.panels(ana, 'live-room-raft');
  await camera.sheet(lever(ana, 'People'), 'live-people');
  await camera.sheet(lever(ana, 'Health'), 'live-health');
  await camera.sheet(await inMenu(ana, 'Room', 'New epoch'), 'live-new-epoch');
  await press(menu(ana, 'Room'));
  await camera.screen(ana, 'live-room-menu');
  await camera.sheet(ana.getByRole('button', { name: /show code and QR/ }), 'live-invite');
  await order(ana, 'Hand time to the people');
  await camera.screen(ben, 'live-room-by-hand');
  await order(ana, 'Wall screen');
  await camera.screen(ana, 'live-wall');
  await ana.keyboard.press('p');
  await press(lever(ana, 'Blank the wall'));
  await press(lever(ana, 'Close'));
  await camera.screen(ana, 'live-blank-wall');
};

const pbftRoom: Tour = async (context, camera) => {
  const room = await openLobby(context, 4, { protocol: 'pbft', profile: 'lecture' });
  const ana = at(room.tabs, 0).page;
  const ben = at(room.tabs, 1).page;
  await startEpoch(room);
  await waitForPrimary(room.tabs);
  await lie(ben, 'G9');
  await write(ana, 'lunch', 'soup');
  await waitCommitted(room.tabs, 'lunch', 'soup');
  await press(lever(ana, 'Freeze'));
  await camera.screen(ana, 'live-room-pbft');
  await camera.screen(ben, 'live-liar');
  await camera.panels(ben, 'live-liar', /Mine/);

  const file = await saveRun(ana);
  for (const { page } of room.tabs) await page.close();
  const page = await context.newPage();
  await playInPage(page, file);
  await watchRoom(page);
  await page.keyboard.press('End');
  await camera.screen(page, 'live-saved-run');
};

const lessonRoom: Tour = async (context, camera) => {
  const room = await openLobby(context, 2);
  const wall = at(room.tabs, 0).page;
  const ben = at(room.tabs, 1).page;
  await press(wall.getByRole('radio', { name: /Be a screen/ }));
  await press(lever(wall, 'Lessons'));
  await press(wall.getByRole('button', { name: twoAreLeft.title }));
  await lever(ben, 'No. Pizza has to wait.').waitFor();
  await camera.screen(ben, 'live-lesson-guest');
  await press(lever(ben, 'No. Pizza has to wait.'));
  await press(lever(wall, 'Go on'));
  await lever(ben, 'Crash').waitFor();
  await camera.screen(wall, 'live-lesson-wall');
};

const groups: Tour = async (context, camera) => {
  const host = at((await openLobby(context, 7)).tabs, 0).page;
  await press(lever(host, 'Split into groups'));
  await camera.screen(host, 'live-split');
  await press(lever(host, 'Send everybody to their groups'));
  await host.getByRole('heading', { name: /^Split into \d groups/ }).waitFor();
  await camera.screen(host, 'live-groups');
};

export const toursOfRooms = {
  'raft-room': raftRoom,
  'pbft-room': pbftRoom,
  'lesson-room': lessonRoom,
  groups,
};
