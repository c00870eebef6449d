/**
 * The view change (§4.2): the replicas leave a view, and the next primary chooses the best log of a majority. It
 * fetches that log (`state-transfer.ts`) and starts the view (`new-primary.ts`). The backups fetch the log from there.
 */
import type { ReasonOf } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isMajority } from '#protocols/shared/contract/quorum.ts';
import { beginCopy, logPartAfter } from '#protocols/shared/log/catching-up.ts';
import type { VrNote } from './events.ts';
import type { Message } from './messages.ts';
import { addFirstLogPart, sendGetState } from './state-transfer.ts';
import {
  armViewTimeout,
  armResendTimer,
  changeRole,
  type ViewChangeRole,
  note,
  type LogOffer,
  persistViews,
  send,
  stopVoting,
  type Vr,
} from './state.ts';

// ── Step 1: leaving a view ──────────────────────────────────────────────────────────────────────────────────────────

/**
 * §4.2, step 1: a replica that does not hear its primary asks all for the next view (VR11). Unlike in the paper, it
 * stays in its own view until a majority asks (VR12).
 */
export function onViewTimeout(vr: Vr): void {
  const { state, rules } = vr;
  const view = state.currentTerm + 1;
  if (state.role.name === 'leader' || view > limits.integerMax) return;

  if (!state.nextViewVoters.has(state.self)) note(vr, { note: 'viewWanted', view });
  state.leaderId = null;
  // Pause the state transfer: the silent primary would count its requests as support in the quorum check.
  if (state.transfer?.from === rules.primaryOf(state.currentTerm, state.voters)) {
    state.pausedTransfer = state.transfer;
    state.transfer = null;
  }
  armViewTimeout(vr);
  send(vr, vr.peers, { type: 'StartViewChange', view, entered: false });
  addVoteForNextView(vr, state.self);
}

/** §4.2, step 1: follows a replica that has entered a later view (VR7), and counts one that only asks for it (VR12). */
export function onStartViewChange(
  vr: Vr,
  from: ReplicaId,
  message: Message<'StartViewChange'>,
): void {
  const { state } = vr;
  const viewOfSender = message.entered ? message.view : message.view - 1;
  // A replica never returns to an earlier view, so the others must follow it.
  if (viewOfSender > state.currentTerm) changeView(vr, viewOfSender, 'others-left');
  if (message.view === state.currentTerm) markIfPrimaryHeard(vr, from);
  else if (viewOfSender === state.currentTerm) addVoteForNextView(vr, from);
}

/** If `from` is the new primary, records that it takes part in the view change, and gives it the full timeout (VR11). */
function markIfPrimaryHeard(vr: Vr, from: ReplicaId): void {
  const { role, currentTerm: view, voters } = vr.state;
  if (role.name !== 'changing' || role.isPrimaryHeard) return;
  if (from !== vr.rules.primaryOf(view, voters)) return;
  role.isPrimaryHeard = true;
  armViewTimeout(vr);
}

function addVoteForNextView(vr: Vr, from: ReplicaId): void {
  const { state, rules } = vr;
  state.nextViewVoters.add(from);
  if (rules.mayLeaveView(state)) changeView(vr, state.currentTerm + 1, 'majority');
}

/** Enters `view`, and stops acknowledging earlier views (VR7). The log and the last normal view stay unchanged. */
export function enterView(vr: Vr, view: number): void {
  const { state, rules } = vr;
  const primary = rules.primaryOf(view, state.voters);
  const hasPrimaryAsked = view === state.currentTerm + 1 && state.nextViewVoters.has(primary);
  if (state.role.name === 'changing' && state.role.isPrimaryHeard) state.timedOutViewCount++;
  state.currentTerm = view;
  changeRole(vr, {
    name: 'changing',
    logOffers: new Map(),
    rankedOffers: [],
    unreachablePeers: new Set(),
    isPrimaryHeard: hasPrimaryAsked || primary === state.self,
  });
  persistViews(vr);
}

