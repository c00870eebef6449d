/**
 * The signed statement that a replica's disk, and so all its promises, were deleted. The owner signs it with the old
 * key before the deletion. The old member is then gone, so the owner's browser stores the statement, and all members
 * forward it.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { signatureSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { publicKeySchema } from '#runtime/membership/genesis.ts';
import type { Ed25519Verify } from '#runtime/host/crypto/ed25519.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

export const diskLostSchema = v.strictObject({
  type: v.literal('diskLost'),
  cluster: clusterIdSchema,
  publicKey: publicKeySchema,
  signature: signatureSchema,
});
export type DiskLostMessage = v.InferOutput<typeof diskLostSchema>;

const textOf = (cluster: string): Uint8Array<ArrayBuffer> =>
  utf8ToBytes(`synod/disk lost/1 ${cluster}`);

export async function signDiskLost(cluster: string, signer: HelloSigner): Promise<DiskLostMessage> {
  const signature = bytesToHex(await signer.sign(textOf(cluster)));
  return { type: 'diskLost', cluster, publicKey: bytesToHex(signer.publicKey), signature };
}

/** Verifies the statement, and returns the member who lost the disk; `null` if the signature is invalid. */
export async function verifiedDiskOwner(
  lost: DiskLostMessage,
  verify: Ed25519Verify,
): Promise<MemberId | null> {
  const { cluster, publicKey, signature } = lost;
  const key = hexToBytes(publicKey);
  const isSigned = await verify(key, textOf(cluster), hexToBytes(signature));
  return isSigned ? memberIdOf(key) : null;
}

const storageKey = 'synod-lost-disks';
const storedSchema = v.pipe(v.string(), v.parseJson(), v.array(diskLostSchema));
const storedMax = 8;

/** Stores the statement to send it again later, because the old seat may have no links when it first sends it. */
export function saveLostDisk(storage: KeyValueStorage, lost: DiskLostMessage): void {
  storage.set(storageKey, JSON.stringify([...loadLostDisks(storage), lost].slice(-storedMax)));
}

export function loadLostDisks(storage: KeyValueStorage): readonly DiskLostMessage[] {
  const stored = v.safeParse(storedSchema, storage.get(storageKey));
  return stored.success ? stored.output : [];
}
