/** An annotation that a run adds to one line in the editor. */
export interface LineMark {
  /** The line number, from 1. A mark beyond the end of the text is ignored. */
  readonly line: number;
  /**
   * `changed`: the line changed a variable. `deciding`: the failure depends most on this line. `untested`: some of its
   * code never ran during a whole check.
   */
  readonly kind: 'untested' | 'ran' | 'changed' | 'deciding' | 'error';
  /** A short note that the editor shows at the end of the line. */
  readonly note?: string | undefined;
}
