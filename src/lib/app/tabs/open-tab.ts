/** Opens a tab that asks this one for an invitation (tab-channel.ts). */

export interface OpenedTab {
  readonly ticket: string;
  /** The browser did not open it. The person may still do that, from the browser's list of blocked tabs. */
  readonly isBlocked: boolean;
}

/** Call it during a press. */
export function openTab(): OpenedTab {
  const ticket = crypto.getRandomValues(new Uint32Array(4)).join('-');
  // With `noopener`, the result would be `null` also for a tab that opens.
  const tab = window.open(`#/tabs/${ticket}`, '_blank');
  if (tab) tab.opener = null;
  return { ticket, isBlocked: tab === null };
}
