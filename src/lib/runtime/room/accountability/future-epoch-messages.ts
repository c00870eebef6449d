/** Buffers messages for an epoch that this tab has not entered yet. They can arrive before its room config. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ForensicsMessage } from '../messages.ts';

/**
 * The buffer's capacity, as JSON. When it is full, the largest sender loses its oldest message, so a flood evicts only
 * its own messages.
 */
const earlyMessageCharactersMax = 4_194_304;
/** Each message counts as at least this long, which also bounds the number of messages. */
const charactersMin = 4_096;

interface SenderQueue {
  /** The messages as JSON, because a parsed value may take ten times the memory. */
  readonly texts: string[];
  characters: number;
}

const weightOf = (text: string): number => Math.max(charactersMin, text.length);

export class FutureEpochMessages {
  #queues = new Map<MemberId, SenderQueue>();
  #characters = 0;

  add(from: MemberId, message: ForensicsMessage): void {
    const text = JSON.stringify(message);
    const queued = this.#queues.get(from) ?? { texts: [], characters: 0 };
    this.#queues.set(from, queued);
    queued.texts.push(text);
    queued.characters += weightOf(text);
    this.#characters += weightOf(text);
    while (this.#characters > earlyMessageCharactersMax) this.#dropOne();
  }

  /** Removes and returns all messages, each member's in order. */
  drain(): readonly { readonly from: MemberId; readonly message: ForensicsMessage }[] {
    const queued = this.#queues;
    this.#queues = new Map();
    this.#characters = 0;
    return [...queued].flatMap(([from, { texts }]) =>
      texts.map((text) => ({ from, message: JSON.parse(text) as ForensicsMessage })),
    );
  }

  #dropOne(): void {
    const [from, queued] = [...this.#queues].reduce((a, b) =>
      a[1].characters >= b[1].characters ? a : b,
    );
    const weight = weightOf(queued.texts.shift() as string);
    queued.characters -= weight;
    this.#characters -= weight;
    if (queued.texts.length === 0) this.#queues.delete(from);
  }
}
