/** When libsodium is loaded and used. `../room/identity-suite.ts` checks what it signs and accepts. */
import { expect, test, vi } from 'vitest';
import { cryptographyOf } from '#runtime/host/crypto/cryptography.ts';
import { hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import { loadSodium, sodiumOnDemand, type Sodium } from '#runtime/host/crypto/sodium.ts';
import { present } from '../../../setup/present.ts';
import { rfc8032Vectors } from '../../room/signature-vectors.ts';

const { secretKey, publicKey, message, signature } = present(rfc8032Vectors[1]);
const real = await loadSodium();
const withoutEd25519 = {
  importKey: () => Promise.reject(new Error('Unrecognized name')),
} as unknown as SubtleCrypto;

/** Resolves to a function that signs, accepts and refuses once, and says whether all three were right. */
async function workerWith(subtle: SubtleCrypto | null, load: () => Promise<Sodium>) {
  const { createSign, verify } = cryptographyOf(subtle, sodiumOnDemand(load));
  const sign = await createSign(secretKey);
  return async (): Promise<boolean> =>
    (await verify(publicKey, message, await sign(message))) &&
    !(await verify(publicKey, Uint8Array.of(0), signature));
}

test.each([
  ['without WebCrypto', null],
  ['with a WebCrypto that lacks Ed25519', withoutEd25519],
])('%s, noble works until libsodium has loaded, and then libsodium does', async (_, subtle) => {
  expect(await hasEd25519(subtle)).toBe(false);
  const sodium = { ...real };
  const signs = vi.spyOn(sodium, 'crypto_sign_detached');
  const checks = vi.spyOn(sodium, 'crypto_sign_verify_detached');
  let arrive: ((loaded: Sodium) => void) | undefined;
  const download = new Promise<Sodium>((resolve) => (arrive = resolve));
  const works = await workerWith(subtle, () => download);
  expect(await works()).toBe(true);
  present(arrive)(sodium);
  await download;
  expect(await works()).toBe(true);
  expect(signs).toHaveBeenCalledTimes(1);
  expect(checks).toHaveBeenCalledTimes(2);
});

test('if libsodium does not load, noble goes on, and nothing is downloaded again', async () => {
  const load = vi.fn(() => Promise.reject(new Error('WebAssembly is not defined')));
  const works = await workerWith(null, load);
  expect([await works(), await works()]).toEqual([true, true]);
  expect(load).toHaveBeenCalledTimes(1);
});

test('libsodium is not loaded with WebCrypto, or by a worker that signs nothing', async () => {
  expect(await hasEd25519(crypto.subtle)).toBe(true);
  const load = vi.fn(loadSodium);
  cryptographyOf(null, sodiumOnDemand(load));
  const works = await workerWith(crypto.subtle, load);
  expect(await works()).toBe(true);
  expect(load).toHaveBeenCalledTimes(0);
});
