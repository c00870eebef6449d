/** The facilitator's actions for admission control: who may enter, bulk removal, and the roll call. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Door } from '#signaling/rules/signed-policy.ts';
import { stateAfterRemoval } from '#runtime/room/epoch/removed-seats.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { findRemovedGuests, type RemovedGuest } from '#ui/panels/people/door-view.ts';

export interface DoorActions {
  setEntry(entry: Door['entry']): Promise<void>;
  /** Approves guests who wait, or undoes their removal. */
  admit(guests: readonly MemberId[]): Promise<void>;
  /** Removes many guests, and frees their seats. Newcomers then need approval. */
  removeAll(guests: readonly MemberId[]): Promise<void>;
  /** Whether the cluster would start again empty after {@link removeAll}. */
  removalEmptiesStore(guests: readonly MemberId[]): boolean;
  /** The removed people who have exactly this name or number. */
  findRemoved(query: string): readonly RemovedGuest[];
  /** Starts a roll call, unless one is running: the wall shows a new code, and all other screens ask for it. */
  startRollCall(): Promise<void>;
  /** Ends the roll call, and removes everybody who has not answered. Newcomers then need approval. */
  finishRollCall(): Promise<void>;
  /** Ends the roll call without removing anybody. */
  cancelRollCall(): Promise<void>;
}

export function doorActionsOf({ session, door, rollCall }: JoinedRoom): DoorActions {
  return {
    setEntry: (entry) => door.setEntry(entry),
    admit: (guests) => door.admit(guests),
    removeAll: (guests) => door.removeAll(guests),
    removalEmptiesStore: (guests) =>
      guests.length > 0 && stateAfterRemoval(session, (id) => guests.includes(id)) === 'empty',
    findRemoved: (query) => findRemovedGuests({ door }, query),
    startRollCall: () => rollCall.start(),
    finishRollCall: () => rollCall.finish(),
    cancelRollCall: () => rollCall.cancel(),
  };
}
