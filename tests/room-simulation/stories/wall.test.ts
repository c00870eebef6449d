/** A lecturer's laptop becomes a wall by itself, and its person can change that at any time. */
import { afterEach, expect, test } from 'vitest';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { setPendingAgenda } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { writeKey } from './helpers/actions.ts';
import {
  giveLecturerCommand,
  pairRemote,
  roomLessonsOf,
  slideOn,
  startLesson,
  turnoutTextOn,
} from './helpers/lessons.ts';
import { replicaNamesOn, screenOn, sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const items = [{ type: 'lesson', id: twoAreLeftLesson.id }] as const;
const agenda: Agenda = { version: 1, title: 'Week 3', items };
const two = { people: plainDevices(2), fillsSeats: true };

/** `lesson`, or `lesson, on a wall`. */
function displayOn(person: Person): string {
  const { selected } = person.tab;
  const isWall = selected !== null && 'isWall' in selected && selected.isWall;
  return `${screenOn(person)}${isWall ? ', on a wall' : ''}`;
}

const chooseSeat = ({ tab }: Person, wantsSeat: boolean): void =>
  present(tab.app).screens.chooseSeat(wantsSeat);

/** *Start a room with it*. All simulated tabs read this one note, and only a founder acts on it. */
const bringAgenda = (): void => setPendingAgenda({ agenda, isForeign: false });
afterEach(() => setPendingAgenda(null));

test('a room with an agenda is a wall in the lobby, in lessons, after a reload and afterwards', () => {
  bringAgenda();
  return inLobby(async (room, [wall, ben]) => {
    await expectOnScreens(room, [wall], displayOn, 'wallLobby, on a wall');
    expect(displayOn(ben)).toBe('lobby');
    const remote = await pairRemote(room);
    await giveLecturerCommand(room, remote, { type: 'next' });
    await expectOnScreens(room, [wall], displayOn, 'lesson, on a wall');
    await expectOnScreens(room, [wall, remote], turnoutTextOn, '0 of 1');
    await waitFor(room, screenWaitMsMax, () => replicaNamesOn(wall).includes('Ben'));
    expect(replicaNamesOn(wall)).not.toContain('Ana');
    wall.tab.reload();
    await expectOnScreens(room, [wall], displayOn, 'lesson, on a wall');
    await giveLecturerCommand(room, wall, { type: 'finish' });
    await expectOnScreens(room, [wall], displayOn, 'summary, on a wall');
    await giveLecturerCommand(room, wall, { type: 'leave' });
    await expectOnScreens(room, [wall], displayOn, 'wall, on a wall');
    expect(replicaNamesOn(wall)).not.toContain('Ana');
  }, two);
});

test('a phone with an agenda keeps its seat', () => {
  bringAgenda();
  return inLobby(
    async (room, [ana]) => {
      await startLesson(room, ana, { agenda, index: 0 });
      await expectOnScreens(room, [ana], turnoutTextOn, '0 of 2');
      expect(displayOn(ana)).toBe('lesson');
    },
    { people: [{ isLarge: false }, {}] },
  );
});

test('a lecturer who takes a seat keeps it, with a remote, an agenda and a reload', () => {
  bringAgenda();
  return inLobby(async (room, [ana]) => {
    await expectOnScreens(room, [ana], displayOn, 'wallLobby, on a wall');
    chooseSeat(ana, true);
    await pairRemote(room);
    ana.tab.reload();
    await room.pass(10_000);
    expect(displayOn(ana)).toBe('lobby');
    await startLesson(room, ana, { agenda, index: 0 });
    await expectOnScreens(room, [ana], turnoutTextOn, '0 of 2');
    expect(displayOn(ana)).toBe('lesson');
  }, two);
});

test('an agenda that is opened while a cluster runs gives the laptop no role', () =>
  inRoom(async (room, [wall]) => {
    await startLesson(room, wall, { agenda, index: 0 });
    await expectOnScreens(room, [wall], displayOn, 'lesson, on a wall');
    const cast = present(roomLessonsOf(wall).workshop?.run).cast.map(({ id }) => id);
    expect(cast).not.toContain(sessionOf(wall).id);
    await expectOnScreens(room, [wall], turnoutTextOn, '0 of 2');
  }));

test('a single lesson and a deputy make no wall; during the lesson, the lecturer changes both ways', () =>
  inLobby(async (room, [ana, ben]) => {
    void room.facilitatorActions.delegate(sessionOf(ben).id);
    await startLesson(room, ana, twoAreLeftLesson);
    await expectOnScreens(room, [ana], turnoutTextOn, '0 of 2');
    expect(displayOn(ana)).toBe('lesson');
    chooseSeat(ana, false);
    await expectOnScreens(room, [ana, ben], turnoutTextOn, '0 of 1');
    expect([displayOn(ana), present(slideOn(ana)).own]).toEqual(['lesson, on a wall', null]);
    chooseSeat(ana, true);
    await expectOnScreens(room, [ana, ben], turnoutTextOn, '0 of 2');
    expect(displayOn(ana)).toBe('lesson');
  }, two));

test('a laptop that gets a remote keeps its replica until the next cluster, where a bot replaces it', () =>
  inRoom(async (room, [wall, ben]) => {
    await writeKey(room, ben, 'before', screenWaitMsMax);
    await pairRemote(room);
    await expectOnScreens(room, [wall], displayOn, 'wall, on a wall');
    await expectOnScreens(room, [wall, ben], ({ view }) => view?.header.alive, 3);
    const guests = replicaNamesOn(ben).filter((name) => name !== 'Ana');
    void room.facilitatorActions.changeCluster({});
    await expectOnScreens(room, [wall, ben], replicaNamesOn, [...guests, 'a bot']);
    await expectOnScreens(room, [ben], storeKeysOn, ['before']);
  }));

test('a wall that takes a seat can be admitted by the running cluster', () =>
  inLobby(
    async (room, [ana]) => {
      chooseSeat(ana, false);
      void room.facilitatorActions.start();
      await expectOnScreens(room, [ana], displayOn, 'wall, on a wall');
      await writeKey(room, ana, 'before', screenWaitMsMax);
      chooseSeat(ana, true);
      const transfer = await waitFor(room, screenWaitMsMax, () =>
        viewOf(ana).seatTransfers.find(({ by }) => by !== null),
      );
      void room.facilitatorActions.giveSeat(transfer);
      const own = ({ view }: Person) => view?.seats.find(({ mine }) => mine)?.summary?.role;
      await expectOnScreens(room, [ana], own, 'follower');
      expect([displayOn(ana), viewOf(ana).header.epoch]).toEqual(['room', 1]);
    },
    { people: plainDevices(1), fillsSeats: true },
  ));
