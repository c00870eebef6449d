/**
 * Complaints, an optional switch (P24 to P26): a replica that times out tells its peers, but keeps voting. This file
 * sends and collects complaints. `view-change.ts` leaves the view once f + 1 of them agree.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { type Signed, toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { Complaint } from './messages.ts';
import { sendToAll } from './ordering.ts';
import { setViewTimer } from './pacemaker.ts';
import { primaryOf } from './setting.ts';
import { type OverdueWait, type Pbft, timers } from './state.ts';

/** Sends a complaint and restarts the timer. Each further timeout resends it, because it may be lost (P24). */
export function complain(pbft: Pbft, wait: OverdueWait): void {
  const { state, effects } = pbft;
  const isChangingView = wait === 'new view';
  if (state.overdueWait === null) {
    const late = primaryOf(state.view, state.setting);
    const reason = isChangingView ? 'new-view-late' : 'request-late';
    effects.push({ type: 'note', note: { note: 'complained', late, reason } });
  }
  state.overdueWait = wait;
  sendComplaint(pbft);
  setViewTimer(pbft, isChangingView ? timers.newView : timers.request);
}

/** A complaint promises nothing and contradicts nothing, so it is not stored before it is sent. */
export function sendComplaint(pbft: Pbft): void {
  const { self, view } = pbft.state;
  const statement = toBeSigned<Complaint>(self, { kind: 'COMPLAINT', view: view + 1 });
  sendToAll(pbft, { type: 'COMPLAINT', statement });
}

/** Withdraws this replica's complaint once its wait is over (P26). If it returns `true`, the caller tells the others. */
export function withdrawComplaintIfServed({ state, rules, effects }: Pbft): boolean {
  if (state.overdueWait === null || state.stopReason !== null || rules.isStillOverdue(state))
    return false;
  state.overdueWait = null;
  state.complaints.delete(state.self);
  effects.push({ type: 'note', note: { note: 'complaintWithdrawn' } });
  return true;
}

/** Records a valid complaint. Returns f + 1 complaints for its view, or `null` while there are fewer (P24). */
export function collectComplaint(
  { state, rules }: Pbft,
  from: ReplicaId,
  complaint: Signed<Complaint>,
): readonly Signed<Complaint>[] | null {
  if (!rules.mayCountComplaint(complaint, from, state)) return null;
  state.complaints.set(from, complaint);
  const { view } = complaint.body;
  const matching = [...state.complaints.values()].filter(({ body }) => body.view === view);
  return rules.isComplaintCertificate(matching, view, state.setting) ? matching : null;
}
