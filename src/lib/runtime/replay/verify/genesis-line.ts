/**
 * The first line of a transcript: the genesis with the facilitator's signature. All other signatures cover the genesis.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { isAcceptableKey, memberIdOf } from '#protocols/shared/contract/keys.ts';
import {
  genesisSchema,
  genesisText,
  namedRosterOf,
  publicKeySchema,
  seatNamesSchema,
} from '#runtime/membership/genesis.ts';
import { isValidEd25519Signature } from '#runtime/room/accountability/verification-context.ts';
import { shareKeyProblemSync } from '#runtime/room/accountability/bls-share-keys.ts';
import { storedFormats } from '#runtime/version/formats.ts';

const { oldest, version } = storedFormats.transcript;

export const genesisLineSchema = v.strictObject({
  type: v.literal('genesis'),
  /** The version of the transcript format. */
  version: v.pipe(integerSchema, v.minValue(oldest), v.maxValue(version)),
  genesis: genesisSchema,
  /** The facilitator's key. */
  publicKey: publicKeySchema,
  signature: v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/)),
  /** The names that the saving screen showed. No signature covers them. */
  names: v.exactOptional(seatNamesSchema),
});
export type GenesisLine = v.InferOutput<typeof genesisLineSchema>;

/** Says why this is not a valid genesis; `null` if it is. */
export function genesisProblem(line: GenesisLine): string | null {
  const { genesis, publicKey, signature } = line;
  const key = hexToBytes(publicKey);
  if (!isAcceptableKey(key)) return "the facilitator's key is invalid";
  if (!isValidEd25519Signature(signature, genesisText(genesis), key))
    return 'the genesis has a false signature';
  const stranger = genesis.roster.find(({ id, publicKey: own }) => {
    const bytes = hexToBytes(own);
    return memberIdOf(bytes) !== id || !isAcceptableKey(bytes);
  });
  if (stranger) return `the id of ${rosterNameOf(line, stranger.id)} is not that of the key`;
  for (const { id, publicKey: own, shareKey } of genesis.roster) {
    const wrong = shareKey && shareKeyProblemSync(own, shareKey, isValidEd25519Signature);
    if (wrong) return `${rosterNameOf(line, id)}: ${wrong}`;
  }
  return null;
}

/** The display name of a member, or its id if it has none. Seats of one name, such as removed guests, get their numbers. */
export function rosterNameOf({ genesis, names }: GenesisLine, id: string): string {
  const seats = namedRosterOf(genesis, names);
  const name = seats.find((seat) => seat.id === id)?.name;
  if (name === undefined) return id;
  const number = genesis.roster.findIndex((seat) => seat.id === id) + 1;
  const isShared = seats.some((seat) => seat.name === name && seat.id !== id);
  return isShared ? `${name} (seat ${number})` : name;
}

export const facilitatorOfGenesisLine = ({ publicKey }: GenesisLine): MemberId =>
  memberIdOf(hexToBytes(publicKey));
