/** The lobby: where people wait for the first epoch, or for their groups. What it shows, and what they can do in it. */
import type { Orders } from '#lib/ui/facilitator/orders.ts';
import type { RoomLink } from '#lib/ui/addresses/addresses.ts';
import type { MoveActions } from '#lib/ui/status/facilitation.ts';
import type { HallStatus } from '#lib/ui/status/hall.ts';
import type { RoomHeader } from '#lib/ui/status/header.ts';
import type { LobbyMember } from '#lib/ui/model/members.ts';
import type { BotsView } from '#lib/ui/bots/bots.ts';
import type { SplitView } from './split.ts';

export interface LobbyView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  /** Why the first epoch cannot start now, in words; `null` if it can. */
  readonly startDisabledBecause: string | null;
  readonly split: SplitView;
  readonly bots: BotsView;
  readonly hall: HallStatus;
}

export interface LobbyActions extends Orders, MoveActions {
  takeSeat(): void;
  beScreen(): void;
  /** The link to join (`r`) or to watch the room of a group. */
  hrefOf(link: RoomLink, route: 'r' | 'watch'): string;
  leave(): void;
}
