/** A hall in one process, with a manual clock. Its server enforces no door, and can drop, repeat and forge frames. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { initialOpenDoor, signDelegation, signPolicy } from '#signaling/rules/signed-policy.ts';
import type { Door, SignedPolicy } from '#signaling/rules/signed-policy.ts';
import { hallBroadcastId, type PresentMember } from '#signaling/rules/messages.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { HallHost, type HallHostEvent } from '#runtime/hall/host.ts';
import type { HallConnection, HallConnectionEvent, HallStore } from '#runtime/hall/connection.ts';
import type { HallPut } from '#runtime/hall/messages.ts';
import { textSignerOf } from '#runtime/room/config/room-config.ts';
import { createIdentitySigner, type Identity } from '#runtime/room/seats/identity.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { hallContentSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { createIdentity } from '../../setup/identities.ts';

export const harnessRoomCode = 'K7PQ2X';

export interface SentFrame {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly frame: Uint8Array;
}

interface Socket {
  readonly events: Set<(event: HallConnectionEvent) => void>;
  readonly frames: Set<(from: MemberId, frame: Uint8Array) => void>;
}

export interface HarnessHost {
  readonly id: MemberId;
  readonly hall: HallHost;
  readonly events: HallHostEvent[];
  /** The id of a put's answer is its index. */
  readonly puts: (HallPut & { readonly writer: MemberId })[];
  rank: number | null;
}

export class HallHarness {
  readonly clock = new ManualClock();
  readonly founder = createIdentity(browserThreadPlatform);
  /** Every frame that was sent, also the dropped ones. */
  readonly log: SentFrame[] = [];
  readonly names = new Map<MemberId, string>([[this.founder.id, 'Leo']]);
  policy: SignedPolicy | null = null;
  drops: (sent: SentFrame) => boolean = () => false;
  readonly #sockets = new Map<MemberId, Socket>();
  readonly #guests = new Map<MemberId, Identity>();
  readonly #records = new Map<string, unknown>();

  /** The founder signs the next policy. The server learns nothing of it. */
  async signNextPolicy(
    deputies: readonly MemberId[] = [],
    door: Partial<Door> = {},
  ): Promise<SignedPolicy> {
    const signer = textSignerOf(await createIdentitySigner(browserThreadPlatform, this.founder));
    const edition = (this.policy?.delegation.edition ?? -1) + 1;
    const delegation = await signDelegation(
      { room: harnessRoomCode, edition, deputies: [...deputies] },
      signer,
    );
    const terms = {
      delegation,
      number: 0,
      door: { ...initialOpenDoor, ...door },
      roomConfig: '0'.repeat(64),
    };
    return (this.policy = await signPolicy(terms, signer));
  }

