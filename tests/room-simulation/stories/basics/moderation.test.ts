/** A facilitator takes rude names and values off all screens (T6). */
import { expect, test } from 'vitest';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { runCommand, startNextEpoch, performAction, writeKey } from '../helpers/actions.ts';
import { inviteAs } from '../helpers/guests.ts';
import { epochOn, sessionOf, storeOn, traceOn, viewOf, screenOn } from '../helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const alone = { people: plainDevices(1) };
/** Names with invisible joiners: an emoji, and a Persian half-space. */
const joinedNames = ['👩\u200d🚀 Zoe', 'علی\u200cرضا'] as const;

/** Resolves when the founder has a link to the guest. */
async function admit(room: SimulatedRoom, name: string): Promise<Person> {
  const person = inviteAs(room, name);
  const members = () => viewOf(room.founder).members;
  await waitFor(room, screenWaitMsMax, () =>
    members().some((one) => one.name === name && one.hasLinked),
  );
  return person;
}

const expectNoTrace = (room: SimulatedRoom, viewers: readonly Person[], words: string) =>
  expectOnScreens(room, viewers, (viewer) => traceOn(viewer, words), null);

const expectTrace = (room: SimulatedRoom, viewers: readonly Person[], words: string) =>
  expectOnScreens(room, viewers, (viewer) => traceOn(viewer, words)?.includes(words), true);

test('[T6] all screens show names with invisible joiners, and no guest can take the name of another', () =>
  inLobby(async (room) => {
    for (const name of joinedNames) await admit(room, name);
    const theft = { type: 'member', name: 'Ana', wantsSeat: true, linkedWith: [] };
    sessionOf(present(room.people.at(-1))).network.router.broadcast(theft as never);
    await room.pass(500);
    void room.facilitatorActions.start();
    const seatsOn = ({ view }: Person) => view?.seats.map(({ name }) => name);
    await expectOnScreens(room, room.people, seatsOn, ['Ana', ...joinedNames]);
  }, alone));

test('[T6] no screen keeps the name or the values of a removed guest', () =>
  inLobby(
    async (room, [ana, ben]) => {
      const eve = await admit(room, 'RUDE NAME');
      void room.facilitatorActions.start();
      await expectOnScreens(room, room.people, epochOn, 1);
      await runCommand(room, eve, 'put dinner = stew');
      await runCommand(room, ben, 'put dinner = stew');
      await runCommand(room, eve, 'append chat = RUDE');
      performAction(ben, { type: 'send', command: { op: 'append', key: 'chat', value: ' hello' } });
      await runCommand(room, eve, 'put RUDEKEY = RUDE VALUE');
      await runCommand(room, ben, 'put note = OOPS');
      const written = { dinner: 'stew', chat: 'RUDE hello', RUDEKEY: 'RUDE VALUE', note: 'OOPS' };
      await expectOnScreens(room, [ana, ben], storeOn, written);

      const rows = present(ana.screen).filterText(room.facilitatorActions.written());
      const rowOf = (text: string) => present(rows.find((row) => row.text === text));
      expect(rowOf('RUDE VALUE')).toMatchObject({ kind: 'value', by: 'by RUDE NAME' });
      void room.facilitatorActions.hide(rowOf('OOPS').fingerprints, true);
      await expectOnScreens(room, [ana, ben], storeOn, { ...written, note: '(hidden)' });
      await expectTrace(room, [ana, ben], 'RUDE NAME');
      void room.facilitatorActions.remove(sessionOf(eve).id);
      await expectNoTrace(room, [ana, ben], 'RUDE|OOPS');
      for (const viewer of [ana, ben]) expect(storeOn(viewer)).toMatchObject({ dinner: 'stew' });

      await startNextEpoch(room);
      ben.tab.reload();
      const dan = await admit(room, 'Dan');
      await writeKey(room, ana, 'tea', screenWaitMsMax);
      const mealsOn = (viewer: Person) => [storeOn(viewer)['dinner'], storeOn(viewer)['tea']];
      await expectOnScreens(room, [ana, ben, dan], mealsOn, ['stew', 'x']);
      expect([ana, ben, dan].map((one) => traceOn(one, 'RUDE|OOPS'))).toEqual([null, null, null]);
    },
    { people: plainDevices(2) },
  ));

