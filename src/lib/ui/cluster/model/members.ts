/** Everybody who is in a live room, with or without a seat. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { DeviceReport } from '#runtime/room/entry/device-report.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import { describeBotHost } from '#runtime/cluster/seat-views.ts';

export interface LobbyMember {
  readonly id: MemberId;
  readonly name: string;
  readonly mine: boolean;
  readonly facilitator: boolean;
  /** Says where a bot runs: `a bot in Leo’s tab`. Empty for a person. */
  readonly bot: string;
  /** Whether the member wants a seat when the cluster starts, rather than only watching. */
  readonly wantsSeat: boolean;
  /** The peers to which this member reports having a link. */
  readonly linkedWith: readonly MemberId[];
  /** The latest report on the member's device; `null` if none has arrived yet. */
  readonly device: DeviceReport | null;
  readonly link: LinkStatus | null;
  /** Whether the member has ever proved its key to this page. Until then it gets no seat. */
  readonly hasLinked: boolean;
}

/** Says in whose tab a bot runs: `a bot in Leo’s tab`. Empty for a person. */
export function describeBot({ roomConfig, id: self }: ScreenSession, id: MemberId): string {
  const host = roomConfig?.bots.find((bot) => bot.id === id)?.tab;
  return host ? describeBotHost(host, { self, name: memberNameTag }) : '';
}

export function lobbyMembersOf(session: ScreenSession): readonly LobbyMember[] {
  const links = session.links.needed();
  return session.members.present().map(({ id, wantsSeat, linkedWith, device }) => ({
    id,
    name: memberNameTag(id),
    mine: id === session.id,
    facilitator: session.facilitators.includes(id),
    bot: describeBot(session, id),
    wantsSeat,
    linkedWith,
    device,
    link: links.get(id) ?? null,
    hasLinked: session.links.hasProvedKey(id),
  }));
}
