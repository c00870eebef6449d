/** One operation in words. */
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import { mapCommandTexts, type StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { sanitizeInline, shorten } from '#protocols/shared/contract/display/words.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import { outcomeOf, servedText } from '#ui/cluster/model/events/command-history.ts';
import { markCommandVerbatim } from '#ui/cluster/model/untrusted/mark-verbatim.ts';
import { durationOf, type TimedOperation, type TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

/** A key or a value, for use in a sentence. */
export const inline = (text: string): string => sanitizeInline(shorten(text, 40));

/** `Sam: “put lunch = rice”`. */
export function nameOperation({ client, reported }: TimedOperation, wording: Wording): string {
  const command = mapCommandTexts(wording.filter(reported.command), inline);
  markCommandVerbatim(command);
  return `${wording.nameOf(client.member)}: “${describeCommand(command)}”`;
}

/** `Sam: “put lunch = rice” took 1.8 s`. */
export function describeOperation(operation: TimedOperation, wording: Wording): string {
  const time = formatLatency(durationOf(operation));
  const unanswered = operation.answeredAt === null;
  const ending = {
    done: `took ${time}`,
    waiting: `has waited for ${time}`,
    unknown: unanswered ? `got no answer in ${time}` : `got no clear answer after ${time}`,
    refused: `was refused after ${time}`,
    lost: `took ${time}, and was lost later`,
  }[operation.state];
  return `${nameOperation(operation, wording)} ${ending}`;
}

/** What the client was told, where that stands in the log, and how it was served. */
export function describeAnswer(
  { reported, state }: TimedOperation,
  { protocol }: TimelineEpoch,
  { filter }: Wording,
): string {
  const { command, served, answer } = filter(reported);
  if (!answer) return state === 'waiting' ? '' : 'It may have executed all the same.';
  const { result, index, tentative = false } = answer;
  const outcome = outcomeOf(command as StoreCommand, {
    ...result,
    value: result.value && inline(result.value),
  });
  const facts = [
    `Answer: ${outcome.replace(/^= /, '') || 'acknowledged'}`,
    served === 'log' && index > 0 && protocol.terms.positionText(index),
    servedText(command.op === 'get' ? served : null, { served, tentative, index }),
  ];
  return `${facts.filter(Boolean).join('; ')}.`;
}
