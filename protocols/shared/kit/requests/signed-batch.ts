/** Batches of signed client requests that are ordered together. */
import * as v from 'valibot';
import { broadcastBytesMax, signedWireBytes } from './bandwidth.ts';
import { listBytesMax, requestBytes } from './batches.ts';
import {
  type Command,
  commandFieldValue,
  fieldsOf,
} from '#protocols/shared/contract/service/commands.ts';
import type { Writer } from '../encoding/binary.ts';
import { varintCodec, textCodec, writeHex } from '../encoding/binary-blocks.ts';
import {
  signedRequestSchema,
  type ClientRequest,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import { memberIdLength } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** Requests that are ordered as one unit. */
export type Batch = readonly SignedRequest[];

/** The most bytes that a request's proof adds. */
const proofBytesMax = 256;
/** An upper bound for the bytes of a signed vote or timeout as JSON text. */
export const statementBytesMax = 512;
/** A batch travels with up to three certificates: its parent's, the one that proves its view, and its own. */
const batchBytesMax = listBytesMax - 3 * limits.votersMax * statementBytesMax;

/**
 * Refuses any batch that is larger than an honest leader makes. If it were decided, it could not be sent to replicas
 * that missed it, since the message with the batch and its proof would be too large.
 */
export const batchSchema: v.GenericSchema<unknown, Batch> = v.pipe(
  v.array(signedRequestSchema),
  v.maxLength(limits.requestsPerMessageMax),
  v.check((batch) => bytesOfBatch(batch) <= batchBytesMax, 'more than one message can carry'),
);

/**
 * The first of `requests` that fit one message; at least one if there are any.
 *
 * @param copies how often a broadcast will send the batch; 0 if only the size of a message counts.
 *   The more copies, the smaller it is (K25).
 */
export function firstBatch(requests: Iterable<SignedRequest>, copies = 0): Batch {
  const batch: SignedRequest[] = [];
  let bytes = 0;
  let broadcastBytes = 0;
  for (const request of requests) {
    bytes += requestBytes(request) + proofBytesMax;
    broadcastBytes += copies * signedWireBytes(request);
    const isWithinLimits = bytes <= batchBytesMax && broadcastBytes <= broadcastBytesMax;
    if (batch.length > 0 && !isWithinLimits) break;
    batch.push(request);
    if (batch.length >= limits.requestsPerMessageMax) break;
  }
  return batch;
}

/** The fraction of one broadcast that `copies` of `batch` fill. A single long request can exceed 1. */
export function broadcastLoadOf(batch: Batch, copies: number): number {
  const bytes = batch.reduce((sum, request) => sum + signedWireBytes(request), 0);
  return (copies * bytes) / broadcastBytesMax;
}

/** An upper bound for the bytes of a batch as JSON text. */
export function bytesOfBatch(batch: Batch): number {
  return batch.reduce((sum, request) => sum + requestBytes(request) + proofBytesMax, 0);
}

/** A key that identifies a request among all clients' requests. */
export function requestKey({ client, seq }: Pick<ClientRequest, 'client' | 'seq'>): string {
  return `${client} ${seq}`;
}

/**
 * Writes everything but the clients' signatures, which each replica checks. Different requests give different bytes.
 */
export function writeBatch(out: Writer, batch: Batch): void {
  varintCodec.write(out, batch.length);
  for (const { client, seq, ackedBelow, command } of batch) {
    writeHex(out, client, 0, memberIdLength);
    writeHex(out, client, memberIdLength + 1);
    varintCodec.write(out, seq);
    varintCodec.write(out, ackedBelow);
    writeCommand(out, command);
  }
}

/** Writes every field, in a fixed order. */
function writeCommand(out: Writer, command: Command): void {
  textCodec.write(out, command.op);
  for (const { name, codec } of fieldsOf(command.op)) {
    codec.write(out, commandFieldValue(command, name));
  }
}
