/** Finds a request's client address for rate limiting, also behind trusted proxies. */
import type { IncomingMessage } from 'node:http';
import { BlockList, isIP } from 'node:net';
import { rateLimitKeyOfAddress } from '../rules/token-bucket.ts';

/** Whether the other end of a TCP connection is a proxy of the operator. */
export type ProxyPredicate = (remote: string | undefined) => boolean;

export const trustNoProxy: ProxyPredicate = () => false;

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** A predicate that matches the IP addresses and CIDR ranges in `entries`; `null` if an entry is invalid. */
function networkMatcher(entries: readonly string[]): ProxyPredicate | null {
  const list = new BlockList();
  for (const entry of entries) {
    const [, address = '', prefix] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(entry) ?? [];
    const bits = isIP(address) === 6 ? 128 : 32;
    if (isIP(address) === 0 || Number(prefix ?? bits) > bits) return null;
    list.addSubnet(address, Number(prefix ?? bits), familyOf(address));
  }
  return (remote = '') => isIP(remote) !== 0 && list.check(remote, familyOf(remote));
}

const loopback = ['127.0.0.0/8', '::1'];

/**
 * Parses PROXIES, such as `10.0.0.7,172.17.0.0/16`. Without entries, only this machine is trusted.
 *
 * @returns the predicate, or an error message
 */
export function parseProxies(text: string | undefined): ProxyPredicate | string {
  const named = (text ?? '').split(/[\s,]+/).filter(Boolean);
  return (
    networkMatcher(named.length > 0 ? named : loopback) ??
    'PROXIES is a list of addresses or networks, such as 10.0.0.7,172.17.0.0/16.'
  );
}

/**
 * The address whose limits a request counts against. A proxy names it in the last entry of `X-Forwarded-For`. The
 * client may have written the entries before it, or the whole header if it does not come through a proxy.
 */
export function clientAddressOf(
  { headers, socket }: IncomingMessage,
  isProxy: ProxyPredicate,
): string {
  const forwarded = isProxy(socket.remoteAddress) ? String(headers['x-forwarded-for']) : '';
  const last = forwarded.slice(forwarded.lastIndexOf(',') + 1).trim();
  return rateLimitKeyOfAddress(isIP(last) === 0 ? socket.remoteAddress : last);
}

const isLoopback = networkMatcher(loopback) ?? trustNoProxy;

/** Whether `host`, a name with or without a port, leads to this machine whatever DNS says. */
export const hasLoopbackName = (host: string): boolean =>
  /^(([\w-]+\.)*localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])(:\d+)?$/i.test(host);

/**
 * Whether a request seems to come directly from this machine. It rules out proxies and DNS rebinding. It does not rule out
 * the visitor of a TCP forward, so on the page's port it must guard no secret.
 */
export const isLocalRequest = ({ headers, socket }: IncomingMessage): boolean =>
  isLoopback(socket.remoteAddress) &&
  headers['x-forwarded-for'] === undefined &&
  hasLoopbackName(headers.host ?? '');
