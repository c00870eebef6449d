/** The contract of signatures, shared secrets and randomness. noble is the reference. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { expect } from 'vitest';
import { sharedSecretOf } from '#runtime/host/crypto/key-agreement.ts';
import { weakMembers } from '../../runtime/room/weak-keys.ts';
import { present } from '../../setup/present.ts';
import { range, type ContractTest } from './platform-test-rig.ts';
import { createIdentity } from '../../setup/identities.ts';

const message = Uint8Array.of(1, 2, 3);
/** No point of the curve has y = 2. */
const offCurveKey = Uint8Array.of(2, ...new Uint8Array(31));
const smallOrderKey = ed25519.Point.ZERO.toBytes();

export function cryptographySuite(test: ContractTest): void {
  test("noble accepts its signatures, and it accepts its own and noble's", async ({ platform }) => {
    const { crypto } = platform;
    const ana = createIdentity(platform);
    const ben = createIdentity(platform);
    const signature = await (await crypto.createSign(ana.secretKey))(message);
    expect(ed25519.verify(signature, message, ana.publicKey)).toBe(true);
    expect(await crypto.verify(ana.publicKey, message, signature)).toBe(true);
    const byNoble = ed25519.sign(message, ben.secretKey);
    expect(await crypto.verify(ben.publicKey, message, byNoble)).toBe(true);
  });

  test("the public key of a seed is noble's", async ({ platform }) => {
    const { publicKey, secretKey } = createIdentity(platform);
    expect(await platform.crypto.publicKeyOf(secretKey)).toEqual(publicKey);
  });

  test('a false signature fails, and malformed input does not throw', async ({ platform }) => {
    const { crypto } = platform;
    const { publicKey, secretKey } = createIdentity(platform);
    const signature = await (await crypto.createSign(secretKey))(message);
    const changed = signature.map((byte, i) => (i === 0 ? byte ^ 1 : byte));
    const verdicts = await Promise.all([
      crypto.verify(publicKey, message, changed),
      crypto.verify(publicKey, message.subarray(1), signature),
      crypto.verify(createIdentity(platform).publicKey, message, signature),
      crypto.verify(offCurveKey, message, signature),
      crypto.verify(publicKey.subarray(1), message, signature),
      // The same bytes in a row as those of the valid signature.
      crypto.verify(publicKey, message.subarray(1), Uint8Array.of(...signature, 1)),
    ]);
    expect(verdicts).toEqual(range(6).map(() => false));
  });

  test('an honest key is acceptable and a weak one is not, also the second time', async ({
    platform,
  }) => {
    const keys = [createIdentity(platform), ...weakMembers].map(({ publicKey }) => publicKey);
    const check = () => Promise.all(keys.map(platform.crypto.isAcceptableKey));
    const results = [true, false, false, false];
    expect([await check(), await check()]).toEqual([results, results]);
  });

  test('both ends agree on a secret, and a bad key gives none', async ({ platform }) => {
    const ana = createIdentity(platform);
    const ben = createIdentity(platform);
    const agreeAsAna = platform.crypto.createAgree(ana.secretKey);
    const agreeAsBen = platform.crypto.createAgree(ben.secretKey);
    const secret = present(sharedSecretOf(ana.secretKey, ben.publicKey));
    expect(await agreeAsAna(ben.publicKey)).toEqual(secret);
    expect(await agreeAsBen(ana.publicKey)).toEqual(secret);
    expect([await agreeAsAna(offCurveKey), await agreeAsAna(smallOrderKey)]).toEqual([null, null]);
  });

  test('slow work runs later, and in order', async ({ platform }) => {
    const done: number[] = [];
    const turns = range(3).map((i) => platform.crypto.runInTimeSlice(() => done.push(i)));
    expect(done).toEqual([]);
    expect(await Promise.all(turns)).toEqual([1, 2, 3]);
  });

  test('random numbers lie in [0, 1), and two pages draw different bytes', async (rig) => {
    const numbers = range(100).map(() => rig.platform.random());
    expect(Math.min(...numbers)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...numbers)).toBeLessThan(1);
    const { platform } = await rig.openPage();
    const bytes = [...platform.randomBytes(32)];
    expect(bytes).toHaveLength(32);
    expect(bytes).not.toEqual([...rig.platform.randomBytes(32)]);
  });
}
