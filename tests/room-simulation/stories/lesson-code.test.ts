/** A member loads the code of lessons only when one is played, and an agenda says which code comes next. */
import { describe, expect, test, vi } from 'vitest';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { experimentItemOf } from '#features/workshop/lessons/agenda/experiments.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { present } from '../../setup/present.ts';
import { pressRun } from '../demo.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import type { CodeFiles } from '../world/code-cache.ts';
import { venues } from '../world/venue.ts';
import { splitIntoGroups } from './helpers/groups.ts';
import {
  becomeWall,
  castVote,
  pressNext,
  roomLessonsOf,
  skipVote,
  slideOn,
  startLesson,
  turnoutTextOn,
  waitForLessons,
  waitForResult,
} from './helpers/lessons.ts';
import { guestOf, screenOn, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, plainDevices, screenWaitMsMax, waitFor } from './helpers/story.ts';

/** Each part is one file with its name. */
const parts = ['page', 'lessons', 'raft', 'pbft', 'vr', 'zab'] as const;
const code: CodeFiles = {
  parts: Object.fromEntries(parts.map((part) => [part, [part]])),
  bytes: Object.fromEntries(parts.map((part) => [part, 30_000])),
};
const right = answerTextOf(twoAreLeftLesson, 0, 'right');

type Story = (room: SimulatedRoom, people: readonly [Person, Person, Person]) => Promise<void>;

/** Ana's screen is the wall. Ben and Cleo have phones that download only what they need at once. */
function inClass(story: Story): Promise<void> {
  const open = async (room: SimulatedRoom): Promise<void> => {
    await room.open({ people: plainDevices(3), bots: 0 });
    for (const { browser } of room.people) browser.code.refusesPrefetch = true;
    await becomeWall(room);
    await story(room, [...room.people] as [Person, Person, Person]);
  };
  return SimulatedRoom.play(1, open, { ...venues.classroom, code });
}

/** The server answers this person's request for the lessons only after `ms`. */
function delayLessons(room: SimulatedRoom, { browser }: Person, ms: number): void {
  const load = browser.code.load.bind(browser.code);
  vi.spyOn(browser.code, 'load').mockImplementation((wanted, done, failed) => {
    const answer = () => load(wanted, done, failed);
    if (wanted.includes('lessons')) room.world.scheduler.after(ms, answer);
    else answer();
  });
}

const hasLessons = ({ browser }: Person): boolean => browser.code.has('lessons');
const loadingOn = (person: Person) => [screenOn(person), person.screen?.lessonsLoader.hasFailed];
const castOf = (wall: Person) => present(roomLessonsOf(wall).workshop?.run).cast;

