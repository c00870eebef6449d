/** A room that writes by itself: its turns, its rest, and what it leaves to people. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { type ProtocolName, protocolNamed, protocolNames } from '#protocols/registry.ts';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { isSampleText, putLunch } from '#runtime/controls/sample-commands.ts';
import { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { announceEveryMs, restAfterMs } from '#runtime/room/writing/idle-tracker.ts';
import { lieRestsMsMax } from '#runtime/room/writing/short-rest.ts';
import { startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import { hideableTextsOf } from '#ui/cluster/model/untrusted/hideable-texts.ts';
import { ofSampledProtocols, protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { proposeIfWaiting } from '../fuzzer/acts/controls.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import {
  cutOff,
  healLinks,
  performAction,
  requestEpoch,
  runCommand,
  storeValue,
} from './helpers/actions.ts';
import { groupPicturesOn, splitIntoGroups } from './helpers/groups.ts';
import { inviteAs } from './helpers/guests.ts';
import { giveLecturerCommand, startLesson } from './helpers/lessons.ts';
import { printerControllerOf } from './helpers/printer.ts';
import {
  convictedNamesOn,
  epochOn,
  guestOf,
  peopleExcept,
  replicaSummaryOf,
  sessionOf,
  storeKeysOn,
  storeOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  inOrderedRoom,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';
import { openTimeline } from './helpers/timeline.ts';

const turnMs = 2_500;
const restMs = 10_000;
const writing = { keepWriting: true };
const four = { ...writing, people: plainDevices(4) };
/** By then the room rests on all screens. */
const restedMs = restAfterMs + announceEveryMs + 3_000;

const writingOn = ({ view }: Person) => view?.header.writing;
const idsOf = (some: readonly Person[]) => some.map((person) => sessionOf(person).id);
const isSample = (command: Command): boolean =>
  command.op === 'put' && isSampleText(command.key) && isSampleText(command.value);

afterEach(() => vi.restoreAllMocks());

/** Lets `ms` pass, and resolves to the sample commands that clients have got meanwhile. */
async function writesDuring(room: SimulatedRoom, ms: number) {
  const submit = vi.spyOn(EpochRun.prototype, 'submit');
  await room.pass(ms);
  const writes = submit.mock.calls.map(([command], i) => ({
    command,
    by: ownerOf((submit.mock.contexts[i] as EpochRun).client),
  }));
  submit.mockRestore();
  return writes.filter(({ command }) => isSample(command));
}

/** The writes of so many turns. It begins half a turn after a write, so that none falls on an edge. */
async function writesInTurns(room: SimulatedRoom, turns: number) {
  const submit = vi.spyOn(EpochRun.prototype, 'submit');
  await waitFor(room, screenWaitMsMax, () => submit.mock.calls.length > 0);
  submit.mockRestore();
  await room.pass(turnMs / 2);
  return writesDuring(room, turns * turnMs);
}

/** The room writes once in each of so many turns, and each of `writers` takes part. */
async function expectTurns(room: SimulatedRoom, turns: number, writers: readonly Person[]) {
  const writes = await writesInTurns(room, turns);
  expect(writes).toHaveLength(turns);
  for (const [i, { command }] of writes.slice(1).entries())
    expect(command).not.toEqual(present(writes[i]).command);
  expect(new Set(writes.map(({ by }) => by))).toEqual(new Set(idsOf(writers)));
}

const expectNoWrites = async (room: SimulatedRoom) =>
  expect(await writesDuring(room, 4 * turnMs)).toEqual([]);

/** Without consensus, no write waits. Among the generals, only the commander gives an input. */
const protocols = protocolRows(protocolNames, ['noconsensus', 'generals']);

