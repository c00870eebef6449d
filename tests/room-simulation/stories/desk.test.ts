/** People are Byzantine by hand at the message desk, with ten seconds for each act. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';
import { claimSilentMsMax } from '#runtime/room/desk/clock-stop.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { deskTimeText } from '#ui/panels/desk/desk-text.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { present } from '../../setup/present.ts';
import { playTimeline } from '../../ui/screens/alone/timeline-helpers.ts';
import { pressRun, type TabFate } from '../demo.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { remoteGuest } from '../world/venue.ts';
import { performAction, press, sendCommand, startLying, writeKey } from './helpers/actions.ts';
import {
  actAtDesk,
  actMs,
  closeDesk,
  deskOn,
  openDesk,
  rowOn,
  sendEdit,
  stopAt,
  waitForReceipt,
  waitForRow,
} from './helpers/desk.ts';
import { declaredFaultsOn, ownLiarViewOn } from './helpers/evidence.ts';
import { gunzipText, replayFile, replaySummaryOf, saveRun } from './helpers/saved-run.ts';
import {
  convictedNamesOn,
  eventsOn,
  expectEvent,
  peopleExcept,
  seatOn,
  sessionOf,
  storeOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inOrderedRoom,
  inRoom,
  waitFor,
} from './helpers/story.ts';

const idOf = (person: Person): ReplicaId => sessionOf(person).id;
const timeOf = (person: Person) => person.screen?.session.time;
const lunchOn = (person: Person) => storeOn(person)['lunch'];
const wordAt = (path: readonly (string | number)[], value = 'sushi') =>
  [{ type: 'word', path, value }] as const;
const signedBy = (value: ReplicaId) =>
  [{ type: 'member', path: ['statement', 'signer'], value }] as const;

async function allowClockStops(room: SimulatedRoom): Promise<void> {
  void room.facilitatorActions.allowClockStops(true);
  const isAllowed = ({ view }: Person) => view?.header.facilitation.mayStopClocks;
  await expectOnScreens(room, room.people, isAllowed, true);
}

/** `person` stops at a kind of outgoing message, and writes "soup". Resolves to the held row. */
async function holdWrite(room: SimulatedRoom, person: Person, kind: string) {
  await openDesk(room, person);
  await stopAt(room, person, 'out', kind);
  sendCommand(person, 'put lunch = soup');
  return waitForRow(room, person, { kind, state: 'held' });
}

/** `liar` holds its proposal, and tells its last peer another word. */
async function equivocate(
  room: SimulatedRoom,
  liar: Person,
  kind: string,
  path: readonly (string | number)[],
) {
  const { id } = await holdWrite(room, liar, kind);
  const [victim, ...original] = present(viewOf(liar).desk).peers.toReversed();
  await sendEdit(room, liar, { id, changes: wordAt(path), original, edited: [present(victim)] });
  return present(victim);
}

