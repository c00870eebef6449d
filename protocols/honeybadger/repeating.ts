/**
 * HB-12: the paper assumes that every message arrives in the end, and our links lose some. So a replica that makes no
 * progress asks the others to repeat what they have said. That is all that its timer does: no vote and no decision
 * depends on when it ends.
 */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { repeat } from '../kit/agreement/agreement.ts';
import { mayAnswer } from '../kit/answers.ts';
import { awaitsCheckpoint, checkpointsAbove } from '../slots/checkpoints.ts';
import { weakQuorumOf } from '../slots/setting.ts';
import { othersThan } from '../slots/state.ts';
import { catchUp } from '../slots/transfer.ts';
import { advanceBroadcast, repeatBroadcast } from './broadcast.ts';
import { instanceOf, positionOf, type Status } from './messages.ts';
import { sayShares } from './ordering.ts';
import { type Badger, type BadgerState, note, proposalAt, send } from './state.ts';

export const repeatTimer = 'repeat';

/** How often the timer doubles at most while there is no progress. */
const doublingsMax = 3;
/** In one period of `mayAnswer`, an honest replica asks once when it reaches a slot, and once by its timer. */
const repeatsMax = 2;

/** Called after every step: starts the timer if this replica or another one may lack a message. */
export function updateTimer(badger: Badger): void {
  const { state, context, effects } = badger;
  if (state.watched !== null || (!needsHelp(badger) && laggards(state).length === 0)) return;
  state.watched = progressOf(state);
  const ticks = Math.ceil(context.timing.electionTicksMin / 2) * 2 ** state.idleRounds;
  effects.push({ type: 'setTimer', timer: repeatTimer, ticksMin: ticks, ticksMax: ticks });
}

export function onRepeatTimeout(badger: Badger): void {
  const { state } = badger;
  const isStill = state.watched === progressOf(state);
  state.watched = null;
  state.idleRounds = isStill ? Math.min(state.idleRounds + 1, doublingsMax) : 0;
  if (!isStill) return;
  if (!needsHelp(badger)) return sayStatus(badger, laggards(state), 'ask');
  const slot = state.slots.get(state.executed + 1);
  if (slot) note(badger, { note: 'repeatAsked', n: slot.n });
  sayStatus(badger, othersThan(state), 'ask');
  for (const proposal of slot?.proposals ?? []) {
    proposal.asked.clear();
    advanceBroadcast(badger, proposal);
  }
  catchUp(badger);
}

/** Called when `executed` has grown. A replica that is behind catches up with one round trip for each slot. */
export function askOn(badger: Badger): void {
  const { state } = badger;
  if (state.idleRounds > 0) [state.idleRounds, state.watched] = [0, null];
  if (hasMissed(state)) sayStatus(badger, othersThan(state), 'tell');
}

export function sayStatus(badger: Badger, to: readonly ReplicaId[], purpose: 'ask' | 'tell'): void {
  const { state } = badger;
  const { stable, executed, setting } = state;
  const places = [...setting.voters.keys()];
  const n = executed + 1;
  const undelivered = places.filter((proposer) => !proposalAt(state, { n, proposer })?.delivered);
  const numbers = { stable: stable.n, executed, undelivered, running: runningUpTo(n, state) };
  if (to.length > 0) send(badger, to, { type: 'STATUS', ...numbers, asksBack: purpose === 'ask' });
}

/** K11: each thing is repeated at most twice in a period, however often and however a replica asks for it. */
export function onStatus(badger: Badger, from: ReplicaId, status: Status): void {
  const { state, party } = badger;
  const { executed, undelivered, running } = status;
  raise(state.heard, from, executed);
  raise(state.missed, from, executed);
  const may = (what: string): boolean => mayAnswer(badger, from, what, repeatsMax);
  if (mayAnswer(badger, from, 'status', limits.statusesAnsweredMax)) {
    if (status.asksBack) sayStatus(badger, [from], 'tell');
    for (const message of checkpointsAbove(state, status.stable)) send(badger, [from], message);
  }
  const slot = state.slots.get(executed + 1);
  for (const proposal of slot?.proposals ?? []) {
    if (!undelivered.includes(proposal.proposer)) continue;
    if (may(`broadcast ${instanceOf(proposal)}`)) repeatBroadcast(badger, proposal, [from]);
  }
  for (const instance of running) {
    const agreement = proposalAt(state, positionOf(instance))?.agreement;
    if (agreement && may(`agreement ${instance}`)) repeat(party, agreement, [from]);
  }
  if (slot && may(`shares ${slot.n}`)) sayShares(badger, slot.proposals, [from]);
}

export function raise(slots: Map<ReplicaId, number>, id: ReplicaId, n: number): void {
  if (n > (slots.get(id) ?? 0)) slots.set(id, n);
}

/** An agreement that has decided may still have to pass a value on for slower replicas, until it halts (CC2, CC9). */
function runningUpTo(last: number, state: BadgerState): number[] {
  const running: number[] = [];
  for (let n = state.stable.n + 1; n <= last; n++) {
    for (const proposer of state.setting.voters.keys()) {
      const at = { n, proposer };
      if (!proposalAt(state, at)?.agreement.isHalted) running.push(instanceOf(at));
    }
  }
  return running;
}

/** Whether this replica waits for something from the others. */
function needsHelp({ state, rules }: Badger): boolean {
  if (rules.hasWork(state) || hasMissed(state) || awaitsCheckpoint(state)) return true;
  return runningUpTo(state.executed, state).length > 0;
}

/** Whether f + 1 others, so an honest one, have sent messages for the next slot that this replica has not got. */
function hasMissed({ missed, executed, setting }: BadgerState): boolean {
  return [...missed.values()].filter((n) => n > executed).length >= weakQuorumOf(setting);
}

/** The replicas that may know nothing of the last slot. Those that know of it ask by themselves. */
function laggards(state: BadgerState): ReplicaId[] {
  return othersThan(state).filter((id) => (state.heard.get(id) ?? 0) < state.executed);
}

/** A text that changes with each step of this replica's own work. A liar's messages alone do not change it for long. */
function progressOf({ executed, stable, transfer, slots }: BadgerState): string {
  const steps = slots.get(executed + 1)?.proposals.map((proposal) => {
    const { echoed, readied, delivered, agreement, opened } = proposal;
    return [echoed, readied, delivered, opened].filter(Boolean).length + agreement.said.length;
  });
  return `${executed} ${stable.n} ${transfer?.incoming?.missing ?? 0} ${steps?.join() ?? ''}`;
}
