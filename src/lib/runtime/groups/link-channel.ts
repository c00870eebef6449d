/** How a member of the big room reaches the coordinator: over the link that it keeps with each facilitator. */
import { firstFacilitatorOf } from '#runtime/room/entry/hall-hosting.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { groupOrderOf } from '#runtime/room/config/room-config.ts';
import type { GroupChannel } from './follower.ts';
import type { GroupAssignment } from '#runtime/hall/group-messages.ts';

export function groupChannelOverLink({
  session,
  coordinator,
  rollCall,
}: JoinedRoom<RoomSession>): GroupChannel {
  let received: GroupAssignment | null = null;
  return {
    order: () => (session.roomConfig ? groupOrderOf(session.roomConfig) : undefined),
    assignment() {
      const split = session.roomConfig?.split?.id;
      if (split === undefined || firstFacilitatorOf(session) !== session.id) return received;
      return { split, place: null, waitsFor: null, reply: null, board: coordinator.board };
    },
    isCoordinatorHere: () => firstFacilitatorOf(session) !== null,
    send(status) {
      const to = firstFacilitatorOf(session);
      if (to && to !== session.id) session.network.router.send(to, { type: 'groupStatus', status });
    },
    rollCall: () => rollCall.step,
    answerRollCall: (code) => rollCall.answer(code),
    onChange(changed) {
      session.listen((event) => {
        if (event.type === 'roomConfig') changed();
        if (event.type !== 'groups' || event.message.type !== 'groupAssignment') return;
        if (event.from !== firstFacilitatorOf(session)) return;
        received = event.message.assignment;
        changed();
      });
    },
  };
}
