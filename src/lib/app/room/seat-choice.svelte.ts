/**
 * Decides whether a member takes a seat, acts as a wall, or is a remote. The founder's laptop becomes a wall automatically when the
 * room gets an agenda or a remote, unless the founder has chosen explicitly. Its replica then keeps running, so that
 * the cluster loses no voter, but it gets no seat in the next cluster.
 */
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { BrowserFlag } from '#runtime/room/seats/member-storage.ts';

export class SeatChoice {
  wantsSeat = $state(true);
  /** Whether this device is a lecturer's remote control. */
  isRemote = $state(false);
  readonly #handle: JoinedRoom;
  /** Whether the founder has explicitly chosen between a seat and a wall. The flag persists after the tab closes. */
  readonly #hasChosen: BrowserFlag;
  /** Persists `isRemote` for this member in the browser's storage. */
  readonly #remoteFlag: BrowserFlag;
  #isLarge = false;
  #isLecture = false;

  constructor(handle: JoinedRoom) {
    this.#handle = handle;
    this.#hasChosen = handle.session.storage.flag('seat-chosen');
    this.#remoteFlag = handle.session.storage.flag('remote');
    this.isRemote = this.#remoteFlag.isSet();
    this.refresh();
  }

  /** Applies the person's explicit choice between taking a seat and being a wall. */
  choose(wantsSeat: boolean): void {
    if (this.#isLecturer) this.#hasChosen.set(true);
    this.#set(wantsSeat);
  }

  /** Sets whether this device is a remote control. A remote takes no seat, no role and no vote. */
  setRemote(isRemote: boolean): void {
    this.isRemote = isRemote;
    this.#remoteFlag.set(isRemote);
    if (isRemote) this.#set(false);
  }

  /** Whether the window is larger than a phone's. */
  setLarge(isLarge: boolean): void {
    this.#isLarge = isLarge;
    this.#becomeWallIfDue();
  }

  /** Records that the room has an agenda or a remote, which may turn this tab into a wall. */
  noteLecture(): void {
    this.#isLecture = true;
    this.#becomeWallIfDue();
  }

  /** Copies `wantsSeat` from the session, where it can also change. */
  refresh(): void {
    this.wantsSeat = this.#handle.session.presence.wantsSeat;
  }

  #becomeWallIfDue(): void {
    const { wantsSeat } = this.#handle.session.presence;
    if (!this.#isLecture || !this.#isLarge || !this.#isLecturer || !wantsSeat) return;
    if (!this.#hasChosen.isSet()) this.#set(false);
  }

  #set(wantsSeat: boolean): void {
    this.#handle.session.presence.setWantsSeat(wantsSeat);
    this.refresh();
  }

  /** Whether this member founded the main room. The founder of a group's room is only a guest of the lecture. */
  get #isLecturer(): boolean {
    const { session, group } = this.#handle;
    return session.id === session.founder && !group;
  }
}
