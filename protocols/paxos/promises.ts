/**
 * The promises that a proposer collects in phase 1. The paper's promise is a single complete message. Ours leaves out
 * the slots that its acceptor knows to be decided (MP3), and comes in chunks if it is large (MP2).
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { fetchUpTo } from './catching-up.ts';
import type { Message, Vote } from './messages.ts';
import type { OwnBallot, Paxos, PromiseReport } from './state.ts';

/** Adds a chunk of the promise of `from`, and fetches the decisions that the promise leaves out. */
export function addPromise(
  paxos: Paxos,
  proposer: OwnBallot,
  from: ReplicaId,
  chunk: Message<'Promise'>,
): void {
  const { decidedUpTo, count } = chunk;
  // A repeated Prepare may get a promise with a higher `decidedUpTo`. Keep only the newest promise's chunks.
  let report = proposer.promiseReports.get(from);
  if (report && report.decidedUpTo > decidedUpTo) return;
  if (!report || report.decidedUpTo < decidedUpTo) {
    report = { decidedUpTo, voteCount: count, votes: new Map() };
    proposer.promiseReports.set(from, report);
  }
  for (const vote of chunk.votes) {
    if (paxos.rules.isInWindow(decidedUpTo, vote.slot)) report.votes.set(vote.slot, vote);
  }
  fetchUpTo(paxos, from, decidedUpTo);
}

/** The promises that are whole (MP2), and leave out no decision that the proposer lacks (MP3). */
export function validPromises({ state, rules }: Paxos, proposer: OwnBallot): PromiseReport[] {
  return [...proposer.promiseReports.values()].filter((report) => {
    const isComplete = report.votes.size >= report.voteCount;
    return isComplete && rules.isCaughtUp(state.decidedUpTo, report.decidedUpTo);
  });
}

/** The reported vote whose value must be proposed in `slot`; `null` if any value may be (SP4). */
export function pickReportedVote(
  paxos: Paxos,
  promises: readonly PromiseReport[],
  slot: number,
): Vote | null {
  const { state, rules } = paxos;
  const n = state.voters.length;
  const votes = promises.flatMap((report) => report.votes.get(slot) ?? []);
  return rules.pickVote(votes, promises.length, n, rules.fastQuorum(n));
}
