/** *Open in a tab*: a new tab of this browser takes the seat of a bot. */
import type { SeatView } from '#ui/cluster/model/seat-view.ts';
import { hiddenTabsSleep } from '#ui/screens/entry/demos.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { App } from '#app/shell/app.svelte.ts';
import { openTab } from '#app/tabs/open-tab.ts';

interface OpenInTabButton {
  readonly label: string;
  readonly onPress: () => void;
}

/** The button for `seat`; `null` where it cannot work. */
export function openInTabButtonOf(
  app: App,
  view: RoomView,
  seat: SeatView,
): OpenInTabButton | null {
  const [person] = app.screens.all;
  if (!person?.session.isFacilitator || seat.bot === '' || seat.membership !== 'voter') return null;
  // A lesson chooses its own seats, and a locked room or a group lets no new tab in.
  const isClosed = person.lessons.isOn || view.header.locked || view.header.group !== null;
  if (isClosed || hiddenTabsSleep.current || app.tabs.hasNoPath(view.header.code)) return null;
  // The running cluster must commit its end first.
  if (view.header.alive + view.header.unheard < view.header.quorum) return null;
  const onPress = (): void => {
    const { ticket, isBlocked } = openTab();
    app.tabs.expectTab(ticket, seat.id);
    app.screen?.setProblem(isBlocked ? 'The browser blocked the tab. Allow pop-ups here.' : '');
  };
  return { label: 'Open in a tab', onPress };
}

/** Says why a demo has bots, until each has given its seat to a tab; `null` if there is nothing to offer. */
export function blockedTabsNoteOf(
  app: App,
  view: RoomView,
): { readonly text: string; readonly action: OpenInTabButton } | null {
  const standIns = view.seats.filter(({ id, bot }) => bot !== '' && app.tabs.isStandIn(id));
  const action = standIns[0] && openInTabButtonOf(app, view, standIns[0]);
  if (!action) return null;
  const text =
    standIns.length === 1
      ? 'The browser blocked a tab, so a bot has that seat.'
      : `The browser blocked ${standIns.length} tabs, so bots have those seats.`;
  return { text, action };
}
