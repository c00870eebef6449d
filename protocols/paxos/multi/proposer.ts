/**
 * The proposer of Multi-Paxos ("Paxos Made Simple", §3). It runs phase 1 once, for all undecided slots. That makes it
 * the leader, and from then on a command needs only phase 2. It collects promises as `../proposer.ts` does.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import { cutIntoBatches } from '#protocols/shared/kit/requests/batches.ts';
import { initialLeaderRole } from '#protocols/shared/log/state.ts';
import { wireBytesOf } from '../clients.ts';
import { learn } from '../execution.ts';
import { noop, valueBytes, type Message, type Value, type Vote } from '../messages.ts';
import { pickReportedVote, validPromises } from '../promises.ts';
import { nextOwnBallot } from '../proposer.ts';
import {
  armTimer,
  cancelTimer,
  isFastSlot,
  note,
  otherVoters,
  send,
  timers,
  type MultiProposer,
  type Paxos,
  type PromiseReport,
} from '../state.ts';
import { promiseIfHigher } from './acceptor.ts';
import { announceDecisions } from './commits.ts';
import { forgetLeader } from './leader-change.ts';

/** A proposer with a new ballot for all undecided slots; `null` if the ballot number would overflow (K7). */
export function newProposer(
  paxos: Paxos,
  phase: MultiProposer['phase'],
  classicSlotCount = 0,
): MultiProposer | null {
  const slot = paxos.state.decidedUpTo + 1;
  const ballot = nextOwnBallot(paxos, slot);
  if (ballot === null) return null;
  return {
    phase,
    ballot,
    slot,
    classicSlotCount,
    responders: new Set([paxos.state.self]),
    promiseReports: new Map(),
    proposals: new NumberTable(),
    lastSlot: 0,
    recoveredUpTo: 0,
    overdueUpTo: 0,
    repairedInRound: -1,
    heartbeatCount: 0,
    leaseRound: 0,
    ackedRounds: new Map(),
    announcedUpTo: 0,
    lastCollisionSlot: null,
    ...initialLeaderRole(),
  };
}

/**
 * §3, phase 1a: asks for promises for all undecided slots in one message (MP1).
 *
 * @param classicSlotCount in Fast Paxos, how many new slots it will order itself (FP8)
 */
export function prepareAllSlots(paxos: Paxos, classicSlotCount = 0): void {
  const { state } = paxos;
  state.multiProposer = newProposer(paxos, 'preparing', classicSlotCount);
  if (!state.multiProposer) return;
  const { ballot, slot } = state.multiProposer;
  promiseIfHigher(paxos, slot, ballot);
  send(paxos, state.voters, { type: 'Prepare', ballot, slot });
  note(paxos, { note: 'electionStarted', ballot });
}

/** After every step: the first majority of promises ends phase 1 (SP5). */
export function leadIfPromised(paxos: Paxos, proposer: MultiProposer): void {
  const { state, rules } = paxos;
  if (proposer.phase !== 'preparing') return;
  const promises = validPromises(paxos, proposer);
  if (promises.length < rules.classicQuorum(state.voters.length)) return;
  proposer.phase = 'proposing';
  proposer.promiseReports.clear();
  becomeLeader(paxos, proposer, promises);
}

/** §3: every slot that may be chosen keeps its value, and the gaps between them get no-ops (MP4). */
function becomeLeader(
  paxos: Paxos,
  leader: MultiProposer,
  promises: readonly PromiseReport[],
): void {
  const { state, rules, context } = paxos;
  const { decidedUpTo } = state;
  const reportedSlots = promises.flatMap(({ votes }) => [...votes.keys()]);
  const highestSlot = Math.max(decidedUpTo, ...reportedSlots);
  const firstSlot = rules.firstToRecover(decidedUpTo, highestSlot);
  const values: Value[] = [];
  for (let slot = firstSlot; slot <= highestSlot; slot++) {
    values.push(pickReportedVote(paxos, promises, slot)?.value ?? noop);
  }

  state.leaderId = state.self;
  // The fast path opens after the recovered slots and the slots reserved for classic steps (FP1).
  state.firstFastSlot =
    state.setting.fastStepCount > 0 ? highestSlot + 1 + leader.classicSlotCount : null;
  const gaps = values.filter(({ requests }) => requests.length === 0).length;
  note(paxos, { note: 'becameLeader', ballot: leader.ballot, kept: values.length - gaps, gaps });
  cancelTimer(paxos, timers.election);
  armTimer(paxos, timers.checkQuorum, context.timing.electionTicksMax);
  propose(paxos, leader, firstSlot, values);
  leader.recoveredUpTo = rules.firstFreeSlot(decidedUpTo, highestSlot) - 1;
  leader.lastSlot = leader.recoveredUpTo;
  if (values.length === 0) beginHeartbeatRound(paxos, leader);
  armTimer(paxos, timers.heartbeat, context.timing.heartbeatTicks);
}

