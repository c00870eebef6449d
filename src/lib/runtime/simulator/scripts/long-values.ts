/** Expands a script's short values to long texts, with the length that its world defines. */
import {
  isAdminCommand,
  type Command,
  mapCommandTexts,
} from '#protocols/shared/contract/service/commands.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import { SeededRandom } from '../random.ts';

/** Lengths are halved up to this many times, so most texts are short. */
const halvingsMax = 14;
/** How many keys get values of maximum length. With the workload's keys, they just fit the store's size limit. */
const longKeys = 24;

export class LongValueGenerator {
  readonly #seed: number;
  readonly #charactersMax: number;
  #long = 0;

  constructor({ seed, charactersMax }: ScriptWorld) {
    this.#seed = seed;
    this.#charactersMax = charactersMax;
  }

  /** Returns the command with its short values padded to their full length. */
  commandOf(command: Command): Command {
    if (this.#charactersMax === 0 || isAdminCommand(command)) return command;
    return mapCommandTexts(command, (text, holds) =>
      holds === 'value' ? this.#textOf(text) : text,
    );
  }

  /** Returns the next `put` with a value of maximum length. */
  long(): Command {
    const number = ++this.#long;
    const value = `text ${number}`.padEnd(this.#charactersMax, '.');
    return { op: 'put', key: `text ${number % longKeys}`, value };
  }

  /** Pads `value` to a random length. Equal values give equal texts, so that a compare-and-swap still works. */
  #textOf(value: string): string {
    const random = new SeededRandom(this.#seed, `text/${value}`);
    return value.padEnd(this.#charactersMax >> random.between(0, halvingsMax), '.');
  }
}
