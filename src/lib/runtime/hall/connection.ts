/** The interfaces that a hall's host and guests need from their tab. A script can implement them too. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { MessageToTab } from '#signaling/rules/messages.ts';

/** A message from the signaling server, or an event about the connection to it. */
export type HallConnectionEvent = MessageToTab | { readonly type: 'state' | 'keptOut' | 'failed' };

/** The connection to the signaling server: a `SignalingClient`. Each `on…` returns a function that stops listening. */
export interface HallConnection {
  readonly connected: boolean;
  on(listener: (event: HallConnectionEvent) => void): () => void;
  relay(to: MemberId, bytes: Uint8Array<ArrayBuffer>): void;
  onHallFrame(receive: (from: MemberId, bytes: Uint8Array) => void): () => void;
}

/** A key-value store that survives a reload. `Seat` implements it. */
export interface HallStore {
  get(key: string): Promise<{ readonly ok: boolean; readonly value?: unknown }>;
  put(key: string, value: Json): Promise<unknown>;
}

export interface HallIdentity {
  readonly id: MemberId;
  readonly publicKey: Uint8Array;
  /** The 32-byte seed of RFC 8032. */
  readonly secretKey: Uint8Array;
}