/** §3, phase 2a: proposes `values` in consecutive slots, from `firstSlot` on. */
export function propose(
  paxos: Paxos,
  leader: MultiProposer,
  firstSlot: number,
  values: readonly Value[],
): void {
  const { state } = paxos;
  const { ballot } = leader;
  const step = state.setting.fastStepCount;
  let slot = firstSlot;
  for (const batch of cutIntoBatches(values, valueBytes, limits.slotsUndecidedMax)) {
    send(paxos, state.voters, buildAccept(paxos, leader, slot, batch));
    for (const value of batch) {
      const vote = { slot, ballot, step, value };
      const wireBytes = wireBytesOf(value);
      leader.proposals.set(slot, { vote, wireBytes, acceptedBy: [], sentInRound: leader.round });
      leader.lastSlot = Math.max(leader.lastSlot, slot);
      slot++;
    }
    leader.announcedUpTo = state.decidedUpTo;
  }
}

/** The leader's Accept for `values` from `slot` on. It also carries the commit notification (MP8). */
export function buildAccept(
  { state }: Paxos,
  leader: MultiProposer,
  slot: number,
  values: readonly Value[],
): Message<'Accept'> {
  return {
    type: 'Accept',
    ballot: leader.ballot,
    slot,
    values,
    decidedUpTo: state.decidedUpTo,
    round: leader.round,
    anyFrom: state.firstFastSlot ?? 0,
  };
}

/** Sends a heartbeat to all others: an Accept without values. */
export function beginHeartbeatRound(paxos: Paxos, leader: MultiProposer): void {
  const { state } = paxos;
  leader.round++;
  leader.ackedRounds.set(state.self, leader.round);
  leader.announcedUpTo = state.decidedUpTo;
  send(paxos, otherVoters(state), buildAccept(paxos, leader, state.decidedUpTo + 1, []));
}

/** §3: counts the acceptances of each slot, and learns the slots that a majority has accepted (SP6, MP6). */
export function onMultiAccepted(
  paxos: Paxos,
  leader: MultiProposer,
  from: ReplicaId,
  answer: Message<'Accepted'>,
): void {
  const { state, rules } = paxos;
  if (leader.phase !== 'proposing') return;
  if (!rules.mayCountAccepted(leader.ballot, answer.ballot)) return;
  // Only a Byzantine replica acknowledges a heartbeat round that has not begun.
  if (answer.round > leader.round) return;

  leader.responders.add(from);
  if (answer.round > (leader.ackedRounds.get(from) ?? 0))
    leader.ackedRounds.set(from, answer.round);
  if (isFastSlot(state, answer.last)) {
    const lastInWindow = Math.min(answer.last, state.decidedUpTo + limits.slotsUndecidedMax);
    leader.lastSlot = Math.max(leader.lastSlot, lastInWindow);
  }
  const chosen = countAcceptances(paxos, leader, from, answer);
  if (chosen.length === 0) return;
  const decidedBefore = state.decidedUpTo;
  learn(paxos, chosen);
  // Learning a decision of a higher ballot may have deposed this leader (MP8).
  if (state.multiProposer === leader) announceDecisions(paxos, leader, decidedBefore);
}

/** Adds `from` to the acceptors of each slot in `answer`. Returns the proposals that are chosen now. */
function countAcceptances(
  { state, rules }: Paxos,
  leader: MultiProposer,
  from: ReplicaId,
  answer: Message<'Accepted'>,
): Vote[] {
  const quorum = rules.classicQuorum(state.voters.length);
  const count = Math.min(answer.count, limits.slotsUndecidedMax);
  const chosen: Vote[] = [];
  for (let i = 0; i < count; i++) {
    const slot = answer.slot + i;
    const proposal = leader.proposals.get(slot);
    if (!proposal || state.decisions.has(slot)) continue;
    if (proposal.acceptedBy.includes(from)) continue;
    proposal.acceptedBy.push(from);
    if (proposal.acceptedBy.length >= quorum) chosen.push(proposal.vote);
  }
  return chosen;
}

/** §2.4: an acceptor has promised a higher ballot, so the proposer steps down, and starts no higher ballot at once (MP9). */
export function onMultiRefused(
  paxos: Paxos,
  proposer: MultiProposer,
  refusal: Message<'Refused'>,
): void {
  const { state } = paxos;
  if (refusal.ballot !== proposer.ballot || refusal.promised <= proposer.ballot) return;
  state.highestSeenBallot = Math.max(state.highestSeenBallot, refusal.promised);
  forgetLeader(paxos, refusal.promised);
}
