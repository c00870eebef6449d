/** The STUN and TURN servers that tabs get for their RTCPeerConnections. */
import { createHmac } from 'node:crypto';
import * as v from 'valibot';
import type { Middleware, Tab } from '../hub.ts';
import { findRoom } from '../rules/directory.ts';
import { isTurnServer, parseIceServer, quoteIceAddress } from '../rules/ice-servers.ts';
import { iceLimits, type IceServers } from '../rules/messages.ts';
import type { RoomIdentity } from '../rules/signed-policy.ts';

/** The STUN and TURN servers that the operator has configured. */
export interface IceConfig {
  /** STUN servers, which anybody may know. */
  readonly stun: IceServers;
  /** TURN servers, for members of rooms only. */
  readonly turn: IceServers;
  /** coturn's `static-auth-secret`. If it is empty, each TURN server has a fixed password. */
  readonly secret: string;
}

export const turnLimits = {
  /** How long a TURN credential is valid. This limits abuse after it leaks or after its member is removed. */
  lifetimeSeconds: 3_600,
  /** Members get a fresh credential this often, so that it does not expire while a phone sleeps. */
  renewEveryMs: 20 * 60_000,
  /** Any member can brute-force a short secret offline, using their own credential. */
  secretCharactersMin: 32,
} as const;

/** STUN and TURN servers travel in separate messages. One place among the former is for our own STUN server. */
const stunServersMax = iceLimits.serversMax - 1;

/** As TURN providers hand it out. Browsers ignore further fields too, such as the old `url`. */
const configSchema = v.array(
  v.object({
    urls: v.union([v.string(), v.pipe(v.array(v.string()), v.minLength(1))]),
    username: v.optional(v.string()),
    credential: v.optional(v.string()),
  }),
);

/**
 * @param text ICE_SERVERS: `[{"urls":"stun:stun.example:3478"},{"urls":"turn:turn.example:3478"}]`
 * @param secret TURN_SECRET
 * @returns the servers, or an error message
 */
export function parseIceConfig(text: string | undefined, secret = ''): IceConfig | string {
  let given: unknown;
  try {
    given = text ? JSON.parse(text) : [];
  } catch {
    return 'ICE_SERVERS is not JSON.';
  }
  const result = v.safeParse(configSchema, given);
  if (!result.success) {
    return 'ICE_SERVERS is no list of { urls, username?, credential? }, with one address or a list of addresses in urls.';
  }
  const stun: IceServers = [];
  const turn: IceServers = [];
  for (const { urls, ...login } of result.output) {
    for (const address of [urls].flat()) {
      const outcome = parseIceServer(address, login);
      if (!outcome.ok) return `In ICE_SERVERS, ${outcome.error}`;
      (isTurnServer(outcome.server) ? turn : stun).push(outcome.server);
    }
  }
  const surplus = stun[stunServersMax] ?? turn[iceLimits.serversMax];
  if (surplus) {
    return `In ICE_SERVERS, ${quoteIceAddress(surplus.urls)} is one too many: the limit is ${stunServersMax} STUN and ${iceLimits.serversMax} TURN addresses.`;
  }
  return turnProblem(turn, secret) ?? { stun, turn, secret };
}

function turnProblem(turn: IceServers, secret: string): string | null {
  if (secret === '') {
    const withoutLogin = turn.find(({ username }) => !username);
    if (!withoutLogin) return null;
    return `In ICE_SERVERS, ${quoteIceAddress(withoutLogin.urls)} needs TURN_SECRET, or a username and a credential.`;
  }
  if (turn.length === 0) return 'TURN_SECRET needs a TURN server in ICE_SERVERS.';
  const withLogin = turn.find(({ username }) => username);
  if (withLogin) {
    return `With TURN_SECRET, ${quoteIceAddress(withLogin.urls)} in ICE_SERVERS must have no username and no credential.`;
  }
  if (secret.length < turnLimits.secretCharactersMin) {
    return `TURN_SECRET needs ${turnLimits.secretCharactersMin} characters or more: try openssl rand -hex 32.`;
  }
  return null;
}

/**
 * The TURN servers for one member, with a credential that coturn checks by the shared secret alone (its `use-auth-secret`).
 * The user name is the time of expiry and a digest of `member`, by which coturn counts its quota.
 *
 * @param nowMs since 1970
 */
export function turnServersFor(
  { turn, secret }: IceConfig,
  member: string,
  nowMs: number,
): IceServers {
  if (secret === '') return turn;
  const user = createHmac('sha256', secret).update(member).digest('hex').slice(0, 16);
  const username = `${Math.floor(nowMs / 1_000) + turnLimits.lifetimeSeconds}:${user}`;
  const credential = createHmac('sha1', secret).update(username).digest('base64');
  return turn.map(({ urls }) => ({ urls, username, credential }));
}

/** Gives each member of a room TURN credentials before `joined`, and renews them. */
export function issueTurnCredentials(turnFor: (member: string) => IceServers): Middleware {
  const renewAt = new WeakMap<Tab, number>();
  return (next, { directory, tabs, platform }) => {
    const issue = (tab: Tab, room: RoomIdentity): void => {
      const member = findRoom(directory, room)?.membersByConnection.get(tab.id);
      if (!member) return;
      renewAt.set(tab, platform.now() + turnLimits.renewEveryMs);
      next.send(tab, { type: 'turn', iceServers: turnFor(member) });
    };
    return {
      send(tab, message) {
        if (Buffer.isBuffer(message)) return next.send(tab, message);
        if (message.type === 'joined') issue(tab, message);
        next.send(tab, message.type === 'welcome' ? { ...message, hasTurn: true } : message);
      },
      heartbeat() {
        next.heartbeat();
        for (const tab of tabs.values()) {
          if (tab.room && platform.now() >= (renewAt.get(tab) ?? 0)) issue(tab, tab.room);
        }
      },
    };
  };
}

const loopbackNames = ['localhost', '127.0.0.1', '[::1]'];

/**
 * Our own STUN server, at the address by which the tab reached us. A tab on this machine gets the network address
 * instead of `localhost`: a browser does not ask a loopback address from a network socket.
 *
 * @param host the request's header, a name with or without a port
 * @param lan the network address that the tab itself has named. Ours would reach the visitors of a forward too
 */
export function stunServersAt(
  port: number,
  host: string | undefined,
  lan: string | undefined,
): IceServers {
  const name = (host ?? '').replace(/:\d+$/, '');
  const reached = name === '' || loopbackNames.includes(name) ? lan : name;
  return reached === undefined ? [] : [{ urls: `stun:${reached}:${port}` }];
}
