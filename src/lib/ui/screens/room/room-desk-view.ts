/** The message desk of a room's screen. Its text is tagged for the untrusted-text filter. */
import { isBuiltIn } from '#protocols/registry.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RoomDeskCommand } from '#runtime/controls/actions.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import {
  actsInPlainFreeze,
  deskViewSchema,
  type DeskCommand,
  type DeskView,
} from '#runtime/tab/desk-view.ts';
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
  const { mayStep, isPlainFreeze } = session.desk;
  const seat = seats.find(({ id }) => id === self);
  if (!run || !seat) return null;
  if (view && !taggedViews.has(view)) taggedViews.set(view, tagged(session, view, self));
  const desk = (view && taggedViews.get(view)) ?? null;
  return {
    self,
    seats,
    voters: run.setting.voters,
    peers: seats.flatMap(({ id }) => (id === self ? [] : id)),
    desk: desk && isPlainFreeze ? inPlainFreeze(desk) : desk,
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
  const { rows, digests, deliveries } = deskViewSchema.entries;
  return {
    ...tagger.data(deskViewSchema, { ...view, rows: [], digests: [], deliveries: [] }, self),
    rows: view.rows.map((row) => {
      const sender = (row.direction === 'in' && row.peers[0]) || self;
      return tagger.data(rows.item, row, sender, row.kind === 'requests' ? sender : null);
    }),
    digests: view.digests.map((known) => tagger.data(digests.item, known, known.from)),
    deliveries: view.deliveries.map((one) => tagger.data(deliveries.item, one, one.to)),
  };
}

const inPlainFreeze = (desk: DeskView): DeskView => ({
  ...desk,
  rows: desk.rows.map((row) => ({ ...row, acts: actsInPlainFreeze(row) })),
});

function editBlockerOf({ run, roomConfig }: ScreenSession, { condition }: SeatView): string | null {
  if (run && !isBuiltIn(run.setting.protocol)) return 'The replica does what its file says.';
  if (!roomConfig?.lies) return 'The facilitator does not allow lies, and an edit is one.';
  return condition === 'paused' ? 'A paused replica sends nothing.' : null;
}
