/** A script's key and its connection to a real server, from which a `HallGuest` can be made. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { signalPath } from '#signaling/rules/messages.ts';
import { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import { createIdentity, createSigner, type Identity } from '#runtime/room/seats/identity.ts';
import { PlainClock } from '#runtime/tab/clock.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { overNodeSocket } from '../../signaling/node-line.ts';

export interface ScriptedLine {
  readonly identity: Identity;
  readonly line: SignalingClient;
  enter(): void;
}

export interface ScriptedPlace {
  /** Of the server, without a final slash. */
  readonly url: string;
  readonly code: string;
  readonly founder: MemberId;
  /** That of the room's pages. A script is not built, and has none of its own. */
  readonly version: string;
}

export async function scriptedLine(name: string, place: ScriptedPlace): Promise<ScriptedLine> {
  const { url, code, founder, version } = place;
  const identity = createIdentity(browserThread);
  const address = url.replace(/^http/, 'ws') + signalPath;
  const open = overNodeSocket(address);
  const withVersion = (text: string): string =>
    text.replace(/"version":"[^"]*"/, `"version":"${version}"`);
  const line = new SignalingClient({
    open: (entry, events) => {
      const socket = open(entry, events);
      return {
        send: (message) =>
          socket.send(typeof message === 'string' ? withVersion(message) : message),
        close: () => socket.close(),
      };
    },
    member: { id: identity.id, publicKey: bytesToHex(identity.publicKey), name },
    signer: await createSigner(browserThread, identity),
    clock: new PlainClock(),
    order: () => null,
  });
  return { identity, line, enter: () => line.enter({ type: 'join', code, founder }) };
}