/** §4.2, steps 1 and 2: enters `view`, tells the others unless it has asked them for it, and offers its log. */
export function changeView(
  vr: Vr,
  view: number,
  reason: ReasonOf<VrNote, 'viewChangeStarted'>,
): void {
  const { state, rules } = vr;
  if (view > limits.integerMax) {
    return stopVoting(vr, 'only a liar can have counted to such a high view');
  }
  const hasAsked = view === state.currentTerm + 1 && state.nextViewVoters.has(state.self);
  enterView(vr, view);
  const primary = rules.primaryOf(view, state.voters);
  note(vr, { note: 'viewChangeStarted', view, primary, reason });
  if (!hasAsked) send(vr, vr.peers, { type: 'StartViewChange', view, entered: true });
  sendDoViewChange(vr);
}

// ── Steps 2 to 4: choosing a log ────────────────────────────────────────────────────────────────────────────────────

/** §4.2, step 2: sends the new primary its last normal view and the first part of what it has not committed (VR8). */
function sendDoViewChange(vr: Vr): void {
  const { state, rules } = vr;
  const { self, currentTerm: view } = state;
  const message: Message<'DoViewChange'> = {
    type: 'DoViewChange',
    view,
    lastNormal: rules.lastNormalOf(state),
    log: logPartAfter(state, state.commitIndex),
    lives: state.incarnations,
  };
  const primary = rules.primaryOf(view, state.voters);
  if (primary === self) onDoViewChange(vr, self, message);
  else send(vr, [primary], message);
}

/** §4.2, step 3: the new primary collects the offered logs, until it can choose one (VR9). */
export function onDoViewChange(vr: Vr, from: ReplicaId, message: Message<'DoViewChange'>): void {
  const { state, rules } = vr;
  const { view, lastNormal, log } = message;
  if (rules.primaryOf(view, state.voters) !== state.self) return;
  if (view < state.currentTerm) return;
  if (view > state.currentTerm) changeView(vr, view, 'others-left');
  const { role } = state;
  if (role.name !== 'changing') return;
  if (role.unreachablePeers.has(from)) return;

  role.logOffers.set(from, { from, lastNormal, log });
  if (!state.transfer) chooseLog(vr, role);
}

/** Once a majority has offered its logs, the new primary begins to fetch the best (VR9). */
function chooseLog(vr: Vr, role: ViewChangeRole): void {
  const { state, rules } = vr;
  const bestFirst = (a: LogOffer, b: LogOffer): number => {
    if (rules.isMoreRecent(a, b)) return -1;
    return rules.isMoreRecent(b, a) ? 1 : 0;
  };
  role.rankedOffers = rules.logsToCompare(role, state.voters).sort(bestFirst);
  const [bestOffer] = role.rankedOffers;
  if (!bestOffer) return;
  state.transfer = beginCopy(bestOffer.from, rules.commonPrefixEnd(bestOffer.lastNormal, state));
  addFirstLogPart(vr, state.transfer, bestOffer.log);
}

/**
 * Chooses a log again without the unresponsive replica `silent`, since any majority of offers suffices (VR9).
 * Returns `false` if the remaining offers are not a majority.
 */
function chooseLogWithout(vr: Vr, role: ViewChangeRole, silent: ReplicaId): boolean {
  const otherSenders = new Set([...role.logOffers.keys()].filter((id) => id !== silent));
  if (!isMajority(otherSenders, vr.state.voters)) return false;
  role.logOffers.delete(silent);
  role.unreachablePeers.add(silent);
  chooseLog(vr, role);
  return true;
}

/** The view has not started yet, so the replica sends again what may have been lost (VR8). */
export function resendViewChange(vr: Vr, role: ViewChangeRole): void {
  const { transfer, currentTerm: view } = vr.state;
  if (transfer) {
    const hasChosenAgain = chooseLogWithout(vr, role, transfer.from);
    if (!hasChosenAgain) sendGetState(vr, transfer);
    return;
  }
  armResendTimer(vr);
  send(vr, vr.peers, { type: 'StartViewChange', view, entered: true });
  sendDoViewChange(vr);
}
