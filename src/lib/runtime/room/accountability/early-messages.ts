/** Messages about an epoch that this tab has not entered: they may have overtaken its room config. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ForensicsMessage } from '../messages.ts';

/** All kept messages as JSON. Above this the member with the most loses its oldest, so a flood displaces only itself. */
export const earlyCharactersMax = 4_194_304;
/** What a short message counts, so that their number is bounded too. */
const charactersMin = 4_096;

interface Kept {
  /** As text: a parsed value may take ten times the memory. */
  readonly texts: string[];
  characters: number;
}

const weightOf = (text: string): number => Math.max(charactersMin, text.length);

export class EarlyMessages {
  #kept = new Map<MemberId, Kept>();
  #characters = 0;

  add(from: MemberId, message: ForensicsMessage): void {
    const text = JSON.stringify(message);
    const kept = this.#kept.get(from) ?? { texts: [], characters: 0 };
    this.#kept.set(from, kept);
    kept.texts.push(text);
    kept.characters += weightOf(text);
    this.#characters += weightOf(text);
    while (this.#characters > earlyCharactersMax) this.#dropOne();
  }

  /** Removes and returns all messages, each member's in order. */
  drain(): readonly { readonly from: MemberId; readonly message: ForensicsMessage }[] {
    const kept = this.#kept;
    this.#kept = new Map();
    this.#characters = 0;
    return [...kept].flatMap(([from, { texts }]) =>
      texts.map((text) => ({ from, message: JSON.parse(text) as ForensicsMessage })),
    );
  }

  #dropOne(): void {
    const [from, kept] = [...this.#kept].reduce((a, b) =>
      a[1].characters >= b[1].characters ? a : b,
    );
    const weight = weightOf(kept.texts.shift() as string);
    kept.characters -= weight;
    this.#characters -= weight;
    if (kept.texts.length === 0) this.#kept.delete(from);
  }
}
