/**
 * Checks the log replication rules (§5.3). The checks compare a follower's log with its leader's log, and prescribe no
 * merge algorithm. A file may remove conflicting entries early or late, and may store only part of a batch.
 */
import type { OwnEntry } from '#protocols/own/messages.ts';
import {
  isSameEntry,
  describeLogEnd,
  receivedMessageOf,
  sentMessagesOf,
  commonLogPrefixLength,
  termAt,
  type CheckedFileCall,
  type RaftMessageOf,
  type ReportViolation,
} from './checked-call.ts';

export class LogChecks {
  /** The latest log of each term's leader. A leader only appends, so this log contains all its earlier versions. */
  #leaderLogs = new Map<number, readonly OwnEntry[]>();
  /** The commands that clients have sent. */
  #commands = new Set<string>();

  fork(): LogChecks {
    const copy = new LogChecks();
    copy.#leaderLogs = new Map(this.#leaderLogs);
    copy.#commands = new Set(this.#commands);
    return copy;
  }

  /** The index up to which `log` equals the log of the leader of `term`. */
  sharedWithLeader(log: readonly OwnEntry[], term: number): number {
    return commonLogPrefixLength(log, this.#leaderLogs.get(term) ?? []);
  }

  check(call: CheckedFileCall, report: ReportViolation): void {
    const { input, before, after } = call;
    const append = receivedMessageOf(call, 'Append');
    const shared = commonLogPrefixLength(before.log, after.log);
    if (!append && shared < before.log.length) {
      if (input.type === 'restart')
        report('durable-log', `had entry ${shared + 1} before a crash, and lost it.`);
      else
        report(
          'keeps-log',
          `removed or changed entry ${shared + 1}, although no leader asked for that.`,
        );
    }
    if (after.role === 'leader') {
      this.#leaderLogs.set(after.term, after.log);
      this.#checkNewEntries(call, report);
      for (const sent of sentMessagesOf(call, 'Append')) checkSentAppend(sent, after.log, report);
    } else if (append) {
      checkPrevious(call, append, report);
      this.#checkMerge(call, report);
    } else if (after.log.length > shared) {
      report(
        'keeps-log',
        `added entry ${shared + 1} to its log, although it does not lead and got no Append.`,
      );
    }
    this.#checkAnswers(call, report);
    if (append && fits(append, before.log)) this.#checkAccepted(call, append, report);
  }

  /** Checks the entries that a leader appended. It may add its own, such as a no-op, and may skip a duplicate command. */
  #checkNewEntries({ input, before, after }: CheckedFileCall, report: ReportViolation): void {
    const added = after.log.slice(before.log.length);
    const foreign = added.find(({ term }) => term !== after.term);
    if (foreign)
      report(
        'stores-request',
        `leads term ${after.term}, but appended an entry of term ${foreign.term}.`,
      );
    if (input.type === 'request') {
      this.#commands.add(input.command);
      if (!after.log.findLast(({ command }) => command === input.command)) {
        report(
          'stores-request',
          `got a command, but did not append it with term ${after.term} to the field “log” of its disk.`,
        );
      }
    }
    const copies = added.filter(({ command }) => command !== null && this.#commands.has(command));
    if (copies.length > (input.type === 'request' ? 1 : 0))
      report('stores-request', 'appended a command for a second time.');
  }

  #checkMerge({ before, after }: CheckedFileCall, report: ReportViolation): void {
    if (after.log === before.log) return;
    const kept = this.sharedWithLeader(after.log, after.term);
    if (kept < this.sharedWithLeader(before.log, after.term)) {
      report('keeps-entries', `removed entry ${kept + 1}, although its leader has the same entry.`);
    }
    for (let i = kept; i < after.log.length; i++) {
      const entry = after.log[i] as OwnEntry;
      const original = this.#leaderLogs.get(entry.term) ?? [];
      const stored = `has an entry of term ${entry.term} at index ${i + 1}`;
      if (!isSameEntry(original[i], entry)) {
        return report('logs-match', `${stored}, which the leader of that term did not put there.`);
      }
      if (!isSameEntry(original[i - 1], after.log[i - 1])) {
        return report(
          'logs-match',
          `${stored}, but the entry before it differs from the one that its leader had.`,
        );
      }
    }
  }

