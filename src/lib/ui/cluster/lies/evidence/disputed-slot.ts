/**
 * What each replica has executed in the slot that a lie or a fork is about, by its own report. A replica's last write
 * cannot show that: the losing word is a valid write, and may commit in the next slot.
 */
import type {
  BatchSummary,
  EntrySummary,
  ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { LogPosition } from '#protocols/shared/kit/evidence/evidence.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { committedIndexOf, type SeatView } from '#runtime/cluster/seat-view.ts';
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';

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

/** Adds the newest reports to `slot`. A final outcome stays until another entry is executed there, because replicas report only their newest entries. */
export function withNewOutcomes(slot: DisputedSlot, seats: readonly ReportingSeat[]): DisputedSlot {
  const entries = seats.map(({ id, summary }) => {
    const known = slot.outcomes[id];
    const isFinal = summary && (known?.type === 'executed' || known?.type === 'skipped');
    const reported = outcomeAt(slot.position, summary);
    return [id, isFinal && reported.type !== 'executed' ? known : reported] as const;
  });
  const outcomes = Object.fromEntries(entries);
  return isSame(outcomes, slot.outcomes) ? slot : { ...slot, outcomes };
}

function outcomeAt({ field, value }: LogPosition, summary: ReplicaSummary | null): SlotOutcome {
  if (!summary) return { type: 'unknown' };
  const { log } = summary;
  const commitIndex = committedIndexOf(summary);
  const executed = log.filter(({ index }) => index <= commitIndex);
  const entry = executed.find((one) => one[field] === value);
  if (entry) return { type: 'executed', entry };
  if (field === 'index') return { type: commitIndex < value ? 'waiting' : 'unknown' };
  const later = executed.findIndex(({ term }) => term > value);
  if (later < 0) return { type: 'waiting' };
  return { type: later > 0 || executed[0]?.index === 1 ? 'skipped' : 'unknown' };
}

/** The newest committed command, if it is a word of this lie that has lost its slot and was committed later. */
function laterCommitOf(
  { statements, versions }: ConvictionView,
  seats: readonly SeatView[],
): { readonly word: string; readonly index: number } | null {
  const position = statements[0]?.subject?.position;
  if (!position) return null;
  const commits = seats.flatMap((seat) => {
    const { log = [], commitIndex = 0 } = seat.summary ?? {};
    const entry = log.findLast(({ index, kind }) => index <= commitIndex && kind === 'command');
    const word = entry && colouredValueIn(entry.batch);
    const outcome = outcomeAt(position, seat.summary);
    const hasLost =
      outcome.type === 'skipped' ||
      (outcome.type === 'executed' && colouredValueIn(outcome.entry.batch) !== word);
    const isOfLie = word && hasLost && versions.some(({ value }) => value === word);
    return isOfLie && entry[position.field] > position.value
      ? { ...seat, word, index: entry.index }
      : [];
  });
  const alike = (one: (typeof commits)[number]) =>
    commits.filter(({ word, index }) => word === one.word && index === one.index);
  return commits.find((one) => isCorroborated(alike(one))) ?? null;
}

/** Explains why the copies hold a word that has lost its slot; empty if they do not. */
export function laterCommitSentence(
  conviction: ConvictionView,
  seats: readonly SeatView[],
  { entry }: Terms,
): string {
  const later = laterCommitOf(conviction, seats);
  if (!later) return '';
  return `“${sanitizeInline(later.word)}” is a valid write too, so it was committed later, in ${entry} ${later.index}.`;
}

/** Whether two replicas have executed different commands in `slot`. */
export function hasTwoOutcomes({ outcomes }: DisputedSlot): boolean {
  const commands = Object.values(outcomes).flatMap((outcome) =>
    outcome.type === 'executed' ? [outcome.entry.batch.command] : [],
  );
  return commands.some((command) => !isSame(command, commands[0]));
}

/** The indices at which other replicas report that they have executed different writes of `liar`, ascending. */
export function equivocatedIndicesOf(liar: ReplicaId, seats: readonly ReportingSeat[]): number[] {
  const first = new Map<number, BatchSummary>();
  const found = new Set<number>();
  for (const { id, summary } of seats) {
    if (id === liar || !summary) continue;
    for (const { index, batch, writer } of summary.log) {
      if (writer !== liar || index > summary.commitIndex) continue;
      const other = first.get(index);
      if (!other) first.set(index, batch);
      else if (!isSame(other.command, batch.command)) found.add(index);
    }
  }
  return [...found].sort((a, b) => a - b);
}
