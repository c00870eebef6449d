/**
 * Ranks this machine's addresses by how likely phones are to reach them. Node does not report an interface's type, so
 * we guess it from its name and MAC address. The default route only breaks ties, because a VPN often owns it.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4 } from 'node:net';
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import { networkKinds, type LanAddress, type NetworkKind } from '../rules/lan-address.ts';

/** Interface kinds by name; the first match wins. Linux and macOS use short prefixes, Windows product names. */
const kindsByName: readonly (readonly [RegExp, NetworkKind])[] = [
  [/^(u?tun|tap|wg|ppp|ipsec|zt|feth|gpd|cscotun)/i, 'vpn'],
  [/vpn|wireguard|tailscale|zerotier|nordlynx|mullvad|proton|warp|hamachi/i, 'vpn'],
  [
    /^(br-|bridge\d{3}|veth|virbr|vnet|vnic|vmenet|lx[cd]|incus|mpqemu|cni|flannel|cali)/i,
    'virtual',
  ],
  [/docker|podman|vmnet|vmware|vbox|virtualbox|wsl|hyper-v|loopback/i, 'virtual'],
  [/^(wl|wi-?fi|wireless)/i, 'wifi'],
  // macOS calls its Wi-Fi `en0` or `en1`.
  [/^(en|eth|em\d|usb|bond|br\d)/i, 'physical'],
];

/** Interface kinds by MAC prefix. Names are not enough: Windows often says `Ethernet 2`, and WSL says `eth0`. */
const kindsByMac: readonly (readonly [RegExp, NetworkKind])[] = [
  // The MAC prefixes of the VPN adapters of TAP-Windows, Cisco, Fortinet and GlobalProtect.
  [/^(00:ff|00:05:9a|00:09:0f|02:50:41)/, 'vpn'],
  // The MAC prefixes of Hyper-V, and of the host adapters of VirtualBox and VMware.
  [/^(00:15:5d|0a:00:27|00:50:56:c0)/, 'virtual'],
];

const linkLocalIpv4 = /^169\.254\./;

function kindOf(name: string, { address, mac, netmask }: NetworkInterfaceInfo): NetworkKind {
  if (linkLocalIpv4.test(address)) return 'linkLocal';
  const known =
    kindsByMac.find(([pattern]) => pattern.test(mac)) ??
    kindsByName.find(([pattern]) => pattern.test(name));
  if (known) return known[1];
  // A VPN tunnel can have any name, but it usually has no MAC address, or a /32 netmask.
  return mac === '00:00:00:00:00:00' || netmask === '255.255.255.255' ? 'vpn' : 'unknown';
}

export interface InterfaceAddress {
  readonly address: string;
  readonly name: string;
  readonly kind: NetworkKind;
}

/** On an IPv6-only network, a system translates IPv4 for its own programs. No other device reaches 192.0.0.0/29 (RFC 7335). */
const translatorAddress = /^192\.0\.0\.[0-7]$/;
/** A link-local IPv6 address needs a zone, which browsers do not accept in a URL. */
const linkLocalIpv6 = /^fe[89ab]/i;

/** The addresses of one interface that an invitation can have. IPv6 is long to type, so it only replaces a missing IPv4. */
function usableAddressesOf(infos: readonly NetworkInterfaceInfo[]): NetworkInterfaceInfo[] {
  const usable = infos.filter(
    ({ address, internal }) =>
      !internal && !translatorAddress.test(address) && !linkLocalIpv6.test(address),
  );
  const ipv4 = usable.filter(({ family }) => family === 'IPv4');
  if (ipv4.some(({ address }) => !linkLocalIpv4.test(address))) return ipv4;
  return [...usable.filter(({ family }) => family === 'IPv6').slice(0, 1), ...ipv4];
}

/** @param routed the source address of the default route; `null` without one */
export function rankAddresses(
  interfaces: ReturnType<typeof networkInterfaces>,
  routed: string | null,
): InterfaceAddress[] {
  const all = Object.entries(interfaces).flatMap(([name, infos = []]) =>
    usableAddressesOf(infos).map((info, i) => ({
      address: info.address,
      name: i === 0 ? name : `${name} #${i + 1}`,
      kind: kindOf(name, info),
    })),
  );
  return all.toSorted(
    (a, b) =>
      networkKinds.indexOf(a.kind) - networkKinds.indexOf(b.kind) ||
      Number(isIPv4(b.address)) - Number(isIPv4(a.address)) ||
      Number(b.address === routed) - Number(a.address === routed),
  );
}

/** Reserved for documentation (RFC 5737), so only the default route leads there. */
const routeProbeAddress = '203.0.113.1';

/** Finds the source address of the default route. Connecting a UDP socket selects a route, but sends nothing. */
async function findRoutedAddress(): Promise<string | null> {
  const socket = createSocket('udp4');
  try {
    socket.connect(9, routeProbeAddress);
    await once(socket, 'connect');
    return socket.address().address;
  } catch {
    return null;
  } finally {
    socket.close();
  }
}

export const isWildcardHost = (host: string): boolean => ['0.0.0.0', '::'].includes(host);

export const isLoopbackHost = (host: string): boolean =>
  ['localhost', '127.0.0.1', '::1'].includes(host);

/** Where others reach a server that listens at `host`, best first. Empty if only this machine can connect. */
export async function findAddresses(host = '::'): Promise<InterfaceAddress[]> {
  if (isLoopbackHost(host)) return [];
  if (!isWildcardHost(host)) return [{ address: host, name: '--host', kind: 'unknown' }];
  const ranked = rankAddresses(networkInterfaces(), await findRoutedAddress());
  return isIPv4(host) ? ranked.filter(({ address }) => isIPv4(address)) : ranked;
}

/** The name by which this machine reaches a server that listens at `host`. */
export const localNameOf = (host = '::'): string => (isWildcardHost(host) ? 'localhost' : host);

export const serverUrlOf = (scheme: string, name: string, port: number): string =>
  `${scheme}://${name.includes(':') ? `[${name}]` : name}:${port}/`;

export const lanAddressesOf = (
  addresses: readonly InterfaceAddress[],
  scheme: string,
  port: number,
): LanAddress[] =>
  addresses.map(({ address, name, kind }) => ({
    url: serverUrlOf(scheme, address, port),
    name,
    kind,
  }));

/** The polling interval for network addresses, since Node has no event for a change of network. */
const refreshMs = 3_000;

export interface AddressWatcher {
  /** The latest result of {@link findAddresses}. */
  current: readonly InterfaceAddress[];
  /** Called when another address has become the best, or none is left. */
  onChange: () => void;
}

/** Polls this machine's network addresses for changes until the process exits. */
export async function watchAddresses(host: string | undefined): Promise<AddressWatcher> {
  const watcher: AddressWatcher = { current: await findAddresses(host), onChange: () => undefined };
  const refresh = async (): Promise<void> => {
    const [before] = watcher.current;
    watcher.current = await findAddresses(host);
    if (watcher.current[0]?.address !== before?.address) watcher.onChange();
  };
  setInterval(() => void refresh(), refreshMs).unref();
  return watcher;
}
