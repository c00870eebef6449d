/** What a run says about a line of the file. */
export interface LineMark {
  /** From 1. A line that the text does not have is not marked. */
  readonly line: number;
  /** `disk`: it ran, and changed the disk. */
  readonly kind: 'ran' | 'disk' | 'error';
  /** A few words at the end of the line. */
  readonly note?: string | undefined;
}
