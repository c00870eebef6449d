/**
 * Checks the commit rules (§5.3, §5.4.2). A replica may commit an entry only if its received messages prove that this
 * is safe. So a wrong commit is found when it happens, and not only in the rare run that later loses the entry.
 */
import { majority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import {
  receivedMessageOf,
  sentMessagesOf,
  termAt,
  type CheckedFileCall,
  type ReportViolation,
} from './checked-call.ts';
import type { LogChecks } from './log.ts';
import { PerReplica } from './per-replica.ts';

export class CommitChecks {
  readonly #ids: readonly number[];
  readonly #logs: LogChecks;
  #known = new PerReplica(() => ({
    /** The highest index that the replica has proof for. It may commit up to here at any time, even after a crash. */
    proven: 0,
    /** The highest `leaderCommit` that the replica has received. */
    leaderCommitMax: 0,
    /** By follower: the highest index that it has confirmed in the current term. */
    confirmed: [] as number[],
  }));

  constructor(ids: readonly number[], logs: LogChecks) {
    this.#ids = ids;
    this.#logs = logs;
  }

  /**
   * Returns an independent copy of these checks.
   * @param logs the forked `LogChecks` that the copy uses
   */
  fork(logs: LogChecks): CommitChecks {
    const copy = new CommitChecks(this.#ids, logs);
    copy.#known = this.#known.fork();
    return copy;
  }

  check(call: CheckedFileCall, report: ReportViolation): void {
    this.#learn(call);
    const { id, after } = call;
    const { proven } = this.#known.of(id);
    for (const { index, command } of call.commits) {
      const entry = after.log[index - 1];
      if (!entry)
        report('commits-in-order', `committed entry ${index}, which its log does not have.`);
      else if (entry.command !== command) {
        report(
          'commits-in-order',
          `committed another command at index ${index} than its log has there.`,
        );
      }
    }
    // Report the last committed entry. An earlier one may be of an older term, and then a miscounted majority would be
    // reported as the bug of Figure 8.
    const last = call.commits.at(-1)?.index ?? 0;
    if (last > proven) this.#reportCause(call, last, `committed entry ${last}`, report);
    for (const { to, leaderCommit } of sentMessagesOf(call, 'Append')) {
      if (leaderCommit > proven)
        this.#reportCause(
          call,
          leaderCommit,
          `told S${to} that entry ${leaderCommit} is committed`,
          report,
        );
    }
  }

  #learn(call: CheckedFileCall): void {
    const { id, before, after } = call;
    const known = this.#known.of(id);
    if (after.term !== before.term) known.confirmed = [];
    const append = receivedMessageOf(call, 'Append');
    if (append) known.leaderCommitMax = Math.max(known.leaderCommitMax, append.leaderCommit);
    if (append || after.role === 'leader') {
      const shared = this.#logs.sharedWithLeader(after.log, after.term);
      known.proven = Math.max(known.proven, Math.min(known.leaderCommitMax, shared));
    }
    if (after.role !== 'leader') return;
    const answer = receivedMessageOf(call, 'Appended');
    if (answer?.success) {
      known.confirmed[answer.from] = Math.max(known.confirmed[answer.from] ?? 0, answer.matchIndex);
    }
    const indices = this.#confirmedIndices(call);
    const onMajority = majorityIndex(indices);
    if (termAt(after.log, onMajority) === after.term)
      known.proven = Math.max(known.proven, onMajority);
    // §5.4.2 also allows a leader to commit an entry of an older term if every replica has it.
    known.proven = Math.max(known.proven, Math.min(...indices));
  }

  #confirmedIndices({ id, after }: CheckedFileCall): number[] {
    const { confirmed } = this.#known.of(id);
    return this.#ids.map((other) => (other === id ? after.log.length : (confirmed[other] ?? 0)));
  }

  #reportCause(
    call: CheckedFileCall,
    index: number,
    action: string,
    report: ReportViolation,
  ): void {
    const { role, term, log } = call.after;
    if (role !== 'leader') {
      const { leaderCommitMax } = this.#known.of(call.id);
      if (index > leaderCommitMax)
        report(
          'commit-after-leader',
          `${action}, but the highest leaderCommit that it has heard is ${leaderCommitMax}.`,
        );
      else
        report(
          'commit-verified',
          `${action}, but no Append has shown that its leader has the same entry.`,
        );
      return;
    }
    const copies = this.#confirmedIndices(call).filter((confirmed) => confirmed >= index).length;
    const tally = `${copies} of ${this.#ids.length} replicas`;
    if (copies < majority(this.#ids.length)) {
      report(
        'commit-on-majority',
        `${action}, but in term ${term} it has seen that entry on only ${tally}, itself included.`,
      );
    } else {
      const old = `That entry is of term ${termAt(log, index)}, so a later leader can still replace it.`;
      report(
        'commit-own-term',
        `leads term ${term}, and ${action} because ${tally} have it. ${old}`,
      );
    }
  }
}
