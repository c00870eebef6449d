/**
 * A disk was deleted, and with it all promises of its replica. Before that, its owner signs a last statement with the
 * old key. That member is then gone, so its owner's browser stores the statement, and all pass it on.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { signatureSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { clusterSchema } from '#runtime/host/wire.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { publicKeySchema } from '../epoch/genesis.ts';
import type { Verify } from '#runtime/host/crypto/ed25519.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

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

const note = 'synod-lost-disks';
const noteSchema = v.pipe(v.string(), v.parseJson(), v.array(diskLostSchema));
const keptMax = 8;

/** The links of the old seat may all be down when it notifies the others. */
export function keepLostDisk(notes: KeyValueStorage, lost: DiskLost): void {
  notes.set(note, JSON.stringify([...keptLostDisks(notes), lost].slice(-keptMax)));
}

export function keptLostDisks(notes: KeyValueStorage): readonly DiskLost[] {
  const kept = v.safeParse(noteSchema, notes.get(note));
  return kept.success ? kept.output : [];
}
