/**
 * The rules of Viewstamped Replication as pure functions, to be read beside Liskov and Cowling, "Viewstamped Replication
 * Revisited" (2012). VR numbers are those of this folder's README. A test can replace a rule and see what breaks.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isMajority, majority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { Message } from './messages.ts';
import type { ViewChangeRole, LogOffer, Primary, RecoveringRole, VrState } from './state.ts';
export * from '#protocols/shared/log/rules.ts';

export type Rules = typeof import('./rules.ts');

/** §4: nobody is elected. The replicas are the primary in turn. */
export function primaryOf(view: number, voters: readonly ReplicaId[]): ReplicaId {
  return voters[view % voters.length] as ReplicaId;
}

// The normal case (§4.1).

/** An acknowledgement counts only in its own view (VR1, VR4). In another view, its number names another operation. */
export function mayCountAck({ view, op }: Message<'PrepareOk'>, state: VrState): boolean {
  return view === state.currentTerm && op <= lastIndexOf(state.log);
}

/**
 * §4.1, step 5: an operation is committed once a majority holds it in this view, even if an earlier view ordered it
 * (VR4). The primary must be in that majority.
 */
export function commitNumberOf(ackedOps: readonly number[], ownOp: number): number {
  return Math.min(majorityIndex(ackedOps), ownOp);
}

/** A new primary enters the requests after this operation into its client table (VR6). */
export function clientTableStart({ lastApplied }: VrState): number {
  return lastApplied;
}

/** A new primary serves reads only once its initial log is committed: until then its commit number may be stale. */
export function mayGiveReadIndex({ commitIndex }: VrState, { opAtViewStart }: Primary): boolean {
  return commitIndex >= opAtViewStart;
}

// The view change (§4.2).

/** A replica leaves its view only if a majority wants that, itself included (VR12). */
export function mayLeaveView({ self, nextViewVoters, voters }: VrState): boolean {
  return nextViewVoters.has(self) && isMajority(nextViewVoters, voters);
}

/** A primary that no majority answers leaves its view (VR12). Its heartbeats would keep the backups waiting. */
export function isQuorumActive({ activeReplicas }: Primary, voters: readonly ReplicaId[]): boolean {
  return isMajority(activeReplicas, voters);
}

/**
 * A primary that is silent in its view change gets the shortest timeout: more time would not help it (VR11). Each view
 * whose primary was heard, and that still did not start, doubles the timeout, at most twice.
 */
export function viewTimeoutOf(
  { role, timedOutViewCount }: VrState,
  { electionTicksMin, electionTicksMax }: Timing,
): { readonly ticksMin: Ticks; readonly ticksMax: Ticks } {
  if (role.name === 'changing' && !role.isPrimaryHeard) {
    return { ticksMin: electionTicksMin, ticksMax: electionTicksMin };
  }
  const factor = 2 ** Math.min(2, timedOutViewCount);
  return { ticksMin: factor * electionTicksMin, ticksMax: factor * electionTicksMax };
}

/** A log is offered with the last view in which its replica was normal, whatever the views of its operations (VR8). */
export function lastNormalOf({ lastNormalView }: VrState): number {
  return lastNormalView;
}

/** §4.2, step 3: the log with the highest last normal view wins; on a tie, the longest (VR9). */
export function isMoreRecent(a: LogOffer, b: LogOffer): boolean {
  if (a.lastNormal !== b.lastNormal) return a.lastNormal > b.lastNormal;
  return a.log.last > b.log.last;
}

/** The logs to choose from, once a majority has offered them; else none (VR9). The primary's own is the first. */
export function logsToCompare(
  { logOffers }: ViewChangeRole,
  voters: readonly ReplicaId[],
): LogOffer[] {
  return logOffers.size >= majority(voters.length) ? [...logOffers.values()] : [];
}

// State transfer (§5.2).

/**
 * The op number up to which this log is known to equal one whose last normal view is `otherLastNormal`. Logs of
 * different views share only the committed prefix. The rest is kept until the whole new log has arrived (VR13, VR14).
 */
export function commonPrefixEnd(
  otherLastNormal: number,
  { lastNormalView, log, commitIndex }: VrState,
): number {
  return otherLastNormal === lastNormalView ? lastIndexOf(log) : commitIndex;
}

/** A replica gives its log only in the view asked for: if it is normal, or to the new primary that chose it (VR15). */
export function maySendState(from: ReplicaId, view: number, state: VrState): boolean {
  if (view !== state.currentTerm) return false;
  return state.role.name !== 'changing' || from === primaryOf(view, state.voters);
}

// After a crash (§4.3).

/** The replica to recover from: the primary of the highest view in a majority of responses, or `null` (VR18). */
export function recoverySource(
  { responses }: RecoveringRole,
  voters: readonly ReplicaId[],
): ReplicaId | null {
  if (responses.size < majority(voters.length)) return null;
  const view = Math.max(...[...responses.values()].map((answer) => answer.view));
  const primary = primaryOf(view, voters);
  return responses.get(primary)?.view === view ? primary : null;
}

/** A restarted replica may have forgotten its messages, so those of an earlier incarnation no longer count (VR19). */
export function isOldIncarnation(incarnation: number, newestKnown: number): boolean {
  return incarnation < newestKnown;
}

/** A primary may have sent operations that are not on its disk (VR20). After a restart it would reuse their op numbers. */
export function mayLeadAfterRestart(): boolean {
  return false;
}
