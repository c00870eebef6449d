/** What the checks of causes (K30, K32) need to know about HoneyBadger. */
import type { CauseRules } from '#protocols/shared/checking/causes.ts';
import { fetchTimer } from '#protocols/shared/kit/peer-rotation.ts';
import { checkpointRankIn } from '#protocols/shared/slots/faults.ts';
import type { BadgerMessage } from '../messages.ts';
import { type BadgerState, resendTimer } from '../state.ts';

export const causes: CauseRules<BadgerMessage, BadgerState> = {
  ranksIn: checkpointRankIn,
  timersNeeded: ({ stopReason, slots, executed, transfer }) =>
    stopReason === null
      ? [slots.has(executed + 1) && resendTimer, transfer !== null && fetchTimer]
      : [],
};
