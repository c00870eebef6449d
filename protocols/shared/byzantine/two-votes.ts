/** Double voting: two signed votes for one slot. It needs no Byzantine leader or accomplice, and always leaves evidence. */
import type { BehaviourKind, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { send, skippingMalformed, victimsOf } from './edits.ts';
import { isSend } from './liar.ts';

/** A digest of something that nobody has proposed. */
export const fakeDigest = (digest: string): string => sha256Hex(`not ${digest}`);

/**
 * Sends a second vote after each true one. The true one counts, so the cluster goes on. Nobody passes votes on, so
 * every victim gets both. That holds also where a vote has one collector, who may be down, or be the liar itself.
 *
 * @param otherVote the same vote for something else; `null` unless `message` is the liar's vote for a command. People
 * could not tell two votes about an empty block apart
 */
export function doubleVoteLie<M, S, N>(
  id: string,
  convictedBy: readonly string[],
  otherVote: (message: M, liar: LiarContext<M, S, N>) => M | null,
): BehaviourKind<M, S, N> {
  return {
    id,
    attacks: 'votes',
    title: 'Sign two different votes',
    waitsFor: 'command',
    needsOwnVote: true,
    forecast: () => 'Only one of them counts. A replica that gets both convicts you.',
    convictedBy,
    begin(behaviour, liar) {
      const victims = victimsOf(behaviour, liar);
      return skippingMalformed((event, step) =>
        step(event).flatMap((effect) => {
          const other = isSend(effect) ? otherVote(effect.message, liar) : null;
          if (!isSend(effect) || other === null) return [effect];
          const to = [...new Set([...effect.to, ...victims])];
          return [{ ...effect, to }, ...send<M, N>(victims, other)];
        }),
      );
    },
  };
}
