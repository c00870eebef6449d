/** The store without consensus in a room: both sides of a partition answer, and become equal after it. */
import { expect, test } from 'vitest';
import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
import { describeHallWrite } from '#features/workshop/ui/hall/hall-text.ts';
import HallCluster from '#features/workshop/ui/hall/HallCluster.svelte';
import {
  describeConvergence,
  storeKeyRows,
  lostWrites,
} from '#ui/cluster/protocols/noconsensus/store-copies.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import {
  cutOff,
  healLinks,
  startLying,
  startNextEpoch,
  press,
  sendCommand,
  storeValue,
} from '../helpers/actions.ts';
import { renderToText } from '../helpers/components.ts';
import { expectStored, commandLineOn, storeOn, viewOf } from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inOrderedRoom,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';
import { openTimeline } from '../helpers/timeline.ts';

const noconsensus = { protocol: 'noconsensus' } as const;

const lossesOn = (viewer: Person) =>
  lostWrites(viewOf(viewer).seats, present(viewer.screen).peopleDirectory);
const textsOf = (losses: readonly { text: string }[]): string =>
  losses.map(({ text }) => text).join('\n');
const ownLossesOn = (viewer: Person) => textsOf(lossesOn(viewer).filter(({ isMine }) => isMine));

/** Writes `tea = green` with a stamp that is an hour ahead. Then the lie ends, because guests may write through this replica. */
async function writeAhead(room: SimulatedRoom, liar: Person): Promise<void> {
  await startLying(room, liar, { what: 'NB2' });
  await storeValue(room, liar, 'tea', 'green');
  await press(room, liar, 'Stop lying');
  await room.pass(500);
}

test('[NCS1] [NCS2] both sides answer and sell the car, become equal, and fail the check', () =>
  inOrderedRoom(noconsensus, async (room, [ana, ben, cleo, dan]) => {
    await storeValue(room, ana, 'car', 'free');
    await expectStored(room, room.people, { car: 'free' });
    for (const one of [cleo, dan]) cutOff(one, [ana, ben]);
    for (const buyer of [ben, cleo]) {
      sendCommand(buyer, `cas car = free -> ${buyer.name}`);
      const answer = () => commandLineOn(buyer, `cas car: free → ${buyer.name}`)?.outcome;
      await expectWithin(room, screenWaitMsMax, answer, 'swapped');
    }
    await storeValue(room, ben, 'lunch', 'soup');
    await storeValue(room, dan, 'lunch', 'pizza');
    await expectStored(room, [ana, ben], { lunch: 'soup', car: 'Ben' });
    await expectStored(room, [cleo, dan], { lunch: 'pizza', car: 'Cleo' });

    for (const one of [cleo, dan]) healLinks(one);
    await expectStored(room, room.people, { lunch: 'pizza', car: 'Cleo' });
    await expectText(room, () => describeConvergence(viewOf(ana).seats), 'All 4 copies are equal.');
    expect(textsOf(lossesOn(ana))).toContain('lunch: Ben’s “soup” lost to Dan’s “pizza”.');
    await expectText(room, () => ownLossesOn(ben), 'Your “soup” lost to Dan’s “pizza”.');

    const { last, operations } = await openTimeline(room, ben);
    expect(last?.verdict).toBe('violation');
    expect(last?.title).toContain('cas car');
    const lost = operations.filter(({ state }) => state === 'lost').map(({ title }) => title);
    expect(lost).toContainEqual(
      expect.stringMatching(/^Ben: “put lunch = soup” .* was lost later/),
    );
  }));

test('[NC2] a stamp that is ahead beats a later write, and a guest without a seat reads why', () =>
  inOrderedRoom({ ...noconsensus, seats: 2 }, async (room, [ana, ben]) => {
    const cleo = room.invite();
    await expectText(
      room,
      () => cleo.view?.header.unseatedBecause ?? '',
      'cannot admit anybody while it runs',
    );
    await storeValue(room, cleo, 'cake', 'plum');
    const cells = () =>
      storeKeyRows(viewOf(ana).seats, 1, present(ana.screen).peopleDirectory)[0]?.cells ?? [];
    const writers = () => cells().map((cell) => typeof cell !== 'string' && cell.by);
    await expectWithin(room, screenWaitMsMax, writers, ['Cleo', 'Cleo']);

    await writeAhead(room, ben);
    await expectStored(room, [ana], { tea: 'green' });
    await storeValue(room, cleo, 'tea', 'black');
    await expectText(
      room,
      () => ownLossesOn(cleo),
      /Your “black” lost to Ben’s “green”, an older write whose stamp is \d+ min ahead/,
    );
  }));

test('[NCS3] [NC10] with majorities a lone seat waits; a disk outlasts a crash; the next epoch is empty', () =>
  inOrderedRoom(
    { ...noconsensus, switches: ['majorities'], seats: 3 },
    async (room, [, ben, cleo]) => {
      const state = () => commandLineOn(cleo, 'put side = small')?.state;
      await press(room, cleo, 'Cut off');
      sendCommand(cleo, 'put side = small');
      await expectStored(room, [cleo], { side: 'small' });
      await storeValue(room, ben, 'other', 'large');
      await room.pass(2_000);
      expect(state()).toBe('waiting');
      await press(room, cleo, 'Crash');
      await press(room, cleo, 'Restart');
      await expectStored(room, [cleo], { side: 'small' });
      healLinks(cleo);
      await expectWithin(room, screenWaitMsMax, state, 'done');
      await expectStored(room, room.people, { side: 'small', other: 'large' });

      await startNextEpoch(room, { protocol: 'raft', state: 'carried' });
      await expectOnScreens(room, room.people, (viewer) => viewOf(viewer).header.epoch, 2);
      await storeValue(room, ben, 'under', 'Raft');
      await expectOnScreens(room, room.people, storeOn, { under: 'Raft' });
    },
  ));

test('[NC9] the hall is told that it sees one copy, and a guest that its write is lost', () =>
  inOrderedRoom({ ...noconsensus, seats: 2 }, async (room, [, ben]) => {
    void room.facilitatorActions.setHall(true);
    await room.pass(1_000);
    const cleo = room.invite();
    const guest = await waitFor(
      room,
      screenWaitMsMax,
      () => cleo.guest?.state.cluster && cleo.guest,
    );
    const copy = () =>
      renderToText(HallCluster, { cluster: present(guest.state.cluster), isWall: false });
    const writes = () =>
      guest.state.writes
        .map((one) => `${one.key} = ${one.value}: ${describeHallWrite(one, guest.state.cluster)}`)
        .join('\n');

    expect(guest.write({ key: 'lunch', value: 'soup' })).toBe(true);
    await expectText(room, writes, 'may overwrite it');
    await expectText(room, copy, /What one replica holds.*may hold other values.*lunch = soup/);
    await writeAhead(room, ben);
    await expectText(room, copy, 'tea = green');
    // A guest may write only once in a while.
    await room.pass(hallWriteLimits.pauseMsMin);
    expect(guest.write({ key: 'tea', value: 'black' })).toBe(true);
    await expectText(
      room,
      writes,
      /tea = black: Acknowledged, and then lost to .?Ben.?’s “green”, an older write.*\nlunch = soup: Acknowledged\./,
    );
    expect(copy()).toContain('tea = green');
    expect(copy() + writes()).not.toMatch(/agree|leads/);
  }));
