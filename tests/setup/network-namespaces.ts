/**
 * Simulates several machines on this one: Linux network namespaces on one bridge, like phones on one Wi-Fi. Their
 * browsers reach our server at a LAN address over plain http, which is no secure context. As in many conference
 * networks, there is no multicast between the machines.
 *
 * This machine gets no new address for this. Whenever an address changes, every Chromium on this machine drops its
 * waiting requests, also those of other tests.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';

export interface NamespaceNetwork {
  /** The address of this machine for the others. */
  readonly hostAddress: string;
  readonly machines: readonly NamespaceMachine[];
  /** Turns client isolation on or off: with it, the machines only reach this one, not each other. */
  isolate(isolated: boolean): void;
  remove(): void;
}

/** Chromium looks for network changes for two seconds after its start, and then drops requests. Wait for this first. */
export const waitForNetworkSettle = (): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, 2_500));

export interface NamespaceMachine {
  /** Path of a program that starts `executable` on that machine with the given arguments. */
  wrap(executable: string): string;
}

/** Like {@link ip}, but throws on an error. */
function mustIp(command: string): void {
  const problem = ip(command);
  if (problem !== null) throw new Error(problem);
}

/** Runs `ip` with space-separated arguments. Returns the error, or `null`. */
function ip(command: string): string | null {
  const { status, stderr, error } = spawnSync('ip', command.split(' '), { encoding: 'utf8' });
  if (status === 0) return null;
  return `ip ${command}: ${error?.message ?? stderr.trim()}`;
}

const upMsMax = 5_000;
const pollMs = 50;

/** Waits until a link is up; the kernel may report this up to a second late. */
function awaitUp(command: string): void {
  const idle = new Int32Array(new SharedArrayBuffer(4));
  for (let waited = 0; waited < upMsMax; waited += pollMs) {
    const { stdout } = spawnSync('ip', command.split(' '), { encoding: 'utf8' });
    if (stdout.includes('state UP')) return;
    Atomics.wait(idle, 0, 0, pollMs);
  }
  throw new Error(`ip ${command}: it does not come up`);
}

/** An existing address of this machine on any network. */
function ownAddress(): string | undefined {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address;
}

let networks = 0;

/** Creates a network of `count` machines and this one; returns a string with the reason if that is impossible. */
export function createNamespaceNetwork(count: number): NamespaceNetwork | string {
  const hostAddress = ownAddress();
  if (hostAddress === undefined) return 'this machine has no address on any network';
  // Linux limits the names of interfaces to 15 characters.
  const id = `${process.pid % 100_000}${networks++ % 10}`;
  const bridge = `synb${id}`;
  const net = `10.${200 + (process.pid % 50)}.${(process.pid + networks) % 250}`;
  const ends = Array.from({ length: count }, (_, i) => ({
    name: `synod${id}-${i}`,
    near: `synh${id}-${i}`,
    far: `synn${id}-${i}`,
    address: `${net}.${i + 2}`,
  }));
  const folder = mkdtempSync(join(tmpdir(), 'synod-netns-'));
  const remove = (): void => {
    for (const { name, near } of ends) {
      // The veth pair disappears together with the namespace of its other end.
      ip(`netns delete ${name}`);
      ip(`link delete ${near}`);
    }
    ip(`link delete ${bridge}`);
    rmSync(folder, { recursive: true, force: true });
  };
  const steps = [
    `link add ${bridge} type bridge`,
    `link set ${bridge} addrgenmode none`,
    `link set ${bridge} up`,
    `route add ${net}.0/24 dev ${bridge}`,
    ...ends.flatMap(({ name, near, far, address }) => [
      `netns add ${name}`,
      `link add ${near} type veth peer name ${far} netns ${name}`,
      `link set ${near} addrgenmode none`,
      `link set ${near} master ${bridge}`,
      `link set dev ${near} type bridge_slave mcast_flood off`,
      `link set ${near} up`,
      `-n ${name} link set lo up`,
      `-n ${name} address add ${address}/24 dev ${far}`,
      `-n ${name} link set ${far} up`,
      // Without a default route, WebRTC finds no local address to offer.
      `-n ${name} route add default dev ${far}`,
    ]),
  ];
  for (const step of steps) {
    const problem = ip(step);
    if (problem === null) continue;
    remove();
    return problem;
  }
  for (const { name, far } of ends) awaitUp(`-n ${name} -o link show ${far}`);
  awaitUp(`-o link show ${bridge}`);
  return {
    hostAddress,
    machines: ends.map(({ name }) => ({
      wrap(executable) {
        const script = join(folder, name);
        const line = `exec ip netns exec ${name} '${executable.replaceAll("'", `'\\''`)}' "$@"`;
        writeFileSync(script, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
        return script;
      },
    })),
    isolate(isolated) {
      for (const { near } of ends) {
        mustIp(`link set dev ${near} type bridge_slave isolated ${isolated ? 'on' : 'off'}`);
      }
    },
    remove,
  };
}
