/** Everybody who is in a live room, with or without a seat. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { DeviceReport } from '#runtime/room/entry/device-report.ts';
import { hasProvedKeyOverLink } from '#runtime/room/entry/guest-list.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { memberNameTag } from './untrusted/text-tags.ts';

export interface LobbyMember {
  readonly id: MemberId;
  readonly name: string;
  readonly mine: boolean;
  readonly facilitator: boolean;
  /** `a bot in Leo’s tab`; empty for a person. */
  readonly bot: string;
  /** Whether it takes a seat at the start; a screen without a seat does not. */
  readonly wantsSeat: boolean;
  /** Members it is linked with, by its own report. */
  readonly linkedWith: readonly MemberId[];
  /** The last report of its device; `null` before the first. */
  readonly device: DeviceReport | null;
  readonly link: LinkStatus | null;
  /** Whether it has ever proved its key to this page. Until then it gets no seat. */
  readonly hasLinked: boolean;
}

/** `a bot in Leo’s tab`; empty for people. */
export function describeBotHost({ roomConfig, id: own }: RoomSession, id: MemberId): string {
  const tab = roomConfig?.bots.find((bot) => bot.id === id)?.tab;
  if (tab === undefined) return '';
  return tab === own ? 'a bot in your tab' : `a bot in ${memberNameTag(tab)}’s tab`;
}

/** By peer. */
export function linksByPeer({ mesh, relays }: RoomSession): ReadonlyMap<MemberId, LinkStatus> {
  const needed = mesh.links().filter((link) => relays.needs(link));
  return new Map(needed.map((link) => [link.peer, link]));
}

export function lobbyMembersOf(session: RoomSession): readonly LobbyMember[] {
  const links = linksByPeer(session);
  return session.members.present().map(({ id, wantsSeat, linkedWith, device }) => ({
    id,
    name: memberNameTag(id),
    mine: id === session.id,
    facilitator: session.facilitators.includes(id),
    bot: describeBotHost(session, id),
    wantsSeat,
    linkedWith,
    device,
    link: links.get(id) ?? null,
    hasLinked: hasProvedKeyOverLink(session, id),
  }));
}
