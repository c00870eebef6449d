/**
 * The tab's connection to the signaling server, which newcomers need to join. It enters a room, proves this member's
 * key, and reconnects. The server is untrusted: it cannot change the founder, and its refusal alone removes nobody from
 * a room.
 */
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { SignedPolicy } from '#signaling/rules/signed-policy.ts';
import {
  socketCloseCodes,
  signalingErrors,
  signalingLimits,
  keyProofText,
  relayHeaderBytes,
  type SignalingError,
  type PresentMember,
  type MessageToServer,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { FrameRelay, MeshSignaling } from '#runtime/mesh/signaling.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { buildVersion } from '#runtime/version/version.ts';
import type { DemoPrivacy } from './demo-privacy.ts';
import type { SignalingConnection, OpenSignalingConnection } from './signaling-connection.ts';
import {
  parseServerMessage,
  toRtcIceServer,
  type SignalingEntryRequest,
  type SignalingEvent,
  type SignalingState,
} from './signaling-events.ts';

export type { SignalingEntryRequest, SignalingEvent, SignalingState };

export interface SignalingClientOptions {
  readonly open: OpenSignalingConnection;
  readonly member: PresentMember;
  readonly signer: HelloSigner;
  readonly clock: Clock;
  /** The newest policy that this tab knows. A restarted server makes the room again from it. */
  readonly policy: () => SignedPolicy | null;
  /** Returns a number in [0, 1) for jitter, so that a room's tabs do not all reconnect at once. */
  readonly random: () => number;
  /** Absent for a guest of the hall, who makes no links. */
  readonly privacy?: Pick<DemoPrivacy, 'isPrivate'>;
}

const firstPauseMs = 500;
const longestPauseMs = 15_000;
/** The retry delay after a version mismatch. It is short, because a reload by the facilitator ends the mismatch. */
const otherVersionPauseMs = 3_000;
/** Time for an answer after the connection was opened, or after a proof or a ping was sent. */
const answerMs = 10_000;
/** A connection on which nothing has come for this long gets a ping. */
const quietMs = 10_000;
/** The shorter ping timeout that applies when the connection may be dead, such as after the device slept. */
const doubtMs = 3_000;
/** The most signals buffered before anybody listens: enough for a few peers' offers and candidates, but no flood. */
const earlySignalsMax = 512;
/** Errors after which it helps to try again. After all others the answer would be the same. */
const transientErrors: readonly SignalingError[] = ['too-fast', 'server-full', 'room-busy'];
/** More errors that a returning member retries: the server's state may be stale, or an attacker may hold its place. */
const transientErrorsForMembers: readonly SignalingError[] = [
  'no-such-room',
  'room-full',
  'name-taken',
  'room-locked',
  'removed',
  'wrong-founder',
];
/** Shown to a member in place of the server's own reason, which may be false. */
const notLetIn = 'The server does not let this tab in.';
export const noTabAdmits = 'No other tab of this demo lets this one in.';
/**
 * How many times to retry `name-taken` after a disk wipe. The new join can reach the server before the old connection
 * has released the name.
 */
const oldNameRetriesMax = 3;
const oldNameHeld = 'The server still keeps your name for your old seat.';
/**
 * How many times to retry `replaced`. A request on a stalled connection that this tab has given up can arrive late, and
 * replace the newer connection. The limit stops two tabs with one seat from replacing each other for ever.
 */
const replacedRetriesMax = 2;

type Entered = Extract<MessageToTab, { type: 'joined' | 'inHall' }>;
type Request = Exclude<MessageToServer, { type: SignalingEntryRequest['type'] }>;

export class SignalingClient implements MeshSignaling, FrameRelay {
  #entry: SignalingEntryRequest | null = null;
  #state: SignalingState = { state: 'closed' };
  #connection: SignalingConnection | null = null;
  #inside = false;
  /** Whether the last entry led into the hall. */
  #isInHall = false;
  #failures = 0;
  #timesReplaced = 0;
  /** The timer for the next step: reconnecting, sending a ping, or giving up this connection. */
  #timer: TimerHandle | null = null;
  /** When the last message came; `-Infinity` while a ping has no answer. */
  #receivedAt = 0;
  #iceServers: readonly RTCIceServer[] = [];
  /** The TURN servers, which the server sends only inside a room. It also renews their credentials. */
  #turnServers: readonly RTCIceServer[] = [];
  #listeners = new Set<(event: SignalingEvent) => void>();
  #signals = new Set<(from: MemberId, data: string) => void>();
  /** Signals that came before anybody listened: a peer may dial before this tab has opened its disk. */
  #early: [from: MemberId, data: string][] = [];
  /** Each member's last relayed frame from before a listener was set. It may be the request to open a relayed channel. */
  readonly #earlyFrames = new Map<MemberId, Uint8Array>();
  #undelivered = new Set<(to: MemberId) => void>();
  #relayed = new Set<(from: MemberId, bytes: Uint8Array) => void>();
  #hallFrames = new Set<(from: MemberId, bytes: Uint8Array) => void>();
  /** The ids of the hall's guests, in a facilitator's tab. Their frames go to the hall's host, never to the mesh. */
  #hallGuests = new Set<string>();
  #lost = new Set<() => void>();
  /** Messages dropped because they were malformed, oversized or out of turn. */
  badMessages = 0;
  readonly #options: SignalingClientOptions;

  constructor(options: SignalingClientOptions) {
    this.#options = options;
  }

  get state(): SignalingState {
    return this.#state;
  }

  get connected(): boolean {
    return this.#inside;
  }

  /** The STUN and TURN servers that the signaling server has named. */
  get namedIceServers(): readonly RTCIceServer[] {
    return [...this.#iceServers, ...this.#turnServers];
  }

  get iceServers(): readonly RTCIceServer[] {
    return this.#options.privacy?.isPrivate ? [] : this.namedIceServers;
  }

  /** Opens, joins or resumes a room. The answer is a `joined` or `inHall` event, or a state that says why not. */
  enter(entry: SignalingEntryRequest): void {
    this.#closeConnection();
    this.#entry = entry;
    this.#failures = 0;
    this.#timesReplaced = 0;
    this.#become({ state: 'connecting' });
    this.#connect();
  }

  /** Reconnects at once if this tab has been in the room: after a change of network the old connection may be dead. */
  reopen(): void {
    if (this.#entry?.type === 'resume' && this.#state.state !== 'refused') this.enter(this.#entry);
  }

  /** After a sleep: replaces the connection unless it answers soon. */
  probe(): void {
    if (this.#inside) this.#ping(doubtMs);
    else this.reopen();
  }

  /** Sends a policy to the server. It is dropped while there is no connection. */
  sendPolicy(policy: SignedPolicy): void {
    this.#request({ type: 'policy', policy });
  }

  /**
   * Facilitators only: tells the server which members have made a link, and which hall `guests` (packed ids) have
   * authenticated.
   */
  reportLinked(members: readonly MemberId[], guests: string): void {
    this.#request({ type: 'linked', members: [...members], guests });
  }

  leave(): void {
    this.#request({ type: 'leave' });
    this.close();
  }

  /** Disconnects for good, as a page that closes. */
  close(): void {
    this.#closeConnection();
    this.#entry = null;
    this.#become({ state: 'closed' });
  }

  send(to: MemberId, data: string): void {
    if (data.length <= signalingLimits.signalCharactersMax)
      this.#request({ type: 'signal', to, data });
  }

  relay(to: MemberId, bytes: Bytes): void {
    if (this.#inside) this.#connection?.send(concatBytes(hexToBytes(to), bytes));
  }

  /** Subscribes to signaling events. Returns a function that unsubscribes. */
  on(listener: (event: SignalingEvent) => void): () => void {
    return listen(this.#listeners, listener);
  }

  onSignal(receive: (from: MemberId, data: string) => void): () => void {
    const early = this.#early;
    this.#early = [];
    for (const [from, data] of early) receive(from, data);
    return listen(this.#signals, receive);
  }

  onUndelivered(failed: (to: MemberId) => void): () => void {
    return listen(this.#undelivered, failed);
  }

  onRelayed(receive: (from: MemberId, bytes: Uint8Array) => void): () => void {
    // Deliver early frames later: each opens a channel at once, and the caller must first finish its setup.
    queueMicrotask(() => {
      for (const [from, bytes] of this.#earlyFrames) receive(from, bytes);
      this.#earlyFrames.clear();
    });
    return listen(this.#relayed, receive);
  }

  /** Frames between a guest of the hall and a facilitator. */
  onHallFrame(receive: (from: MemberId, bytes: Uint8Array) => void): () => void {
    return listen(this.#hallFrames, receive);
  }

  onLost(lost: () => void): () => void {
    return listen(this.#lost, lost);
  }

  #connect(): void {
    const entry = this.#entry;
    if (entry === null) return;
    const connection = this.#options.open(entry, {
      onMessage: (message) => {
        if (this.#connection === connection) this.#receive(connection, message);
      },
      onClose: (code, why) => {
        if (this.#connection !== connection) return;
        if (code === socketCloseCodes.replaced) this.#onRefusal('replaced');
        else this.#retry(why);
      },
    });
    this.#connection = connection;
    this.#expectAnswer();
  }

  #receive(connection: SignalingConnection, data: unknown): void {
    this.#receivedAt = this.#options.clock.now();
    if (data instanceof ArrayBuffer) return this.#onRelayed(new Uint8Array(data));
    const message = parseServerMessage(data);
    if (message === null) return void this.badMessages++;
    if (message.type === 'welcome') {
      this.#iceServers = message.iceServers.map(toRtcIceServer);
      void this.#prove(connection, message.nonce);
    } else if (message.type === 'turn') this.#turnServers = message.iceServers.map(toRtcIceServer);
    else if (message.type === 'joined' || message.type === 'inHall') this.#onEntered(message);
    else if (message.type === 'error') this.#onError(message);
    else if (message.type === 'wait') this.#onWait();
    else if (message.type === 'pong') return;
    // The signaling server sends the events of a room only to its members.
    else if (!this.#inside) this.badMessages++;
    else this.#onEvent(message);
  }

  async #prove(connection: SignalingConnection, nonce: string): Promise<void> {
    const entry = this.#entry;
    if (entry === null) return;
    const { member, signer } = this.#options;
    const code = entry.type === 'create' ? '' : entry.code;
    const signature = await signer.sign(utf8ToBytes(keyProofText(nonce, code, member.id)));
    if (connection !== this.#connection || entry !== this.#entry) return;
    const asked = entry.type === 'resume' ? { ...entry, policy: this.#options.policy() } : entry;
    const message: MessageToServer = {
      ...asked,
      member,
      proof: bytesToHex(signature),
      version: buildVersion,
    };
    connection.send(JSON.stringify(message));
    this.#expectAnswer();
  }

  #onEntered(message: Entered): void {
    if (!this.#isAskedFor(message)) return this.#onRefusal('wrong-founder');
    this.#watchConnection();
    this.#failures = 0;
    this.#inside = true;
    this.#isInHall = message.type === 'inHall';
    this.#hallGuests.clear();
    // From now on, the client reconnects with `resume`, because the server may have forgotten the room.
    this.#entry = { type: 'resume', code: message.code, founder: message.founder as MemberId };
    this.#become({ state: 'connected' });
    this.#emit(message);
  }

  #isAskedFor({ code, founder }: Entered): boolean {
    const entry = this.#entry;
    if (entry === null) return false;
    if (entry.type === 'create') return founder === this.#options.member.id;
    return code === entry.code && founder === (entry.founder ?? founder);
  }

  #onWait(): void {
    if (this.#inside) return void this.badMessages++;
    this.#watchConnection();
    // Reset the backoff, so that this tab retries at once if others push it off the waiting list.
    this.#failures = 0;
    this.#become({ state: 'waiting' });
  }

  #onEvent(
    message: Exclude<
      MessageToTab,
      Entered | { type: 'welcome' | 'turn' | 'wait' | 'pong' | 'error' }
    >,
  ): void {
    if (message.type === 'signal') return this.#onSignal(message.from as MemberId, message.data);
    if (message.type === 'hall') this.#noteHall(message);
    if (message.type === 'arrived') this.#hallGuests.delete(message.member.id);
    this.#emit(message);
  }

  #noteHall({ came, left }: Extract<MessageToTab, { type: 'hall' }>): void {
    for (const id of left) this.#hallGuests.delete(id);
    for (const { id } of came) {
      if (this.#hallGuests.size < signalingLimits.hallGuestsMax) this.#hallGuests.add(id);
    }
  }

  #onSignal(from: MemberId, data: string): void {
    if (this.#signals.size === 0 && this.#early.length < earlySignalsMax) {
      this.#early.push([from, data]);
    }
    for (const receive of this.#signals) receive(from, data);
  }

  #onRelayed(frame: Uint8Array): void {
    if (!this.#inside || frame.byteLength <= relayHeaderBytes) return void this.badMessages++;
    const from = bytesToHex(frame.subarray(0, relayHeaderBytes)) as MemberId;
    const receivers =
      this.#isInHall || this.#hallGuests.has(from) ? this.#hallFrames : this.#relayed;
    const bytes = frame.subarray(relayHeaderBytes);
    const isEarly = receivers === this.#relayed && receivers.size === 0;
    if (isEarly && this.#earlyFrames.size < signalingLimits.membersPerRoomMax)
      this.#earlyFrames.set(from, bytes);
    for (const receive of receivers) receive(from, bytes);
  }

  #onError({ error, about, policy }: Extract<MessageToTab, { type: 'error' }>): void {
    if (this.#inside && error === 'not-there' && about !== undefined) {
      for (const failed of this.#undelivered) failed(about as MemberId);
      return;
    }
    // This tab sends only valid entry requests, so a server that cannot parse one must run another version.
    if (error === 'other-version' || (error === 'bad-message' && !this.#inside)) {
      return this.#onOtherVersion();
    }
    const endsPlace = ['replaced', 'removed', 'room-locked', 'room-full'].includes(error);
    if (this.#inside && !endsPlace) {
      return this.#emit({ type: 'failed', error, why: signalingErrors[error] });
    }
    this.#onRefusal(error);
    if (policy) this.#emit({ type: 'keptOut', policy });
  }

  #onOtherVersion(): void {
    if (this.#entry?.type !== 'resume') return this.#refuse('other-version');
    this.#closeConnection();
    this.#become({ state: 'other version' });
    // Hall guests retry less often, or together they would exceed the server's rate limit for their IP address.
    this.#connectAfter(this.#isInHall ? longestPauseMs : otherVersionPauseMs);
  }

  #onRefusal(error: SignalingError): void {
    if (transientErrors.includes(error)) this.#retry(signalingErrors[error]);
    else if (this.#entry?.type === 'resume' && transientErrorsForMembers.includes(error)) {
      this.#retry(notLetIn);
    } else if (error === 'room-locked' && this.#options.privacy?.isPrivate) {
      // Another tab of the demo admits this one, and its policy may not have reached the server yet.
      this.#retry(noTabAdmits);
    } else if (error === 'name-taken' && this.#waitsForOldName) this.#retry(oldNameHeld);
    else if (error === 'replaced' && this.#timesReplaced++ < replacedRetriesMax) this.#retry('');
    else this.#refuse(error);
  }

  get #waitsForOldName(): boolean {
    const isWiped = this.#entry?.type === 'join' && this.#entry.wiped === true;
    return isWiped && this.#failures < oldNameRetriesMax;
  }

  #refuse(error: SignalingError): void {
    this.#closeConnection();
    this.#become({ state: 'refused', error, why: signalingErrors[error] });
  }

  #retry(why: string): void {
    this.#closeConnection();
    const pause = Math.min(longestPauseMs, firstPauseMs * 2 ** Math.min(this.#failures, 10));
    this.#failures++;
    this.#become({ state: 'reconnecting', why });
    this.#connectAfter(pause);
  }

  #connectAfter(pause: number): void {
    const spread = 0.5 + this.#options.random();
    this.#setTimer(pause * spread, () => this.#connect());
  }

  #expectAnswer(): void {
    this.#setTimer(answerMs, () => this.#retry(''));
  }

  /** Pings the server when the connection is idle. A change of access point or a NAT timeout can kill it silently. */
  #watchConnection(): void {
    const leftMs = this.#receivedAt + quietMs - this.#options.clock.now();
    if (leftMs < 1) this.#ping(answerMs);
    else this.#setTimer(leftMs, () => this.#watchConnection());
  }

  /** Sends a ping, and reconnects unless some message arrives within `limitMs`. */
  #ping(limitMs: number): void {
    this.#receivedAt = -Infinity;
    this.#connection?.send(JSON.stringify({ type: 'ping' } satisfies MessageToServer));
    this.#setTimer(limitMs, () =>
      this.#receivedAt > -Infinity ? this.#watchConnection() : this.#retry(''),
    );
  }

  #setTimer(ms: number, fn: () => void): void {
    this.#cancelTimer();
    this.#timer = this.#options.clock.setTimeout(fn, ms);
  }

  #closeConnection(): void {
    this.#cancelTimer();
    const connection = this.#connection;
    const wasInside = this.#inside;
    this.#connection = null;
    this.#inside = false;
    this.#early = [];
    this.#earlyFrames.clear();
    connection?.close();
    if (wasInside) for (const lost of this.#lost) lost();
  }

  #request(request: Request): void {
    const text = JSON.stringify(request);
    if (this.#inside && text.length <= signalingLimits.messageBytesMax)
      this.#connection?.send(text);
  }

  #cancelTimer(): void {
    if (this.#timer !== null) this.#options.clock.clear(this.#timer);
    this.#timer = null;
  }

  #become(state: SignalingState): void {
    this.#state = state;
    this.#emit({ type: 'state', state });
  }

  #emit(event: SignalingEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}

function listen<T>(listeners: Set<T>, listener: T): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
