/** PBFT in a room: its sizes and options, the matrix of a slot, a view change, a wiped disk, and a fork across views. */
import { expect, test } from 'vitest';
import { detailOf } from '#protocols/pbft/summary.ts';
import { faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
import SlotMatrix from '#ui/cluster/protocols/pbft/SlotMatrix.svelte';
import { nonEmpty, present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import {
  cutOff,
  runCommand,
  runLoad,
  startNextEpoch,
  performAction,
  press,
  sendCommand,
  setClockRate,
  startLying,
  storeValue,
} from '../helpers/actions.ts';
import {
  declaredFaultsOn,
  evidenceOn,
  expectFork,
  faultBudgetOn,
  forensicsOn,
  verifyTranscript,
} from '../helpers/evidence.ts';
import { protocolDetailTextOn } from '../helpers/components.ts';
import {
  convictedNamesOn,
  expectStored,
  sessionOf,
  replicaSummaryOf,
  storeOn,
  viewOf,
  peopleExcept,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inLobby,
  inOrderedRoom,
  plainDevices,
  screenWaitMsMax,
} from '../helpers/story.ts';

const pbft = { protocol: 'pbft' } as const;
const options = ['tentative-execution', 'read-only'];
const withDefaults = ['complaints', ...options].toSorted();
const switchesOn = (viewer: Person) => viewOf(viewer).header.switches.toSorted();

test('a guest in the lobby sees the chosen options, and a guest who gives up a seat leaves it to a bot', () =>
  inLobby(
    async (room, [ana, ben]) => {
      void room.facilitatorActions.chooseProtocol('pbft');
      for (const name of options) void room.facilitatorActions.turnSwitch(name, true);
      await expectOnScreens(room, [ana, ben], switchesOn, withDefaults);
      const seats = (viewer: Person) =>
        viewOf(viewer).members.filter(({ wantsSeat, hasLinked }) => wantsSeat && hasLinked).length;
      await expectOnScreens(room, [ana, ben], seats, 4);
      expect(viewOf(ana).seatPlan.missingBots).toBe(0);
      sessionOf(ben).presence.setWantsSeat(false);
      await expectOnScreens(room, [ana, ben], seats, 3);
      expect(viewOf(ana).seatPlan).toMatchObject({ size: 4, missingBots: 1 });
    },
    { people: plainDevices(2), bots: 2 },
  ));

test('[PS34] tentative execution and read-only requests are shown with each answer, outlast a view change, and can be turned off', () =>
  inOrderedRoom({ ...pbft, switches: options }, async (room, [ana, ben]) => {
    await expectOnScreens(room, room.people, switchesOn, withDefaults);
    expect((await storeValue(room, ben, 'colour', 'teal')).served).toContain(
      'answered tentatively',
    );
    await expectStored(room, room.people, { colour: 'teal' });
    const { outcome, served } = await runCommand(room, ben, 'get colour by quorum');
    expect(outcome).toBe('= teal');
    expect(served).toContain('by a quorum of equal answers');

    await press(room, ana, 'Crash');
    await storeValue(room, ben, 'after', 'the view change');
    await expectStored(room, [ben], { after: 'the view change', colour: 'teal' });
    await startNextEpoch(room, { switches: ['read-only'] });
    await expectOnScreens(room, room.people, switchesOn, ['read-only']);
  }));

test('[P7] [P9] the matrix of a slot fills with the votes that were counted, and says what is missing', () =>
  inOrderedRoom({ ...pbft, pace: 'lecture' }, async (room, [ana, , cleo, dan]) => {
    const matrix = () => protocolDetailTextOn(ana, SlotMatrix);
    for (const away of [cleo, dan]) await press(room, away, 'Cut off');
    sendCommand(ana, 'put colour = teal');
    await expectText(room, matrix, '2 of 3, one more');
    expect(matrix()).toContain('[Slot 1, as Ana sees it]');
    expect(matrix()).toContain('Prepared once a quorum agrees');
    expect(matrix()).toContain('Ana primary PP counted PP PP counts · nothing yet');
    expect(matrix()).toContain('Ben only the primary proposes P counted · nothing yet');
    expect(matrix()).toContain('Dan only the primary proposes · nothing yet · nothing yet');
    await expectText(
      room,
      () => faultBudgetUsageOf(forensicsOn(ana).budget, viewOf(ana).seats, 'PBFT').text,
      '(f = 1). Cleo is away and Dan is away. More than PBFT tolerates',
    );

    void room.facilitatorActions.healAll();
    await expectText(room, matrix, 'Executed', 60_000);
    expect(present(matrix().match(/C counted/g)).length).toBeGreaterThanOrEqual(3);
  }));

test('[P13] the tab of the primary is closed: the view changes, and the others commit', () =>
  inOrderedRoom(pbft, async (room, [ana, ben]) => {
    await storeValue(room, ben, 'before', 'view 0');
    ana.tab.close();
    const rest = peopleExcept(room.people, ana);
    await storeValue(room, ben, 'after', 'the view change');
    await expectStored(room, rest, { before: 'view 0', after: 'the view change' });
    for (const one of nonEmpty(rest)) {
      expect(replicaSummaryOf(one)).toMatchObject({ term: 1, leader: sessionOf(ben).id });
      expect(convictedNamesOn(one)).toEqual([]);
    }
  }));

test('[G10] a wiped disk is no restart: its seat stays empty and counts against f', () =>
  inOrderedRoom(pbft, async (room, [ana, ben, cleo, dan]) => {
    const rest = [ana, ben, cleo];
    await storeValue(room, ana, 'before', 'the wipe');
    performAction(dan, { type: 'crash' });
    performAction(dan, { type: 'restartWiped' });
    await expectText(
      room,
      () => dan.view?.header.unseatedBecause ?? '',
      'a replica that forgot its votes could contradict them',
    );
    await expectOnScreens(room, rest, declaredFaultsOn, ['Dan lost its disk']);
    await expectOnScreens(room, rest, faultBudgetOn, { declared: 1, f: 1 });
    await storeValue(room, dan, 'from', 'a stranger');
    await expectStored(room, rest, { from: 'a stranger' });
    expect(viewOf(dan).header.seated).toBe(false);
  }));

test('[P1] four replicas commit under load, and everything they signed can be verified', () =>
  inOrderedRoom(pbft, async (room, [, ben]) => {
    for (let round = 0; round < 2; round++) await runLoad(room, room.people);
    await storeValue(room, ben, 'after', 'the load');
    await expectStored(room, room.people, { after: 'the load' });
    const histories = () => viewOf(ben).seats.map(({ summary }) => summary?.executed?.history);
    const own = present(replicaSummaryOf(ben).executed).history;
    await expectWithin(room, screenWaitMsMax, histories, Array(4).fill(own));
    const { lines, convictions, forks } = await verifyTranscript(room, ben);
    expect(lines).toBeGreaterThan(50);
    expect([convictions, forks]).toEqual([[], []]);
  }));

test('[V2, E7] two liars fork the two honest ones across views, in slots that no screen shows any more, and the evidence names exactly the liars', () =>
  inOrderedRoom(pbft, async (room, [ana, ben, cleo, dan]) => {
    // View 0: the primary sends its proposal to Cleo only, and the second liar votes for it.
    await startLying(room, ben, { what: 'PB5', along: [ana] });
    await startLying(room, ana, { what: 'PB5', along: [ben] });
    await startLying(room, ana, { what: 'PB2', to: [ben, dan] });
    // Honest replicas help those who missed something, and they all ask after half a timeout.
    cutOff(cleo, [dan]);
    setClockRate(room.people, 0.01);
    sendCommand(cleo, 'put first = story');
    await expectStored(room, [cleo], { first: 'story' });
    await press(room, cleo, 'Cut off');
    expect(storeOn(dan)).toEqual({});
    // View 1: the liars hide their votes, and the slot gets another value.
    sendCommand(dan, 'put second = story');
    setClockRate(room.people, 1);
    await expectStored(room, [dan], { second: 'story' });
    // A checkpoint deletes old votes.
    while (replicaSummaryOf(dan).snapshotIndex === 0) await runLoad(room, [dan], { inFlight: 1 });
    expect(replicaSummaryOf(dan).term).toBe(1);
    expect(present(detailOf(replicaSummaryOf(dan))).slots.filter(({ n }) => n === 1)).toEqual([]);

    await press(room, cleo, 'Reconnect');
    expect(await expectFork(room, [cleo, dan, ana, ben], [ana, ben])).toBe('slot 1');
    expect(evidenceOn(cleo).join()).toContain('E7');
    for (const viewer of [ana, ben, cleo, dan]) {
      // Cleo is shown with any of the other three: it depends on which screen compares first.
      const { ledgers } = present(forensicsOn(viewer).fork);
      expect(ledgers.map(({ signed }) => signed)).toEqual([true, true]);
      expect(ledgers.map(({ holder }) => holder)).toContain('Cleo');
    }
  }));
