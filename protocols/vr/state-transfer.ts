/**
 * State transfer (§5.2): a replica fetches a copy of another one's log, part by part. A view change and a recovery get
 * their logs in the same way. All end in `adoptLog`, the only place where the label of the log changes.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  addPart,
  adoptCopy,
  beginCopy,
  type CatchUpPart,
  type LogCopy,
  endOfCopy,
  isComplete,
  bufferEntries,
  partFor,
  nextPartRequest,
} from '#protocols/shared/log/catching-up.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { Message } from './messages.ts';
import { startView } from './new-primary.ts';
import {
  acknowledge,
  armPatience,
  armRepeat,
  changeRole,
  commitUpTo,
  note,
  persistLabel,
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
  const isFetching = state.copy !== null;
  state.copy ??= beginCopy(primary, rules.sharedWith(view, state));
  if (message.type === 'Prepare') {
    bufferEntries(state.copy, message.op - message.entries.length, message.entries);
  }
  if (isFetching) return;
  const reason = state.role.name === 'backup' ? 'gap' : 'missed-start';
  note(vr, { note: 'stateAsked', of: primary, view, reason });
  askForMore(vr, state.copy);
}

/** Asks for the next part of `copy`. The timer repeats the question. */
export function askForMore(vr: Vr, copy: LogCopy): void {
  send(vr, [copy.from], {
    type: 'GetState',
    view: vr.state.currentTerm,
    wanted: nextPartRequest(copy),
  });
  armRepeat(vr);
}

/** §5.2: answers with the part of its log that is asked for, but only in the view asked for (VR15). */
export function onGetState(vr: Vr, from: ReplicaId, message: Message<'GetState'>): void {
  const { state, rules } = vr;
  const { view, wanted } = message;
  if (!rules.mayGiveState(from, view, state)) return;
  if (state.role.name === 'leader') state.role.heard.add(from);
  const log = partFor(vr, from, wanted);
  if (log) send(vr, [from], { type: 'NewState', view, log });
}

/** §5.2: adds the part to the copy, if it comes from the replica that was asked in this view (VR13, VR14). */
export function onNewState(vr: Vr, from: ReplicaId, message: Message<'NewState'>): void {
  const { state } = vr;
  const copy = state.copy ?? state.interruptedCopy;
  if (message.view !== state.currentTerm || copy?.from !== from) return;
  const isUseful = addPart(copy, message.log);
  if (!isUseful) return;
  state.copy = copy;
  continueCopy(vr, copy);
}

/** Nothing was asked yet, so the replica goes on even if it cannot use `part`. */
export function addFirstPart(vr: Vr, copy: LogCopy, part: CatchUpPart): void {
  addPart(copy, part);
  continueCopy(vr, copy);
}

/** A repeated or early part leads to no new question, or questions would multiply. */
export function addLaterPart(vr: Vr, copy: LogCopy, part: CatchUpPart): void {
  const isUseful = addPart(copy, part);
  if (isUseful) continueCopy(vr, copy);
}

function continueCopy(vr: Vr, copy: LogCopy): void {
  if (isComplete(copy)) return adoptLog(vr, copy);
  if (vr.state.role.name === 'recovering') armPatience(vr);
  askForMore(vr, copy);
}

/** VR10, VR14: the copy is complete. The log and its label change in one step and in one write. */
function adoptLog(vr: Vr, copy: LogCopy): void {
  const { state } = vr;
  const { role, currentTerm: view } = state;
  const wasNormal = role.name === 'backup';
  if (!wasNormal && (copy.last ?? 0) < state.commitIndex) {
    return stopVoting(vr, `the log of view ${view} lacks a committed operation`);
  }
  // VR13: Prepares may have filled the gap meanwhile, and the backup has acknowledged them.
  const isOutdated = wasNormal && endOfCopy(copy) <= lastIndexOf(state.log);
  const writes = isOutdated ? [] : adoptCopy(vr, copy);
  if (!writes) return stopVoting(vr, `the snapshot of view ${view} is damaged`);
  state.lastNormal = view;
  persistLabel(vr, writes);

  const isNewPrimary = role.name === 'changing' && role.compared.length > 0;
  if (isNewPrimary) return startView(vr, role.compared, copy.from);
  changeRole(vr, { name: 'backup' });
  if (!wasNormal) {
    const name = role.name === 'recovering' ? 'memoryRecovered' : 'viewJoined';
    note(vr, { note: name, view, primary: copy.from });
  }
  acknowledge(vr, copy.from);
  commitUpTo(vr, copy.commit);
}
