/** Measures signatures in Node or in a browser's worker, in microseconds each. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { createEd25519Sign, createEd25519Verify } from '#runtime/host/crypto/ed25519.ts';
import { createEpochSigner, EpochVerifier } from '#runtime/host/crypto/signatures.ts';
import { loadSodium } from '#runtime/host/crypto/sodium.ts';
import { bytesToHex } from '@noble/hashes/utils.js';
import { createKeyCheck } from '#runtime/host/crypto/key-check.ts';
import { runInTimeSlice } from '#runtime/host/time/time-slices.ts';

export type SignatureCosts = Readonly<Record<string, number>>;

const domain = { protocol: 'pbft', version: 1, cluster: 'ab'.repeat(32), epoch: 1 };
const secretKey = new Uint8Array(32).fill(7);
const publicKey = ed25519.getPublicKey(secretKey);
const self = memberIdOf(publicKey);
const keys = new Map([[self, bytesToHex(publicKey)]]);

const bodyOf = (n: number) => ({ kind: 'PREPARE', view: 3, n, digest: 'cd'.repeat(32) });
type Body = ReturnType<typeof bodyOf>;

/** @param times repetitions of each operation */
export async function signatureCosts(times: number): Promise<SignatureCosts> {
  const { subtle } = crypto;
  const bodies = Array.from({ length: times }, (_, n) => bodyOf(n));
  const costs: Record<string, number> = {};
  const took = async (name: string, run: () => Promise<void>): Promise<void> => {
    const start = performance.now();
    await run();
    costs[name] = ((performance.now() - start) / times) * 1e3;
  };
  const sodium = await loadSodium();
  for (const [name, maybe, library] of [
    ['WebCrypto', subtle, null],
    ['libsodium', null, sodium],
    ['noble', null, null],
  ] as const) {
    const sign = await createEd25519Sign(secretKey, maybe, () => library);
    const signer = createEpochSigner({ self, publicKey, sign }, domain);
    const signed: Signed<Body>[] = [];
    await took(`sign, ${name}`, async () => {
      for (const body of bodies) signed.push(await signer.sign(body));
    });
    const verify = createEd25519Verify(maybe, () => library);
    const verifier = new EpochVerifier(domain, keys, {
      verify,
      isAcceptableKey: createKeyCheck(runInTimeSlice),
    });
    await took(`verify, ${name}`, async () => {
      for (const statement of signed) await verifier.verify(statement);
    });
  }
  return costs;
}
