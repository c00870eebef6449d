/** Whose limits a request counts against, and which proxies may say so. */
import type { IncomingMessage } from 'node:http';
import { BlockList, isIP } from 'node:net';
import { rateLimitKeyOfAddress } from '../rules/token-bucket.ts';

/** Whether the other end of a TCP connection is a proxy of the operator. */
export type ProxyPredicate = (remote: string | undefined) => boolean;

export const trustNoProxy: ProxyPredicate = () => false;

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** Tests for the addresses and networks in `entries`, such as `10.0.0.0/8`; `null` if one is neither. */
function networksOf(entries: readonly string[]): ProxyPredicate | null {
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
 * `10.0.0.7,172.17.0.0/16`: where the operator's proxies connect from. If the text is empty: from this machine.
 *
 * @returns the test, or a sentence about what is wrong
 */
export function parseProxies(text: string | undefined): ProxyPredicate | string {
  const named = (text ?? '').split(/[\s,]+/).filter(Boolean);
  return (
    networksOf(named.length > 0 ? named : loopback) ??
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

const comesFrom = (entries: readonly string[]) => {
  const includes = networksOf(entries) ?? trustNoProxy;
  return ({ headers, socket }: IncomingMessage): boolean =>
    headers['x-forwarded-for'] === undefined && includes(socket.remoteAddress);
};

const comesFromLoopback = comesFrom(loopback);
const loopbackHost = /^(([\w-]+\.)*localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])(:\d+)?$/i;

/**
 * Whether a request comes from this machine, and not through a proxy on it. A tunnel adds no header, and neither does
 * a foreign page whose name resolves to this machine, but both name another host.
 */
export const isLocalRequest = (request: IncomingMessage): boolean =>
  comesFromLoopback(request) && loopbackHost.test(request.headers.host ?? '');

/** Whether a request comes from a private network (RFC 1918, RFC 4193), and not through a proxy in it. */
export const isPrivateRequest = comesFrom([
  ...loopback,
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  'fc00::/7',
]);
