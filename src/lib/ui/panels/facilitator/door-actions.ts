/** The facilitator's actions for the door: who may enter, the removal of many, and the roll call. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Door } from '#signaling/rules/signed-policy.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { findRemovedGuests, type RemovedGuest } from '#ui/panels/people/door-view.ts';

export interface DoorActions {
  setEntry(entry: Door['entry']): Promise<void>;
  /** Approves guests who wait, or undoes their removal. */
  admit(guests: readonly MemberId[]): Promise<void>;
  /** Removes many guests. Newcomers then need approval. */
  removeAll(guests: readonly MemberId[]): Promise<void>;
  /** The removed people who have exactly this name or number. */
  findRemoved(query: string): readonly RemovedGuest[];
  /** The wall shows a fresh code, and all other screens ask for it. Does nothing while a roll call runs. */
  startRollCall(): Promise<void>;
  /** Removes all who have not answered. Newcomers then need approval. */
  finishRollCall(): Promise<void>;
  /** Removes nobody. */
  cancelRollCall(): Promise<void>;
}

export function doorActionsOf({ door, rollCall }: RoomHandle): DoorActions {
  return {
    setEntry: (entry) => door.setEntry(entry),
    admit: (guests) => door.admit(guests),
    removeAll: (guests) => door.removeAll(guests),
    findRemoved: (query) => findRemovedGuests({ door }, query),
    startRollCall: () => rollCall.start(),
    finishRollCall: () => rollCall.finish(),
    cancelRollCall: () => rollCall.cancel(),
  };
}
