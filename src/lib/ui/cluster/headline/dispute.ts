/** Finds the entry on which the logs differ. Replicas report only their newest entries, so it may be in a past picture. */
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { capitalized, formatShortList } from '#ui/base/kit/text/names.ts';
import { briefTextOf, wordsForBatch } from '#ui/cluster/lies/told/lie-versions.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { type LogRow, logRowAt } from '#ui/cluster/stage/log/log-rows.ts';
import { disagreementsIn } from '#runtime/forks/harm.ts';
import { type HeadlinePicture, lastingHarmOf, type Past } from './situation.ts';

export interface DisputedEntry {
  readonly row: LogRow;
  /** The seats of the shown picture, with the logs that they had when two of them last reported this entry. */
  readonly seats: readonly SeatView[];
}

const indices = new WeakMap<HeadlinePicture, readonly number[]>();

/** The log indices on which replicas disagree in `picture`. Cached, because each render reads all pictures. */
function disputedIndicesIn(picture: HeadlinePicture): readonly number[] {
  const known = indices.get(picture) ?? disagreementsIn(picture).map(({ index }) => index);
  indices.set(picture, known);
  return known;
}

/**
 * Finds the log entry on which replicas disagree: the one that the headline names, or else the first. Returns `null`
 * unless the headline has found a safety violation, because any replica can report a false log (T4).
 */
export function disputedEntryOf(past: Past): DisputedEntry | null {
  const { picture: shown, history } = past;
  const harm = lastingHarmOf(past);
  if (!harm) return null;
  const earlier = history ? history.run.moments.filter(({ at }) => at <= history.now) : [];
  const pictures = [...earlier.map(({ picture }) => picture), shown].filter(
    (picture) => picture.header.epoch === shown.header.epoch,
  );
  const disputed = pictures.flatMap(disputedIndicesIn);
  const named = harm.type === 'disagreement' ? harm.index : null;
  const index = disputed.find((one) => one === named) ?? disputed[0];
  if (index === undefined) return null;
  const last = pictures.findLast((picture) => disputedIndicesIn(picture).includes(index));
  const seats = shown.seats.map((seat) => {
    const summary = last?.seats.find(({ id }) => id === seat.id)?.summary ?? null;
    return { ...seat, summary };
  });
  const row = logRowAt(seats, index);
  return row.versions.length > 1 ? { row, seats } : null;
}

/** `Committed in slot 1: “colour = teal” by S3; “colour = plum” by S4.` */
export function describeDispute({ row, seats }: DisputedEntry, terms: Terms): string {
  const versions = row.versions.flatMap(({ batch }, version) => {
    const committers = seats.filter((_, i) => {
      const cell = row.cells[i];
      return cell?.kind === 'entry' && cell.committed && cell.version === version;
    });
    const words = wordsForBatch(batch);
    const what = words.isVerbatim ? `“${sanitizeInline(briefTextOf(words))}”` : words.text;
    const names = formatShortList(committers.map(({ name }) => name));
    return committers.length > 0 ? `${what} by ${names}` : [];
  });
  return `${capitalized(terms.committedWord)} in ${terms.entry} ${row.index}: ${versions.join('; ')}.`;
}

/**
 * Two replicas that have committed different commands in the disputed entry, honest ones if possible; `null` if the
 * logs do not show that.
 * @param index the entry that the headline names; `null` if it names none
 */
export function disputedCopiesOf(
  past: Past,
  index: number | null,
): readonly { readonly seat: SeatView; readonly batch: BatchSummary }[] | null {
  const row = disputedEntryOf(past)?.row;
  if (!row || (index !== null && row.index !== index)) return null;
  const copies = past.picture.seats
    .flatMap((seat, i) => {
      const cell = row.cells[i];
      const isKnown = cell?.kind === 'entry' && cell.committed && !cell.entry.batch.label;
      return isKnown ? { seat, batch: cell.entry.batch, version: cell.version } : [];
    })
    .sort((a, b) => Number(a.seat.hasLied) - Number(b.seat.hasLied));
  const [first] = copies;
  const second = copies.find(({ version }) => version !== first?.version);
  return first && second ? [first, second] : null;
}
