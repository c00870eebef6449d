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
import type { Changing, Offer, Primary, Recovering, VrState } from './state.ts';
export * from '#protocols/shared/log/rules.ts';

export type Rules = typeof import('./rules.ts');

/** §4: nobody is elected. The replicas are the primary in turn. */
export function primaryOf(view: number, voters: readonly ReplicaId[]): ReplicaId {
  return voters[view % voters.length] as ReplicaId;
}

// The normal case (§4.1).

/** VR1, VR4: an acknowledgement counts only in its own view. In another view, its number names another operation. */
export function mayCount({ view, op }: Message<'PrepareOk'>, state: VrState): boolean {
  return view === state.currentTerm && op <= lastIndexOf(state.log);
}

/**
 * VR4, §4.1, step 5: an operation is committed once a majority holds it in this view, even if an earlier view ordered
 * it. The primary must be in that majority.
 */
export function committedBy(matched: readonly number[], own: number): number {
  return Math.min(majorityIndex(matched), own);
}

/** VR6: a new primary enters the requests after this operation into its client table. */
export function tableRebuiltAfter({ lastApplied }: VrState): number {
  return lastApplied;
}

/** A new primary does not know what is committed until the log that it started with is. */
export function mayGiveReadIndex({ commitIndex }: VrState, { firstOp }: Primary): boolean {
  return commitIndex >= firstOp;
}

// The view change (§4.2).

/** VR12: a replica leaves its view only if a majority wants that, itself included. */
export function mayLeaveView({ self, nextViewVotes, voters }: VrState): boolean {
  return nextViewVotes.has(self) && isMajority(nextViewVotes, voters);
}

/** VR12: a primary that no majority answers leaves its view. Its heartbeats would keep the backups waiting. */
export function hearsQuorum({ heard }: Primary, voters: readonly ReplicaId[]): boolean {
  return isMajority(heard, voters);
}

/**
 * VR11: a primary that is silent in its view change gets the shortest timeout: more time would not help it. Each view
 * whose primary was heard, and that still did not start, doubles the patience, at most twice.
 */
export function patienceOf(
  { role, slowViews }: VrState,
  { electionTicksMin, electionTicksMax }: Timing,
): { readonly ticksMin: Ticks; readonly ticksMax: Ticks } {
  if (role.name === 'changing' && !role.isPrimaryHeard) {
    return { ticksMin: electionTicksMin, ticksMax: electionTicksMin };
  }
  const factor = 2 ** Math.min(2, slowViews);
  return { ticksMin: factor * electionTicksMin, ticksMax: factor * electionTicksMax };
}

/** VR8: a log is offered with the last view in which its replica was normal, whatever the views of its operations. */
export function labelOf({ lastNormal }: VrState): number {
  return lastNormal;
}

/** VR9, §4.2, step 3: the newest label wins. Only among equal labels, the longest log wins. */
export function isBetter(a: Offer, b: Offer): boolean {
  if (a.lastNormal !== b.lastNormal) return a.lastNormal > b.lastNormal;
  return a.log.last > b.log.last;
}

/** VR9: the logs to choose from, once a majority has offered them; else none. The primary's own is the first. */
export function logsToCompare({ offers }: Changing, voters: readonly ReplicaId[]): Offer[] {
  return offers.size >= majority(voters.length) ? [...offers.values()] : [];
}

// State transfer (§5.2).

/**
 * VR13, VR14: up to here the log is known to equal a log with `label`. A log with an older label shares only what is
 * committed. The rest stays in it until the whole new log has arrived.
 */
export function sharedWith(label: number, { lastNormal, log, commitIndex }: VrState): number {
  return label === lastNormal ? lastIndexOf(log) : commitIndex;
}

/** VR15: a replica gives its log only in the view asked for: if it is normal, or to the new primary that chose it. */
export function mayGiveState(from: ReplicaId, view: number, state: VrState): boolean {
  if (view !== state.currentTerm) return false;
  return state.role.name !== 'changing' || from === primaryOf(view, state.voters);
}

// After a crash (§4.3).

/** VR18: whose log a recovering replica takes: after a majority of answers, that of the primary of their highest view. */
export function recoversFrom(
  { answers }: Recovering,
  voters: readonly ReplicaId[],
): ReplicaId | null {
  if (answers.size < majority(voters.length)) return null;
  const view = Math.max(...[...answers.values()].map((answer) => answer.view));
  const primary = primaryOf(view, voters);
  return answers.get(primary)?.view === view ? primary : null;
}

/** VR19: a replica may have forgotten what it said in an earlier life, so that no longer counts. */
export function isOfFormerLife(life: number, newestKnown: number): boolean {
  return life < newestKnown;
}

/** VR20: a primary may have sent operations that are not on its disk. It would give their numbers away again. */
export function mayLeadAfterRestart(): boolean {
  return false;
}
