/** The stand-in for one RTCPeerConnection with its data channel, as simple-peer makes it. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ChannelInbox } from '#runtime/mesh/channel.ts';
import type { NegotiationStep } from '#runtime/mesh/signaling.ts';
import type {
  ChannelAttempt,
  ChannelAttemptEvents,
  ChannelAttemptOptions,
} from '#runtime/mesh/webrtc/channel-attempt.ts';
import { SimulatedConnection, type Pipe } from './connection.ts';
import type { SimulatedThread } from './thread.ts';
import type { SimulatedWorld } from './world.ts';

/** Time to make an offer or an answer, in ms. */
const describeMs = 15;
/** ICE checks its path this often, in ms, and gives up after so many checks without an answer (Chromium: 17 s). */
const checkMs = 2_000;
const missesMax = 8;

export class SimulatedPeerConnection implements ChannelAttempt {
  readonly peer: MemberId;
  readonly id: string;
  readonly path = 'direct';
  binding = '';
  bufferedAmount = 0;
  /** `null` until the dialling side has the answer. */
  connection: SimulatedConnection | null = null;
  readonly #world: SimulatedWorld;
  readonly #page: SimulatedThread;
  readonly #role: ChannelAttemptOptions['role'];
  readonly #events: ChannelAttemptEvents;
  readonly #inlet = new ChannelInbox();
  #state: 'opening' | 'open' | 'closed' = 'opening';
  #other: { readonly attempt: SimulatedPeerConnection; readonly pipe: Pipe } | null = null;
  #answers = 0;
  #noticesFailure = true;
  /** Whether the network has dropped a message of this end for its size. */
  #isBlocked = false;
  #notifyBelow = 0;
  #drained: () => void = () => undefined;
  #closed: (why: string) => void = () => undefined;

  constructor(
    world: SimulatedWorld,
    page: SimulatedThread,
    options: ChannelAttemptOptions,
    events: ChannelAttemptEvents,
  ) {
    this.#world = world;
    this.#page = page;
    this.peer = options.peer;
    this.id = options.id;
    this.#role = options.role;
    this.#events = events;
    // A browser closes the connections of a page that ends.
    page.onEnd(() => this.#end());
    events.made();
    if (options.role === 'dialling') this.#describe('offer');
  }

  get isOpening(): boolean {
    return this.#state === 'opening';
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  signal(signal: NegotiationStep['signal']): void {
    if (!this.isOpening) return;
    if (signal.type === 'offer' && this.#role === 'answering') this.#describe('answer');
    if (signal.type !== 'answer' || this.#role !== 'dialling' || this.connection) return;
    const other = this.#world.attempts[Number(signal.sdp)];
    if (other) this.#connect(other, `simulated ${signal.sdp}`);
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (!this.isOpen || !this.#other || !this.#page.isAlive) return;
    const { attempt, pipe } = this.#other;
    const copy = bytes.slice();
    this.#world.noteMessage(copy.length);
    this.bufferedAmount += copy.length;
    this.#isBlocked ||= !this.#fits(copy.length, attempt);
    if (this.#isBlocked) return;
    let buffered = copy.length;
    const release = (): void => {
      this.#onSent(buffered);
      buffered = 0;
    };
    const arrive = (): void => {
      release();
      attempt.#page.enter(() => attempt.#state !== 'closed' && attempt.#inlet.receive(copy));
    };
    pipe.send(arrive, copy.length, release);
  }

  onMessage(receive: (bytes: Uint8Array) => void): void {
    this.#inlet.listen(receive);
  }

  onDrain(drained: () => void): void {
    this.#drained = drained;
  }

  notifyBelow(bytes: number): void {
    this.#notifyBelow = bytes;
  }

  onClose(closed: (why: string) => void): void {
    this.#closed = closed;
  }

  iceResponses(): Promise<number | null> {
    return Promise.resolve(this.isOpen ? this.#answers : null);
  }

  close(): void {
    const wasOpen = this.isOpen;
    this.#end();
    if (wasOpen) this.#events.over();
  }

  /** Nothing passes any more, and neither browser ever says so. */
  dieSilently(): void {
    this.connection?.cut();
    this.#noticesFailure = false;
    if (this.#other) this.#other.attempt.#noticesFailure = false;
  }

  #fits(bytes: number, receiver: SimulatedPeerConnection): boolean {
    const { sent = Infinity } = this.#page.device.channelBytesMax;
    const { received = Infinity } = receiver.#page.device.channelBytesMax;
    return bytes <= Math.min(sent, received);
  }

  /** The description is only a number, by which the other end finds this one. */
  #describe(type: 'offer' | 'answer'): void {
    const sdp = String(this.#world.attempts.push(this) - 1);
    this.#page.post(describeMs, () => this.isOpening && this.#events.signal({ type, sdp }));
  }

  #connect(other: SimulatedPeerConnection, binding: string): void {
    const near = this.#page.device;
    const far = other.#page.device;
    const connection = new SimulatedConnection(near, far);
    if (near !== far && (near.traits.isIsolated || far.traits.isIsolated)) connection.cut();
    this.#other = { attempt: other, pipe: connection.out };
    other.#other = { attempt: this, pipe: connection.back };
    for (const end of [this, other]) {
      end.connection = connection;
      end.binding = binding;
      end.#checkLater(0);
    }
    connection.out.send(() => {
      if (!other.#isAnswering || !this.#isAnswering) return;
      connection.back.send(() => this.#page.enter(() => this.#open()));
      other.#page.enter(() => other.#open());
    });
  }

  /** The browser answers the checks of ICE also while the page is frozen. */
  get #isAnswering(): boolean {
    return this.#state !== 'closed' && this.#page.isAlive;
  }

  #checkLater(misses: number): void {
    this.#page.device.scheduler.after(checkMs, () => {
      if (!this.#isAnswering || !this.#other) return;
      if (this.connection?.isPassable && this.#other.attempt.#isAnswering) {
        this.#answers++;
        this.#checkLater(0);
      } else if (misses < missesMax) this.#checkLater(misses + 1);
      else if (this.#noticesFailure) {
        this.connection?.cut();
        this.#page.enter(() => this.#fail('no way through the network between the two devices'));
      }
    });
  }

  #open(): void {
    if (!this.isOpening) return;
    this.#state = 'open';
    this.#events.opened(this);
  }

  #onSent(bytes: number): void {
    const wasAbove = this.bufferedAmount > this.#notifyBelow;
    this.bufferedAmount -= bytes;
    if (wasAbove && this.bufferedAmount <= this.#notifyBelow) this.#page.post(0, this.#drained);
  }

  #end(): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    if (!this.#other || this.#isBlocked) return;
    const { attempt, pipe } = this.#other;
    pipe.send(() => attempt.#page.enter(() => attempt.#fail('the other side closed the channel')));
  }

  #fail(why: string): void {
    const before = this.#state;
    if (before === 'closed') return;
    this.#end();
    if (before === 'opening') return this.#events.failed(why);
    this.#events.over();
    this.#closed(why);
  }
}
