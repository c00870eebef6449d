/** Why one operation took as long as it did. */
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import { messagesOf, type OperationMessages } from './operation-messages.ts';
import { describeCause, partsOf, type Part } from './operation-parts.ts';
import { OperationSteps } from './operation-steps.ts';
import { describeAnswer, describeOperation } from './operation-text.ts';
import { describeFaults, faultsIn } from './span-text.ts';
import type { TimedOperation, TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

export interface Explanation extends OperationMessages {
  readonly operation: TimedOperation;
  readonly epoch: TimelineEpoch;
  readonly title: string;
  /** Each with its length and its cause in words: `1.2 s waited for a timeout`. */
  readonly parts: readonly (Part & { readonly text: string })[];
  /** Sentences about the answer, the faults meanwhile, and what the traces lack. */
  readonly notes: readonly string[];
}

export function explanationOf(
  epoch: TimelineEpoch,
  operation: TimedOperation,
  wording: Wording,
): Explanation {
  const steps = new OperationSteps(epoch, operation, wording);
  const parts = partsOf(epoch, operation, steps).map((part) => {
    const cause = describeCause(part.cause, epoch.protocol, operation);
    return { ...part, text: `${formatLatency(part.to - part.from)} ${cause}` };
  });
  const messages = messagesOf(epoch, operation, steps, parts);
  const faults = describeFaults(faultsIn(epoch, operation.calledAt, operation.endAt), wording);
  const arrows = messages.phases.flatMap((phase) => phase.arrows);
  const legend = [
    arrows.some(({ isLost }) => isLost) && 'A cross ends a message to a replica that was down.',
    arrows.some(({ isRefusal }) => isRefusal) && 'A coloured arrow is a refusal.',
  ];
  const notes = [
    legend.filter(Boolean).join(' '),
    faults && `Meanwhile: ${faults}.`,
    describeAnswer(operation, epoch, wording),
    messages.isUntraced && 'The traces here do not show its messages, so none are drawn.',
    messages.leftOut > 0 && `${messages.leftOut} rounds of messages in the middle are left out.`,
  ].flatMap((note) => note || []);
  const title = describeOperation(operation, wording);
  return { ...messages, operation, epoch, title, parts, notes };
}
