/** The printer: the resource that the lock protects. It accepts lines without asking the cluster (LK9 to LK11). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  paperLinesMax,
  type PrinterPaper,
  type PaperLine,
  type SubmittedPageLine,
} from './paper.ts';
import type { LockRules } from './rules.ts';

/** All that a printer must store before it shows a line. */
export interface PrinterState {
  /** The highest fencing token that the printer knows; `null` until it has read the lock (LK11). */
  readonly highest: number | null;
  readonly paper: PrinterPaper;
  /** The page in the printer: who began it with which token, and whether it is mixed. */
  readonly page: {
    readonly from: MemberId;
    readonly token: number;
    readonly isMixed: boolean;
  } | null;
}

export const initialPrinterState: PrinterState = {
  highest: null,
  paper: { lines: [], pages: 0, mixedPages: 0, refusedLines: 0 },
  page: null,
};

/**
 * The printer after `line` has reached it.
 *
 * @param fence the rule that decides on its token; `null` without fencing
 */
export function applyLineToPrinter(
  state: PrinterState & { readonly highest: number },
  line: SubmittedPageLine,
  fence: LockRules['passesFence'] | null,
): PrinterState {
  const { paper, page } = state;
  const linesWith = (fate: PaperLine['fate']): readonly PaperLine[] => {
    const place = (paper.lines.at(-1)?.place ?? 0) + 1;
    return [...paper.lines, { ...line, place, fate }].slice(-paperLinesMax);
  };
  if (fence && !fence(line.token, state.highest)) {
    const refusedLines = paper.refusedLines + 1;
    return { ...state, paper: { ...paper, lines: linesWith('refused'), refusedLines } };
  }
  const { from, token } = line;
  const highest = Math.max(state.highest, token);
  if (!page || line.number === 1) {
    const begun = { ...paper, lines: linesWith('printed'), pages: paper.pages + 1 };
    return { highest, paper: begun, page: { from, token, isMixed: false } };
  }
  if (page.from === from && page.token === token) {
    return { highest, paper: { ...paper, lines: linesWith('printed') }, page };
  }
  const mixedPages = paper.mixedPages + (page.isMixed ? 0 : 1);
  const mixed = { ...paper, lines: linesWith('mixed'), mixedPages };
  return { highest, paper: mixed, page: { ...page, isMixed: true } };
}
