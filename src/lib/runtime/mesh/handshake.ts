/**
 * One handshake on one channel: hello, proof, ready. It ends once: either both sides have proved their keys, or there
 * is a reason why not.
 */
import {
  decodeHello,
  decodeHandshakeProof,
  encodeHello,
  encodePaddedHello,
  encodeHandshakeProof,
  newHandshakeHello,
  handshakeProofMessage,
  type AdmissionCheck,
  type HandshakeHello,
  type HandshakeTranscript,
  type MeshMember,
  type HelloSigner,
  type HelloVerifier,
} from './hello.ts';
import type { KeyCheck } from '#runtime/host/crypto/key-check.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { Channel } from './channel.ts';
import { encodeByeFrame, decodeByeReason } from './control-frames.ts';
import type { CloseReason } from './close-reasons.ts';
import { frameType } from './framing.ts';
import { meshLimits } from './limits.ts';

/** What all handshakes of this member share. */
export interface HandshakeOptions {
  readonly room: string;
  readonly signer: HelloSigner;
  readonly verify: HelloVerifier;
  readonly isAcceptableKey: KeyCheck;
  readonly incarnation: number;
  readonly admits: AdmissionCheck;
  /** Clock for the time limit. */
  readonly clock: Clock;
}

export type HandshakeResult =
  | { readonly type: 'proved'; readonly member: MeshMember }
  /** The channel has closed without a bye. */
  | { readonly type: 'closed'; readonly why: string }
  /** One side has refused the other. `retry` is `never` if another attempt would fail in the same way. */
  | { readonly type: 'refused'; readonly why: string; readonly retry: 'later' | 'never' };

export class Handshake {
  readonly #begunAt: number;
  readonly #self: HandshakeHello;
  #transcript: HandshakeTranscript | null = null;
  #ended = false;
  #hasReceivedProof = false;
  #proofGood = false;
  #ready = false;
  #timer: TimerHandle;
  readonly #channel: Channel;
  readonly #options: HandshakeOptions;
  readonly #done: (result: HandshakeResult) => void;

  constructor(
    channel: Channel,
    options: HandshakeOptions,
    done: (result: HandshakeResult) => void,
  ) {
    this.#channel = channel;
    this.#options = options;
    this.#done = done;
    this.#begunAt = options.clock.now();
    this.#self = newHandshakeHello(options.signer.publicKey, options);
    this.#timer = this.#limit();
  }

  /** Starts the handshake. Frames that arrived early are handled at once, so `done` may run before this returns. */
  begin(hello: 'plain' | 'padded' = 'plain'): void {
    this.#channel.onClose((why) => this.#end({ type: 'closed', why }));
    this.#channel.send(
      hello === 'padded' ? encodePaddedHello(this.#self) : encodeHello(this.#self),
    );
    this.#channel.onMessage((frame) => this.#receive(frame));
  }

  get path(): Channel['path'] {
    return this.#channel.path;
  }

  get ageMs(): number {
    return this.#options.clock.now() - this.#begunAt;
  }

  get isHelloOverdue(): boolean {
    return this.#transcript === null && this.ageMs >= meshLimits.helloOverdueMs;
  }

  /** Closes the channel without a result, because another one replaces it. */
  abandon(): void {
    if (this.#ended) return;
    this.#finish();
    this.#channel.close();
  }

  #limit(): TimerHandle {
    const late = (): void => this.#refuse('it did not introduce itself in time');
    return this.#options.clock.setTimeout(late, meshLimits.stepTimeoutMs);
  }

  /** Restarts the timeout when the peer's hello or proof arrives, so at most twice. */
  #restartTimer(): void {
    this.#options.clock.clear(this.#timer);
    this.#timer = this.#limit();
  }

  #receive(frame: Uint8Array): void {
    if (this.#ended) return;
    switch (frame[0]) {
      case frameType.hello:
        return this.#onHello(frame);
      case frameType.proof:
        return void this.#onProof(frame);
      case frameType.ready:
        this.#ready = true;
        return this.#settle();
      case frameType.bye:
        // The sender has not proved its key, so it may be anybody: show the reason, but try again later.
        return this.#onBye(decodeByeReason(frame));
      default:
        return this.#refuse('it spoke before it introduced itself');
    }
  }

  #onBye(reason: CloseReason | null): void {
    this.#channel.close();
    this.#end({
      type: 'refused',
      why: `it refused: ${reason ?? 'no reason given'}`,
      retry: 'later',
    });
  }

  #onHello(frame: Uint8Array): void {
    const peer = decodeHello(frame);
    if (peer === null || this.#transcript !== null) return this.#refuse('malformed hello');
    if (peer.id !== this.#channel.peer) {
      return this.#refuse('it is not the member it was introduced as');
    }
    const admitted = this.#options.admits(peer);
    if (admitted !== true) return this.#refuse(admitted, 'never');
    this.#transcript = {
      room: this.#options.room,
      binding: this.#channel.binding,
      self: this.#self,
      peer,
    };
    this.#restartTimer();
    void this.#prove(this.#transcript);
  }

  async #prove(transcript: HandshakeTranscript): Promise<void> {
    const signature = await this.#options.signer.sign(
      handshakeProofMessage(transcript, this.#self.id),
    );
    if (!this.#ended) this.#channel.send(encodeHandshakeProof(signature));
  }

  async #onProof(frame: Uint8Array): Promise<void> {
    const transcript = this.#transcript;
    const signature = decodeHandshakeProof(frame);
    if (transcript === null || signature === null || this.#hasReceivedProof) {
      return this.#refuse('malformed proof');
    }
    this.#hasReceivedProof = true;
    this.#restartTimer();
    const { peer } = transcript;
    const message = handshakeProofMessage(transcript, peer.id);
    const { isAcceptableKey, verify } = this.#options;
    // Anybody can sign for a key of small order.
    const good =
      (await isAcceptableKey(peer.publicKey)) && (await verify(peer.publicKey, message, signature));
    if (this.#ended) return;
    if (!good) return this.#refuse('it could not prove its key');
    this.#proofGood = true;
    this.#channel.send(new Uint8Array([frameType.ready]));
    this.#settle();
  }

  #settle(): void {
    if (!this.#ready || !this.#proofGood || this.#transcript === null) return;
    const { id, publicKey, incarnation } = this.#transcript.peer;
    this.#end({ type: 'proved', member: { id, publicKey, incarnation } });
  }

  #refuse(why: CloseReason, retry: 'later' | 'never' = 'later'): void {
    if (this.#ended) return;
    this.#channel.send(encodeByeFrame(why));
    this.#channel.close();
    this.#end({ type: 'refused', why, retry });
  }

  #end(result: HandshakeResult): void {
    if (this.#ended) return;
    this.#finish();
    this.#done(result);
  }

  #finish(): void {
    this.#ended = true;
    this.#options.clock.clear(this.#timer);
  }
}
