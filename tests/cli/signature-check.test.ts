/** `synod verify` must accept exactly the signatures that the replicas accept. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { expect, test } from 'vitest';
import { isValidSignature } from '#cli/signature-check.ts';
import { edgeCaseVectors, smallOrderNonces } from '../runtime/room/signature-vectors.ts';

test('crafted signatures get the verdicts of ZIP215', () => {
  const vectors = [...edgeCaseVectors(), ...smallOrderNonces];
  const verdicts = vectors.map(({ signature, message, publicKey }) =>
    isValidSignature(bytesToHex(signature), new TextDecoder().decode(message), publicKey),
  );
  expect(verdicts).toEqual(
    vectors.map(({ signature, message, publicKey }) =>
      ed25519.verify(signature, message, publicKey),
    ),
  );
  expect(new Set(verdicts)).toEqual(new Set([true, false]));
});

test('a malformed signature or key is invalid', () => {
  const { signature, publicKey } = smallOrderNonces[0];
  expect(isValidSignature('no hex', 'vote 0', publicKey)).toBe(false);
  expect(isValidSignature(bytesToHex(signature), 'vote 0', new Uint8Array(5))).toBe(false);
});