describe('recipes', () => {
  test('a Raft leader forks the log, and the stage draws both words', () =>
    inRoom(async (room) => {
      await allowClockStops(room);
      const leader = await waitForLeader(room, room.people);
      await equivocate(room, leader, 'AppendEntries', ['entries', 0, 'request']);
      await room.pass(actMs);
      closeDesk(leader);
      await expectWithin(room, 5_000, () => room.people.map(lunchOn).sort(), [
        'soup',
        'soup',
        'sushi',
      ]);
      await expectOnScreens(room, room.people, ({ view }) => view?.seats[0]?.fork !== null, true);
      await expectOnScreens(room, room.people, declaredFaultsOn, [`${leader.name} lies (X2)`]);
      await expectOnScreens(room, room.people, ({ view }) => view?.lie?.versions.length, 2);
      expect(ownLiarViewOn(leader).titles).toEqual(['Edit messages by hand']);
      await press(room, leader, 'Stop lying');
      await expectOnScreens(room, room.people, (one) => seatOn(one, leader)?.liar, null);
    }));

  test('a Raft follower forks the log by two edits, and the stage draws both', () =>
    inRoom(async (room) => {
      await allowClockStops(room);
      const leader = await waitForLeader(room, room.people);
      const [liar, other] = peopleExcept(room.people, leader);
      await openDesk(room, liar);
      await stopAt(room, liar, 'in', 'AppendEntries');
      sendCommand(leader, 'put lunch = soup');
      const { id } = await waitForRow(room, liar, { kind: 'AppendEntries', state: 'held' });
      await room.pass(actMs);
      const { term, lastIndex } = present(seatOn(leader, leader)?.summary);
      const numbers = Object.entries({
        term: term + 1,
        prevLogIndex: lastIndex,
        leaderCommit: lastIndex + 1,
      }).map(([field, value]) => ({ type: 'number', path: [field], value }));
      for (const [victim, word] of [
        [leader, 'sushi'],
        [other, 'curry'],
      ]) {
        const changes = [...numbers, ...wordAt(['entries', 0, 'request'], word)];
        await sendEdit(room, liar, { id, changes, edited: [idOf(victim)] });
        await waitForReceipt(room, liar, idOf(victim));
      }
      const drawn = ({ view }: Person) => view?.lie?.versions.map(({ value }) => value).sort();
      await expectOnScreens(room, room.people, drawn, ['curry', 'sushi']);
    }));

  test.each([
    { protocol: 'pbft', kind: 'PRE-PREPARE', path: ['batch', 0] },
    { protocol: 'hotstuff', kind: 'PROPOSAL', path: ['block', 'batch', 0] },
  ] as const)('$protocol convicts who tells two words', ({ protocol, kind, path }) =>
    inOrderedRoom({ protocol }, async (room, [ana]) => {
      await allowClockStops(room);
      const victim = await equivocate(room, ana, kind, path);
      expect(await waitForReceipt(room, ana, victim)).toMatchObject({ refusal: null });
      await room.pass(actMs);
      actAtDesk(ana, { type: 'clear' });
      await expectOnScreens(room, room.people, convictedNamesOn, ['Ana']);
      await expectOnScreens(room, room.people, ({ view }) => view?.lie?.versions.length, 2);
    }),
  );

  /** `liar` signs a copy of a vote of `victim`, and sends it back. */
  async function echo(room: SimulatedRoom, liar: Person, victim: ReplicaId, kind: string) {
    const { id } = await waitForRow(room, liar, { direction: 'in', kind, peer: victim });
    const changes = signedBy(present(viewOf(liar).desk).self);
    await sendEdit(room, liar, { id, changes, edited: [victim] });
    await room.pass(2_000);
  }

  /** `turnTo` shows the desk of the primary or of its accomplice, and resolves to the person who looks at it. */
  async function forkPbft(
    room: SimulatedRoom,
    victim: ReplicaId,
    turnTo: (role: 'primary' | 'accomplice') => Promise<Person>,
  ): Promise<void> {
    const primary = await turnTo('primary');
    const { id } = await holdWrite(room, primary, 'PRE-PREPARE');
    await sendEdit(room, primary, { id, changes: wordAt(['batch', 0]), edited: [victim] });
    await room.pass(2_000);
    const accomplice = await turnTo('accomplice');
    await echo(room, accomplice, victim, 'PREPARE');
    await echo(room, accomplice, victim, 'COMMIT');
    await echo(room, await turnTo('primary'), victim, 'COMMIT');
    closeDesk(primary);
    await expectOnScreens(room, room.people, ({ view }) => view?.isForked, true);
  }

  test('two people fork PBFT with 150 ms of delay', () =>
    inRoom(
      async (room) => {
        await allowClockStops(room);
        const primary = await waitForLeader(room, room.people);
        const [accomplice, victim] = peopleExcept(room.people, primary);
        await openDesk(room, present(accomplice));
        await forkPbft(room, idOf(present(victim)), async (role) =>
          role === 'primary' ? primary : present(accomplice),
        );
        expect([lunchOn(present(victim)), lunchOn(primary)]).toEqual(['sushi', 'soup']);
      },
      { protocol: 'pbft', people: [{}, remoteGuest(150), remoteGuest(150), {}] },
    ));

  test.each<TabFate>(['opens', 'blocked'])(
    'in a demo one person plays both accomplices, if each further tab is “%s”',
    (fate) =>
      inDemo(fate, async (room, ana) => {
        const [primary, accomplice, victim] = viewOf(ana).seats.map(({ id }) => id);
        await forkPbft(room, present(victim), async (role) => {
          const id = present(role === 'primary' ? primary : accomplice);
          present(ana.screen).giveDock(id);
          await openDesk(room, ana);
          await waitFor(room, 2_000, () => viewOf(ana).desk?.self === id && deskOn(ana));
          return ana;
        });
      }),
  );

  test('an old term is refused with its reason', () =>
    inRoom(async (room) => {
      const leader = await waitForLeader(room, room.people);
      const to = idOf(present(peopleExcept(room.people, leader)[0]));
      await openDesk(room, leader);
      const { id } = await waitForRow(room, leader, { direction: 'out', kind: 'Heartbeat' });
      const changes = ['term', 'prevLogTerm', 'prevLogIndex'].map(
        (field) => ({ type: 'number', path: [field], value: 0 }) as const,
      );
      await sendEdit(room, leader, { id, changes, edited: [to] });
      const { notes } = await waitForReceipt(room, leader, to);
      expect(JSON.stringify(notes)).toContain('stale-term');
    }));

  if (isFullSize) {
    test('a forgery is refused, a cut loses its receipt, and no haste gets anybody ignored', () =>
      inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
        await allowClockStops(room);
        await openDesk(room, ben);
        await writeKey(room, ana, 'first');
        const { id } = await waitForRow(room, ben, { direction: 'out', kind: 'COMMIT' });
        const forgery = { id, changes: signedBy(idOf(ana)), original: [], edited: [idOf(cleo)] };
        await sendEdit(room, ben, forgery);
        expect(await waitForReceipt(room, ben, idOf(cleo))).toMatchObject({ refusal: 'signature' });

        performAction(cleo, { type: 'setLink', fault: { peer: idOf(ben), cut: 'out' } });
        await sendEdit(room, ben, forgery);
        await room.pass(2_000);
        expect(deskOn(ben)?.deliveries.map(({ receipt }) => receipt?.id)).toEqual([1, undefined]);
        performAction(cleo, { type: 'healLinks' });

        // A key that is held down repeats 30 times a second.
        await openDesk(room, ana);
        await stopAt(room, ana, 'in', 'COMMIT');
        for (let presses = 0; presses < 300; presses++) {
          actAtDesk(ben, { type: 'send', ...forgery });
          actAtDesk(ben, { type: 'repeat', ids: [id] });
          const held = rowOn(ana, { state: 'held' });
          if (held) actAtDesk(ana, { type: 'drop', ids: [held.id] });
          await room.pass(33);
        }
        for (const { guard } of room.people.map((person) => sessionOf(person).network)) {
          expect([
            guard.waitingBytes,
            room.people.some((one) => guard.budgets.isMuted(idOf(one))),
          ]).toEqual([0, false]);
        }
        closeDesk(ana);
        await writeKey(room, ben, 'second');
      }));
  }
});

