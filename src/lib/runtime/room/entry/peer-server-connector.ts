/**
 * Connects through a PeerServer, without a server of ours. Each tab holds a slot of its room there, the lowest that is
 * free, and keeps it over reloads by its token. Slot 0 is for signaling: the first tab that claims it hosts signaling
 * for all (signaling-host.ts). When that tab goes, the others find the slot free, and the first to claim it takes
 * over.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  closeReasons,
  peerIdOf,
  slotMax,
  type SignalingError,
  type IceServers,
} from '#signaling/rules/messages.ts';
import { hasWebRtc } from '#runtime/mesh/connection.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { PeerCall } from '#runtime/mesh/webrtc/peerjs-call.ts';
import {
  absent,
  claimLine,
  type PeerIdOutcome,
  type PeerLine,
} from '#runtime/mesh/webrtc/peerjs-line.ts';
import { PeerJsSource, type Exchange } from '#runtime/mesh/webrtc/peerjs.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import { SignalingHost, slotOf } from './signaling-host.ts';
import type { SignalingLine, SignalingLineEvents, OpenSignalingLine } from './signaling-line.ts';
import { roomCodeOf } from './rendezvous.ts';
import type { Seat } from '../seats/seats.ts';
import type { SignalingClient } from './signaling-client.ts';
import type { EntryKind, SignalingEvent } from './signaling-events.ts';
import type { Connector } from './connector.ts';

export interface PeerServerConnectorOptions {
  readonly seat: Seat;
  readonly server: URL;
  readonly iceServers: IceServers;
  readonly clock: Clock;
  /** Clock for timeouts of others. */
  readonly patience: Clock;
}

const slotRecord = (code: string): string => `place/${code}`;
const slotSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(slotMax));

const hostGone = 'The tab that introduced newcomers to this room has gone.';
const hostSilent = 'No tab of this room answers newcomers.';

export class PeerServerConnector implements Connector, Exchange {
  readonly #options: PeerServerConnectorOptions;
  readonly #token: string;
  /** Slots of the others, as the signaling server announces them. */
  readonly #places = new Map<MemberId, number>();
  #code = '';
  #line: PeerLine | null = null;
  #claiming: Promise<PeerIdOutcome> | null = null;
  #keeper: SignalingHost | null = null;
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

  readonly open: OpenSignalingLine = (entry, events) => {
    const attempt = new Attempt(events);
    this.#current = attempt;
    void this.#reach(entry, attempt);
    return attempt;
  };

  mayBeFounder(member: MemberId, code: string): boolean {
    return roomCodeOf(member) === code;
  }

  codeFor(runner: MemberId): string {
    return roomCodeOf(runner);
  }

  heed(event: SignalingEvent): void {
    if (event.type === 'departed') this.#places.delete(event.member as MemberId);
    const told =
      event.type === 'joined' ? event.members : event.type === 'arrived' ? [event.member] : [];
    for (const { id, slot } of told) if (slot) this.#places.set(id as MemberId, slot);
  }

  source(signaling: SignalingClient): PeerJsSource {
    const { seat, patience } = this.#options;
    return new PeerJsSource(seat.id, { exchange: this, signaling }, patience);
  }

  call(peer: MemberId): PeerCall<MemberId> | null {
    const slot = this.#places.get(peer);
    if (slot === undefined || !this.#line?.held) return null;
    return this.#line.call(peerIdOf(this.#code, slot), peer, { member: this.#options.seat.id });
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
    this.#keeper?.close('');
    this.#line?.close();
  }

  async #reach(entry: EntryKind, attempt: Attempt): Promise<void> {
    if (!hasWebRtc()) {
      await Promise.resolve();
      return attempt.refuse('no-webrtc');
    }
    this.#code = entry.type === 'create' ? roomCodeOf(this.#options.seat.id) : entry.code;
    const stands = await this.#stand();
    if (attempt.isOver) return;
    if (!stands.ok) return stands.taken ? attempt.refuse('room-full') : attempt.end(stands.why);
    if (entry.type !== 'join' && !this.#keeper?.isOpen) {
      const claimed = await this.#claim(0);
      const founder = entry.type === 'create' ? this.#options.seat.id : entry.founder;
      if (claimed.ok) this.#keep(claimed.line, founder);
      if (attempt.isOver) return;
      if (!claimed.ok && !claimed.taken) return attempt.end(claimed.why);
      if (!claimed.ok && entry.type === 'create') return attempt.refuse('code-taken');
    }
    const { line } = stands;
    if (this.#keeper?.isOpen) attempt.attach(this.#keeper.open(slotOf(line.id), attempt));
    else this.#dial(line, entry, attempt);
  }

  /** Takes a slot for this tab: the one it had, else the lowest that is free. `taken`: none is free. */
  #stand(): Promise<PeerIdOutcome> {
    this.#claiming ??= this.#findPlace().finally(() => (this.#claiming = null));
    return this.#claiming;
  }

