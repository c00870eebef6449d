/** The lobby: where people wait for the first epoch, or for their groups. What it shows, and what they can do in it. */
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { RoomLink } from '#ui/base/addresses/addresses.ts';
import type { RoomMoveActions } from '#ui/cluster/status/facilitation.ts';
import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { SeatPlan } from '#ui/panels/epoch/seat-plan.ts';
import type { RoomSplitView } from '#ui/screens/groups/room-split-view.ts';

export interface LobbyView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  /** The seats of the first epoch. */
  readonly seatPlan: SeatPlan;
  readonly split: RoomSplitView;
  readonly hall: HallStatus;
}

export interface LobbyActions extends FacilitatorActions, RoomMoveActions {
  /** Takes a seat, or makes this tab a wall. */
  chooseSeat(wantsSeat: boolean): void;
  /** The link to join (`r`) or to watch the room of a group. */
  hrefOf(link: RoomLink, route: 'r' | 'watch'): string;
  leave(): void;
}
