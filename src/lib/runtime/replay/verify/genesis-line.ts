/**
 * The first line of a transcript: the genesis with the facilitator's signature. All other signatures cover the genesis.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey, memberIdOf } from '#protocols/shared/contract/keys.ts';
import { genesisSchema, genesisText, publicKeySchema } from '#runtime/room/epoch/genesis.ts';
import { isGoodSignature } from '#runtime/room/accountability/verification.ts';
import { shareKeyProblemNow } from '#runtime/room/accountability/share-keys.ts';
import { formats } from '#runtime/version/formats.ts';

export const genesisLineSchema = v.strictObject({
  type: v.literal('genesis'),
  /** Of the transcript's format. */
  version: v.literal(formats.transcript.version),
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
  if (!isGoodSignature(signature, genesisText(genesis), key))
    return 'the genesis has a false signature';
  const stranger = genesis.roster.find(({ id, publicKey: own }) => {
    const bytes = hexToBytes(own);
    return memberIdOf(bytes) !== id || !isAcceptableKey(bytes);
  });
  if (stranger) return `the id of ${stranger.name} is not that of the key`;
  for (const { name, publicKey: own, shareKey } of genesis.roster) {
    const wrong = shareKey && shareKeyProblemNow(own, shareKey, isGoodSignature);
    if (wrong) return `${name}: ${wrong}`;
  }
  return null;
}

export const facilitatorOf = ({ publicKey }: GenesisLine): MemberId =>
  memberIdOf(hexToBytes(publicKey));
