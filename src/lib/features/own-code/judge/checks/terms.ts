/** The rules about terms and roles that hold in every call (§5.1). */
import type { OwnMessage } from '#protocols/own/messages.ts';
import {
  hasGrantedVote,
  messageTypeWithArticle,
  receivedMessageOf,
  sentMessagesOf,
  type CheckedFileCall,
  type ReportViolation,
} from './checked-call.ts';

/** Whether the replica ignored a RequestVote while it has, or recently had, a leader. §6 of the paper allows that. */
export function hasIgnoredVoteRequest(call: CheckedFileCall): boolean {
  const { before, after } = call;
  const knowsLeader = before.role === 'leader' || before.leader !== null || call.hadRecentLeader;
  const isUnmoved =
    after.term === before.term && after.role === before.role && !hasGrantedVote(call);
  return receivedMessageOf(call, 'RequestVote') !== null && knowsLeader && isUnmoved;
}

export function checkTermRules(call: CheckedFileCall, report: ReportViolation): void {
  const { input, before, after } = call;
  if (input.type === 'message') checkArrival(call, input.message, report);
  else if (after.term < before.term && input.type === 'restart') {
    report(
      'durable-term',
      `was in term ${before.term}, and is in term ${after.term} after a crash.`,
    );
  } else if (after.term < before.term) {
    report('term-grows', `went back from term ${before.term} to term ${after.term}.`);
  }
  checkSent(call, report);
}

function checkArrival(call: CheckedFileCall, message: OwnMessage, report: ReportViolation): void {
  const { before, after } = call;
  const got = `got ${messageTypeWithArticle(message)} of term ${message.term}`;
  if (message.term > before.term) {
    if (hasIgnoredVoteRequest(call)) return;
    if (after.term !== message.term) report('adopts-term', `${got}, but is in term ${after.term}.`);
    else if (after.role !== 'follower') {
      report('steps-down', `${got} in term ${before.term}, but is a ${after.role} afterwards.`);
    }
  } else if (after.term !== before.term) {
    report('term-grows', `${got}, and went from term ${before.term} to term ${after.term}.`);
  } else if (message.term < before.term) {
    const effect = staleEffect(call);
    if (effect) report('ignores-stale', `is in term ${before.term}. It ${got}, and ${effect}.`);
  } else if (before.role === 'leader' && after.role !== 'leader' && message.type !== 'Append') {
    report('leader-stays', `stopped leading when it ${got}, which is its own term.`);
  }
}

function staleEffect(call: CheckedFileCall): string | null {
  const { before, after } = call;
  if (after.role !== before.role) return `became a ${after.role}`;
  if (hasGrantedVote(call)) return 'granted its vote';
  if (after.log !== before.log) return 'changed its log';
  if (after.leader !== before.leader && after.leader !== null) return `followed S${after.leader}`;
  if (sentMessagesOf(call, 'Appended').some(({ success }) => success))
    return 'answered with success';
  return null;
}

function checkSent({ sent, after }: CheckedFileCall, report: ReportViolation): void {
  for (const { message } of sent) {
    if (message.term !== after.term) {
      report(
        'own-term',
        `is in term ${after.term}, but sent ${messageTypeWithArticle(message)} of term ${message.term}.`,
      );
    }
  }
}

export function checkRoleOfSender({ sent, after }: CheckedFileCall, report: ReportViolation): void {
  for (const { message } of sent) {
    const isOutOfRole =
      (message.type === 'Append' && after.role !== 'leader') ||
      (message.type === 'RequestVote' && after.role !== 'candidate');
    if (isOutOfRole)
      report('keeps-role', `is a ${after.role}, but sent ${messageTypeWithArticle(message)}.`);
  }
}
