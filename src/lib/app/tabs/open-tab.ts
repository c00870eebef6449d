/** Opens a tab that asks this one for an invitation (tab-channel.ts). */
import { tabStorage } from '#runtime/platform/site-data.ts';

export interface OpenedTab {
  readonly ticket: string;
  /** Whether the popup blocker stopped the tab. The person may still open it from the list of blocked tabs. */
  readonly isBlocked: boolean;
  /** The new tab's window; absent if the browser blocked it. */
  readonly window?: Pick<Window, 'closed'>;
}

/** The storage key of the ticket. A new tab inherits its opener's storage, and so can tell that a button opened it. */
export const ticketKey = 'synod-ticket';

/** Opens a tab with a new ticket. Call it during a user gesture, or the browser blocks the pop-up. */
export function openTab(): OpenedTab {
  const ticket = crypto.getRandomValues(new Uint32Array(4)).join('-');
  tabStorage.set(ticketKey, ticket);
  // Do not pass `noopener`: `window.open` would then always return `null`, which looks like a blocked pop-up.
  const tab = window.open(`#/tabs/${ticket}`, '_blank');
  if (!tab) return { ticket, isBlocked: true };
  tab.opener = null;
  return { ticket, isBlocked: false, window: tab };
}
