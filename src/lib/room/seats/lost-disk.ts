/**
 * A disk was deleted, and with it all promises of its replica. Before that, its owner signs a last statement with the
 * old key. That member is then gone, so its owner's next seat stores the statement, and all pass it on.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/contract/ids.ts';
import { memberIdOf } from '#protocols/contract/keys.ts';
import { signatureSchema } from '#protocols/kit/signatures/signed.ts';
import { clusterSchema } from '#lib/host/wire.ts';
import type { HelloSigner } from '#lib/mesh/hello.ts';
import { publicKeySchema } from '../epoch/genesis.ts';
import type { Verify } from '#lib/host/crypto/ed25519.ts';
import type { Seat } from './seat.ts';

export const diskLostSchema = v.strictObject({
  type: v.literal('diskLost'),
  cluster: clusterSchema,
  publicKey: publicKeySchema,
  signature: signatureSchema,
});
export type DiskLost = v.InferOutput<typeof diskLostSchema>;

const textOf = (cluster: string): Uint8Array<ArrayBuffer> =>
  utf8ToBytes(`synod/disk lost/1 ${cluster}`);

export async function signDiskLost(cluster: string, signer: HelloSigner): Promise<DiskLost> {
  const signature = bytesToHex(await signer.sign(textOf(cluster)));
  return { type: 'diskLost', cluster, publicKey: bytesToHex(signer.publicKey), signature };
}

/** The member whose disk it was; `null` if the signature is false. */
export async function whoseDisk(lost: DiskLost, verify: Verify): Promise<MemberId | null> {
  const { cluster, publicKey, signature } = lost;
  const key = hexToBytes(publicKey);
  const isSigned = await verify(key, textOf(cluster), hexToBytes(signature));
  return isSigned ? memberIdOf(key) : null;
}

const recordKey = 'lost disks';

/** The links of the old seat may all have been down when it told the others. */
export async function keepLostDisks(seat: Seat, lost: readonly DiskLost[]): Promise<void> {
  await seat.put(recordKey, [...lost]);
}

export async function keptLostDisks(seat: Seat): Promise<readonly DiskLost[]> {
  const kept = await seat.get(recordKey);
  const parsed = v.safeParse(v.array(diskLostSchema), kept.ok ? kept.value : null);
  return parsed.success ? parsed.output : [];
}
