/** Imports a Curve25519 secret key into WebCrypto, which takes such keys only as PKCS #8. */

/** The import parameters of each algorithm. `arc` is the last number of its ASN.1 OID (RFC 8410 §3). */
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
  { extractable } = { extractable: false },
): Promise<CryptoKey | null> {
  const { arc, usage } = algorithms[algorithm];
  // The PKCS #8 header that precedes the key bytes (RFC 8410 §7).
  const head = [48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, arc, 4, 34, 4, 32];
  try {
    const pkcs8 = Uint8Array.of(...head, ...secretKey);
    return (await subtle?.importKey('pkcs8', pkcs8, algorithm, extractable, [usage])) ?? null;
  } catch {
    return null;
  }
}
