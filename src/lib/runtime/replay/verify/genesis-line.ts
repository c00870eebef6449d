/**
 * The first line of a transcript: the genesis with the facilitator's signature. All other signatures cover the genesis.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey, memberIdOf } from '#protocols/shared/contract/keys.ts';
import { genesisSchema, genesisText, publicKeySchema } from '#runtime/room/epoch/genesis.ts';
import { isValidEd25519Signature } from '#runtime/room/accountability/verification-context.ts';
import { shareKeyProblemSync } from '#runtime/room/accountability/bls-share-keys.ts';
import { storedFormats } from '#runtime/version/formats.ts';

export const genesisLineSchema = v.strictObject({
  type: v.literal('genesis'),
  /** The version of the transcript format. */
  version: v.literal(storedFormats.transcript.version),
  genesis: genesisSchema,
  /** The facilitator's key. */
  publicKey: publicKeySchema,
  signature: v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/)),
});
export type GenesisLine = v.InferOutput<typeof genesisLineSchema>;

/** Says why this is not a valid genesis; `null` if it is. */
export function genesisProblem({ genesis, publicKey, signature }: GenesisLine): string | null {
  const key = hexToBytes(publicKey);
  if (!isAcceptableKey(key)) return "the facilitator's key is invalid";
  if (!isValidEd25519Signature(signature, genesisText(genesis), key))
    return 'the genesis has a false signature';
  const stranger = genesis.roster.find(({ id, publicKey: own }) => {
    const bytes = hexToBytes(own);
    return memberIdOf(bytes) !== id || !isAcceptableKey(bytes);
  });
  if (stranger) return `the id of ${stranger.name} is not that of the key`;
  for (const { name, publicKey: own, shareKey } of genesis.roster) {
    const wrong = shareKey && shareKeyProblemSync(own, shareKey, isValidEd25519Signature);
    if (wrong) return `${name}: ${wrong}`;
  }
  return null;
}

export const facilitatorOfGenesisLine = ({ publicKey }: GenesisLine): MemberId =>
  memberIdOf(hexToBytes(publicKey));
