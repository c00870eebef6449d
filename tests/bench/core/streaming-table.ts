/** A table that is printed row by row, while later rows are still measured. */
import type { ResultRow } from './measure.ts';

/** Later cells are often longer than the first ones. */
const textWidthMin = 16;
const figureWidthMin = 6;

const isText = (cell: ResultRow[string]): boolean =>
  Number.isNaN(Number(cell)) && !Number.isNaN(cell);

export class StreamingTable {
  readonly #columns = new Map<string, { width: number; isText: boolean }>();

  /** The lines for `row`. The head comes first, and again if `row` needs more columns or wider ones. */
  linesOf(row: ResultRow): string[] {
    const headBefore = this.#line((name) => name);
    for (const [name, cell] of Object.entries(row)) {
      const column = this.#columns.get(name) ?? {
        width: Math.max(name.length, isText(cell) ? textWidthMin : figureWidthMin),
        isText: isText(cell),
      };
      this.#columns.set(name, { ...column, width: Math.max(column.width, `${cell}`.length) });
    }
    const head = this.#line((name) => name);
    const line = this.#line((name) => `${row[name] ?? ''}`);
    return head === headBefore ? [line] : [head, line];
  }

  #line(textOf: (name: string) => string): string {
    const cells = [...this.#columns].map(([name, column]) =>
      column.isText ? textOf(name).padEnd(column.width) : textOf(name).padStart(column.width),
    );
    return `  ${cells.join('  ')}`.trimEnd();
  }
}