describe.each(protocols.filter((name) => !protocolNamed(name).instances))('%s', (protocol) => {
  test('the first write is soon on all screens, the clients take turns, and both sides of a partition try', () =>
    inRoom(
      async (room, [ana, ben, cleo, dan]) => {
        const hasLunch = () => room.people.map((one) => storeOn(one).lunch);
        await expectWithin(room, 4_000, hasLunch, ['pizza', 'pizza', 'pizza', 'pizza']);
        await expectTurns(room, 4, room.people);
        await expectOnScreens(room, room.people, storeKeysOn, ['lunch']);
        expect(room.people.flatMap((one) => viewOf(one).commands)).toEqual([]);

        void room.facilitatorActions.partition([idsOf([ana, ben]), idsOf([cleo, dan])]);
        const atOnce = await writesDuring(room, 1_000);
        const sides = atOnce.map(({ by }) => idsOf([ana, ben]).includes(by));
        expect(new Set(sides)).toEqual(new Set([true, false]));
        await room.pass(3 * turnMs);
        // Neither side has a quorum, and each client waits for its one command.
        const later = await writesDuring(room, 2 * turnMs);
        expect(later).toHaveLength(hasLog(protocolNamed(protocol)) ? 0 : 4);
      },
      { ...four, protocol },
    ));
});

describe.each(protocols.filter((name) => protocolNamed(name).instances))('%s', (protocol) => {
  const decidedOn = (person: Person): number =>
    startedInstancesOf(replicaSummaryOf(person)).filter(({ decision }) => decision !== null).length;
  const openOn = (person: Person) => present(replicaSummaryOf(person).instances).open;

  test('the room gives inputs until a person gives one', () =>
    inRoom(
      async (room) => {
        await waitFor(room, 60_000, () => room.people.every((one) => decidedOn(one) >= 2));
        const first = await waitFor(room, 60_000, () =>
          room.people.find((one) => openOn(one).wantsInput),
        );
        proposeIfWaiting(sessionOf(first), viewOf(first), 1);
        const { instance } = openOn(first);
        await room.pass(8 * turnMs);
        expect(openOn(first).instance).toBeLessThanOrEqual(instance + 1);
        expect(room.people.some((one) => openOn(one).wantsInput)).toBe(true);
      },
      { ...four, protocol },
    ));
});

describe('turns', () => {
  test.each([
    [1, 0],
    [2, bySuiteSize({ quick: 2, full: 7 })],
  ])('%i people and %i bots write once in a turn, also in hidden tabs', (people, bots) =>
    inRoom(
      async (room) => {
        await room.pass(3 * turnMs);
        for (const { tab } of room.people) tab.setHidden(true);
        const writes = await writesInTurns(room, 9);
        expect(writes).toHaveLength(9);
        expect(new Set(writes.map(({ by }) => by)).size).toBe(people + bots);
      },
      { ...writing, people: plainDevices(people), bots },
    ),
  );

  test('a turn is longer when messages are slowed down for a lecture', () =>
    inRoom(
      async (room) => {
        await waitFor(room, 30_000, () => storeOn(room.founder).lunch);
        expect(await writesDuring(room, 24_400)).toHaveLength(4);
      },
      { ...writing, pace: 'lecture' },
    ));

  // Each watches five tabs for a minute.
  if (isFullSize) {
    test('the others take the turns of a crashed replica and of a closed tab, and a reloaded tab takes part again', () =>
      inRoom(
        async (room, [ana, ben, cleo, dan, eva]) => {
          performAction(ben, { type: 'crash' });
          cleo.tab.close();
          await room.pass(screenWaitMsMax);
          await expectTurns(room, 6, [ana, dan, eva]);
          cleo.comeBack();
          ana.tab.reload();
          await room.pass(screenWaitMsMax);
          await expectTurns(room, 8, [ana, cleo, dan, eva]);
        },
        { ...writing, people: plainDevices(5) },
      ));

    test('a leader that a partition leaves in the minority has an entry that waits, while the majority goes on', () =>
      inRoom(
        async (room, [ana]) => {
          const leader = await waitForLeader(room, room.people);
          const few = [leader, present(peopleExcept(room.people, leader).at(-1))];
          const many = peopleExcept(room.people, ...few);
          await waitFor(room, screenWaitMsMax, () => storeOn(ana).lunch);
          void room.facilitatorActions.partition([idsOf(few), idsOf(many)]);
          await room.pass(screenWaitMsMax);
          const { lastIndex, commitIndex } = replicaSummaryOf(leader);
          expect(lastIndex).toBeGreaterThan(commitIndex);
          await expectTurns(room, 6, many);
          void room.facilitatorActions.healAll();
          await room.pass(screenWaitMsMax);
          await expectTurns(room, 5, room.people);
        },
        { ...writing, people: plainDevices(5) },
      ));
  }

  test('a seat that declares lies without pause makes the room write neither fast nor not at all', () =>
    inRoom(async (room, [, ben]) => {
      await room.pass(2 * turnMs);
      const { network, run } = sessionOf(ben);
      const { cluster } = present(run).setting;
      let count = 0;
      room.onPoll = () => {
        const behaviours = [{ what: `G${1 + (count++ % 2)}`, to: null, with: [], when: null }];
        network.router.broadcast({
          type: 'declared',
          cluster,
          behaviours,
          lostWrites: false,
          hasLied: false,
        });
      };
      const { length } = await writesDuring(room, 8 * turnMs);
      expect(length).toBeGreaterThanOrEqual(8);
      expect(length).toBeLessThanOrEqual(3 * 8);
    }, writing));
});

