/** Who a member is: an Ed25519 key pair. */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export interface Identity {
  readonly id: MemberId;
  /** The Ed25519 public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /** The 32-byte seed of RFC 8032. It never leaves this page and its workers. */
  readonly secretKey: Uint8Array;
}

/** A new key pair. */
export async function generateIdentity({
  randomBytes,
  crypto,
}: Pick<Platform, 'randomBytes' | 'crypto'>): Promise<Identity> {
  const secretKey = randomBytes(32);
  const publicKey = await crypto.publicKeyOf(secretKey);
  return { id: memberIdOf(publicKey), publicKey, secretKey };
}

export async function createIdentitySigner(
  { crypto }: Pick<Platform, 'crypto'>,
  { publicKey, secretKey }: Identity,
): Promise<HelloSigner> {
  return { publicKey, sign: await crypto.createSign(secretKey) };
}
