/** Gives WebCrypto a secret key of Curve25519. It takes such keys only as PKCS #8. */

/** `arc`: the last number of the algorithm's identifier (RFC 8410 §3). */
const algorithms = {
  Ed25519: { arc: 112, usage: 'sign' },
  X25519: { arc: 110, usage: 'deriveBits' },
} as const;

/**
 * Resolves to `null` if `subtle` is `null`, or lacks this algorithm. Never rejects.
 *
 * @param secretKey 32 bytes
 */
export async function importSecretKey(
  algorithm: keyof typeof algorithms,
  secretKey: Uint8Array,
  subtle: SubtleCrypto | null,
): Promise<CryptoKey | null> {
  const { arc, usage } = algorithms[algorithm];
  // RFC 8410 §7, up to the key itself.
  const head = [48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, arc, 4, 34, 4, 32];
  try {
    const pkcs8 = Uint8Array.of(...head, ...secretKey);
    return (await subtle?.importKey('pkcs8', pkcs8, algorithm, false, [usage])) ?? null;
  } catch {
    return null;
  }
}
