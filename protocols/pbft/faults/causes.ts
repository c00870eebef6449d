/** What the checks of causes (K30, K32, K33) need to know about PBFT. */
import type { CauseRules } from '#protocols/shared/checking/causes.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { checkpointRankIn } from '#protocols/shared/slots/faults.ts';
import type { PbftNote } from '../events.ts';
import type { PbftMessage, PreparedCertificate } from '../messages.ts';
import { isWaitingForPeers } from '../pacemaker.ts';
import { mustAwaitNewView } from '../rules.ts';
import { primaryOf } from '../setting.ts';
import { type PbftState, timers } from '../state.ts';

interface OfView {
  readonly view: number;
}

/** The view that the record `key` belongs to, if it has one. */
function viewOf(key: string, value: unknown): number | undefined {
  if (key === 'viewChange' || key === 'newViewSaid') return (value as OfView).view;
  if (key === 'newView' || key.startsWith('pre/'))
    return (value as Signed & { body: OfView }).body.view;
  if (key.startsWith('prepared/')) return (value as PreparedCertificate).prePrepare.body.view;
  return undefined;
}

export const causes: CauseRules<PbftMessage, PbftState, PbftNote> = {
  ranksIn: (records) => ({
    ...checkpointRankIn(records),
    ...Object.fromEntries(
      [...records].map(([key, value]) => [`the view of “${key}”`, viewOf(key, value)]),
    ),
  }),

  timersNeeded(state) {
    const { self, view, isViewActive, setting, requests, viewChanges, transfer } = state;
    if (state.stopReason !== null) return [];
    const isBackup = isViewActive && primaryOf(view, setting) !== self;
    return [
      isBackup && requests.size > 0 && timers.request,
      !isViewActive && mustAwaitNewView(viewChanges.values(), state) && timers.newView,
      state.timeoutsWithoutTurn !== null && timers.turn,
      isWaitingForPeers(state) && timers.status,
      transfer !== null && timers.fetch,
    ];
  },

  backoff: {
    timers: [timers.request, timers.newView],
    isFailure: ({ note }) => note === 'viewChangeStarted',
    // Decisions that a lagging replica only fetches say nothing about the primary of its view (P19).
    isProgress(event, { isViewActive, view, executed, slots }) {
      if (event.type !== 'receive' || event.message.type !== 'COMMIT') return false;
      const preparedIn = slots.get(executed)?.preparedCertificate?.prePrepare.body.view;
      return isViewActive && preparedIn === view && event.message.statement.body.n === executed;
    },
  },
};
