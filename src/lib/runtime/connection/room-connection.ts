/**
 * A tab in its room, as a member or as a guest in the hall. When the room moves it, the tab disconnects and enters again
 * from the other side, with the same seat. While the room is split, the tab is also in the room of its group. The code of
 * members loads only when it is needed.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import {
  GroupFollower,
  type GroupChannel,
  type GroupFollowerEvent,
} from '#runtime/groups/follower.ts';
import type { GroupEntry, roomEntryOf } from '#runtime/groups/group-entry.ts';
import { groupChannelInHall } from '#runtime/groups/hall-channel.ts';
import type { HallContent, HallContentSchemas } from '#runtime/hall/content.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { HallEntry, type RoomSideEvent } from '#runtime/room/entry/hall-entry.ts';
import type { RoomEntry, RoomEntryOptions } from '#runtime/room/entry/room-entry.ts';
import { saveRoomRecord, loadRoomRecord } from '#runtime/room/entry/room-record.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { scheduleCodePrefetch } from '#runtime/platform/code-schedule.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';

export type RoomConnectionEvent<View extends HallContent> =
  | RoomSideEvent<View>
  | GroupFollowerEvent;

export interface RoomConnectionOptions<View extends HallContent> extends Omit<
  RoomEntryOptions,
  'platform' | 'activities' | 'code' | 'group'
> {
  readonly platform: PagePlatform;
  /** Whether the invitation says that the room has a hall. It only decides whether the tab first tries the hall. */
  readonly expectsHall: boolean;
  readonly hallSchemas: HallContentSchemas<View>;
  /** The number of the group to ask for, if the room is split. */
  readonly wantedGroup: number | null;
  /** Lazily loads the modules that members need. Resolves to `null` if that fails. */
  readonly loadMembers: () => Promise<{
    readonly roomEntryOf: typeof roomEntryOf;
    readonly GroupEntry: typeof GroupEntry;
    readonly groupChannelOverLink: (handle: JoinedRoom<RoomSession>) => GroupChannel;
    readonly platform: MemberPlatform;
    readonly activities: RoomEntryOptions['activities'];
  } | null>;
}

export class RoomConnection<View extends HallContent = HallContent> {
  readonly groups: GroupFollower;
  readonly #options: RoomConnectionOptions<View>;
  readonly #emit: (event: RoomConnectionEvent<View>) => void;
  /** The tab's entry as a member or as a hall guest; `null` while it moves between the two. */
  #side: RoomEntry | HallEntry<View> | null = null;
  #hasLeft = false;
  readonly #stopPrefetch: () => void;

  constructor(
    options: RoomConnectionOptions<View>,
    emit: (event: RoomConnectionEvent<View>) => void,
  ) {
    this.#options = options;
    this.#emit = emit;
    this.groups = new GroupFollower({
      clock: options.platform.clock,
      store: options.seat,
      wantedGroup: options.wantedGroup,
      emit,
      load: async () => {
        const code = await options.loadMembers();
        if (!code) return null;
        const { platform, activities } = code;
        return (host) => new code.GroupEntry({ ...options, platform, activities }, host);
      },
    });
    this.#stopPrefetch = scheduleCodePrefetch(options.platform, () =>
      [this.groups.entry?.room, this.#side].flatMap((entry) => entry?.codeDemand ?? []),
    );
  }

  /** The active connections, to the group's room and to the main room, which must get the tab's lifecycle events. */
  get entries(): readonly Pick<RoomEntry, 'report' | 'probe' | 'restart' | 'disconnect'>[] {
    return [this.groups.entry?.room ?? null, this.#side].filter((entry) => entry !== null);
  }

  /** The STUN and TURN servers that signaling has named to this tab as a member. */
  get namedIceServers(): readonly RTCIceServer[] {
    return this.#side instanceof HallEntry ? [] : (this.#side?.namedIceServers ?? []);
  }

  /** Enters the room as a member or as a hall guest, whichever this seat was last. */
  async start(): Promise<void> {
    const { seat, expectsHall } = this.#options;
    const [record] = await Promise.all([loadRoomRecord(seat, seat.room), this.groups.load()]);
    const isInHall = record ? record.isInHall : expectsHall;
    await this.#enter(isInHall ? 'hall' : 'members');
  }

  /** Leaves the room, or gives up entering it, and gives the seat back. */
  leave(reason: CloseReason): void {
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    this.#stopPrefetch();
    this.groups.close(reason);
    this.#side?.leave(reason);
    this.#options.seat.close();
  }

  async #enter(where: 'hall' | 'members'): Promise<void> {
    const { rendezvous, loadMembers, seat } = this.#options;
    let side: RoomEntry | HallEntry<View>;
    if (where === 'hall' && rendezvous.via === 'server') {
      if (this.#hasLeft) return;
      side = new HallEntry({ ...this.#options, url: rendezvous.url }, (event) => {
        if (side !== this.#side) return;
        this.#onEvent(side, event);
        if (event.type === 'inHall') this.groups.follow(groupChannelInHall(event.handle.guest));
      });
    } else {
      const code = await loadMembers();
      if (!code || this.#hasLeft) return;
      const { platform, activities } = code;
      const options = {
        ...this.#options,
        platform,
        activities,
        code: seat.room || null,
        group: null,
      };
      side = code.roomEntryOf(options, (event) => {
        if (side !== this.#side) return;
        this.#onEvent(side, event);
        if (event.type === 'inside') this.groups.follow(code.groupChannelOverLink(event.handle));
      });
    }
    this.#side = side;
    await side.start();
  }

  #onEvent(side: RoomEntry | HallEntry<View>, event: RoomSideEvent<View>): void {
    this.#emit(event);
    if (event.type === 'signaling' && ['waiting', 'connected'].includes(event.state.state))
      this.groups.setKeptOut(event.state.state === 'waiting');
    if (event.type !== 'moved' || this.#hasLeft) return;
    this.#side = null;
    this.groups.follow(null);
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
