/** The live picture of a lesson, on the wall and on phones. lessons.test.ts has the held one, and hall.test.ts the hall. */
import { expect, test } from 'vitest';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { press } from './helpers/actions.ts';
import {
  becomeWall,
  playTurn,
  pressNext,
  roomLessonsOf,
  skipVote,
  slideOn,
  startLesson,
  waitForResult,
} from './helpers/lessons.ts';
import { screenOn, sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Two ticks of a tab, and the way there and back. */
const pressToPictureMs = 600;
const onePhone = { people: plainDevices(2) };

const conditionOfBen = (viewer: Person) =>
  slideOn(viewer)?.scene?.seats.find(({ name }) => name === 'Ben')?.condition;

/** Ends when the first question is over. */
async function begin(room: SimulatedRoom, lesson: Lesson): Promise<void> {
  await becomeWall(room);
  await startLesson(room, room.founder, lesson);
  await skipVote(room, room.founder);
}

/** Calls `look` every 20 ms, until `isOver`. */
async function watch(room: SimulatedRoom, look: () => void, isOver: () => unknown): Promise<void> {
  for (let ms = 0; ms < 60_000 && !isOver(); ms += 20) {
    await room.pass(20);
    look();
  }
  expect(isOver()).toBeTruthy();
}

test('all screens show a press at once, also by relay, after a reload, and in a freeze', () =>
  inLobby(async (room, [wall, ben, cleo]) => {
    await begin(room, twoAreLeftLesson);
    void sessionOf(wall).config.store.update(() => ({ relayed: true }));
    const dan = room.invite();
    await expectOnScreens(room, room.people, conditionOfBen, 'running');
    await playTurn(room, ben);
    await room.pass(pressToPictureMs);
    expect([wall, ben, cleo, dan].map(conditionOfBen)).toEqual(Array(4).fill('crashed'));

    void room.facilitatorActions.freeze(true);
    dan.tab.reload();
    await waitFor(room, screenWaitMsMax, () => screenOn(dan) === 'lesson');
    expect(conditionOfBen(dan)).toBe('crashed');
    roomLessonsOf(ben).undo();
    await expectOnScreens(room, room.people, (one) => conditionOfBen(one) === 'crashed', false);
  }));

if (isFullSize)
  test('a latecomer has the name of a player who has left, and whom no roster names any more', () =>
    inLobby(async (room, [wall, ben]) => {
      await begin(room, twoAreLeftLesson);
      const { id } = sessionOf(ben);
      await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.own?.button);
      const { epoch } = present(slideOn(ben));
      ben.tab.close();
      await waitFor(room, 60_000, () => (slideOn(wall)?.epoch ?? 0) > epoch);
      const dan = room.invite();
      await waitFor(room, screenWaitMsMax, () => slideOn(dan));
      expect(sessionOf(dan).members.get(id)).toBeUndefined();
      expect(roomLessonsOf(dan).nameOf(id)).toBe('Ben');
    }, onePhone));

test('the picture has all its seats from one step to the next, also behind cut links', () =>
  inLobby(async (room, [wall, ben]) => {
    await begin(room, bothSidesLesson);
    await pressNext(room, wall, 'Let a bot do it');
    await waitForResult(room, ben, 1);
    const seen = new Set<string>();
    const look = () => {
      for (const viewer of [wall, ben]) {
        const seats = slideOn(viewer)?.scene?.seats ?? [];
        const running = seats.filter(({ condition }) => condition === 'running');
        seen.add(`${running.length} run, on ${new Set(seats.map(({ side }) => side)).size} sides`);
      }
    };
    await room.pass(2_000);
    void roomLessonsOf(wall).controls.dispatch({ type: 'next' });
    await watch(room, look, () => slideOn(ben)?.own?.button);
    roomLessonsOf(ben).press();
    await watch(room, look, () => slideOn(ben)?.phase === 'result');
    expect([...seen]).toEqual(['5 run, on 2 sides']);

    await pressNext(room, wall, 'Next step');
    await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.phase === 'act');
    await press(room, ben, 'Crash');
    await expectOnScreens(room, [wall, ben], conditionOfBen, 'crashed');
  }, onePhone));

test('[T6] no tab gets a live picture while the cards are secret', () =>
  inLobby(async (room, [wall, ben]) => {
    await becomeWall(room);
    await startLesson(room, wall, deadOrSlowLesson);
    await playTurn(room, ben);
    const scenes = new Set<unknown>();
    const look = () => {
      const { question, scene } = present(slideOn(ben));
      scenes.add(question ? null : scene).add(roomLessonsOf(wall).controller?.liveScene);
    };
    await watch(room, look, () => slideOn(ben)?.question);
    expect([...scenes]).toEqual([null]);
    expect(slideOn(ben)?.scene?.seats.map(({ id, name }) => id + name)).toEqual(Array(5).fill('?'));
  }, onePhone));
