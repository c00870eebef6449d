/**
 * Runs a tab in its group's room. The tab applies the orders of the big room's facilitators itself, so it need not
 * trust the group's first member.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { defaultProtocol, type RoomProtocolName } from '#protocols/registry.ts';
import { initialOpenDoor } from '#signaling/rules/signed-policy.ts';
import { initialRoomConfig, type SignedRoomConfig } from '#runtime/room/config/room-config.ts';
import {
  RoomEntry,
  type RoomEntryOptions,
  type MemberEntryEvent,
} from '#runtime/room/entry/room-entry.ts';
import { protocolNameSchema } from '#runtime/membership/genesis.ts';
import { MemberDirectory } from '#runtime/room/member-directory.ts';
import { Moderation } from '#runtime/room/moderation/moderation.ts';
import { noModeration } from '#runtime/room/moderation/moderation-config.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { GroupMembership } from '#runtime/room/split/handles.ts';
import { GroupCoordinator } from './coordinator.ts';
import { RolePlayer } from './experiments/role-player.ts';
import { GroupHealer } from './healer.ts';
import type { GroupOrder, GroupPlace, GroupReport } from '#runtime/hall/group-messages.ts';
import { GroupReporter } from './reporter.ts';
import { isAllowedInGroup } from './rules.ts';
import { GroupStarter } from './starter.ts';

const tickMs = 500;

/** Creates a member's entry into the big room or a group's room, with the coordinator that each room has. */
export const roomEntryOf = (
  options: RoomEntryOptions,
  emit: (event: MemberEntryEvent) => void,
): RoomEntry =>
  new RoomEntry(options, emit, (session, hall) => new GroupCoordinator(session, hall));

export interface GroupEntryHost {
  readonly order: GroupOrder;
  readonly place: GroupPlace;
  isCoordinatorHere(): boolean;
  onInside(handle: JoinedRoom): void;
  /** Called after each new report. It is not throttled in a hidden page. */
  onTick(): void;
}

export class GroupEntry implements GroupMembership {
  place: GroupPlace;
  order: GroupOrder;
  readonly protocol: RoomProtocolName;
  readonly moderation: Moderation;
  readonly room: RoomEntry;
  /** The newest report for the coordinator; `null` until the tab is in the group's room. */
  report: GroupReport | null = null;
  /** Plays this tab's roles in an experiment; `null` until the tab is in the group's room. */
  player: RolePlayer | null = null;
  readonly #host: GroupEntryHost;
  /** A stub of the big room, with only the fields that {@link Moderation} reads. */
  readonly #bigRoom = {
    roomConfig: initialRoomConfig(''),
    door: initialOpenDoor,
    facilitators: [],
    members: new MemberDirectory(),
  };
  /** The names of the group's members. Former members stay, because the log still has their commands. */
  readonly #names = new Map<MemberId, string>();
  #heals: number;

  constructor(options: Omit<RoomEntryOptions, 'code' | 'group'>, host: GroupEntryHost) {
    const { code, founder, protocol } = host.place;
    this.#host = host;
    this.place = host.place;
    this.order = host.order;
    this.#heals = host.order.heals;
    this.protocol = v.is(protocolNameSchema, protocol) ? protocol : defaultProtocol;
    this.moderation = new Moderation(this.#bigRoom);
    this.#moderate();
    // Ignore admission events. The group's untrusted founder controls this room's door, but only the big room may
    // remove a person.
    this.room = roomEntryOf(
      { ...options, code, founder, wantsSeat: true, group: this },
      (event) => {
        if (event.type === 'inside') this.#onInside(event.handle);
      },
    );
  }

  get members(): readonly MemberId[] {
    return this.place.members.map(({ id }) => id);
  }

  isCoordinatorHere(): boolean {
    return this.#host.isCoordinatorHere();
  }

  allows(config: SignedRoomConfig): boolean {
    return isAllowedInGroup(config, this);
  }

  obey(order: GroupOrder, place: GroupPlace): void {
    if (isSame([order, place], [this.order, this.place])) return;
    const before = this.members;
    this.order = order;
    this.place = place;
    this.#moderate();
    if (!isSame(before, this.members)) this.room.reviewLinks();
  }

  /**
   * Copies names and removals from the big room. An identity without a name there gets a generated one, so that the
   * group's founder cannot display arbitrary text through the roster.
   */
  #moderate(): void {
    for (const { id, name } of this.place.members) this.#names.set(id, name);
    const given = [...this.#names].map(([id, name]) => ({ id, name }));
    const moderation = { ...noModeration, given, drawn: [], hidden: [...this.order.hidden] };
    this.#bigRoom.roomConfig = { ...this.#bigRoom.roomConfig, moderation };
    this.#bigRoom.door = { ...initialOpenDoor, removed: [...this.place.removed] };
  }

  #onInside(handle: JoinedRoom): void {
    const { session } = handle;
    const reporter = new GroupReporter(handle);
    const healer = new GroupHealer(handle, reporter);
    const starter = session.id === session.founder ? new GroupStarter(handle, this, healer) : null;
    const player = new RolePlayer(handle, this, reporter);
    this.player = player;
    this.#host.onInside(handle);
    repeatOnClock(session.clock, tickMs, () => {
      this.#enforce(handle, healer);
      healer.tick(tickMs);
      starter?.tick();
      player.tick(tickMs);
      const healing = healer.outcome && { heals: this.#heals, hasFailed: healer.outcome.hasFailed };
      this.report = {
        ...reporter.report(player),
        ...(healing && { healing }),
      };
      this.#host.onTick();
    });
  }

  #enforce({ session, bots }: JoinedRoom, healer: GroupHealer): void {
    const { heals, lies } = this.order;
    if (!lies) for (const member of bots.sessions) member.controls.stopLying();
    if (heals !== this.#heals) healer.heal();
    this.#heals = heals;
    // Keep the automatic writes from going idle, because the wall shows whether the cluster commits.
    const { idle } = session.writer;
    if (this.isCoordinatorHere() && !idle.isRecent('anything')) idle.note();
  }
}
