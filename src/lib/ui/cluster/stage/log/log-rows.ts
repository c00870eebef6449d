/** The rows of the log table, from the newest entries that each replica shows. */
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { putLunch, sampleWords } from '#runtime/controls/sample-commands.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import {
  valueLabelsOf,
  type ValueLabel,
  type ValueLabelOptions,
} from '#ui/cluster/model/value-labels.ts';
import { highestPlausibleNumber, isCorroborated } from '#runtime/membership/corroboration.ts';
import { committedIndexOf, isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';

export type LogCell =
  | {
      readonly kind: 'entry';
      readonly entry: EntrySummary;
      readonly committed: boolean;
      /** The index into the row's `versions`; -1 if this replica has only a digest while others have the command. */
      readonly version: number;
    }
  /** The replica holds an entry here, but the entry is too old to be in its summary. */
  | { readonly kind: 'older'; readonly committed: boolean }
  | { readonly kind: 'none' };

export interface LogRow {
  readonly index: number;
  /** The distinct commands at this index: several if replicas differ, none if no summary includes the index. */
  readonly versions: readonly EntrySummary[];
  /** One cell for each seat, in the order of the seats. */
  readonly cells: readonly LogCell[];
}

const none: LogCell = { kind: 'none' };

/**
 * The maximum number of rows after the last index that enough replicas confirm. Without this limit, a liar's long log
 * could push the other logs out of view (T4).
 */
const rowsAheadMax = 5;

/** Builds the log table's rows: the last `rowsMax` indices of the longest plausible log, oldest first. */
export function logRows(seats: readonly SeatView[], rowsMax: number): readonly LogRow[] {
  const lastOf = ({ summary }: SeatView): number | undefined => summary?.lastIndex;
  const limit = highestPlausibleNumber(seats, lastOf, Math.min(rowsAheadMax, rowsMax >> 1));
  const ends = seats.flatMap(({ summary }) => {
    return summary ? [summary.lastIndex, ...summary.log.map(({ index }) => index)] : [];
  });
  const last = Math.max(0, ...ends.filter((index) => index <= limit));
  const first = Math.max(1, last - rowsMax + 1);
  return Array.from({ length: last - first + 1 }, (_, row) => logRowAt(seats, first + row));
}

export function logRowAt(seats: readonly SeatView[], index: number): LogRow {
  const held = seats.map((seat) =>
    holds(seat, index) ? seat.summary?.log.findLast((entry) => entry.index === index) : undefined,
  );
  // In a picture, equal entries are one object. So replicas that agree need no comparison of texts.
  const distinct = [...new Set(held)].filter((entry) => entry !== undefined);
  const { versions, versionOf } = versionsAmong(distinct);
  const cells = seats.map((seat, i): LogCell => {
    if (!holds(seat, index)) return none;
    const committed = index <= committedIndexOf(seat.summary);
    const entry = held[i];
    if (!entry) return { kind: 'older', committed };
    return { kind: 'entry', entry, committed, version: versionOf(entry) };
  });
  return { index, versions, cells };
}

const holds = ({ condition, summary }: SeatView, index: number): boolean =>
  condition !== 'wiped' && index <= (summary?.lastIndex ?? 0);

/** Why an entry that a replica says it has stored is not on its disk (DK6). */
export type NotStoredReason = 'only in memory' | 'lost in the crash';

/** Returns why the entry at `index` is not on disk; `null` if it is, or if the replica has no such entry. */
export function notStoredReasonAt(seat: SeatView, index: number): NotStoredReason | null {
  if (!seat.unstored || index <= seat.unstored.storedIndex || !holds(seat, index)) return null;
  return isReplicaDown(seat) ? 'lost in the crash' : 'only in memory';
}

/** The cell of `seat` at `index` in words, for its tooltip. */
export function describeLogCell(
  seat: SeatView,
  index: number,
  cell: LogCell,
  terms: Terms,
): string {
  if (cell.kind === 'none') return `${seat.name} holds nothing in ${terms.entry} ${index}`;
  const done = cell.committed ? terms.committedWord : `not ${terms.committedWord}`;
  const notStored = notStoredReasonAt(seat, index);
  const state = notStored ? `${done}, ${notStored}` : done;
  if (cell.kind === 'older')
    return `${seat.name}, ${terms.entry} ${index}, ${state}, no longer shown`;
  return `${seat.name}, ${terms.entry} ${index}, ${terms.era} ${cell.entry.term}, ${state}: ${batchText(cell.entry.batch) || terms.noop}`;
}

/**
 * The key for comparing entries, without their terms. It includes the writer, because hidden or truncated commands can
 * look the same.
 */
export const contentOf = ({ batch, writer }: EntrySummary): string =>
  `${batchText(batch)} ${writer ?? ''}`;

/** The distinct entries, sorted by content, so that screens with the same logs assign the same letters. */
function versionsAmong(entries: readonly EntrySummary[]) {
  if (entries.length <= 1) return { versions: entries, versionOf: () => 0 };
  // An entry that is known only by its digest could match any version, so it does not count as another one.
  const known = entries.filter(({ kind, batch }) => kind !== 'command' || batch.command);
  const byContent = new Map(
    (known.length > 0 ? known : entries).map((one) => [contentOf(one), one]),
  );
  const sorted = [...byContent].sort(([a], [b]) => (a < b ? -1 : 1));
  const contents = sorted.map(([content]) => content);
  return {
    versions: sorted.map(([, entry]) => entry),
    versionOf: (entry: EntrySummary) => contents.indexOf(contentOf(entry)),
  };
}

/** Returns a label and a colour for each differing command in a row. Empty if the replicas agree. */
export function versionLabelsOf(
  { versions }: LogRow,
  naming: ValueLabelOptions,
): readonly ValueLabel[] {
  const batches = versions.map(({ batch }) => batch);
  return batches.length > 1 ? valueLabelsOf(batches, naming) : [];
}

/** The highest term in `rows`; 0 if they have no entry. */
export function highestTermIn(rows: readonly LogRow[]): number {
  const terms = rows.flatMap(({ cells }) =>
    cells.flatMap((cell) => (cell.kind === 'entry' ? cell.entry.term : [])),
  );
  return Math.max(0, ...terms);
}

const sampleWriteTexts = sampleWords.map((word) => batchText({ command: putLunch(word) }));

/**
 * The newest command whose text appears twice in the logs of enough seats; `null` if there is none. Sample words are
 * written again and again, so they count only as neighbours.
 */
export function findDuplicateCommand(seats: readonly SeatView[]): string | null {
  const twices = seats.map(({ summary }) => {
    // Skip truncated texts: they may look equal although their commands differ.
    const texts = (summary?.log ?? []).flatMap(({ kind, batch }) => {
      const text = batchText(batch);
      return kind === 'command' && !text.includes('…') ? text : [];
    });
    return texts.findLast((text, i) =>
      sampleWriteTexts.includes(text) ? texts[i - 1] === text : texts.indexOf(text) < i,
    );
  });
  const isShared = (twice?: string): boolean =>
    isCorroborated(seats.filter((_, i) => twices[i] === twice));
  return twices.find((twice) => twice && isShared(twice)) ?? null;
}
