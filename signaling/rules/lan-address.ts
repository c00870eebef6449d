/** The addresses that the server reports to a page, for its invitations. */
import * as v from 'valibot';

/** The kinds of network interfaces. Those that guests are most likely to reach come first. */
export const networkKinds = ['wifi', 'physical', 'unknown', 'virtual', 'vpn', 'linkLocal'] as const;
export type NetworkKind = (typeof networkKinds)[number];

export const lanAddressSchema = v.object({
  url: v.pipe(v.string(), v.url()),
  /** The network interface, such as `wlan0`. Its further addresses are `wlan0 #2` and so on. */
  name: v.string(),
  /** Guessed from the interface's name and MAC address. `public` is the address of `--public-url`, with its path. */
  kind: v.picklist([...networkKinds, 'public']),
});
export type LanAddress = Readonly<v.InferOutput<typeof lanAddressSchema>>;

/**
 * A header of the answer to `/addresses`. It has, separated by spaces: the id in the answers of the server's loopback port,
 * that port, and with `--cert` another one for https.
 */
export const loopbackHeader = 'Synod-Loopback';

export const loopbackAnswerSchema = v.object({
  id: v.string(),
  /** Best first. */
  addresses: v.array(lanAddressSchema),
});
export type LoopbackAnswer = v.InferOutput<typeof loopbackAnswerSchema>;

/** The query parameter of a WebSocket, by which a page at `localhost` names the LAN address for its STUN server. */
export const stunHostParameter = 'stun';

const unreachableKindLabels: Partial<Record<LanAddress['kind'], string>> = {
  virtual: 'a virtual network',
  vpn: 'a VPN',
  linkLocal: 'a network without a router',
};

/** Formats a network interface for display, such as `wlan0` or `docker0, a virtual network`. */
export const describeInterface = ({ name, kind }: LanAddress): string =>
  [name, unreachableKindLabels[kind]].filter(Boolean).join(', ');

/** A warning if phones are unlikely to reach this address; otherwise empty. */
export function addressWarning({ kind }: LanAddress): string {
  const label = unreachableKindLabels[kind];
  return label ? `This address seems to belong to ${label}. Phones may not reach it.` : '';
}

/** The warning for a changed server address. Browser storage is per origin, so guests get new keys there. */
export const addressChangedText =
  'The address has changed. People who scan again come as new guests.';
