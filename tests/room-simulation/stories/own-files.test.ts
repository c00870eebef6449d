/** Students' files in a room: each seat runs its own, and a bad one harms only itself. */
import { expect, test } from 'vitest';
import { sampleSource } from '#protocols/own/sample.ts';
import type { ChosenFile } from '#runtime/room/files/seat-file.ts';
import { ruleBreachesOf } from '#ui/cluster/protocols/own/rule-breaches.ts';
import { correctRaftFiles, buggyRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { applyReplacements } from '../../features/own-code/judge/files/replacements.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import { press, writeKey } from './helpers/actions.ts';
import { replaySummaryOf, saveRun } from './helpers/saved-run.ts';
import {
  storeKeysOn,
  seatOn,
  sessionOf,
  viewOf,
  waitForLeader,
  peopleExcept,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
} from './helpers/story.ts';

const sourceOf = (name: string): string =>
  present([...correctRaftFiles, ...buggyRaftFiles].find((one) => one.name === name)).source;

const greeting = (name: string): string => `${sourceOf(name)}\nconsole.log('hello from ${name}');`;

function choose(person: Person, source: string, origin: ChosenFile['origin'] = 'opened'): void {
  sessionOf(person).files.choose({ origin, source, passed: [] });
}

const printsOn = ({ view }: Person) => view?.files.prints ?? [];
const greetingsOn = (viewer: Person) => printsOn(viewer).filter((line) => line.startsWith('hello'));
const breachesOn = (viewer: Person) =>
  ruleBreachesOf(viewOf(viewer).seats).map((one) => one.sentence);

/** The kind of file that `owner` runs, in the facilitator's table. */
const originOn = (facilitator: Person, owner: Person) =>
  viewOf(facilitator).files.claims.get(sessionOf(owner).id)?.runs;

if (isFullSize)
  test('three seats with three different files commit, survive a crash and a reload, and replay', () =>
    inLobby(async (room, [ana, ben, cleo]) => {
      void room.facilitatorActions.chooseProtocol('own');
      void room.facilitatorActions.chooseProfile('wifi');
      choose(ana, greeting('textbook'));
      choose(ben, greeting('class'));
      choose(cleo, greeting('ticking'));
      await expectOnScreens(room, [ana], (one) => originOn(one, cleo), 'opened');
      void room.facilitatorActions.start();
      const first = await waitForLeader(room, room.people);
      expect(room.people.map(greetingsOn)).toEqual([
        ['hello from textbook'],
        ['hello from class'],
        ['hello from ticking'],
      ]);
      await writeKey(room, ben, 'lunch');
      await expectOnScreens(room, room.people, storeKeysOn, ['lunch']);

      await press(room, first, 'Crash');
      await writeKey(room, await waitForLeader(room, peopleExcept(room.people, first)), 'drink');
      await press(room, first, 'Restart');
      await expectOnScreens(room, room.people, storeKeysOn, ['drink', 'lunch']);
      expect(breachesOn(ana)).toEqual([]);

      const { title } = await replaySummaryOf((await saveRun(room, ana)).file, 'run');
      expect(title).toMatch(/4 recordings: every effect and every write is equal/);
      cleo.tab.reload();
      await expectOnScreens(room, [cleo], greetingsOn, ['hello from ticking']);
    }));

test('an offered file runs only when a guest accepts it, and all screens name the replica that breaks a rule', () =>
  inRoom(
    async (room, [ana, ben]) => {
      const textbook = sourceOf('textbook');
      choose(ben, textbook);
      await writeKey(room, ben, 'lunch', screenWaitMsMax);
      const source = sourceOf('leads-at-once');
      sessionOf(ana).files.offer(source);
      const offer = { from: sessionOf(ana).id, source };
      await expectOnScreens(room, [ben], (one) => viewOf(one).files.offer, offer);
      expect(viewOf(ben).files.file).toMatchObject({ origin: 'opened', source: textbook });

      await press(room, ben, 'Cut off');
      choose(ben, source, 'offered');
      await expectOnScreens(room, [ana], (one) => originOn(one, ben), 'offered');
      const sentence = /^Ben.?’s replica led term \d+ without the votes of a majority/;
      const namesBen = (viewer: Person) => breachesOn(viewer).map((one) => sentence.test(one));
      await expectOnScreens(room, [ben], namesBen, [true]);
      await press(room, ben, 'Reconnect');
      await expectOnScreens(room, [ana], namesBen, [true]);
    },
    { protocol: 'own', people: plainDevices(2), bots: 1 },
  ));

if (isFullSize)
  test('what a file prints does not quote a hidden key, and returns when the key is shown again', () =>
    inRoom(
      async (room, [ana, ben]) => {
        const commit = 'commit(lastApplied, state.log[lastApplied - 1].command);';
        const print = 'console.log(state.log[lastApplied - 1].command);';
        choose(ben, applyReplacements(sourceOf('textbook'), [[commit, `${commit} ${print}`]]));
        await writeKey(room, ana, 'RUDE', screenWaitMsMax);
        const quotesOn = (viewer: Person) => printsOn(viewer).some((line) => line.includes('RUDE'));
        await expectOnScreens(room, [ben], quotesOn, true);
        const rows = present(ana.screen).filterText(room.facilitatorActions.written());
        const { fingerprints } = present(rows.find(({ text }) => text === 'RUDE'));
        for (const isHidden of [true, false]) {
          void room.facilitatorActions.hide(fingerprints, isHidden);
          await expectOnScreens(room, [ben], quotesOn, !isHidden);
        }
      },
      { protocol: 'own', people: plainDevices(2), bots: 1 },
    ));

test('a file that does not end stops only its replica, which catches up when it is mended', () =>
  inRoom(
    async (room, [ana, ben, cleo]) => {
      const looping = `console.log('before');\nfor (;;);\n${sampleSource}`;
      choose(cleo, looping);
      await expectOnScreens(room, room.people, (one) => seatOn(one, cleo)?.condition, 'halted');
      expect(printsOn(cleo)).toEqual(['before']);
      await waitForLeader(room, [ana, ben]);
      await writeKey(room, cleo, 'lunch');
      await writeKey(room, ben, 'drink');
      choose(cleo, looping.replace('for (;;);', ''));
      await expectOnScreens(room, room.people, storeKeysOn, ['drink', 'lunch']);
    },
    { protocol: 'own' },
  ));

test('a file puts no word on another screen', () =>
  inRoom(
    async (room, [ana, ben, cleo]) => {
      // The names of timers travel in traces. This one makes its replica stand, which the other screens tell.
      const word = 'rudeword';
      const rude = sampleSource.replaceAll("'election'", `'${word}'`);
      choose(cleo, `${rude}\nsetTimer('${word}', 1);\nconsole.log('${word}');`);
      await expectOnScreens(room, [cleo], printsOn, [word]);
      await writeKey(room, ben, 'lunch', screenWaitMsMax);
      await expectOnScreens(room, room.people, storeKeysOn, ['lunch']);
      for (const viewer of [ana, ben]) {
        const shown = JSON.stringify(viewOf(viewer));
        expect(shown).toMatch(/Cleo.? stands/);
        expect(shown).not.toContain(word);
      }
    },
    { protocol: 'own' },
  ));
