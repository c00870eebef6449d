/** Double voting: two signed votes for one slot. It needs no Byzantine leader or accomplice, and always leaves evidence. */
import type { BehaviourKind, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { send, victimsOf } from './edits.ts';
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
    isSkippedByRandomRuns: true,
    begin(behaviour, liar) {
      const victims = victimsOf(behaviour, liar);
      return (event, step) =>
        step(event).flatMap((effect) => {
          const other = isSend(effect) ? otherVote(effect.message, liar) : null;
          if (!isSend(effect) || other === null) return [effect];
          const to = [...new Set([...effect.to, ...victims])];
          return [{ ...effect, to }, ...send<M, N>(victims, other)];
        });
    },
  };
}

/** Sees each step of one liar, and says whether its two proposals will convict it without a second vote. */
export type ProposalWatcher<M, N> = (event: Event<M>, effects: readonly Effect<M, N>[]) => boolean;

/**
 * Watches whether the liar has proposed yet. With rotating leaders it will propose again, even if that proposal is
 * lost.
 */
export function watchFirstProposal<M, S, N>(
  isProposal: (message: M, liar: LiarContext<M, S, N>) => boolean,
): (liar: LiarContext<M, S, N>) => ProposalWatcher<M, N> {
  return (liar) => {
    let hasProposed = false;
    return (_event, effects) =>
      (hasProposed ||= effects.some(
        (effect) => isSend(effect) && isProposal(effect.message, liar),
      ));
  };
}

interface LiesByRole<M, S, N> {
  readonly equivocate: BehaviourKind<M, S, N>;
  readonly voteTwice: BehaviourKind<M, S, N>;
  readonly watchProposals: (liar: LiarContext<M, S, N>) => ProposalWatcher<M, N>;
}

/**
 * The first lie on a leader's menu. Another replica may lead when the next command comes. So the liar equivocates if it
 * leads, and votes twice unless its two proposals already convict it.
 */
export function equivocateOrVoteTwice<M, S, N>(
  id: string,
  { equivocate, voteTwice, watchProposals }: LiesByRole<M, S, N>,
): BehaviourKind<M, S, N> {
  return {
    id,
    attacks: 'proposals',
    title: 'Tell the others two different things',
    waitsFor: 'command',
    needsOwnVote: true,
    forecast: (room) =>
      room.liarCount <= room.f
        ? 'You propose two commands, or vote twice if somebody else leads by then. The others compare, and convict you.'
        : equivocate.forecast(room),
    convictedBy: [...equivocate.convictedBy, ...voteTwice.convictedBy],
    targetsHalf: true,
    tellsWords: 'voting twice',
    isSkippedByRandomRuns: true,
    begin(behaviour, liar) {
      const asLeader = equivocate.begin(behaviour, liar);
      const asVoter = voteTwice.begin(behaviour, liar);
      const areProposalsEnough = watchProposals(liar);
      return (event, step) => {
        const effects = asLeader(event, step);
        return areProposalsEnough(event, effects) ? effects : asVoter(event, () => effects);
      };
    },
  };
}
