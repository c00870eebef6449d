/** A replica that lacks decisions fetches them: as votes, or as a snapshot if the other has forgotten those. */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { listBytesMax } from '../kit/batches.ts';
import { sliceOf } from '../kit/slices.ts';
import { latestConfiguration } from '../log/log.ts';
import { restore as restoreService } from '../log/snapshots.ts';
import { persistSnapshot } from './durable.ts';
import { endProposals, forget, learn } from './execution.ts';
import { stepDown } from './leader.ts';
import { valueBytes, type Message, type Vote } from './messages.ts';
import { arm, disarm, officeOf, send, tell, timers, type Paxos, type Snapshot } from './state.ts';

/** `from` knows all slots up to `upTo`. Only one Fetch is on its way at a time. */
export function fetchUpTo(paxos: Paxos, from: ReplicaId, upTo: number): void {
  const { state, context } = paxos;
  if (upTo <= state.decidedUpTo || state.running.has(timers.fetch)) return;
  arm(paxos, timers.fetch, 2 * (context.timing.heartbeatTicks + context.timing.flightTicks));
  fetchFrom(paxos, from);
}

export function fetchFrom(paxos: Paxos, from: ReplicaId): void {
  const { decidedUpTo, incoming } = paxos.state;
  const [of, offset] = [incoming?.of ?? 0, incoming?.data.length ?? 0];
  send(paxos, [from], { type: 'Fetch', slot: decidedUpTo + 1, of, offset });
}

/** Sends one message of what is decided from `slot` on, if anything is. */
export function tellDecided(paxos: Paxos, to: ReplicaId, slot: number, has?: Message<'Fetch'>) {
  const { state } = paxos;
  const { decided, decidedUpTo } = state;
  if (slot > decidedUpTo || to === state.self) return;
  const votes: Vote[] = [];
  let bytes = 0;
  for (let at = slot; at <= decidedUpTo && votes.length < limits.slotsUndecidedMax; at++) {
    const vote = decided.get(at);
    if (!vote || ((bytes += valueBytes(vote.value)) > listBytesMax && at > slot)) break;
    votes.push(vote);
  }
  if (votes.length > 0) return send(paxos, [to], { type: 'Decided', votes, decidedUpTo });
  // A transfer goes on with its snapshot, even if there is a newer one.
  const goesOn = has !== undefined && has.of >= slot && has.of === state.lent?.slot;
  const snapshot = goesOn ? state.lent : state.snapshot;
  if (!snapshot) return;
  state.lent = snapshot;
  const { slot: of, lastIncludedIndex: index, data: whole } = snapshot;
  const offset = has?.of === of ? Math.min(has.offset, whole.length) : 0;
  const data = sliceOf(whole, offset, limits.pieceCharactersMax).toWellFormed();
  send(paxos, [to], { type: 'Snapshot', of, index, offset, length: whole.length, data });
}

export function onDecided(paxos: Paxos, from: ReplicaId, message: Message<'Decided'>): void {
  const before = paxos.state.decidedUpTo;
  learn(paxos, message.votes);
  if (paxos.state.decidedUpTo > before) disarm(paxos, timers.fetch);
  if (paxos.state.decidedUpTo >= (paxos.state.incoming?.of ?? 0)) paxos.state.incoming = null;
  fetchUpTo(paxos, from, message.decidedUpTo);
}

/** Snapshots of one slot are equal on all replicas, so the pieces may come from several. */
export function onSnapshot(paxos: Paxos, from: ReplicaId, piece: Message<'Snapshot'>): void {
  const { state } = paxos;
  const { of, index, offset, length, data } = piece;
  if (of <= state.decidedUpTo) return;
  if (offset === 0 && state.incoming?.of !== of) state.incoming = { of, data: '' };
  const { incoming } = state;
  if (incoming?.of !== of || incoming.data.length !== offset || data === '') return;
  incoming.data += data;
  if (incoming.data.length >= length) {
    state.incoming = null;
    if (!restore(paxos, of, index, incoming.data)) return;
    persistSnapshot(paxos);
    tell(paxos, { note: 'snapshotRestored', lastIncludedIndex: of, from });
    learn(paxos, []);
  }
  disarm(paxos, timers.fetch);
  fetchUpTo(paxos, from, state.decidedUpTo + 1);
}

function snapshotOf({ state }: Paxos, slot: number, index: number, data: string): Snapshot {
  const { configuration } = latestConfiguration(state.log);
  return { slot, lastIncludedIndex: index, lastIncludedTerm: 0, configuration, data };
}

/** Loads the snapshot of `slot` and command `index`. `false` if no replica can have written it. */
export function restore(paxos: Paxos, slot: number, index: number, data: string): boolean {
  const { state } = paxos;
  if (index <= state.lastApplied) return false;
  if (!restoreService(paxos, snapshotOf(paxos, slot, index, data))) return false;
  // MP8: a leader cannot tell whether these slots have the values that it proposed.
  if (officeOf(state)) stepDown(paxos, 'outbid');
  state.decidedUpTo = slot;
  const slots = [state.accepted, state.promises, state.tallies].flatMap((map) => [...map.keys()]);
  for (const old of slots) if (old <= slot) forget(state, old);
  endProposals(paxos, slot);
  for (const old of state.decided.keys()) if (old <= slot) state.decided.delete(old);
  return true;
}

/** Replaces the executed slots by a snapshot. */
export function compact(paxos: Paxos): void {
  const { state, context, rules } = paxos;
  const { decidedUpTo: slot, lastApplied: index, decided } = state;
  state.snapshot = snapshotOf(paxos, slot, index, JSON.stringify(context.service.checkpoint()));
  for (const old of decided.keys()) if (old <= slot - rules.slotsKept) decided.delete(old);
  persistSnapshot(paxos);
  tell(paxos, { note: 'compacted', lastIncludedIndex: slot, baseIndex: slot });
}