function inDemo(fate: TabFate, story: (room: SimulatedRoom, ana: Person) => Promise<void>) {
  return SimulatedRoom.play(1, async (room) => {
    const ana = await pressRun(room, 'pbft', [fate, fate, fate]);
    await expectOnScreens(room, room.people, ({ view }) => (view?.store.total ?? 0) > 0, true);
    const inReach = ({ view }: Person) => view?.seats.filter(({ isInReach }) => isInReach).length;
    await expectOnScreens(room, room.people, inReach, 4);
    await story(room, ana);
  });
}

describe('the clocks', () => {
  test('run without permission, also if a guest claims otherwise from the console', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
      await holdWrite(room, ben, 'PREPARE');
      await expectOnScreens(room, room.people, (one) => seatOn(one, ben)?.held, 1);
      await expectText(room, () => headlineTextOn(ana), 'Ben holds a message back.');
      const { network, run } = sessionOf(ben);
      const { cluster } = present(run).setting;
      network.router.broadcast({ type: 'clockStop', cluster, starts: 0, agoMs: 0 });
      await room.pass(1_000);
      expect(new Set(room.people.map(timeOf))).toEqual(new Set(['running']));
      expect(viewOf(ben).desk).toMatchObject({ mayStopClocks: false, mayStep: false });
      await allowClockStops(room);
      await expectOnScreens(room, room.people, timeOf, 'stopped');
      void room.facilitatorActions.healAll();
      await expectOnScreens(room, room.people, timeOf, 'running');
      await expectOnScreens(room, room.people, (one) => seatOn(one, ben)?.held, undefined);
    }));

  test('start for two holders at the facilitator’s press, and their desks say so', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
      await allowClockStops(room);
      await openDesk(room, ben, cleo);
      for (const one of [ben, cleo]) await stopAt(room, one, 'out', 'PREPARE');
      sendCommand(ana, 'put lunch = soup');
      await expectText(room, () => headlineTextOn(ana), 'Ben and Cleo have stopped the clocks.');
      void room.facilitatorActions.startClocks();
      await expectOnScreens(room, room.people, timeOf, 'running');
      const said = ({ view }: Person) => deskTimeText(view.desk);
      await expectOnScreens(
        room,
        [ben, cleo],
        said,
        'The clocks run, although you hold a message.',
      );
    }));

  test('stay stopped until the last holder is gone, for a reloaded and a cut-off tab too', () =>
    inOrderedRoom({ protocol: 'pbft', keepWriting: true }, async (room, [ana, ben, cleo, dan]) => {
      await allowClockStops(room);
      await press(room, dan, 'Cut off');
      await openDesk(room, ben, cleo);
      for (const one of [ben, cleo])
        actAtDesk(one, { type: 'stopAt', kinds: [{ direction: 'out', kind: 'PREPARE' }] });
      sendCommand(ana, 'put lunch = soup');
      await expectText(room, () => headlineTextOn(ana), 'Ben and Cleo have stopped the clocks.');
      expect(headlineTextOn(ana)).toContain('The clocks run again when');
      expect(deskTimeText(viewOf(ben).desk)).toBe(
        'The clocks are stopped. They wait for Cleo too.',
      );
      await expectEvent(room, dan, 'Ben has stopped the clocks');
      await press(room, dan, 'Reconnect');
      dan.tab.reload();
      await room.pass(60_000);
      expect(room.people.map(timeOf)).toEqual(['stopped', 'stopped', 'stopped', 'stopped']);
      expect(viewOf(ana).seats.map(({ summary, stale }) => [summary?.term, stale])).toEqual(
        room.people.map(() => [0, false]),
      );
      await press(room, ben, 'Crash');
      await expectText(room, () => headlineTextOn(ana), /^Cleo has stopped the clocks/);
      cleo.setNetwork('offline');
      await expectWithin(room, claimSilentMsMax + 2_000, () => timeOf(ana), 'running');
    }));

  if (isFullSize) {
    test('start when the facilitator says so, and after ten minutes whatever the holder repeats', () =>
      inRoom(async (room) => {
        await allowClockStops(room);
        const leader = await waitForLeader(room, room.people);
        await holdWrite(room, leader, 'AppendEntries');
        await expectOnScreens(room, room.people, timeOf, 'stopped');
        void room.facilitatorActions.startClocks();
        await expectOnScreens(room, room.people, timeOf, 'running');
        closeDesk(leader);
        await expectOnScreens(room, room.people, lunchOn, 'soup');

        await holdWrite(room, leader, 'AppendEntries');
        const { network, run } = sessionOf(leader);
        const { cluster } = present(run).setting;
        for (let ms = 0; ms < clocksStoppedMsMax; ms += 5_000) {
          await expectOnScreens(room, room.people, timeOf, 'stopped');
          network.router.broadcast({ type: 'clockStop', cluster, starts: 1, agoMs: 0 });
          await room.pass(5_000);
        }
        network.router.broadcast({ type: 'clockStop', cluster, starts: 1, agoMs: 0 });
        await room.pass(1_500);
        expect(room.people.map(timeOf)).toEqual(['running', 'running', 'running']);
      }));
  }

  test('start when the tab that has used another tab’s desk closes', () =>
    inDemo('opens', async (room, ana) => {
      const visitor = present(room.people.at(-1));
      present(visitor.screen).giveDock(idOf(ana));
      await holdWrite(room, visitor, 'PRE-PREPARE');
      await expectOnScreens(room, room.people, timeOf, 'stopped');
      visitor.tab.close();
      await expectOnScreens(room, peopleExcept(room.people, visitor), timeOf, 'running');
      await writeKey(room, ana, 'after');
    }));
});

