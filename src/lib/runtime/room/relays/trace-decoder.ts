/** What arrives in sections of kind `trace`: steps of replicas, and reports of their pages. */
import type * as v from 'valibot';
import { protocolNamed } from '#protocols/registry.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import { decodeForCluster, type DecodeResult } from '#runtime/host/wire/wire.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { epochMessageSchemasOf, type TraceMessageType } from '../guard/message-table.ts';
import type { StoreReport } from '../messages.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import type { ProgressReport } from '../traces/progress.ts';

export type TraceMessage = TraceBatch<unknown> | ProgressReport | MachineReport | StoreReport;

type DecodedTrace = DecodeResult<TraceMessage | null>;

/** Decodes the trace of one epoch. */
export class TraceDecoder {
  readonly #cluster: string;
  readonly #schemas: ReturnType<typeof epochMessageSchemasOf>;
  /** The last batch of this member's own replica. */
  #own: { readonly body: Uint8Array; readonly decoded: DecodedTrace } | null = null;

  constructor({ protocol, cluster }: EpochConfig) {
    this.#cluster = cluster;
    this.#schemas = epochMessageSchemasOf(protocolNamed(protocol));
  }

  decodeOwnBatch(body: Uint8Array): DecodedTrace {
    this.#own = { body, decoded: this.decode('steps', body) };
    return this.#own.decoded;
  }

  /**
   * Decodes and validates a trace message. The decoded value is `null` if it belongs to another epoch.
   * @param sender the decoder of the sender, if that runs in this tab. It may just have decoded the same bytes
   */
  decode(type: TraceMessageType, body: Uint8Array, sender?: TraceDecoder): DecodedTrace {
    const known = sender && sender.#cluster === this.#cluster && type === 'steps' && sender.#own;
    if (known && known.body.length === body.length && body.every((b, i) => b === known.body[i]))
      return known.decoded;
    const schema = this.#schemas[type] as v.GenericSchema<unknown, TraceMessage>;
    return decodeForCluster(schema, body, this.#cluster);
  }
}
