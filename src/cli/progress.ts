/** Shows progress. A terminal gets one line that updates in place; a pipe or a file gets a new line every few seconds. */

/** The part of `process.stderr` that progress needs. */
export interface ProgressStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

const tickMs = 1_000;
const plainEveryMs = 5_000;
const eraseLine = '\r\x1b[K';

export class ProgressLine {
  readonly #stream: ProgressStream;
  readonly #startedAt = Date.now();
  #text = '';
  /** The progress line that the terminal shows now. */
  #drawn = '';
  #lastPlain = { text: '', at: this.#startedAt };
  #timer: NodeJS.Timeout | undefined;

  constructor(stream: ProgressStream) {
    this.#stream = stream;
  }

  /** Sets the text and renders it synchronously, so it also works in a loop that blocks the event loop. */
  update(text: string): void {
    this.#text = text;
    this.#timer ??= setInterval(() => this.#render(), tickMs).unref();
    this.#render();
  }

  /** Erases the progress line, lets `write` print whole lines, and draws the progress line again below them. */
  interrupt(write: () => void): void {
    this.#draw('');
    write();
    if (this.#stream.isTTY) this.#render();
  }

  /** Removes the progress line. */
  end(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#text = '';
    this.#draw('');
  }

  #render(): void {
    const text = this.#text;
    if (text === '') return;
    const now = Date.now();
    const line = `[${Math.floor((now - this.#startedAt) / 1_000)} s] ${text}`;
    // Truncate to the terminal's width, because a wrapped line could not be erased later.
    if (this.#stream.isTTY) return this.#draw(line.slice(0, (this.#stream.columns || 80) - 1));
    if (text === this.#lastPlain.text || now - this.#lastPlain.at < plainEveryMs) return;
    this.#lastPlain = { text, at: now };
    this.#stream.write(`${line}\n`);
  }

  #draw(line: string): void {
    if (line !== this.#drawn) this.#stream.write(eraseLine + line);
    this.#drawn = line;
  }
}
