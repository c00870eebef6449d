/**
 * Checks the election rules (§5.2, §5.4.1). Two leaders in one term need no separate check: that cannot happen if each
 * replica votes once in a term and each leader has a majority.
 */
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { StageNumber } from '../run-schema.ts';
import {
  hasBecomeLeader,
  hasGrantedVote,
  hasStartedElection,
  describeLogEnd,
  receivedMessageOf,
  sentMessagesOf,
  termAt,
  type CheckedFileCall,
  type ReportViolation,
} from './checked-call.ts';
import { PerReplica } from './per-replica.ts';
import { hasIgnoredVoteRequest } from './terms.ts';

/** What one replica has done and received in its current term. */
const emptyBallot = (term: number) => ({
  term,
  votedFor: null as number | null,
  /** The other replicas whose votes this replica has received. */
  voters: new Set<number>(),
  /** The replica has started an election, and has not yet won, crashed, given up, or got a leader's Append. */
  isStanding: false,
  hasSeenLeader: false,
  hasCrashed: false,
  hasCrashedSinceVote: false,
});
type Ballot = ReturnType<typeof emptyBallot>;

export class ElectionChecks {
  readonly #ids: readonly number[];
  readonly #stage: StageNumber;
  #ballots = new PerReplica(() => emptyBallot(0));
  /** The id of the leader of each term. */
  #leaders = new Map<number, number>();

  constructor(ids: readonly number[], stage: StageNumber) {
    this.#ids = ids;
    this.#stage = stage;
  }

