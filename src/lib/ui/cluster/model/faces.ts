/**
 * A replica's face is the last write that it has executed, by its own report. Faces show the copies of the store: they
 * are alike while the replicas agree.
 */
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { DisputedSlot, SlotOutcome } from '#ui/cluster/lies/evidence/disputed-slot.ts';
import { batchText, noCommandLabel } from './batch-text.ts';
import { clusterCommitIndex } from './confirmed-state.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { paletteOf } from './value-labels.ts';

export interface Face {
  /** The key of the write; `null` for `lunch`, which goes without saying. */
  readonly key: string | null;
  /** The value; `null` if the store does not have the key. */
  readonly word: string | null;
  /** In the picture of a lie or a fork: why the replica has no `word` in the disputed slot. */
  readonly blank?: 'nothing' | typeof noCommandLabel | 'unknown';
  readonly colour: string;
  /** Whether this face differs from the cluster's only because its replica has not executed the later writes yet. */
  readonly isBehind: boolean;
}

export type FaceContent = Pick<Face, 'key' | 'word' | 'blank'>;

export interface Faces {
  /** Only for seats that have reported a write, and still have their disks. */
  readonly bySeat: ReadonlyMap<ReplicaId, Face>;
  /** The colours of all values on the stage. */
  readonly colourOf: (value: string | null) => string;
}

/** The last write that a seat reports; `null` if it reports none, or its copy is gone. */
export function lastWriteOf({ summary, condition }: SeatView): FaceContent | null {
  if (!summary?.lastWrite || condition === 'wiped' || condition === 'removed') return null;
  const { key, value } = summary.lastWrite;
  return { key: key === lunchKey ? null : key, word: value };
}

/** The face for what a replica has executed in a disputed slot. */
function contentInSlot(outcome: SlotOutcome | undefined): FaceContent {
  const none = { key: null, word: null };
  if (!outcome || outcome.type === 'unknown') return { ...none, blank: 'unknown' };
  if (outcome.type !== 'executed') return { ...none, blank: 'nothing' };
  const { command } = outcome.entry.batch;
  if (!command) return { ...none, blank: noCommandLabel };
  if (command.op !== 'put') return { key: null, word: batchText({ command }) };
  return { key: command.key === lunchKey ? null : command.key, word: command.value };
}

/**
 * @param seats have passed the text filter
 * @param otherValues stand on the stage too, and need colours of their own
 * @param outcomes in the picture of a lie or a fork, the faces show these instead of the last writes
 */
export function facesOf(
  seats: readonly SeatView[],
  otherValues: readonly string[] = [],
  outcomes: DisputedSlot['outcomes'] | null = null,
): Faces {
  const reports = seats.flatMap((seat) => {
    const last = lastWriteOf(seat);
    const write = last && outcomes ? contentInSlot(outcomes[seat.id]) : last;
    return write ? { id: seat.id, ...write, commitIndex: seat.summary?.commitIndex ?? 0 } : [];
  });
  const words = reports.map(({ word }) => word);
  const colourOf = paletteOf(words, otherValues);
  const committed = clusterCommitIndex(seats);
  const current = outcomes ? [] : reports.filter(({ commitIndex }) => commitIndex >= committed);
  const faces = reports.map(({ id, key, word, blank }): [ReplicaId, Face] => [
    id,
    {
      key,
      word,
      ...(blank && { blank }),
      colour: colourOf(word),
      isBehind: current.length > 0 && !current.some((one) => one.key === key && one.word === word),
    },
  ]);
  return { bySeat: new Map(faces), colourOf };
}

/** A face in words: `pizza`, `colour = teal`, `empty`, `no colour`. */
export function describeFace({ key, word, blank }: FaceContent): string {
  if (blank) return blank;
  if (word === null) return key === null ? 'empty' : `no ${sanitizeInline(key)}`;
  const value = word.trim() === '' ? '“”' : sanitizeInline(word);
  return key === null ? value : `${sanitizeInline(key)} = ${value}`;
}
