/** What a live replica's lie has sent, in the form that a trial's trace has. */
import type { LieComparison } from '#runtime/lie/comparison.ts';
import type { MessageTypeSamples } from './trial-types.ts';

/** @param sent oldest first @param from the liar, from 1 */
export function liveMessageSamples(
  sent: readonly LieComparison[],
  from: number,
): MessageTypeSamples[] {
  return [...new Set(sent.map(({ type }) => type))].map((type) => {
    const samples = sent
      .filter((one) => one.type === type)
      .map((one) => ({ ...one, from, at: null }));
    const receivers = samples.flatMap(({ rows }) =>
      rows.flatMap((row) => (row.isChanged ? row.to : [])),
    );
    return { type, changed: receivers.length, samples };
  });
}
