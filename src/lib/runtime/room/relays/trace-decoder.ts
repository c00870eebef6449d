/** What arrives in sections of kind `trace`: steps of replicas, and reports of their pages. */
import type * as v from 'valibot';
import { protocolNamed } from '#protocols/registry.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import { decodeForCluster, type DecodeResult } from '#runtime/host/wire.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { epochMessageSchemasOf, type TraceMessageType } from '../guard/message-table.ts';
import type { MachineReport, StoreReport } from '../messages.ts';

export type TraceMessage = TraceBatch<unknown> | MachineReport | StoreReport;

/** Decodes the trace of one epoch. */
export class TraceDecoder {
  readonly #cluster: string;
  readonly #schemas: ReturnType<typeof epochMessageSchemasOf>;

  constructor({ protocol, cluster }: EpochConfig) {
    this.#cluster = cluster;
    this.#schemas = epochMessageSchemasOf(protocolNamed(protocol));
  }

  /** Decodes and validates a trace message. The decoded value is `null` if it belongs to another epoch. */
  decode(type: TraceMessageType, body: Uint8Array): DecodeResult<TraceMessage | null> {
    const schema = this.#schemas[type] as v.GenericSchema<unknown, TraceMessage>;
    return decodeForCluster(schema, body, this.#cluster);
  }
}
