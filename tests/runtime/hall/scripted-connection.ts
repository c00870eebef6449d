/** A script's key and its connection to a real server, from which a `HallGuest` can be made. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import { createIdentitySigner, type Identity } from '#runtime/room/seats/identity.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { nodeSocketOpener } from '../../signaling/node-socket.ts';
import { createIdentity } from '../../setup/identities.ts';

export interface ScriptedConnection {
  readonly identity: Identity;
  readonly connection: SignalingClient;
  enter(): void;
}

export interface ScriptedRoomAddress {
  /** Of the server, without a final slash. */
  readonly url: string;
  readonly code: string;
  readonly founder: MemberId;
  /** That of the room's pages. A script is not built, and has none of its own. */
  readonly version: string;
}

export async function openScriptedConnection(
  name: string,
  place: ScriptedRoomAddress,
): Promise<ScriptedConnection> {
  const { url, code, founder, version } = place;
  const identity = createIdentity(browserThreadPlatform);
  const address = url.replace(/^http/, 'ws') + signalingSocketPath;
  const open = nodeSocketOpener(address);
  const withVersion = (text: string): string =>
    text.replace(/"version":"[^"]*"/, `"version":"${version}"`);
  const connection = new SignalingClient({
    random: Math.random,
    open: (entry, events) => {
      const socket = open(entry, events);
      return {
        send: (message) =>
          socket.send(typeof message === 'string' ? withVersion(message) : message),
        close: () => socket.close(),
      };
    },
    member: { id: identity.id, publicKey: bytesToHex(identity.publicKey), name },
    signer: await createIdentitySigner(browserThreadPlatform, identity),
    clock: new PlainClock(),
    policy: () => null,
  });
  return { identity, connection, enter: () => connection.enter({ type: 'join', code, founder }) };
}