describe('a lie', () => {
  const lies = [
    ['pbft', 'PB1'],
    ['hotstuff', 'HB1'],
    ['jolteon', 'HB1'],
    ['basichotstuff', 'HB1'],
    ['tendermint', 'TL1'],
  ] as const;

  test.each(ofSampledProtocols(lies))(
    'under %s, %s gets two commands at once, and is convicted',
    (protocol, what) =>
      inOrderedRoom({ protocol, ...writing }, async (room, [ana]) => {
        await waitFor(room, screenWaitMsMax, () => storeOn(ana).lunch);
        const behaviours = [{ what, to: null, with: [], when: null }];
        performAction(ana, { type: 'behave', behaviours });
        const [one, other] = await writesDuring(room, 500);
        expect(present(one).by).not.toBe(present(other).by);
        expect(present(one).command).not.toEqual(present(other).command);
        const convicted = () => room.people.map(convictedNamesOn);
        await expectWithin(room, 8_000, convicted, [['Ana'], ['Ana'], ['Ana'], ['Ana']]);
      }),
  );
});

describe('rest', () => {
  test('the room rests after two minutes, whatever its replicas do, and each kind of action wakes it', () =>
    inRoom(
      async (room, [ana, ben]) => {
        performAction(ben, { type: 'healLinks' });
        await room.pass(restAfterMs - 2_000);
        expect(room.people.map(writingOn)).toEqual(['on', 'on']);
        const actions = [
          () => sessionOf(ben).writer.idle.note(),
          () => room.invite(),
          () => void room.facilitatorActions.allowLies(false),
          () => performAction(ben, { type: 'send', command: { op: 'get', key: 'x', read: 'log' } }),
          () => ben.tab.reload(),
        ];
        await expectOnScreens(room, [ana, ben], writingOn, 'resting');
        await expectNoWrites(room);
        for (const [i, act] of actions.slice(0, bySuiteSize({ quick: 1, full: 5 })).entries()) {
          if (i > 0) await room.pass(restedMs);
          expect(new Set(room.people.map(writingOn))).toEqual(new Set(['resting']));
          act();
          expect(await writesDuring(room, 3_000)).not.toEqual([]);
          await expectOnScreens(room, room.people, writingOn, 'on');
        }
      },
      { ...writing, people: plainDevices(2), pace: 'lecture' },
    ));

  // Each waits two minutes for the rest.
  if (isFullSize) {
    test('a tab that was offline learns of the last action, and its return does not wake the room', () =>
      inRoom(
        async (room, [ana, ben]) => {
          ben.setNetwork('offline');
          await room.pass(60_000);
          sessionOf(ana).writer.idle.note();
          await room.pass(75_000);
          expect(room.people.map(writingOn)).toEqual(['on', 'resting']);
          ben.setNetwork('online');
          await expectOnScreens(room, room.people, writingOn, 'on');
          await room.pass(restedMs - 75_000);
          expect(room.people.map(writingOn)).toEqual(['resting', 'resting']);
        },
        { ...writing, people: plainDevices(2), pace: 'lecture' },
      ));

    test('with relays, a newcomer wakes all tabs, and watchers see the writes', () =>
      inRoom(
        async (room) => {
          void sessionOf(room.founder).config.store.update(() => ({ relayed: true }));
          const watcher = room.invite();
          await expectOnScreens(room, [watcher], epochOn, 1);
          await room.pass(restedMs);
          await expectOnScreens(room, room.people, writingOn, 'resting');
          room.invite();
          await expectOnScreens(room, room.people, writingOn, 'on');
          const before = storeOn(watcher);
          await room.pass(screenWaitMsMax);
          expect(storeOn(watcher)).not.toEqual(before);
        },
        { ...writing, people: plainDevices(2), pace: 'lecture' },
      ));

    test('a write from the hall wakes the room', () =>
      inRoom(
        async (room, [ana]) => {
          void room.facilitatorActions.setHall(true);
          await room.pass(1_000);
          const guest = inviteAs(room, 'Zoe', new URL(viewOf(ana).header.inviteUrl).hash);
          await waitFor(room, screenWaitMsMax, () => guest.guest?.state.isHostReachable);
          await room.pass(restedMs);
          expect(writingOn(ana)).toBe('resting');
          guestOf(guest).write({ key: 'hello', value: 'x' });
          await expectOnScreens(room, [ana], writingOn, 'on');
        },
        { ...writing, people: plainDevices(1), pace: 'lecture' },
      ));
  }

  test('[T6] a tab with a secret card tells nobody when its person or its lesson acts', () =>
    inRoom(async (room, [, ben]) => {
      await room.pass(2 * announceEveryMs);
      const session = sessionOf(ben);
      const { idle } = session.writer;
      const before = idle.catchUpMessages();
      const broadcast = vi.spyOn(session.network.router, 'broadcast');
      session.setSecret(true);
      performAction(ben, { type: 'crash' });
      idle.note('write');
      expect(broadcast).not.toHaveBeenCalled();
      expect(idle.catchUpMessages()).toEqual(before);
    }));
});

