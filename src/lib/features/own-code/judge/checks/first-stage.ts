/** Checks the steps of stage 1 whose general form needs a log. Stages 3 and 4 have the rules for that. */
import {
  hasStartedElection,
  receivedMessageOf,
  sentMessagesOf,
  type CheckedFileCall,
  type ReportViolation,
} from './checked-call.ts';

export function checkFirstStage(call: CheckedFileCall, report: ReportViolation): void {
  checkFirstElections(call, report);
  checkHeartbeatAnswer(call, report);
}

function checkFirstElections(call: CheckedFileCall, report: ReportViolation): void {
  const { input, before, after } = call;
  if (input.type !== 'timer' || !hasStartedElection(call)) return;
  if (after.term > before.term + 1)
    report(
      'new-term',
      `stood for election, and went from term ${before.term} to term ${after.term}.`,
    );
  // Nobody has led before term 1, so not even a no-op can be in a log.
  if (after.term > 1) return;
  for (const { lastLogIndex, lastLogTerm } of sentMessagesOf(call, 'RequestVote')) {
    if (lastLogIndex === 0 && lastLogTerm === 0) continue;
    const said = `lastLogIndex ${lastLogIndex} and lastLogTerm ${lastLogTerm}`;
    report('empty-log', `asked for votes with ${said}, but its log is empty.`);
  }
}

function checkHeartbeatAnswer(call: CheckedFileCall, report: ReportViolation): void {
  const append = receivedMessageOf(call, 'Append');
  // An Append that follows no entry fits every log.
  if (append?.prevLogIndex !== 0) return;
  const got = `got an Append from S${append.from}, the leader of term ${append.term}`;
  const answer = sentMessagesOf(call, 'Appended').find(({ to }) => to === append.from);
  if (!answer) report('answers-leader', `${got}, but did not answer it.`);
  else if (!answer.success) report('answers-leader', `${got}, but answered without success.`);
  else if (answer.matchIndex > Math.max(append.entries.length, call.after.log.length))
    report('empty-log', `answered with matchIndex ${answer.matchIndex}, but has no such entry.`);
}
