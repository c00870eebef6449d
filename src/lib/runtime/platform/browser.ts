/** The platform of a browser's page. */
import {
  browserStorage,
  isReloaded,
  openBroadcastChannel,
  reloadWithTabStorage,
  tabStorage,
  unsavedWork,
} from './site-data.ts';
import { fetchCode, prefetchCode } from '#runtime/version/prefetch.ts';
import { browserThreadPlatform } from './browser-thread.ts';
import type { PagePlatform, Socket, SocketEvents, TabEvent } from './platform.ts';
import { gzip } from './gzip.ts';

/** Parts of `navigator` that an insecure context or some browsers lack, whatever the DOM types say. */
interface OptionalParts {
  readonly locks?: LockManager;
  readonly storage?: StorageManager;
  /** Chromium's Network Information. `type` is known on phones. */
  readonly connection?: EventTarget & { readonly type?: string };
}

const optional = (): OptionalParts => navigator;

export const browserPagePlatform: PagePlatform = {
  ...browserThreadPlatform,
  browserStorage,
  tabStorage,
  unsavedWork,
  locks: () => optional().locks ?? null,
  openChannel: openBroadcastChannel,
  openSocket,
  fetch: (url, timeoutMs) => fetch(url, { signal: AbortSignal.timeout(timeoutMs) }),
  isFromSynodServer: () => document.querySelector('meta[name="synod-server"]') !== null,
  fetchCode,
  prefetchCode,
  href: () => location.href,
  isReloaded,
  reload: reloadWithTabStorage,
  userAgent: () => navigator.userAgent,
  isHidden: () => document.hidden,
  isOnline: () => navigator.onLine,
  onTabEvent,
  gzip,
  persistStorage: () => askStorage((storage) => storage.persist()),
};

/** Whether the browser has granted persistent storage. This check never prompts the user. */
export const isStoragePersisted = (): Promise<boolean> =>
  askStorage((storage) => storage.persisted());

async function askStorage(ask: (storage: StorageManager) => Promise<boolean>): Promise<boolean> {
  try {
    const { storage } = optional();
    return storage ? await ask(storage) : false;
  } catch {
    return false;
  }
}

function openSocket(url: string, events: SocketEvents): Socket {
  const socket = new WebSocket(url);
  socket.binaryType = 'arraybuffer';
  socket.onmessage = ({ data }: MessageEvent<unknown>) => events.message(data);
  socket.onclose = ({ code }) => events.close(code);
  // Errors need no handling, because a `close` event always follows.
  socket.onerror = () => undefined;
  return {
    send(message) {
      // A closing socket drops the message too, but Chromium also logs an error.
      if (socket.readyState < WebSocket.CLOSING) socket.send(message);
    },
    close() {
      socket.onmessage = socket.onclose = null;
      socket.close();
    },
  };
}

function onTabEvent(listener: (event: TabEvent) => void): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  const onVisibility = (): void => listener({ type: document.hidden ? 'hidden' : 'visible' });
  document.addEventListener('visibilitychange', onVisibility, { signal });
  for (const type of ['freeze', 'resume'] as const) {
    document.addEventListener(type, () => listener({ type }), { signal });
  }
  for (const type of ['online', 'offline', 'pagehide'] as const) {
    window.addEventListener(type, () => listener({ type }), { signal });
  }
  const onShow = ({ persisted }: PageTransitionEvent): void =>
    listener({ type: 'pageshow', kept: persisted });
  window.addEventListener('pageshow', onShow, { signal });
  onNetworkChange(() => listener({ type: 'network' }), signal);
  return () => listening.abort();
}

/** Calls `changed` when the network type changes. The browser's event also fires for speed estimates; we ignore those. */
function onNetworkChange(changed: () => void, signal: AbortSignal): void {
  const { connection } = optional();
  let type = connection?.type;
  const onChange = (): void => {
    const before = type;
    type = connection?.type;
    if (before !== undefined && type !== before && type !== 'none' && before !== 'none') changed();
  };
  connection?.addEventListener('change', onChange, { signal });
}
