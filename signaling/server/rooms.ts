/**
 * The rooms of this process. It turns what a client does into an event, steps the room's rules with it (rules/room.ts),
 * and sends their output to the sockets.
 *
 * Events pass through a {@link RoomReplication}, so that several processes can share a room. In a lone process, that
 * changes nothing: `subscribe` calls back at once, and a published event or an envelope comes straight back.
 */
import { outranks, type SignedOrder, type RoomName } from '../rules/authority.ts';
import type { BusPayload, Parcel } from '../cluster/bus-messages.ts';
import { RoomReplication } from '../cluster/replication.ts';
import type { RoomBus } from '../cluster/bus.ts';
import type { ServerCounts } from './counts.ts';
import {
  dropRoom,
  expire,
  mayMakeRoom,
  roomAt,
  roomsWith,
  roomTypedAs,
  step,
  type DirectoryEvent,
  type Entering,
  type RoomDirectory,
} from '../rules/directory.ts';
import { deliver, sendMessage, sendRelayed, type Guest } from './guests.ts';
import { drawCode } from './draw-code.ts';
import { detached } from '../network/outbox.ts';
import { wholeHall, type SignalingError } from '../rules/messages.ts';
import { RoomShares } from './room-shares.ts';
import { refuse } from '../rules/room.ts';
import {
  connectionsOf,
  personAt,
  personWith,
  processOf,
  receiverOf,
  waitingAt,
  type ConnectionId,
  type RoomOutput,
  type Room,
} from '../rules/room-state.ts';
import type { ServerPlatform } from './platform.ts';

export interface RoomsOptions {
  readonly directory: RoomDirectory;
  readonly guests: ReadonlyMap<ConnectionId, Guest>;
  readonly bus: RoomBus;
  readonly counts: ServerCounts;
  /** What the codes of rooms opened here begin with. */
  readonly firstLetters: string;
  readonly platform: ServerPlatform;
}

type OmitInEach<E, Keys extends PropertyKey> = E extends unknown ? Omit<E, Keys> : never;
/** What a client claims about itself at the door. */
export type EntryRequest = Omit<Entering, keyof RoomName | 'at' | 'connection'>;
/** What a client does in a room, or while it waits for one. */
type Act = OmitInEach<Exclude<DirectoryEvent, Entering>, keyof RoomName | 'at' | 'connection'>;

export class Rooms {
  readonly #options: RoomsOptions;
  readonly #shares: RoomShares;
  readonly #replication: RoomReplication;
  /** By code: how many entries this process has published and not stepped yet. Never 0. */
  readonly #entriesUnderWay = new Map<string, number>();

