/** A disk that lies. No step depends on who leads: with Cleo down, every commit needs Ana and Ben. */
import { expect, test } from 'vitest';
import { lyingDisk } from '#protocols/shared/contract/disk-fault.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { notStoredReasonAt } from '#ui/cluster/stage/log/log-rows.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import { runCommand, performAction, press } from '../helpers/actions.ts';
import { deviceFaultsOn, seatOn, storeOn } from '../helpers/screen.ts';
import { expectOnScreens, inRoom } from '../helpers/story.ts';

const lunchOn = (viewer: Person) => storeOn(viewer)['lunch'];

/** What the log of `owner` says about its entry with pizza; `null` if that is really stored. */
function pizzaOn(viewer: Person, owner: Person) {
  const seat = present(seatOn(viewer, owner));
  const entry = seat.summary?.log.find(({ batch }) => batchText(batch).includes('pizza'));
  return entry && notStoredReasonAt(seat, entry.index);
}

test('[DKS5] one lying disk of three loses a committed write, and every screen shows it', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const diskOn = (viewer: Person) => deviceFaultsOn(viewer, ben);
    await runCommand(room, ana, 'put lunch = tea');
    await expectOnScreens(room, room.people, lunchOn, 'tea');
    await press(room, cleo, 'Crash');
    performAction(ben, { type: 'setDevice', device: { disk: lyingDisk } });
    await expectOnScreens(room, room.people, diskOn, ['lying disk']);
    expect(await runCommand(room, ana, 'put lunch = pizza')).toMatchObject({ state: 'done' });
    await expectOnScreens(room, [ana, ben], lunchOn, 'pizza');
    await expectOnScreens(room, room.people, (viewer) => pizzaOn(viewer, ben), 'only in memory');
    await expectOnScreens(room, room.people, (viewer) => pizzaOn(viewer, ana), null);

    for (const person of [ana, ben]) await press(room, person, 'Crash');
    await expectOnScreens(room, room.people, (viewer) => pizzaOn(viewer, ben), 'lost in the crash');
    for (const person of [ben, cleo]) await press(room, person, 'Restart');
    expect(await runCommand(room, cleo, 'get lunch')).toMatchObject({
      state: 'done',
      outcome: '= tea',
    });
    await expectOnScreens(room, room.people, ({ view }) => view?.seats[0]?.fork?.sides.length, 2);
    await expectOnScreens(room, room.people, diskOn, ['lying disk', 'lost writes']);

    ben.tab.reload();
    await expectOnScreens(room, [ben], diskOn, ['lying disk', 'lost writes']);
    await press(room, ben, 'Repair disk');
    await expectOnScreens(room, room.people, diskOn, ['lost writes']);
  }));
