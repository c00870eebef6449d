/**
 * The hall in a member's tab. Every facilitator's tab knows the guests; the one that is the host talks with them. In
 * any other tab, and in a room without a hall, it does nothing.
 */
import type { Result } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { admissionOf, type SignedOrder } from '#signaling/rules/authority.ts';
import { wholeHall } from '#signaling/rules/messages.ts';
import type { Sign } from '#runtime/host/crypto/ed25519.ts';
import type { Agree } from '#runtime/host/crypto/pair-secret.ts';
import { bytesOfJson, held, parse } from '#runtime/host/wire.ts';
import type { Clock, TimerHandle } from '#runtime/tab/clock.ts';
import { Broadcaster } from './broadcaster.ts';
import { noContent, type HallContent, type OwnVotes, type Vote } from './content.ts';
import type { HallIdentity, HallLine, HallLineEvent, HallStore } from './line.ts';
import {
  fromGuestSchema,
  type FromGuest,
  type HallCluster,
  type HallOwn,
  type HallPut,
  type HallWriting,
} from './messages.ts';
import { frameKinds, isHello, welcomeFor } from './seal.ts';
import { Visitors, type HallPerson, type NamedGuest, type Visitor } from './visitors.ts';
import { HallWrites } from './writes.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';

export type { HallPerson };

/** What the host reads of its room, and does in it. */
export interface HostedRoom {
  readonly code: string;
  order(): SignedOrder | null;
  /** `null` unless this tab is the host. Otherwise 0 for the presenter, and more for those who stand in. */
  rank(): number | null;
  nameOf(id: MemberId): string;
  /** Whether big screens show an empty page. */
  isBlank(): boolean;
  /** Whether a facilitator presents lessons. */
  hasLessons(): boolean;
  /** Whether the cluster takes writes, apart from lessons. */
  writing(): Exclude<HallWriting, 'lesson'>;
  /** Sends the put to the cluster. Returns the id that {@link HallHost.settle} will get. */
  submit(put: HallPut, writer: MemberId): number;
}

export interface HallHostOptions {
  readonly line: HallLine;
  readonly identity: HallIdentity;
  readonly crypto: Cryptography;
  readonly sign: Sign;
  readonly clock: Clock;
  readonly store: HallStore;
  readonly room: HostedRoom;
}

export type HallHostNews =
  /** {@link HallHost.guests} or {@link HallHost.isHost} has changed. At most a few times a second. */
  | { readonly type: 'changed' }
  /** A guest has opened its channel to this host, or has opened it again. */
  | { readonly type: 'welcomed'; readonly from: MemberId }
  /** It comes again until {@link HallHost.sendVotes} confirms it. Nobody has checked its turn. */
  | { readonly type: 'vote'; readonly from: MemberId; readonly vote: Vote }
  /** A device has sent this code, to become a deputy. */
  | { readonly type: 'pair'; readonly from: MemberId; readonly code: string };

const lookMs = 250;
/** A guest who lacks the newest state gets it at most this often, in ms: a small frame must not cause many large ones. */
const repeatEveryMs = 2_000;
/** Messages to single guests in one task: a thousand new scores must not stall the wall. */
const ownsPerTask = 40;

export class HallHost {
  readonly #options: HallHostOptions;
  readonly #agree: Agree;
  readonly #visitors: Visitors;
  readonly #writes: HallWrites;
  readonly #listeners = new Set<(news: HallHostNews) => void>();
  readonly #stops: (() => void)[];
  /** `null` unless this tab is the host. */
  #broadcaster: Broadcaster | null = null;
  /** `null` until this tab knows the lessons. */
  #view: HallContent | null = null;
  #cluster: HallCluster | null = null;
  /** The policy that all guests with the hall key were last checked against. */
  #checked: SignedOrder | null = null;
  /** The guests who got the hall key. */
  readonly #keyHolders = new Set<MemberId>();
  /** The guests whose `update` is to be sent. */
  readonly #due = new Set<Visitor>();
  #announced = { guests: [] as readonly HallPerson[], isHost: false };
  #timer: TimerHandle | null = null;

