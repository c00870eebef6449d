/** Edits a script from its start to its end. Each position is an offset in the original, at or after the previous one. */
export class ScriptEditor {
  readonly #original: string;
  readonly #parts: string[] = [];
  #copied = 0;

  constructor(original: string) {
    this.#original = original;
  }

  insert(at: number, text: string): void {
    if (text !== '') this.replace(at, at, text);
  }

  replace(start: number, end: number, text: string): void {
    this.#parts.push(this.#original.slice(this.#copied, start), text);
    this.#copied = end;
  }

  finish(): string {
    return this.#parts.join('') + this.#original.slice(this.#copied);
  }
}