describe('the room’s rules', () => {
  test('a plain freeze lets nothing in', () =>
    inRoom(async (room, [ana]) => {
      await waitForLeader(room, room.people);
      void room.facilitatorActions.freeze(true);
      await openDesk(room, ana);
      await expectOnScreens(room, [ana], timeOf, 'frozen');
      sendCommand(ana, 'put lunch = soup');
      const { id, acts } = await waitForRow(room, ana, { kind: 'requests' });
      actAtDesk(ana, { type: 'deliver', ids: [id] });
      await room.pass(1_000);
      expect([acts, rowOn(ana, { kind: 'requests' })?.id]).toEqual([[], id]);
    }));

  test('forbidding lies ends a prepared edit and the declaration, and refuses further edits', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
      await openDesk(room, ben);
      await writeKey(room, ana, 'first');
      await startLying(room, ben, { what: 'G9' });
      const { id } = await waitForRow(room, ben, { direction: 'out', kind: 'COMMIT' });
      const edit = { id, changes: signedBy(idOf(ana)), original: [], edited: [idOf(cleo)] };
      actAtDesk(ben, { type: 'send', ...edit });
      actAtDesk(ben, { type: 'prepare', ...edit });
      await expectOnScreens(room, [ana], declaredFaultsOn, [
        'Ben runs twice with one key and lies (G9, X2)',
      ]);
      expect(deskOn(ben)?.preparedFor).toBe('COMMIT');

      void room.facilitatorActions.allowLies(false);
      await expectOnScreens(room, room.people, (one) => seatOn(one, ben)?.liar, null);
      for (const type of ['send', 'prepare'] as const) actAtDesk(ben, { type, ...edit });
      await room.pass(1_000);
      expect(viewOf(ben).desk?.editBlocker).toContain('does not allow lies');
      expect([deskOn(ben)?.preparedFor, deskOn(ben)?.deliveries.length]).toEqual([null, 1]);
    }));

  test('a guest’s desk cannot follow the dock to another browser', () =>
    inRoom(async (room, [ana, ben]) => {
      const { reach } = present(ben.screen);
      reach.giveDock(idOf(ana));
      await openDesk(room, ben, ana);
      const kinds = [{ direction: 'in', kind: 'Heartbeat' }] as const;
      reach.performAt(idOf(ana), { type: 'desk', command: { type: 'stopAt', kinds } });
      await room.pass(2_000);
      expect([viewOf(ben).desk?.self, deskOn(ana)?.stopAt]).toEqual([idOf(ben), []]);
    }));
});

