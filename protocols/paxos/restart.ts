/** Restores the learner's and the acceptor's state from disk after a crash ("Paxos Made Simple", §2.5). */
import type { DurableState } from '#protocols/shared/contract/replica.ts';
import { corruptionError, tryRecover } from '#protocols/shared/kit/corruption.ts';
import { restoreSnapshot } from './catching-up.ts';
import { readDisk, type StoredState } from './durable.ts';
import { executeSlot } from './execution.ts';
import { noop, voteFor } from './messages.ts';
import { allSlots } from './rules.ts';
import { promisedIn, recordBallotAction, note, type Paxos } from './state.ts';

/** Reads the disk back, and executes what was decided. Returns a description of any corruption, or `null`. */
export function recover(paxos: Paxos, durable: DurableState): string | null {
  const { state } = paxos;
  const disk = tryRecover(() => readDisk(durable));
  if (!disk.ok) return disk.error;
  const error = recoverLearner(paxos, disk) ?? recoverAcceptor(paxos, disk);
  if (error !== null) return error;
  if (durable.size > 0) {
    note(paxos, { note: 'recovered', slot: disk.decidedUpTo, votes: state.acceptedVotes.size });
  }
  return null;
}

/** Loads the snapshot, and executes the decided slots after it. Returns a description of any corruption, or `null`. */
function recoverLearner(paxos: Paxos, disk: StoredState): string | null {
  const { state } = paxos;
  if (disk.snapshotHeader) {
    const [slot, index] = disk.snapshotHeader;
    if (!restoreSnapshot(paxos, slot, index, disk.snapshotText)) return corruptionError('snapshot');
  }
  while (state.decidedUpTo < disk.decidedUpTo) {
    const slot = state.decidedUpTo + 1;
    const vote = disk.votes.get(slot);
    if (vote?.slot !== slot) return corruptionError(`slot ${slot}`);
    state.decisions.set(slot, vote);
    executeSlot(paxos, vote, 'silent');
  }
  state.storedUpTo = disk.decidedUpTo;
  return null;
}

/** Loads the promises and votes of the undecided slots. Returns a description of any corruption, or `null`. */
function recoverAcceptor(paxos: Paxos, disk: StoredState): string | null {
  const { state } = paxos;
  const nextSlot = disk.decidedUpTo + 1;
  for (const [key, ballot] of disk.promises) {
    if (key === allSlots || key >= nextSlot) state.promises.set(key, ballot);
  }
  for (const [slot, vote] of disk.votes) {
    if (slot < nextSlot) continue;
    if (vote.slot !== slot) return corruptionError(`slot ${slot}`);
    state.acceptedVotes.set(slot, vote);
    recordBallotAction(paxos, 'accept', vote);
  }
  const promised = promisedIn(paxos, nextSlot);
  if (promised > 0) recordBallotAction(paxos, 'promise', voteFor(nextSlot, promised, noop));
  return null;
}
