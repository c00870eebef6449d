/** Finds the picture that shows a proven lie best. */
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { type DrawnLie, lieDrawnMsMin } from '../told/drawn-lie.ts';

const detailOf = ({ versions, comparisons }: DrawnLie): number =>
  versions.flatMap(({ to }) => to).length + comparisons.flat().length;

/**
 * Finds the earliest time at which the ring drew this conviction in full. That can be later than the proof, because the
 * receivers' traces may arrive late. Returns `null` if the history does not contain the conviction.
 */
export function momentOfProof(
  { moments }: StageHistory,
  { id, accused }: Pick<ConvictionView, 'id' | 'accused'>,
): number | null {
  // Search only the latest epoch with this conviction, because an earlier epoch may have had the same one.
  const since = moments.filter(({ picture }) => picture.convictions.some((one) => one.id === id));
  const epoch = since.at(-1)?.picture.header.epoch;
  const all = since.filter(({ picture }) => picture.header.epoch === epoch);
  const drawn = all.flatMap(({ at, picture: { lie } }) =>
    lie?.isProven && lie.liar === accused ? { at, detail: detailOf(lie) } : [],
  );
  const first = drawn.filter(({ at }) => at < (drawn[0]?.at ?? 0) + lieDrawnMsMin);
  return (first.toSorted((a, b) => b.detail - a.detail)[0] ?? all[0])?.at ?? null;
}
