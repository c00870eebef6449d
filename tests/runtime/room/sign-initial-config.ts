import {
  initialRoomConfig,
  signRoomConfig,
  textSignerOf,
  type RoomConfig,
  type SignedRoomConfig,
} from '#runtime/room/config/room-config.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { initialOpenDoor, signDelegation } from '#signaling/rules/signed-policy.ts';

/** The first room config of the room with this code, with `change`, as its founder signs it. */
export async function signInitialConfig(
  room: string,
  change: Partial<RoomConfig>,
  founder: HelloSigner,
): Promise<SignedRoomConfig> {
  const terms = { room, edition: 0, deputies: [] };
  const delegation = await signDelegation(terms, textSignerOf(founder));
  const roomConfig = { ...initialRoomConfig(room), ...change };
  return signRoomConfig(roomConfig, { delegation, number: 0, door: initialOpenDoor }, founder);
}
