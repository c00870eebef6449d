/** The bar of a room warns only if a replica is really away, and not while a screen has yet to hear of it. */
import { expect, test } from 'vitest';
import { countActiveLiars, faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import { describeFaultMargin } from '#ui/cluster/status/status-text.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { startNextEpoch, press } from '../helpers/actions.ts';
import { viewOf, waitForLeader } from '../helpers/screen.ts';
import { expectOnScreens, inLobby, plainDevices } from '../helpers/story.ts';

/** More often than a screen draws, in ms. */
const lookMs = 10;

/** The warnings of the bar, in its words. */
function alarmsIn({ header, seats, forensics }: RoomView): string[] {
  if (header.phase !== 'running') return [];
  const budget = forensics?.budget ?? null;
  const { text } = describeFaultMargin(
    header,
    protocolUiOf(header.protocol).terms,
    countActiveLiars(budget, seats),
  );
  const spending = budget ? faultBudgetUsageOf(budget, seats, header.protocolTitle).text : '';
  return [text, spending].filter((said) => /cannot commit|More than/.test(said));
}

const showsAbsence = ({ seats }: RoomView): boolean =>
  seats.some(({ summary, stale, condition }) => summary && (stale || condition !== 'running'));

/** From now on, collects each warning of a screen on which all known replicas are present. */
function collectFalseAlarms(room: SimulatedRoom): ReadonlySet<string> {
  const alarms = new Set<string>();
  const look = (): void => {
    for (const { name, view } of room.people) {
      if (!view || showsAbsence(view)) continue;
      for (const alarm of alarmsIn(view)) alarms.add(`${name}: ${alarm}`);
    }
    room.world.scheduler.after(lookMs, look);
  };
  look();
  return alarms;
}

test('a start, a reload or a new epoch causes no false alarm, and a crash causes a true one', () =>
  inLobby(
    async (room, [ana, ben]) => {
      const both = [ana, ben];
      const falseAlarms = collectFalseAlarms(room);
      void room.facilitatorActions.start();
      await waitForLeader(room, both);
      ben.tab.reload();
      await waitForLeader(room, both);
      await startNextEpoch(room);
      await expectOnScreens(room, both, ({ view }) => view?.header.epoch, 2);
      await waitForLeader(room, both);
      expect([...falseAlarms]).toEqual([]);

      await press(room, ben, 'Crash');
      await expectOnScreens(room, both, (person) => alarmsIn(viewOf(person)).length, 2);
    },
    { people: plainDevices(2) },
  ));