  constructor(options: RoomsOptions) {
    const { directory, bus, counts, platform } = options;
    this.#options = options;
    this.#shares = new RoomShares(directory, (room) => {
      dropRoom(directory, room);
      // Later, since the entry that needs the place may be for the same code.
      queueMicrotask(() => this.#replication.unsubscribeIfUnused(room.code));
    });
    this.#replication = new RoomReplication({
      directory,
      bus,
      now: platform.now,
      after: platform.after,
      onEvent: (event) => this.#step(event),
      onParcel: (parcel) => this.#onParcel(parcel),
      onOutput: (output) => this.#deliver(output),
      onMerged: (room) => this.#disconnectClosed(room, connectionsOf(room)),
      onBadMessage: () => counts.busMessagesBad++,
      isInUse: (code) => directory.byCode.has(code) || this.#entriesUnderWay.has(code),
    });
  }

  /** Opens a room with a code that no other room has. */
  create(guest: Guest, entry: EntryRequest): void {
    const code = drawCode(this.#options.firstLetters, this.#options.platform.randomBelow);
    this.#lookUp(guest, code, () => {
      if (roomsWith(this.#options.directory, code).length > 0) this.create(guest, entry);
      else this.#publishEntry(guest, { code, founder: entry.member.id }, entry);
    });
  }

  /** Admits `guest`, whichever process has its room, or sends it an error. Other rooms with its code do not matter. */
  enter(guest: Guest, name: RoomName, entry: EntryRequest): void {
    this.#lookUp(guest, name.code, () => this.#publishEntry(guest, name, entry));
  }

  /** Like {@link enter}, for a code that a person typed. Calls `found` first if it names a room. */
  enterTyped(guest: Guest, code: string, entry: EntryRequest, found: (room: Room) => void): void {
    this.#lookUp(guest, code, () => {
      const room = roomTypedAs(this.#options.directory, code);
      if (typeof room === 'string') return this.#refuse(guest, room);
      found(room);
      this.#publishEntry(guest, { code, founder: room.founder }, entry);
    });
  }

  /** Publishes what `guest` does in the room it is in. */
  act(guest: Guest, act: Act): void {
    if (!guest.room) return;
    this.#replication.publish({
      ...act,
      ...guest.room,
      connection: guest.id,
      at: this.#options.platform.wallClock(),
    });
  }

  /** Whether `order` would replace the one that this process knows for that room. */
  isNews(name: RoomName, order: SignedOrder): boolean {
    return outranks(order, roomAt(this.#options.directory, name)?.order ?? null);
  }

  /** The room that last let `guest` in, or let it wait. */
  roomOf({ room }: Guest): Room | undefined {
    return room ? roomAt(this.#options.directory, room) : undefined;
  }

  /** The member behind `guest`; `null` outside a room, in the hall, and while it waits for approval. */
  memberOf(guest: Guest): string | null {
    return this.roomOf(guest)?.seats.get(guest.id) ?? null;
  }

  /** Forwards a payload of `guest` to the person `to` of its room, or answers that it is not there. */
  pass(guest: Guest, to: string, load: BusPayload): void {
    const notThere = (): void => this.#deliver(refuse(guest.id, 'not-there', { about: to }));
    const room = this.roomOf(guest);
    const from = room && personAt(room, guest.id);
    if (!room || !from) return notThere();
    const target = receiverOf(room, from, to);
    // Signals make links, and the hall has none.
    const isAllowed = 'frame' in load || (room.present.has(from) && room.present.has(to));
    if (!target || !isAllowed) return notThere();
    const parcel: Parcel = { code: room.code, founder: room.founder, to, ...load };
    this.#replication.sendParcel(processOf(target.connection), parcel, notThere);
  }

  /** Forwards a frame to all guests in the hall. It travels once to each process that has some of them. */
  passToHall({ code, founder, hallSeats }: Room, frame: Buffer): void {
    const parcel: Parcel = { code, founder, to: wholeHall, frame };
    for (const process of new Set([...hallSeats.keys()].map(processOf))) {
      this.#replication.sendParcel(process, parcel, () => undefined);
    }
  }

  /** Forgets rooms that have been empty too long. */
  expire(): void {
    for (const code of expire(this.#options.directory, this.#options.platform.now())) {
      this.#replication.unsubscribeIfUnused(code);
    }
    this.#shares.forgetGone((code) => this.#entriesUnderWay.has(code));
  }

  #onParcel(parcel: Parcel): void {
    const room = roomAt(this.#options.directory, parcel);
    if (!room) return;
    const targets =
      parcel.to === wholeHall ? [...room.hall.values()] : [personWith(room, parcel.to)];
    const receivers = targets.flatMap(
      (target) => (target && this.#options.guests.get(target.connection)) ?? [],
    );
    if ('signal' in parcel) {
      for (const receiver of receivers) sendMessage(receiver, parcel.signal);
      return;
    }
    // All outboxes share one copy.
    const frame = detached(parcel.frame);
    for (const receiver of receivers) sendRelayed(receiver, frame, room);
  }

  /** Publishes the entry, if its room exists or may be made. */
  #publishEntry(guest: Guest, name: RoomName, entry: EntryRequest): void {
    const event = {
      ...entry,
      ...name,
      connection: guest.id,
      at: this.#options.platform.wallClock(),
    };
    if (!roomAt(this.#options.directory, name)) {
      if (!mayMakeRoom(event)) return this.#refuse(guest, 'no-such-room');
      if (!this.#shares.makePlace(guest.address)) return this.#refuse(guest, 'server-full');
      this.#shares.add(guest.address, name);
    }
    this.#countEntry(name.code, 1);
    this.#replication.publish(event);
  }

  #refuse(guest: Guest, why: SignalingError): void {
    guest.entering = false;
    this.#deliver(refuse(guest.id, why));
  }

  /** Begins an entry. The rooms that other processes send for it take memory here, so they count for its address. */
  #lookUp(guest: Guest, code: string, known: () => void): void {
    guest.entering = true;
    this.#replication.subscribe(code, () => {
      for (const room of roomsWith(this.#options.directory, code)) {
        this.#shares.add(guest.address, room);
      }
      known();
    });
  }

  #countEntry(code: string, change: 1 | -1): void {
    const count = (this.#entriesUnderWay.get(code) ?? 0) + change;
    if (count > 0) this.#entriesUnderWay.set(code, count);
    else this.#entriesUnderWay.delete(code);
  }

  #step(event: DirectoryEvent): void {
    const { directory, bus, platform } = this.#options;
    this.#deliver(step(directory, event, platform.now()));
    if ('member' in event && processOf(event.connection) === bus.process) this.#entered(event);
  }

  /** An entry of this process has been stepped: the client is in, or waits, or has got an error. */
  #entered({ code, founder, connection }: Entering): void {
    this.#countEntry(code, -1);
    const guest = this.#options.guests.get(connection);
    const room = roomAt(this.#options.directory, { code, founder });
    const hasPlace =
      room !== undefined &&
      (personAt(room, connection) ?? waitingAt(room, connection)) !== undefined;
    if (guest) {
      guest.entering = false;
      // A tab may change rooms on one connection.
      if (hasPlace && !isAt(guest, room)) {
        this.act(guest, { type: 'disconnect' });
        guest.room = { code, founder };
      }
    }
    if (hasPlace) this.#disconnectClosed(room, [connection]);
    this.#replication.unsubscribeIfUnused(code);
  }

  /** Gives up places whose sockets, of this process, have closed or moved to another room. */
  #disconnectClosed(room: Room, connections: readonly ConnectionId[]): void {
    const { guests, bus } = this.#options;
    const { code, founder } = room;
    for (const connection of connections) {
      if (processOf(connection) !== bus.process || isAt(guests.get(connection), room)) continue;
      this.#replication.publish({
        type: 'disconnect',
        code,
        founder,
        connection,
        at: this.#options.platform.wallClock(),
      });
    }
  }

  #deliver(outgoing: readonly RoomOutput[]): void {
    deliver(this.#options.guests, outgoing);
  }
}

const isAt = (guest: Guest | undefined, room: RoomName): boolean =>
  guest?.room?.code === room.code && guest.room.founder === room.founder;