describe('loading', () => {
  test('only the facilitator has the lessons in a lobby, in a free room and in groups', () =>
    inClass(async (room, [wall, ben, cleo]) => {
      void room.facilitatorActions.start();
      await expectOnScreens(room, [ben, cleo], screenOn, 'room');
      await splitIntoGroups(room, 'raft', [1, 1]);
      await room.pass(10_000);
      expect([wall, ben, cleo].map(hasLessons)).toEqual([true, false, false]);
    }));

  test('a remote that does not lead yet loads the lessons, because its screen needs them', () =>
    inClass(async (room, [, ben]) => {
      present(ben.screen).seatChoice.setRemote(true);
      await expectOnScreens(room, [ben], screenOn, 'remote');
      await waitForLessons(room, ben);
    }));

  test('a demo commits before it loads the lessons', () =>
    SimulatedRoom.play(1, async (room) => {
      const ana = await pressRun(room, 'raft', ['blocked', 'blocked']);
      await waitFor(room, screenWaitMsMax, () => ana.view?.store.entries.length);
      expect(present(ana.screen).lessons !== null).toBe(false);
      await waitForLessons(room, ana);
    }));

  test('a phone whose code is 20 s late keeps its vote and its role', () =>
    inClass(async (room, [wall, ben, cleo]) => {
      delayLessons(room, ben, 20_000);
      await startLesson(room, wall, twoAreLeftLesson);
      const cast = castOf(wall);
      await castVote(room, cleo, right);
      await room.pass(15_000);
      expect(loadingOn(ben)).toEqual(['joiningLesson', false]);
      expect([slideOn(wall)?.phase, turnoutTextOn(wall)]).toEqual(['ask', '1 of 2']);
      await castVote(room, ben, right);
      await pressNext(room, wall, 'Go on');
      expect((await waitForResult(room, ben, 0)).own?.isRight).toBe(true);
      expect(castOf(wall)).toEqual(cast);
    }));

  test('a step waits for a player whose code is late, and does not begin again', () =>
    inClass(async (room, [wall, ben]) => {
      delayLessons(room, ben, 25_000);
      await startLesson(room, wall, twoAreLeftLesson);
      await skipVote(room, wall);
      await room.pass(12_000);
      const { turn, phase, progress } = present(slideOn(wall));
      expect([hasLessons(ben), phase, progress.gone]).toEqual([false, 'setup', []]);
      const result = await waitForResult(room, ben, 0);
      expect(result).toMatchObject({ turn, isUnexpected: false, warning: '' });
    }));

  test('a failed load says so, keeps nobody waiting, and succeeds later without a reload', () =>
    inClass(async (room, [wall, ben]) => {
      const { page } = ben.tab;
      ben.browser.code.isUnreachable = true;
      await startLesson(room, wall, twoAreLeftLesson);
      await expectOnScreens(room, [ben], loadingOn, ['joiningLesson', true]);
      await expectOnScreens(room, [wall], turnoutTextOn, '0 of 1');
      ben.browser.code.isUnreachable = false;
      await castVote(room, ben, right);
      expect(loadingOn(ben)).toEqual(['lesson', false]);
      expect(ben.tab.page === page).toBe(true);
    }));

  test('a phone and the wall reload in the middle of a lesson, and their code comes late', () =>
    inClass(async (room, [wall, ben, cleo]) => {
      await startLesson(room, wall, twoAreLeftLesson);
      await castVote(room, ben, right);
      for (const person of [wall, ben]) {
        delayLessons(room, person, 8_000);
        person.tab.reload();
      }
      await room.pass(5_000);
      await expectOnScreens(room, [wall, ben], screenOn, 'joiningLesson');
      await castVote(room, cleo, right);
      await expectOnScreens(room, room.people, turnoutTextOn, '2 of 2');
      await pressNext(room, wall, 'Go on');
      expect((await waitForResult(room, ben, 0)).own?.isRight).toBe(true);
    }));
});

describe('an agenda', () => {
  const agenda: Agenda = {
    version: 1,
    title: 'Three protocols',
    items: [
      { type: 'sentence', text: 'Hello' },
      { type: 'groups', protocol: 'zab', instruction: '' },
      experimentItemOf('pbft-liar'),
      { type: 'lesson', id: twoAreLeftLesson.id },
    ],
  };
  const upcomingOn = (person: Person) => sessionOf(person).roomConfig?.upcomingCode;

  async function openHall(room: SimulatedRoom): Promise<Person> {
    void room.facilitatorActions.setHall(true);
    await room.pass(1_000);
    const guest = room.invite();
    guest.tab.address = new URL(viewOf(room.founder).header.inviteUrl).hash;
    await waitFor(room, screenWaitMsMax, () => guest.guest?.hasState);
    return guest;
  }

  test('members prefetch the code of the coming items in their order, and then the rest', () =>
    inClass(async (room, [wall, ben]) => {
      await startLesson(room, wall, { agenda, index: 0 });
      await expectOnScreens(room, [ben], upcomingOn, ['lessons', 'zab', 'pbft', 'raft']);
      ben.browser.code.refusesPrefetch = false;
      await waitFor(room, 120_000, () => ben.browser.code.has('all'));
      // The lobby has already fetched its own protocol.
      const order = ['page', 'raft', 'lessons', 'zab', 'pbft', 'vr'];
      expect([...ben.browser.code.cached]).toEqual(order);
      await startLesson(room, wall, { agenda, index: 3 });
      await expectOnScreens(room, [ben], upcomingOn, ['lessons', 'raft']);
    }));

  test('a guest of the hall prefetches the lessons only for the item that may give it a seat', () =>
    inClass(async (room, [wall]) => {
      const { browser } = await openHall(room);
      await startLesson(room, wall, { agenda, index: 0 });
      await waitFor(room, 60_000, () => browser.code.has('all'));
      expect([...browser.code.cached]).toEqual(['page', 'zab', 'pbft', 'lessons', 'raft', 'vr']);
    }));

  test('while people gather, the protocol of their groups comes first', () =>
    inClass(async (room, [wall]) => {
      const guest = await openHall(room);
      await startLesson(room, wall, { agenda, index: 0 });
      void room.facilitatorActions.gather({ protocol: 'pbft', instruction: '' });
      const told = (one: Person) => guestOf(one).state.upcomingCode;
      await expectOnScreens(room, [guest], told, ['pbft', 'zab', 'lessons', 'raft']);
    }));
});
