import * as v from 'valibot';
import { idsSchema } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** Two sides, whose members cut their links to each other. */
export const partitionSidesSchema = v.strictTuple([idsSchema, idsSchema]);
export type PartitionSides = v.InferOutput<typeof partitionSidesSchema>;

/** The members that the partition cuts off from `member`. Watchers are on neither side, and reach both. */
export function otherPartitionSide(
  sides: PartitionSides | null,
  member: MemberId,
): readonly MemberId[] {
  const [left = [], right = []] = sides ?? [];
  return left.includes(member) ? right : right.includes(member) ? left : [];
}
