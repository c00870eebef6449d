/** The STUN and TURN servers that tabs get for their RTCPeerConnections. */
import { createHmac } from 'node:crypto';
import * as v from 'valibot';
import type { Middleware, Tab } from '../hub.ts';
import { findRoom } from '../rules/directory.ts';
import { iceServersSchema, type IceServers } from '../rules/messages.ts';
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

/** The limit on configured ICE servers. A message holds eight, and one is reserved for our own STUN server. */
const serversMax = 7;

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
  const result = v.safeParse(iceServersSchema, given);
  if (!result.success || result.output.length > serversMax) {
    return `ICE_SERVERS is no list of at most ${serversMax} { urls, username?, credential? }.`;
  }
  const stun = result.output.filter(({ urls }) => /^stuns?:./.test(urls));
  const turn = result.output.filter(({ urls }) => /^turns?:./.test(urls));
  if (stun.length + turn.length < result.output.length) {
    return 'Each of ICE_SERVERS begins with stun:, stuns:, turn: or turns:.';
  }
  return turnProblem(turn, secret) ?? { stun: stun.map(({ urls }) => ({ urls })), turn, secret };
}

function turnProblem(turn: IceServers, secret: string): string | null {
  if (secret === '') {
    const havePasswords = turn.every(({ username, credential }) => username && credential);
    return havePasswords ? null : 'The TURN server of ICE_SERVERS needs TURN_SECRET.';
  }
  if (turn.length === 0) return 'TURN_SECRET needs a TURN server in ICE_SERVERS.';
  if (turn.some(({ username, credential }) => username || credential)) {
    return 'With TURN_SECRET, ICE_SERVERS must have no username and no credential.';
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
