/**
 * A STUN server (RFC 8489, section 3): tells a tab the source address of its request. Browsers hide their local
 * addresses behind mDNS names, which fail on Wi-Fi networks that filter multicast. The address from STUN works there.
 *
 * UDP source addresses can be spoofed. To limit reflection attacks, a response is only 12 bytes longer than the
 * shortest request, never goes to a well-known port, and is rate-limited.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4 } from 'node:net';
import {
  createAddressBuckets,
  createTokenBucket,
  pruneAddressBuckets,
  signalingRates,
  spendTokens,
  takeAddressToken,
} from '../rules/token-bucket.ts';

export const defaultStunPort = 3478;

const headerBytes = 20;
const magicCookie = 0x2112a442;
const bindingRequest = 0x0001;
const bindingSuccess = 0x0101;
const xorMappedAddress = 0x0020;
/** Requests from lower source ports are ignored: no browser uses them, and a reply to port 0 is impossible. */
const senderPortMin = 1_024;
const pruneEveryMs = 20_000;

export interface StunServer {
  /** The address at which the STUN server listens; `0.0.0.0` for all addresses. */
  readonly address: string;
  readonly port: number;
  close(): void;
}

/**
 * Answers on `port`, or on another one if that is busy. 0: any.
 *
 * @param host the only address at which it listens; all of IPv4, if it is absent or `::`
 * @throws Error if there is no UDP here, or `host` has no IPv4 address.
 */
export async function openStunServer(port: number, host?: string): Promise<StunServer> {
  const address = host === '::' ? undefined : host;
  return serveStunOn(await bindUdpSocket(port, address).catch(() => bindUdpSocket(0, address)));
}

/** Serves STUN on a bound socket. */
export function serveStunOn(socket: Socket): StunServer {
  const rate = createAddressBuckets(signalingRates.bindingsPerAddress);
  const rateOfAll = createTokenBucket(signalingRates.bindingsOfServer, performance.now());
  socket.on('message', (request, from) => {
    const answer = stunResponseTo(request, from);
    const now = performance.now();
    if (!answer || !takeAddressToken(rate, from.address, now)) return;
    if (!spendTokens(rateOfAll, signalingRates.bindingsOfServer, now)) return;
    try {
      socket.send(answer, from.port, from.address, () => undefined);
    } catch {
      // Ignore a failed send, because the browser retries its request.
    }
  });
  socket.on('error', () => undefined);
  const pruneTimer = setInterval(
    () => pruneAddressBuckets(rate, performance.now()),
    pruneEveryMs,
  ).unref();
  return {
    address: socket.address().address,
    port: socket.address().port,
    close() {
      clearInterval(pruneTimer);
      socket.close();
    },
  };
}

async function bindUdpSocket(port: number, address: string | undefined): Promise<Socket> {
  const socket = createSocket('udp4');
  // `once` rejects on an error.
  const listening = once(socket, 'listening');
  socket.bind(port, address);
  try {
    await listening;
  } catch (error) {
    socket.close();
    throw error;
  }
  return socket;
}

/** The answer to a binding request from an IPv4 address and a browser's port; `null` for anything else. */
export function stunResponseTo(
  request: Buffer,
  { address, port }: Pick<RemoteInfo, 'address' | 'port'>,
): Buffer | null {
  if (request.length < headerBytes || request.readUInt16BE(0) !== bindingRequest) return null;
  if (request.readUInt32BE(4) !== magicCookie || port < senderPortMin) return null;
  const length = request.readUInt16BE(2);
  if (length % 4 !== 0 || headerBytes + length !== request.length || !isIPv4(address)) return null;
  const answer = Buffer.alloc(headerBytes + 12);
  answer.writeUInt16BE(bindingSuccess, 0);
  answer.writeUInt16BE(12, 2);
  // Cookie and transaction id are sent back unchanged.
  request.copy(answer, 4, 4, headerBytes);
  answer.writeUInt16BE(xorMappedAddress, 20);
  answer.writeUInt16BE(8, 22);
  answer.writeUInt8(1, 25);
  answer.writeUInt16BE(port ^ (magicCookie >>> 16), 26);
  const bytes = address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
  answer.writeUInt32BE((bytes ^ magicCookie) >>> 0, 28);
  return answer;
}
