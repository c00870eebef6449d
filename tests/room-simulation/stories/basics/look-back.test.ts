/** The time bar: a room's past while the room goes on, on one screen and on all. */
import { expect, test } from 'vitest';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { runCommand, press, sendCommand, writeKey } from '../helpers/actions.ts';
import {
  expectSameScreens,
  storeKeysOn,
  commandLineOn,
  seatOn,
  viewOf,
  waitForLeader,
  peopleExcept,
} from '../helpers/screen.ts';
import { expectOnScreens, expectWithin, inRoom, waitFor } from '../helpers/story.ts';

const timeTravelOf = ({ screen }: Person) => present(screen).timeTravel;
const pastOn = (viewer: Person) => present(timeTravelOf(viewer).picture);
const isLive = (viewer: Person): boolean => timeTravelOf(viewer).picture === null;
const pastSeatOn = (viewer: Person, owner: Person) =>
  present(pastOn(viewer).seats.find(({ name }) => name === owner.name));

/** Presses the time of the first event that says `text`. */
function goTo(viewer: Person, text: string): void {
  const { moment } = present(viewOf(viewer).events.find((line) => line.text.includes(text)));
  timeTravelOf(viewer).show(moment);
}

/** The entries of `owner` in the picture of the past that are marked as removed later. */
function removedLaterOn(viewer: Person, owner: Person): string[] {
  const { id, summary } = present(pastOn(viewer).laterLogs.find(({ name }) => name === owner.name));
  const removed = present(pastOn(viewer).removed.get(id));
  return present(summary)
    .log.filter(({ index }) => removed.has(index))
    .map(({ batch }) => batchText(batch));
}

async function crash(room: SimulatedRoom, owner: Person): Promise<void> {
  await press(room, owner, 'Crash');
  await expectOnScreens(room, room.people, (one) => seatOn(one, owner)?.condition, 'crashed');
}

test('an old leader and its dropped entry are seen again, also on a screen that heard of them later', () =>
  inRoom(async (room) => {
    const old = await waitForLeader(room, room.people);
    await press(room, old, 'Cut off');
    sendCommand(old, 'put fate = dropped');
    const next = await waitForLeader(room, peopleExcept(room.people, old));
    const third = present(peopleExcept(room.people, old, next)[0]);
    const { term } = present(seatOn(next, next)?.summary);
    expect((await runCommand(room, next, 'put fate = kept')).state).toBe('done');
    await waitFor(room, 5_000, () => seatOn(next, old)?.stale);
    await press(room, old, 'Reconnect');
    // Its client sends the write again, and the new leader takes it.
    await expectWithin(room, 15_000, () => commandLineOn(old, 'put fate = dropped')?.state, 'done');
    await expectSameScreens(room, room.people);
    await crash(room, third);

    // The old leader's screen knew all the time. The others heard only when its links were healed.
    timeTravelOf(old).show(present(commandLineOn(old, 'put fate = dropped')).moment + 500);
    goTo(next, `${next.name} leads term ${term}`);
    for (const viewer of [old, next]) {
      expect(pastSeatOn(viewer, old).summary?.role).toBe('leader');
      expect(pastSeatOn(viewer, third).condition).toBe('running');
      expect(removedLaterOn(viewer, old)).toEqual(['put fate = dropped']);
    }
  }));

test('the room goes on while one screen stands in the past and another plays it', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await waitForLeader(room, room.people);
    await room.pass(1_000);
    await writeKey(room, ana, 'first');
    await crash(room, cleo);
    for (const viewer of [ana, ben]) goTo(viewer, 'leads term');
    const positions = () => [ana, ben].map((viewer) => timeTravelOf(viewer).position);
    const [standing, playing] = positions();
    timeTravelOf(ben).toggle();
    await room.pass(1_000);
    expect(positions()).toEqual([standing, expect.closeTo(present(playing) + 1_000)]);

    await writeKey(room, cleo, 'more', 15_000);
    await expectOnScreens(room, [ana, ben], storeKeysOn, ['first', 'more']);
    expect(pastOn(ana).store.entries).toEqual([]);
    for (const viewer of [ana, ben]) timeTravelOf(viewer).live();
    expect([ana, ben].map(isLive)).toEqual([true, true]);
  }));

test('the facilitator takes everybody along, and whoever wants to may leave', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await writeKey(room, ana, 'first');
    await room.pass(2_000);
    await crash(room, cleo);
    goTo(ana, 'leads term');
    timeTravelOf(ana).share();
    await expectOnScreens(room, [ben, cleo], (one) => timeTravelOf(one).isFollowing, true);
    for (const viewer of [ben, cleo]) expect(pastSeatOn(viewer, cleo).condition).toBe('running');

    timeTravelOf(ben).live();
    timeTravelOf(ana).toggle();
    await expectWithin(room, 1_000, () => timeTravelOf(cleo).isPlaying, true);
    expect(room.people.map(isLive)).toEqual([false, true, false]);
    timeTravelOf(ana).live();
    await expectWithin(room, 1_000, () => room.people.map(isLive), [true, true, true]);
  }));

test('after a reload, the screen knows that the chronicle has earlier moments', () =>
  inRoom(async (room, [ana]) => {
    await writeKey(room, ana, 'first');
    expect(viewOf(ana).hasEarlierChronicle).toBe(false);
    ana.tab.reload();
    await expectOnScreens(room, [ana], ({ view }) => view?.hasEarlierChronicle, true);
  }));
