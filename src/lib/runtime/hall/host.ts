/**
 * The host's side of the hall. Every facilitator's tab tracks the guests, but only the current host talks to them. In
 * any other tab, and in a room without a hall, this code does nothing.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { admissionOf, type SignedPolicy } from '#signaling/rules/signed-policy.ts';
import { hallBroadcastId } from '#signaling/rules/messages.ts';
import type { GroupAssignment, GroupOrder, GroupStatus } from './group-messages.ts';
import type { Ed25519Sign } from '#runtime/host/crypto/ed25519.ts';
import type { KeyAgreement } from '#runtime/host/crypto/key-agreement.ts';
import {
  bytesOfJson,
  encodeJson,
  validateWithSchema,
  parseJsonBytes,
} from '#runtime/host/wire/wire.ts';
import type { PairingAnswer } from './pairing-request.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { HallBroadcaster } from './broadcaster.ts';
import {
  emptyHallContent,
  type HallContent,
  type OwnAudienceVotes,
  type AudienceVote,
} from './content.ts';
import type { HallIdentity, HallConnection, HallConnectionEvent, HallStore } from './connection.ts';
import {
  hallGuestMessageSchema,
  type HallGuestMessage,
  type HallCluster,
  type HallGuestUpdate,
  type HallPut,
  type HallWriteAvailability,
} from './messages.ts';
import type { RollCallAttempt, RollCallReceipt } from './roll-call.ts';
import { hallFrameKinds, isGuestHello, sealWelcome } from './sealed-frames.ts';
import {
  GuestRegistry,
  type HallPerson,
  type NamedGuest,
  type GuestSession,
} from './guest-registry.ts';
import { HallStoreSpace } from './store-space.ts';
import { HallWorkBudget, hallFrameCost, hallWorkCosts } from './work-budget.ts';
import { HallWriteQueue } from './write-queue.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';

export type { HallPerson };

/** The interface through which the hall's host uses its room. */
export interface HostedRoom {
  readonly code: string;
  policy(): SignedPolicy | null;
  /** This tab's rank as host: 0 is the first choice, and substitutes are higher. `null` if it is not the host. */
  rank(): number | null;
  nameOf(id: MemberId): string;
  /** When a former member came into the room, in ms since 1970; `null` for anybody else. */
  memberSince(id: MemberId): number | null;
  /** Whether big screens show an empty page. */
  isBlank(): boolean;
  /** The facilitator's instruction to split the room into groups; `null` unless the room is split. */
  groupOrder(): GroupOrder | null;
  /** The parts of the code that guests should prefetch first, in this order. */
  upcomingCode(): readonly string[];
  /** Whether a facilitator presents lessons. */
  hasLessons(): boolean;
  /** Whether the cluster accepts writes from guests, without regard to a running lesson. */
  writing(): Exclude<HallWriteAvailability, 'lesson'>;
  /** The number of the running epoch if it started with an empty store; otherwise `null`. */
  emptyEpoch(): number | null;
  /** Sends the put to the cluster. Returns the id that {@link HallHost.settle} will get. */
  submit(put: HallPut, writer: MemberId): number;
}

export interface HallHostOptions {
  readonly connection: HallConnection;
  readonly identity: HallIdentity;
  readonly crypto: Cryptography;
  readonly sign: Ed25519Sign;
  readonly clock: Clock;
  readonly store: HallStore;
  readonly room: HostedRoom;
}

export type HallHostEvent =
  /** {@link HallHost.listed} or {@link HallHost.isHost} has changed. Emitted at most a few times a second. */
  | { readonly type: 'changed' }
  /** A guest has opened its channel to this host, or has opened it again. */
  | { readonly type: 'welcomed'; readonly from: MemberId }
  /** A guest's vote, whose `turn` is unchecked. The guest resends it until {@link HallHost.sendVotes} confirms it. */
  | { readonly type: 'vote'; readonly from: MemberId; readonly vote: AudienceVote }
  /** A guest's answer to a roll call. The guest resends it until {@link HallHost.setReceipt} gives a verdict. */
  | ({ readonly type: 'rollCall'; readonly from: MemberId } & RollCallAttempt)
  | { readonly type: 'groupStatus'; readonly from: MemberId; readonly status: GroupStatus }
  /** A device has sent this code, to become a deputy. It waits for {@link HallHost.answerPairing}. */
  | { readonly type: 'pair'; readonly from: MemberId; readonly code: string };

