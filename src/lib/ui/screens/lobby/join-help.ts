/** What a facilitator can try if nobody arrives. */
import { presentGuestNames } from './lobby-text.ts';
import type { LobbyView } from './lobby-view.ts';

/** Whether the room is open to newcomers, and its facilitator is still alone. */
export function awaitsFirstGuest(view: Pick<LobbyView, 'header' | 'members' | 'hall'>): boolean {
  const { facilitator, locked, group } = view.header;
  return facilitator && !locked && !group && presentGuestNames(view).length === 0;
}

/** Matches hosts that are probably reachable only in the local network. Plain http is treated as local too. */
const localHost = /^[\d.]+$|^\[|^localhost$|\.local$/;

/** Hints on why phones cannot open `inviteUrl`, with the most common cause first. */
export function joinHintsFor(inviteUrl: string): readonly string[] {
  const { protocol, hostname, port } = new URL(inviteUrl);
  if (protocol === 'https:' && !localHost.test(hostname)) {
    return [
      'A guest Wi-Fi may ask people to sign in first.',
      'If a firewall blocks this site, try mobile data or a phone’s hotspot.',
    ];
  }
  const defaultPort = protocol === 'https:' ? 443 : 80;
  return [
    'Phones must be on the same network as the computer that runs Synod.',
    `Its firewall must allow port ${port || defaultPort}. A VPN can block it too.`,
    'Some Wi-Fi networks isolate their clients. Then put all devices on a phone’s hotspot.',
    'Or use a hosted Synod, on the internet.',
  ];
}
