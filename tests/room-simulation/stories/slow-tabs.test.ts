/** A tab that stops for a while, and one that the browser caches and restores. */
import { expect, test } from 'vitest';
import { present } from '../../setup/present.ts';
import type { Classroom } from '../classroom.ts';
import type { Person } from '../person.ts';
import { write } from './helpers/actions.ts';
import {
  eventsOn,
  keysOn,
  seatOn,
  sessionOf,
  standingOn,
  waitForLeader,
} from './helpers/screen.ts';
import { expectOnScreens, inRoom, screensMsMax, waitFor } from './helpers/story.ts';

const role = /^(follower|leader)/;

const waitForEvent = (room: Classroom, viewer: Person, line: RegExp): Promise<string> =>
  waitFor(room, screensMsMax, () => eventsOn(viewer).find((text) => line.test(text)));

test('a stopped tab whose device still answers is slow, not dead', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { id } = sessionOf(cleo);
    const { thread } = present(cleo.tab.page);
    await waitForLeader(room, [ana, ben, cleo]);
    thread.freeze();
    await waitFor(room, screensMsMax, () => standingOn(ana, cleo).startsWith('slow, not dead'));
    await waitForEvent(
      room,
      ana,
      /^Cleo's tab says nothing, but its device still answers: slow, not dead/,
    );
    thread.resume();
    await waitForEvent(
      room,
      ana,
      /^Cleo's tab stopped for \d+\.\d s and is back: it was slow, not dead/,
    );
    await waitFor(room, screensMsMax, () => role.test(standingOn(ana, cleo)));
    await write(room, cleo, 'slow');
    expect(eventsOn(ana).join('\n')).not.toContain('Cleo is gone');
    expect(sessionOf(cleo).id).toBe(id);
  }));

test('a page says goodbye when the browser caches it, and Back returns to its seat', () =>
  inRoom(async (room, [ana, ben]) => {
    const { id } = sessionOf(ben);
    await write(room, ana, 'before');
    ben.tab.leaveSite();
    await waitForEvent(room, ana, /^The link to Ben is gone: it said goodbye/);
    ben.tab.show();
    await waitFor(room, screensMsMax, () => seatOn(ana, ben)?.link?.incarnation === 2);
    await waitFor(room, screensMsMax, () => role.test(standingOn(ben, ben)));
    await write(room, ben, 'back', screensMsMax);
    await expectOnScreens(room, room.people, keysOn, ['back', 'before']);
    expect(sessionOf(ben).id).toBe(id);
  }));