  #checkAnswers(call: CheckedFileCall, report: ReportViolation): void {
    for (const { success, matchIndex } of sentMessagesOf(call, 'Appended')) {
      if (!success) continue;
      const shared = this.sharedWithLeader(call.after.log, call.after.term);
      if (matchIndex <= shared) continue;
      const truth =
        shared < call.after.log.length
          ? `its entry ${shared + 1} is not the leader's`
          : `its disk has no entry ${shared + 1}`;
      report('true-answer', `answered with success and matchIndex ${matchIndex}, but ${truth}.`);
    }
  }

  #checkAccepted(
    call: CheckedFileCall,
    append: RaftMessageOf<'Append'>,
    report: ReportViolation,
  ): void {
    const answers = sentMessagesOf(call, 'Appended');
    const { prevLogIndex, entries } = append;
    if (answers.some(({ success }) => !success)) {
      return report(
        'accepts-append',
        `refused an Append with prevLogIndex ${prevLogIndex}, although it fits its log.`,
      );
    }
    if (entries.length === 0) {
      // Heartbeats need an answer too, because a leader may step down if no majority answers.
      if (answers.length === 0) report('accepts-append', 'got a heartbeat, but did not answer.');
      return;
    }
    const first = prevLogIndex + 1;
    const got = `got entry ${first} in an Append that fits its log`;
    if (this.sharedWithLeader(call.after.log, call.after.term) < first) {
      report('accepts-append', `${got}, but did not store it in the field “log” of its disk.`);
    } else if (!answers.some(({ matchIndex }) => matchIndex >= first)) {
      const answer = answers[0]
        ? `answered with matchIndex ${answers[0].matchIndex}`
        : 'did not answer';
      report('accepts-append', `${got}, but ${answer}.`);
    }
  }
}

const fits = (
  { prevLogIndex, prevLogTerm }: RaftMessageOf<'Append'>,
  log: readonly OwnEntry[],
): boolean =>
  prevLogIndex === 0 || (prevLogIndex <= log.length && termAt(log, prevLogIndex) === prevLogTerm);

function checkPrevious(
  call: CheckedFileCall,
  append: RaftMessageOf<'Append'>,
  report: ReportViolation,
): void {
  const { log } = call.before;
  if (fits(append, log)) return;
  const { prevLogIndex, prevLogTerm } = append;
  const answers = sentMessagesOf(call, 'Appended');
  const hasStored = commonLogPrefixLength(log, call.after.log) < call.after.log.length;
  const hasAccepted = hasStored || answers.some(({ success }) => success);
  if (!hasAccepted && answers.length > 0) return;
  const own =
    prevLogIndex > log.length
      ? `its log has no entry ${prevLogIndex}`
      : `its entry ${prevLogIndex} is of term ${termAt(log, prevLogIndex)}`;
  const got = `an Append that follows entry ${prevLogIndex} of term ${prevLogTerm}`;
  report('checks-previous', `${hasAccepted ? 'accepted' : 'did not refuse'} ${got}, but ${own}.`);
}

function checkSentAppend(
  { to, prevLogIndex, prevLogTerm, entries }: RaftMessageOf<'Append'> & { readonly to: number },
  log: readonly OwnEntry[],
  report: ReportViolation,
): void {
  const sent = `sent S${to} an Append with prevLogIndex ${prevLogIndex}`;
  const stray = entries.findIndex((entry, i) => !isSameEntry(entry, log[prevLogIndex + i]));
  if (prevLogIndex > log.length) {
    report(
      'true-append',
      `${sent}, but its log ${describeLogEnd(log.length, termAt(log, log.length))}.`,
    );
  } else if (prevLogIndex > 0 && prevLogTerm !== termAt(log, prevLogIndex)) {
    report(
      'true-append',
      `${sent} and prevLogTerm ${prevLogTerm}, but that entry is of term ${termAt(log, prevLogIndex)}.`,
    );
  } else if (stray >= 0) {
    report(
      'true-append',
      `${sent}, but its entries[${stray}] is not entry ${prevLogIndex + stray + 1} of the leader's log.`,
    );
  }
}
