/** The page's side of the service worker (`src/service-worker.ts`), which keeps a copy of Synod in the browser. */
import { buildVersion, siteVersion } from './version.ts';

/** The delay before the offline copy is downloaded, so that the page loads its own files first. */
const pauseMs = 2_000;
/** A longer delay with jitter for rooms: a whole hall opens the link at once, and needs the Wi-Fi to join. */
const hallPauseMs = { min: 15_000, spread: 30_000 };
/** Chromium stops a service worker after 30 s without an event. */
const keepAliveMs = 10_000;

let timer: ReturnType<typeof setTimeout> | undefined;

/** Schedules the download of this version's offline copy, if it is missing. It needs https and browser storage. */
export function scheduleOfflineCopy(): void {
  if (import.meta.env.DEV) return;
  const isInHall = location.hash.startsWith('#/r/');
  const pause = isInHall ? hallPauseMs.min + Math.random() * hallPauseMs.spread : pauseMs;
  timer = setTimeout(() => void register().catch(() => undefined), pause);
}

/** Cancels the offline copy unless it has begun. Hundreds of downloads would saturate a hall's Wi-Fi. */
export function skipOfflineCopy(): void {
  clearTimeout(timer);
}

async function register(): Promise<void> {
  // Register only if the site still serves this version: an outdated tab must not disturb a newer offline copy.
  if (!navigator.serviceWorker || (await siteVersion()) !== 'same') return;
  // The version is in the URL, not in the script. A changed script would let the browser start a download at any time.
  const script = `service-worker.js?${new URLSearchParams({ version: buildVersion })}`;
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
  skipOfflineCopy();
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
