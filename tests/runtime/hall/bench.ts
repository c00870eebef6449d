/** A hall in one process, with a manual clock. Its server enforces no door, and can drop, repeat and forge frames. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { openDoor, signDelegation, signOrder } from '#signaling/rules/authority.ts';
import type { Door, SignedOrder } from '#signaling/rules/authority.ts';
import { wholeHall } from '#signaling/rules/messages.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { HallHost, type HallHostNews } from '#runtime/hall/host.ts';
import type { HallLine, HallLineEvent, HallStore } from '#runtime/hall/line.ts';
import type { HallPut } from '#runtime/hall/messages.ts';
import { textSignerOf } from '#runtime/room/config/room-config.ts';
import { createIdentity, createSigner, type Identity } from '#runtime/room/seats/identity.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { hallSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

export const code = 'K7PQ2X';

export interface SentFrame {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly frame: Uint8Array;
}

interface Socket {
  readonly events: Set<(event: HallLineEvent) => void>;
  readonly frames: Set<(from: MemberId, frame: Uint8Array) => void>;
}

export interface BenchHost {
  readonly id: MemberId;
  readonly hall: HallHost;
  readonly news: HallHostNews[];
  /** The id of a put's answer is its index. */
  readonly puts: (HallPut & { readonly writer: MemberId })[];
  rank: number | null;
}

export class HallBench {
  readonly clock = new ManualClock();
  readonly founder = createIdentity(browserThread);
  /** Every frame that was sent, also the dropped ones. */
  readonly log: SentFrame[] = [];
  readonly names = new Map<MemberId, string>([[this.founder.id, 'Leo']]);
  order: SignedOrder | null = null;
  drops: (sent: SentFrame) => boolean = () => false;
  readonly #sockets = new Map<MemberId, Socket>();
  readonly #guests = new Map<MemberId, Identity>();
  readonly #records = new Map<string, unknown>();

  /** The founder signs the next policy. The server learns nothing of it. */
  async give(deputies: readonly MemberId[] = [], door: Partial<Door> = {}): Promise<SignedOrder> {
    const signer = textSignerOf(await createSigner(browserThread, this.founder));
    const edition = (this.order?.delegation.edition ?? -1) + 1;
    const delegation = await signDelegation(
      { room: code, edition, deputies: [...deputies] },
      signer,
    );
    const terms = {
      delegation,
      number: 0,
      door: { ...openDoor, ...door },
      roomConfig: '0'.repeat(64),
    };
    return (this.order = await signOrder(terms, signer));
  }

  /** A facilitator's page. Another one with the same identity is its reload. */
  async host(identity = this.founder, order = () => this.order): Promise<BenchHost> {
    const { id } = identity;
    const signer = await createSigner(browserThread, identity);
    const hall = new HallHost({
      line: this.#line(id),
      identity,
      crypto: browserThread.crypto,
      sign: (message) => signer.sign(message),
      clock: this.clock,
      store: this.#store(id),
      room: {
        code,
        order,
        rank: () => host.rank,
        nameOf: (member) => this.names.get(member) ?? 'somebody',
        isBlank: () => false,
        hasLessons: () => false,
        writing: () => 'open',
        submit: (put, writer) => host.puts.push({ ...put, writer }) - 1,
      },
    });
    const host: BenchHost = { id, hall, news: [], puts: [], rank: 1 };
    hall.listen((news) => host.news.push(news));
    await hall.begin();
    const came = [...this.#guests.values()].map((guest) => this.#announced(guest));
    this.tell(id, { type: 'hall', came, left: [] });
    return host;
  }

  /** A guest's page. Another one with the same identity is its reload. */
  guest(
    name: string,
    identity = createIdentity(browserThread),
  ): HallGuest<HallView> & { readonly identity: Identity } {
    const line = this.#line(identity.id);
    const guest = new HallGuest({
      line,
      identity,
      crypto: browserThread.crypto,
      clock: this.clock,
      schemas: hallSchemas,
      store: this.#store(identity.id),
    });
    this.#enter(name, identity);
    return Object.assign(guest, { identity });
  }

  /** A guest's key and connection, without any protocol. */
  socket(name: string): { readonly identity: Identity; readonly line: HallLine } {
    const identity = createIdentity(browserThread);
    const line = this.#line(identity.id);
    this.#enter(name, identity);
    return { identity, line };
  }

  tell(to: MemberId, event: HallLineEvent): void {
    for (const listener of this.#sockets.get(to)?.events ?? []) listener(event);
  }

  deliver({ from, to, frame }: SentFrame): void {
    for (const id of to === wholeHall ? this.#guests.keys() : [to]) {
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
    const { delegation } = this.order ?? {};
    this.tell(id, {
      type: 'inHall',
      code,
      founder: this.founder.id,
      ...(delegation && { delegation }),
    });
    for (const other of this.#sockets.keys()) {
      if (!this.#guests.has(other))
        this.tell(other, { type: 'hall', came: [this.#announced(identity)], left: [] });
    }
  }

  #announced({ id, publicKey }: Identity) {
    return { id, publicKey: bytesToHex(publicKey), name: this.names.get(id) ?? '' };
  }

  /** It replaces an earlier connection of the same key. */
  #line(from: MemberId): HallLine {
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
