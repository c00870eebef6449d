/** What a room needs of its server and its network, and what it measures there. */
import { expect, test } from 'vitest';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import {
  linkVerdictOf,
  pairLinkQualitiesOf,
  proposedTimingProfile,
  formatRoundTrip,
} from '#ui/screens/lobby/link-quality.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { runCommand, writeKey } from './helpers/actions.ts';
import { eventsOn, storeKeysOn, seatOn, sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const serverNoteOn = (person: Person) =>
  viewOf(person).header.signaling.text.replaceAll(/\p{Cf}/gu, '');

test('direct links work without the server, and people can join again when it is back', () =>
  inRoom(
    async (room, [ana, ben]) => {
      const both = [ana, ben];
      const serverOn = (person: Person) => viewOf(person).header.signaling.state;
      room.world.server.stop('killed');
      await expectOnScreens(room, both, serverOn, 'reconnecting');
      expect(serverNoteOn(ana)).toContain('Direct links work without it.');
      for (const person of both) await writeKey(room, person, person.name);
      await expectOnScreens(room, both, storeKeysOn, ['Ana', 'Ben']);

      room.world.server.start();
      await expectOnScreens(room, both, serverOn, 'connected');
      const late = room.invite();
      await expectWithin(room, screenWaitMsMax, () => late.view?.header.epoch, 1);
      expect(viewOf(late).header.seated).toBe(false);
      const { state, outcome } = await runCommand(room, late, 'get Ana');
      expect([state, outcome]).toEqual(['done', expect.stringContaining('= x')]);
      await writeKey(room, ana, 'after');
      expect(both.flatMap(eventsOn).join('\n')).not.toContain('is gone');
    },
    { people: plainDevices(2) },
  ));

test.each(['killed', 'vanished'] as const)(
  'relayed links stop with a %s server, and each notice names them',
  (how) =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await writeKey(room, cleo, 'before', screenWaitMsMax);
        room.world.server.stop(how);
        for (const waitMs of [25_000, 120_000]) {
          await room.pass(waitMs);
          expect(serverNoteOn(ana)).toContain('has no link to Cleo.');
          expect(serverNoteOn(cleo)).toMatch(/has no link to (Ana and Ben|Ben and Ana)\./);
        }
        await writeKey(room, ben, 'direct', screenWaitMsMax);
        expect(storeKeysOn(cleo)).toEqual(['before']);

        room.world.server.start();
        await writeKey(room, cleo, 'after', 60_000);
        await expectOnScreens(room, room.people, serverNoteOn, '');
      },
      { people: [{}, {}, { isIsolated: true }] },
    ),
);

test('after a reload without the server, the notice promises no direct links', () =>
  inRoom(async (room, [, ben]) => {
    room.world.server.stop('killed');
    ben.tab.reload();
    await waitFor(room, screenWaitMsMax, () => ben.view);
    await expectText(room, () => serverNoteOn(ben), 'this device cannot link to another.');
  }));

test('the notice says that a hall needs the server', () =>
  inLobby(
    async (room, [ana]) => {
      void room.facilitatorActions.setHall(true);
      room.world.server.stop('killed');
      await expectText(room, () => serverNoteOn(ana), 'The hall needs it');
    },
    { people: plainDevices(1) },
  ));

test('a tab whose network changes replaces its links, and nobody sees one go down', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const linksOfAna = () => [ben, cleo].map((other) => present(seatOn(ana, other)?.link));
    await writeKey(room, ana, 'before');
    const replaced = linksOfAna().map(({ connections }) => ['up', connections + 1]);
    ana.tab.emit({ type: 'online' });
    const links = () => linksOfAna().map(({ state, connections }) => [state, connections]);
    await expectWithin(room, screenWaitMsMax, links, replaced);
    await writeKey(room, ana, 'after');
    await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
    expect(room.people.flatMap(eventsOn).join('\n')).not.toContain('is gone');
  }));

test('every lobby has the round trip of every pair, and the measured pace becomes that of all replicas', () =>
  inLobby(async (room, [ana]) => {
    const all = room.people;
    const pairsOn = (person: Person) => pairLinkQualitiesOf(viewOf(person).members);
    const measured = (person: Person) =>
      pairsOn(person).filter((pair) => /^\d+$/.test(formatRoundTrip(pair))).length;
    await expectOnScreens(room, all, measured, 3);
    const verdict = /All pairs are connected directly|is the slowest pair/;
    await expectOnScreens(room, all, (one) => verdict.test(linkVerdictOf(pairsOn(one)).text), true);

    const pace = present(proposedTimingProfile(pairsOn(ana)));
    void room.facilitatorActions.chooseProfile(pace);
    await expectOnScreens(room, all, (person) => viewOf(person).header.profile, pace);
    void room.facilitatorActions.start();
    await waitFor(room, screenWaitMsMax, () => all.every(({ view }) => view?.header.epoch === 1));
    const timing = timingOf(pace);
    await expectOnScreens(room, all, (person) => sessionOf(person).run?.setting.timing, timing);
    expect(timing.electionTicksMin).toBeGreaterThanOrEqual(300);
  }));
