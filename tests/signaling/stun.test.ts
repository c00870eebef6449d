import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { stunServersAt } from '#signaling/hosting/ice.ts';
import {
  serveStunOn,
  stunResponseTo,
  openStunServer,
  type StunServer,
} from '#signaling/hosting/stun.ts';

const transaction = Buffer.from('b7e7a701bc34d686fa87dfae', 'hex');

function request(more: Buffer = Buffer.alloc(0)): Buffer {
  const header = Buffer.alloc(8);
  header.writeUInt16BE(1, 0);
  header.writeUInt16BE(more.length, 2);
  header.writeUInt32BE(0x2112a442, 4);
  return Buffer.concat([header, transaction, more]);
}

async function boundAt(address: string): Promise<Socket> {
  const socket = createSocket('udp4').bind(0, address);
  await once(socket, 'listening');
  return socket;
}

describe('the answer to a binding request', () => {
  test('is the mapped address of RFC 5769, section 2.2', () => {
    const answer = stunResponseTo(request(), { address: '192.0.2.1', port: 32_853 });
    expect(answer?.toString('hex')).toBe(
      `0101000c2112a442${transaction.toString('hex')}002000080001a147e112a643`,
    );
  });

  test('[T8] goes to no port of a well-known service, and does not grow with the request', () => {
    for (const port of [0, 53, 123])
      expect(stunResponseTo(request(), { address: '192.0.2.1', port })).toBeNull();
    const from = { address: '192.0.2.1', port: 50_000 };
    expect(stunResponseTo(request(Buffer.alloc(1_000)), from)).toHaveLength(32);
  });

  test('is sent for requests with attributes too, and for nothing else', () => {
    const from = { address: '192.0.2.1', port: 50_000 };
    expect(stunResponseTo(request(Buffer.alloc(8)), from)).not.toBeNull();
    const wrong = [
      Buffer.alloc(0),
      request().subarray(0, 19),
      Buffer.concat([request(), Buffer.alloc(1)]),
      Buffer.from(request()).fill(0, 4, 8),
      Buffer.from(request()).fill(0x11, 0, 1),
    ];
    expect(wrong.map((bytes) => stunResponseTo(bytes, from))).toEqual(wrong.map(() => null));
    expect(stunResponseTo(request(), { address: 'fe80::1', port: 50_000 })).toBeNull();
  });
});

describe('on UDP', () => {
  let stun: StunServer;
  beforeAll(async () => {
    stun = await openStunServer(0);
  });
  afterAll(() => stun.close());

  test('a client is told its own address and port', async () => {
    const socket = createSocket('udp4');
    socket.bind(0, '127.0.0.1');
    await once(socket, 'listening');
    socket.send(Buffer.from('nonsense'), stun.port, '127.0.0.1');
    socket.send(request(), stun.port, '127.0.0.1');
    const [answer] = (await once(socket, 'message')) as [Buffer];
    const { port } = socket.address();
    socket.close();
    expect(answer).toEqual(stunResponseTo(request(), { address: '127.0.0.1', port }));
  });

  test('[T8] a request from port 0 ends nothing, and neither does a send that fails', async () => {
    const socket = await boundAt('127.0.0.1');
    const client = await boundAt('127.0.0.1');
    const own = serveStunOn(socket);
    // Only a raw socket can forge a sender. Node reports such a request by this event.
    const forge = (address: string, port: number) =>
      socket.emit('message', request(), { address, port });
    forge('127.0.0.1', 0);
    const { send } = socket;
    socket.send = () => expect.unreachable('this send throws');
    forge('127.0.0.1', 50_000);
    socket.send = send;
    forge('255.255.255.255', 50_000);
    client.send(request(), own.port, '127.0.0.1');
    const [, sender] = await once(client, 'message');
    expect(sender).toMatchObject({ port: own.port });
    client.close();
    own.close();
  });

  test('[T8] it listens only at the address of --host', async () => {
    const own = await openStunServer(0, '127.0.0.1');
    expect([own.address, stun.address]).toEqual(['127.0.0.1', '0.0.0.0']);
    own.close();
  });

  test('if the port is busy, another one is used', async () => {
    const other = await openStunServer(stun.port);
    expect(other.port).not.toBe(stun.port);
    other.close();
  });
});

describe('what tabs get', () => {
  test('our STUN server has the name under which they reached us, but never a loopback name', () => {
    expect(stunServersAt(3478, '10.1.2.3:3000', '10.1.2.3')).toEqual([
      { urls: 'stun:10.1.2.3:3478' },
    ]);
    expect(stunServersAt(3478, 'demo.example', undefined)).toEqual([
      { urls: 'stun:demo.example:3478' },
    ]);
    expect(stunServersAt(3478, 'localhost:3000', '10.1.2.3')).toEqual([
      { urls: 'stun:10.1.2.3:3478' },
    ]);
    expect(stunServersAt(3478, 'localhost:3000', undefined)).toEqual([]);
    expect(stunServersAt(3478, '[::1]:3000', undefined)).toEqual([]);
  });
});
