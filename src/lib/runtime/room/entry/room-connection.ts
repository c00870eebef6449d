/**
 * A tab in its room, as a member or as a guest in the hall. When the room moves it, the tab disconnects and enters again
 * from the other side, with the same seat. The code of members loads only for members.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallContent, HallContentSchemas } from '#runtime/hall/content.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { HallEntry, type RoomConnectionEvent } from './hall-entry.ts';
import { saveRoomRecord, loadRoomRecord } from './room-record.ts';
import type { TabSession, TabSessionOptions } from './tab-session.ts';
import type { MemberPlatform, PagePlatform } from '#runtime/platform/platform.ts';

export interface RoomConnectionOptions<View extends HallContent> extends Omit<
  TabSessionOptions,
  'platform' | 'activities'
> {
  readonly platform: PagePlatform;
  /** Whether the link says that the room has a hall. It only decides which side asks the server first. */
  readonly expectsHall: boolean;
  readonly hallSchemas: HallContentSchemas<View>;
  /** Resolves to `null` if the code did not load. */
  readonly loadMembers: () => Promise<{
    readonly TabSession: typeof TabSession;
    readonly platform: MemberPlatform;
    readonly activities: TabSessionOptions['activities'];
  } | null>;
}

export class RoomConnection<View extends HallContent = HallContent> {
  readonly #options: RoomConnectionOptions<View>;
  readonly #emit: (event: RoomConnectionEvent<View>) => void;
  /** `null` while the tab moves. */
  #side: TabSession | HallEntry<View> | null = null;
  #hasLeft = false;

  constructor(
    options: RoomConnectionOptions<View>,
    emit: (event: RoomConnectionEvent<View>) => void,
  ) {
    this.#options = options;
    this.#emit = emit;
  }

  /** The part that follows the tab's lifecycle; `null` while the tab moves. */
  get side(): Pick<TabSession, 'report' | 'probe' | 'restart' | 'disconnect'> | null {
    return this.#side;
  }

  /** Enters where this seat was last. */
  async start(): Promise<void> {
    const { seat, expectsHall } = this.#options;
    const record = await loadRoomRecord(seat, seat.room);
    const isInHall = record ? record.isInHall : expectsHall;
    await this.#enter(isInHall ? 'hall' : 'members');
  }

  /** Joins the group with this code; `false` if there is none. */
  async choose(code: string): Promise<boolean> {
    const side = this.#side;
    return side !== null && !(side instanceof HallEntry) && side.choose(code);
  }

  /** Leaves the room, or gives up entering it, and gives the seat back. */
  leave(reason: CloseReason): void {
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    this.#side?.leave(reason);
    this.#options.seat.close();
  }

  async #enter(where: 'hall' | 'members'): Promise<void> {
    const { rendezvous, loadMembers } = this.#options;
    let side: TabSession | HallEntry<View>;
    const emit = (event: RoomConnectionEvent<View>): void => {
      if (side === this.#side) this.#onEvent(side, event);
    };
    if (where === 'hall' && rendezvous.via === 'server') {
      if (this.#hasLeft) return;
      side = new HallEntry({ ...this.#options, url: rendezvous.url }, emit);
    } else {
      const code = await loadMembers();
      if (!code || this.#hasLeft) return;
      const { platform, activities } = code;
      side = new code.TabSession({ ...this.#options, platform, activities }, emit);
    }
    this.#side = side;
    await side.start();
  }

  #onEvent(side: TabSession | HallEntry<View>, event: RoomConnectionEvent<View>): void {
    this.#emit(event);
    if (event.type !== 'moved' || this.#hasLeft) return;
    this.#side = null;
    if (side instanceof HallEntry) side.disconnect();
    else side.leave('it went to the hall');
    void this.#move(event.to, event.founder);
  }

  async #move(to: 'hall' | 'members', founder: MemberId): Promise<void> {
    const { seat, wantsSeat } = this.#options;
    const record = { facilitator: founder, wantsSeat, isInHall: to === 'hall' };
    await saveRoomRecord(seat, seat.room, record);
    await this.#enter(to);
  }
}
