/** A lagging replica fetches missing decisions: as votes, or as a snapshot if its peer has compacted them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { takeReplyQuota, retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import { compactionLimit, mayServeEntries, serveChunk } from '#protocols/shared/log/transfers.ts';
import { latestConfiguration } from '#protocols/shared/log/log.ts';
import { appendChunk } from '#protocols/shared/log/chunks.ts';
import { applySnapshot as restoreService } from '#protocols/shared/log/execution.ts';
import { jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { initialWindow, resizeWindow, sizeToAsk } from '#protocols/shared/log/fetch-window.ts';
import { persistSnapshot } from './durable.ts';
import { endProposals, forgetVotes, learn } from './execution.ts';
import { stepDown } from './multi/leader-change.ts';
import { valueBytes, type Message, type Vote } from './messages.ts';
import {
  armTimer,
  cancelTimer,
  armRandomTimeout,
  asLeader,
  note,
  otherVoters,
  send,
  timers,
  type Paxos,
  type Snapshot,
} from './state.ts';

// ── Noticing that decisions are missing ─────────────────────────────────────────────────────────────────────────────

/** `from` proposes in `slot`, so it knows all earlier decisions. Whichever of the two replicas lags catches up. */
export function syncDecisionsWith(paxos: Paxos, from: ReplicaId, slot: number): void {
  if (slot <= paxos.state.decidedUpTo) sendDecidedUpTo(paxos, from);
  else fetchUpTo(paxos, from, slot - 1);
}

/** Answers a request about a decided slot with only `decidedUpTo`, since the decision is usually in flight already (SP12). */
export function sendDecidedUpTo(paxos: Paxos, requester: ReplicaId): void {
  const { self, decidedUpTo } = paxos.state;
  if (requester !== self) send(paxos, [requester], { type: 'Decided', votes: [], decidedUpTo });
}

/**
 * How many timeouts a transfer waits before it changes its source: one fetch and two polls.
 * With the Wi-Fi timing, a full message takes about that long at 30 kB/s.
 */
const timeoutsBeforePoll = 3;

/** Asks the next of the other replicas for decisions, and sets the timer for the poll after that (SP8). */
export function pollNextReplica(paxos: Paxos): void {
  const { state } = paxos;
  const others = otherVoters(state);
  const nextPeer = others[state.pollCount % others.length];
  state.pollCount++;
  armRandomTimeout(paxos, timers.poll);
  // Do not poll during a transfer: another replica would send duplicates, or a different snapshot.
  // Count a timeout instead, and change the source only if it stays silent (K24).
  const { fetchWindow } = state;
  const isLoading = fetchWindow.timeoutsMin !== null && fetchWindow.timeouts < timeoutsBeforePoll;
  if (!isLoading && nextPeer) fetchFrom(paxos, nextPeer);
  else if (!state.activeTimers.has(timers.fetch)) fetchWindow.timeouts++;
}

// ── Fetching them ───────────────────────────────────────────────────────────────────────────────────────────────────

/** Fetches the decisions up to `upTo`, which `from` knows. Only one Fetch is in flight at a time. */
export function fetchUpTo(paxos: Paxos, from: ReplicaId, upTo: number): void {
  const { state, context } = paxos;
  if (upTo <= state.decidedUpTo || state.activeTimers.has(timers.fetch)) return;
  armTimer(paxos, timers.fetch, 2 * (context.timing.heartbeatTicks + context.timing.flightTicks));
  fetchFrom(paxos, from);
}

function fetchFrom(paxos: Paxos, from: ReplicaId): void {
  const { decidedUpTo, incomingSnapshot, fetchWindow } = paxos.state;
  const size = sizeToAsk(fetchWindow);
  const snapshotSlot = incomingSnapshot?.of ?? 0;
  const offset = incomingSnapshot?.data.length ?? 0;
  send(paxos, [from], { type: 'Fetch', slot: decidedUpTo + 1, of: snapshotSlot, offset, size });
}

/** Sends one message with the decisions from the requested slot onwards, if there are any. Our addition to §2.3. */
export function onFetch(paxos: Paxos, from: ReplicaId, message: Message<'Fetch'>): void {
  const { snapshot, decisions, decidedUpTo } = paxos.state;
  const { slot, of: snapshotSlot, offset, size } = message;
  if (slot > decidedUpTo) return;
  if (decisions.has(slot)) return sendDecisions(paxos, from, message);
  if (!snapshot) return;
  const request = { after: slot - 1, snapshot: snapshotSlot, offset, size };
  const servedChunk = serveChunk(paxos, from, request, { position: snapshot.slot, snapshot });
  if (!servedChunk) return;
  const index = servedChunk.snapshot.lastIncludedIndex;
  send(paxos, [from], { type: 'Snapshot', of: servedChunk.position, index, ...servedChunk.piece });
}

function sendDecisions(paxos: Paxos, to: ReplicaId, { slot, size }: Message<'Fetch'>): void {
  const { decisions, decidedUpTo } = paxos.state;
  const votes: Vote[] = [];
  let bytes = 0;
  let sizeLeft = size;
  for (let at = slot; at <= decidedUpTo && votes.length < limits.slotsUndecidedMax; at++) {
    const vote = decisions.get(at);
    if (!vote) break;
    const voteBytes = valueBytes(vote.value);
    sizeLeft -= jsonSizeOf(vote);
    // The first vote is sent whatever its size.
    if (votes.length > 0 && (sizeLeft < 0 || bytes + voteBytes > listBytesMax)) break;
    bytes += voteBytes;
    votes.push(vote);
  }
  const after = slot - 1;
  if (!mayServeEntries(paxos, to, { after, last: after + votes.length, bytes: () => bytes }))
    return;
  send(paxos, [to], { type: 'Decided', votes, decidedUpTo });
}

