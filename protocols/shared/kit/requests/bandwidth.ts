/**
 * What requests cost on a phone's link (K25, K27). A pure core cannot measure its links, so it assumes a cheap phone.
 * These sizes are estimates, and steer only when a request is sent. `batches.ts` has the upper bounds for messages.
 */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { type ClientMessage, isQuery } from '#protocols/shared/contract/service/client.ts';
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';
import { encodedBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';

const phoneBytesPerTick = 250;

/**
 * The most bytes of one broadcast: a second of the uplink, which is within the *Wi-Fi* timeouts. All copies share that
 * uplink, so none arrives much before the last, and the receivers' timers run meanwhile.
 */
export const broadcastBytesMax = 1_000 * phoneBytesPerTick;

/** The usual size of a compressed request, without its keys and values. */
const overheadBytes = { unsigned: 20, signed: 150 };

const payloadBytesOf = (request: ClientMessage): number =>
  isQuery(request) ? encodedBytesOf(request.key) : commandBytesOf(request.command);

export const unsignedWireBytes = (request: ClientMessage): number =>
  overheadBytes.unsigned + payloadBytesOf(request);

export const signedWireBytes = (request: ClientMessage): number =>
  overheadBytes.signed + payloadBytesOf(request);

/** How long a phone takes to send `bytes`. */
export const sendingTicks = (bytes: number): Ticks => bytes / phoneBytesPerTick;