  constructor(options: HallHostOptions) {
    const { line, identity, clock, store, room } = options;
    this.#options = options;
    this.#agree = options.crypto.createAgree(identity.secretKey);
    this.#visitors = new Visitors({ clock, store, code: room.code });
    this.#writes = new HallWrites({
      clock,
      writing: () => this.#writing,
      submit: (put, writer) => room.submit(put, writer),
      changed: (guest) => this.#tellSoon(this.#visitors.get(guest)),
    });
    this.#announced.guests = this.guests;
    this.#stops = [
      line.on((event) => this.#onLine(event)),
      line.onHallFrame((from, frame) => this.#onFrame(from, frame)),
    ];
  }

  /** Loads the guests that this tab knew before a reload. */
  async begin(): Promise<void> {
    await this.#visitors.load();
    if (this.guests.length > 0) this.#look();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    if (this.#timer !== null) this.#options.clock.clear(this.#timer);
    this.#resign();
  }

  /** Whether this tab talks with the guests now. */
  get isHost(): boolean {
    return this.#broadcaster !== null;
  }

  /** Earliest first, with those who are absent, removed, or members by now. The same array until somebody changes. */
  get guests(): readonly HallPerson[] {
    return this.#visitors.people;
  }

  /** For the room's table of names, which need not be made again for each raised hand. */
  get named(): readonly NamedGuest[] {
    return this.#visitors.named;
  }

  /** Returns a function that stops listening. */
  listen(listener: (news: HallHostNews) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Sets what the hall sees of lessons, with names. A change goes out at once; its `progress` once a second. */
  show(view: HallContent): void {
    this.#view = view;
    this.#publish();
  }

  /** Sets what the hall sees of the running cluster. It goes out at most once a second. */
  showCluster(cluster: HallCluster | null): void {
    this.#cluster = cluster;
  }

  /** Sends a guest its counted vote and its score: now, and again whenever it asks. */
  tell(id: MemberId, votes: OwnVotes): void {
    const visitor = this.#visitors.get(id);
    if (!visitor || isSame(visitor.votes, votes)) return;
    visitor.votes = votes;
    this.#tellSoon(visitor);
  }

  /** In a tab that is not the host: exactly these guests have their hands up, the earliest first. */
  followHands(raised: readonly MemberId[]): void {
    const now = this.#options.clock.wallClock();
    for (const visitor of this.#visitors.all()) {
      const { id, handSince } = visitor.person;
      const place = raised.indexOf(id);
      this.#visitors.update(visitor, { handSince: place < 0 ? null : (handSince ?? now + place) });
    }
  }

  /** Lowers a guest's hand, also on its screen. The guest can raise it again. */
  lowerHand(id: MemberId): void {
    const visitor = this.#visitors.get(id);
    if (!visitor) return;
    visitor.loweredHand = visitor.hand;
    this.#visitors.update(visitor, { handSince: null });
    this.#tellSoon(visitor);
  }

  /** The cluster has answered the command with this id. Returns whether it was a write of the hall. */
  settle(id: number, answer: { readonly index: number; readonly result: Result }): boolean {
    return this.#writes.settle(id, answer);
  }

  /** A new epoch has begun, so no write of the old one gets an answer. */
  endEpoch(): void {
    this.#writes.endEpoch();
  }

  get #writing(): HallWriting {
    const { room } = this.#options;
    const view = this.#view;
    const isRunning = view ? view.lesson !== null && !view.lesson.record : room.hasLessons();
    return isRunning ? 'lesson' : room.writing();
  }

  #onLine(event: HallLineEvent): void {
    if (event.type === 'joined') {
      for (const { id } of this.guests) this.#visitors.leave(id);
    } else if (event.type === 'hall') {
      for (const id of event.left) this.#visitors.leave(id as MemberId);
      for (const guest of event.came) this.#repeatState(this.#visitors.come(guest));
      if (this.#timer === null) this.#look();
    }
  }

  /** Runs from the first guest on. */
  #look(): void {
    const { clock, room } = this.#options;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.#timer = clock.setTimeout(() => this.#look(), lookMs);
    this.#visitors.look();
    this.#announce();
    this.#publish();
    this.#writes.look();
    for (const visitor of this.#visitors.all()) {
      if (visitor.isWelcomed && visitor.toldName !== room.nameOf(visitor.person.id))
        this.#tellSoon(visitor);
    }
  }

  #announce(): void {
    const { guests, isHost } = this;
    if (guests === this.#announced.guests && isHost === this.#announced.isHost) return;
    this.#announced = { guests, isHost };
    this.#emit({ type: 'changed' });
  }

  #publish(): void {
    const { room, line, identity, clock, sign } = this.#options;
    const order = room.order();
    const rank = line.connected && this.#timer !== null ? room.rank() : null;
    if (rank === null || !order) return this.#resign();
    this.#shutOut(order);
    if (!this.guests.some(({ isPresent }) => isPresent)) return this.#resign();
    const send = (frame: Uint8Array<ArrayBuffer>): void => line.relay(wholeHall as MemberId, frame);
    this.#broadcaster ??= new Broadcaster({ clock, sign, send });
    const people = this.guests.filter((one) => one.isPresent && one.hasSpoken && !one.isWatching);
    this.#broadcaster.update(
      {
        type: 'state',
        delegation: order.delegation,
        hostName: room.nameOf(identity.id),
        isBlank: room.isBlank(),
        writing: this.#writing,
        view: this.#view ?? noContent,
        // A lesson may hide the cluster.
        cluster: this.#writing === 'lesson' ? null : this.#cluster,
        people: people.length,
      },
      rank,
    );
  }

  /** If the door keeps out a guest who has the hall key, the others get a new one. The server may not enforce the door. */
  #shutOut(order: SignedOrder): void {
    if (order === this.#checked) return;
    this.#checked = order;
    const out = [...this.#keyHolders].filter((id) => admissionOf(order, id) !== 'admitted');
    for (const id of out) this.#writes.forget(id);
    if (out.length > 0) this.#dropKey();
  }

  #resign(): void {
    this.#broadcaster?.resign();
    if (this.#broadcaster) this.#dropKey();
  }

  #dropKey(): void {
    this.#broadcaster = null;
    this.#keyHolders.clear();
    for (const visitor of this.#visitors.all()) {
      visitor.seal = null;
      visitor.votes = null;
      visitor.isWelcomed = false;
    }
  }

  #repeatState(visitor: Visitor | null): void {
    const { clock, line } = this.#options;
    if (!visitor || clock.now() - visitor.repeatedAt < repeatEveryMs) return;
    visitor.repeatedAt = clock.now();
    this.#broadcaster?.repeat((frame) => line.relay(visitor.person.id, frame));
  }

  #isAdmitted({ person }: Visitor): boolean {
    return admissionOf(this.#options.room.order(), person.id) === 'admitted';
  }

  #onFrame(from: MemberId, frame: Uint8Array): void {
    const visitor = this.#visitors.get(from);
    const now = this.#options.clock.now();
    if (!visitor?.person.isPresent || now < visitor.mutedUntil || !this.#isAdmitted(visitor))
      return;
    const type = isHello(frame) ? 'hello' : 'sealed';
    if (!visitor.allows(type, frame.length, now)) return visitor.refuse(now);
    if (type === 'hello') return void this.#welcome(visitor, frame);
    if (frame[0] !== frameKinds.sealed) return visitor.refuse(now);
    // It may be meant for an earlier page of this tab.
    if (!visitor.seal) return;
    const plain = visitor.seal.open(frame);
    const parsed = plain && parse(plain);
    const message = parsed?.ok ? held(fromGuestSchema, parsed.value) : null;
    if (!plain || !message?.ok || !visitor.allows(message.value.type, plain.length, now))
      return visitor.refuse(now);
    this.#onMessage(visitor, message.value);
  }

  async #welcome(visitor: Visitor, hello: Uint8Array): Promise<void> {
    const { line, identity, room } = this.#options;
    if (!this.#broadcaster || !visitor.publicKey) return;
    const secret = await (visitor.secret ??= this.#agree(visitor.publicKey));
    const ticket = this.#broadcaster?.ticket;
    if (!secret || !ticket || !this.#isAdmitted(visitor)) return;
    const { frame, seal } = welcomeFor(
      { hello, secret, room: room.code },
      identity.publicKey,
      ticket,
    );
    visitor.seal = seal;
    visitor.isWelcomed = false;
    this.#keyHolders.add(visitor.person.id);
    line.relay(visitor.person.id, frame);
  }

  #onMessage(visitor: Visitor, message: FromGuest): void {
    const { id: from, isWatching } = visitor.person;
    // A lecturer's remote takes no part either, but it must be able to pair.
    const isBarred = isWatching && message.type !== 'pair';
    if (message.type === 'status') this.#onStatus(visitor, message);
    else if (isBarred || !visitor.isWelcomed) return visitor.refuse(this.#options.clock.now());
    else if (message.type === 'write') this.#writes.add(from, message.id, message.put);
    else this.#emit({ ...message, from });
    this.#tellSoon(visitor);
  }

  #onStatus(visitor: Visitor, status: Extract<FromGuest, { type: 'status' }>): void {
    const { state, vote, hand, isWatching } = status;
    const isHandRaised = hand !== null && hand !== visitor.loweredHand;
    visitor.hand = hand;
    const { id: from, handSince } = visitor.person;
    this.#visitors.update(visitor, {
      hasSpoken: true,
      isWatching,
      handSince:
        isHandRaised && !isWatching ? (handSince ?? this.#options.clock.wallClock()) : null,
    });
    if (!visitor.isWelcomed) {
      visitor.isWelcomed = true;
      this.#emit({ type: 'welcomed', from });
    }
    if (state < (this.#broadcaster?.ticket.since ?? 0)) this.#repeatState(visitor);
    if (vote && !isWatching) this.#emit({ type: 'vote', from, vote });
  }

  #tellSoon(visitor: Visitor | undefined): void {
    if (!visitor?.isWelcomed || !visitor.person.isPresent) return;
    if (this.#due.size === 0) this.#options.clock.setTimeout(() => this.#tellDue(), 0);
    this.#due.add(visitor);
  }

  #tellDue(): void {
    const { clock, line, room } = this.#options;
    for (const visitor of [...this.#due].slice(0, ownsPerTask)) {
      this.#due.delete(visitor);
      const { person, seal, votes, loweredHand } = visitor;
      const name = (visitor.toldName = room.nameOf(person.id));
      const own: HallOwn = {
        type: 'own',
        name,
        votes,
        loweredHand,
        ...this.#writes.ownOf(person.id),
      };
      if (seal) line.relay(person.id, seal.seal(bytesOfJson(own)));
    }
    if (this.#due.size > 0) clock.setTimeout(() => this.#tellDue(), 1);
  }

  #emit(news: HallHostNews): void {
    for (const listener of this.#listeners) listener(news);
  }
}
