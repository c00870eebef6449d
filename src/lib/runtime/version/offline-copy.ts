/** The page's side of the service worker (`src/service-worker.ts`), which keeps a copy of Synod in the browser. */
import { copyPauseLock, untilCopyMayRun } from './copy-pause.ts';
import { buildVersion, siteVersion } from './version.ts';

/** How long nothing else must have waited before the copy begins. */
const pauseMs = 2_000;
/** Chromium stops a service worker after 30 s without an event. */
const keepAliveMs = 10_000;
/** The version is in the URL, not in the script. A changed script would let the browser start a download at any time. */
const script = `service-worker.js?${new URLSearchParams({ version: buildVersion })}`;
const guestFlag = '&guest';

let schedule: AbortController | null = null;
/** Whether this page has asked a service worker for the copy. */
let hasBegun = false;

/**
 * Downloads this version's offline copy, if it is missing, once no tab pauses it. It needs https and browser storage.
 * Returns a function that cancels this, unless the download has begun.
 */
export function scheduleOfflineCopy(): () => void {
  const own = (schedule = new AbortController());
  if (!import.meta.env.DEV) registerWhenQuiet(own.signal).catch(() => undefined);
  return () => own.abort();
}

/**
 * Lets the service worker keep the files that this browser loads from now on, and download no others. A room needs them
 * after its server has gone, and the HTTP cache may drop them. A whole copy stays as it is. Never rejects.
 */
export async function keepGuestFiles(): Promise<void> {
  if (import.meta.env.DEV) return;
  try {
    const known = await navigator.serviceWorker.getRegistration();
    const worker = known?.installing ?? known?.waiting ?? known?.active;
    if (worker && !worker.scriptURL.endsWith(guestFlag)) return;
    const registration = await navigator.serviceWorker.register(script + guestFlag);
    registration.active?.postMessage(buildVersion);
  } catch {
    // Without a service worker, as over plain http, only the HTTP cache keeps the files.
  }
}

/** Pauses the download, whichever tab has begun it. Returns a function that ends this pause. */
export function pauseOfflineCopy(): () => void {
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  // Over plain http there are no locks, and there is no copy.
  navigator.locks?.request(copyPauseLock, { mode: 'shared' }, () => resumed).catch(() => undefined);
  return resume;
}

/** Like {@link pauseOfflineCopy}, but only if this page has begun the download. */
export const pauseOwnOfflineCopy = (): (() => void) | undefined =>
  hasBegun ? pauseOfflineCopy() : undefined;

async function registerWhenQuiet(signal: AbortSignal): Promise<void> {
  await untilCopyMayRun(signal);
  await new Promise((resolve) => setTimeout(resolve, pauseMs));
  await untilCopyMayRun(signal);
  // A browser gives up an installation that was paused for long, so register again until the copy is complete.
  if (!hasBegun || !navigator.serviceWorker.controller?.scriptURL.endsWith(script))
    await register();
}

async function register(): Promise<void> {
  // Register only if the site still serves this version: an outdated tab must not disturb a newer offline copy.
  if (!navigator.serviceWorker || (await siteVersion()) !== 'same') return;
  hasBegun = true;
  const registration = await navigator.serviceWorker.register(script);
  registration.active?.postMessage(buildVersion);
  keepAliveUntilActive(registration);
}

/**
 * While tabs fetch files, a new worker can wait minutes for the old one. If Chromium stops it meanwhile, the open tabs
 * bypass it when it has taken over, and so lose their copy.
 */
export function keepAliveUntilActive(registration: ServiceWorkerRegistration): void {
  const interval = setInterval(() => {
    if (registration.waiting) registration.waiting.postMessage('keep-alive');
    else if (!registration.installing) clearInterval(interval);
  }, keepAliveMs);
}

/** Deletes the offline copy. Keeps it if the site is unreachable, because the page could not be reopened. Never rejects. */
export async function forgetOfflineCopy(): Promise<void> {
  schedule?.abort();
  try {
    // Check the scope, so as not to remove the service worker of another site on this origin.
    const scope = new URL('.', location.href).href;
    const registration = await navigator.serviceWorker.getRegistration();
    if (registration?.scope !== scope || (await siteVersion()) === 'unreachable') return;
    await registration.unregister();
    for (const name of await caches.keys()) {
      if (name.startsWith(`${scope} `)) await caches.delete(name);
    }
  } catch {
    // A browser that denies access to service workers or caches has no copy to delete.
  }
}
