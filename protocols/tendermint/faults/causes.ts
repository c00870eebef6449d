/** What the checks of causes (K30, K32) need to know about Tendermint. */
import type { CauseRules } from '#protocols/shared/checking/causes.ts';
import { fetchTimer } from '#protocols/shared/kit/peer-rotation.ts';
import { checkpointRankIn } from '#protocols/shared/slots/faults.ts';
import type { TendermintMessage } from '../messages.ts';
import { type TendermintState, type VotingState, statusTimer, roundSteps } from '../state.ts';

export const causes: CauseRules<TendermintMessage, TendermintState> = {
  ranksIn(records) {
    const voting = records.get('voting') as VotingState | undefined;
    return {
      ...checkpointRankIn(records),
      ...(voting && {
        'the height with its round': [voting.n, voting.round],
        'the height with its locked round': [voting.n, voting.locked?.round ?? -1],
        'the height with its valid round': [voting.n, voting.valid?.round ?? -1],
      }),
    };
  },

  timersNeeded({ stopReason, timerRounds, requests, transfer }) {
    if (stopReason !== null) return [];
    const timedSteps = roundSteps.filter((step) => timerRounds[step] !== null);
    return [
      ...timedSteps,
      timedSteps.length === 0 && requests.size > 0 && statusTimer,
      transfer !== null && fetchTimer,
    ];
  },
};
