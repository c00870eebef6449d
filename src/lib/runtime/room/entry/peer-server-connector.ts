/**
 * Connects through a PeerServer, without a server of ours. Each tab holds a slot of its room there. The slot follows from
 * the tab's token, so it stays the same over reloads. Slot 0 is for signaling: the first tab that claims it hosts signaling
 * for all (signaling-host.ts). When that tab goes, the others find the slot free, and the first to claim it takes
 * over. A new room needs no answer from here, because its code follows from its founder's key: the founder resumes it.
 *
 * A claim can take much longer than one attempt of the signaling client. It then goes on, and later attempts share it.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  socketCloseCodes,
  peerIdOf,
  peerSlotMax,
  type SignalingError,
  type IceServers,
} from '#signaling/rules/messages.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import type { PeerCall } from '#runtime/mesh/webrtc/peerjs-call.ts';
import {
  greetingMsMax,
  peerAbsentReason,
  type PeerIdOutcome,
  type PeerServerConnection,
} from '#runtime/mesh/webrtc/peer-server-connection.ts';
import { PeerJsSource, type PeerJsDialer } from '#runtime/mesh/webrtc/peerjs-source.ts';
import { delay, type Clock } from '#runtime/platform/clock.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { SignalingHost, slotOfPeerId } from './signaling-host.ts';
import type {
  SignalingConnection,
  SignalingConnectionEvents,
  OpenSignalingConnection,
} from './signaling-connection.ts';
import { roomCodeOf } from './rendezvous.ts';
import type { Seat } from '../seats/seats.ts';
import type { SignalingClient } from './signaling-client.ts';
import type { SignalingEntryRequest, SignalingEvent } from './signaling-events.ts';
import type { RoomConnector } from './connector.ts';

export interface PeerServerConnectorOptions {
  readonly platform: Pick<MemberPlatform, 'webRtc' | 'claimPeerId'>;
  readonly seat: Seat;
  readonly server: URL;
  readonly iceServers: IceServers;
  readonly clock: Clock;
  /** The clock that measures timeouts of remote peers. */
  readonly timeoutClock: Clock;
}

type RequestWithCode = Exclude<SignalingEntryRequest, { type: 'create' }>;

/** Anybody can see a slot, so it is a hash that tells nothing about the token. */
function slotOfToken(token: string): number {
  const digits = bytesToHex(sha256(utf8ToBytes(token))).slice(0, 8);
  return 1 + (Number.parseInt(digits, 16) % peerSlotMax);
}

/** How long a member waits for the answer to its claim of slot 0, in ms. Then it calls that slot, which may have a host. */
const hostClaimWaitMs = 2_000;
/** The time that members need to replace their signaling host at a fast server, in ms. */
const handoverMs = 5_000;

const serverSlow = 'The PeerServer has not answered yet. It can take a minute.';
const hostAbsent =
  'No tab of this room is at the PeerServer. The room may have closed, or the code may be wrong.';
const hostGone = 'The tab that introduced newcomers to this room has gone.';
const hostSilent = 'No tab of this room answers newcomers.';

export class PeerServerConnector implements RoomConnector, PeerJsDialer {
  readonly #options: PeerServerConnectorOptions;
  #token: string;
  /** Slots of the others, as the signaling server announces them. */
  readonly #slots = new Map<MemberId, number>();
  #code = '';
  #connection: PeerServerConnection | null = null;
  #claiming: Promise<PeerIdOutcome> | null = null;
  #host: SignalingHost | null = null;
  #claimingHost: Promise<PeerIdOutcome> | null = null;
  /** When this newcomer first called slot 0, unless a host has answered since. */
  #seekingSince: number | null = null;
  #signaling: SignalingClient | null = null;
  #current: Attempt | null = null;
  /** Passes a connection's calls to the mesh; `null` until the mesh listens. The connection keeps them meanwhile. */
  #listen: ((connection: PeerServerConnection) => void) | null = null;
  readonly #closing = new AbortController();

