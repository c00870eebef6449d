/** The lines of a saved run that hold its chronicle: the events of the cluster, each with its time. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import type { ClusterEvent, StoredEvent } from '#runtime/cluster/cluster-events.ts';
import { eventSchemaOf, timeSchema } from '#runtime/cluster/event-schema.ts';

/** Evidence as a file states it. A reader must verify it. */
export type ClaimedEvidence = StoredEvent<'convicted' | 'forked'> & {
  /** The member whose recording has it, in a migrated file. */
  readonly from?: MemberId;
};

export interface ChronicleEntry<
  Event = Exclude<ClusterEvent, { type: ClaimedEvidence['type'] }> | ClaimedEvidence,
> {
  /** When the observer learnt of the event, in ms since 1970 on its machine. */
  readonly at: number;
  readonly event: Event;
}

const lineSchema = v.object({ at: timeSchema, event: v.unknown() });

/** Reads the lines of a chronicle in their order, because the form of an event depends on the epoch before it. */
export class ChronicleReader {
  /** How many events this version could not read. */
  unread = 0;
  #schema = eventSchemaOf(null);

  /**
   * Returns `null` for an event that this version cannot read.
   * @throws OverBudgetError, or another error if `text` is no line of a chronicle
   */
  read(text: string): ChronicleEntry | null {
    const line = v.safeParse(lineSchema, parseBoundedJson(text));
    if (!line.success) throw new Error('a line has the wrong form');
    const parsed = v.safeParse(this.#schema, line.output.event, { abortEarly: true });
    if (!parsed.success) {
      this.unread++;
      return null;
    }
    const event = parsed.output;
    if (event.type === 'epoch') this.#schema = eventSchemaOf(event.genesis.protocol);
    return { at: line.output.at, event };
  }
}