describe('a short rest', () => {
  const press = (person: Person, word: string) =>
    performAction(person, { type: 'send', command: putLunch(word) });
  const lunchOn = (person: Person) => storeOn(person).lunch;
  const announce = (person: Person, subject: 'write' | 'lie' | 'fault', agoMs = 0) =>
    sessionOf(person).network.router.broadcast({ type: 'active', subject, agoMs });
  /** Plays `story` in a room of four people that has written twice. */
  const inWritingRoom = (story: Parameters<typeof inRoom>[0], protocol: ProtocolName = 'raft') =>
    inRoom(
      async (room, people) => {
        await waitFor(room, screenWaitMsMax, () => lunchOn(room.founder) === 'salad');
        await story(room, people);
      },
      { ...four, protocol },
    );

  test.each(bySuiteSize({ quick: ['pbft'], full: ['raft', 'pbft', 'hotstuff'] }))(
    'under %s, a person’s word stays for ten seconds, also a second one, and a read adds no rest',
    (protocol) =>
      inWritingRoom(async (room, [ana, ben]) => {
        for (const word of ['soup', 'rice']) {
          press(ben, word);
          await room.pass(100);
          expect(await writesDuring(room, restMs - 1_000)).toEqual([]);
          expect(room.people.map(lunchOn)).toEqual([word, word, word, word]);
        }
        await runCommand(room, ana, 'get lunch');
        await room.pass(1_000);
        await expectTurns(room, 4, room.people);
      }, protocol),
  );

  test.each<[string, (room: SimulatedRoom, ana: Person) => unknown]>([
    ['a crash', (_, ana) => performAction(ana, { type: 'crash' })],
    ['a cut', (_, ana) => performAction(ana, { type: 'cutAll' })],
    ['a closed tab', (_, ana) => ana.tab.close()],
    [
      'a partition',
      (room, ana) =>
        room.facilitatorActions.partition([idsOf([ana]), idsOf(peopleExcept(room.people, ana))]),
    ],
  ])('%s of the primary ends it, so that the others change the view', (_, fault) =>
    inWritingRoom(async (room, [ana, ben]) => {
      press(ben, 'soup');
      await room.pass(500);
      void fault(room, ana);
      await waitFor(room, restMs - 1_000, () => lunchOn(ben) !== 'soup');
    }, 'pbft'),
  );

  test('a guest who only announces writes and lies gets no more rest than a write gives', () =>
    inWritingRoom(async (room) => {
      const watcher = room.invite();
      await expectOnScreens(room, [watcher], epochOn, 1);
      let count = 0;
      for (let second = 0; second < 3 * 13; second++) {
        announce(watcher, 'write');
        announce(watcher, 'lie');
        count += (await writesDuring(room, 1_000)).length;
      }
      expect(count).toBeGreaterThanOrEqual(3);
    }));

  test.each(bySuiteSize({ quick: ['pbft'], full: ['raft', 'pbft', 'hotstuff'] }))(
    'under %s, a lie with two words stops the writes for twenty seconds',
    (protocol) =>
      inWritingRoom(async (room, [, ben]) => {
        expect(present(startFirstLie(ben)).tellsWords).toBeDefined();
        await room.pass(100);
        const isAutomatic = ({ by }: { by: string }) => by !== sessionOf(ben).id;
        expect((await writesDuring(room, 2 * restMs - 500)).filter(isAutomatic)).toEqual([]);
        expect(viewOf(ben).forensics?.liar?.isTold).toBe(true);
        expect((await writesDuring(room, 2 * turnMs)).filter(isAutomatic)).not.toEqual([]);
      }, protocol),
  );

  test('Stop lying ends a lie’s rest, and a write shortens it', () =>
    inWritingRoom(async (room, [ana, ben]) => {
      startFirstLie(ben);
      await room.pass(2_000);
      performAction(ben, { type: 'behave', behaviours: [] });
      expect(await writesDuring(room, 1_000)).not.toEqual([]);
      await room.pass(2 * turnMs);
      startFirstLie(ben);
      await room.pass(1_000);
      press(ana, 'soup');
      await room.pass(restMs - 500);
      expect(await writesDuring(room, 2 * turnMs)).not.toEqual([]);
    }, 'pbft'));

  test('a seat that announces lies without pause stops the writes only for a bounded time', () =>
    inWritingRoom(async (room, [, ben]) => {
      let count = 0;
      for (let ms = 0; ms < lieRestsMsMax + 2 * turnMs; ms += 1_000) {
        announce(ben, 'lie');
        count += (await writesDuring(room, 1_000)).length;
      }
      expect(count).toBeGreaterThanOrEqual(2);
    }));

  test.each([
    { subject: 'write', afterMs: 1_000, agoMs: 0 },
    { subject: 'fault', afterMs: 7_980, agoMs: 7_000 },
  ] as const)(
    'a false $subject between its lies gives a seat no longer rest',
    ({ subject, afterMs, agoMs }) =>
      inWritingRoom(async (room, [, ben]) => {
        const roundMs = 8_000;
        sessionOf(ben).writer.close();
        await room.pass(500);
        let count = 0;
        for (let ms = 0; ms < 2 * lieRestsMsMax; ms += roundMs) {
          announce(ben, 'lie');
          count += (await writesDuring(room, afterMs)).length;
          announce(ben, subject, agoMs);
          count += (await writesDuring(room, roundMs - afterMs)).length;
        }
        expect(count).toBeGreaterThan(0);
      }),
  );

  test('the wall does not call a resting group stalled', () =>
    inLobby(
      async (room, [ana, ben]) => {
        await splitIntoGroups(room, 'pbft', [1]);
        const stateOnWall = () => groupPicturesOn(ana)[0]?.state;
        await waitFor(room, screenWaitMsMax, () => stateOnWall() === 'commits');
        await room.pass(2 * turnMs);
        const states = new Set<unknown>();
        room.onPoll = () => void states.add(stateOnWall());
        sessionOf(ben).writer.idle.note('lie');
        expect(await writesDuring(room, 2 * restMs - 500)).toEqual([]);
        expect(await writesDuring(room, 4 * turnMs)).not.toEqual([]);
        expect(states).toEqual(new Set(['commits']));
      },
      { people: [{}, {}] },
    ));
});