test('a saved run has the acts, plays again and goes on in the simulator; an anonymous one has no word', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await allowClockStops(room);
    await equivocate(room, ana, 'PRE-PREPARE', ['batch', 0]);
    await room.pass(1_000);
    closeDesk(ana);
    await expectOnScreens(room, room.people, convictedNamesOn, ['Ana']);
    const isAct = (line: string): boolean => /clocks|holds|edited|delivers/.test(line);
    const acts = eventsOn(ben).filter(isAct);
    expect(acts).toEqual([
      'Ana allowed stopping the clocks',
      'Ana holds PRE-PREPARE to Ben, Cleo and Dan',
      'Ana has stopped the clocks',
      'Ana sends an edited PRE-PREPARE to Dan',
      'The clocks run again',
      'Ana delivers PRE-PREPARE to Ben and Cleo',
    ]);

    const { file } = await saveRun(room, ana);
    const replayed = await replayFile(file);
    expect(gunzipText(file)).toContain('"event":{"type":"edit"}');
    expect((await replaySummaryOf(file)).title).toContain('every effect and every write is equal');
    const played = await playSavedRun(file, replayed, () => undefined);
    expect(played.events.map(({ text }) => text).filter(isAct)).toEqual(acts);
    expect(played.moments.some(({ picture }) => picture.seats[0]?.stopsClocks)).toBe(true);
    const { scenario } = await setupFromSavedRun(file, replayed, Infinity);
    const { simulation } = await playTimeline(scenario.script);
    const liars = room.people.map((one) => simulation.liars.of(idOf(one)).map(({ what }) => what));
    expect(liars).toEqual([['X2'], [], [], []]);

    const anonymous = gunzipText((await saveRun(room, ana, { anonymous: true })).file);
    expect(anonymous).toContain('"event":{"type":"edit"}');
    expect(anonymous).toContain('"what":"X2"');
    expect(anonymous).not.toMatch(/sushi|soup|Ana/);
  }));