  constructor(options: PeerServerConnectorOptions) {
    this.#options = options;
    const { secretKey } = options.seat.identity;
    this.#token = bytesToHex(
      sha256(concatBytes(utf8ToBytes('synod/place/1'), secretKey)).slice(16),
    );
  }

  readonly open: OpenSignalingConnection = (entry, events) => {
    if (entry.type === 'create') throw new Error('a PeerServer gives out no codes');
    const attempt = new Attempt(events);
    this.#current = attempt;
    void this.#connect(entry, attempt);
    return attempt;
  };

  mayBeFounder(member: MemberId, code: string): boolean {
    return roomCodeOf(member) === code;
  }

  onSignalingEvent(event: SignalingEvent): void {
    if (event.type === 'departed') this.#slots.delete(event.member as MemberId);
    const announced =
      event.type === 'joined' ? event.members : event.type === 'arrived' ? [event.member] : [];
    for (const { id, slot } of announced) if (slot) this.#slots.set(id as MemberId, slot);
  }

  source(signaling: SignalingClient): PeerJsSource {
    const { seat, timeoutClock } = this.#options;
    this.#signaling = signaling;
    return new PeerJsSource(seat.id, { dialer: this, signaling }, timeoutClock);
  }

  call(peer: MemberId): PeerCall<MemberId> | null {
    const slot = this.#slots.get(peer);
    if (slot === undefined || !this.#connection?.held) return null;
    return this.#connection.call(peerIdOf(this.#code, slot), peer, {
      member: this.#options.seat.id,
    });
  }

  onCall(
    takes: (from: MemberId) => boolean,
    called: (call: PeerCall<MemberId>) => void,
  ): () => void {
    let isListening = true;
    this.#listen = (connection) =>
      connection.onCall(
        (from, { member }) =>
          isListening && this.#isAt(member, slotOfPeerId(from)) && takes(member),
        called,
      );
    if (this.#connection) this.#listen(this.#connection);
    return () => (isListening = false);
  }

  close(): void {
    this.#host?.close('');
    this.#closing.abort();
  }

  async #connect(entry: RequestWithCode, attempt: Attempt): Promise<void> {
    const { platform, clock } = this.#options;
    if (!platform.webRtc.isAvailable()) {
      await Promise.resolve();
      return attempt.refuse('no-webrtc');
    }
    this.#code = entry.code;
    const timer = clock.setTimeout(() => attempt.end(serverSlow), meshLimits.claimTimeoutMs);
    await this.#closeDeadConnections();
    if (attempt.isOver) return;
    const mayHost = entry.type === 'resume' && !this.#host?.isOpen;
    // Both at once, so that a slow server's delays do not add up.
    const [ownSlot, hostSlot] = await Promise.all([
      this.#claimOwnSlot(),
      mayHost
        ? Promise.race([this.#claimHostSlot(entry.founder), delay(clock, hostClaimWaitMs)])
        : null,
    ]);
    clock.clear(timer);
    if (attempt.isOver) return;
    if (!ownSlot.ok) return attempt.end(ownSlot.why);
    const { connection } = ownSlot;
    if (this.#host?.isOpen) attempt.attach(this.#host.open(slotOfPeerId(connection.id), attempt));
    else if (hostSlot && !hostSlot.ok && !hostSlot.taken) attempt.end(hostSlot.why);
    else this.#dial(connection, entry, attempt);
  }

  /** Checks each connection by itself, because a new one may take a minute. */
  async #closeDeadConnections(): Promise<void> {
    const own = this.#connection;
    const host = this.#host;
    const [isOwnAlive, isHostAlive] = await Promise.all([
      own?.answers(),
      host?.connection.answers(),
    ]);
    if (!isOwnAlive) own?.close();
    if (!isHostAlive) host?.close('');
    // Another page has this seat's token. With the same one, the two would take the ids from each other for ever.
    if (own?.wasTakenOver || host?.connection.wasTakenOver) this.#changeToken();
    if (!isOwnAlive && this.#connection === own) this.#connection = null;
    if (!isHostAlive && this.#host === host) this.#host = null;
  }

  /** The next claim is then for another slot. */
  #changeToken(): void {
    this.#token = bytesToHex(randomBytes(16));
  }

  #claimOwnSlot(): Promise<PeerIdOutcome> {
    const connection = this.#connection;
    if (connection?.held) return Promise.resolve({ ok: true, connection });
    return (this.#claiming ??= this.#claim(slotOfToken(this.#token)).then((outcome) => {
      this.#claiming = null;
      if (outcome.ok) this.#useSlot(outcome.connection);
      else if (outcome.taken) this.#changeToken();
      return outcome;
    }));
  }

  #claimHostSlot(founder: MemberId): Promise<PeerIdOutcome> {
    return (this.#claimingHost ??= this.#claim(0).then((outcome) => {
      this.#claimingHost = null;
      if (outcome.ok) this.#startHosting(outcome.connection, founder);
      return outcome;
    }));
  }

  #useSlot(connection: PeerServerConnection): void {
    this.#connection = connection;
    this.#listen?.(connection);
    // If the slot is lost, reconnect to signaling, so that the others learn this tab's new slot.
    connection.onLost((why) => this.#current?.end(why));
    this.#reopenUnlessWaiting();
  }

  /** A claim has succeeded. If it has outlasted its attempt, a member need not sit out the pause before the next. */
  #reopenUnlessWaiting(): void {
    if (!this.#current?.isWaiting) this.#signaling?.reopen();
  }

  /** Whether `member` may call from `slot`: no other member is known there, and it is not known elsewhere. */
  #isAt(member: MemberId, slot: number): boolean {
    if (slot === 0) return false;
    const announced = this.#slots.get(member);
    return announced === undefined ? ![...this.#slots.values()].includes(slot) : announced === slot;
  }

  #claim(slot: number): Promise<PeerIdOutcome> {
    const { platform, server, iceServers, clock } = this.#options;
    return platform.claimPeerId({
      server,
      id: peerIdOf(this.#code, slot),
      token: this.#token,
      iceServers: iceServers as readonly RTCIceServer[],
      clock,
      signal: this.#closing.signal,
    });
  }

  #startHosting(connection: PeerServerConnection, founder: MemberId): void {
    const { iceServers, clock } = this.#options;
    const room = { code: this.#code, founder };
    this.#host = new SignalingHost({ connection, room, iceServers, clock });
    this.#reopenUnlessWaiting();
  }

  #dial(connection: PeerServerConnection, entry: RequestWithCode, attempt: Attempt): void {
    const call = connection.call(peerIdOf(this.#code, 0), null, { member: this.#options.seat.id });
    if (!call) return attempt.end('This browser refuses another connection: reload the page.');
    const seekingSince = (this.#seekingSince ??= this.#options.clock.now());
    call.watch({
      opened: () => {
        this.#seekingSince = null;
        call.onMessage((bytes) => attempt.onMessage(new TextDecoder().decode(bytes)));
      },
      failed: (why) => {
        if (why !== peerAbsentReason) attempt.end(hostSilent);
        else if (entry.type === 'resume') attempt.end(this.#claimingHost ? serverSlow : hostGone);
        else if (this.#mayHostStillCome(entry, seekingSince)) attempt.end(hostAbsent);
        else attempt.refuse('no-such-room');
      },
      over: () => undefined,
    });
    call.onClose(() => attempt.end(hostGone));
    attempt.attach({
      send: (message) => call.send(bytesOf(message)),
      close: () => call.close(),
    });
  }

  /**
   * A free slot 0 does not prove that the room is gone: a member may be waiting for the server's greeting, about as long
   * as this tab did. A link that names the founder has no typing error, so its guest waits as long as that member would.
   */
  #mayHostStillCome({ founder }: RequestWithCode, seekingSince: number): boolean {
    const greetingMs = this.#connection?.greetingMs ?? 0;
    const waitMs = founder ? greetingMsMax : handoverMs + 2 * greetingMs;
    return this.#options.clock.now() - seekingSince < Math.min(waitMs, greetingMsMax);
  }
}

const bytesOf = (message: string | Bytes): Bytes =>
  typeof message === 'string' ? (utf8ToBytes(message) as Bytes) : message;

/** One attempt to reach the signaling server, and then the connection to it. */
class Attempt implements SignalingConnection, SignalingConnectionEvents {
  #connection: SignalingConnection | null = null;
  #over = false;
  readonly #events: SignalingConnectionEvents;

  constructor(events: SignalingConnectionEvents) {
    this.#events = events;
  }

  get isOver(): boolean {
    return this.#over;
  }

  /** Whether it still waits for its claims. */
  get isWaiting(): boolean {
    return !this.#over && this.#connection === null;
  }

  attach(connection: SignalingConnection): void {
    if (this.#over) connection.close();
    else this.#connection = connection;
  }

  onMessage(message: unknown): void {
    if (!this.#over) this.#events.onMessage(message);
  }

  /** Refuses as the signaling server would. */
  refuse(error: SignalingError): void {
    this.onMessage(JSON.stringify({ type: 'error', error }));
  }

  onClose(code: number, why: string): void {
    if (this.#over) return;
    this.close();
    this.#events.onClose(code, why);
  }

  end(why: string): void {
    this.onClose(socketCloseCodes.goingAway, why);
  }

  send(message: string | Bytes): void {
    this.#connection?.send(message);
  }

  close(): void {
    this.#over = true;
    this.#connection?.close();
    this.#connection = null;
  }
}
