/** How a guest of the hall reaches the coordinator, which is the hall's host. */
import type { HallGuest } from '#runtime/hall/guest.ts';
import type { GroupChannel } from './follower.ts';

export const groupChannelInHall = (guest: HallGuest): GroupChannel => ({
  order: () => (guest.hasState ? guest.state.groupOrder : undefined),
  assignment: () => guest.state.assignment,
  isCoordinatorHere: () => guest.state.isHostReachable,
  send: (status) => guest.sendGroupStatus(status),
  rollCall: () => guest.state.rollCall,
  answerRollCall: (code) => guest.answerRollCall(code),
  onChange: (changed) => void guest.onChange(changed),
});
