/** Gives lessons the parts of a room that they need. The member's secret key stays inside the cipher. */
import { promoteGuests } from '#runtime/room/entry/promote-guests.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { LessonCipher } from '#features/workshop/in-room/lesson-cipher.ts';
import type { WorkshopRoom } from '#features/workshop/in-room/workshop-room.ts';
import { tabLessonReplica } from './tab-replica.ts';

export function workshopRoomOf(joined: JoinedRoom, saveRun: WorkshopRoom['saveRun']): WorkshopRoom {
  const { session, seat, facilitator, hall, door, bots, group, coordinator } = joined;
  const { links, moderation, forensics } = session;
  return {
    room: session,
    isGroup: group !== null,
    own: session,
    cipher: new LessonCipher(session.platform, seat.identity, (member) => links.keyOf(member)),
    seating: {
      outsideHall: () => session.door.hall?.members ?? null,
      isInHall: (member) => session.isInHall(member),
      promote: (call) => promoteGuests(joined, call),
      sendToHall: (members) => door.sendToHall(members),
      bots: () => bots.handles.map((bot) => bot.session.id),
      addBots: async (count) => (await bots.add(count)).problem,
    },
    facilitator,
    groups: coordinator,
    hall,
    links,
    moderation,
    isFacilitatorHere: (id) => session.presence.facilitators.isHere(id),
    openReplica: (hooks) => tabLessonReplica(joined, hooks),
    knownFaultsOf: (players) => ({
      convicted: players.filter((id) =>
        forensics.archive?.convictions.some(({ accused }) => accused === id),
      ),
      wiped: players.filter((id) => forensics.declarationOf(id).lostDisk),
      isForked: Boolean(forensics.archive?.fork),
    }),
    saveRun,
  };
}
