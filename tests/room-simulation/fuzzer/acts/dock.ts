/** A person gives the dock to another replica in reach, and presses its buttons. */
import type { FaultAction } from '#runtime/controls/actions.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { ReplicaControl } from '#ui/panels/controls/replica-buttons.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { menuLieOn } from '../first-lie-check.ts';
import { expectSoon } from '../headline-check.ts';
import { type FuzzAction, type FuzzActionContext, screenFuzzAction } from './fuzz-action.ts';

/** The session of the replica that has the dock of `viewer`, if a running tab of that browser has it in the same cluster. */
function dockedSessionOf(room: SimulatedRoom, viewer: Person): RoomSession | undefined {
  const cluster = viewer.screen?.session.run?.setting.cluster;
  const docked = viewer.isLooking && viewer.view?.docked?.seat.id;
  return room.people
    .filter(({ browser, tab }) => browser === viewer.browser && tab.state === 'open')
    .flatMap(({ sessions }) => sessions)
    .find(({ id, run }) => id === docked && run?.seated && run.setting.cluster === cluster);
}

/** What is untrue on the card of another replica; `null` if nothing is. No network is needed for the truth. */
function cardProblem(room: SimulatedRoom, viewer: Person): string | null {
  const session = dockedSessionOf(room, viewer);
  if (!session) return null;
  const [crash, , lie] = viewer.view?.docked?.view.replica?.buttons ?? [];
  const isDown = ['crashed', 'halted'].includes(session.machine?.condition ?? '');
  const hasCard = Boolean(viewer.view?.docked?.view.forensics);
  if (hasCard && crash?.isOpposite === isDown && lie?.isOpposite === session.forensics.isLying)
    return null;
  const shown = hasCard ? `“${crash?.label}” and “${lie?.label}”` : 'no card';
  return `${viewer.name} sees ${shown} for ${session.seat.name}`;
}

async function checkCards({ room }: Pick<FuzzActionContext, 'room'>): Promise<void> {
  for (const viewer of room.people) await expectSoon(room, 'dock', () => cardProblem(room, viewer));
}

type Choice = (context: FuzzActionContext, target: RoomSession) => FaultAction | null;

/** Somebody whose dock belongs to another replica presses a button. If that opens a sheet, `choose` gives the action. */
const pressAtDock = (control: ReplicaControl, choose: Choice = () => null): FuzzAction => ({
  weight: 0,
  by: 'whoever',
  run(context) {
    const { room } = context;
    const person = room.people.find((one) => dockedSessionOf(room, one));
    const target = person && dockedSessionOf(room, person);
    const buttons = person?.view?.docked?.view.replica?.buttons;
    const press = buttons?.find((button) => button.control === control)?.press;
    if (!target || !press || press.type === 'refuse') return false;
    const action = press.type === 'perform' ? press.action : choose({ ...context, person }, target);
    if (action) person.screen?.reach.performAt(target.id, action);
    return action !== null;
  },
  check: checkCards,
});

export const dockFuzzActions = {
  /** The step's number counts the other replicas in reach, from 0. */
  'give the dock': {
    ...screenFuzzAction(0, ({ screen, view: { seats }, choice }) => {
      const others = seats.filter(({ mine, isInReach }) => isInReach && !mine);
      const seat = others[choice % others.length];
      return seat ? screen.giveDock(seat.id) : false;
    }),
    check: checkCards,
  },
  'crash at the dock': pressAtDock('Crash'),
  'cut at the dock': pressAtDock('Cut'),
  'lie at the dock': pressAtDock('Lie', ({ person: { view }, oracle }, target) => {
    const first = view?.docked && menuLieOn({ ...view, ...view.docked.view }, 0);
    if (!first) return null;
    oracle.noteLiar(target);
    return first.action;
  }),
} satisfies Record<string, FuzzAction>;
