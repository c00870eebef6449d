/** What arrives in sections of kind `trace`: steps of replicas, and reports of their pages. */
import type * as v from 'valibot';
import { protocolNamed } from '#protocols/registry.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import { decodeOfCluster, type Decoded } from '#runtime/host/wire.ts';
import type { EpochSetting } from '#runtime/tab/worker-messages.ts';
import { schemasOf, type TraceType } from '../guard/table.ts';
import type { MachineReport, StoreReport } from '../messages.ts';

export type SeatPublication = TraceBatch<unknown> | MachineReport | StoreReport;

/** Decodes the trace of one epoch. */
export class TraceIntake {
  readonly #cluster: string;
  readonly #schemas: ReturnType<typeof schemasOf>;

  constructor({ protocol, cluster }: EpochSetting) {
    this.#cluster = cluster;
    this.#schemas = schemasOf(protocolNamed(protocol));
  }

  /** `null` for a trace of another epoch. */
  decode(type: TraceType, body: Uint8Array): Decoded<SeatPublication | null> {
    const schema = this.#schemas[type] as v.GenericSchema<unknown, SeatPublication>;
    return decodeOfCluster(schema, body, this.#cluster);
  }
}
