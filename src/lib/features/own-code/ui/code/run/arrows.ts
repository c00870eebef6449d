/** The messages that the picture of a step shows. */
import type { FilmMessage } from '#features/own-code/judge/film.ts';
import type { RunFrame } from './frames.ts';
import { messageLabel } from './words.ts';

export interface RunArrow {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly term: number;
  /** `waiting`: an earlier step sent it, and a later one delivers it. */
  readonly fate: 'arrived' | 'sent' | 'lost' | 'waiting';
}

/** At most one for each direction of a link: the one that matters most in this step. Those come last. */
export function arrowsOf({ step, canLose }: RunFrame): readonly RunArrow[] {
  const arrows = new Map<string, RunArrow>();
  const add = ({ from, to, message }: FilmMessage, fate: RunArrow['fate']): void => {
    const link = `${from} ${to}`;
    arrows.delete(link);
    arrows.set(link, { from, to, label: messageLabel(message), term: message.term, fate });
  };
  for (const message of step.inFlight) add(message, 'waiting');
  for (const message of step.sent) add(message, message.isLost && canLose ? 'lost' : 'sent');
  if (step.cause.type === 'message') add(step.cause.arrived, 'arrived');
  return [...arrows.values()];
}
