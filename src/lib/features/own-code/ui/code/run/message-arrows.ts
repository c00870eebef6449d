/** The messages that the picture of a step shows. */
import type { TracedMessage } from '#features/own-code/judge/run-trace.ts';
import type { RunFrame } from './frames.ts';
import { raftMessageLabel } from './step-text.ts';

export interface MessageArrow {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly term: number;
  /** What happens to the message in this step. `waiting` means that it was sent earlier, and is delivered later. */
  readonly fate: 'arrived' | 'sent' | 'lost' | 'waiting';
}

/**
 * Returns at most one arrow for each directed link. An arriving message replaces a sent one, which replaces a waiting
 * one. The most important arrows come last.
 */
export function messageArrowsOf({ step, canLose }: RunFrame): readonly MessageArrow[] {
  const arrows = new Map<string, MessageArrow>();
  const add = ({ from, to, message }: TracedMessage, fate: MessageArrow['fate']): void => {
    const link = `${from} ${to}`;
    arrows.delete(link);
    arrows.set(link, { from, to, label: raftMessageLabel(message), term: message.term, fate });
  };
  for (const message of step.inFlight) add(message, 'waiting');
  for (const message of step.sent) add(message, message.isLost && canLose ? 'lost' : 'sent');
  if (step.cause.type === 'message') add(step.cause.arrived, 'arrived');
  return [...arrows.values()];
}
