/**
 * What requests cost on a phone's link (K25, K27). A pure core cannot measure its links, so it assumes a cheap phone.
 * These sizes are estimates, and steer only when a request is sent. `batches.ts` has the upper bounds for messages.
 */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import { encodedBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';
import { sumOverTexts } from './batches.ts';

const phoneBytesPerTick = 250;

/**
 * The most bytes of one broadcast: a second of the uplink, which is within the *Wi-Fi* timeouts. All copies share that
 * uplink, so none arrives much before the last, and the receivers' timers run meanwhile.
 */
export const broadcastBytesMax = 1_000 * phoneBytesPerTick;

/** The usual size of a compressed request, without its keys and values. */
const overheadBytes = { unsigned: 20, signed: 150 };

export const unsignedWireBytes = (request: ClientMessage): number =>
  overheadBytes.unsigned + sumOverTexts(request, encodedBytesOf);

export const signedWireBytes = (request: ClientMessage): number =>
  overheadBytes.signed + sumOverTexts(request, encodedBytesOf);

/** How long a phone takes to send `bytes`. */
export const sendingTicks = (bytes: number): Ticks => bytes / phoneBytesPerTick;
