/**
 * State transfer (§5.2): a replica fetches a copy of another one's log, part by part. A view change and a recovery get
 * their logs in the same way. All end in `adoptLog`, the only place where the last normal view of the log changes.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  addPart,
  adoptCopy,
  beginCopy,
  type CatchUpPart,
  type LogCopy,
  lastCopiedIndex,
  isCopyComplete,
  bufferEntries,
  serveLogPart,
  nextPartRequest,
} from '#protocols/shared/log/catching-up.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { Message } from './messages.ts';
import { startView } from './new-primary.ts';
import {
  sendPrepareOk,
  armViewTimeout,
  armResendTimer,
  changeRole,
  commitUpTo,
  note,
  persistViews,
  send,
  stopVoting,
  type Vr,
} from './state.ts';

/**
 * §5.2: `message` shows that the replica has a gap in its log (VR13), or has missed the start of the view (VR14). It asks
 * the primary for what it lacks, unless it is doing so already.
 */
export function catchUp(vr: Vr, primary: ReplicaId, message: Message<'Prepare' | 'Commit'>): void {
  const { state, rules } = vr;
  const { view } = message;
  const isFetching = state.transfer !== null;
  state.transfer ??= beginCopy(primary, rules.commonPrefixEnd(view, state));
  if (message.type === 'Prepare') {
    bufferEntries(state.transfer, message.op - message.entries.length, message.entries);
  }
  if (isFetching) return;
  const reason = state.role.name === 'backup' ? 'gap' : 'missed-start';
  note(vr, { note: 'stateAsked', of: primary, view, reason });
  sendGetState(vr, state.transfer);
}

/** Asks for the next part of `transfer`. The timer repeats the request. */
export function sendGetState(vr: Vr, transfer: LogCopy): void {
  send(vr, [transfer.from], {
    type: 'GetState',
    view: vr.state.currentTerm,
    wanted: nextPartRequest(transfer),
  });
  armResendTimer(vr);
}

/** §5.2: answers with the part of its log that is asked for, but only in the view asked for (VR15). */
export function onGetState(vr: Vr, from: ReplicaId, message: Message<'GetState'>): void {
  const { state, rules } = vr;
  const { view, wanted } = message;
  if (!rules.maySendState(from, view, state)) return;
  if (state.role.name === 'leader') state.role.activeReplicas.add(from);
  const log = serveLogPart(vr, from, wanted);
  if (log) send(vr, [from], { type: 'NewState', view, log });
}

/** §5.2: adds the part to the copy, if it comes from the replica that was asked in this view (VR13, VR14). */
export function onNewState(vr: Vr, from: ReplicaId, message: Message<'NewState'>): void {
  const { state } = vr;
  const transfer = state.transfer ?? state.pausedTransfer;
  if (message.view !== state.currentTerm || transfer?.from !== from) return;
  const isUseful = addPart(transfer, message.log);
  if (!isUseful) return;
  state.transfer = transfer;
  continueTransfer(vr, transfer);
}

/** Adds the unsolicited first part of a log. No request is in flight, so the transfer continues even if `part` is useless. */
export function addFirstLogPart(vr: Vr, transfer: LogCopy, part: CatchUpPart): void {
  addPart(transfer, part);
  continueTransfer(vr, transfer);
}

/** A duplicate or out-of-order part triggers no new request, or requests would multiply. */
export function addLaterLogPart(vr: Vr, transfer: LogCopy, part: CatchUpPart): void {
  const isUseful = addPart(transfer, part);
  if (isUseful) continueTransfer(vr, transfer);
}

function continueTransfer(vr: Vr, transfer: LogCopy): void {
  if (isCopyComplete(transfer)) return adoptLog(vr, transfer);
  if (vr.state.role.name === 'recovering') armViewTimeout(vr);
  sendGetState(vr, transfer);
}

/** The copy is complete (VR10, VR14). The log and its last normal view change in one step and in one write. */
function adoptLog(vr: Vr, transfer: LogCopy): void {
  const { state } = vr;
  const { role, currentTerm: view } = state;
  const wasNormal = role.name === 'backup';
  if (!wasNormal && (transfer.targetIndex ?? 0) < state.commitIndex) {
    return stopVoting(vr, `the log of view ${view} lacks a committed operation`);
  }
  // Prepares may have filled the gap meanwhile, and the backup has acknowledged them (VR13).
  const isOutdated = wasNormal && lastCopiedIndex(transfer) <= lastIndexOf(state.log);
  const writes = isOutdated ? [] : adoptCopy(vr, transfer);
  if (!writes) return stopVoting(vr, `the snapshot of view ${view} is damaged`);
  state.lastNormalView = view;
  persistViews(vr, writes);

  const isNewPrimary = role.name === 'changing' && role.rankedOffers.length > 0;
  if (isNewPrimary) return startView(vr, role.rankedOffers, transfer.from);
  changeRole(vr, { name: 'backup' });
  if (!wasNormal) {
    const name = role.name === 'recovering' ? 'memoryRecovered' : 'viewJoined';
    note(vr, { note: name, view, primary: transfer.from });
  }
  sendPrepareOk(vr, transfer.from);
  commitUpTo(vr, transfer.commitIndex);
}
