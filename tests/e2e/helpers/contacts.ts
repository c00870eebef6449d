/** Whom the pages of a browser contact. */
import type { BrowserContext } from '@playwright/test';

/** Collects the hosts of all WebSockets, and the STUN and TURN servers of all connections. WebRTC gets none of those. */
export async function noteContacts(context: BrowserContext): Promise<ReadonlySet<string>> {
  const contacts = new Set<string>();
  await context.exposeFunction('noteContact', (address: string) => void contacts.add(address));
  await context.addInitScript(() => {
    const { noteContact } = window as unknown as { noteContact: (address: string) => void };
    window.WebSocket = class extends WebSocket {
      constructor(url: string | URL) {
        super(url);
        noteContact(new URL(url).host);
      }
    };
    window.RTCPeerConnection = class extends RTCPeerConnection {
      constructor(config: RTCConfiguration = {}) {
        super({ ...config, iceServers: [] });
        for (const { urls } of config.iceServers ?? []) noteContact(String(urls));
      }
    };
  });
  return contacts;
}
