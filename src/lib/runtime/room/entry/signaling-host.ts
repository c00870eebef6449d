/**
 * Signaling for a room without a server of ours. One of the tabs hosts it, at slot 0 of the room at a PeerServer, with
 * the rules and messages of our own server. It stores nothing. When its tab goes, another one takes over and rebuilds
 * the room from what the others say, like a restarted server. The hosting tab may be any guest's, so the others believe
 * it no more than a server.
 */
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { outranks, type SignedOrder, type RoomName } from '#signaling/rules/authority.ts';
import { createDirectory, roomAt, step, type DirectoryEvent } from '#signaling/rules/directory.ts';
import { parseToServer } from '#signaling/rules/inbound.ts';
import {
  closeReasons,
  type SignalingError,
  signalingLimits,
  type IceServers,
  peerIdPattern,
  slotMax,
  type ToServer,
  type ToTab,
} from '#signaling/rules/messages.ts';
import { isProved, isValidSignature, verifyInScript } from '#signaling/rules/proof.ts';
import {
  createBucket,
  messageCost,
  rates,
  spendTokens,
  type Bucket,
} from '#signaling/rules/rate.ts';
import type { ConnectionId, Room } from '#signaling/rules/room-state.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import type { PeerCall } from '#runtime/mesh/webrtc/peerjs-call.ts';
import type { PeerLine } from '#runtime/mesh/webrtc/peerjs-line.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { SignalingLine, SignalingLineEvents } from './signaling-line.ts';

export interface HostKeeperOptions {
  /** The PeerServer connection at slot 0 of the room. The host closes it. */
  readonly line: PeerLine;
  /** The one room that it serves. */
  readonly room: RoomName;
  readonly iceServers: IceServers;
  readonly clock: Clock;
}

/** Maximum of calls from one slot at a time: an old one, the one that replaces it, and one more. */
const callsPerSlotMax = 3;
/**
 * Calls from one slot: a tab that reloads and retries. Each costs an RTCPeerConnection, of which Chromium refuses the
 * 500th of a page.
 */
export const callsPerSlot = { burst: 6, perSecond: 0.2 } as const;
/** Signals are dropped while more bytes than this wait for their receiver, so that no flood gets it cut off. */
const signalBytesMax = 262_144;
/** If more bytes than this wait for a tab, it has stopped reading. */
const bufferedBytesMax = 1_048_576;

/** What belongs to a slot, and not to a call from there: calling again refills nothing. */
interface Slot {
  readonly calls: Set<PeerCall>;
  readonly newCalls: Bucket;
  readonly messages: Bucket;
  readonly entries: Bucket;
}

interface Guest {
  /** The slot from which it called, according to the PeerServer. */
  readonly slot: number;
  /** New for each client, so that a proof cannot be used twice. */
  readonly nonce: string;
  say(text: string): void;
  /** Bytes that it has not read yet. */
  waitingBytes(): number;
  end(code: number, why: string): void;
}

type Entry = Extract<ToServer, { type: 'create' | 'join' | 'resume' }>;
type Apart<E, Keys extends PropertyKey> = E extends unknown ? Omit<E, Keys> : never;
/** An event without its room, time and connection. */
type Said = Apart<DirectoryEvent, keyof RoomName | 'at' | 'connection'>;

export class SignalingHost {
  readonly #options: HostKeeperOptions;
  readonly #signaling = createDirectory(1);
  readonly #guests = new Map<ConnectionId, Guest>();
  readonly #slots = new Map<number, Slot>();
  #opened = 0;
  #closed = false;

  constructor(options: HostKeeperOptions) {
    this.#options = options;
    const { line } = options;
    line.onCall(
      (from) => slotOf(from) > 0 && this.#takesCall(this.#slot(slotOf(from))),
      (call, from) => this.#onCall(call, slotOf(from)),
    );
    line.onLost((why) => this.close(why));
  }

  get isOpen(): boolean {
    return !this.#closed;
  }

