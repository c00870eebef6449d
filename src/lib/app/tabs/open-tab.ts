/** Opens a tab that asks this one for an invitation (tab-channel.ts). */
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { openBroadcastChannel, tabStorage } from '#runtime/platform/site-data.ts';

export interface OpenedTab {
  readonly ticket: string;
  /** Whether the popup blocker stopped the tab. The person may still open it from the list of blocked tabs. */
  readonly isBlocked: boolean;
  /** The new tab's window; absent if the browser blocked it. */
  readonly window?: Pick<Window, 'closed'>;
}

/** The storage key of the ticket. A new tab inherits its opener's storage, and so can tell that a button opened it. */
export const ticketKey = 'synod-ticket';

/** The storage key by which a page tells the next page of its tab that it has made `ticket`. */
const madeKeyOf = (ticket: string): string => `synod-made/${ticket}`;

/** The name of the channel on which the tab with `ticket` pings its opener. */
export const pingChannelOf = (ticket: string): string => `synod-opener/${ticket}`;

/** Answers the pings of the tab with `ticket`. It needs no app, so a page that is still loading answers too. */
export function answerPings(openChannel: PagePlatform['openChannel'], ticket: string): void {
  const channel = openChannel(pingChannelOf(ticket));
  if (channel) channel.onmessage = () => channel.postMessage('pong');
}

/** Whether an earlier page of this tab made `ticket`. If it is in the address, `window.open` has replaced that page. */
export const isOwnTicket = (ticket: string): boolean => tabStorage.get(madeKeyOf(ticket)) !== null;

/** Opens a tab with a new ticket. Call it during a user gesture, or the browser blocks the pop-up. */
export function openTab(): OpenedTab {
  const ticket = crypto.getRandomValues(new Uint32Array(4)).join('-');
  tabStorage.set(ticketKey, ticket);
  // Store this only when the page ends, so that the new tab cannot inherit it. The router reloads for a foreign address.
  addEventListener('pagehide', () => tabStorage.set(madeKeyOf(ticket), 'yes'));
  answerPings(openBroadcastChannel, ticket);
  // Do not pass `noopener`: `window.open` would then always return `null`, which looks like a blocked pop-up.
  const tab = window.open(`#/tabs/${ticket}`, '_blank');
  // A browser inside an app may return this window, and begin to load the address here.
  if (!tab || tab === window) return { ticket, isBlocked: true };
  tab.opener = null;
  return { ticket, isBlocked: false, window: tab };
}