test('[T6] hiding, showing, renaming and removing reach the next drawing, also of a screen that looks back', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await runCommand(room, cleo, 'put lunch = RUDE');
    await expectOnScreens(room, room.people, storeOn, { lunch: 'RUDE' });
    const { timeTravel, session } = present(ben.screen);
    timeTravel.openBar();
    const actions = room.facilitatorActions;
    const expectAfter = async (order: Promise<unknown>, word: string, isNamed: boolean) => {
      void order;
      const { rules } = session.moderation;
      await waitFor(room, screenWaitMsMax, () => session.moderation.rules !== rules);
      await room.pass(redrawDelayMsMax);
      for (const { seats, store } of [viewOf(ana), viewOf(ben), present(timeTravel.picture)]) {
        expect(store.entries[0]?.value).toBe(word);
        expect(seats[0]?.summary?.lastWrite?.value).toBe(word);
        expect(seats.some(({ name }) => name === 'Cleo')).toBe(isNamed);
      }
    };
    const rows = present(ana.screen).filterText(actions.written());
    const { fingerprints } = present(rows.find(({ text }) => text === 'RUDE'));
    await expectAfter(actions.hide(fingerprints, true), '(hidden)', true);
    await expectAfter(actions.hide(fingerprints, false), 'RUDE', true);
    await expectAfter(actions.drawName(sessionOf(cleo).id), 'RUDE', false);
    await expectAfter(actions.remove(sessionOf(cleo).id), '(hidden)', false);
  }));

test('[T6] in the middle of a lesson, the facilitator blanks the wall, renames a guest and draws all names', () =>
  inLobby(
    async (room, [ana, ben]) => {
      const eve = await admit(room, 'RUDE NAME');
      sessionOf(ana).presence.setWantsSeat(false);
      const lessons = present(ana.screen?.lessons);
      const choice = { lesson: twoAreLeftLesson.id };
      void lessons.controls.dispatch({ type: 'start', choice, holder: null });
      const phaseOn = ({ screen }: Person) => screen?.lessons?.view?.phase;
      await expectOnScreens(room, room.people, phaseOn, 'ask');
      for (const { screen } of [ben, eve]) screen?.lessons?.answer(1);
      await expectOnScreens(room, room.people, phaseOn, 'voted');
      // A new page ignores a press that comes at once.
      await room.pass(1_500);
      void lessons.controls.dispatch({ type: 'next' });
      await expectOnScreens(room, room.people, phaseOn, 'act');
      await expectTrace(room, room.people, 'RUDE NAME');
      expect(viewOf(ben).header.facilitator).toBe(false);

      const isBlankOn = ({ view }: Person) => view?.people.isBlank;
      void room.facilitatorActions.blankWall(true);
      await expectOnScreens(room, room.people, isBlankOn, true);
      expect([ana, ben, eve].map(screenOn)).toEqual(['blank', 'lesson', 'lesson']);
      void room.facilitatorActions.drawName(sessionOf(eve).id);
      void room.facilitatorActions.blankWall(false);
      await expectOnScreens(room, room.people, isBlankOn, false);
      await expectNoTrace(room, room.people, 'RUDE');
      await expectTrace(room, room.people, 'Ben');
      void room.facilitatorActions.drawNames(true);
      await expectNoTrace(room, room.people, String.raw`\b(Ana|Ben)\b`);
    },
    { people: plainDevices(2) },
  ));

test.each([
  { hidden: 'RUDE', later: ['x'.repeat(150), 'y'.repeat(150)], hidesFirst: true },
  { hidden: 'RUDE', later: ['x', 'y'], hidesFirst: false },
])(
  '[T6] no face shows a hidden part of an appended value: case %#',
  ({ hidden, later, hidesFirst }) =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const append = async (person: Person, text: string) => {
        await runCommand(room, person, `append lunch = ${text}`);
        await room.pass(1_500);
      };
      const hide = async () => {
        const rows = present(ana.screen).filterText(room.facilitatorActions.written());
        const row = present(rows.find(({ text }) => text === hidden));
        await room.facilitatorActions.hide(row.fingerprints, true);
      };
      await append(cleo, 'hello');
      await append(ben, hidden);
      if (hidesFirst) void hide();
      await room.pass(1_000);
      for (const text of later) await append(cleo, text);
      if (!hidesFirst) void hide();
      await expectNoTrace(room, room.people, 'RUDE');
    }),
);

test('[T6] no face shows the beginning of a long hidden part', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const hidden = `RUDE${'x'.repeat(250)}`;
    await runCommand(room, ben, `put note = ${hidden}`);
    await room.pass(1_500);
    const rows = present(ana.screen).filterText(room.facilitatorActions.written());
    void room.facilitatorActions.hide(
      present(rows.find(({ text }) => text === hidden)).fingerprints,
      true,
    );
    await runCommand(room, cleo, 'put lunch = hello');
    performAction(ben, { type: 'send', command: { op: 'append', key: 'lunch', value: hidden } });
    await room.pass(3_000);
    const facesOn = (viewer: Person) =>
      viewOf(viewer).seats.map(({ summary }) => summary?.lastWrite?.value);
    await expectOnScreens(room, room.people, facesOn, Array(3).fill('(hidden)'));
  }));
