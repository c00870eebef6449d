/** The message desk of a room's screen. Its text is tagged for the untrusted-text filter. */
import { isBuiltIn } from '#protocols/registry.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RoomDeskCommand } from '#runtime/controls/actions.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { deskViewSchema, type DeskCommand, type DeskView } from '#runtime/tab/desk-view.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import type { DeskPanelView } from '#ui/panels/desk/desk-panel-view.ts';

interface ShownDesk {
  readonly member: ReplicaId;
  readonly view: DeskView | null;
  readonly isUnanswered: boolean;
}

/** Only the simulator's network can keep a waiting message back. */
export const isRoomDeskCommand = (command: DeskCommand): command is RoomDeskCommand =>
  command.type !== 'hold' && command.type !== 'release';

const taggedViews = new WeakMap<DeskView, DeskView>();

/** `null` if the replica of `shown` has no seat. */
export function deskPanelViewInRoom(
  session: ScreenSession,
  { member: self, view, isUnanswered }: ShownDesk,
  seats: readonly SeatView[],
): DeskPanelView | null {
  const { run, time, clockStop } = session;
  const { mayStep } = session.desk;
  const seat = seats.find(({ id }) => id === self);
  if (!run || !seat) return null;
  if (view && !taggedViews.has(view)) taggedViews.set(view, tagged(session, view, self));
  const desk = (view && taggedViews.get(view)) ?? null;
  return {
    self,
    voters: run.setting.voters,
    peers: seats.flatMap(({ id }) => (id === self ? [] : id)),
    desk: desk && time === 'frozen' && !mayStep ? withoutInputActs(desk) : desk,
    editBlocker: editBlockerOf(session, seat),
    mayStopClocks: clockStop.isAllowed,
    time,
    mayStep,
    isUnanswered,
  };
}

/** The text of an incoming message is its sender's report, and a request names no writer but its sender. */
function tagged({ moderation }: ScreenSession, view: DeskView, self: ReplicaId): DeskView {
  const tagger = new UntrustedTextTagger(moderation);
  const { rows, digests } = deskViewSchema.entries;
  return {
    ...tagger.data(deskViewSchema, { ...view, rows: [], digests: [] }, self),
    rows: view.rows.map((row) => {
      const sender = (row.direction === 'in' && row.peers[0]) || self;
      return tagger.data(rows.item, row, sender, row.kind === 'requests' ? sender : null);
    }),
    digests: view.digests.map((known) => tagger.data(digests.item, known, known.from)),
  };
}

/** In a plain freeze, nothing may reach the replica. */
const withoutInputActs = (desk: DeskView): DeskView => ({
  ...desk,
  rows: desk.rows.map((row) =>
    row.direction === 'in' ? { ...row, acts: row.acts.filter((act) => act === 'edit') } : row,
  ),
});

function editBlockerOf({ run, roomConfig }: ScreenSession, { condition }: SeatView): string | null {
  if (run && !isBuiltIn(run.setting.protocol)) return 'The replica does what its file says.';
  if (!roomConfig?.lies) return 'The facilitator does not allow lies, and an edit is one.';
  return condition === 'paused' ? 'A paused replica sends nothing.' : null;
}