const tickMs = 250;
/** The state is resent to one guest at most this often, in ms. This prevents amplification attacks. */
const repeatEveryMs = 2_000;

export class HallHost {
  readonly #options: HallHostOptions;
  readonly #agree: KeyAgreement;
  readonly #registry: GuestRegistry;
  readonly #space: HallStoreSpace;
  readonly #writes: HallWriteQueue;
  readonly #budget: HallWorkBudget<GuestSession>;
  readonly #listeners = new Set<(event: HallHostEvent) => void>();
  readonly #stops: (() => void)[];
  /** Sends the hall's state to all guests; `null` unless this tab is the host. */
  #broadcaster: HallBroadcaster | null = null;
  /** The lesson view for the guests; `null` until {@link show} is first called. */
  #view: HallContent | null = null;
  #cluster: HallCluster | null = null;
  #rollCall: number | null = null;
  /** The room policy at the last check that every holder of the hall key is still admitted. */
  #checked: SignedPolicy | null = null;
  /** The guests who got the hall key. */
  readonly #keyHolders = new Set<MemberId>();
  #announced = { guests: [] as readonly HallPerson[], isHost: false };
  #timer: TimerHandle | null = null;

  constructor(options: HallHostOptions) {
    const { connection, identity, clock, store, room } = options;
    this.#options = options;
    this.#agree = options.crypto.createAgree(identity.secretKey);
    this.#registry = new GuestRegistry({
      clock,
      store,
      code: room.code,
      hearsGuests: () => room.rank() !== null,
      isAdmitted: (id) => admissionOf(room.policy(), id) === 'admitted',
      memberSince: (id) => room.memberSince(id),
    });
    this.#space = new HallStoreSpace(store, room.code);
    this.#writes = new HallWriteQueue({
      clock,
      space: this.#space,
      placeOf: (guest) => this.#registry.get(guest)?.place ?? Number.MAX_SAFE_INTEGER,
      writing: () => this.#writing,
      submit: (put, writer) => room.submit(put, writer),
      changed: (guest) => this.#scheduleUpdate(this.#registry.get(guest)),
    });
    this.#budget = new HallWorkBudget(clock, (guest) => this.#serve(guest));
    this.#announced.guests = this.listed;
    this.#stops = [
      connection.on((event) => this.#onConnectionEvent(event)),
      connection.onHallFrame((from, frame) => this.#onFrame(from, frame)),
    ];
  }

  /** Loads the guests that this tab knew before a reload. */
  async begin(): Promise<void> {
    await Promise.all([this.#registry.load(), this.#space.load()]);
    if (this.guests.length > 0) this.#tick();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    if (this.#timer !== null) this.#options.clock.clear(this.#timer);
    this.#budget.close();
    this.#resign();
  }

  /** Whether this tab talks with the guests now. */
  get isHost(): boolean {
    return this.#broadcaster !== null;
  }

  /**
   * All guests in order of arrival, including those who are absent, removed, or now members. Returns the same array
   * until a guest changes.
   */
  get guests(): readonly HallPerson[] {
    return this.#registry.people;
  }

  /** A throttled copy of {@link guests} for screens. In a large hall, it is updated only every few seconds. */
  get listed(): readonly HallPerson[] {
    return this.#registry.listed;
  }

  /** The guests for the room's table of names. The array changes only when a guest comes or goes. */
  get named(): readonly NamedGuest[] {
    return this.#registry.named;
  }

  /** Whether `id` is a guest that takes part, rather than only watching. It may have left since it voted. */
  mayVote(id: MemberId): boolean {
    return this.#registry.get(id)?.person.isWatching === false;
  }

  /** Subscribes to the host's events. Returns a function that unsubscribes. */
  listen(listener: (event: HallHostEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Sets the guests' lesson view, with names filled in. Changes are sent at once, but `progress` once a second. */
  show(view: HallContent): void {
    this.#view = view;
    this.#publish();
  }

  /** Sets what the hall sees of the running cluster. It goes out at most once a second. */
  showCluster(cluster: HallCluster | null): void {
    this.#cluster = cluster;
  }

  /** Sets the id of the roll call that asks each guest for the code on the wall; `null`: there is none. */
  showRollCall(call: number | null): void {
    this.#rollCall = call;
  }

  /** Sets the verdict on a guest's answer to a roll call. It goes out with the answer to the guest's message. */
  setReceipt(id: MemberId, receipt: RollCallReceipt | null): void {
    const guest = this.#registry.get(id);
    if (guest) guest.receipt = receipt;
  }

  /** Sends a guest its counted vote and its score: now, and again whenever it asks. */
  sendVotes(id: MemberId, votes: OwnAudienceVotes): void {
    const guest = this.#registry.get(id);
    if (!guest || isSame(guest.votes, votes)) return;
    guest.votes = votes;
    this.#scheduleUpdate(guest);
  }

  /** Sends a guest its group assignment. Every later update repeats it until the groups end. */
  sendAssignment(id: MemberId, assignment: GroupAssignment): void {
    const guest = this.#registry.get(id);
    if (!guest || isSame(guest.assignment, assignment)) return;
    guest.assignment = assignment;
    this.#scheduleUpdate(guest);
  }

  answerPairing(id: MemberId, answer: PairingAnswer): void {
    const guest = this.#registry.get(id);
    if (guest) guest.pairing = answer;
    this.#scheduleUpdate(guest);
  }

  /** Copies the host's list of raised hands, earliest first, into a tab that is not the host. */
  followHands(raised: readonly MemberId[]): void {
    const now = this.#options.clock.wallClock();
    for (const guest of this.#registry.all()) {
      const { id, handSince } = guest.person;
      const place = raised.indexOf(id);
      this.#registry.update(guest, { handSince: place < 0 ? null : (handSince ?? now + place) });
    }
  }

  /** Lowers the hand of a guest who was called to a seat, also on its screen. The guest can raise it again. */
  lowerHand(id: MemberId, outcome: 'seated' | 'missed'): void {
    const guest = this.#registry.get(id);
    if (!guest) return;
    guest.loweredHand = guest.hand;
    this.#registry.update(guest, { handSince: null, hasMissedCall: outcome === 'missed' });
    this.#scheduleUpdate(guest);
  }

  /** Handles the cluster's answer to command `id`. Returns whether that command was a guest's write. */
  settle(id: number, answer: { readonly index: number; readonly result: Result }): boolean {
    return this.#writes.settle(id, answer);
  }

  /** Call it when a new epoch begins: the pending writes of the old epoch will get no answer. */
  endEpoch(): void {
    this.#writes.endEpoch();
  }

  get #writing(): HallWriteAvailability {
    const { room } = this.#options;
    const view = this.#view;
    const isRunning = view ? view.lesson !== null && !view.lesson.record : room.hasLessons();
    return isRunning ? 'lesson' : room.writing();
  }

  #onConnectionEvent(event: HallConnectionEvent): void {
    if (event.type === 'joined') {
      for (const { id } of this.guests) this.#registry.leave(id);
    } else if (event.type === 'hall') {
      for (const id of event.left) this.#registry.leave(id as MemberId);
      for (const guest of event.came) this.#scheduleState(this.#registry.add(guest));
      if (this.#timer === null) this.#tick();
    }
  }

  /** Does the periodic work. The timer starts when the first guest is known. */
  #tick(): void {
    const { clock, room } = this.#options;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.#timer = clock.setTimeout(() => this.#tick(), tickMs);
    this.#registry.tick();
    this.#announce();
    this.#publish();
    const emptyEpoch = room.emptyEpoch();
    if (emptyEpoch !== null) this.#space.noteEmptyEpoch(emptyEpoch);
    this.#writes.tick();
    this.#space.save();
    for (const guest of this.#registry.all()) {
      if (guest.isWelcomed && guest.sentName !== this.#nameOf(guest)) this.#scheduleUpdate(guest);
    }
  }

  #announce(): void {
    const { listed: guests, isHost } = this;
    if (guests === this.#announced.guests && isHost === this.#announced.isHost) return;
    this.#announced = { guests, isHost };
    this.#emit({ type: 'changed' });
  }

  #publish(): void {
    const { room, connection, identity, clock, sign } = this.#options;
    const policy = room.policy();
    const rank = connection.connected && this.#timer !== null ? room.rank() : null;
    if (rank === null || !policy) return this.#resign();
    this.#followDoor(policy);
    if (!this.guests.some(({ isPresent }) => isPresent)) return this.#resign();
    const send = (frame: Uint8Array<ArrayBuffer>): void =>
      connection.relay(hallBroadcastId as MemberId, frame);
    this.#broadcaster ??= new HallBroadcaster({ clock, sign, send });
    const people = this.guests.filter((one) => one.isPresent && one.hasSpoken && !one.isWatching);
    const groupOrder = room.groupOrder();
    this.#broadcaster.update(
      {
        type: 'state',
        delegation: policy.delegation,
        hostName: room.nameOf(identity.id),
        isBlank: room.isBlank(),
        rollCall: this.#rollCall,
        writing: this.#writing,
        groupOrder,
        upcomingCode: room.upcomingCode(),
        view: (groupOrder ? null : this.#view) ?? emptyHallContent,
        // Omit the cluster while the room is split into groups, and during a lesson, which may need to hide it.
        cluster: groupOrder || this.#writing === 'lesson' ? null : this.#cluster,
        people: people.length,
      },
      rank,
    );
  }

  /** Rotates the hall key if `policy` excludes a guest who has it. We do not trust the server to exclude that guest. */
  #followDoor(policy: SignedPolicy): void {
    if (policy === this.#checked) return;
    this.#checked = policy;
    const isOut = (id: MemberId): boolean => admissionOf(policy, id) !== 'admitted';
    this.#space.release(isOut);
    const out = [...this.#keyHolders].filter(isOut);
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
    for (const guest of this.#registry.all()) {
      guest.seal = null;
      guest.votes = null;
      guest.assignment = null;
      guest.isWelcomed = false;
    }
  }

  #scheduleState(guest: GuestSession | null): void {
    const now = this.#options.clock.now();
    if (!guest || !this.#broadcaster || now - guest.repeatedAt < repeatEveryMs) return;
    guest.repeatedAt = now;
    guest.isStateDue = true;
    this.#budget.request(guest);
  }

  #isAdmitted({ person }: GuestSession): boolean {
    return admissionOf(this.#options.room.policy(), person.id) === 'admitted';
  }

  /** Queues a frame without decrypting it. It waits for the work budget, and a later frame may replace it. */
  #onFrame(from: MemberId, frame: Uint8Array): void {
    const guest = this.#registry.get(from);
    const now = this.#options.clock.now();
    if (!guest?.person.isPresent || now < guest.mutedUntil) return;
    const type = isGuestHello(frame) ? 'hello' : 'sealed';
    if (!guest.allows(type, frame.length, now) || frame[0] !== hallFrameKinds[type])
      return guest.refuse(now);
    guest.receive(frame);
    this.#budget.request(guest);
  }

  /** Handles one queued frame of `guest`, and sends it any due state or update. Returns the cost of this work. */
  #serve(guest: GuestSession): number {
    const frame = guest.inbox.shift();
    let cost = frame ? this.#handle(guest, frame) : 0;
    if (guest.isStateDue && guest.person.isPresent) cost += this.#sendState(guest);
    if (guest.isUpdateDue) cost += this.#sendUpdate(guest);
    guest.isStateDue = false;
    guest.isUpdateDue = false;
    return cost;
  }

  /** Handles one frame, and returns its cost. A queued vote counts even if the guest has left meanwhile. */
  #handle(guest: GuestSession, frame: Uint8Array): number {
    const { id, isPresent } = guest.person;
    if (this.#registry.get(id) !== guest || !this.#isAdmitted(guest)) return 0;
    if (!isGuestHello(frame)) {
      this.#open(guest, frame);
      return hallWorkCosts.frame;
    }
    if (!isPresent) return 0;
    const cost = 2 * hallWorkCosts.frame + (guest.secret ? 0 : hallWorkCosts.keyAgreement);
    void this.#welcome(guest, frame);
    return cost;
  }

  #open(guest: GuestSession, frame: Uint8Array): void {
    // Without a cipher, ignore the frame with no penalty: it may belong to a session from before this tab's reload.
    if (!guest.seal) return;
    const now = this.#options.clock.now();
    const plain = guest.seal.open(frame);
    const parsed = plain && parseJsonBytes(plain);
    const message = parsed?.ok ? validateWithSchema(hallGuestMessageSchema, parsed.value) : null;
    if (!plain || !message?.ok || !guest.allows(message.value.type, plain.length, now))
      return guest.refuse(now);
    this.#onMessage(guest, message.value);
  }

  async #welcome(guest: GuestSession, hello: Uint8Array): Promise<void> {
    const { connection, identity, room } = this.#options;
    if (!this.#broadcaster || !guest.publicKey) return;
    const secret = await (guest.secret ??= this.#agree(guest.publicKey));
    const ticket = this.#broadcaster?.ticket;
    if (!secret || !ticket || !this.#isAdmitted(guest)) return;
    const { frame, seal } = sealWelcome(
      { hello, secret, room: room.code },
      identity.publicKey,
      ticket,
    );
    guest.seal = seal;
    guest.isWelcomed = false;
    this.#keyHolders.add(guest.person.id);
    connection.relay(guest.person.id, frame);
  }

  #onMessage(guest: GuestSession, message: HallGuestMessage): void {
    const { id: from, isWatching } = guest.person;
    // A watching device may not write. It may still answer a roll call, or pair as a lecturer's remote.
    const isBarred = isWatching && message.type === 'write';
    if (message.type === 'status') this.#onStatus(guest, message);
    else if (isBarred || !guest.isWelcomed) return guest.refuse(this.#options.clock.now());
    else if (message.type === 'write') this.#writes.add(from, message.id, message.put);
    else this.#emit({ ...message, from });
    this.#scheduleUpdate(guest);
  }

  #onStatus(guest: GuestSession, status: Extract<HallGuestMessage, { type: 'status' }>): void {
    const { state, vote, hand, isWatching, group } = status;
    const isHandRaised = hand !== null && hand !== guest.loweredHand;
    guest.hand = hand;
    const { id: from, handSince } = guest.person;
    this.#registry.update(guest, {
      hasSpoken: true,
      isWatching,
      handSince:
        isHandRaised && !isWatching ? (handSince ?? this.#options.clock.wallClock()) : null,
    });
    if (!guest.isWelcomed) {
      guest.isWelcomed = true;
      this.#emit({ type: 'welcomed', from });
    }
    if (state < (this.#broadcaster?.ticket.since ?? 0)) this.#scheduleState(guest);
    if (vote && !isWatching) this.#emit({ type: 'vote', from, vote });
    if (group) this.#emit({ type: 'groupStatus', from, status: group });
  }

  #scheduleUpdate(guest: GuestSession | undefined): void {
    if (!guest?.isWelcomed || !guest.person.isPresent) return;
    guest.isUpdateDue = true;
    this.#budget.request(guest);
  }

  #sendUpdate(guest: GuestSession): number {
    const { person, seal, votes, loweredHand, receipt, pairing, assignment } = guest;
    if (!seal) return 0;
    guest.pairing = null;
    guest.sentName = this.#nameOf(guest);
    const update: HallGuestUpdate = {
      type: 'update',
      name: guest.sentName,
      votes,
      loweredHand,
      receipt,
      pairing,
      ...(assignment && assignment.split === this.#options.room.groupOrder()?.id && { assignment }),
      ...this.#writes.updateFor(person.id),
    };
    const frame = seal.seal(update.assignment?.board ? encodeJson(update) : bytesOfJson(update));
    this.#options.connection.relay(person.id, frame);
    return hallFrameCost(frame.length);
  }

  #sendState({ person }: GuestSession): number {
    const broadcaster = this.#broadcaster;
    if (!broadcaster) return 0;
    broadcaster.repeat((frame) => this.#options.connection.relay(person.id, frame));
    return hallFrameCost(broadcaster.stateBytes);
  }

  #nameOf(guest: GuestSession): string {
    const name = this.#options.room.nameOf(guest.person.id);
    return guest.isListed ? name : '';
  }

  #emit(event: HallHostEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
