/** Converts the messages that a live replica's lie has sent into the format of a trial's trace. */
import type { LieComparison } from '#runtime/lie/comparison.ts';
import type { MessageTypeSamples } from './trial-types.ts';

/**
 * @param sent the honest messages with the lie's versions, the oldest first
 * @param from the liar's number, from 1
 */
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
