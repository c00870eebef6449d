/** The servers that an invitation names. The page says who they are before it contacts them, and before the app loads. */
import { iceHostOf } from '#signaling/rules/ice-address.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';

/** Query parameters of an invitation to a room with a PeerServer. */
export const serverParameter = 'peers';
export const iceParameter = 'ice';

export const queryOf = (invitation: string): URLSearchParams =>
  new URLSearchParams(/#[^?\s]*\?(\S*)/.exec(invitation)?.[1] ?? '');

/** The PeerServer in an invitation, unchecked. Its `server` is empty if the invitation names none. */
export function peerServerNamedBy(invitation: string): PeerServerConfig {
  const query = queryOf(invitation);
  return { server: query.get(serverParameter) ?? '', ice: query.get(iceParameter) ?? '' };
}

/** The hosts of a PeerServer and of its STUN and TURN servers, without the site of the URL `page`. */
export function peerServerHostsOf({ server, ice }: PeerServerConfig, page: string): string[] {
  if (server === '') return [];
  try {
    const hosts = [new URL(server, page).host, ...ice.split(',').map(iceHostOf)];
    return [...new Set(hosts)].filter((host) => host !== '' && host !== new URL(page).host);
  } catch {
    // No room opens with such an address.
    return [];
  }
}

/** The hosts of `servers` that are not among those of `ownUrls`. */
export function foreignIceHostsOf(
  servers: readonly RTCIceServer[],
  ownUrls: readonly string[],
): readonly string[] {
  const own = ownUrls.map((url) => new URL(url).hostname);
  const hosts = servers.flatMap(({ urls }) => urls).map(iceHostOf);
  return [...new Set(hosts)].filter((host) => !own.includes(host));
}
