/** The data types for lines, pages and the paper. They are separate, so that messages need not import the programs. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';

export const linesPerPage = 5;

/** The paper keeps only this many of its newest lines. */
export const paperLinesMax = 24;

export interface PageLine {
  /** The line's position on its page, from 1 to {@link linesPerPage}. */
  readonly number: number;
  /** The sender's fencing token; 0 if it prints without a lock. */
  readonly token: number;
}

export interface SubmittedPageLine extends PageLine {
  readonly from: MemberId;
}

export interface PaperLine extends SubmittedPageLine {
  /** The line's sequence number among all lines that have reached the printer, from 1. */
  readonly place: number;
  /** What the printer did with the line. `mixed`: it printed it on a page that somebody else had begun. */
  readonly fate: 'printed' | 'mixed' | 'refused';
}

export interface PrinterPaper {
  /** The newest lines, oldest first. */
  readonly lines: readonly PaperLine[];
  /** How many pages were begun. Each line with the number 1 begins a page. */
  readonly pages: number;
  readonly mixedPages: number;
  readonly refusedLines: number;
}
