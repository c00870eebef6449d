/** The disk has one record for each key: its version. */
import { clientId, type MemberId, memberIdLength } from '#protocols/shared/contract/ids.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { Version } from './messages.ts';
import type { StoreStep } from './state.ts';
import { setVersion } from './versions.ts';

/** The disk key for a store key. It is a hash, because disk keys must be ASCII. */
export const recordKeyOf = (key: string): string => `version/${sha256Hex(key)}`;

export const versionWrite = (version: Version): Write => ({
  type: 'put',
  key: recordKeyOf(version.key),
  value: version,
});

/** The timestamp of the values that the epoch began with. It is below all others. */
const initialStamp = {
  time: 0,
  client: clientId('0'.repeat(memberIdLength) as MemberId, '00000000'),
  seq: 0,
} as const;

export const isInitialVersion = ({ client }: Version): boolean => client === initialStamp.client;

/** Loads the values that the epoch began with, and then overwrites them with the versions on the disk. */
export function recover({ state, service }: StoreStep, durable: DurableState): void {
  for (const [key, value] of service.store.entries()) {
    setVersion(state.versions, { key, value, ...initialStamp, ancestors: [] });
  }
  for (const version of durable.values() as Iterable<Version>) {
    setVersion(state.versions, version);
    service.store.load(version);
  }
}