  /**
   * A facilitator's page. Another one with the same identity is its reload.
   *
   * @param early the guests whom the server names before the page has read its disk
   */
  async host(
    identity = this.founder,
    policy = () => this.policy,
    early: readonly MemberId[] = [],
  ): Promise<HarnessHost> {
    const { id } = identity;
    const signer = await createIdentitySigner(browserThreadPlatform, identity);
    const hall = new HallHost({
      connection: this.#connection(id),
      identity,
      crypto: browserThreadPlatform.crypto,
      sign: (message) => signer.sign(message),
      clock: this.clock,
      store: this.#store(id),
      room: {
        code: harnessRoomCode,
        policy,
        rank: () => host.rank,
        nameOf: (member) => this.names.get(member) ?? 'somebody',
        memberSince: () => null,
        isBlank: () => false,
        groupOrder: () => null,
        upcomingCode: () => [],
        hasLessons: () => false,
        writing: () => 'open',
        emptyEpoch: () => 1,
        submit: (put, writer) => host.puts.push({ ...put, writer }) - 1,
      },
    });
    const host: HarnessHost = { id, hall, events: [], puts: [], rank: 1 };
    hall.listen((event) => host.events.push(event));
    const came = [...this.#guests.values()].map((guest) => this.#announced(guest));
    const begun = hall.begin();
    if (early.length > 0)
      this.emit(id, { type: 'hall', came: came.filter((one) => early.includes(one.id)), left: [] });
    await begun;
    this.emit(id, { type: 'hall', came, left: [] });
    return host;
  }

  /** A guest's page. Another one with the same identity is its reload. */
  guest(
    name: string,
    identity = createIdentity(browserThreadPlatform),
  ): HallGuest<HallView> & { readonly identity: Identity } {
    const connection = this.#connection(identity.id);
    const guest = new HallGuest({
      connection,
      identity,
      crypto: browserThreadPlatform.crypto,
      clock: this.clock,
      schemas: hallContentSchemas,
      store: this.#store(identity.id),
    });
    this.#enter(name, identity);
    return Object.assign(guest, { identity });
  }

  /** A guest's key and connection, without any protocol. */
  socket(name: string): { readonly identity: Identity; readonly connection: HallConnection } {
    const identity = createIdentity(browserThreadPlatform);
    const connection = this.#connection(identity.id);
    this.#enter(name, identity);
    return { identity, connection };
  }

  /** What the server would say of a guest who never speaks. It costs no key pair. */
  bareKey(name: string): PresentMember {
    const key = browserThreadPlatform.randomBytes(32);
    return { id: memberIdOf(key), publicKey: bytesToHex(key), name };
  }

  emit(to: MemberId, event: HallConnectionEvent): void {
    for (const listener of this.#sockets.get(to)?.events ?? []) listener(event);
  }

  deliver({ from, to, frame }: SentFrame): void {
    for (const id of to === hallBroadcastId ? this.#guests.keys() : [to]) {
      for (const receive of this.#sockets.get(id)?.frames ?? []) receive(from, frame);
    }
  }

  /** Moves the clock until `holds`. Signatures take real time, so it waits a little at each step. */
  async until(holds: () => unknown, stepMs = 50): Promise<void> {
    while (!holds()) {
      await new Promise((resolve) => setTimeout(resolve));
      this.clock.advance(stepMs);
    }
  }

  pass(ms: number): Promise<void> {
    const end = this.clock.now() + ms;
    return this.until(() => this.clock.now() >= end, 250);
  }

  #enter(name: string, identity: Identity): void {
    const { id } = identity;
    this.names.set(id, name);
    this.#guests.set(id, identity);
    const { delegation } = this.policy ?? {};
    this.emit(id, {
      type: 'inHall',
      code: harnessRoomCode,
      founder: this.founder.id,
      ...(delegation && { delegation }),
    });
    for (const other of this.#sockets.keys()) {
      if (!this.#guests.has(other))
        this.emit(other, { type: 'hall', came: [this.#announced(identity)], left: [] });
    }
  }

  #announced({ id, publicKey }: Identity) {
    return { id, publicKey: bytesToHex(publicKey), name: this.names.get(id) ?? '' };
  }

  /** It replaces an earlier connection of the same key. */
  #connection(from: MemberId): HallConnection {
    const socket: Socket = { events: new Set(), frames: new Set() };
    this.#sockets.set(from, socket);
    const listen = <T>(set: Set<T>, listener: T) => {
      set.add(listener);
      return () => void set.delete(listener);
    };
    return {
      connected: true,
      on: (listener) => listen(socket.events, listener),
      onHallFrame: (receive) => listen(socket.frames, receive),
      relay: (to, frame) => {
        if (this.#sockets.get(from) !== socket) return;
        const sent = { from, to, frame };
        this.log.push(sent);
        if (!this.drops(sent)) queueMicrotask(() => this.deliver(sent));
      },
    };
  }

  #store(owner: MemberId): HallStore {
    return {
      get: (key) => Promise.resolve({ ok: true, value: this.#records.get(owner + key) }),
      put: (key, value) => Promise.resolve(this.#records.set(owner + key, value)),
    };
  }
}
