/** What the checks of causes (K30, K32, K33) need to know about HotStuff. */
import type { CauseRules } from '#protocols/shared/checking/causes.ts';
import type { SafetyRecord } from '../durable.ts';
import type { HotStuffNote } from '../events.ts';
import type { Block, HotStuffMessage, Proposal } from '../messages.ts';
import { laggingPeers } from '../pacemaker.ts';
import { type HotStuffState, lastEndedView, timers } from '../state.ts';

export const causes: CauseRules<HotStuffMessage, HotStuffState, HotStuffNote> = {
  ranksIn(records) {
    const safety = records.get('safety') as SafetyRecord | undefined;
    const stable = records.get('stable') as { readonly block: Block } | undefined;
    return {
      'the proposal’s view': (records.get('proposal') as Proposal | undefined)?.view,
      'the stable checkpoint': stable?.block.checkpoint?.height,
      ...(safety && {
        'the last voted view': safety.lastVoted,
        'the vote’s view': safety.vote?.view ?? 0,
        'the lock’s view': safety.lock.view,
        'the timeout’s view': safety.timeout?.view ?? 0,
        'the view of highQC': safety.highQC.view,
        'the last ended view': lastEndedView(safety),
        'the decided view': safety.decided?.view ?? 0,
      }),
    };
  },

  timersNeeded(state) {
    const { stopped, requests, blockFetch, viewTimerFor } = state;
    if (stopped !== null) return [];
    return [
      (requests.size > 0 || blockFetch !== null || viewTimerFor !== null) && timers.view,
      blockFetch !== null && timers.fetch,
      viewTimerFor === null && laggingPeers(state).length > 0 && timers.laggards,
    ];
  },

  backoff: { timers: [timers.view], isFailure: ({ note }) => note === 'timedOut' },
};
