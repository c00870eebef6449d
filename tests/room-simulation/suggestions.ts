/** The line of suggestions in a simulated demo. */
import { loadLieMenu, lyingWith } from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { lieWordsBesides } from '#ui/cluster/lies/menu/two-words.ts';
import { behaveAtDock } from '#ui/screens/room/room-view.ts';
import type { SuggestionActions } from '#ui/screens/room/suggestions/suggestion.ts';
import { present } from '../setup/present.ts';
import type { Person } from './person.ts';
import type { SimulatedRoom } from './simulated-room.ts';

/** Presses the button of the suggestion. If that opens the sheet of lies, it also presses *Start lying*. It closes a timeline again. */
export async function followSuggestion(
  room: SimulatedRoom,
  visitor: Person,
  which: 'button' | 'shortcut' = 'button',
): Promise<void> {
  const screen = present(visitor.screen);
  let lying: Promise<void> | undefined;
  let closing: Promise<null> | undefined;
  const actions: SuggestionActions = {
    ...screen.facilitatorActions,
    ...screen.deskActions,
    perform: (action) => screen.session.controls.perform(action),
    performAt: (seat, action) => screen.reach.performAt(seat, action),
    giveDock: (seat) => screen.giveDock(seat),
    openLies(seat) {
      screen.giveDock(seat);
      lying = startLyingAtDock(room, visitor, actions);
    },
    openDesk(seat, kinds) {
      screen.giveDock(seat);
      screen.deskActions.watchDesk({ opened: null });
      actions.actAtDesk({ type: 'stopAt', kinds });
    },
    openInvitation: () => undefined,
    openTimeline() {
      screen.timeTravel.openTimeline();
      closing = room.pass(1_000).then(() => (screen.timeTravel.timeline = null));
    },
  };
  present(visitor.view?.suggestion?.[which]).press(actions);
  await lying;
  await closing;
}

async function startLyingAtDock(room: SimulatedRoom, visitor: Person, actions: SuggestionActions) {
  const liarAtDock = () => (visitor.view?.docked?.view ?? visitor.view)?.forensics?.liar;
  const liar = present(await room.until(5_000, liarAtDock));
  const view = present(visitor.view);
  const menu = await loadLieMenu(view.header.protocol);
  const lie = present(menu({ n: liar.n, f: liar.f, liarCount: 1, isLeader: true })[0]);
  const victims = lyingWith(liar, lie).at(-1)?.to ?? [];
  const words = lieWordsBesides(liar.presentWords);
  behaveAtDock(view, actions, lyingWith(liar, lie, { victims, accomplices: [], words }));
}
