import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { createKeyCheck } from '#runtime/host/crypto/key-check.ts';
import { newTestKeys } from '../../mesh/test-member.ts';
import { weakMembers } from '../../room/weak-keys.ts';

function countingCheck() {
  const computed = { count: 0 };
  const check = createKeyCheck((compute) => {
    computed.count++;
    return Promise.resolve().then(compute);
  });
  return { check, computed };
}

const madeUpKey = (i: number) => new Uint8Array(new Uint32Array(8).fill(i).buffer);

test('each key is checked once, also while its result is pending, and a weak one stays refused', async () => {
  const { check, computed } = countingCheck();
  const keys = [newTestKeys(), ...weakMembers].map(({ publicKey }) => publicKey);
  const results = [true, false, false, false];
  expect(await Promise.all([...keys, ...keys].map(check))).toEqual([...results, ...results]);
  expect(await Promise.all(keys.map(check))).toEqual(results);
  expect(computed.count).toBe(keys.length);
});

test('a flood of keys does not evict a key in use, and an idle one is checked once more', async () => {
  const { check, computed } = countingCheck();
  const busy = newTestKeys().publicKey;
  const idle = newTestKeys().publicKey;
  await Promise.all([check(busy), check(idle)]);
  for (let i = 0; i < limits.checkedKeysMax; i++) {
    await Promise.all([check(madeUpKey(i)), check(busy)]);
  }
  expect(computed.count).toBe(2 + limits.checkedKeysMax);
  expect([await check(idle), await check(idle)]).toEqual([true, true]);
  expect(computed.count).toBe(3 + limits.checkedKeysMax);
});
