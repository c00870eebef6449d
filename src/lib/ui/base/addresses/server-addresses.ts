/** Asks the page's host whether it is a Synod server, and at which addresses other devices reach it. */
import * as v from 'valibot';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { isTemporaryFailure } from '#runtime/version/retry.ts';
import {
  lanAddressSchema,
  loopbackAnswerSchema,
  loopbackHeader,
  type LanAddress,
} from '#signaling/rules/lan-address.ts';
import { isLocalhostUrl, pageUrl } from './addresses.ts';

type Page = Pick<PagePlatform, 'href' | 'fetch' | 'isFromSynodServer'>;

/** Timeouts in ms. If a network drops all packets, a request hangs for minutes. */
const timeoutMs = { site: 20_000, loopback: 5_000, isUp: 3_000 };

/** The answer of a Synod server. */
export interface ServerAnswer {
  /** The addresses that it tells everybody. */
  readonly addresses: readonly LanAddress[];
  /** The value of {@link loopbackHeader}; empty without one. */
  readonly loopback: string;
}

/**
 * A tunnel can answer like any static host, with 404 or with a page of its own. So a page that a Synod server has served
 * never takes its host for a static one, and never falls back to the public PeerServer.
 */
export async function askServer(
  page: Page,
  withinMs: number = timeoutMs.site,
): Promise<ServerAnswer | 'no answer' | 'static host'> {
  const answer = await page.fetch(new URL('addresses', pageUrl(page)), withinMs).catch(() => null);
  if (!answer || isTemporaryFailure(answer.status)) return 'no answer';
  const listed: unknown = await answer.json().catch(() => null);
  if (answer.status !== 200 || !Array.isArray(listed))
    return page.isFromSynodServer() ? 'no answer' : 'static host';
  return {
    addresses: listed.filter((address) => v.is(lanAddressSchema, address)),
    loopback: answer.headers.get(loopbackHeader) ?? '',
  };
}

/**
 * The addresses that suit an invitation better than the page's own, best first; `null` if the server's loopback port does
 * not answer. Only a page at `localhost` asks that port, so no browser asks for a permission to use the local network.
 */
export async function fetchLanAddresses(
  page: Page,
  { addresses, loopback }: ServerAnswer,
): Promise<readonly LanAddress[] | null> {
  const [, id = '', port, tlsPort] = /^(\S+) (\d+)(?: (\d+))?$/.exec(loopback) ?? [];
  if (port === undefined || !isLocalhostUrl(page.href())) return addresses;
  const found = await askLoopback(page, `http://127.0.0.1:${port}`, id);
  if (found !== null || tlsPort === undefined) return found;
  // WebKit lets no https page use http. The certificate is known to be accepted only for the page's own name.
  return askLoopback(page, `https://${new URL(page.href()).hostname}:${tlsPort}`, id);
}

async function askLoopback(page: Page, origin: string, id: string): Promise<LanAddress[] | null> {
  try {
    const answer = await page.fetch(new URL('/addresses', origin), timeoutMs.loopback);
    const found = v.parse(loopbackAnswerSchema, await answer.json());
    // Behind a forward, the server is on another machine, and this port may belong to any program.
    return found.id === id ? found.addresses : null;
  } catch {
    return null;
  }
}

/** Whether the page's own Synod server answers a plain request now. That says nothing about its WebSocket. */
export const isOwnServerUp = async (page: Page): Promise<boolean> =>
  typeof (await askServer(page, timeoutMs.isUp)) !== 'string';

/** The host at which a page at `localhost` reaches its server's STUN server, which has only IPv4; empty if there is none. */
export const stunHostOf = (addresses: readonly LanAddress[]): string =>
  addresses
    .filter(({ kind }) => kind !== 'public')
    .map(({ url }) => new URL(url).hostname)
    .find((host) => !host.startsWith('[')) ?? '';