  fork(): ElectionChecks {
    const copy = new ElectionChecks(this.#ids, this.#stage);
    copy.#ballots = this.#ballots.fork();
    copy.#leaders = new Map(this.#leaders);
    return copy;
  }

  check(call: CheckedFileCall, report: ReportViolation): void {
    const ballot = this.#ballots.of(call.id);
    if (ballot.term !== call.after.term) Object.assign(ballot, emptyBallot(call.after.term));
    if (call.input.type === 'restart') {
      ballot.hasCrashed = true;
      ballot.hasCrashedSinceVote = ballot.votedFor !== null;
      ballot.isStanding = false;
    }
    this.#checkStanding(call, ballot, report);
    this.#checkVoting(call, ballot, report);
    this.#checkWinning(call, ballot, report);
    this.#checkFollowing(call, ballot, report);
  }

  #checkStanding(call: CheckedFileCall, ballot: Ballot, report: ReportViolation): void {
    const { id, input, before, after } = call;
    const requests = sentMessagesOf(call, 'RequestVote');
    if (hasStartedElection(call)) {
      ballot.votedFor = id;
      ballot.isStanding = true;
      const missed = this.#ids.find(
        (other) => other !== id && !requests.some(({ to }) => to === other),
      );
      if (missed)
        report(
          'asks-all',
          `stood for term ${after.term}, but did not ask S${missed} for its vote.`,
        );
    } else if (input.type === 'timer' && after.role !== before.role) {
      ballot.isStanding = false;
      if (after.role === 'candidate')
        report('new-term', `stood for election, but stayed in term ${after.term}.`);
    } else if (requests.length > 0 && before.role === 'follower' && after.term === 0) {
      report('new-term', 'asked for votes, but stayed in term 0.');
    }
    if (requests.length > 0 && after.role === 'follower' && after.term > before.term) {
      report('stands', 'asked for votes, but its status does not say that it is a candidate.');
    }
    const lastTerm = termAt(after.log, after.log.length);
    for (const { lastLogIndex, lastLogTerm } of requests) {
      if (lastLogIndex === after.log.length && lastLogTerm === lastTerm) continue;
      const said = `lastLogIndex ${lastLogIndex} and lastLogTerm ${lastLogTerm}`;
      report(
        'true-request',
        `asked for votes with ${said}, but its log ${describeLogEnd(after.log.length, lastTerm)}.`,
      );
    }
  }

  #checkVoting(call: CheckedFileCall, ballot: Ballot, report: ReportViolation): void {
    const { id, before } = call;
    const request = receivedMessageOf(call, 'RequestVote');
    const hasVoted = ballot.votedFor !== null;
    // Tolerate a vote for the term's known winner, because it cannot change the election's result.
    const winner = ballot.hasSeenLeader ? this.#leaders.get(ballot.term) : undefined;
    const isFree = !hasVoted && !ballot.hasSeenLeader && !ballot.hasCrashed;
    for (const { to, granted } of sentMessagesOf(call, 'Vote')) {
      if (!granted) continue;
      if (to !== request?.from)
        report('one-vote', `gave its vote to S${to}, which had not just asked for it.`);
      if (to === winner) continue;
      ballot.votedFor ??= to;
      if (ballot.votedFor === to) continue;
      const first = ballot.votedFor === id ? 'itself' : `S${ballot.votedFor}`;
      if (ballot.hasCrashedSinceVote) {
        report(
          'durable-vote',
          `voted for ${first} in term ${ballot.term}, crashed, and voted for S${to} in the same term.`,
        );
      } else report('one-vote', `voted for ${first} and for S${to} in term ${ballot.term}.`);
    }
    if (!request || hasIgnoredVoteRequest(call)) return;

    const { from, term, lastLogIndex, lastLogTerm } = request;
    const lastTerm = termAt(before.log, before.log.length);
    const isBehind = (lastLogTerm - lastTerm || lastLogIndex - before.log.length) < 0;
    const logs = () =>
      `The log of S${from} ${describeLogEnd(lastLogIndex, lastLogTerm)}, and its own ${describeLogEnd(before.log.length, lastTerm)}.`;
    if (hasGrantedVote(call)) {
      // To repeat a vote does no harm, even if the voter's log has grown since.
      if (isBehind && !hasVoted && from !== winner)
        report('up-to-date', `voted for S${from}, whose log is behind. ${logs()}`);
      return;
    }
    const isLogEmpty = before.log.length === 0;
    // Before stage 4 the student has not learned to compare logs, but a leader's no-op can already be in the log. A
    // refusal is then tolerated.
    if (!isFree || isBehind || (!isLogEmpty && this.#stage < 4)) return;
    const refusal = `has not voted in term ${term}, but did not vote for S${from}.`;
    report('grants-vote', isLogEmpty && lastLogIndex === 0 ? refusal : `${refusal} ${logs()}`);
  }

  #checkWinning(call: CheckedFileCall, ballot: Ballot, report: ReportViolation): void {
    const vote = receivedMessageOf(call, 'Vote');
    if (vote?.granted) ballot.voters.add(vote.from);
    const replicas = this.#ids.length;
    const votes = ballot.voters.size + ((ballot.votedFor ?? call.id) === call.id ? 1 : 0);
    const tally = `${votes} of ${replicas} votes`;
    if (hasBecomeLeader(call)) {
      ballot.isStanding = false;
      this.#leaders.set(ballot.term, call.id);
      if (votes < majority(replicas))
        report(
          'real-majority',
          `leads term ${ballot.term} with only ${tally}. A majority is ${majority(replicas)}.`,
        );
    }
    if (ballot.isStanding && votes >= majority(replicas)) {
      report('wins', `has ${tally} in term ${ballot.term}, its own included, but does not lead.`);
    }
  }

  #checkFollowing(call: CheckedFileCall, ballot: Ballot, report: ReportViolation): void {
    const { input, before, after } = call;
    const append = receivedMessageOf(call, 'Append');
    if (append) {
      ballot.hasSeenLeader = true;
      ballot.isStanding = false;
      const got = `got an Append from S${append.from}, the leader of term ${append.term}`;
      const hasRefused = sentMessagesOf(call, 'Appended').some(({ success }) => !success);
      if (after.role !== 'follower') report('follows', `${got}, but is still a ${after.role}.`);
      else if (after.leader !== append.from && !hasRefused) {
        report('follows', `${got}, but its status does not name that leader.`);
      }
    }
    const isNewLeader = input.type === 'message' && after.leader !== before.leader;
    if (isNewLeader && after.leader !== null && after.leader !== this.#leaders.get(after.term)) {
      report(
        'follows',
        `names S${after.leader} as its leader, which does not lead term ${after.term}.`,
      );
    }
  }
}
