/** The entry to all code that only lessons need. A member imports it lazily, and nothing may import it statically. */
import { RoomApplications } from '#features/workshop/in-room/room-applications.ts';
import { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomScreen } from './room-screen.svelte.ts';
import { workshopRoomOf } from './workshop-room.ts';
import { savedRunOf } from '#ui/screens/saved-run/save-files.ts';

export function openLessons(handle: JoinedRoom, screen: RoomScreen): RoomLessons {
  return new RoomLessons(
    workshopRoomOf(handle, (options) => savedRunOf(screen, options)),
    {
      applications: new RoomApplications(handle.session, screen.activities.printer),
      facilitatorActions: screen.facilitatorActions,
      seatChoice: screen.seatChoice,
      get view() {
        return screen.view;
      },
      setProblem: (problem) => screen.setProblem(problem),
    },
  );
}
