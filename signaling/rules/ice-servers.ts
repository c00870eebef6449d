/**
 * The one rule for the address of a STUN or TURN server, in ICE_SERVERS and in the page's field. A single address that a
 * browser refuses makes every `new RTCPeerConnection` throw. So the rule accepts only what RFC 7064 and RFC 7065 allow,
 * and the WebRTC specification too ("validate an ICE server URL"), and returns it in one spelling.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { iceAddressPattern } from './ice-address.ts';
import { iceLimits, type IceServers } from './messages.ts';

export type IceServer = IceServers[number];
type Login = Pick<IceServer, 'username' | 'credential'>;

/** `error` is a sentence that names the address and the cause. It has no user name and no password. */
export type IceServerOutcome =
  | { readonly ok: true; readonly server: IceServer }
  | { readonly ok: false; readonly error: string };

const hostPattern = /^(?:[\w.-]+|\[[\da-f:.]+\])$/i;

/** The start of an address without its login, as far as it looks like one. Anything after that may be a password. */
const harmlessPattern =
  /^(?:(?:stuns?|turns?):\/*|[a-z]+:\/\/)?(?:\[[\w:.%]*\]?|[\p{L}\p{N}_.-]*)(?::\d{1,5}(?![^?/#]))?(?:\?transport=[a-z]{0,4}\b)?/iu;

export const isTurnServer = ({ urls }: IceServer): boolean => urls.startsWith('turn');

/** An address as a message may show it, in quotes. */
export function quoteIceAddress(address: string): string {
  const text = address.trim().replace(/^((?:stuns?|turns?):\/*)?.*@/is, '$1');
  const shown = (harmlessPattern.exec(text)?.[0] ?? '').slice(0, 80);
  return `“${shown}${shown === text ? '' : '…'}”`;
}

/**
 * Checks one address, such as `turn:turn.example:3478?transport=tcp`. Browsers refuse `user:password@` in it, so that
 * becomes the server's login, in place of `login`. A STUN server gets none. The caller decides whether a TURN server may
 * lack one.
 */
export function parseIceServer(address: string, login: Login = {}): IceServerOutcome {
  const refuse = (cause: string): IceServerOutcome => ({
    ok: false,
    error: `${quoteIceAddress(address)} ${cause}.`,
  });
  const [, scheme, slashes, inlineLogin, host = '', port, query = ''] =
    iceAddressPattern.exec(address.trim()) ?? [];
  if (!scheme) return refuse('must begin with stun:, stuns:, turn: or turns:');
  if (slashes) return refuse(`must have no // after ${scheme}:`);
  if (!isHost(host) || (port?.includes(':') && /^[\da-f]*$/i.test(host))) {
    return refuse('needs a host: a name in ASCII, an IPv4 address, or an IPv6 address in [ ]');
  }
  if (port !== undefined && !isPort(port)) {
    return refuse('needs a port from 1 to 65535 after its host, and no path');
  }
  const urls = `${scheme}:${host}${port ? `:${Number(port)}` : ''}${query}`.toLowerCase();
  if (urls.length > iceLimits.urlCharactersMax) {
    return refuse(`is longer than ${iceLimits.urlCharactersMax} characters`);
  }
  if (!isTurnServer({ urls })) {
    if (query) return refuse('is a STUN server, which takes no ?transport= or other query');
    return { ok: true, server: { urls } };
  }
  if (!/^(\?transport=(udp|tcp))?$/i.test(query)) {
    return refuse('may end only with ?transport=udp or ?transport=tcp');
  }
  const { username = '', credential = '' } =
    inlineLogin === undefined ? login : splitLogin(inlineLogin);
  if (username === '' && credential === '') return { ok: true, server: { urls } };
  if (username === '' || credential === '') return refuse('needs both a user name and a password');
  if (utf8ToBytes(username).length > iceLimits.usernameBytesMax) {
    return refuse(`has a user name of more than ${iceLimits.usernameBytesMax} bytes`);
  }
  if (credential.length > iceLimits.credentialCharactersMax) {
    return refuse(`has a password of more than ${iceLimits.credentialCharactersMax} characters`);
  }
  return { ok: true, server: { urls, username, credential } };
}

function splitLogin(text: string): Login {
  const [username, ...rest] = text.split(':');
  return { username, credential: rest.join(':') };
}

const isPort = (text: string): boolean =>
  /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535;

/** The WebRTC specification reads the host as that of an https URL, which refuses `[:]` and `999.1.1.1`. */
function isHost(text: string): boolean {
  try {
    return hostPattern.test(text) && new URL(`https://${text}`).host !== '';
  } catch {
    return false;
  }
}
