/** The entry to all code that only lessons need. A member imports it lazily, and nothing may import it statically. */
import { RoomApplications } from '#features/workshop/in-room/room-applications.ts';
import { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import type { RoomMember } from './room-member.svelte.ts';
import { workshopRoomOf } from './workshop-room.ts';
import { savedRunOf } from '#ui/screens/saved-run/save-files.ts';

export function openLessons(member: RoomMember): RoomLessons {
  return new RoomLessons(
    workshopRoomOf(member.handle, (options) => savedRunOf(member.useScreen(), options)),
    {
      applications: new RoomApplications(member.session, member.activities.printer),
      facilitatorActions: member.facilitatorActions,
      seatChoice: member.seatChoice,
      get view() {
        return member.screen?.view ?? null;
      },
      setProblem: (problem) => member.screen?.setProblem(problem),
    },
  );
}
