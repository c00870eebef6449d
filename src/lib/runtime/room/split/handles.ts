/** The interfaces through which a room and its screens use groups. lib/runtime/groups implements them. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ExperimentResult } from '#runtime/hall/experiment-messages.ts';
import type { GroupBoard, GroupOrder, GroupPlace } from '#runtime/hall/group-messages.ts';
import type { SignedRoomConfig } from '../config/room-config.ts';
import type { Moderation } from '../moderation/moderation.ts';
import type { BreakoutGroup } from './table-schema.ts';

/** The assignment and settings that a group's room receives from the big room. */
export interface GroupMembership {
  readonly place: GroupPlace;
  readonly order: GroupOrder;
  readonly protocol: RoomProtocolName;
  readonly members: readonly MemberId[];
  /** Applies the big room's moderation (display names and removed people) inside the group. */
  readonly moderation: Moderation;
  isCoordinatorHere(): boolean;
  allows(config: SignedRoomConfig): boolean;
}

/** The groups of the big room, as this tab knows them. */
export interface CoordinatorHandle {
  /** The overview of all groups that the wall shows; `null` unless this tab is the coordinator. */
  readonly board: GroupBoard | null;
  /** Who is in which group. Empty unless the room is split, and in the tab of a guest. */
  readonly groups: readonly BreakoutGroup[];
  /** Whether this tab knows groups of this split or an earlier one. The next split keeps them. */
  readonly hadGroups: boolean;
  /** The results of all experiments that have begun, also after their split has ended. Empty in the tab of a guest. */
  readonly results: readonly ExperimentResult[];
  /** Whether the running experiment still waits for a group. */
  readonly isUnderWay: boolean;
  /** The people who would be assigned to groups if the room were split now. */
  readonly drawable: readonly MemberId[];
  /** Loads the stored table and listens until the session's clock is closed. Call it before the session begins. */
  begin(): Promise<void>;
  /** Deletes the results for a new workshop, whose people choose their groups again. Call it while the room is not split. */
  forgetResults(): void;
  /** Re-forms a group with another founder, a new room and an empty store. Only facilitators may call it. */
  formAnew(number: number): void;
}
