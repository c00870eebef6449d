/** The normal case (§4.1): the primary orders requests, the backups acknowledge them, and all execute. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majorityIndex } from '#protocols/shared/contract/quorum.ts';
import { beginCopy } from '#protocols/shared/log/catching-up.ts';
import { replaceLogFrom } from '#protocols/shared/log/durable.ts';
import { entriesFrom, entryAt, lastIndexOf, type LogEntry } from '#protocols/shared/log/log.ts';
import { armTimer, commitNoticeTicks, type LeaderHooks } from '#protocols/shared/log/state.ts';
import type { Message } from './messages.ts';
import { addFirstLogPart, addLaterLogPart, catchUp } from './state-transfer.ts';
import {
  sendPrepareOk,
  addToClientTable,
  armViewTimeout,
  commitUpTo,
  type Primary,
  removeFromClientTable,
  send,
  timers,
  type Vr,
} from './state.ts';
import { changeView, enterView } from './view-change.ts';

// ── The primary ─────────────────────────────────────────────────────────────────────────────────────────────────────

/** §4.1, step 2: only a request that is not in the client table is ordered (VR2). */
function admitRequests(
  _vr: Vr,
  primary: Primary,
  requests: readonly ClientRequest[],
): ClientRequest[] {
  const newRequests = requests.filter(
    ({ client, seq }) => !primary.clientTable.get(client)?.has(seq),
  );
  for (const request of newRequests) addToClientTable(primary, request);
  return newRequests;
}

/**
 * §4.1, step 3: appends the requests, and sends them to all backups. The primary does not wait for its own disk; only
 * its acknowledgement to itself does (K4).
 */
function prepareEntries(vr: Vr, primary: Primary, entries: readonly LogEntry[]): void {
  const { log, self, currentTerm: view, commitIndex: commit } = vr.state;
  let op = lastIndexOf(log);
  const writes = replaceLogFrom(vr, self, op + 1, entries);
  while (op < lastIndexOf(log)) {
    const batch = entriesFrom(log, op + 1);
    op += batch.length;
    send(vr, vr.peers, { type: 'Prepare', view, op, entries: batch, commit });
  }
  primary.lastCommitSent = commit;
  vr.effects.push({ type: 'persist', writes });
  sendPrepareOk(vr, self);
}

/** §4.1, step 5: commits and executes the operations that a majority has acknowledged in this view (VR4). */
export function onPrepareOk(vr: Vr, from: ReplicaId, message: Message<'PrepareOk'>): void {
  const { state, rules } = vr;
  const { role: primary, voters, log } = state;
  if (primary.name !== 'leader') return;
  if (!rules.mayCountAck(message, state)) return;

  const { ackedOps, ackedRounds } = primary;
  const index = voters.indexOf(from);
  primary.activeReplicas.add(from);
  ackedOps[index] = Math.max(ackedOps[index] ?? 0, message.op);
  // Only a Byzantine replica acknowledges a heartbeat round that has not begun.
  if (message.round <= primary.round)
    ackedRounds[index] = Math.max(ackedRounds[index] ?? 0, message.round);
  const ownOp = ackedOps[voters.indexOf(state.self)] ?? 0;
  const commit = rules.commitNumberOf(ackedOps, ownOp);
  if (commit <= state.commitIndex) return;
  for (let op = state.commitIndex + 1; op <= commit; op++) {
    const entry = entryAt(log, op);
    if (entry?.kind === 'command') removeFromClientTable(primary, entry.request);
  }
  commitUpTo(vr, commit);
  if (commit === lastIndexOf(log)) armTimer(vr, timers.commitNews, commitNoticeTicks);
}

/** §4.1, step 6: no Prepare came in time to carry the commit number, so a Commit does (VR5). */
export function onCommitNoticeTimeout(vr: Vr, primary: Primary): void {
  if (primary.lastCommitSent < vr.state.commitIndex) sendCommit(vr, primary, 0);
}

/** §4.2: the primary sends a Commit as its heartbeat, so that the backups do not ask for the next view. */
export function onHeartbeatTimeout(vr: Vr, primary: Primary): void {
  beginHeartbeatRound(vr, primary);
  armTimer(vr, timers.heartbeat, vr.context.timing.heartbeatTicks);
}

