/**
 * What each replica has executed in the slot that a lie is about, by its own report. A replica's last write cannot show
 * that: under BFT the losing word is a valid write, and may commit in the next slot.
 */
import type {
  BatchSummary,
  EntrySummary,
  ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { LogPosition } from '#protocols/shared/kit/evidence/evidence.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { SeatView } from '#ui/cluster/model/seat-view.ts';

export type SlotOutcome =
  /** The replica has executed `entry`, whose batch is empty for a null request. */
  | { readonly type: 'executed'; readonly entry: EntrySummary }
  /** `skipped`: its log has gone on without an entry of that view. `unknown`: it no longer reports the entry. */
  | { readonly type: 'waiting' | 'skipped' | 'unknown' };

export interface DisputedSlot {
  readonly position: LogPosition;
  readonly outcomes: Readonly<Record<ReplicaId, SlotOutcome>>;
}

type ReportingSeat = Pick<SeatView, 'id' | 'summary'>;

/** Adds the newest reports to `slot`. A final outcome stays, because replicas report only their newest entries. */
export function withNewOutcomes(slot: DisputedSlot, seats: readonly ReportingSeat[]): DisputedSlot {
  const entries = seats.map(({ id, summary }) => {
    const known = slot.outcomes[id];
    const isFinal = summary && (known?.type === 'executed' || known?.type === 'skipped');
    return [id, isFinal ? known : outcomeAt(slot.position, summary)] as const;
  });
  const outcomes = Object.fromEntries(entries);
  return isSame(outcomes, slot.outcomes) ? slot : { ...slot, outcomes };
}

function outcomeAt({ field, value }: LogPosition, summary: ReplicaSummary | null): SlotOutcome {
  if (!summary) return { type: 'unknown' };
  const { log, commitIndex } = summary;
  const executed = log.filter(({ index }) => index <= commitIndex);
  const entry = executed.find((one) => one[field] === value);
  if (entry) return { type: 'executed', entry };
  if (field === 'index') return { type: commitIndex < value ? 'waiting' : 'unknown' };
  const later = executed.findIndex(({ term }) => term > value);
  if (later < 0) return { type: 'waiting' };
  return { type: later > 0 || executed[0]?.index === 1 ? 'skipped' : 'unknown' };
}

/** Two different writes of one liar, which other replicas report as executed at the same index. */
export interface LoggedEquivocation {
  readonly index: number;
  readonly batches: readonly [BatchSummary, BatchSummary];
}

/** The equivocations of `liar` that the logs of the other replicas show. */
export function loggedEquivocationsOf(
  liar: ReplicaId,
  seats: readonly ReportingSeat[],
): readonly LoggedEquivocation[] {
  const first = new Map<number, BatchSummary>();
  const found = new Map<number, LoggedEquivocation>();
  for (const { id, summary } of seats) {
    if (id === liar || !summary) continue;
    for (const { index, batch, writer } of summary.log) {
      if (writer !== liar || index > summary.commitIndex) continue;
      const other = first.get(index);
      if (!other) first.set(index, batch);
      else if (!isSame(other.command, batch.command))
        found.set(index, { index, batches: [other, batch] });
    }
  }
  return [...found.values()].sort((a, b) => a.index - b.index);
}
