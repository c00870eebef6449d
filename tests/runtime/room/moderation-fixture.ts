/** What moderation reads of a session, without links: members, a room config and a door. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { initialOpenDoor } from '#signaling/rules/signed-policy.ts';
import { initialRoomConfig } from '#runtime/room/config/room-config.ts';
import { MemberDirectory } from '#runtime/room/member-directory.ts';
import { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { ModerationChange } from '#runtime/room/moderation/moderation-config.ts';

export class ModerationFixture {
  roomConfig = initialRoomConfig('ABCDEF');
  door = initialOpenDoor;
  readonly facilitators = [];
  readonly members = new MemberDirectory();
  readonly moderation: Moderation = new Moderation(this);

  /** @param typed the names of those who are here, by id */
  constructor(typed: Readonly<Record<string, string>>) {
    for (const [id, name] of Object.entries(typed)) this.arrive(id as MemberId, name);
  }

  arrive(id: MemberId, name: string): void {
    this.members.note(id, { name, present: true });
  }

  order(change: ModerationChange): void {
    const { moderation } = this.roomConfig;
    this.roomConfig = { ...this.roomConfig, moderation: { ...moderation, ...change(moderation) } };
  }

  remove(id: MemberId): void {
    this.door = { ...this.door, removed: [...this.door.removed, id] };
  }

  namesOf(...ids: readonly MemberId[]): readonly string[] {
    return ids.map((id) => this.moderation.nameOf(id));
  }
}