/** §2.3: learns the chosen votes from another learner, and fetches what the sender knows beyond them. */
export function onDecided(paxos: Paxos, from: ReplicaId, message: Message<'Decided'>): void {
  const { state } = paxos;
  const previous = state.decidedUpTo;
  learn(paxos, message.votes);
  if (state.decidedUpTo > previous) {
    cancelTimer(paxos, timers.fetch);
    if (state.decidedUpTo < message.decidedUpTo)
      resizeWindow(state.fetchWindow, jsonSizeOf(message));
    else state.fetchWindow = initialWindow();
  }
  if (state.incomingSnapshot && state.incomingSnapshot.of <= state.decidedUpTo)
    state.incomingSnapshot = null;
  // A duplicate response triggers no new Fetch, because requests would otherwise multiply (K24).
  const isRepeated = (message.votes.at(-1)?.slot ?? Infinity) <= previous;
  if (!isRepeated) fetchUpTo(paxos, from, message.decidedUpTo);
}

// ── Snapshots ───────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Collects the chunks of a snapshot, and loads it once it is whole. Snapshots of one slot are equal on all replicas, so
 * the chunks may come from several. Our addition.
 */
export function onSnapshot(paxos: Paxos, from: ReplicaId, chunk: Message<'Snapshot'>): void {
  const { state } = paxos;
  const { of: snapshotSlot, index, offset } = chunk;
  if (snapshotSlot <= state.decidedUpTo) return;
  if (offset === 0 && state.incomingSnapshot?.of !== snapshotSlot)
    state.incomingSnapshot = { of: snapshotSlot, data: '', done: false };
  const { incomingSnapshot } = state;
  if (incomingSnapshot?.of !== snapshotSlot) return;
  const isNext = appendChunk(incomingSnapshot, chunk);
  if (!isNext) return;
  resizeWindow(state.fetchWindow, jsonSizeOf(chunk));
  if (incomingSnapshot.done) {
    state.incomingSnapshot = null;
    if (!restoreSnapshot(paxos, snapshotSlot, index, incomingSnapshot.data)) return;
    persistSnapshot(paxos);
    note(paxos, { note: 'snapshotRestored', lastIncludedIndex: snapshotSlot, from });
    // Slots above the snapshot may be decided already.
    learn(paxos, []);
  }
  cancelTimer(paxos, timers.fetch);
  fetchUpTo(paxos, from, state.decidedUpTo + 1);
}

function snapshotOf({ state }: Paxos, slot: number, index: number, data: string): Snapshot {
  const { configuration } = latestConfiguration(state.log);
  return { slot, lastIncludedIndex: index, lastIncludedTerm: 0, configuration, data };
}

/** Restores a snapshot that covers the slots up to `slot` and the commands up to `index`; `false` if it is invalid. */
export function restoreSnapshot(paxos: Paxos, slot: number, index: number, data: string): boolean {
  const { state } = paxos;
  if (index <= state.lastApplied) return false;
  if (!restoreService(paxos, snapshotOf(paxos, slot, index, data))) return false;
  // A leader steps down: it cannot tell whether the snapshot's slots have the values that it proposed (MP8).
  if (asLeader(state)) stepDown(paxos, 'outbid');
  state.decidedUpTo = slot;
  const slots = [state.acceptedVotes, state.promises, state.fastVoteTallies].flatMap((map) => [
    ...map.keys(),
  ]);
  for (const old of slots) if (old <= slot) forgetVotes(state, old);
  endProposals(paxos, slot);
  for (const old of state.decisions.keys()) if (old <= slot) state.decisions.delete(old);
  return true;
}

/** Replaces the executed slots by a snapshot. It keeps those that other replicas are about to fetch. */
export function compactDecisions(paxos: Paxos): void {
  const { state, context, rules } = paxos;
  const { decidedUpTo: slot, lastApplied: index, decisions } = state;
  state.snapshot = snapshotOf(paxos, slot, index, JSON.stringify(context.service.checkpoint()));
  const base = compactionLimit(state.receivers, slot - rules.slotsKept, slot);
  for (const old of decisions.keys()) if (old <= base) decisions.delete(old);
  persistSnapshot(paxos);
  note(paxos, { note: 'compacted', lastIncludedIndex: slot, baseIndex: slot });
}

// ── The quota for reported votes ────────────────────────────────────────────────────────────────────────────────────

/** Votes up to this total size are exempt from the rate limit. */
const unmeteredBytesMax = 4_096;

/** Rate limit on sending large votes to `requester`. A correct proposer needs them once per ballot (SP12, K11). */
export function mayReportVotes(
  paxos: Paxos,
  requester: ReplicaId,
  votes: readonly Vote[],
): boolean {
  const { state, context } = paxos;
  const bytes = votes.reduce((sum, { value }) => sum + valueBytes(value), 0);
  if (bytes <= unmeteredBytesMax) return true;
  if (!state.activeTimers.has(timers.answers))
    armTimer(paxos, timers.answers, retryPeriodOf(context.timing));
  return votes.every(({ slot }) =>
    takeReplyQuota(state.answerCounts, requester, `vote ${slot}`, limits.votesReportedMax),
  );
}
