/** The facilitator's actions on groups. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { GroupPlan } from '#runtime/room/config/facilitator.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

export interface GroupActions {
  /** Lets neighbours form groups, at any time. */
  gather(plan: GroupPlan): Promise<void>;
  /** Starts the clusters, and draws the people who have no group. */
  split(plan: GroupPlan): Promise<void>;
  /** Ends the experiment. All groups start again, and people get all controls. */
  playFreely(): Promise<void>;
  /** Shows one line on the phones of all groups. */
  instructGroups(instruction: string): Promise<void>;
  /** All groups start again with this protocol and an empty store. */
  setGroupProtocol(protocol: RoomProtocolName): Promise<void>;
  /** Ends all faults in all groups, also crashes and lies. A group that stays broken is formed anew. */
  healGroups(): Promise<void>;
  /** Gives the group with this number another first member, and an empty store. */
  formGroupAnew(number: number): void;
  /** Calls the groups back to this room. */
  callBack(): Promise<void>;
}

export const groupActionsOf = ({ facilitator, coordinator }: JoinedRoom): GroupActions => ({
  gather: (plan) => facilitator.gather(plan),
  split: (plan) => facilitator.split(plan),
  playFreely: () => facilitator.playFreely(),
  instructGroups: (instruction) => facilitator.instructGroups(instruction),
  setGroupProtocol: (protocol) => facilitator.setGroupProtocol(protocol),
  healGroups: () => facilitator.healGroups(),
  formGroupAnew: (number) => coordinator.formAnew(number),
  callBack: () => facilitator.callBack(),
});