  async #findPlace(): Promise<PeerIdOutcome> {
    const { seat } = this.#options;
    const line = this.#line;
    if (line?.held && (await line.answers())) return { ok: true, line };
    line?.close();
    this.#keeper?.close('');
    const kept = await seat.get(slotRecord(this.#code));
    const before = v.safeParse(slotSchema, kept.ok ? kept.value : undefined);
    const all = Array.from({ length: slotMax }, (_, i) => i + 1);
    let outcome: PeerIdOutcome | null = null;
    for (const slot of before.success ? [before.output, ...all] : all) {
      outcome = await this.#claim(slot);
      if (!outcome.ok && outcome.taken) continue;
      if (outcome.ok) await this.#settle(outcome.line, slot);
      break;
    }
    return outcome as PeerIdOutcome;
  }

  async #settle(line: PeerLine, slot: number): Promise<void> {
    this.#line = line;
    line.onCall(
      (from, { member }) => this.#isAt(member, slotOf(from)) && this.#takes(member),
      (call) => this.#called(call),
    );
    // Reconnect to signaling from the next slot, so that the others learn of it.
    line.onLost((why) => this.#current?.end(why));
    await this.#options.seat.put(slotRecord(this.#code), slot);
  }

  /** Whether `member` may call from `slot`: no other member is known there, and it is not known elsewhere. */
  #isAt(member: MemberId, slot: number): boolean {
    if (slot === 0) return false;
    const told = this.#places.get(member);
    return told === undefined ? ![...this.#places.values()].includes(slot) : told === slot;
  }

  async #claim(slot: number): Promise<PeerIdOutcome> {
    const { server, iceServers, clock } = this.#options;
    const id = peerIdOf(this.#code, slot);
    const servers = iceServers as readonly RTCIceServer[];
    const outcome = await claimLine({ server, id, token: this.#token, iceServers: servers, clock });
    if (!this.#closed || !outcome.ok) return outcome;
    outcome.line.close();
    return { ok: false, taken: false, why: '' };
  }

  #keep(line: PeerLine, founder: MemberId): void {
    const { iceServers, clock } = this.#options;
    const room = { code: this.#code, founder };
    this.#keeper = new SignalingHost({ line, room, iceServers, clock });
  }

  #dial(line: PeerLine, entry: EntryKind, attempt: Attempt): void {
    const call = line.call(peerIdOf(this.#code, 0), null, { member: this.#options.seat.id });
    if (!call) return attempt.end('This browser refuses another connection: reload the page.');
    call.watch({
      opened: () => call.onMessage((bytes) => attempt.heard(new TextDecoder().decode(bytes))),
      failed: (why) => {
        if (why === absent && entry.type === 'join') attempt.refuse('no-such-room');
        else attempt.end(why === absent ? hostGone : hostSilent);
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
class Attempt implements SignalingLine, SignalingLineEvents {
  #line: SignalingLine | null = null;
  #over = false;

  constructor(private readonly events: SignalingLineEvents) {}

  get isOver(): boolean {
    return this.#over;
  }

  attach(line: SignalingLine): void {
    if (this.#over) line.close();
    else this.#line = line;
  }

  heard(message: unknown): void {
    if (!this.#over) this.events.heard(message);
  }

  /** Refuses as the signaling server would. */
  refuse(error: SignalingError): void {
    this.heard(JSON.stringify({ type: 'error', error }));
  }

  ended(code: number, why: string): void {
    if (this.#over) return;
    this.close();
    this.events.ended(code, why);
  }

  end(why: string): void {
    this.ended(closeReasons.goingAway, why);
  }

  send(message: string | Bytes): void {
    this.#line?.send(message);
  }

  close(): void {
    this.#over = true;
    this.#line?.close();
    this.#line = null;
  }
}
