/** A member's BLS key in a genesis. room/accountability/bls-share-keys.ts makes and checks it. */
import * as v from 'valibot';

const hex = (digits: number) => v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${digits}}$`)));

export const shareKeySchema = v.strictObject({
  /** The member's BLS public key: a compressed point of G2. */
  key: hex(192),
  /** Signature by `key` over itself and the member's Ed25519 key. */
  possession: hex(96),
  /** The member's Ed25519 signature over `key` and `possession`. */
  signature: hex(128),
});
export type ShareKey = v.InferOutput<typeof shareKeySchema>;
