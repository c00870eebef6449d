/**
 * Connects through a PeerServer, without a server of ours. Each tab holds a slot of its room there, the lowest that is
 * free, and keeps it over reloads by its token. Slot 0 is for signaling: the first tab that claims it hosts signaling
 * for all (signaling-host.ts). When that tab goes, the others find the slot free, and the first to claim it takes
 * over. A new room needs no answer from here, because its code follows from its founder's key: the founder resumes it.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  socketCloseCodes,
  peerIdOf,
  peerSlotMax,
  type SignalingError,
  type IceServers,
} from '#signaling/rules/messages.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { PeerCall } from '#runtime/mesh/webrtc/peerjs-call.ts';
import {
  peerAbsentReason,
  type PeerIdOutcome,
  type PeerServerConnection,
} from '#runtime/mesh/webrtc/peer-server-connection.ts';
import { PeerJsSource, type PeerJsDialer } from '#runtime/mesh/webrtc/peerjs-source.ts';
import type { Clock } from '#runtime/platform/clock.ts';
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

const slotRecord = (code: string): string => `place/${code}`;
const slotSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(peerSlotMax));

const hostGone = 'The tab that introduced newcomers to this room has gone.';
const hostSilent = 'No tab of this room answers newcomers.';

export class PeerServerConnector implements RoomConnector, PeerJsDialer {
  readonly #options: PeerServerConnectorOptions;
  readonly #token: string;
  /** Slots of the others, as the signaling server announces them. */
  readonly #slots = new Map<MemberId, number>();
  #code = '';
  #connection: PeerServerConnection | null = null;
  #claiming: Promise<PeerIdOutcome> | null = null;
  #host: SignalingHost | null = null;
  #current: Attempt | null = null;
  #takes: (from: MemberId) => boolean = () => false;
  #called: (call: PeerCall<MemberId>) => void = () => undefined;
  #closed = false;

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
    this.#takes = takes;
    this.#called = called;
    return () => (this.#takes = () => false);
  }

  close(): void {
    this.#closed = true;
    this.#host?.close('');
    this.#connection?.close();
  }

  async #connect(entry: RequestWithCode, attempt: Attempt): Promise<void> {
    if (!this.#options.platform.webRtc.isAvailable()) {
      await Promise.resolve();
      return attempt.refuse('no-webrtc');
    }
    this.#code = entry.code;
    const ownSlot = await this.#claimOwnSlot();
    if (attempt.isOver) return;
    if (!ownSlot.ok) return ownSlot.taken ? attempt.refuse('room-full') : attempt.end(ownSlot.why);
    if (entry.type === 'resume' && !this.#host?.isOpen) {
      const claimed = await this.#claim(0);
      if (claimed.ok) this.#startHosting(claimed.connection, entry.founder);
      if (attempt.isOver) return;
      if (!claimed.ok && !claimed.taken) return attempt.end(claimed.why);
    }
    const { connection } = ownSlot;
    if (this.#host?.isOpen) attempt.attach(this.#host.open(slotOfPeerId(connection.id), attempt));
    else this.#dial(connection, entry, attempt);
  }

  /** Claims a PeerServer slot: this tab's previous one, else the lowest free one. Fails with `taken` if none is free. */
  #claimOwnSlot(): Promise<PeerIdOutcome> {
    this.#claiming ??= this.#findSlot().finally(() => (this.#claiming = null));
    return this.#claiming;
  }

  async #findSlot(): Promise<PeerIdOutcome> {
    const { seat } = this.#options;
    const connection = this.#connection;
    if (connection?.held && (await connection.answers())) return { ok: true, connection };
    connection?.close();
    this.#host?.close('');
    const stored = await seat.get(slotRecord(this.#code));
    const before = v.safeParse(slotSchema, stored.ok ? stored.value : undefined);
    const all = Array.from({ length: peerSlotMax }, (_, i) => i + 1);
    let outcome: PeerIdOutcome | null = null;
    for (const slot of before.success ? [before.output, ...all] : all) {
      outcome = await this.#claim(slot);
      if (!outcome.ok && outcome.taken) continue;
      if (outcome.ok) await this.#useSlot(outcome.connection, slot);
      break;
    }
    return outcome as PeerIdOutcome;
  }

  async #useSlot(connection: PeerServerConnection, slot: number): Promise<void> {
    this.#connection = connection;
    connection.onCall(
      (from, { member }) => this.#isAt(member, slotOfPeerId(from)) && this.#takes(member),
      (call) => this.#called(call),
    );
    // If the slot is lost, reconnect to signaling, so that the others learn this tab's new slot.
    connection.onLost((why) => this.#current?.end(why));
    await this.#options.seat.put(slotRecord(this.#code), slot);
  }

  /** Whether `member` may call from `slot`: no other member is known there, and it is not known elsewhere. */
  #isAt(member: MemberId, slot: number): boolean {
    if (slot === 0) return false;
    const announced = this.#slots.get(member);
    return announced === undefined ? ![...this.#slots.values()].includes(slot) : announced === slot;
  }

  async #claim(slot: number): Promise<PeerIdOutcome> {
    const { platform, server, iceServers, clock } = this.#options;
    const id = peerIdOf(this.#code, slot);
    const servers = iceServers as readonly RTCIceServer[];
    const outcome = await platform.claimPeerId({
      server,
      id,
      token: this.#token,
      iceServers: servers,
      clock,
    });
    if (!this.#closed || !outcome.ok) return outcome;
    outcome.connection.close();
    return { ok: false, taken: false, why: '' };
  }

  #startHosting(connection: PeerServerConnection, founder: MemberId): void {
    const { iceServers, clock } = this.#options;
    const room = { code: this.#code, founder };
    this.#host = new SignalingHost({ connection, room, iceServers, clock });
  }

  #dial(connection: PeerServerConnection, entry: RequestWithCode, attempt: Attempt): void {
    const call = connection.call(peerIdOf(this.#code, 0), null, { member: this.#options.seat.id });
    if (!call) return attempt.end('This browser refuses another connection: reload the page.');
    call.watch({
      opened: () => call.onMessage((bytes) => attempt.onMessage(new TextDecoder().decode(bytes))),
      failed: (why) => {
        if (why === peerAbsentReason && entry.type === 'join') attempt.refuse('no-such-room');
        else attempt.end(why === peerAbsentReason ? hostGone : hostSilent);
      },
      over: () => undefined,
    });
    call.onClose(() => attempt.end(hostGone));
    attempt.attach({
      send: (message) => call.send(bytesOf(message)),
      close: () => call.close(),
    });
  }
}

const bytesOf = (message: string | Bytes): Bytes =>
  typeof message === 'string' ? (utf8ToBytes(message) as Bytes) : message;

/** One attempt to reach the signaling server, and then the connection to it. */
class Attempt implements SignalingConnection, SignalingConnectionEvents {
  #connection: SignalingConnection | null = null;
  #over = false;

  constructor(private readonly events: SignalingConnectionEvents) {}

  get isOver(): boolean {
    return this.#over;
  }

  attach(connection: SignalingConnection): void {
    if (this.#over) connection.close();
    else this.#connection = connection;
  }

  onMessage(message: unknown): void {
    if (!this.#over) this.events.onMessage(message);
  }

  /** Refuses as the signaling server would. */
  refuse(error: SignalingError): void {
    this.onMessage(JSON.stringify({ type: 'error', error }));
  }

  onClose(code: number, why: string): void {
    if (this.#over) return;
    this.close();
    this.events.onClose(code, why);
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
