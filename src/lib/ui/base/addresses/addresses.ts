/** The addresses of this page, its signaling server and its rooms. */
import {
  parseRendezvous,
  type Rendezvous,
  type RendezvousOutcome,
  type PeerServerConfig,
  peerServerConfigSchema,
} from '#runtime/room/entry/rendezvous.ts';
import * as v from 'valibot';
import type { LanAddress } from '#signaling/rules/lan-address.ts';
import { parseRoomCode } from '#signaling/rules/messages.ts';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { iceParameter, peerServerNamedBy, queryOf, serverParameter } from './peer-server-params.ts';

type Page = Pick<PagePlatform, 'href'>;

/** The room that a link leads to. */
export interface RoomLink {
  readonly code: string;
  /**
   * The founder's id, or `null` if only the code is known. With an id, the tab enters only that founder's room, and the
   * server does not rate-limit the attempt.
   */
  readonly founder: MemberId | null;
}

/** The query parameter for the founder's id. It is short, because a longer URL makes a denser QR code. */
const founderParameter = 'f';

const deviceParameter = 'device';

/** The address of the signaling server that belongs to this page's server. */
export function signalUrl(page: Page): string {
  const url = new URL('signal', pageUrl(page));
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url.href;
}

/** Chooses the signaling service of a room: the PeerServer `place`, or the page's own server if `place` is `null`. */
export function rendezvousFor(
  page: Page,
  place: PeerServerConfig | null,
  stunHost: () => string = () => '',
): RendezvousOutcome | { ok: true; rendezvous: Rendezvous } {
  if (place !== null) return parseRendezvous(place, pageUrl(page));
  return { ok: true, rendezvous: { via: 'server', url: signalUrl(page), stunHost } };
}

/** The part of the page's address after `#` that leads into a room, or to a screen that watches it. */
export function roomHash(
  { code, founder }: RoomLink,
  place: PeerServerConfig | null,
  route: 'r' | 'watch' = 'r',
): string {
  const founderQuery = founder === null ? {} : { [founderParameter]: founder };
  return `#/${route}/${code}${peerServerQuery(place, founderQuery)}`;
}

/** Builds a query string, with its `?`, from the parameters `first` and the PeerServer `place`. It may be empty. */
function peerServerQuery(place: PeerServerConfig | null, first: Record<string, string>): string {
  const query = new URLSearchParams(first);
  if (place !== null) query.set(serverParameter, place.server);
  if (place !== null && place.ice !== '') query.set(iceParameter, place.ice);
  return `?${query}`.replace(/\?$/, '');
}

/** The founder's id in an invitation, or in its part after `#`; `null` if it has none. */
export function parseFounderId(invitation: string): MemberId | null {
  // Drop trailing punctuation: a link pasted from a sentence may end with a full stop.
  const [founder = ''] = /^\w*/.exec(queryOf(invitation).get(founderParameter) ?? '') ?? [];
  return isMemberId(founder) ? founder : null;
}

/** The PeerServer in an invitation, or in its part after `#`; `null` for the page's own server. */
export function parsePeerServerParams(invitation: string): PeerServerConfig | null {
  const place = v.safeParse(peerServerConfigSchema, peerServerNamedBy(invitation));
  return place.success ? place.output : null;
}

/** The scheme that browsers add by themselves: `https://` before a name without a port, and `http://` before an IPv4 address. */
const impliedScheme = /^https:\/\/(?![\d.]+\/|[^/]*:)|^http:\/\/(?=[\d.]+[:/])/;

/**
 * The shortest address that a person can type to follow an invitation. A room without a PeerServer is on our own server,
 * which knows `ADDRESS/CODE`. Any other room may be on a static host, and needs the page's route and the PeerServer.
 */
export function typedAddressOf(invitation: string): string {
  const server = queryOf(invitation).get(serverParameter);
  const address =
    server === null
      ? invitation.replace(/[^/]*#\/r\/(\w+).*/, '$1')
      : invitation.replace(/(#[^?]*)\?.*/, '$1') + peerServerQuery({ server, ice: '' }, {});
  return address.replace(impliedScheme, '');
}

/** The invitation link for a second device of the founder, with the code that it must send. */
export const pairingUrl = (invitation: string, code: string): string =>
  `${invitation}${invitation.includes('?') ? '&' : '?'}${deviceParameter}=${code}`;

/** The code for a second device in a link, or in its part after `#`; `null` if it has none. */
export const parseDeviceCode = (link: string): string | null =>
  parseRoomCode(new URLSearchParams(link.split('?')[1]).get(deviceParameter) ?? '');

export const withoutDeviceCode = (link: string): string =>
  link.replace(new RegExp(`[?&]${deviceParameter}=[^&]*$`), '');

/** Returns the invitation link in `pasted` if it points to another site. `own` lists this page's addresses. */
export function findOtherSiteInvitation(own: readonly string[], pasted: string): string | null {
  const [link = null] = /https?:\/\/\S+?#\/r\/\S+/i.exec(pasted) ?? [];
  return link === null || own.some((url) => link.startsWith(`${url}#`)) ? null : link;
}

/** This page's URL at another address of its server. */
export const pageUrlAt = (page: Page, { url, kind }: LanAddress): string =>
  kind === 'public' ? url : new URL(url).origin + new URL(page.href()).pathname;

/** Whether `url` works on this machine only. Others need another address. */
export const isLocalhostUrl = (url: string): boolean =>
  /^(.+\.)?localhost$|^127\.|^\[::1\]$|^0\.0\.0\.0$/.test(new URL(url).hostname);

/** Whether `url` probably works from any network: it has https, and a name that is not local. */
export function seemsPublic(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'https:' && !/^[\d.]+$|^\[|^localhost$|\.local$/.test(hostname);
}

/** The address of the page, without its query and its hash. */
export function pageUrl(page: Page): string {
  return page.href().replace(/[#?].*$/, '');
}
