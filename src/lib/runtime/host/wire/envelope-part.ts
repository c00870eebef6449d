/** Helpers that split an envelope, and keep each message together with the number of the step that sent it. */
import type { Envelope } from '../environment.ts';

/** `envelope` with only the messages at `places`. */
export const envelopePart = <M>(envelope: Envelope<M>, places: readonly number[]): Envelope<M> => ({
  ...envelope,
  steps: places.map((place) => sendingStepAt(envelope, place)),
  messages: places.map((place) => envelope.messages[place] as M),
});

/** The number of the step that sent the message at index `place`; 0 (no real step) if a liar omitted it. */
export const sendingStepAt = ({ steps }: Envelope<unknown>, place: number): number =>
  steps[place] ?? 0;
