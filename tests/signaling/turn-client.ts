/** Enough of a TURN client (RFC 8656) to learn what a server allows. It never sends to a peer. */
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { IceServers } from '#signaling/rules/messages.ts';

const methods = { allocate: 0x003, createPermission: 0x008 } as const;
const attributes = {
  username: 0x06,
  integrity: 0x08,
  error: 0x09,
  peer: 0x12,
  realm: 0x14,
  nonce: 0x15,
  transport: 0x19,
} as const;
const cookie = Buffer.from('2112a442', 'hex');
const headerBytes = 20;
const integrityBytes = 24;
const protocols = { udp: 17, tcp: 6 } as const;

/** Stands for an answer without an error. */
export const turnSuccessCode = 200;

function attribute(type: number, value: Buffer): Buffer {
  const bytes = Buffer.alloc(4 + Math.ceil(value.length / 4) * 4);
  bytes.writeUInt16BE(type, 0);
  bytes.writeUInt16BE(value.length, 2);
  value.copy(bytes, 4);
  return bytes;
}

function attributesOf(message: Buffer): Map<number, Buffer> {
  const found = new Map<number, Buffer>();
  for (let at = headerBytes; at < message.length;) {
    const length = message.readUInt16BE(at + 2);
    found.set(message.readUInt16BE(at), message.subarray(at + 4, at + 4 + length));
    at += 4 + Math.ceil(length / 4) * 4;
  }
  return found;
}

export class TurnClient {
  readonly #socket: Socket;
  #challenge = new Map<number, Buffer>();
  readonly #server: IceServers[number] | undefined;

  constructor(port: number, server: IceServers[number] | undefined) {
    this.#server = server;
    this.#socket = connect(port, '127.0.0.1');
  }

  /** Asks for a relay. Resolves to {@link turnSuccessCode} or the code of the error. */
  async allocate(protocol: keyof typeof protocols = 'udp'): Promise<number> {
    const transport = attribute(attributes.transport, Buffer.of(protocols[protocol], 0, 0, 0));
    this.#challenge = await this.#ask(methods.allocate, transport, null);
    return this.#askSigned(methods.allocate, transport);
  }

  /** Asks whether the relay may send to this IPv4 address. */
  permit(peer: string): Promise<number> {
    const masked = peer.split('.').map((byte, i) => Number(byte) ^ cookie.readUInt8(i));
    const address = attribute(attributes.peer, Buffer.of(0, 1, 0, 0, ...masked));
    return this.#askSigned(methods.createPermission, address);
  }

  close(): void {
    this.#socket.destroy();
  }

  async #askSigned(method: number, body: Buffer): Promise<number> {
    const { username = '', credential = '' } = this.#server ?? {};
    const realm = this.#challenge.get(attributes.realm) ?? Buffer.alloc(0);
    const key = createHash('md5')
      .update(`${username}:${String(realm)}:${credential}`)
      .digest();
    const whole = Buffer.concat([
      body,
      attribute(attributes.username, Buffer.from(username)),
      attribute(attributes.realm, realm),
      attribute(attributes.nonce, this.#challenge.get(attributes.nonce) ?? Buffer.alloc(0)),
    ]);
    const error = (await this.#ask(method, whole, key)).get(attributes.error);
    return error ? 100 * error.readUInt8(2) + error.readUInt8(3) : turnSuccessCode;
  }

  async #ask(method: number, body: Buffer, key: Buffer | null): Promise<Map<number, Buffer>> {
    const message = Buffer.concat([Buffer.alloc(4), cookie, randomBytes(12), body]);
    message.writeUInt16BE(method, 0);
    message.writeUInt16BE(body.length + (key ? integrityBytes : 0), 2);
    const proof = key && createHmac('sha1', key).update(message).digest();
    const parts = proof ? [message, attribute(attributes.integrity, proof)] : [message];
    this.#socket.write(Buffer.concat(parts));
    const [answer] = (await once(this.#socket, 'data')) as [Buffer];
    return attributesOf(answer);
  }
}
