/**
 * A member's BLS key for shares of aggregates, with two proofs. One shows that the member has the secret: a key
 * computed from the keys of others could sign in their names (rogue key attack). The other shows that the key is the
 * member's, since it is the facilitator who writes the roster.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { isValidPossessionProof, createBlsShareSigner } from '#runtime/host/crypto/bls.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';
import type { SignatureCheck } from './verification-context.ts';
import type { ShareKey } from '#runtime/membership/share-key.ts';

function shareKeyText({ key, possession }: Pick<ShareKey, 'key' | 'possession'>): string {
  return `synod/share-key/1 ${key} ${possession}`;
}

/** Makes the share key of the member with this seed. */
export async function createShareKey(
  secretKey: Uint8Array,
  signer: HelloSigner,
  { runInTimeSlice }: Cryptography,
): Promise<ShareKey> {
  const made = await runInTimeSlice(() => {
    const holder = createBlsShareSigner(secretKey);
    return { key: holder.publicKey, possession: holder.possession(bytesToHex(signer.publicKey)) };
  });
  const signature = bytesToHex(await signer.sign(utf8ToBytes(shareKeyText(made))));
  return { ...made, signature };
}

/** A cache of verified keys with their proofs, because each new room config repeats the same genesis. */
const validKeys = new Set<string>();
const validKeysMax = 256;

/**
 * Verifies that `shareKey` belongs to the member with this Ed25519 key. Resolves to an error message, or `null` if it
 * does. Yields to other work between the checks.
 */
export async function shareKeyProblem(
  publicKey: string,
  shareKey: ShareKey,
  { verify, runInTimeSlice }: Cryptography,
): Promise<string | null> {
  const owner = hexToBytes(publicKey);
  const text = utf8ToBytes(shareKeyText(shareKey));
  const isSigned = await verify(owner, text, hexToBytes(shareKey.signature));
  return runInTimeSlice(() => problemOf(publicKey, shareKey, () => isSigned));
}

/** The synchronous version of {@link shareKeyProblem}, for code that may block. */
export function shareKeyProblemSync(
  publicKey: string,
  shareKey: ShareKey,
  isSigned: SignatureCheck,
): string | null {
  return problemOf(publicKey, shareKey, () =>
    isSigned(shareKey.signature, shareKeyText(shareKey), hexToBytes(publicKey)),
  );
}

function problemOf(publicKey: string, shareKey: ShareKey, isSigned: () => boolean): string | null {
  const { key, possession, signature } = shareKey;
  const name = `${publicKey} ${key} ${possession} ${signature}`;
  if (validKeys.has(name)) return null;
  if (!isSigned()) return 'its BLS key is not signed by its own key';
  if (!isValidPossessionProof(key, publicKey, possession)) {
    return 'its BLS key has no valid proof of possession';
  }
  if (validKeys.size >= validKeysMax) validKeys.clear();
  validKeys.add(name);
  return null;
}