/** A primary that no majority has answered since the last check leaves its view (VR12). Our addition. */
export function onCheckQuorumTimeout(vr: Vr, primary: Primary): void {
  const { state, rules, context } = vr;
  primary.activeReplicas.add(state.self);
  if (!rules.isQuorumActive(primary, state.voters)) {
    return changeView(vr, state.currentTerm + 1, 'quorum-lost');
  }
  primary.activeReplicas.clear();
  armTimer(vr, timers.checkQuorum, context.timing.electionTicksMax);
}

/** Sends a Commit that all backups answer. */
function beginHeartbeatRound(vr: Vr, primary: Primary): void {
  const { voters, self } = vr.state;
  primary.round++;
  primary.ackedRounds[voters.indexOf(self)] = primary.round;
  sendCommit(vr, primary, primary.round);
}

function sendCommit(vr: Vr, primary: Primary, round: number): void {
  const { log, currentTerm: view, commitIndex: commit } = vr.state;
  primary.lastCommitSent = commit;
  send(vr, vr.peers, { type: 'Commit', view, op: lastIndexOf(log), commit, round });
}

/** The hooks that the shared log layer calls on the primary: to order requests, and to confirm reads. */
export const leaderHooks: LeaderHooks<Vr, Primary> = {
  dropDuplicates: admitRequests,
  appendAndReplicate: prepareEntries,
  mayGiveReadIndex: ({ state, rules }, primary) => rules.mayGiveReadIndex(state, primary),
  beginRound: beginHeartbeatRound,
  confirmedRound: (_vr, primary) => majorityIndex(primary.ackedRounds),
};

// ── A backup ────────────────────────────────────────────────────────────────────────────────────────────────────────

/** §4.1, step 4: a backup appends the operations in order, writes them, and then acknowledges them (VR3). */
export function onPrepare(vr: Vr, from: ReplicaId, message: Message<'Prepare'>): void {
  const { state } = vr;
  if (!isFromPrimary(vr, from, message.view)) return;
  followPrimary(vr, from, message.view);
  if (state.role.name !== 'backup') return catchUp(vr, from, message);

  const lastOp = lastIndexOf(state.log);
  const missingCount = message.op - lastOp;
  const hasGap = missingCount > message.entries.length;
  if (!hasGap) {
    if (missingCount > 0) {
      const writes = replaceLogFrom(vr, from, lastOp + 1, message.entries.slice(-missingCount));
      vr.effects.push({ type: 'persist', writes });
    }
    sendPrepareOk(vr, from);
  }
  commitUpTo(vr, message.commit);
  if (hasGap) catchUp(vr, from, message);
}

/** §4.1, step 7: a backup executes up to the commit number of its primary (VR5). It also answers a heartbeat. */
export function onCommit(vr: Vr, from: ReplicaId, message: Message<'Commit'>): void {
  const { state } = vr;
  if (!isFromPrimary(vr, from, message.view)) return;
  followPrimary(vr, from, message.view);
  if (state.role.name !== 'backup') return catchUp(vr, from, message);

  if (message.round > 0) sendPrepareOk(vr, from, message.round);
  commitUpTo(vr, message.commit);
  if (message.op > lastIndexOf(state.log)) catchUp(vr, from, message);
}

/** §4.2, step 5: a replica fetches the log of the new primary, and becomes its backup once it has all of it (VR10). */
export function onStartView(vr: Vr, from: ReplicaId, message: Message<'StartView'>): void {
  const { state, rules } = vr;
  if (!isFromPrimary(vr, from, message.view)) return;
  followPrimary(vr, from, message.view);
  // The message is repeated or late: the backup has the log of this view.
  if (state.role.name === 'backup') return;

  if (state.transfer) return addLaterLogPart(vr, state.transfer, message.log);
  state.transfer = beginCopy(from, rules.commonPrefixEnd(message.view, state));
  addFirstLogPart(vr, state.transfer, message.log);
}

/** Whether `from` is the primary of `view`, and the replica has not left that view (VR1). */
function isFromPrimary({ state, rules }: Vr, from: ReplicaId, view: number): boolean {
  return view >= state.currentTerm && from === rules.primaryOf(view, state.voters);
}

/** Follows the live primary of `view`: drops the votes for the next view, and restarts the timeout (VR12). */
function followPrimary(vr: Vr, primary: ReplicaId, view: number): void {
  const { state } = vr;
  if (view > state.currentTerm) enterView(vr, view);
  if (state.nextViewVoters.size > 0) state.nextViewVoters.clear();
  if (state.role.name === 'changing') state.role.isPrimaryHeard = true;
  if (state.role.name === 'backup') state.leaderId = primary;
  armViewTimeout(vr);
}
