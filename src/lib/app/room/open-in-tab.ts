/** Buttons that open a new tab in this browser, which takes over the seat of a bot or of a closed tab. */
import { indexedSeats } from '#runtime/tab/storage/seat-index.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { hiddenTabsSleep } from '#ui/screens/entry/demos.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { App } from '#app/shell/app.svelte.ts';
import { openTab } from '#app/tabs/open-tab.ts';

interface OpenInTabButton {
  readonly label: string;
  readonly onPress: () => void;
}

interface TabNote {
  readonly text: string;
  readonly action: OpenInTabButton;
}

/** The *Open in a tab* button, which moves a bot's seat to a new tab; `null` if that is not possible now. */
export function openInTabButtonOf(
  app: App,
  view: RoomView,
  seat: SeatView,
): OpenInTabButton | null {
  const person = app.screens.own;
  if (!person?.session.isFacilitator || seat.bot === '' || seat.membership !== 'voter') return null;
  // A lesson chooses its own seats, and a locked room or a group lets no new tab in.
  const isClosed = person.lessonsLoader.isOn || view.header.locked || view.header.group !== null;
  if (isClosed || hiddenTabsSleep.current || app.tabs.hasNoPath(view.header.code)) return null;
  // Moving a seat needs a quorum, because the cluster must first commit the end of its epoch.
  if (view.header.alive + view.header.unheard < view.header.quorum) return null;
  const onPress = (): void => {
    const { ticket, isBlocked } = openTab();
    app.tabs.expectTab(ticket, seat.id);
    app.screen?.setProblem(isBlocked ? 'The browser blocked the tab. Allow pop-ups here.' : '');
  };
  return { label: 'Open in a tab', onPress };
}

/** The note that offers to reopen a demo's closed tab, and so restart its replica. `null` if none is closed. */
export function closedTabsNoteOf(
  app: Pick<App, 'platform'>,
  { header, seats, members }: RoomView,
): TabNote | null {
  if (!header.isDemo) return null;
  const gone = seats.filter(
    ({ id, bot, stale, condition }) =>
      stale && bot === '' && condition !== 'removed' && !members.some((one) => one.id === id),
  );
  const closed = gone.filter(({ id }) => indexedSeats(app.platform).includes(id));
  if (closed.length === 0) return null;
  const [has, disk] = closed.length === 1 ? ['has', 'disk'] : ['have', 'disks'];
  const names = formatShortList(closed.map(({ name }) => name));
  // The new tab finds the free seats of this browser, and offers them.
  const onPress = () => void window.open(header.tabUrl, '_blank', 'noopener');
  return {
    text: `${names} ${has} left. This browser still has the ${disk}.`,
    action: { label: 'Reopen a tab', onPress },
  };
}
