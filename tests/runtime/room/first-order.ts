import {
  firstCharter,
  signCharter,
  textSignerOf,
  type Charter,
  type SignedCharter,
} from '#runtime/room/charter/charter.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { openDoor, signDelegation } from '#signaling/rules/authority.ts';

/** The first charter of the room with this code, with `change`, as its founder signs it. */
export async function firstOrder(
  room: string,
  change: Partial<Charter>,
  founder: HelloSigner,
): Promise<SignedCharter> {
  const terms = { room, edition: 0, deputies: [] };
  const delegation = await signDelegation(terms, textSignerOf(founder));
  const charter = { ...firstCharter(room), ...change };
  return signCharter(charter, { delegation, number: 0, door: openDoor }, founder);
}
