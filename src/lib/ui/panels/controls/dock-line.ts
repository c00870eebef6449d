/** The status line of a dock card, which shows the current state or a forecast. */

/** A status line. Its parts are joined in this order with spaces: `Your` `drink = tea` `waits:` `there is no leader.` */
export interface DockLine {
  readonly before?: string;
  /** A command, which is not translated. */
  readonly command?: string;
  /** The key words of the line. They are shown in bold, in the colour given by `tone`. */
  readonly main: string;
  readonly after?: string;
  readonly tone: 'plain' | 'ok' | 'unknown' | 'fail';
}

export function dockLineText({ before, command, main, after }: DockLine): string {
  return [before, command, main, after].filter(Boolean).join(' ');
}

/** The status line of *Write* and *My part* while the user is viewing the past. */
export const closedLine: DockLine = { main: 'Closed while you look back.', tone: 'unknown' };
