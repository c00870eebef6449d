/**
 * The rooms of this process. Turns a client's request into an event, applies it to the room's state machine
 * (rules/room.ts), and sends the output to the sockets.
 *
 * Events pass through a {@link RoomReplication}, so that several processes can share a room. In a single process, all
 * its callbacks are synchronous.
 */
import { policyOutranks, type SignedPolicy, type RoomIdentity } from '../rules/signed-policy.ts';
import type { BusPayload, BusEnvelope } from '../cluster/bus-messages.ts';
import { RoomReplication } from '../cluster/replication.ts';
import type { RoomBus } from '../cluster/bus.ts';
import type { ServerCounters } from '../hosting/metrics.ts';
import {
  dropRoom,
  expireRooms,
  mayCreateRoom,
  findRoom,
  roomsWithCode,
  roomForTypedCode,
  stepRoomDirectory,
  type DirectoryEvent,
  type RoomEntryEvent,
  type RoomDirectory,
} from '../rules/directory.ts';
import {
  deliverRoomOutput,
  sendToClient,
  sendRelayedFrame,
  type ConnectedClient,
} from './connected-client.ts';
import { randomRoomCode } from '../rules/room-code.ts';
import { copyFrameIfShared } from '../limits/outbox.ts';
import { hallBroadcastId, type SignalingError } from '../rules/messages.ts';
import { RoomQuota } from '../limits/room-quota.ts';
import { errorOutput } from '../rules/room.ts';
import {
  connectionsOf,
  personIdAt,
  roomPresenceOf,
  serverProcessOf,
  allowedReceiverOf,
  waitingEntrantAt,
  type ConnectionId,
  type RoomOutput,
  type SignalingRoom,
} from '../rules/room-state.ts';
import type { ServerPlatform } from '../platform.ts';

export interface RoomServiceOptions {
  readonly directory: RoomDirectory;
  readonly clients: ReadonlyMap<ConnectionId, ConnectedClient>;
  readonly bus: RoomBus;
  readonly counters: ServerCounters;
  /** The characters with which new room codes may begin. */
  readonly firstLetters: string;
  readonly platform: ServerPlatform;
}

type OmitInEach<E, Keys extends PropertyKey> = E extends unknown ? Omit<E, Keys> : never;
/** A client's request to create, join or resume a room. */
export type EntryRequest = Omit<RoomEntryEvent, keyof RoomIdentity | 'at' | 'connection'>;
/** A client's event other than an entry request, without the fields that the server fills in. */
type ClientEvent = OmitInEach<
  Exclude<DirectoryEvent, RoomEntryEvent>,
  keyof RoomIdentity | 'at' | 'connection'
>;

export class RoomService {
  readonly #options: RoomServiceOptions;
  readonly #quota: RoomQuota;
  readonly #replication: RoomReplication;
  /** For each room code: the number of entry events that this process has published but not yet applied. Never 0. */
  readonly #pendingEntries = new Map<string, number>();

