/** What a desk says about its time, and about the person's last act. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DeskView, RowView } from '#runtime/tab/desk-view.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { DeskPanelView } from './desk-panel-view.ts';

export const heldRowsOf = (desk: DeskView | null): readonly RowView[] =>
  desk?.rows.filter(({ heldFor }) => heldFor.length > 0) ?? [];

export function deskTimeText(view: DeskPanelView): string {
  const { desk, time, mayStep, mayStopClocks, seats, self } = view;
  if (desk?.preparedFor) return `An edit waits for the next ${desk.preparedFor}.`;
  if (time === 'frozen')
    return mayStep ? 'Time stands still. You choose what happens next.' : 'Time is frozen.';
  if (time === 'stopped') {
    const others = seats.flatMap((seat) => (seat.stopsClocks && seat.id !== self ? seat.name : []));
    if (others.length === 0) return 'The clocks are stopped. Other messages still travel.';
    return `The clocks are stopped. They wait for ${joinNames(others)}${heldRowsOf(desk).length > 0 ? ' too' : ''}.`;
  }
  if (!mayStopClocks) return 'The clocks run here, also while you hold a message.';
  return heldRowsOf(desk).length > 0
    ? 'The clocks run, although you hold a message.'
    : 'A held message stops all clocks, so you have time.';
}

const pastTenses = { deliver: 'Delivered', drop: 'Dropped', repeat: 'Repeated' } as const;

/** `Repeated to Ben, 2 times.` Empty unless the last act was on `row`. */
export function lastActText(
  { lastAct }: Pick<DeskView, 'lastAct'>,
  row: RowView,
  nameOf: (id: ReplicaId) => string,
): string {
  if (lastAct?.id !== row.id) return '';
  const { act, peers, times } = lastAct;
  const way = act === 'drop' ? 'for' : 'to';
  const receivers = row.direction === 'out' ? ` ${way} ${formatShortList(peers.map(nameOf))}` : '';
  return `${pastTenses[act]}${receivers}${times > 1 ? `, ${times} times` : ''}.`;
}
