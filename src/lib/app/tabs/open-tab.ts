/** Opens a tab that asks this one for an invitation (tab-channel.ts). */
import { tabStorage } from '#runtime/tab/storage/site-data.ts';

export interface OpenedTab {
  readonly ticket: string;
  /** The browser did not open it. The person may still do that, from the browser's list of blocked tabs. */
  readonly isBlocked: boolean;
  /** Absent if it is blocked. */
  readonly window?: Pick<Window, 'closed'>;
}

/** A new tab starts with a copy of its opener's storage. It finds its ticket under this key if a press has opened it. */
export const ticketKey = 'synod-ticket';

/** Call it during a press. */
export function openTab(): OpenedTab {
  const ticket = crypto.getRandomValues(new Uint32Array(4)).join('-');
  tabStorage.set(ticketKey, ticket);
  // With `noopener`, the result would be `null` also for a tab that opens.
  const tab = window.open(`#/tabs/${ticket}`, '_blank');
  if (!tab) return { ticket, isBlocked: true };
  tab.opener = null;
  return { ticket, isBlocked: false, window: tab };
}
