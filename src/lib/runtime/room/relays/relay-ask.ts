/**
 * What a child and its parent in the relay tree ask of each other.
 *
 * | bytes | content |
 * |---|---|
 * | 0 | zero, which no relayed message begins with |
 * | 1 | the request |
 * | 2– | the sender's inventory: 8 bytes for each key, and 8 for its number |
 */
import type { RelayInventory } from './relayed-message-log.ts';

/**
 * - `stop`: forward nothing more to me
 * - `pass`: forward to me, and replay what my inventory lacks
 * - `replay`: only replay; a parent answers `pass` with this
 */
const requests = ['stop', 'pass', 'replay'] as const;
export type RelayRequest = (typeof requests)[number];

const inventoryAt = 2;
const keyBytes = 8;
const entryBytes = 16;
/** Enough for every type of retained message from a full room and its bots. */
const inventoryMax = 1_000;
export const relayAskBytesMax = inventoryAt + inventoryMax * entryBytes;

export interface RelayAsk {
  readonly request: RelayRequest;
  readonly inventory: RelayInventory;
}

export const isRelayAsk = (bytes: Uint8Array): boolean => bytes[0] === 0;

export function encodeRelayAsk({ request, inventory }: RelayAsk): Uint8Array {
  const entries = [...inventory].slice(-inventoryMax);
  const bytes = new Uint8Array(inventoryAt + entries.length * entryBytes);
  bytes[1] = requests.indexOf(request);
  const view = new DataView(bytes.buffer, inventoryAt);
  for (const [i, [key, number]] of entries.entries()) {
    view.setBigUint64(i * entryBytes, key, true);
    view.setBigUint64(i * entryBytes + keyBytes, BigInt(number), true);
  }
  return bytes;
}

/** Returns `null` if the bytes are malformed. */
export function decodeRelayAsk(bytes: Uint8Array): RelayAsk | null {
  const request = requests[bytes[1] as number];
  if (!request || (bytes.byteLength - inventoryAt) % entryBytes !== 0) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const inventory = new Map<bigint, number>();
  for (let at = inventoryAt; at < bytes.byteLength; at += entryBytes) {
    inventory.set(view.getBigUint64(at, true), Number(view.getBigUint64(at + keyBytes, true)));
  }
  return { request, inventory };
}
