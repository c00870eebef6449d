/** The messages that the picture of a step shows. */
import type { TracedMessage } from '#features/own-code/judge/run-trace.ts';
import type { RunFrame } from './frames.ts';
import { raftMessageLabel } from './step-text.ts';

export interface MessageArrow {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly term: number;
  /** `waiting`: an earlier step sent it, and a later one delivers it. */
  readonly fate: 'arrived' | 'sent' | 'lost' | 'waiting';
}

/** At most one for each direction of a link: the one that matters most in this step. Those come last. */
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
