/** Where the tabs of a room find each other: at the page's own server, or at any PeerServer. */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isTurnServer, parseIceServer, quoteIceAddress } from '#signaling/rules/ice-servers.ts';
import {
  iceLimits,
  roomCodeAlphabet,
  roomCodeLength,
  type IceServers,
} from '#signaling/rules/messages.ts';

/** A PeerServer as people enter it, and as invitations contain it. */
export const peerServerConfigSchema = v.strictObject({
  /** A URL, which may be relative to the page. */
  server: v.pipe(v.string(), v.minLength(1), v.maxLength(256)),
  /** STUN and TURN servers, separated by commas: `stun:host:port`, `turn:user:secret@host:port`. May be empty. */
  ice: v.pipe(v.string(), v.maxLength(512)),
});
export type PeerServerConfig = v.InferOutput<typeof peerServerConfigSchema>;

export type Rendezvous =
  | {
      readonly via: 'server';
      /** The `ws:` or `wss:` address of the signaling server. */
      readonly url: string;
      /** For a page at `localhost`, its machine's current LAN address; otherwise empty. */
      readonly stunHost?: () => string;
    }
  | {
      readonly via: 'peers';
      readonly place: PeerServerConfig;
      readonly server: URL;
      readonly iceServers: IceServers;
    };

export type RendezvousOutcome =
  | { readonly ok: true; readonly rendezvous: Extract<Rendezvous, { via: 'peers' }> }
  | { readonly ok: false; readonly error: string };

/** Validates a PeerServer's config. Relative addresses are resolved against `page`, the page's URL. */
export function parseRendezvous(place: PeerServerConfig, page: string): RendezvousOutcome {
  const server = urlOf(place.server, page);
  if (!server || !/^https?:$/.test(server.protocol)) {
    return { ok: false, error: 'A PeerServer has an address like https://peers.example/.' };
  }
  if (new URL(page).protocol === 'https:' && server.protocol === 'http:') {
    return {
      ok: false,
      error: 'This page came over https, so its PeerServer must have https too.',
    };
  }
  // PeerJS appends its own path.
  if (!server.pathname.endsWith('/')) server.pathname += '/';
  const iceServers = iceServersOf(place.ice);
  if (typeof iceServers === 'string') return { ok: false, error: iceServers };
  return { ok: true, rendezvous: { via: 'peers', place, server, iceServers } };
}

function urlOf(text: string, base: string): URL | null {
  try {
    return new URL(text, base);
  } catch {
    return null;
  }
}

const iceFormats =
  'STUN and TURN servers are written stun:host:port or turn:user:secret@host:port.';

/** The servers in the page's field, or an error message. */
function iceServersOf(text: string): IceServers | string {
  const found: IceServers = [];
  for (const address of text.split(',').filter((part) => part.trim() !== '')) {
    const outcome = parseIceServer(address);
    if (!outcome.ok) return `${outcome.error} ${iceFormats}`;
    if (isTurnServer(outcome.server) && !outcome.server.username) {
      return `${quoteIceAddress(address)} needs a user name and a password. ${iceFormats}`;
    }
    if (found.push(outcome.server) > iceLimits.serversMax) {
      return `${quoteIceAddress(address)} is one too many: the limit is ${iceLimits.serversMax} STUN and TURN servers.`;
    }
  }
  return found;
}

/**
 * The code of the room that `facilitator` opens without a server of ours. The tab that hosts signaling says who the
 * facilitator is, and the code lets everybody check that. The code has 29 bits: with hours of computing, an attacker
 * can find a key that fits somebody else's code.
 */
export function roomCodeOf(facilitator: MemberId): string {
  const digest = sha256(utf8ToBytes(`synod/room/1 ${facilitator}`));
  const view = new DataView(digest.buffer, digest.byteOffset);
  return Array.from(
    { length: roomCodeLength },
    (_, i) => roomCodeAlphabet[view.getUint32(4 * i) % roomCodeAlphabet.length],
  ).join('');
}
