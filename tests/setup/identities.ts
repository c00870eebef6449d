/** Key pairs for tests, made at once by noble. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';

/** The identity with this seed. */
export function identityOf(secretKey: Uint8Array): Identity {
  const publicKey = ed25519.getPublicKey(secretKey);
  return { id: memberIdOf(publicKey), publicKey, secretKey };
}

export function createIdentity({ randomBytes }: Pick<Platform, 'randomBytes'>): Identity {
  return identityOf(randomBytes(32));
}