  /** This tab's own connection to the signaling server, from `slot`. */
  open(slot: number, events: SignalingLineEvents): SignalingLine {
    const id = this.#receive(slot, {
      say: (text) => queueMicrotask(() => this.#guests.has(id) && events.heard(text)),
      waitingBytes: () => 0,
      end: (code, why) => events.ended(code, why),
    });
    return {
      send: (message) => {
        if (typeof message === 'string') this.#hear(id, message);
      },
      close: () => this.#depart(id),
    };
  }

  /** Closes all calls. The others then find a new signaling host, or become it. */
  close(why: string): void {
    if (this.#closed) return;
    this.#closed = true;
    const guests = [...this.#guests.values()];
    this.#guests.clear();
    for (const guest of guests) guest.end(closeReasons.goingAway, why);
    for (const { calls } of this.#slots.values()) for (const call of calls) call.close();
    this.#options.line.close();
  }

  #slot(number: number): Slot {
    const now = this.#options.clock.now();
    const slot = this.#slots.get(number) ?? {
      calls: new Set(),
      newCalls: createBucket(callsPerSlot, now),
      messages: createBucket(rates.messagesPerMember, now),
      entries: createBucket(rates.entriesPerSocket, now),
    };
    this.#slots.set(number, slot);
    return slot;
  }

  #takesCall({ calls, newCalls }: Slot): boolean {
    return (
      calls.size < callsPerSlotMax && spendTokens(newCalls, callsPerSlot, this.#options.clock.now())
    );
  }

  #onCall(call: PeerCall, slot: number): void {
    const { calls } = this.#slot(slot);
    calls.add(call);
    const over = (): void => void calls.delete(call);
    const { clock } = this.#options;
    const timer = clock.setTimeout(() => call.fail('it did not open'), meshLimits.connectTimeoutMs);
    call.watch({
      opened: () => {
        clock.clear(timer);
        const id = this.#receive(slot, {
          say: (text) => {
            if (call.bufferedAmount > bufferedBytesMax) call.fail('it reads no more');
            else call.send(utf8ToBytes(text) as Uint8Array<ArrayBuffer>);
          },
          waitingBytes: () => call.bufferedAmount,
          end: () => call.close(),
        });
        call.onMessage((bytes) => this.#hear(id, new TextDecoder().decode(bytes)));
        call.onClose(() => this.#depart(id));
      },
      failed: over,
      over,
    });
  }

  #receive(slot: number, ends: Pick<Guest, 'say' | 'waitingBytes' | 'end'>): ConnectionId {
    const id = `tab.${++this.#opened}`;
    const nonce = bytesToHex(randomBytes(16));
    this.#guests.set(id, { slot, nonce, ...ends });
    this.#tell(id, {
      type: 'welcome',
      nonce,
      iceServers: this.#options.iceServers,
      hasTurn: false,
    });
    return id;
  }

  #hear(id: ConnectionId, text: string): void {
    const guest = this.#guests.get(id);
    if (!guest) return;
    const now = this.#options.clock.now();
    const { messages } = this.#slot(guest.slot);
    if (!spendTokens(messages, rates.messagesPerMember, now, messageCost(text.length))) return;
    const message = text.length > signalingLimits.messageBytesMax ? null : parseToServer(text);
    if (message === null) return this.#refuse(id, 'bad-message');
    if (message.type === 'create' || message.type === 'join' || message.type === 'resume') {
      this.#admit(id, guest, message);
    } else if (message.type === 'signal') this.#passOn(id, message);
    else if (message.type === 'order') this.#carry(id, guest, message.order);
    else if (message.type === 'ping') this.#tell(id, { type: 'pong' });
    else this.#step(id, message);
  }

  #admit(id: ConnectionId, guest: Guest, message: Entry): void {
    const { clock, room } = this.#options;
    const { type, member, proof, version } = message;
    if (!spendTokens(this.#slot(guest.slot).entries, rates.entriesPerSocket, clock.now())) {
      return this.#refuse(id, 'too-fast');
    }
    const code = type === 'create' ? '' : message.code;
    if (!isProved(guest.nonce, { member, code, proof }, verifyInScript)) {
      return this.#refuse(id, 'bad-proof');
    }
    const isMeant =
      type === 'create'
        ? member.id === room.founder
        : code === room.code && (message.founder ?? room.founder) === room.founder;
    if (!isMeant) return this.#refuse(id, 'no-such-room');
    const order =
      type === 'resume' && message.order && this.#isNews(message.order) ? message.order : null;
    if (order && !isValidSignature(order, room, verifyInScript))
      return this.#refuse(id, 'bad-proof');
    const placed = { ...member, slot: guest.slot };
    this.#step(id, { type, member: placed, version, wiped: 'wiped' in message, order });
  }

  #carry(id: ConnectionId, guest: Guest, order: SignedOrder): void {
    const { clock, room } = this.#options;
    if (!this.#room?.seats.has(id)) return this.#refuse(id, 'not-allowed');
    if (!spendTokens(this.#slot(guest.slot).entries, rates.entriesPerSocket, clock.now())) {
      return this.#refuse(id, 'too-fast');
    }
    if (!this.#isNews(order)) return;
    if (isValidSignature(order, room, verifyInScript)) this.#step(id, { type: 'order', order });
    else this.#refuse(id, 'bad-proof');
  }

  get #room(): Room | undefined {
    return roomAt(this.#signaling, this.#options.room);
  }

  #isNews(order: SignedOrder): boolean {
    return outranks(order, this.#room?.order ?? null);
  }

  /** Passes a signal from one member to another, for example a request to dial. */
  #passOn(id: ConnectionId, { to, data }: Extract<ToServer, { type: 'signal' }>): void {
    const room = this.#room;
    const from = room?.seats.get(id);
    const receiver = room?.present.get(to);
    if (from === undefined || !receiver) {
      return this.#tell(id, { type: 'error', error: 'not-there', about: to });
    }
    const waitingBytes = this.#guests.get(receiver.connection)?.waitingBytes() ?? 0;
    if (waitingBytes > signalBytesMax) return;
    this.#tell(receiver.connection, { type: 'signal', from, data });
  }

  #step(connection: ConnectionId, said: Said): void {
    const at = this.#options.clock.now();
    const event = { ...said, ...this.#options.room, connection, at };
    for (const item of step(this.#signaling, event, at)) {
      if (!('close' in item)) this.#tell(item.to, item.message);
      else {
        // A call ends without a reason, so send the reason first.
        if (item.close === 'replaced') this.#refuse(item.to, 'replaced');
        const guest = this.#guests.get(item.to);
        this.#guests.delete(item.to);
        guest?.end(closeReasons[item.close], '');
      }
    }
  }

  #depart(id: ConnectionId): void {
    if (this.#guests.delete(id)) this.#step(id, { type: 'disconnect' });
  }

  #refuse(to: ConnectionId, error: SignalingError): void {
    this.#tell(to, { type: 'error', error });
  }

  #tell(to: ConnectionId, message: ToTab): void {
    this.#guests.get(to)?.say(JSON.stringify(message));
  }
}

/** The slot of a caller in its room; 0 for the signaling host, and for ids without a slot. */
export function slotOf(id: string): number {
  const slot = Number(peerIdPattern.exec(id)?.[1] ?? 0);
  return slot <= slotMax ? slot : 0;
}
