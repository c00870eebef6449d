/** Parses the server's flags and environment variables. src/docs/hosting.md explains each. */
import { parseArgs } from 'node:util';
import { parseRoomCodeFirstLetters } from '../rules/room-code.ts';
import { roomCodeAlphabet } from '../rules/messages.ts';
import { trustNoProxy, parseProxies, type ProxyPredicate } from './client-address.ts';
import { parseIceConfig, type IceConfig } from './ice.ts';
import { parseOriginRule, type OriginRule } from './origin.ts';
import { parsePublicUrl } from './public-url.ts';
import { defaultStunPort } from './stun.ts';
import type { TlsFiles } from './tls.ts';
import { isInstalled, resolveTypedPath, startCommand } from '../invocation.ts';

export interface ServerOptions {
  /** The port to listen on; `undefined` for the first free port from 3000. */
  readonly port: number | undefined;
  /** The address to listen on; `undefined` for all addresses. */
  readonly host: string | undefined;
  /** Where guests reach this server through a tunnel or a forwarded port; `undefined` without one. */
  readonly publicUrl: URL | undefined;
  /** The UDP port of the built-in STUN server; `null` turns that server off. */
  readonly stunPort: number | null;
  /** The certificate and key files for HTTPS; `null` to serve plain HTTP. */
  readonly tls: TlsFiles | null;
  /** Where to serve metrics and counts; `null` for nowhere. */
  readonly metrics: { readonly port: number; readonly host: string } | null;
  readonly json: boolean;
  readonly isProxy: ProxyPredicate;
  readonly origins: OriginRule;
  readonly ice: IceConfig;
  readonly firstLetters: string;
  /** The Redis URL; empty for a single process. */
  readonly bus: string;
}

export const serverUsage = `Usage: ${startCommand}${isInstalled ? '' : ' --'} [options]

${isInstalled ? 'Serves the page' : 'Builds the page if needed, and serves it'} with the signaling server in one process.

  --port 4000          by default, the first free port from 3000 (or PORT)
  --host 10.0.0.5      by default, all addresses
  --public-url URL     the address of a tunnel or a forwarded port, for invitations
  --cert F --key F     serves https with this certificate and its key
  --stun-port 3479     the UDP port of its STUN server; by default 3478
  --no-stun            runs no STUN server
  --behind-proxy       trusts X-Forwarded-For from this machine, or from PROXIES
  --metrics-port 9464  serves /metrics and the counts of /health at this port (or METRICS_PORT)
  --metrics-host IP    the address of that port; by default 127.0.0.1 (or METRICS_HOST)
  --log json           one JSON object a line, instead of sentences

src/docs/hosting.md explains ORIGINS, ICE_SERVERS, TURN_SECRET, SIGNALING_BUS and ROOM_LETTERS.`;

function parseFlags(args: string[]) {
  const text = { type: 'string' } as const;
  const isSet = { type: 'boolean' } as const;
  const options = {
    port: text,
    host: text,
    'public-url': text,
    'stun-port': text,
    'no-stun': isSet,
    cert: text,
    key: text,
    'metrics-port': text,
    'metrics-host': text,
    log: text,
    'behind-proxy': isSet,
  };
  try {
    return parseArgs({ args, options }).values;
  } catch {
    return null;
  }
}

const isPort = (text: string): boolean => /^\d*$/.test(text) && Number(text) <= 65_535;

const notAPort = 'A port is a number from 0 to 65535.';

function parseMetrics(port = '', host = ''): ServerOptions['metrics'] | string {
  if (port === '') return host === '' ? null : '--metrics-host needs --metrics-port.';
  return isPort(port) ? { port: Number(port), host: host || '127.0.0.1' } : notAPort;
}

/** @returns the options, or an error message */
export function parseServerOptions(args: string[], env: NodeJS.ProcessEnv): ServerOptions | string {
  const given = parseFlags(args);
  if (!given) return serverUsage;
  const { port = env['PORT'] ?? '', 'stun-port': stunPort = '', cert, key, log = 'words' } = given;
  if (log !== 'words' && log !== 'json') return serverUsage;
  if (!isPort(port) || !isPort(stunPort)) return notAPort;
  const metrics = parseMetrics(
    given['metrics-port'] ?? env['METRICS_PORT'],
    given['metrics-host'] ?? env['METRICS_HOST'],
  );
  if (typeof metrics === 'string') return metrics;
  if ((cert === undefined) !== (key === undefined)) return 'https needs both --cert and --key.';
  if (env['PROXIES'] && !given['behind-proxy']) return 'PROXIES needs --behind-proxy.';
  const isProxy = given['behind-proxy'] ? parseProxies(env['PROXIES']) : trustNoProxy;
  if (typeof isProxy === 'string') return isProxy;
  const { 'public-url': publicText } = given;
  const publicUrl = publicText === undefined ? undefined : parsePublicUrl(publicText);
  if (typeof publicUrl === 'string') return publicUrl;
  const origins = parseOriginRule(env['ORIGINS'], publicUrl);
  if (typeof origins === 'string') return origins;
  const ice = parseIceConfig(env['ICE_SERVERS'], env['TURN_SECRET']);
  if (typeof ice === 'string') return ice;
  const firstLetters = parseRoomCodeFirstLetters(env['ROOM_LETTERS']);
  if (firstLetters === null) return `ROOM_LETTERS are some of ${roomCodeAlphabet}.`;
  const bus = env['SIGNALING_BUS'] ?? '';
  if (bus !== '' && !/^rediss?:\/\/./.test(bus)) {
    return 'SIGNALING_BUS is an address such as redis://127.0.0.1:6379.';
  }
  return {
    port: port === '' ? undefined : Number(port),
    host: given.host,
    publicUrl,
    stunPort: given['no-stun'] ? null : Number(stunPort || defaultStunPort),
    tls:
      cert === undefined || key === undefined
        ? null
        : { cert: resolveTypedPath(cert), key: resolveTypedPath(key) },
    metrics,
    json: log === 'json',
    isProxy,
    origins,
    ice,
    firstLetters,
    bus,
  };
}
