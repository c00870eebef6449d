/** What the visitor of a demo does. No seed draws these acts, because their checks assume a perfect network. */
import { suggestedPartition } from '#ui/cluster/model/partition.ts';
import { closedTabsNoteOf } from '#app/room/open-in-tab.ts';
import type { Person } from '../../person.ts';
import { RoomFailure, type SimulatedRoom } from '../../simulated-room.ts';
import { checkFaces } from '../face-check.ts';
import { checkDrawnLies, checkStandingLies, startMenuLie } from '../first-lie-check.ts';
import { checkForecasts } from '../forecast-check.ts';
import { checkHeadlines, deadlines } from '../headline-check.ts';
import { checkService } from '../service-check.ts';
import { facilitatorFuzzAction, type FuzzAction, screenFuzzAction } from './fuzz-action.ts';

/** The visitor looks for buttons this often, in ms. */
const lookEveryMs = 1_000;

function hasFault({ screen }: Person): boolean {
  if (!screen) return true;
  const { machine, forensics, controls, roomConfig } = screen.session;
  const { faults, disk, clock } = controls.settings;
  const isFaulty = forensics.isLying || faults.length > 0 || disk !== null || clock.rate !== 1;
  return isFaulty || machine?.condition !== 'running' || Boolean(roomConfig?.partition);
}

/** Presses each button on this screen that ends a fault: those of the dock, *Heal* and *Reopen a tab*. */
function pressOpposites(room: SimulatedRoom, { view, screen, tab }: Person): void {
  if (!view?.replica || !screen || !tab.app) return;
  const { controls } = screen.session;
  for (const { isOpposite, press } of view.replica.buttons) {
    if (isOpposite && press.type === 'perform') controls.perform(press.action);
  }
  if (view.replica.undo) controls.perform(view.replica.undo.action);
  if (view.header.facilitator && view.header.partition)
    void screen.facilitatorActions.partition(null);
  const closed = room.people.find((one) => one.tab.state === 'closed');
  if (closed && closedTabsNoteOf(tab.app, view)) {
    closed.reopens = view.header.tabUrl;
    closed.comeBack();
  }
}

async function undoFaults(room: SimulatedRoom): Promise<void> {
  const deadline = room.now + deadlines.leaderMs;
  for (let faulty = room.people.find(hasFault); faulty; faulty = room.people.find(hasFault)) {
    if (room.now > deadline)
      throw new RoomFailure('no way back', `no button ends the fault of ${faulty.name}`);
    for (const person of room.people) pressOpposites(room, person);
    await room.pass(lookEveryMs);
  }
}

export const demoFuzzActions = {
  /** The step's number is the lie's place on the menu, from 0. */
  'lie from the menu': screenFuzzAction(0, ({ person, screen, oracle, choice }) => {
    if (!startMenuLie(person, choice)) return false;
    return oracle.noteLiar(screen.session);
  }),
  'press partition': facilitatorFuzzAction(0, ({ screen, view: { seats, header } }) =>
    screen.facilitatorActions.partition(
      header.partition ? null : suggestedPartition(seats, header.quorum),
    ),
  ),
  undo: { weight: 0, by: 'whoever', run: () => true, check: ({ room }) => undoFaults(room) },
  'expect an answer': {
    weight: 0,
    by: 'whoever',
    run: () => true,
    check: ({ room, oracle }) => checkService(room, oracle),
  },
  'read the screens': {
    weight: 0,
    by: 'whoever',
    // Screens have noticed a dead tab by then, and still draw a new lie.
    lastsMs: deadlines.settleMs,
    run: () => true,
    async check({ room, oracle }) {
      checkDrawnLies(room);
      await checkFaces(room);
      await checkStandingLies(room);
      await checkHeadlines(room, oracle, { settleMs: 0 });
      await checkService(room, oracle);
      await checkForecasts(room, oracle);
    },
  },
} satisfies Record<string, FuzzAction>;
