/**
 * What a room shows of the lines that a person's own Raft or lie prints. A print can quote any key or value, in any
 * form. So a room that hides any text, or has removed anybody, shows none.
 */
import type { LieComparison } from '#runtime/lie/comparison.ts';
import type { RoomFilesState } from '#runtime/room/files/room-files.ts';
import type { ModerationRules } from '#runtime/room/moderation/moderation.ts';

const withheld = ['(hidden, because a print could quote a text that this room hides)'];

export function withModeratedPrints<Output extends Pick<RoomFilesState, 'prints'>>(
  output: Output,
  { hidden, hasRemoved }: ModerationRules,
): Output {
  const isWithheld = output.prints.length > 0 && (hasRemoved || hidden.length > 0);
  return isWithheld ? { ...output, prints: withheld } : output;
}

export const withModeratedLiePrints = (
  comparison: LieComparison,
  rules: ModerationRules,
): LieComparison => ({
  ...comparison,
  rows: comparison.rows.map((row) => withModeratedPrints(row, rules)),
});
