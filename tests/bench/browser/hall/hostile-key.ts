/** A script's key in a hall. It reads nothing but its `welcome`, so that one process can run a thousand. */
import type { HallGuestMessage } from '#runtime/hall/messages.ts';
import {
  hallFrameKinds,
  hostKeyInWelcome,
  newGuestHello,
  openWelcome,
  type GuestCipher,
} from '#runtime/hall/sealed-frames.ts';
import { bytesOfJson } from '#runtime/host/wire/wire.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import {
  openScriptedConnection,
  type ScriptedConnection,
  type ScriptedRoomAddress,
} from '../../../runtime/hall/scripted-connection.ts';

export class HostileKey {
  /** The `hello` whose `welcome` it waits for. */
  #hello: Uint8Array | null = null;
  #seal: GuestCipher | null = null;
  readonly #room: ScriptedRoomAddress;
  readonly #scripted: ScriptedConnection;

  private constructor(room: ScriptedRoomAddress, scripted: ScriptedConnection) {
    this.#room = room;
    this.#scripted = scripted;
    scripted.connection.on(({ type }) => type === 'inHall' && this.#shakeHands());
    scripted.connection.onHallFrame((_from, frame) => void this.#onFrame(frame));
    scripted.enter();
  }

  static async enter(room: ScriptedRoomAddress, name: string): Promise<HostileKey> {
    return new HostileKey(room, await openScriptedConnection(name, room));
  }

  get isWelcomed(): boolean {
    return this.#seal !== null;
  }

  #shakeHands(): void {
    const hello = newGuestHello();
    this.#hello = hello;
    this.#seal = null;
    this.#sendFrame(hello);
  }

  /** Does nothing before the host's `welcome`. */
  send(message: HallGuestMessage): void {
    if (this.#seal) this.#sendFrame(this.#seal.seal(bytesOfJson(message)));
  }

  #sendFrame(frame: Uint8Array<ArrayBuffer>): void {
    this.#scripted.connection.relay(this.#room.founder, frame);
  }

  leave(): void {
    this.#scripted.connection.close();
  }

  async #onFrame(frame: Uint8Array): Promise<void> {
    const hello = this.#hello;
    if (!hello || frame[0] !== hallFrameKinds.welcome) return;
    const agree = browserThreadPlatform.crypto.createAgree(this.#scripted.identity.secretKey);
    const secret = await agree(hostKeyInWelcome(frame));
    const opened = secret && openWelcome({ hello, secret, room: this.#room.code }, frame);
    if (!opened) return;
    this.#hello = null;
    this.#seal = opened.seal;
    this.send({ type: 'status', state: 0, vote: null, hand: null, isWatching: false });
  }
}
