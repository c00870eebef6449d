/** Checks each public key once in a thread. A check costs almost as much as the verification of a signature by noble. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { isAcceptableKey } from '#protocols/shared/contract/keys.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { RunInTimeSlice } from '../time/time-slices.ts';

/** Whether an Ed25519 public key passes {@link isAcceptableKey}. Never rejects. */
export type KeyCheck = (publicKey: Uint8Array) => Promise<boolean>;

/**
 * Creates a check that caches its results, also refusals and those that are still pending. It evicts the key that was
 * used longest ago. So a flood of keys costs at most one more check for each member.
 */
export function createKeyCheck(runInTimeSlice: RunInTimeSlice): KeyCheck {
  const results = new BoundedMap<string, Promise<boolean>>(limits.checkedKeysMax, 'write');
  return (publicKey) => {
    const hex = bytesToHex(publicKey);
    const result = results.get(hex) ?? runInTimeSlice(() => isAcceptableKey(publicKey));
    results.set(hex, result);
    return result;
  };
}
