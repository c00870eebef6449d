/**
 * A replica's face is the last write that it has executed, by its own report. Faces show the copies of the store: they
 * are alike while the replicas agree.
 */
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { clusterCommitIndex } from './confirmed-state.ts';
import type { SeatView } from './seat-view.ts';
import { paletteOf } from './value-labels.ts';

export interface Face {
  /** The key of the write; `null` for `lunch`, which goes without saying. */
  readonly key: string | null;
  /** The value; `null` if the store does not have the key. */
  readonly word: string | null;
  readonly colour: string;
  /** Whether this face differs from the cluster's only because its replica has not executed the later writes yet. */
  readonly isBehind: boolean;
}

export interface Faces {
  /** Only for seats that have reported a write, and still have their disks. */
  readonly bySeat: ReadonlyMap<ReplicaId, Face>;
  /** The colours of all values on the stage. */
  readonly colourOf: (value: string | null) => string;
}

/** The last write that a seat reports; `null` if it reports none, or its copy is gone. */
export function lastWriteOf({ summary, condition }: SeatView): Pick<Face, 'key' | 'word'> | null {
  if (!summary?.lastWrite || condition === 'wiped' || condition === 'removed') return null;
  const { key, value } = summary.lastWrite;
  return { key: key === lunchKey ? null : key, word: value };
}

/**
 * @param seats have passed the text filter
 * @param otherValues stand on the stage too, and need colours of their own
 */
export function facesOf(seats: readonly SeatView[], otherValues: readonly string[] = []): Faces {
  const reports = seats.flatMap((seat) => {
    const write = lastWriteOf(seat);
    return write ? { id: seat.id, ...write, commitIndex: seat.summary?.commitIndex ?? 0 } : [];
  });
  const words = reports.flatMap(({ word }) => word ?? []);
  const copiesOf = (word: string): number => words.filter((other) => other === word).length;
  // The word of most copies keeps its colour, so that a false report cannot change the colour of the others (T4).
  const colourOf = paletteOf(
    [...new Set([...words, ...otherValues])].sort().sort((a, b) => copiesOf(b) - copiesOf(a)),
  );
  const committed = clusterCommitIndex(seats);
  const current = reports.filter(({ commitIndex }) => commitIndex >= committed);
  const faces = reports.map(({ id, key, word }): [ReplicaId, Face] => [
    id,
    {
      key,
      word,
      colour: colourOf(word),
      isBehind: current.length > 0 && !current.some((one) => one.key === key && one.word === word),
    },
  ]);
  return { bySeat: new Map(faces), colourOf };
}

/** A face in words: `pizza`, `colour = teal`, `empty`, `no colour`. */
export function describeFace({ key, word }: Pick<Face, 'key' | 'word'>): string {
  if (word === null) return key === null ? 'empty' : `no ${sanitizeInline(key)}`;
  const value = word.trim() === '' ? '“”' : sanitizeInline(word);
  return key === null ? value : `${sanitizeInline(key)} = ${value}`;
}
