/** The STUN and TURN servers that tabs are told to use for their RTCPeerConnections. */
import * as v from 'valibot';
import { iceServersSchema, type IceServers } from '../messages.ts';

/** Named by the environment: `ICE_SERVERS='[{"urls":"turn:turn.example:3478","username":"u","credential":"c"}]'`. */
export function iceServersOf(text: string | undefined): IceServers | string {
  if (text === undefined || text === '') return [];
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    return 'ICE_SERVERS is not JSON.';
  }
  const result = v.safeParse(iceServersSchema, given);
  return result.success
    ? result.output
    : 'ICE_SERVERS is no list of { urls, username?, credential? }.';
}

const ownNames = ['localhost', '127.0.0.1', '[::1]'];

/**
 * Our own STUN server, at the address by which the tab reached us. A tab on this machine gets the network address
 * instead of `localhost`: a browser does not ask a loopback address from a network socket.
 *
 * @param host the request's header, a name with or without a port
 */
export function stunAt(
  port: number,
  host: string | undefined,
  lan: string | undefined,
): IceServers {
  const name = (host ?? '').replace(/:\d+$/, '');
  const reached = name === '' || ownNames.includes(name) ? lan : name;
  return reached === undefined ? [] : [{ urls: `stun:${reached}:${port}` }];
}
