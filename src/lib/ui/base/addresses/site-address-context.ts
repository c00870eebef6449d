/** Gives the {@link SiteAddress} to each component that shows a link for other devices. */
import { getContext, setContext } from 'svelte';
import type { SiteAddress } from './site-address.svelte.ts';

/** A getter for the site's address. It returns `null` until the app has loaded, and always in `embed.html`. */
type SiteAddressGetter = () => SiteAddress | null;

const key = Symbol('site address');

export const setSiteAddress = (site: SiteAddressGetter): void => void setContext(key, site);

export const getSiteAddress = (): SiteAddressGetter =>
  getContext<SiteAddressGetter | undefined>(key) ?? (() => null);

/** Returns a function that makes the link for other devices to `hash`, the part of an address from `#` on. */
export function getShareUrl(): (hash: string) => string {
  const site = getSiteAddress();
  return (hash) => new URL(hash, site()?.url ?? location.href).href;
}
