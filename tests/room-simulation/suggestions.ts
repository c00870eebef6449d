/** The line of suggestions in a simulated demo. */
import { present } from '../setup/present.ts';
import { startFirstLie } from './fuzzer/first-lie-check.ts';
import type { Person } from './person.ts';

/** Presses the button of the suggestion. If that opens the sheet of lies, it also presses *Start lying*. */
export function followSuggestion(visitor: Person): void {
  const screen = present(visitor.screen);
  present(visitor.view?.suggestion?.button).press({
    ...screen.facilitatorActions,
    perform: (action) => screen.session.controls.perform(action),
    performAt: (seat, action) => screen.reach.performAt(seat, action),
    giveDock: (seat) => screen.giveDock(seat),
    openLies(seat) {
      screen.giveDock(seat);
      startFirstLie(visitor);
    },
    openInvitation: () => undefined,
  });
}
