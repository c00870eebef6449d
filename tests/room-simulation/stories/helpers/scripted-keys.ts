/** A script with many keys. Each speaks the protocol of the hall, and never makes a link. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { hallContentSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import { signalingOverWebSocket } from '#runtime/room/entry/signaling-connection.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { SimulatedPage } from '../../world/page.ts';
import { sessionOf } from './screen.ts';
import { waitFor } from './story.ts';
import { createIdentity } from '../../../setup/identities.ts';

export interface ScriptedKey {
  readonly id: MemberId;
  readonly guest: HallGuest<HallView>;
  /** If the key is called, it stays on this connection, as a member without links. */
  readonly connection: SignalingClient;
  leave(): void;
}

/** Resolves when the host of the hall has greeted `count` new keys, whose names begin with `name`. */
export async function enterWithKeys(
  room: SimulatedRoom,
  name: string,
  count: number,
): Promise<readonly ScriptedKey[]> {
  const { founder, code } = sessionOf(room.founder);
  const browser = room.world.addBrowser(`script of ${name}`);
  const tab = { browser, notes: new Map(), href: '', isHidden: false, reload: () => undefined };
  const { platform } = new SimulatedPage(room.world, tab);
  const { clock, crypto, random } = platform;
  const keys = Array.from({ length: count }, (_, i): ScriptedKey => {
    const identity = createIdentity(platform);
    const { id, publicKey, secretKey } = identity;
    const signing = crypto.createSign(secretKey);
    const connection = new SignalingClient({
      open: signalingOverWebSocket(platform, ''),
      member: { id, name: `${name} ${i}`, publicKey: bytesToHex(publicKey) },
      signer: { publicKey, sign: async (message) => (await signing)(message) },
      clock,
      policy: () => null,
      random,
    });
    const guest = new HallGuest({
      connection,
      identity,
      crypto,
      clock,
      schemas: hallContentSchemas,
    });
    connection.enter({ type: 'join', code, founder });
    const leave = (): void => {
      guest.close();
      connection.close();
    };
    return { id, guest, connection, leave };
  });
  await waitFor(room, 60_000, () => keys.every(({ guest }) => guest.state.name !== ''));
  return keys;
}
