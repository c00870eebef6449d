/** Detects corrupt records during recovery. A replica that recovered from them might contradict its own signatures. */
import * as v from 'valibot';
import type { DurableState, Json } from '#protocols/shared/contract/replica.ts';

class CorruptRecordError extends Error {}

/** The error message for a disk on which the record `recordName` is corrupt. */
export function corruptionError(recordName: string): string {
  return `the disk does not hold what this replica wrote: ${recordName}`;
}

/** The result of `readAll`, or an error if a record on the disk is invalid. */
export function tryRecover<T>(
  readAll: () => T,
): T | { readonly ok: false; readonly error: string } {
  try {
    return readAll();
  } catch (error) {
    if (!(error instanceof CorruptRecordError)) throw error;
    return { ok: false, error: corruptionError(error.message) };
  }
}

/** The record `key`; `null` if there is none. Call it within {@link tryRecover}. */
export function readDurable<T>(
  durable: DurableState,
  schema: v.GenericSchema<unknown, T>,
  key: string,
): T | null {
  const value = durable.get(key);
  return value === undefined ? null : parseDurable(schema, key, value);
}

/** Checks `value`, the record `key` or a part of it. Call it within {@link tryRecover}. */
export function parseDurable<T>(
  schema: v.GenericSchema<unknown, T>,
  key: string,
  value: Json | undefined,
): T {
  const parsed = v.safeParse(schema, value);
  if (!parsed.success) throw new CorruptRecordError(key);
  return parsed.output;
}