describe('the switch', () => {
  test('a deputy can turn it, a guest cannot, and a reload keeps it', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await waitFor(room, screenWaitMsMax, () => ben.view?.header.facilitator);
      void present(ben.screen).facilitatorActions.keepWriting(false);
      await expectOnScreens(room, room.people, writingOn, 'off');
      void present(cleo.screen).facilitatorActions.keepWriting(true);
      ana.tab.reload();
      await expectNoWrites(room);
      expect(room.people.map(writingOn)).toEqual(['off', 'off', 'off']);
      void present(ben.screen).facilitatorActions.keepWriting(true);
      expect(await writesDuring(room, 1_000)).toHaveLength(1);
    }, writing));

  test('nothing is written during a freeze, or while an epoch waits for its end', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await waitFor(room, screenWaitMsMax, () => storeOn(ana).lunch);
      void room.facilitatorActions.freeze(true);
      await room.pass(250);
      await expectNoWrites(room);
      for (const person of [ben, cleo]) cutOff(person, peopleExcept(room.people, person));
      requestEpoch(ana);
      await waitFor(room, screenWaitMsMax, () => ana.view?.header.nextEpoch);
      await expectNoWrites(room);
      for (const person of [ben, cleo]) healLinks(person);
      await expectOnScreens(room, room.people, epochOn, 2);
      await room.pass(3 * turnMs);
      await expectTurns(room, 3, room.people);
    }, writing));

  test('it is off in a lesson and with the printer, and on again after them', () =>
    inRoom(async (room, [ana]) => {
      void openPrinter(printerControllerOf(ana), 'lock');
      await expectOnScreens(room, room.people, writingOn, 'off');
      expect(ana.view?.header.writingBlocker).toBe('activity');
      await expectNoWrites(room);
      void printerControllerOf(ana).set(() => null);
      await expectOnScreens(room, room.people, writingOn, 'on');

      await startLesson(room, ana, bothSidesLesson);
      await expectOnScreens(room, room.people, writingOn, 'off');
      expect(ana.view?.header.writingBlocker).toBe('lesson');
      await expectNoWrites(room);
      await giveLecturerCommand(room, ana, { type: 'leave' });
      await expectOnScreens(room, room.people, writingOn, 'on');
      expect(await writesDuring(room, 2 * turnMs)).not.toEqual([]);
    }, writing));

  if (isFullSize) {
    test('a group writes whatever the switch of the big room says, and does not rest', () =>
      inLobby(
        async (room, [ana]) => {
          await splitIntoGroups(room, 'raft', [1]);
          await room.pass(restAfterMs + 30_000);
          expect(groupPicturesOn(ana)).toMatchObject([{ state: 'commits' }]);
        },
        { people: [{}, {}], keepWriting: false },
      ));
  }
});

