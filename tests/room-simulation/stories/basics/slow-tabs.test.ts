/** A tab that stops for a while, and one that the browser caches and restores. */
import { expect, test } from 'vitest';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { writeKey } from '../helpers/actions.ts';
import {
  eventsOn,
  storeKeysOn,
  seatOn,
  sessionOf,
  nodeStatusOn,
  waitForLeader,
} from '../helpers/screen.ts';
import { expectOnScreens, inRoom, screenWaitMsMax, waitFor } from '../helpers/story.ts';

const role = /^(follower|leader)/;

const waitForEvent = (room: SimulatedRoom, viewer: Person, line: RegExp): Promise<string> =>
  waitFor(room, screenWaitMsMax, () => eventsOn(viewer).find((text) => line.test(text)));

test('a stopped tab whose device still answers is slow, not dead', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { id } = sessionOf(cleo);
    const { thread } = present(cleo.tab.page);
    await waitForLeader(room, [ana, ben, cleo]);
    thread.freeze();
    await waitFor(room, screenWaitMsMax, () =>
      nodeStatusOn(ana, cleo).startsWith('slow, not dead'),
    );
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
    await waitFor(room, screenWaitMsMax, () => role.test(nodeStatusOn(ana, cleo)));
    await writeKey(room, cleo, 'slow');
    expect(eventsOn(ana).join('\n')).not.toContain('Cleo is gone');
    expect(sessionOf(cleo).id).toBe(id);
  }));

test('a page says goodbye when the browser caches it, and Back returns to its seat', () =>
  inRoom(async (room, [ana, ben]) => {
    const { id } = sessionOf(ben);
    await writeKey(room, ana, 'before');
    ben.tab.leaveSite();
    await waitForEvent(room, ana, /^The link to Ben is gone: it said goodbye/);
    ben.tab.show();
    await waitFor(room, screenWaitMsMax, () => seatOn(ana, ben)?.link?.incarnation === 2);
    await waitFor(room, screenWaitMsMax, () => role.test(nodeStatusOn(ben, ben)));
    await writeKey(room, ben, 'back', screenWaitMsMax);
    await expectOnScreens(room, room.people, storeKeysOn, ['back', 'before']);
    expect(sessionOf(ben).id).toBe(id);
  }));
