/**
 * Whether a member takes a seat, or is a wall. The founder's laptop becomes a wall by itself when its room gets an agenda
 * or a remote, unless its person has chosen.
 *
 * A replica that runs in a new wall goes on, so that the cluster loses no vote. The next cluster is planned without it.
 */
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';

/** Has the id of the founder who has chosen last in this browser. It outlasts the tab, as the choice does. */
const chosenKey = 'synod-seat-chosen';

export class SeatChoice {
  wantsSeat = $state(true);
  readonly #handle: RoomHandle;
  #isLarge = false;
  #isLecture = false;

  constructor(handle: RoomHandle) {
    this.#handle = handle;
    this.refresh();
  }

  /** The person's own choice. */
  choose(wantsSeat: boolean): void {
    const { session } = this.#handle;
    if (this.#isLecturer) session.options.platform.browserStorage.set(chosenKey, session.id);
    this.#set(wantsSeat);
  }

  /** Whether the window is larger than a phone's. */
  setLarge(isLarge: boolean): void {
    this.#isLarge = isLarge;
    this.#becomeWallIfDue();
  }

  /** The room has an agenda or a remote. */
  noteLecture(): void {
    this.#isLecture = true;
    this.#becomeWallIfDue();
  }

  /** Follows the session, in which a remote also gives up its seat. */
  refresh(): void {
    this.wantsSeat = this.#handle.session.presence.wantsSeat;
  }

  #becomeWallIfDue(): void {
    const { id, presence, options } = this.#handle.session;
    if (!this.#isLecture || !this.#isLarge || !this.#isLecturer || !presence.wantsSeat) return;
    if (options.platform.browserStorage.get(chosenKey) !== id) this.#set(false);
  }

  #set(wantsSeat: boolean): void {
    this.#handle.session.setWantsSeat(wantsSeat);
    this.refresh();
  }

  /** The founder of a group's room is a guest of the lecture. */
  get #isLecturer(): boolean {
    const { session, group } = this.#handle;
    return session.id === session.founder && !group;
  }
}