describe('what belongs to people', () => {
  test('the room overwrites a person’s lunch, and leaves every other key alone', () =>
    inRoom(async (room, [ana, ben]) => {
      await storeValue(room, ben, 'lunch', 'burger');
      await storeValue(room, ben, 'drink', 'tea');
      await room.pass(restMs + 2 * turnMs);
      expect(isSampleText(present(storeOn(ana).lunch))).toBe(true);
      expect(storeOn(ana).drink).toBe('tea');
    }, writing));

  test('the room’s words are not listed under People, and stay visible after their writer is removed', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await storeValue(room, cleo, 'rude', 'word');
      const hasBoth = () => storeOn(ana).lunch && storeOn(ana).rude;
      await waitFor(room, restMs + screenWaitMsMax, hasBoth);
      const { moderation, id } = sessionOf(ana);
      const listed = hideableTextsOf(moderation, id).filter(({ kind }) => kind !== 'words');
      expect(listed).toHaveLength(2);
      void room.facilitatorActions.keepWriting(false);
      void room.facilitatorActions.remove(sessionOf(cleo).id);
      const keys = ['(hidden)', 'lunch'];
      await expectOnScreens(room, [ana, ben], storeKeysOn, keys);
      expect(Object.values(storeOn(ben)).filter(isSampleText)).toHaveLength(1);
    }, writing));

  test('the check of linearizability explains a read of what the room wrote', () =>
    inRoom(async (room, [ana]) => {
      await waitFor(room, screenWaitMsMax, () => storeOn(ana).lunch === 'salad');
      expect((await runCommand(room, ana, 'get lunch')).outcome).toMatch(/salad|pasta/);
      expect((await openTimeline(room, ana)).last?.verdict).toBe('ok');
    }, writing));
});
