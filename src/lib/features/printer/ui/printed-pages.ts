/** The printer's paper, cut into sheets that stand side by side. A line that the printer has refused is on none of them. */
import { linesPerPage } from '#features/printer/program/paper.ts';
import type { ScenePrintout } from '#features/printer/panel-schema.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import { largest, nameWidthOf } from '#ui/cluster/scene/sizes.ts';

export type PrintedLine = ScenePrintout['lines'][number];

export interface PrintedSheet {
  /** The number of the page that this sheet belongs to, from 1. */
  readonly page: number;
  /** The state of the sheet's whole page; `null` if the page may still continue, or its first lines were dropped. */
  readonly state: 'clean' | 'mixed' | 'unfinished' | null;
  /** Whether this sheet continues the page of the previous sheet. */
  readonly isContinued: boolean;
  readonly lines: readonly PrintedLine[];
}

/** A sheet holds one page, plus two lines that another sender has mixed into it. */
const sheetLinesMax = linesPerPage + 2;
/** The minimum width of a sheet, in em. Even without tickets, its heading must fit. */
const columnWidthMin = 8.6;

const isRefused = ({ fate }: PrintedLine): boolean => fate === 'refused';
const beginsPage = ({ number }: PrintedLine): boolean => number === 1;

function pageStateOf(lines: readonly PrintedLine[], isLast: boolean): PrintedSheet['state'] {
  if (lines.some(({ fate }) => fate === 'mixed')) return 'mixed';
  if (!lines.some(beginsPage)) return null;
  if (lines.length >= linesPerPage) return 'clean';
  return isLast ? null : 'unfinished';
}

/** Splits the accepted lines into sheets, oldest first. */
export function printedSheetsOf({ lines, pages }: ScenePrintout): readonly PrintedSheet[] {
  const printed = lines.filter((line) => !isRefused(line));
  const byPage = new Map<number, PrintedLine[]>();
  let page = pages - printed.filter(beginsPage).length;
  for (const line of printed) {
    if (beginsPage(line)) page++;
    const shown = Math.max(1, page);
    byPage.set(shown, [...(byPage.get(shown) ?? []), line]);
  }
  return [...byPage].flatMap(([number, all]) =>
    Array.from({ length: Math.ceil(all.length / sheetLinesMax) }, (_, i) => ({
      page: number,
      state: pageStateOf(all, number >= pages),
      isContinued: i > 0,
      lines: all.slice(i * sheetLinesMax, (i + 1) * sheetLinesMax),
    })),
  );
}

/** The newest sheets and refused lines. Each column has `rows` lines, and is at least `columnWidth` em wide. */
export function layoutPaper(paper: ScenePrintout) {
  // The panel animates refused lines by their `place`. It must be unique, and another tab has chosen it.
  const refusedByPlace = new Map(paper.lines.filter(isRefused).map((line) => [line.place, line]));
  const refused = [...refusedByPlace.values()].slice(-linesPerPage);
  // Lines with tickets are longer, so fewer columns fit. The refused lines take one.
  const columnsMax = paper.lines.some(({ token }) => token > 0) ? 3 : 4;
  const sheets = printedSheetsOf(paper).slice(Number(refused.length > 0) - columnsMax);
  const widths = paper.lines.map(
    ({ name, token }) => nameWidthOf(name) + textWidthOf(token > 0 ? 'line 1 ticket 1' : 'line 1'),
  );
  return {
    sheets,
    refused,
    rows: largest([linesPerPage, ...sheets.map(({ lines }) => lines.length)]),
    columnWidth: largest([columnWidthMin, ...widths.map((width) => width + 0.6)]),
  };
}

const describeLine = ({ name, number, token }: PrintedLine): string =>
  `line ${number} of ${name}${token > 0 ? `, ticket ${token}` : ''}`;

/** Describes the sheets and the refused lines for screen readers. */
export const describePrintedPages = (paper: ScenePrintout): readonly string[] => [
  ...printedSheetsOf(paper).map(
    ({ page, state, lines }) =>
      `Page ${page}${state ? `, ${state}` : ''}: ${lines.map(describeLine).join('; ')}.`,
  ),
  ...paper.lines.filter(isRefused).map((line) => `Refused: ${describeLine(line)}.`),
];
