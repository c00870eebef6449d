/** The lobby: where people wait for the first epoch, or for their groups. What it shows, and what they can do in it. */
import type { FacilitatorActions } from '#ui/panels/facilitator/orders.ts';
import type { RoomLink } from '#ui/base/addresses/addresses.ts';
import type { MoveActions } from '#ui/cluster/status/facilitation.ts';
import type { HallStatus } from '#ui/cluster/status/hall.ts';
import type { RoomHeader } from '#ui/cluster/status/header.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { BotsView } from '#ui/panels/bots/bots.ts';
import type { SplitView } from './split.ts';

export interface LobbyView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  /** Why the first epoch cannot start now; `null` if it can. */
  readonly startDisabledBecause: string | null;
  readonly split: SplitView;
  readonly bots: BotsView;
  readonly hall: HallStatus;
}

export interface LobbyActions extends FacilitatorActions, MoveActions {
  takeSeat(): void;
  beScreen(): void;
  /** The link to join (`r`) or to watch the room of a group. */
  hrefOf(link: RoomLink, route: 'r' | 'watch'): string;
  leave(): void;
}
