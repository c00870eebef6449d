/** The lobby: where people wait for the first epoch. What it shows, and what they can do in it. */
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { RoomMoveActions } from '#ui/cluster/status/facilitation.ts';
import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { SeatPlan } from '#ui/panels/epoch/seat-plan.ts';

export interface LobbyView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  /** The seats of the first epoch. */
  readonly seatPlan: SeatPlan;
  readonly hall: HallStatus;
}

export interface LobbyActions extends FacilitatorActions, RoomMoveActions {
  /** Takes a seat, or makes this tab a wall. */
  chooseSeat(wantsSeat: boolean): void;
  leave(): void;
}
