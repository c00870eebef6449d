/** The one line of state or forecast that each card of the dock has. */

/** A status line. Its parts are joined in this order with spaces: `Your` `drink = tea` `waits:` `there is no leader.` */
export interface DockLine {
  readonly before?: string;
  /** A command, which is not translated. */
  readonly command?: string;
  /** The words that matter most. They are bold, and have the `tone`. */
  readonly main: string;
  readonly after?: string;
  readonly tone: 'plain' | 'ok' | 'unknown' | 'fail';
}

export function dockLineText({ before, command, main, after }: DockLine): string {
  return [before, command, main, after].filter(Boolean).join(' ');
}

/** The status line of *Write* and *My part* while the user is viewing the past. */
export const closedLine: DockLine = { main: 'Closed while you look back.', tone: 'unknown' };