  constructor(options: RoomServiceOptions) {
    const { directory, bus, counters, platform } = options;
    this.#options = options;
    this.#quota = new RoomQuota(directory, (room) => {
      dropRoom(directory, room);
      // Deferred, because the entry that caused this eviction may need the same topic.
      queueMicrotask(() => this.#replication.unsubscribeIfUnused(room.code));
    });
    this.#replication = new RoomReplication({
      directory,
      bus,
      now: platform.now,
      after: platform.after,
      onEvent: (event) => this.#step(event),
      onEnvelope: (envelope) => this.#onEnvelope(envelope),
      onOutput: (output) => this.#deliver(output),
      onMerged: (room) => this.#disconnectClosed(room, connectionsOf(room)),
      onBadMessage: () => counters.busMalformed.inc(),
      isInUse: (code) => directory.byCode.has(code) || this.#pendingEntries.has(code),
    });
  }

  /** Opens a room with a code that no other room has. */
  create(client: ConnectedClient, entry: EntryRequest): void {
    const code = randomRoomCode(this.#options.firstLetters, this.#options.platform.randomBelow);
    this.#lookUp(client, code, () => {
      if (roomsWithCode(this.#options.directory, code).length > 0) this.create(client, entry);
      else this.#publishEntry(client, { code, founder: entry.member.id }, entry);
    });
  }

  /** Admits `client`, whichever process has its room, or sends it an error. Other rooms with its code do not matter. */
  enter(client: ConnectedClient, identity: RoomIdentity, entry: EntryRequest): void {
    this.#lookUp(client, identity.code, () => this.#publishEntry(client, identity, entry));
  }

  /** Like {@link enter}, for a code that a person typed. Calls `found` first if it names a room. */
  enterByTypedCode(
    client: ConnectedClient,
    code: string,
    entry: EntryRequest,
    found: (room: SignalingRoom) => void,
  ): void {
    this.#lookUp(client, code, () => {
      const room = roomForTypedCode(this.#options.directory, code);
      if (typeof room === 'string') return this.#refuse(client, room);
      found(room);
      this.#publishEntry(client, { code, founder: room.founder }, entry);
    });
  }

  /** Publishes what `client` does in the room it is in. */
  publishEvent(client: ConnectedClient, event: ClientEvent): void {
    if (!client.room) return;
    this.#replication.publish({
      ...event,
      ...client.room,
      connection: client.id,
      at: this.#options.platform.wallClock(),
    });
  }

  /** Whether `policy` would replace the one that this process knows for that room. */
  isNewerPolicy(identity: RoomIdentity, policy: SignedPolicy): boolean {
    return policyOutranks(policy, findRoom(this.#options.directory, identity)?.policy ?? null);
  }

  /** The room that last let `client` in, or let it wait. */
  roomOf({ room }: ConnectedClient): SignalingRoom | undefined {
    return room ? findRoom(this.#options.directory, room) : undefined;
  }

  /** The member id of `client`; `null` if it is in no room, is a hall guest, or is waiting for approval. */
  memberOf(client: ConnectedClient): string | null {
    return this.roomOf(client)?.membersByConnection.get(client.id) ?? null;
  }

  /** Forwards a payload of `client` to the person `to` of its room, or answers that it is not there. */
  forward(client: ConnectedClient, to: string, payload: BusPayload): void {
    const notThere = (): void => this.#deliver(errorOutput(client.id, 'not-there', { about: to }));
    const room = this.roomOf(client);
    const from = room && personIdAt(room, client.id);
    if (!room || !from) return notThere();
    const target = allowedReceiverOf(room, from, to);
    // Hall guests have no WebRTC links, so only members may exchange signals.
    const isAllowed = 'frame' in payload || (room.present.has(from) && room.present.has(to));
    if (!target || !isAllowed) return notThere();
    const envelope: BusEnvelope = { code: room.code, founder: room.founder, to, ...payload };
    this.#replication.sendEnvelope(serverProcessOf(target.connection), envelope, notThere);
  }

  /** Forwards a frame to all guests in the hall. It travels once to each process that has some of them. */
  forwardToHall({ code, founder, guestsByConnection }: SignalingRoom, frame: Buffer): void {
    const envelope: BusEnvelope = { code, founder, to: hallBroadcastId, frame };
    for (const process of new Set([...guestsByConnection.keys()].map(serverProcessOf))) {
      this.#replication.sendEnvelope(process, envelope, () => undefined);
    }
  }

  /** Forgets rooms that have been empty too long. */
  expire(): void {
    for (const code of expireRooms(this.#options.directory, this.#options.platform.now())) {
      this.#replication.unsubscribeIfUnused(code);
    }
    this.#quota.pruneDropped((code) => this.#pendingEntries.has(code));
  }

  #onEnvelope(envelope: BusEnvelope): void {
    const room = findRoom(this.#options.directory, envelope);
    if (!room) return;
    const targets =
      envelope.to === hallBroadcastId
        ? [...room.hall.values()]
        : [roomPresenceOf(room, envelope.to)];
    const receivers = targets.flatMap(
      (target) => (target && this.#options.clients.get(target.connection)) ?? [],
    );
    if ('signal' in envelope) {
      for (const receiver of receivers) sendToClient(receiver, envelope.signal);
      return;
    }
    // All outboxes share one copy.
    const frame = copyFrameIfShared(envelope.frame);
    for (const receiver of receivers) sendRelayedFrame(receiver, frame, room);
  }

  /** Publishes the entry, if its room exists or may be made. */
  #publishEntry(client: ConnectedClient, identity: RoomIdentity, entry: EntryRequest): void {
    const event = {
      ...entry,
      ...identity,
      connection: client.id,
      at: this.#options.platform.wallClock(),
    };
    if (!findRoom(this.#options.directory, identity)) {
      if (!mayCreateRoom(event)) return this.#refuse(client, 'no-such-room');
      if (!this.#quota.makeSpace(client.address)) return this.#refuse(client, 'server-full');
      this.#quota.add(client.address, identity);
    }
    this.#countEntry(identity.code, 1);
    this.#replication.publish(event);
  }

  #refuse(client: ConnectedClient, why: SignalingError): void {
    client.entering = false;
    this.#deliver(errorOutput(client.id, why));
  }

  /** Fetches the rooms with `code` from other processes. They use memory here, so they count towards the client's quota. */
  #lookUp(client: ConnectedClient, code: string, onSynced: () => void): void {
    client.entering = true;
    this.#replication.subscribe(code, () => {
      for (const room of roomsWithCode(this.#options.directory, code)) {
        this.#quota.add(client.address, room);
      }
      onSynced();
    });
  }

  #countEntry(code: string, change: 1 | -1): void {
    const count = (this.#pendingEntries.get(code) ?? 0) + change;
    if (count > 0) this.#pendingEntries.set(code, count);
    else this.#pendingEntries.delete(code);
  }

  #step(event: DirectoryEvent): void {
    const { directory, bus, platform } = this.#options;
    this.#deliver(stepRoomDirectory(directory, event, platform.now()));
    if ('member' in event && serverProcessOf(event.connection) === bus.process)
      this.#finishEntry(event);
  }

  /** Completes a local client's entry, after the room has admitted, queued or refused it. */
  #finishEntry({ code, founder, connection }: RoomEntryEvent): void {
    this.#countEntry(code, -1);
    const client = this.#options.clients.get(connection);
    const room = findRoom(this.#options.directory, { code, founder });
    const hasPlace =
      room !== undefined &&
      (personIdAt(room, connection) ?? waitingEntrantAt(room, connection)) !== undefined;
    if (client) {
      client.entering = false;
      // If the client has switched rooms on the same connection, disconnect it from its previous room.
      if (hasPlace && !isInRoom(client, room)) {
        this.publishEvent(client, { type: 'disconnect' });
        client.room = { code, founder };
      }
    }
    if (hasPlace) this.#disconnectClosed(room, [connection]);
    this.#replication.unsubscribeIfUnused(code);
  }

  /** Publishes `disconnect` for each local connection that has closed or moved to another room. */
  #disconnectClosed(room: SignalingRoom, connections: readonly ConnectionId[]): void {
    const { clients, bus } = this.#options;
    const { code, founder } = room;
    for (const connection of connections) {
      if (serverProcessOf(connection) !== bus.process || isInRoom(clients.get(connection), room))
        continue;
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
    deliverRoomOutput(this.#options.clients, outgoing);
  }
}

const isInRoom = (client: ConnectedClient | undefined, room: RoomIdentity): boolean =>
  client?.room?.code === room.code && client.room.founder === room.founder;
