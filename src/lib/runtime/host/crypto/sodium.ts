/**
 * libsodium, compiled to WebAssembly. It replaces WebCrypto's Ed25519 in workers that lack it. Pages do not use it,
 * because their Content Security Policy forbids WebAssembly.
 */
import type libsodium from 'libsodium-wrappers';

export type Sodium = Pick<
  typeof libsodium,
  'crypto_sign_seed_keypair' | 'crypto_sign_detached' | 'crypto_sign_verify_detached'
>;

/** Returns the library, or `null` while it is not ready. */
export type SodiumSource = () => Sodium | null;

/** Rejects if the download fails, or if the browser refuses WebAssembly. */
export async function loadSodium(): Promise<Sodium> {
  const { default: sodium } = await import('libsodium-wrappers');
  await sodium.ready;
  return sodium;
}

/** Calls `load` once, when the library is first asked for. If that fails, the library is never ready. */
export function sodiumOnDemand(load: () => Promise<Sodium>): SodiumSource {
  let sodium: Sodium | null = null;
  let loading: Promise<unknown> | undefined;
  return () => {
    loading ??= load().then(
      (loaded) => (sodium = loaded),
      () => undefined,
    );
    return sodium;
  };
}
